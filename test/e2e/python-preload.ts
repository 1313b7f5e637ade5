// The tests of the preload for Python, for any interpreter. They run the programs in python-programs/.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { policyFor } from '#experiments/preloads/policy';
import type { Report } from '#experiments/preloads/protocol';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI, spawnCommand } from './built-program.ts';
import { RECORD } from './recording.ts';

const PRELOAD = join(CLI, '../preloads/python');
const FORMS = ['tcp', 'tls', 'unix'];
/** Longer than a test may take, so only `until` ends such a hold. */
const FOREVER = { action: 'hold', ms: 600_000 };

function programs(): string {
  const cwd = temporaryFolder();
  cpSync(join(import.meta.dirname, 'python-programs'), cwd, { recursive: true });
  return cwd;
}

function makeCertificate(cwd: string): void {
  const certificate = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=test';
  const files = '-addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem';
  execFileSync('openssl', `${certificate} ${files}`.split(' '), { cwd, stdio: 'ignore' });
}

function recordArguments(command: readonly string[], faults: readonly object[]): string[] {
  const options = faults.flatMap((fault) => ['--fault', JSON.stringify(fault)]);
  return [...RECORD, '--instrument', ...options, '--', ...command];
}

/** `lines` are those of wire.log, without times, durations and the numbers of connections. */
export function recordIn(cwd: string, command: readonly string[], faults: readonly object[] = [], env = {}) {
  const { status, stdout, stderr } = spawnCommand(recordArguments(command, faults), { cwd, env });
  expect(status, stdout + stderr).toBe(0);
  const wire = readFileSync(join(cwd, 'run/wire.log'), 'utf8');
  const lines = wire.split('\n').map((line) =>
    line
      .slice(line.indexOf(' ') + 1)
      .replace(/ #\d{1,9}:/, ':')
      .replace(/ \(answered in .{1,200}/, ''),
  );
  return { stdout, stderr, wire, lines };
}

/** What a process asked of a receiver, each with its outcome. */
function callsOf(lines: readonly string[], from: string, to: string): string[] {
  const [request, reply] = [`${from} -> ${to}: `, `${to} -> ${from}: `];
  return lines.flatMap((line, i) => {
    const next = lines[i + 1] ?? '';
    const words = line.slice(request.length).split(' (at ', 1)[0];
    return line.startsWith(request) && next.startsWith(reply) ? `${words} = ${next.slice(reply.length)}` : [];
  });
}

function linesOf(program: string): string[] {
  return readFileSync(join(import.meta.dirname, 'python-programs', program), 'utf8').split('\n');
}

function siteOf(program: string, code: string): string {
  return `(at ${program}:${linesOf(program).findIndex((line) => line.includes(code)) + 1})`;
}

/** The steps that a program lists at the ends of its lines, after `mark`. */
function stepsIn(program: string, mark: string): { on: string; at: string }[] {
  return linesOf(program).flatMap(
    (line, i) =>
      line
        .split(mark)[1]
        ?.split(', ')
        .map((on) => ({ on, at: `${program}:${i + 1}` })) ?? [],
  );
}

/** Runs Python under gate.py, and returns the reports. */
export function reportsOf(python: string, args: readonly string[], files: Record<string, string>) {
  const cwd = temporaryFolder(files);
  const gate = join(import.meta.dirname, 'python-programs/gate.py');
  const output = execFileSync(python, [gate, PRELOAD, JSON.stringify(policyFor([cwd], [])), ...args], {
    cwd,
    encoding: 'utf8',
  });
  const reports: Report[] = JSON.parse(output);
  return { cwd, reports };
}

export function testPreload(python: () => string): void {
  it('reports, holds and cuts the calls on files, SQLite and programs', () => {
    const { stdout, wire, lines } = recordIn(
      programs(),
      [python(), 'calls.py'],
      [
        { action: 'cut', on: 'mkdir before' },
        { action: 'cut', on: 'mkdir after', reply: true },
        { ...FOREVER, on: 'write state', nth: 2, until: 'read state' },
        { action: 'cut', on: 'COMMIT', nth: 2 },
        { action: 'cut', on: 'touch by-run' },
        { action: 'cut', on: 'touch by-loop' },
        { ...FOREVER, on: 'echo late', until: 'echo early' },
      ],
    );
    const failure = 'OSError: [Errno 5] Input/output error';
    expect(JSON.parse(stdout)).toEqual({
      'cut before': [failure, false],
      'cut after': [failure, true],
      'saw the truncated file': true,
      'cut commit': ['OperationalError: disk I/O error', false],
      rows: 3,
      'cut program': [failure, false],
      'order of programs': ['early', 'late'],
      'cut in loop': ['Input/output error', false],
    });
    expect(callsOf(lines, 'calls', 'files').slice(0, 17)).toEqual([
      'mkdir f = ok',
      'exists f/a = false',
      'open f/a = ok',
      'write f/a = ok',
      'exists f/a = true',
      'open f/a = ok',
      expect.stringMatching(/^read f\/a = 14 bytes [\da-f]{6}$/),
      'replace f/a f/b = ok',
      'copyfile f/b f/c = ok',
      'open f/c = EEXIST',
      'open f/d = ok',
      'flock f/d = ok',
      'write f/d = ok',
      'rmtree f = ok',
      'open TMP/scratch = ok',
      'write TMP/scratch = ok',
      'rmtree TMP = ok',
    ]);
    expect(callsOf(lines, 'calls', 'shop.db')).toEqual([
      'PRAGMA synchronous = OFF; CREATE TABLE stock (name UNIQUE) = ok',
      'INSERT INTO stock VALUES (?) nail = 1 changed',
      'INSERT INTO stock VALUES (?) = 2 changed',
      'COMMIT = ok',
      expect.stringMatching(/\(:name\) nail = (?:SQLITE_CONSTRAINT_UNIQUE|IntegrityError)$/),
      'ROLLBACK = ok',
      'INSERT INTO stock VALUES (:name) screw = 1 changed',
      'SELECT count(*) FROM stock = ok',
    ]);
    expect(lines).toContain(`calls -> files: exists f/a ${siteOf('calls.py', 'Path("f/a").exists()')}`);
    for (const outcome of ['exit 3', 'exit 4', 'ENOENT']) expect(wire).toContain(`: ${outcome} (answered`);
    const makers = ['child', 'fork', 'spawn'].map(
      (name) => lines.find((line) => line.includes(`files: mkdir by-${name}`))?.split(' ', 1)[0],
    );
    expect(new Set(['calls', undefined, ...makers]).size).toBe(5);
    for (const hidden of ['never-recorded', '/dev/null', '__init__.py', '__pycache__'])
      expect(wire).not.toContain(hidden);
  });

  it('reports, holds and cuts connections, blocking and under asyncio', () => {
    const cwd = programs();
    makeCertificate(cwd);
    const { stdout, stderr, lines } = recordIn(
      cwd,
      [python(), 'connections.py'],
      [
        ...FORMS.flatMap((form) => [
          ...[1, 2].flatMap((nth) => [
            { action: 'cut', on: `${form} dropped`, nth },
            { action: 'cut', on: `${form}_unanswered`, nth },
          ]),
          { ...FOREVER, on: `async ${form} first`, until: `async_${form}_other` },
        ]),
        { action: 'hold', on: 'buffered_last', ms: 50 },
        { ...FOREVER, on: 'low level', until: 'tcp_beside' },
        { action: 'hold', on: 'parting words', ms: 50 },
      ],
    );
    const reset = 'ConnectionResetError';
    const ofForms = FORMS.flatMap((form) => [
      [form, [`${form}_hello`, reset, reset]],
      [`async ${form} cut`, [reset, reset]],
      [`async ${form} order`, ['other', 'first', 'second']],
    ]);
    expect(JSON.parse(stdout)).toEqual({
      ...Object.fromEntries(ofForms),
      buffered: [true, 'buffered_last', 'eof', 'lost'],
      'overtook sock_sendall': true,
      parting: 'parting words\n',
    });
    expect(stderr).not.toContain('Traceback');
    for (const form of FORMS) {
      const hello = `connections -> server: ${form} hello ${siteOf('connections.py', 'sock.sendall(')}`;
      expect(lines.filter((line) => line === hello)).toHaveLength(1);
      expect(lines.filter((line) => line.includes(`async ${form} second`))).toHaveLength(1);
    }
  });

  it.for([
    ['keeps its paths, bytes and descriptor', 'folders buffers_and_descriptors'],
    ['happens once when a signal handler raises', 'signals signals_without_holds'],
    ['lets timeouts run out, and still arrives', 'held_requests held_replies event_loop'],
    ['survives the end of its process', 'endings'],
    ['needs few descriptors and little memory', 'many_threads large_write'],
  ])('a held operation %s', ([, checks = '']) => {
    const cwd = programs();
    makeCertificate(cwd);
    const faults = Array.from({ length: 16 }, (_, i) => [
      { ...FOREVER, on: 'HELD', nth: i + 1, until: 'RELEASE' },
      { ...FOREVER, on: 'ASK', reply: true, nth: i + 1, until: 'RELEASE' },
    ]).flat();
    const { stderr } = recordIn(cwd, [python(), 'late.py', ...checks.split(' ')], faults);
    expect(stderr).not.toMatch(/Traceback|Exception/);
  });

  it('holds each step that moves no data at its line, and has no others', () => {
    const cwd = programs();
    makeCertificate(cwd);
    const expected = stepsIn('timing.py', '  # ');
    const names = new Set(expected.map(({ on }) => on.replace(/ \d{1,9} ms$/, '')));
    const faults = [...names].flatMap((on) =>
      Array.from({ length: on === 'Lock.release' ? 24 : 12 }, (_, i) => ({
        action: 'hold',
        ms: 1,
        on,
        nth: i + 1,
      })),
    );
    const { lines } = recordIn(cwd, [python(), 'timing.py'], faults);
    const found = lines.flatMap((line) => {
      const [, from = '', words = '', at = ''] =
        /^(\S{1,99}) -> runtime: (.{1,99}?) \(at (\S{1,99})\)/.exec(line) ?? [];
      return from ? [{ from, step: `${words} at ${at}` }] : [];
    });
    expect(new Set(found.map(({ step }) => step))).toEqual(
      new Set(expected.map(({ on, at }) => `${on} at ${at}`)),
    );
    const sendersOf = (name: string) =>
      found.filter(({ step }) => step.startsWith(name)).map(({ from }) => from);
    expect(sendersOf('Lock.release')).toHaveLength(20);
    expect(new Set(sendersOf('start child')).size).toBe(9);
    expect(sendersOf('exit child')).toEqual(sendersOf('start child'));
  });

  it('makes a held step late or stalls its thread, and lets all else go on', () => {
    const cwd = programs();
    makeCertificate(cwd);
    const faults = stepsIn('late_steps.py', '# held: ').flatMap((step) =>
      [1, 2, 3].map((nth) => ({ ...FOREVER, ...step, nth, until: 'RELEASE' })),
    );
    const { stdout, stderr } = recordIn(cwd, [python(), 'late_steps.py'], faults);
    expect(stdout.trim(), stderr).toBe('done');
    expect(stderr).not.toMatch(/Traceback|Exception/);
  });

  it('mutes a step that is ignored at its own line only, and marks what an import does', () => {
    const { cwd, reports } = reportsOf(python(), ['main.py'], {
      'site-packages/library.py': 'import time\ndef now():\n    return time.time()',
      'loaded.py': 'import os, time\ntime.time()\nos.mkdir("made")',
      'main.py': `import sys, time, loaded
sys.path.append(sys.path[0] + "/site-packages")
from library import now
for _ in range(10_000):
    time.time()
    now()
    now()`,
    });
    const origins = reports.flatMap((report) =>
      (report.type === 'step' && report.kind === 'clock') || report.type === 'file'
        ? `${report.site?.slice(cwd.length + 1)} ${report.libraries?.length} ${report.isLoading}`
        : [],
    );
    expect([...new Set(origins)]).toEqual([
      'loaded.py:2 0 true',
      'loaded.py:3 0 true',
      'main.py:5 0 undefined',
      'main.py:6 1 undefined',
      'main.py:7 1 undefined',
    ]);
    expect(origins.length).toBeLessThan(10_000);
  });

  it('leaves what a program sees as it was, and runs its own sitecustomize', () => {
    const cwd = programs();
    mkdirSync(join(cwd, 'site'));
    writeFileSync(join(cwd, 'site/sitecustomize.py'), 'MARK = "of the program"');
    const env = { PYTHONPATH: join(cwd, 'site') };
    const plain = (PYTHONPATH: string) =>
      spawnSync(python(), ['observer.py'], { cwd, env: { ...process.env, PYTHONPATH }, encoding: 'utf8' })
        .stdout;
    const expected = plain(env.PYTHONPATH);
    expect(expected).toContain('of the program');
    expect(expected).toContain("[b'only this', b'only this']");
    expect(plain(`${PRELOAD}:${env.PYTHONPATH}`)).toBe(expected);

    writeFileSync(join(cwd, 'left-open'), '');
    const { stdout, stderr, wire } = recordIn(cwd, [python(), 'observer.py'], [], env);
    expect(stdout.trim()).toBe(expected.trim());
    expect(stderr).not.toMatch(/Traceback|Exception|socket|_dsdebug/);
    expect(wire).toContain('open left-open');
    expect(readFileSync(join(cwd, 'left-open'), 'utf8')).toBe('written at exit');
    expect(readdirSync(PRELOAD, { recursive: true }).join()).not.toContain('.pyc');
  });

  it('sends nothing of a link that is ignored, and follows a line into tasks and pools under `trace`', () => {
    const { cwd, reports } = reportsOf(python(), ['main.py'], {
      'main.py': `import asyncio, os, socket
async def main():
    await asyncio.to_thread(os.mkdir, "in-pool")
    await asyncio.create_task(asyncio.to_thread(os.mkdir, "in-task"))
    with socket.create_server(("127.0.0.1", 0)) as listener:
        with socket.create_connection(listener.getsockname()) as sock:
            sock.sendall(b"private")
        _, writer = await asyncio.open_connection(*listener.getsockname())
        writer.write(b"private")
        writer.close()
asyncio.run(main())`,
    });
    expect(reports.filter(({ type }) => !['hello', 'done', 'step'].includes(type))).toMatchObject([
      { type: 'file', site: join(cwd, 'main.py:3') },
      { type: 'file', site: join(cwd, 'main.py:4') },
      { type: 'listen' },
      { type: 'connect', site: join(cwd, 'main.py:6') },
      { type: 'connect', site: join(cwd, 'main.py:8') },
    ]);
  });

  it('prints nothing if the recorder has gone before the program starts', () => {
    const show = 'import os; os.mkdir("made"); print(os.environ["PYTHONPATH"])';
    const { stdout: PYTHONPATH } = recordIn(temporaryFolder(), [python(), '-c', show]);
    const env = { ...process.env, PYTHONPATH: PYTHONPATH.trim() };
    const { stdout, stderr } = spawnSync(python(), ['-c', 'print(type(open).__name__)'], {
      env,
      encoding: 'utf8',
    });
    expect({ stdout, stderr }).toEqual({ stdout: 'builtin_function_or_method\n', stderr: '' });
  });

  it('lets everything go when the recorder is killed', async () => {
    const cwd = programs();
    const faults = [
      { ...FOREVER, on: 'held in the loop' },
      { ...FOREVER, on: 'mkdir held-in-a-thread' },
    ];
    // A session of its own keeps the program from what ends the command together with the recorder.
    const detach =
      'import subprocess, sys; subprocess.run([sys.executable, "orphan.py"], start_new_session=True)';
    const recorder = spawn(process.execPath, [CLI, ...recordArguments([python(), '-c', detach], faults)], {
      cwd,
      env: { ...process.env, TMPDIR: temporaryFolder() },
      stdio: 'ignore',
    });
    onTestFinished(() => void recorder.kill('SIGKILL'));
    const patience = { timeout: 120_000 };
    await vi.waitUntil(() => existsSync(join(cwd, 'waiting')), patience);
    expect(existsSync(join(cwd, 'held-in-a-thread'))).toBe(false);
    recorder.kill('SIGKILL');
    await vi.waitFor(
      () => expect(readFileSync(join(cwd, 'finished'), 'utf8')).toBe('held in the loop\n'),
      patience,
    );
    expect(existsSync(join(cwd, 'held-in-a-thread'))).toBe(true);
  });
}
