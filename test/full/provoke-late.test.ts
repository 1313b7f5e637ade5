// `dsdebug provoke` on tests that fail if a step is late, one by one and as a suite.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { spawnCommand } from '../e2e/built-program.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

const HEAD = "import assert from 'node:assert'; import test from 'node:test';\n";

/** A test that measures the time around a timer of the line after its own. */
const measuring = (name, slackMs) => `test('${name}', async () => { const start = process.uptime();
  await new Promise((done) => setTimeout(done, 1));
  assert(process.uptime() - start < ${slackMs / 1_000}, '${name} was late'); });\n`;

function provoke(files, options, ...command) {
  const cwd = temporaryFolder(files);
  const args = ['provoke', '--port', '0', '--out', 'search', '--json', ...options, '--', ...command];
  const { status, stdout, stderr } = spawnCommand(args, { cwd, timeout: 280_000 });
  expect(stdout, stderr).not.toBe('');
  return { cwd, status, ...JSON.parse(stdout) };
}

describe.runIf(process.platform === 'linux')('dsdebug provoke', { timeout: 300_000 }, () => {
  it('calls a long delay intolerant, unless --margin covers it', () => {
    const files = { 'lease.test.mjs': HEAD + measuring('lease', 1_800) };
    const usual = provoke(files, ['--margin', '1000', '--fails-with', 'another text'], 'node', '--test');
    const wide = provoke(files, ['--margin', '4000'], 'node', '--test');
    expect([usual.status, usual.failures, usual.intolerant[0].margin_ms >= 1_000]).toEqual([0, [], true]);
    expect([wide.status, wide.failures]).toMatchObject([
      1,
      [
        {
          faults: [{ on: 'setTimeout', at: 'lease.test.mjs:3' }],
          late: expect.stringMatching(/is \d{4} ms late after setTimeout/),
        },
      ],
    ]);
  });

  it('proves the tests of a suite alone, and leaves out one that always fails', () => {
    const { cwd, status, verdict, failures } = provoke(
      {
        'package.json': JSON.stringify({ scripts: { test: 'cd app && MODE=quick node --test' } }),
        'app/a.test.mjs': HEAD + measuring('wide', 420) + measuring('safe', 60_000),
        'app/b.test.mjs': `${HEAD}assert(process.env.MODE); ${measuring('narrow', 200)}test('broken', () => assert.fail('never'));`,
      },
      ['--report', 'flaky.xml', '--max-runs', '120'],
      'npm',
      'test',
    );
    expect([status, verdict]).toEqual([1, expect.stringContaining('1 test failed in every run')]);
    expect(failures.map(({ test, faults }) => [test, faults[0].at]).sort()).toEqual([
      ['narrow', 'app/b.test.mjs:3'],
      ['wide', 'app/a.test.mjs:3'],
    ]);
    const again = spawnSync('sh', ['-c', failures[0].command], { cwd, encoding: 'utf8' });
    expect(again.stdout + again.stderr).toMatch(/All 6 runs failed/);
    expect(readFileSync(join(cwd, 'flaky.xml'), 'utf8')).toMatch(
      /^<!--.*-->\n<testsuites [^>]* failures="2"/,
    );
  });

  it('is inconclusive on a share without tests', () => {
    const files = { 'only.test.mjs': HEAD + measuring('safe', 60_000) };
    const verdicts = ['1/2', '2/2'].map((shard) => provoke(files, ['--shard', shard], 'node', '--test'));
    expect(verdicts.map(({ status }) => status).sort()).toEqual([0, 3]);
  });
});
