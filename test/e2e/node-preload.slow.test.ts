import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { writes } from '#experiments/preloads/policy';
import type { Report } from '#experiments/preloads/protocol';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { reportsOf, runProgram, withPreload } from './node-preload/gate.ts';
import { startRecording } from './recording.ts';

const PROGRAMS = join(import.meta.dirname, 'node-preload');
const BETTER_SQLITE = join(import.meta.dirname, '../../node_modules/better-sqlite3');
const FILES: Record<string, string> = {
  ...Object.fromEntries(
    readdirSync(PROGRAMS)
      .filter((name) => name.endsWith('.mjs'))
      .map((name) => [name, readFileSync(join(PROGRAMS, name), 'utf8')]),
  ),
  'node_modules/better-sqlite3/index.js': `module.exports = require(${JSON.stringify(BETTER_SQLITE)});`,
  'node_modules/later/index.js': `exports.write = (name) =>
    new Promise((done) => setTimeout(() => require('fs').writeFile(name, '', done)));`,
  'typed.ts': `import { writeFileSync } from 'node:fs';
    interface Unused {}
    export const write = (): void => writeFileSync('by-typescript', '');`,
  'settings.json': '{"greeting": "the content of a file"}',
  'package.json': '{"type": "module"}',
  'preloaded.cjs': 'globalThis.preloaded = true;',
};
const FOREVER = 3_600_000;

interface Form {
  readonly name: string;
  /** What comes before the name in the words of the operation. */
  readonly words: string;
  readonly to: string;
  readonly reply: RegExp;
  readonly error: string;
  readonly blocks: boolean;
}

const file = (name: string, verb: string, blocks = false, error = 'EIO'): Form => ({
  name: `file-${name}`,
  words: `${verb} file-${name}`,
  to: 'files',
  reply: /^ok/,
  error,
  blocks,
});
const statement = (driver: string, name: string, rest: string, reply: RegExp): Form => ({
  name: `${driver}-${name}`,
  words: `INSERT INTO jobs VALUES ${rest.replace('NAME', `${driver}-${name}`)}`,
  to: `${driver}.db`,
  reply,
  error: driver === 'node' ? 'ERR_SQLITE_ERROR' : 'SQLITE_IOERR',
  blocks: true,
});
const program = (name: string): Form => ({
  name,
  words: `run ${name.endsWith('exec') ? 'sh -c ' : ''}mkdir ${name}`,
  to: name.endsWith('exec') ? 'sh' : 'mkdir',
  reply: /^exit 0/,
  error: 'EIO',
  blocks: true,
});
const link = (name: string): Form => ({
  name,
  words: name.startsWith('web') ? `GET /${name}` : `say ${name}`,
  to: 'each-form',
  reply: /fine/,
  error: 'ECONNRESET',
  blocks: false,
});
const DIGEST = /^\d+ bytes [\da-f]{6}/;
const FORMS: readonly Form[] = [
  file('sync', 'writeFile', true),
  file('callback', 'writeFile'),
  file('promise', 'writeFile'),
  file('descriptor', 'write', true),
  file('handle', 'write'),
  file('stream', 'write'),
  file('thread', 'writeFile'),
  file('child', 'writeFile', false, 'exit 1'),
  ...['node', 'better'].flatMap((driver) => [
    statement(driver, 'exec', "('NAME')", /^ok/),
    statement(driver, 'run', '(?) NAME', /^1 changed/),
    statement(driver, 'get', '(:name) RETURNING 1 NAME', DIGEST),
    statement(driver, 'all', '(?) RETURNING 1 NAME', DIGEST),
    statement(driver, 'iterate', '(?) RETURNING 1 NAME', /^ok/),
    statement(driver, driver === 'node' ? 'tag' : 'bind', '(?) NAME', /^1 changed/),
  ]),
  ...['program', 'blocking'].flatMap((kind) =>
    ['spawn', 'exec', 'file'].map((name) => program(`${kind}-${name}`)),
  ),
  ...['tcp', 'unix', 'tls', 'upgrade', 'onread'].map((name) => link(`socket-${name}`)),
  ...['plain', 'secure', 'fetch'].map((name) => link(`web-${name}`)),
];

const byName = <Value>(value: (form: Form) => Value) =>
  Object.fromEntries(FORMS.map((form) => [form.name, value(form)]));
const read = (cwd: string, name: string): string => readFileSync(join(cwd, name), 'utf8');

function start(faults: readonly object[], ...command: string[]) {
  const options = faults.flatMap((fault) => ['--fault', JSON.stringify(fault)]);
  return startRecording(['--instrument', ...options, '--', process.execPath, ...command], FILES);
}

