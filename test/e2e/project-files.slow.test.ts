// Whatever ends a process during a delay, the files that existed before the experiment survive.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI } from './built-program.ts';

const OLD = '{"customers":["ada","ben"]}';
const FOREVER = 3_600_000;
const PUT_BACK =
  /dsdebug: a process ended during or after a delay and left (.+) missing, empty or unfinished, so/;
const hasPython =
  spawnSync('python3', ['-c', 'import sys; sys.exit(sys.version_info < (3, 10))']).status === 0;
const PATIENCE = { timeout: 50_000, interval: 20 };

const holdOn = (on: string, more = ''): string[] => [
  '--fault',
  `{action: hold, on: "${on}", ms: ${FOREVER}${more}}`,
];

function project(files: Record<string, string>) {
  const cwd = temporaryFolder({ 'state.json': OLD, ...files });
  const tmp = temporaryFolder();
  const at = (name: string): string => join(cwd, name);
  const read = (name: string): string | undefined =>
    fs.existsSync(at(name)) ? fs.readFileSync(at(name), 'utf8') : undefined;
  const start = (args: readonly string[], command = ['record', '--instrument']) => {
    const child = spawn(process.execPath, [CLI, ...command, '--out', 'run', '--port', '0', ...args], {
      cwd,
      env: { ...process.env, TMPDIR: tmp },
    });
    onTestFinished(() => void child.kill('SIGKILL'));
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
    return { child, ended: once(child, 'close').then(() => output) };
  };
  const hasFired = (): Promise<void> =>
    vi.waitFor(() => expect(read('run/dsdebug-recording.json')).toContain('"fired_at"'), PATIENCE);
  const copies = (): string[] =>
    fs.readdirSync(tmp, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('copies'));
  return { at, read, start, hasFired, copies, tmp };
}

/** A test that starts a worker, and kills it once the file `kill` exists. */
const KILLER = `import { spawn } from 'node:child_process';
  import { once } from 'node:events';
  import { existsSync } from 'node:fs';
  const worker = spawn(process.argv[2], process.argv.slice(3), { stdio: 'inherit' });
  setInterval(() => existsSync('kill') && worker.kill('SIGKILL'), 20).unref();
  await once(worker, 'exit');`;

const node = (code: string) => ({
  files: { 'worker.mjs': `import fs from 'node:fs';\n${code}` },
  argv: ['node', 'worker.mjs'],
});
const python = (code: string) => ({
  files: { 'worker.py': `import os, shutil\n${code}` },
  argv: ['python3', 'worker.py'],
});
type Worker = { files: Record<string, string>; argv: string[] };

async function killDuringHold(
  { files, argv }: Worker,
  fault: readonly string[],
  prepare?: (at: (name: string) => string) => void,
) {
  const it = project({ 'test.mjs': KILLER, ...files });
  prepare?.(it.at);
  const { ended } = it.start([...fault, '--', 'node', 'test.mjs', ...argv]);
  await it.hasFired();
  const modes = it.copies().map((name) => fs.statSync(join(it.tmp, name)).mode & 0o777);
  fs.writeFileSync(it.at('kill'), '');
  const output = await ended;
  expect(it.copies()).toEqual([]);
  return { ...it, modes, restored: PUT_BACK.exec(output)?.[1] };
}

const REWRITE = node(`const fd = fs.openSync('state.json', 'w'); fs.writeSync(fd, 'new'); fs.closeSync(fd);
  setInterval(() => {}, 1000);`);

