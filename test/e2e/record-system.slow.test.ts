import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { runCommand } from '../app/run-command.ts';
import { freePort } from '../servers/support/process.ts';
import { isRunning, manifestIn, startRecording } from './recording.ts';

const IDLE = 'while :; do sleep 0.05; done';
/** Counts its runs in a file, and leaves the number in `n`. */
const COUNT = 'echo >> runs; n=$(wc -l < runs);';

async function record(args: string[], script: string, files: Record<string, string> = {}) {
  const { cwd, child, ended } = startRecording([...args, '--', 'sh', '-c', script], files);
  const [stdout, end] = await Promise.all([text(child.stdout), ended]);
  const read = (name: string) => readFileSync(join(cwd, name), 'utf8');
  const analyze = async (folder = 'run') => (await runCommand(['analyze', folder], { cwd })).stdout;
  return { cwd, stdout, ...end, read, analyze };
}

const service = (name: string, command: string, ready: string | number = 'up') => [
  '--service',
  `${name}=${command}`,
  '--ready',
  `${name}=${ready}`,
];
const waitFor = (path: string) => vi.waitUntil(() => existsSync(path), 60_000);

describe.runIf(process.platform === 'linux')('dsdebug record --service', () => {
  it('starts services in order, each with its log and instance, and stops them in reverse', async () => {
    const port = await freePort();
    const listen = `setTimeout(() => require('net').createServer().listen(${port}, '127.0.0.1', () => fs.appendFileSync('order', 'db\\\\n')), 300)`;
    const { cwd, status, read } = await record(
      [
        ...service(
          'db',
          `trap 'echo stop db >> order; exit' TERM; "${process.execPath}" -e "${listen}" & wait`,
          port,
        ),
        ...service(
          'api',
          `trap 'echo stop api >> order; exit 0' TERM; echo api >> order; setsid sleep 600 & echo $! > pid; echo up $OTEL_RESOURCE_ATTRIBUTES; ${IDLE}`,
        ),
      ],
      'echo test >> order; exit 4',
    );
    expect([status, read('order')]).toEqual([4, 'db\napi\ntest\nstop api\nstop db\n']);
    expect(read('run/api.log')).toMatch(/^\S+Z up service.instance.id=api$/m);
    expect(isRunning(read('pid'))).toBe(false);
    expect(manifestIn(cwd).services).toMatchObject([
      { name: 'db', stopped: true },
      { name: 'api', stopped: true, exit_status: 0 },
    ]);
  });

  it('waits for a pause in the output of a service without --ready', async () => {
    const { read } = await record(['--service', `api=echo booting; touch ready; ${IDLE}`], 'ls ready');
    expect(read('run/output.log')).toMatch(/Z ready\n$/);
  });

  it('reports a service that exits early, and the analysis blames it', async () => {
    const { status, stderr, analyze } = await record(
      service('api', 'echo up; until [ -e go ]; do sleep 0.02; done; echo bye; exit 3'),
      'touch go; until grep -q dsdebug run/api.log; do sleep 0.02; done',
    );
    expect([status, stderr]).toEqual([
      0,
      expect.stringContaining('service api exited with status 3; its last line is "bye"'),
    ]);
    const page = await analyze();
    expect(page.split('\n')[0]).toMatch(/api exited with status 3 at \d\d:/);
    expect(page).toContain('Suspects\napi: ');
  });

  it('takes a service that exits with 0 for no failure', async () => {
    const page = await (await record(service('migrate', 'echo up'), 'echo done')).analyze();
    expect(page).toMatch(
      /^No failure[\s\S]*the command \(output.log\) exited with status 0 at .*; migrate exited with status 0 at/,
    );
  });

  it.each([
    ['exit 1', 'service api ended and did not print "up"'],
    [`echo $$ > pid; echo stuck; ${IDLE}`, 'did not print "up" within 1 s; its last line is "stuck"'],
  ])('does not run the command if a service does not get ready: %s', async (command, message) => {
    const { cwd, status, stderr, read, analyze } = await record(
      [...service('api', command), '--ready-timeout', '1'],
      'touch ran',
    );
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
    expect(existsSync(join(cwd, 'ran'))).toBe(false);
    expect(existsSync(join(cwd, 'pid')) && isRunning(read('pid'))).toBe(false);
    expect(await analyze()).toMatch(/^The command recorded in run was never started/);
  });

  it.each([
    ['absent-program', 2],
    ['exit 1', 2],
    ['exit 0', 0],
  ])(
    'runs the command only if a service without a sign of readiness has not failed: %s',
    async (line, status) => {
      const recorded = await record(['--service', `api=${line}`], 'touch ran');
      expect([recorded.status, existsSync(join(recorded.cwd, 'ran'))]).toEqual([status, status === 0]);
    },
  );

  it('refuses a port that another process holds', async () => {
    const port = await freePort();
    const other = createServer().listen(port, '127.0.0.1');
    onTestFinished(() => void other.close());
    const { status, stderr } = await record(service('db', IDLE, port), 'true');
    expect([status, stderr]).toEqual([2, expect.stringContaining(`port ${port} accepts connections before`)]);
  });

  it('ends the services when it is killed itself', async () => {
    const { cwd, child } = startRecording([
      ...service('api', `echo $$ > pid; echo up; ${IDLE}`),
      '--',
      'sh',
      '-c',
      'touch ran; sleep 600',
    ]);
    await waitFor(join(cwd, 'ran'));
    child.kill('SIGKILL');
    await vi.waitUntil(() => !isRunning(readFileSync(join(cwd, 'pid'), 'utf8')), 60_000);
    expect(manifestIn(cwd).complete).toBe(false);
  });

  it('follows a file across its rotation', async () => {
    const script = 'echo a >> app.log; mv app.log app.log.1; echo b >> app.log';
    const { read, stderr } = await record(['--follow', 'app.log', '--follow', 'typo.log'], script, {
      'app.log': 'old\n',
    });
    expect(read('run/app.log')).toBe('a\nb\n');
    expect(stderr).toContain('typo.log never existed');
  });
});

