import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { runCommand } from '../app/run-command.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { exportOf, span } from '../formats/otlp/messages.ts';
import { CLI, spawnCommand } from './built-program.ts';
import { isRunning, manifestIn, RECORD, startRecording } from './recording.ts';

const PROGRAM = fileURLToPath(new URL('../experiments/recording/sdk-program.mjs', import.meta.url));
const isLinux = process.platform === 'linux';

const start = async (...command: string[]) => {
  const recording = startRecording(['--', ...command]);
  return { ...recording, first: String(await once(recording.child.stdout, 'data')) };
};

describe('dsdebug record', () => {
  it.each(['http', 'proto', 'grpc'])(
    'records all signals of the SDK with its %s exporters',
    async (encoding) => {
      const cwd = temporaryFolder();
      // The longer interval leaves only the export at shutdown, however slow the machine is.
      const env = { OTEL_METRIC_EXPORT_INTERVAL: '600000', OTEL_EXPORTER_OTLP_COMPRESSION: 'gzip' };
      const { status, stdout, stderr } = spawnCommand(
        [...RECORD, '--', process.execPath, PROGRAM, encoding, 'crash'],
        { cwd, env },
      );
      expect([status, stdout]).toEqual([1, expect.stringContaining('lookup failed')]);
      expect(stderr).toMatch(
        /recorded 10 spans, 10 log records, 2 metrics, .*\nNext: dsdebug analyze run\n$/,
      );
      expect(stderr).not.toContain('Recording:');
      const analysis = (await runCommand(['analyze', 'run'], { cwd })).stdout;
      expect(analysis).toMatch(/^Read 11 records, 10 spans, \d+ metric series/m);
      const { summary } = JSON.parse((await runCommand(['analyze', 'run', '--json'], { cwd })).stdout);
      expect(summary.nodes).toMatchObject([{ node: 'stock' }]);
      expect(analysis).toContain('stock table missing');
      const traces = readFileSync(join(cwd, 'run/traces.jsonl'), 'utf8');
      for (const value of [/"intValue":"?-9/, /"doubleValue":0.5/, /"boolValue":false/, /"stringValue":"é"/])
        expect(traces).toMatch(value);
      expect(readFileSync(join(cwd, 'run/metrics.jsonl'), 'utf8').replaceAll('"', '')).toContain(
        'bucketCounts:[1,5,4,0',
      );
    },
  );

  it('makes each container of Compose a node, with times', async () => {
    const cwd = temporaryFolder();
    spawnCommand([...RECORD, '--', 'printf', 'api-1  | up\\napi-2  | up\\napi-2 exited with code 137\\n'], {
      cwd,
    });
    const { stdout } = await runCommand(['query', 'run', '--group-by', 'node'], { cwd });
    expect(stdout).toMatch(/api-2 \| 2 +\| api-2.log:1 \| \d{4}-/);
    expect(stdout).toMatch(/api-1 \| 1 /);
  });

  it.each(['SIGINT', 'SIGKILL'] as const)(
    'prints the variables, and keeps what it acknowledged after %s',
    async (signal) => {
      const { cwd, child, ended, first } = await start();
      const endpoint = /^export OTEL_EXPORTER_OTLP_ENDPOINT=(http:\/\/127\.0\.0\.1:\d+)$/m.exec(first)?.[1];
      const headers = { 'content-type': 'application/x-protobuf' };
      await fetch(`${endpoint}/v1/traces`, {
        method: 'POST',
        headers,
        body: new Uint8Array(exportOf([span(1), span(2)])),
      });
      child.kill(signal);
      expect((await ended).status).toBe(signal === 'SIGINT' ? 0 : null);
      expect(manifestIn(cwd).complete).toBe(signal === 'SIGINT');
      expect((await runCommand(['trace', 'run'], { cwd })).stdout).toContain('2 spans');
    },
  );

  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('passes %s to the command', async (signal, status) => {
    const { cwd, child, ended } = await start(
      process.execPath,
      '-e',
      'console.log("up"); setInterval(() => {}, 1e6)',
    );
    child.kill(signal);
    expect((await ended).status).toBe(status);
    expect(manifestIn(cwd)).toMatchObject({ exit_status: status, signal, complete: true });
  });

  it.runIf(isLinux).each([
    ['in the background', 'sleep 600 & echo $!'],
    ['in its own session', 'setsid sleep 600 & echo $!'],
    ['without the group and the environment', 'setsid env -i sleep 600 & echo $!'],
    ['that ignores SIGTERM', 'trap "" TERM; sleep 600 & echo $!'],
  ])('ends a grandchild %s', async (_, script) => {
    const { ended, first } = await start('sh', '-c', script);
    expect(await ended).toEqual({ status: 0, stderr: expect.stringContaining('left running') });
    expect(isRunning(first)).toBe(false);
  });

  it.runIf(isLinux)('ends the command when it is killed itself', async () => {
    const { child, first } = await start('sh', '-c', 'sleep 600 & echo $!; wait');
    expect(isRunning(first)).toBe(true);
    child.kill('SIGKILL');
    while (isRunning(first)) await sleep(10);
  });

  it('keeps whole lines and exits with 2 when a file cannot grow', () => {
    const cwd = temporaryFolder();
    const args = [
      '-c',
      'ulimit -f 1; exec "$@"',
      'sh',
      process.execPath,
      CLI,
      ...RECORD,
      '--',
      'seq',
      '1000',
    ];
    const { status, stderr } = spawnSync('sh', args, { cwd, encoding: 'utf8' });
    expect([status, stderr]).toEqual([2, expect.stringContaining('cannot write seq.log')]);
    expect(readFileSync(join(cwd, 'run/seq.log'), 'utf8')).toMatch(/^$|\n$/);
    expect(manifestIn(cwd)).toMatchObject({ exit_status: 0, complete: false });
  });

  it('writes a manifest, without the secrets of the command', () => {
    const cwd = temporaryFolder();
    spawnCommand([...RECORD, '--', 'echo', 'postgres://app:Zq7vKp2mXw9Lr4Tn@db/shop'], { cwd });
    const time = expect.stringMatching(/^\d{4}-.*Z$/);
    expect(manifestIn(cwd)).toEqual({
      format: 1,
      command: ['echo', 'postgres://app:[REDACTED]@db/shop'],
      command_log: 'echo.log',
      started_at: time,
      command_started_at: time,
      command_ended_at: time,
      ended_at: time,
      exit_status: 0,
      complete: true,
    });
  });

  it.each([
    ['a new folder', false, ''],
    ['only its own files in an existing folder', true, '?? run/notes.md\n'],
  ])('hides %s from git', (_, exists, untracked) => {
    const cwd = temporaryFolder();
    if (exists) mkdirSync(join(cwd, 'run'));
    spawnSync('git', ['init'], { cwd });
    spawnCommand([...RECORD, '--', 'echo', 'up'], { cwd });
    writeFileSync(join(cwd, 'run/notes.md'), '');
    expect(spawnSync('git', ['status', '-s', '-uall'], { cwd, encoding: 'utf8' }).stdout).toBe(untracked);
  });

  it('leaves the folder empty if the command cannot start', () => {
    const cwd = temporaryFolder();
    spawnCommand([...RECORD, '--', './missing'], { cwd });
    expect(readdirSync(join(cwd, 'run'))).toEqual([]);
  });

  it('goes on, and keeps the exit status, when its output is closed', async () => {
    const { cwd, child, ended } = await start('sh', '-c', 'echo up; read _; seq 50000; seq 3 >&2; exit 7');
    child.stdout.destroy();
    child.stderr.destroy();
    child.stdin.end('\n');
    expect((await ended).status).toBe(7);
    expect(readFileSync(join(cwd, 'run/output.log'), 'utf8')).toContain(' 50000\n');
  });

  it.each([
    [['--out', '.'], 'is not empty'],
    [['--out', 'file'], 'it is a file'],
    [['--port', '70000'], '--port must be a whole number from 0 to 65535'],
    [['--host', ''], '--host is empty'],
    [['--service', 'api'], '--service must be NAME=COMMAND'],
    [['--service', '../api=true'], '--service must be NAME=COMMAND'],
    [['--service', 'api=true', '--service', 'API=true'], 'names API twice'],
    [['--ready', 'db=5432'], 'there is no --service db=COMMAND'],
    [['--repeat', '3'], '--repeat needs a command'],
    [['--repeat', '0', '--', 'true'], '--repeat must be a whole number from 1'],
    [['--follow', '.'], 'it is not a regular file'],
    [['--follow', 'run/app.log'], 'in the folder of --out'],
    [['--', './missing'], 'cannot run "./missing": no such program'],
  ])('refuses %j', async (args, message) => {
    const { status, stderr } = await runCommand([...RECORD, ...args], { cwd: temporaryFolder({ file: '' }) });
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});