describe.skipIf(process.platform === 'win32' || !hasPython)(
  'the files of a project',
  { timeout: 60_000 },
  () => {
    describe('when dsdebug ends the processes during a hold', () => {
      const hold = [...holdOn('write state.json'), '--', ...REWRITE.argv];

      it.for(['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGKILL'] as const)(
        'the held write happens after %s',
        async (signal) => {
          const { start, hasFired, read } = project(REWRITE.files);
          const { child, ended } = start(hold);
          await hasFired();
          child.kill(signal);
          await ended;
          await vi.waitFor(() => expect(read('state.json')).toBe('new'), { timeout: 5_000 });
        },
      );

      it('the held write happens at --timeout', async () => {
        const { start, read } = project(REWRITE.files);
        expect(await start(['--timeout', '5', ...hold]).ended).toContain('5 s');
        expect(read('state.json')).toBe('new');
      });

      it('the held write of a leftover process happens', async () => {
        const { start, hasFired, read, at } = project(REWRITE.files);
        const script = 'node worker.mjs & until [ -e end ]; do sleep 0.05; done';
        const { ended } = start([...holdOn('write state.json'), '--', 'sh', '-c', script]);
        await hasFired();
        fs.writeFileSync(at('end'), '');
        await ended;
        expect(read('state.json')).toBe('new');
      });

      it('a file is put back if its writer needs longer than it gets', async () => {
        const slow = python(`import time\nf = open('state.json', 'w')\ntime.sleep(600)\nf.write('new')`);
        const { start, hasFired, read } = project(slow.files);
        const { child, ended } = start([...holdOn('open state.json', ', reply: true'), '--', ...slow.argv]);
        await hasFired();
        child.kill('SIGINT');
        expect(await ended).toMatch(PUT_BACK);
        expect(read('state.json')).toBe(OLD);
      });
    });

    it('puts back a file whose writer gets its signal during a pause', async () => {
      const worker = node(`fs.rmSync('state.json'); fs.existsSync('other'); setInterval(() => {}, 1000);`);
      const killer = `import { execSync } from 'node:child_process';
        execSync('node worker.mjs & until [ -e kill ]; do sleep 0.05; done; kill $!; wait');`;
      const { start, hasFired, read, at } = project({ 'test.mjs': killer, ...worker.files });
      const { ended } = start([
        '--fault',
        '{action: pause, on: "exists other", ms: 4000}',
        '--',
        'node',
        'test.mjs',
      ]);
      await hasFired();
      fs.writeFileSync(at('kill'), '');
      await ended;
      expect(read('state.json')).toBe(OLD);
    });

    describe('when a test changes back to the project during a hold', () => {
      const leave = `process.chdir(fs.mkdtempSync(process.env.TMPDIR + '/test-')); fs.writeFileSync('state.json', '');
        const { execSync, spawn } = await import('node:child_process');
        const { once } = await import('node:events');
        const net = await import('node:net');
        const server = net.createServer((socket) => socket.end()).listen(0, '127.0.0.1').unref();
        await once(server, 'listening');
        setTimeout(() => process.chdir(import.meta.dirname), 100);
        await fs.promises.writeFile('started', '');`;

      it.for<[string, Worker]>([
        ['a shell line', node(`${leave} execSync('rm state.json');`)],
        ['a child program', node(`${leave} await once(spawn('rm', ['state.json']), 'exit');`)],
        [
          'a database',
          node(`${leave} const sqlite = await import('node:sqlite');
            new (sqlite.Database ?? sqlite.DatabaseSync)('state.json').exec('CREATE TABLE t (a)');`),
        ],
        [
          'a step after a reply',
          node(
            `${leave} await net.connect(server.address().port, '127.0.0.1').toArray(); fs.rmSync('state.json');`,
          ),
        ],
        [
          'the next step of a Python thread',
          python(`import tempfile, threading, time
project, began = os.getcwd(), threading.Event()
os.chdir(tempfile.mkdtemp())
open('state.json', 'w').close()
def job():
    began.set()
    open('started', 'w').close()
    os.remove('state.json')
threading.Thread(target=job).start()
began.wait()
time.sleep(0.5)
os.chdir(project)`),
        ],
      ])('keeps %s in the folder that it has left', async ([, { files, argv }]) => {
        const { start, read } = project(files);
        const output = await start(['--fault', '{action: hold, on: TMP/started, ms: 1500}', '--', ...argv])
          .ended;
        expect([read('state.json'), /Error/.test(output), /fired, at/.test(output)]).toEqual([
          OLD,
          false,
          true,
        ]);
      });
    });

    describe('when the test kills a worker during a hold', () => {
      it.for<[string, Worker, string]>([
        ['emptied', REWRITE, 'write state.json'],
        [
          'emptied by Python',
          python(`with open('state.json', 'w') as f: f.write('new')`),
          'write state.json',
        ],
        [
          'removed',
          node(`fs.rmSync('state.json'); await fs.promises.writeFile('state.json', 'new');`),
          'writeFile',
        ],
        [
          'truncated through a file object',
          python(`with open('state.json', 'r+') as f:\n    f.truncate(0)\n    f.write('new')`),
          'write state.json',
        ],
        [
          'moved by a child program',
          python(`os.system('true && mv state.json state.bak')\nos.path.exists('other')`),
          'exists other',
        ],
        [
          'removed by a child program',
          node(`(await import('node:child_process')).execSync('rm -f *.json'); fs.existsSync('other');`),
          'exists other',
        ],
        [
          'half written, while something else is held',
          python(`f = open('state.json', 'w')\nf.write('{"cust')\nf.flush()\nos.path.exists('other')`),
          'exists other',
        ],
        [
          'being written by the event loop, which a hold blocks',
          node(`await fs.promises.writeFile('state.json', (async function* () {
              yield 'ne';
              fs.existsSync('other');
              yield 'w';
            })());`),
          'exists other',
        ],
      ])('puts back a file that is %s', async ([, worker, on]) => {
        const { read, restored, modes, at } = await killDuringHold(worker, holdOn(on), (path) =>
          fs.chmodSync(path('state.json'), 0o640),
        );
        expect([read('state.json'), restored]).toEqual([OLD, 'state.json']);
        expect(fs.statSync(at('state.json')).mode & 0o777).toBe(0o640);
        expect(modes).toEqual([0o700]);
      });

      it.for([
        node(
          `fs.writeFileSync('next', 'new'); fs.renameSync('state.json', 'state.bak'); fs.renameSync('next', 'state.json');`,
        ),
        python(
          `open('next', 'w').write('new')\nos.rename('state.json', 'state.bak')\nos.rename('next', 'state.json')`,
        ),
      ])('moves back a file that $argv.0 has moved', async (worker) => {
        const { read } = await killDuringHold(worker, holdOn('rename next'));
        expect([read('state.json'), read('state.bak')]).toEqual([OLD, undefined]);
      });

      it('puts back a folder with its links', async () => {
        const worker = python(
          `shutil.rmtree('data')\nos.mkdir('data')\nopen('data/a', 'w').write('new')\nopen('data/deep')`,
        );
        const { read, at, restored } = await killDuringHold(worker, holdOn('open data/deep'), (path) => {
          fs.mkdirSync(path('data/deep'), { recursive: true, mode: 0o750 });
          for (const name of ['a', 'deep/b']) fs.writeFileSync(path(`data/${name}`), name);
          fs.symlinkSync('deep/b', path('data/link'));
        });
        expect(['a', 'deep/b'].map((name) => read(`data/${name}`))).toEqual(['new', 'deep/b']);
        expect(fs.readlinkSync(at('data/link'))).toBe('deep/b');
        expect(fs.statSync(at('data/deep')).mode & 0o777).toBe(0o750);
        expect(restored).toBe('data/deep, data/link');
      });

      it('puts back a file that was emptied through a link', async () => {
        const worker = python(`with open('link', 'w') as f: f.write('new')`);
        const { read, at } = await killDuringHold(worker, holdOn('write link'), (path) =>
          fs.symlinkSync('state.json', path('link')),
        );
        expect([read('state.json'), fs.readlinkSync(at('link'))]).toEqual([OLD, 'state.json']);
      });

      it('puts back a file whose writer was paused', async () => {
        const worker = node(
          `fs.rmSync('state.json'); fs.existsSync('other'); fs.writeFileSync('state.json', 'new');`,
        );
        const fault = ['--fault', `{action: pause, on: "exists other", ms: ${FOREVER}}`];
        expect((await killDuringHold(worker, fault)).read('state.json')).toBe(OLD);
      });

      it('puts back what a child has emptied while it waited for its held parent', async () => {
        const parent = node(`import { spawn } from 'node:child_process';
        const child = spawn('python3', ['child.py']);
        child.stdout.once('data', () => child.stdin.end(fs.readFileSync('worker.mjs')));`);
        const child = `import sys\nwith open('state.json', 'w') as f:\n print('ready', flush=True)\n f.write(sys.stdin.read())`;
        const worker = { ...parent, files: { ...parent.files, 'child.py': child } };
        expect((await killDuringHold(worker, holdOn('readFile worker.mjs'))).read('state.json')).toBe(OLD);
      });

      it.for<[string, Worker, string]>([
        [
          'Python',
          python(`with open('state.json', 'w') as f: f.write('new')\nos.path.exists('other')`),
          'exists other',
        ],
        [
          'Node.js',
          node(`fs.writeFileSync('state.json', 'new'); fs.writeFileSync('state.json', 'newer');`),
          'writeFile',
        ],
      ])('keeps what %s has completed', async ([language, worker, on]) => {
        const { read, restored } = await killDuringHold(
          worker,
          holdOn(on, language === 'Python' ? '' : ', nth: 2'),
        );
        expect([read('state.json'), restored]).toEqual(['new', undefined]);
      });

      it('puts back the last completed content', async () => {
        const worker = python(
          `for text in ['new', 'newer']:\n with open('state.json', 'w') as f: f.write(text)`,
        );
        expect(
          (await killDuringHold(worker, holdOn('write state.json', ', nth: 2'))).read('state.json'),
        ).toBe('new');
      });

      it('keeps what another program has written since', async () => {
        const { start, hasFired, read, at } = project({ 'test.mjs': KILLER, ...REWRITE.files });
        const script = 'node test.mjs node worker.mjs; printf other > state.json';
        const { ended } = start([...holdOn('write state.json'), '--', 'sh', '-c', script]);
        await hasFired();
        fs.writeFileSync(at('kill'), '');
        expect(await ended).not.toMatch(PUT_BACK);
        expect(read('state.json')).toBe('other');
      });

      it('leaves alone a file that the run has made', async () => {
        const worker = node(`fs.writeFileSync('lock', 'me'); fs.rmSync('lock'); fs.existsSync('other');`);
        const { read, restored } = await killDuringHold(worker, holdOn('exists other'));
        expect([read('lock'), restored]).toEqual([undefined, undefined]);
      });
    });

    it.for([
      ['exits', 'process.exit()'],
      ['kills its worker and exits', "worker.kill('SIGKILL'), process.exit()"],
    ] as const)('puts back a file if the test %s with status 0 during a hold', async ([how, end]) => {
      const rewrite = `fs.rmSync('state.json'); await fs.promises.writeFile('state.json', 'new');`;
      const { start, hasFired, read, at } = project({
        ...node(rewrite).files,
        'test.mjs': `import fs from 'node:fs';
        import { spawn } from 'node:child_process';
        const worker = ${how === 'exits' ? 'undefined' : "spawn('node', ['worker.mjs'])"};
        setInterval(() => fs.existsSync('end') && (${end}), 20);
        if (!worker) { ${rewrite} }`,
      });
      const { ended } = start([...holdOn('writeFile state.json'), '--', 'node', 'test.mjs']);
      await hasFired();
      fs.writeFileSync(at('end'), '');
      await ended;
      // An operation that still happens at the exit does no harm either.
      expect([OLD, 'new']).toContain(read('state.json'));
    });

    it('keeps the removal by a process that ends well while another is held', async () => {
      const { start, read } = project({
        'remover.mjs': `import fs from 'node:fs'; fs.rmSync('state.json');`,
        'test.mjs': `import fs from 'node:fs';
        import { spawn } from 'node:child_process';
        const reading = fs.promises.stat('test.mjs');
        spawn('node', ['remover.mjs']).on('exit', () => fs.existsSync('removed'));
        await reading;`,
      });
      const output = await start([
        ...holdOn('stat test.mjs', ', until: "exists removed"'),
        '--',
        'node',
        'test.mjs',
      ]).ended;
      expect(output).not.toMatch(PUT_BACK);
      expect(read('state.json')).toBeUndefined();
    });

    it('does not hold a process while a file that is too large to save is empty', async () => {
      const worker = node(
        `const fd = fs.openSync('large', 'w'); fs.writeSync(fd, 'new'); fs.closeSync(fd); fs.existsSync('other');`,
      );
      const { start, read, at } = project({ ...worker.files, large: '' });
      fs.truncateSync(at('large'), 2 ** 27);
      const later = ['--fault', '{action: hold, on: "exists other", ms: 1}'];
      await start([...holdOn('write large'), ...later, '--', ...worker.argv]).ended;
      expect(read('large')).toBe('new');
      expect(JSON.parse(read('run/dsdebug-recording.json') ?? '').faults).toMatchObject([
        { fired: false, missed: 'unsafe' },
        { fired: true },
      ]);
    });

    it('still finds the race of a test that begins by removing a file', async () => {
      const { start } = project({
        claim: 'left by the last invocation',
        'test.mjs': `import fs from 'node:fs/promises';
        await fs.rm('claim', { force: true });
        const claim = (name) => fs.access('claim').then(() => 0, () => fs.writeFile('claim', name).then(() => 1));
        const wins = await Promise.all([claim('ada'), new Promise((go) => setTimeout(go, 200)).then(() => claim('ben'))]);
        if (wins[0] + wins[1] > 1) throw new Error('two owners');`,
      });
      const fault = holdOn('writeFile claim', ', until: "access claim"');
      const output = await start([...fault, '--repeat', '2', '--', 'node', 'test.mjs']).ended;
      expect(output).toContain('two owners');
      expect(output).toMatch(/run-0?1 .*\n(?:.*\n)*.*run-0?2 /);
      expect(output).not.toMatch(PUT_BACK);
    });
  },
);
