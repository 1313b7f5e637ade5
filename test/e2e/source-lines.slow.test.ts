// Faults that name a source line, and the runs that `record` makes again.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { spawnCommand } from './built-program.ts';

/** The second claim begins once the first has checked, so only a hold lets both see no claim. */
const program = (claim: string, above = '') => `import fs from 'node:fs/promises';
import { existsSync, mkdtempSync } from 'node:fs';
const file = mkdtempSync(process.env.TMPDIR + '/test-') + '/claim';
await fs.writeFile(file, ''); await fs.rm(file);${above}
async function claim() { ${claim} }
const results = await Promise.all([claim(), new Promise((go) => setTimeout(go, 20)).then(claim)]);
if (results.every(Boolean)) { console.error('Error: claimed twice'); process.exit(1); }
`;
const RACY = `if (existsSync(file)) return false; await fs.writeFile(file, ''); return true;`;
const FIXED = `if (existsSync(file)) return false; return fs.writeFile(file, '', { flag: 'wx' }).then(() => true, () => false);`;

function project(text: string) {
  const cwd = temporaryFolder({ 'test.mjs': text });
  const run = (...args: string[]) =>
    spawnCommand(args, { cwd, env: { TMPDIR: cwd, DSDEBUG_DB: join(cwd, 'memory.db') } });
  return {
    run,
    edit: (now: string) => writeFileSync(join(cwd, 'test.mjs'), now),
    list: (folder: string) => readdirSync(join(cwd, folder)).filter((name) => !name.startsWith('.')),
    read: (path: string) => readFileSync(join(cwd, path), 'utf8'),
    record: (out: string, fault: object, ...more: string[]) =>
      run(
        'record',
        '--port',
        '0',
        '--instrument',
        '--out',
        out,
        '--fault',
        JSON.stringify(fault),
        ...more,
        '--',
        process.execPath,
        'test.mjs',
      ),
  };
}

describe('at', () => {
  const fault = {
    action: 'hold',
    ms: 2_000,
    on: 'writeFile TMP/claim',
    at: 'test.mjs:5',
    until: { on: 'writeFile TMP/claim', at: 'test.mjs:5' },
  };

  it('picks one of two equal operations, and follows it when a fix moves its line', () => {
    const { record, edit, run, list, read } = project(program(RACY));
    expect(record('before', fault, '--repeat', '3').status).toBe(1);
    const manifest = JSON.parse(read('before/failed/run-01/dsdebug-recording.json'));
    expect(manifest.faults[0]).toMatchObject({ line: 'test.mjs:5', message: { site: 'test.mjs:5' } });
    expect(manifest.failure.line).toBe('Error: claimed twice');

    edit(program(FIXED).replace('async function claim() { ', 'async function claim() {\n'));
    const after = record('after', { ...fault }, '--repeat', '3');
    expect(after.stdout).toContain(
      'test.mjs:5 has no such operation any more, so the one at test.mjs:6 counts',
    );
    expect([after.status, list('after'), list('after/passed')]).toEqual([
      0,
      ['passed'],
      ['run-01', 'run-02', 'run-03'],
    ]);
    expect(run('analyze', 'after', '--before', 'before').stdout).toMatch(
      /^Gone: failed 0 of 3.*the one at test.mjs:6 counts/s,
    );
  });

  it('gives no "Gone" if removed lines have put another step of the same name on its line', () => {
    const { record, edit, run } = project(`// one
      const start = Date.now();
      if (Date.now() - start > 1_400) throw new Error('expired');`);
    const hold = { action: 'hold', ms: 1_500, on: 'Date.now', at: 'test.mjs:2' };
    expect(record('before', hold, '--repeat', '3').status).toBe(1);
    edit(`const start = Date.now();\nif (Date.now() - start > 1_400) throw new Error('expired');`);
    expect(record('after', hold, '--repeat', '3').status).toBe(0);
    expect(run('analyze', 'after', '--before', 'before').stdout).toMatch(
      /^Not exercised.*moved to this line/,
    );
  });

  it('stands alone, also in a single run, whose recording is that of the second try', () => {
    const { record, read } = project(
      `import fs from 'node:fs';\n\n\nfs.existsSync('a'); console.log('ran');`,
    );
    const { stderr } = record('one', { action: 'hold', ms: 20, at: './test.mjs:3' });
    expect(stderr).toMatch(/The hold at \.\/test.mjs:3 fired, at .*exists a\n.*test.mjs:4 counts/);
    expect(read('one/test.log').match(/ran/g)).toHaveLength(1);
    expect(read('one/wire.log').match(/exists a/g)).toHaveLength(1);
  });

  it('finds the line of a fetch', () => {
    const { record } = project(`import http from 'node:http'; import { once } from 'node:events';
const server = http.createServer((_, response) => response.end()).listen(0, '127.0.0.1'); await once(server, 'listening');
await fetch('http://127.0.0.1:' + server.address().port + '/a');
process.exit();`);
    expect(record('one', { action: 'hold', ms: 20, on: 'GET /a', at: 'test.mjs:3' }).stderr).toContain(
      'fired, at',
    );
  });

  it.each([
    [['--instrument', '--fault', '{action: hold, ms: 5, at: test.mjs}'], 'a file and a line'],
    [['--instrument', '--fault', '{action: hold, ms: 5}'], 'or its source line'],
    [['--instrument', '--fault', '{action: hold, on: a, until: {nth: 2}}'], 'needs "on" or "at"'],
    [['--fault', '{action: hold, ms: 5, at: "test.mjs:3"}'], 'Pass --instrument'],
  ])('is refused in %j', (options, message) => {
    const { status, stderr } = project('').run('record', ...options, '--', 'true');
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

it('a run that passes after "until" has ended its hold is made again with the whole hold', () => {
  const checksTwice = `if (existsSync(file)) return false; await new Promise((go) => setTimeout(go, calls++ * 300)); ${RACY}`;
  const { record, list, read } = project(
    program(checksTwice, ' let calls = 0;').replace('setTimeout(go, 20)', 'setTimeout(go, 200)'),
  );
  const fault = { action: 'hold', ms: 3_000, on: 'writeFile', at: 'test.mjs:5', until: 'exists TMP/claim' };
  const { status, stdout } = record('out', fault, '--repeat', '1');
  expect([status, list('out'), list('out/failed')]).toEqual([1, ['failed'], ['run-01']]);
  expect(stdout).toContain('made again with the whole 3000 ms');
  expect(read('out/failed/run-01/wire.log')).toMatch(/held \d{4} ms/);
});
