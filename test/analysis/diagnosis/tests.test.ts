import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FailureReader } from '#experiments/verdicts/failure';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const sample = (name: string) => readFileSync(new URL(`runner-output/${name}`, import.meta.url), 'utf8');
const pageOf = async (files: Record<string, string>) => (await diagnoseFiles(files, { format: 'text' })).page;
const verdictOf = async (files: Record<string, string>) => (await pageOf(files)).split('\n')[0];
const testRows = async (files: Record<string, string>) =>
  (await pageOf(files)).split('\n').filter((row, i) => i > 0 && /^(Test|Package|The job) .*failed/.test(row));
const inCi = (text: string) => text.replace(/^(?=.)/gm, `${timeAt(0)} `);
const LEASE = 'lease held by two nodes';

describe.each([
  ['cargo.log', 'one_holder', LEASE, 'cargo test: 1 test failed, 1 passed, 1 skipped', 1],
  ['go.log', 'TestOneHolder', LEASE, 'go test: 2 tests failed; 1 package failed, 1 passed', 2],
  ['go-v.log', 'TestOneHolder', LEASE, 'go test: 2 tests failed, 2 passed; 1 package failed, 1 passed', 2],
  ['go-json.log', 'TestOneHolder', LEASE, 'go test: 2 tests failed, 2 passed; 1 package failed', 2],
  ['gradle.log', 'LeaseTest > oneHolder()', LEASE, 'Gradle: 1 test failed, 3 passed, 1 skipped', 1],
  ['jest.log', 'lease › has one holder', 'Received: 2', 'Jest: 1 test failed, 4 passed, 1 skipped', 1],
  ['maven.log', 'shop.LeaseTest.oneHolder', LEASE, 'Maven: 2 tests failed, 1 passed', 2],
  ['node.log', 'has one holder', LEASE, 'node --test: 2 tests failed, 2 passed, 1 skipped', 2],
  ['pytest.log', 'test_lease.py::test_one_holder', LEASE, 'pytest: 2 tests failed, 1 passed, 1 skipped', 2],
  ['tap.log', 'has one holder', LEASE, 'TAP: 2 tests failed, 2 passed, 1 skipped', 2],
  [
    'unittest.log',
    'test_one_holder (u.Lease.test_one_holder)',
    LEASE,
    'unittest: 1 test failed, 1 passed',
    1,
  ],
  ['vitest.log', 'v.spec.mjs > lease > has one holder', LEASE, 'Vitest: 2 tests failed, 2 passed', 2],
])('the output in %s', (file, name, message, totals, failures) => {
  const text = sample(file);

  it.each([
    ['alone', text],
    ['in a failed job', inCi(`${text}##[error]Process completed with exit code 1.\n`)],
  ])('leads with the first failure %s', async (_, log) => {
    const page = await pageOf({ 'out.log': log });
    const [verdict = ''] = page.split('\n');
    expect(verdict.slice(0, name.length + 12)).toBe(`Test ${name} failed`);
    expect(verdict).toContain(message);
    expect(page).toContain(`\nTests\n${totals}`);
    expect((await testRows({ 'out.log': log })).filter((row) => row.startsWith('Test'))).toHaveLength(
      failures,
    );
  });

  it('names the failure of a recorded command', () => {
    const { line } = failureOf(text) ?? {};
    expect(line).toContain(`${name}: `);
    expect(line).toContain(message);
  });
});

function failureOf(text: string) {
  return new FailureReader(undefined).judge(text.split('\n'), { exit_status: 1 }).failure;
}