async function record(faults: readonly object[], ...command: string[]) {
  const { cwd, ended } = start(faults, ...command);
  const { status, stderr } = await ended;
  expect(status, stderr).toBe(0);
  const log = read(cwd, 'run/wire.log');
  const lines = Array.from(
    log.matchAll(/^\S+ (\S+) -> (\S+) #(\d+): (.*)/gm),
    ([, from, to, number, words = '']) => ({
      from,
      to,
      number,
      words,
    }),
  );
  const indexOf = (words: string): number => lines.findIndex((line) => line.words.startsWith(words));
  const replyTo = (words: string) => {
    const at = indexOf(words);
    return lines.slice(at + 1).find(({ number }) => number === lines[at]?.number);
  };
  return { log, lines, indexOf, replyTo, results: JSON.parse(read(cwd, 'results.json')) };
}

/** `file:line` of the first line of a program that has the text. */
function siteOf(name: string, text: string): string {
  return `${name}:${(FILES[name] ?? '').split('\n').findIndex((line) => line.includes(text)) + 1}`;
}

describe.skipIf(process.platform === 'win32')('record --instrument on Node.js', () => {
  it('records every form once, with its outcome and without content', async () => {
    const { log, lines, indexOf, replyTo, results } = await record([], 'each-form.mjs');
    expect(results).toEqual(byName(() => ['ok', true]));
    for (const { words, to, reply } of FORMS) {
      expect
        .soft(
          lines.filter((line) => line.words.startsWith(words)).map((line) => line.to),
          words,
        )
        .toEqual([to]);
      expect.soft(replyTo(words)?.words, words).toMatch(reply);
    }
    for (const name of ['file-sync', 'file-promise', 'file-stream', 'program-spawn', 'blocking-exec']) {
      const words = FORMS.find((form) => form.name === name)?.words ?? name;
      expect.soft(lines[indexOf(words)]?.words).toBe(`${words} (at ${siteOf('forms.mjs', `'${name}':`)})`);
    }
    expect(lines[indexOf('writeFile file-child')]?.from).toBe('write');
    expect(log).not.toContain('the content');
  });

  it('cuts every form before its work', async () => {
    const { results } = await record(
      FORMS.map(({ words }) => ({ action: 'cut', on: words })),
      'each-form.mjs',
    );
    expect(results).toEqual(byName(({ error }) => [error, false]));
  });

  it('cuts every form after its work', async () => {
    const faults = FORMS.map(({ words }) => ({ action: 'cut', on: words, reply: true }));
    const { results } = await record(faults, 'each-form.mjs');
    expect(results).toEqual(byName(({ error }) => [error, true]));
  });

  it.each([false, true])(
    'holds every form, and blocks the thread only where it must (reply: %s)',
    async (reply) => {
      const left = ['ended-tcp', 'destroyed-tcp', 'ended-tls', 'destroyed-tls'];
      const faults = [
        ...FORMS.map(({ words }) => ({ on: words, reply, until: 'exists release' })),
        ...left.map((name) => ({ on: `first ${name}`, until: `exists left-${name}` })),
      ].map((fault) => ({ action: 'hold', ms: FOREVER, ...fault }));
      const blocking = FORMS.filter(({ name, blocks }) =>
        reply ? (blocks && !name.startsWith('program')) || name === 'socket-onread' : blocks,
      ).map(({ name }) => name);
      const { lines, indexOf, replyTo, results } = await record(faults, 'held-forms.mjs', ...blocking);
      expect(results).toEqual({
        ...byName(() => true),
        ...Object.fromEntries(left.map((name) => [name, `first ${name}\nsecond ${name}\n`])),
      });
      for (const { words } of FORMS)
        expect
          .soft((reply ? replyTo(words) : lines[indexOf(words)])?.words, words)
          .toMatch(/\(held \d+ ms\)$/);
      for (const name of left)
        expect.soft(indexOf(`first ${name}`)).toBeGreaterThan(indexOf(`exists left-${name}`));
    },
  );

  it('leaves nothing blocked when the recorder is killed', async () => {
    const holds = ['first orphan', 'writeFile file-promise', 'writeFile file-sync'];
    const faults = holds.map((on) => ({ action: 'hold', on, ms: FOREVER }));
    // The processes of a recorder end with it, so the program is started from here.
    const tell = "fs.writeFileSync('options', process.env.NODE_OPTIONS); setInterval(() => {}, 1000)";
    const { cwd, child } = start(faults, '-e', tell);
    const patience = { timeout: 120_000 };
    await vi.waitFor(() => expect(read(cwd, 'options')).not.toBe(''), patience);
    const env = { ...process.env, NODE_OPTIONS: read(cwd, 'options') };
    const ended = runProgram([process.execPath, 'orphan.mjs'], cwd, env);
    await vi.waitFor(() => expect(read(cwd, 'run/wire.log')).toContain('exists about-to-block'), patience);
    expect(['file-promise', 'file-sync'].filter((name) => existsSync(join(cwd, name)))).toEqual([]);
    child.kill('SIGKILL');
    expect(await ended).toEqual({ status: 0, stdout: '', stderr: '' });
    const results = JSON.parse(read(cwd, 'results.json'));
    expect(results).toEqual(['first orphan\nsecond orphan\n', true, true]);
  });
});

describe.skipIf(process.platform === 'win32')('the preload for Node.js', () => {
  const ORIGINS = [process.execPath, '--test', 'origins.mjs'];
  const ofType = <Type extends Report['type']>(reports: Report[], type: Type) =>
    reports.filter((report): report is Extract<Report, { type: Type }> => report.type === type);

  it('reports what the project does, and not what the runtime does', async () => {
    const cwd = temporaryFolder(FILES);
    const { status, stdout, reports } = await reportsOf(ORIGINS, cwd);
    expect(status, stdout).toBe(0);
    const temporary = ofType(reports, 'temporary').map(({ path }) => path);
    const files = ofType(reports, 'file');
    expect(files.map((file) => [file.operation, ...file.paths, writes(file)])).toEqual([
      ['writeFile', join(cwd, 'by-library'), true],
      ['writeFile', join(cwd, 'by-typescript'), true],
      ['readFile', join(cwd, 'settings.json'), false],
      ['rmdir', ...temporary, true],
      ['mkdir', join(cwd, 'tree/branch'), true],
      ['rm', join(cwd, 'tree'), true],
      ...['open', 'read', 'read'].map((operation) => [operation, join(cwd, 'settings.json'), false]),
    ]);
    expect(files.slice(0, 2).map(({ site, libraries }) => site ?? libraries[0])).toEqual([
      join(cwd, 'node_modules/later/index.js:2'),
      join(cwd, 'typed.ts:3'),
    ]);
    expect(files[0]?.test).toEqual({ runner: 'node', name: join(cwd, 'origins.mjs') });
    expect(ofType(reports, 'sql')).toMatchObject([{ database: '', parameters: ['NULL', '1', '4 bytes'] }]);
    expect(ofType(reports, 'run')).toEqual([]);
    expect(JSON.stringify(reports)).not.toContain('the content');
    // The second server speaks HTTP/2.
    const [first, second] = ofType(reports, 'listen').map(({ address }) => address);
    const connected = ofType(reports, 'connect').map(({ address }) => address);
    expect(connected).toContainEqual(first);
    expect(connected).toContainEqual(second);
  });

  it("finds the project's line behind a library when it is told to trace", async () => {
    const cwd = temporaryFolder(FILES);
    const { reports } = await reportsOf(ORIGINS, cwd, ({ type }) => (type === 'hello' ? 't' : 'g'));
    const sent = ofType(reports, 'send').filter(({ base64 }) => base64 !== '');
    const sites = [ofType(reports, 'file')[0], ...sent].map((report) => report?.site);
    // The frames with which HTTP/2 keeps its connection have no line.
    expect(sites.filter((site) => site !== undefined)).toEqual(
      ['by-library', '/first', '/second', 'session.request'].map((text) =>
        join(cwd, siteOf('origins.mjs', text)),
      ),
    );
  });

  it.each([
    ['hello', ['hello']],
    ['connect', ['hello', 'step', 'tests', 'file', 'done', 'listen', 'connect', 'temporary', 'sql']],
  ])('says nothing more after `ignore` to %s', async (ignored, types) => {
    const answer = ({ type }: Report) => (type === ignored ? 'i' : 'g');
    const { status, reports } = await reportsOf(ORIGINS, temporaryFolder(FILES), answer);
    expect([status, ...new Set(reports.map(({ type }) => type))]).toEqual([0, ...types]);
  });

  it('changes nothing that a program sees, with or without a core', async () => {
    const cwd = temporaryFolder(FILES);
    const argv = [process.execPath, 'observe.mjs'];
    const env = { ...process.env, NODE_OPTIONS: '--no-warnings --require ./preloaded.cjs' };
    const plain = await runProgram(argv, cwd, env);
    expect(JSON.parse(plain.stdout)).toMatchObject({ isSqliteLoaded: false, preloaded: true });
    const { reports, ...watched } = await reportsOf(argv, cwd, undefined, env);
    expect(JSON.parse(watched.stdout)).toEqual(JSON.parse(plain.stdout));
    expect(watched).toEqual(plain);
    expect(ofType(reports, 'file').map(({ operation }) => operation)).toContain('exists');
    for (const gate of ['', join(cwd, 'no-gate')])
      expect(await runProgram(argv, cwd, withPreload(env, gate))).toEqual(plain);
  });

  it('lets a hold end under mock timers', async () => {
    const fault = { action: 'hold', on: 'writeFile under-mock-timers', ms: 1 };
    const { cwd, ended } = start([fault], 'observe.mjs');
    expect((await ended).status).toBe(0);
    expect(read(cwd, 'run/wire.log')).toMatch(/writeFile under-mock-timers .*\(held/);
  });
});