describe.runIf(process.platform === 'linux')('dsdebug record --repeat', () => {
  it('sorts the runs, gives each the lines of its time, and prints the differences', async () => {
    const { cwd, status, stdout, stderr, read } = await record(
      [
        ...service('api', 'echo up; touch requests; tail -f -s 0.02 requests'),
        '--follow',
        'app.log',
        '--repeat',
        '6',
      ],
      `${COUNT} echo "job $n" >> app.log; case $n in 2|5) echo cache miss >> requests; exit 1;; esac; echo cache hit >> requests`,
    );
    expect(status).toBe(1);
    expect(readdirSync(join(cwd, 'run')).sort()).toEqual(['.gitignore', 'failed', 'passed', 'services']);
    expect(readdirSync(join(cwd, 'run/failed')).sort()).toEqual(['run-02', 'run-05']);
    expect(read('run/failed/run-05/api.log')).toMatch(/^\S+ cache miss\n$/);
    expect(read('run/passed/run-06/app.log')).toBe('job 6\n');
    expect(read('run/services/api.log').match(/ up$/gm)).toHaveLength(1);
    expect(stderr).toContain('run-05 exited with status 1 (5 of 6 runs: 2 failed, 3 passed)');
    expect(stdout).toMatch(
      /^2 runs failed and 4 passed\.\n.*between 2 bad runs and 4 good ones[\s\S]*cache miss/,
    );
    expect(stdout).not.toContain('dsdebug-recording');
  });

  it('says which failure rate passing runs rule out', async () => {
    const { status, stdout } = await record(['--repeat', '30'], 'true');
    expect([status, stdout]).toEqual([
      0,
      expect.stringMatching(/^All 30 runs passed.* above 9.5%, with 95% confidence/),
    ]);
  });

  it('compares runs that print nothing when they pass', async () => {
    const { stdout } = await record(
      ['--repeat', '12'],
      `${COUNT} [ $((n % 3)) != 0 ] || { echo no such row; exit 1; }`,
    );
    expect(stdout).toMatch(/between 4 bad runs and 8 good ones.*no such row/);
  });

  it('gives no all-clear if no run began', async () => {
    const { analyze } = await record(
      [...service('api', 'echo up'), '--service=db=exit 1', '--ready=db=up', '--repeat', '3'],
      'true',
    );
    expect(await analyze()).toMatch(/^The command recorded in services was never started/);
  });

  it('says from which run on a service was down', async () => {
    const { stdout } = await record(
      [...service('api', 'echo up; until [ -e die ]; do sleep 0.02; done; exit 1'), '--repeat', '3'],
      `${COUNT} [ $n != 2 ] || { touch die; until grep -qs dsdebug run/unfinished/api.log; do sleep 0.02; done; }`,
    );
    expect(stdout).toContain('Service api was down from run 2 on.');
  });

  it('keeps the finished runs after Ctrl-C, and counts the interrupted one for neither side', async () => {
    const script = `${COUNT} echo run; [ $n -lt 3 ] || { touch third; exec sleep 600; }`;
    const { cwd, child, ended } = startRecording(['--repeat', '9', '--', 'sh', '-c', script]);
    const stdout = text(child.stdout);
    await waitFor(join(cwd, 'third'));
    child.kill('SIGINT');
    expect((await ended).status).toBe(130);
    expect(await stdout).toMatch(/^Interrupted after 2 of 9 runs. All 2 runs passed/);
    expect(readdirSync(join(cwd, 'run')).sort()).toEqual(['.gitignore', 'passed', 'unfinished']);
    expect(manifestIn(cwd, 'passed/run-02')).toMatchObject({ run: 2, exit_status: 0, complete: true });
  });
});