describe('failed tests', () => {
  it('are two kinds for two assertions, and one for other numbers', () => {
    const kindOf = (message: string) => failureOf(`--- FAIL: TestLease (0.1s)\n    ${message}\nFAIL\n`)?.kind;
    expect(kindOf('a_test.go:4: got 2')).toBe(kindOf('a_test.go:4: got 3'));
    expect(kindOf('a_test.go:4: got 2')).not.toBe(kindOf('a_test.go:9: got 2'));
  });

  it.each(['cargo.log', 'go.log', 'go-json.log', 'gradle.log', 'pytest.log'])(
    'have their last output in %s',
    async (file) => {
      const [first] = await testRows({ [file]: sample(file) });
      expect(first).toContain('last output: "node-2 took the lease');
    },
  );

  it('are one in a report and a log', async () => {
    const rows = await testRows({ 'a.xml': sample('pytest.xml'), 'a.log': sample('pytest.log') });
    expect(rows).toHaveLength(2);
  });

  it('are one in the two spellings of older Maven', async () => {
    const log = sample('maven.log').replace(/shop\.LeaseTest\.(\w+) -- /g, '$1(shop.LeaseTest)  ');
    expect(await testRows({ 'a.log': log })).toHaveLength(2);
  });

  it('include the test that ran when its package timed out', async () => {
    const log = '=== RUN   TestLease\npanic: test timed out after 30s\nFAIL\texample.test/a\t30.1s\n';
    expect(await verdictOf({ 'a.log': log })).toContain(
      'Test TestLease failed: "panic: test timed out after 30s"',
    );
  });

  it('include a package that does not build', async () => {
    const log = '# example.test/a\na/a.go:3:2: undefined: lease\nFAIL\texample.test/a [build failed]\n';
    expect(await verdictOf({ 'a.log': log })).toMatch(/^Package example.test\/a failed: ".*undefined: lease/);
  });

  it('say when to look in the other logs', async () => {
    const report = `<testsuite timestamp="${timeAt(0)}"><testcase name="a" time="400"/><testcase name="b" time="20"><error message="no reply"/></testcase></testsuite>`;
    const log = logOf(600, (s) => [
      'INFO served a request',
      s > 100 && s < 150 && 'ERROR cache refresh failed',
      s === 410 && 'ERROR lease was lost',
    ]);
    const verdict = await verdictOf({ 'report.xml': report, 'db.log': log });
    expect(verdict).toMatch(
      /^Test b failed from 08:06:40 to 08:07:00 \(estimated\): "no reply".*lease was lost/,
    );
    expect(verdict).not.toContain('cache');
  });

  it("are read from Robot Framework's report", async () => {
    const report = `<robot>\n<suite name="s">\n<test name="Put key">\n<kw name="k"><status status="PASS"/></kw>\n<status status="FAIL" starttime="20261103 08:00:01.000" endtime="20261103 08:00:09.000">255 != 0</status>\n</test>\n</suite>\n</robot>\n`;
    expect(await verdictOf({ 'o.xml': report })).toMatch(
      /^Test Put key failed from .*08:00:01 to .*08:00:09: "255 != 0"/,
    );
  });

  it("have what the steps before Robot Framework's assertion logged as their last output", async () => {
    const step = (text, status) =>
      `<kw name="k">\n<msg level="INFO">${text}</msg>\n<status status="${status}"/>\n</kw>\n`;
    const steps =
      step('no block is free', 'PASS') + step('Argument types are', 'FAIL') + step('cleaned up', 'PASS');
    const report = `<robot>\n<suite>\n<test name="Put key">\n${steps}<status status="FAIL">255 != 0</status>\n</test>\n</suite>\n</robot>\n`;
    expect(await pageOf({ 'o.xml': report })).toContain('"255 != 0"; last output: "no block is free"');
  });

  it('keep secrets masked', async () => {
    const report =
      '<testsuite><testcase name="a"><failure message="password=hunter2x9Q"/></testcase></testsuite>';
    expect(await pageOf({ 'r.xml': report })).not.toContain('hunter2x9Q');
  });

  it('count for --fail-on', async () => {
    const statusOf = async (log: string) =>
      (await runCommand(['analyze', temporaryFolder({ 'a.log': log }), '--fail-on', 'critical'])).status;
    expect(await statusOf(sample('go.log'))).toBe(1);
    expect(await statusOf('ok  \texample.test/a\t0.1s\n')).toBe(0);
  });

  it('lead a comparison of runs in place of a heading', async () => {
    const runs = [0, 1, 2, 3, 4].flatMap((n) => [
      [
        `bad/run-${n}/t.log`,
        'collected 1 item\n======== FAILURES ========\n______ test_lease ______\nheld twice\n',
      ],
      [`good/run-${n}/t.log`, 'collected 1 item\n'],
    ]);
    const folder = temporaryFolder(Object.fromEntries(runs));
    const { stdout } = await runCommand(['diff', `${folder}/bad`, '--baseline', `${folder}/good`]);
    expect(stdout.split('\n')[0]).toContain('test_lease');
  });
});

describe('a run without a failed test', () => {
  it.each([
    '=== RUN   TestFailsOver\n--- PASS: TestFailsOver (0.00s)\nPASS\nok  \texample.test/a\t0.1s\n',
    '===== test session starts =====\ntest_a.py ..\n===== 2 passed in 0.10s =====\n',
    'TAP version 13\nok 1 - reports an error\nnot ok 2 - later # TODO\n1..2\n# pass 1\n# fail 0\n',
    '1..2\nok 1 - starts\nok 2 - stops\n',
    '<testsuite>\n<testcase name="failsOver"/>\n<testcase name="b"/>\n</testsuite>\n',
  ])('says that it passed: %j', async (log) => {
    expect(await verdictOf({ 'a.log': log })).toMatch(/^No (failure|incident).*The tests passed/);
  });

  it.each([
    '=== RUN   TestA\n--- PASS: TestA (0.00s)\n=== RUN   TestB\n',
    '1..3\nok 1 - starts\n',
    '<testsuite>\n<testcase name="a"/>\n<testcase na',
  ])('does not say so if it breaks off: %j', async (log) => {
    expect(await verdictOf({ 'a.log': log })).not.toMatch(/tests passed|^No failure/);
  });

  it('has no section for a log that only speaks of tests', async () => {
    const log = logOf(20, () => 'INFO health test ok, 3 passed, 0 failed');
    expect(await pageOf({ 'a.log': log })).not.toContain('\nTests\n');
  });
});

describe('a failed job', () => {
  it.each([
    'section_end:1793692850:step_script\nUploading artifacts for failed job\nuploaded\nERROR: Job failed: exit code 1',
    'make: *** [Makefile:3: deploy] Error 1\n##[error]Process completed with exit code 2.\nPost job cleanup.',
    '[Pipeline] }\n[Pipeline] End of Pipeline\nERROR: script returned exit code 1\nFinished: FAILURE',
    '🚨 Error: The command exited with status 1',
  ])('is told by its last output before %j', async (end) => {
    const verdict = await verdictOf({ 'job.log': `fetching\nquota of zone b is used up\n${end}\n` });
    expect(verdict).toMatch(/^The job failed after printing "fetching \| quota of zone b is used up"/);
  });
});
