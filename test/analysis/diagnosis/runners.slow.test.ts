import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const sample = (name: string) => readFileSync(new URL(`runner-output/${name}`, import.meta.url), 'utf8');
const recorded = (name: string) => sample(`recorded/${name}`);
const pageOf = async (files: Record<string, string>) => (await diagnoseFiles(files, { format: 'text' })).page;
const verdictOf = async (text: string) => (await pageOf({ 'out.log': text })).split('\n')[0] ?? '';
const upTo = (text: string, end: string) => text.slice(0, text.lastIndexOf(end));
const junit = (inner: string, attributes = '') =>
  `<testsuite name="s" ${attributes}>\n<testcase name="a">${inner}</testcase>\n</testsuite>\n`;
const LEASE = 'lease held by two nodes';
const NO_ALL_CLEAR = /^No (?:failure|incident)|The tests passed/;

describe('a failed run', () => {
  it.each([
    ['cargo-build.log', 'The cargo test build', 'cannot find function `reserve`'],
    ['cargo-crash.log', 'The run of cargo test', 'SIGABRT'],
    ['dotnet-build.log', 'The dotnet build', "CS0103: The name 'Reserve'"],
    ['dotnet-crash.log', 'The run of dotnet', 'Test host process crashed'],
    ['dotnet-crash.trx', 'The run of the tests', 'heap is corrupt'],
    ['go-build-json.log', 'Package shop/b', 'undefined: reserve'],
    ['go-build.log', 'Package shop/b', 'undefined: reserve'],
    ['go-crash.log', 'Test TestDies', 'signal: killed'],
    ['gotestsum.xml', 'Test TestMain', '"build failed"'],
    ['jest-build.log', 'Suite ./b.test.js', 'SyntaxError'],
    ['jest-crash.log', 'The run of Jest', 'process.exit called'],
    ['maven-build.log', 'The Maven build', 'cannot find symbol | symbol: method reserve()'],
    ['maven-crash.log', 'The run of Maven', 'The forked VM terminated'],
    ['maven-empty.log', 'The Maven build', 'No tests matching pattern'],
    ['node-build.log', 'Test b.test.mjs', 'Cannot find module'],
    ['node-crash.log', 'Test c.test.mjs', 'failed.'],
    ['playwright-timeout.log', 'The run of Playwright', 'Timed out waiting 15s'],
    ['pytest-build.log', 'Test test_b.py', '"ModuleNotFoundError'],
    ['pytest-build.xml', 'Test test_b', '"ModuleNotFoundError'],
    ['pytest-crash.log', 'The run of pytest', 'Segmentation fault'],
    ['pytest-exit.log', 'The run of pytest', 'database is gone'],
    ['pytest-interrupted.log', 'The run of pytest', 'KeyboardInterrupt'],
    ['pytest-subtests-failed.log', 'Test test_badsub (i=2)', 'shard is empty'],
    ['pytest-teardown.log', 'Test test_p.py::test_skips', 'queue still open'],
    ['pytest-teardown.xml', 'Test test_p.test_skips', 'queue still open'],
    ['pytest-worker.log', 'Test test_p.py::test_segv', "worker 'gw0' crashed"],
    ['rspec-build.log', 'Suite ./spec/b_spec.rb', '"LoadError: cannot load such file'],
    ['rspec-interrupted.log', 'The run of RSpec', 'shutting down'],
    ['tap-build.log', 'Test b.test.mjs', 'Cannot find module'],
    ['unittest-unexpected.log', 'Test test_c (u.C.test_c)', 'UNEXPECTED SUCCESS'],
    ['vitest-crash.log', 'The run of Vitest', 'Worker exited unexpectedly'],
    ['vitest-unhandled.log', 'The run of Vitest', 'socket closed'],
    ['../gradle-build.log', 'The Gradle build', 'LeaseTest.java:12: error: cannot find symbol'],
  ])('is told with its reason in %s', async (file, subject, reason) => {
    const verdict = await verdictOf(recorded(file));
    expect(verdict.slice(0, subject.length + 7)).toBe(`${subject} failed`);
    expect(verdict).toContain(reason);
    expect(verdict).not.toMatch(NO_ALL_CLEAR);
  });

  it.each([
    ['dotnet.log', 'OneHolder(nodes: 2)', 'Expected: 1', 'dotnet: 2 tests failed, 1 passed, 1 skipped'],
    ['dotnet-normal.log', 'OneHolder', 'Expected: 1', 'dotnet: 2 tests failed, 1 passed, 1 skipped'],
    ['dotnet.trx', 'OneHolder(nodes: 2)', 'Expected: 1', 'TRX: 2 tests failed, 1 passed, 1 skipped'],
    ['../dotnet-platform.log', 'OneHolder', LEASE, 'dotnet: 1 test failed, 2 passed'],
    ['../dotnet-terminal.log', 'OneHolder', LEASE, 'dotnet: 1 test failed, 2 passed'],
    ['gotestsum.log', 'TestCharge', 'charged 2 times', 'go test: 2 tests failed; 1 package failed'],
    ['maven-param.xml', 'ships(int, String)[2]', 'parcels', 'JUnit XML: 1 test failed, 1 passed'],
    [
      'maven-rerun-failed.log',
      'ships(int, String)[2]',
      'parcels',
      'Maven: 1 test failed, 2 passed; 1 flaky test passed on a rerun',
    ],
    ['nunit2.log', 'OneHolder', LEASE, 'NUnit: 2 tests failed, 1 passed'],
    ['nunit2.xml', 'OneHolder', LEASE, 'NUnit XML: 2 tests failed, 1 passed, 1 skipped'],
    ['../nunit3.log', 'OneHolder', LEASE, 'NUnit: 1 test failed, 2 passed, 1 skipped'],
    ['../nunit3.xml', 'OneHolder', LEASE, 'NUnit XML: 1 test failed, 1 passed'],
    [
      'playwright.log',
      'keeps the coupon',
      'Received: 2',
      'Playwright: 2 tests failed, 2 passed, 1 skipped; 1 flaky test passed on a rerun',
    ],
    ['playwright.xml', 'keeps the coupon', 'Received: 2', 'JUnit XML: 2 tests failed, 2 passed, 1 skipped'],
    [
      'rspec.log',
      'Lease has one holder',
      '"expected: 1 | got: 2"',
      'RSpec: 2 tests failed, 1 passed, 1 skipped',
    ],
  ])('has the test, its assertion and the totals in %s', async (file, name, reason, totals) => {
    const rows = (await pageOf({ [file.replace('../', '')]: recorded(file) })).split('\n');
    expect(rows.slice(1).find((row) => row.startsWith('Test ') && row.includes(name))).toContain(reason);
    expect(rows).toContain(totals);
  });

  it.each([
    'Tests run: 2, Failures: 0, Errors: 0, Skipped: 0\n[INFO] BUILD FAILURE\n',
    'Tests run: 3, Failures: 1, Errors: 0, Skipped: 0, Flakes: 1\n',
    'Q > a() FAILED\n    boom\nQ > a() PASSED\n3 tests completed, 2 failed\n',
    'Q > a() PASSED\n> Task :check FAILED\nFAILURE: Build failed with an exception.\n',
    'Test Suites: 1 failed, 1 passed, 2 total\nTests:       1 passed, 1 total\n',
    '2 examples, 0 failures, 1 error occurred outside of examples\n',
    'Running 2 tests using 1 worker\n  1 interrupted\n  1 passed (1.0s)\n',
    '1..2\nok 1 - a\nBail out!\n',
    '1..2\nok 1\nnot ok 2\n',
    'Overall result: Failed\nTest Count: 2, Passed: 2, Failed: 0, Warnings: 0, Inconclusive: 0, Skipped: 0\n',
    junit('<skipped/><error message="boom"/>'),
    junit('<failure message="boom"/><skipped/>'),
    junit('', 'errors="1"'),
    '<testsuite name="s">\n<testcase name="a"/>\n<error message="boom"/>\n</testsuite>\n',
    '<testsuite>\n<testcase name="a" status="fail"/>\n</testsuite>\n',
    '<test-run result="Failed">\n<test-suite name="S" result="Failed"><test-case name="a" result="Passed"/></test-suite>\n</test-run>\n',
    '<robot>\n<suite name="s"><test name="a"><status status="PASS"/></test><kw type="TEARDOWN"><status status="FAIL"/></kw></suite>\n</robot>\n',
  ])('is no pass, and counts for --fail-on: %j', async (text) => {
    const folder = temporaryFolder({ 'out.log': text });
    const { status, stdout } = await runCommand(['analyze', folder, '--fail-on', 'critical']);
    expect(stdout.split('\n')[0]).toContain('failed');
    expect(stdout).not.toMatch(NO_ALL_CLEAR);
    expect(status).toBe(1);
  });
});

describe("Maven's failure", () => {
  it.each(['maven-build.log', 'maven-crash.log', 'maven-empty.log', 'maven-rerun-failed.log'])(
    'is told without its advice where a job gives each line of %s a time',
    async (file) => {
      const log = recorded(file).replace(/^/gm, `${timeAt(0)} `);
      expect(await verdictOf(log)).not.toContain(' logged ');
      expect(await verdictOf(`${timeAt(0)} [ERROR] pool is exhausted\n${log}`)).toContain(
        'pool is exhausted',
      );
    },
  );

  it('is one where the summary leaves out the arguments', async () => {
    const log = `[ERROR] shop.P.ships(int, String)[2] -- Time elapsed: 0.1 s <<< FAILURE!
java.lang.AssertionError: parcels
[ERROR]   P.ships:5 parcels
[ERROR] Tests run: 2, Failures: 1, Errors: 0, Skipped: 0
`;
    expect(await verdictOf(log)).toBe(
      'Test shop.P.ships(int, String)[2] failed: "java.lang.AssertionError: parcels".',
    );
  });
});

describe('a run that passed', () => {
  it.each([
    [recorded('cargo-pass.log'), 'cargo test: 1 test passed'],
    [recorded('dotnet-pass.log'), 'dotnet: 1 test passed, 1 skipped'],
    [recorded('dotnet-pass.trx'), 'TRX: 1 test passed, 1 skipped'],
    [recorded('pytest-subtests.log'), 'pytest: 2 tests passed'],
    [recorded('rspec-pass.log'), 'RSpec: 1 test passed, 1 skipped'],
    [recorded('unittest-expected.log'), 'unittest: 1 test passed, 1 skipped'],
    ['=== RUN   TestA\n--- PASS: TestA (0.00s)\nPASS\n', 'go test: 1 test passed'],
    ['?   \tshop/a\t[no test files]\nok  \tshop/b\t0.1s\n', 'go test: 1 package passed'],
    ['!!! cache is cold !!!\n2 passed, 3 warnings in 0.10s\n', 'pytest: 2 tests passed'],
    [
      'Running 1 test using 1 worker\n  ✘  1 a.spec.ts:3:1 › is known to fail (5ms)\n  1 passed (1.0s)\n',
      'Playwright: 1 test passed',
    ],
    [
      'Test Count: 2, Passed: 1, Failed: 0, Warnings: 1, Inconclusive: 0, Skipped: 0\n',
      'NUnit: 2 tests passed',
    ],
    [junit('', 'tests="1" errors="0"'), 'JUnit XML: 1 test passed'],
  ])('says so %#', async (text, totals) => {
    const verdict = await verdictOf(text);
    expect(verdict).toMatch(/^No (failure|incident)/);
    expect(verdict).toContain(`The tests passed (${totals})`);
  });
});

describe('a run without a result', () => {
  it.each([
    ...['cargo', 'dotnet', 'go', 'jest', 'node', 'playwright', 'pytest', 'rspec', 'unittest', 'vitest'].map(
      (runner) => recorded(`${runner}-empty.log`),
    ),
    recorded('dotnet-empty.trx'),
    recorded('pytest-empty.xml'),
    '3 skipped in 0.10s\n',
    'TAP version 13\n1..0 # SKIP no database\n',
    '<testsuite>\n<testcase name="a" status="notrun"/>\n</testsuite>\n',
  ])('is said to have run no test %#', async (text) => {
    const verdict = await verdictOf(text);
    expect(verdict).toMatch(/^No test ran/);
    expect(verdict).not.toMatch(NO_ALL_CLEAR);
  });

  it.each([
    upTo(recorded('cargo-pass.log'), 'test result'),
    upTo(recorded('dotnet-pass.trx'), '<ResultSummary'),
    upTo(recorded('maven-crash.log'), '[INFO] Results'),
    upTo(recorded('pytest-flaky.log'), '2 passed'),
    upTo(recorded('unittest-expected.log'), 'OK'),
    upTo(recorded('vitest-flaky.log'), 'Test Files'),
    recorded('pytest-interrupted.xml'),
    `A total of 1 test files matched the specified pattern.\n${recorded('dotnet-pass.log')}`,
    `${upTo(recorded('pytest-flaky.log'), '[100%]')}\n${recorded('pytest-flaky.log')}`,
    'Running 2 tests using 1 worker\n  ✓  1 a.spec.ts:3:1 › adds (5ms)\n',
    'Tests run: 2, Failures: 0, Errors: 0, Skipped: 0\n[INFO] Building api 1.0    [2/2]\n',
    '> Task :a:test\nBUILD SUCCESSFUL in 1s\n> Task :b:test\n',
    'TAP version 13\n# Subtest: a\n    ok 1 - b\n    1..1\nok 1 - a\n',
    '{"Action":"pass","Package":"a","Elapsed":0.1}\n{"Action":"start","Package":"b"}\n',
    junit('', 'tests="5"'),
  ])('is said to be incomplete %#', async (text) => {
    const verdict = await verdictOf(text);
    expect(verdict).toMatch(/^The results of .* are incomplete/);
    expect(verdict).not.toMatch(NO_ALL_CLEAR);
  });

  it.each([
    logOf(20, () => 'INFO Running 3 checks, 2 examples, Total: 4'),
    '<phpunit>\n<testsuites>\n<testsuite name="unit"><directory>tests</directory></testsuite>\n</testsuites>\n</phpunit>\n',
    '[INFO] Building api 1.0    [1/2]\n[INFO] Running shop.Main\n',
  ])('is not seen where no runner wrote %#', async (text) => {
    expect(await pageOf({ 'out.log': text })).not.toMatch(/\nTests\n|incomplete|No test ran/);
  });
});

describe('a rerun', () => {
  it('brings up the lines of the other logs, as a plain pass does not', async () => {
    const log = logOf(300, (second) =>
      second === 70 ? 'INFO layout was replaced' : 'INFO served a request',
    );
    const pageWith = (file: string) => pageOf({ 'server.log': log, 'test.log': recorded(file) });
    expect(await pageWith('playwright-flaky.log')).toContain('layout was replaced');
    expect(await pageWith('rspec-pass.log')).not.toContain('layout was replaced');
  });

  it.each([
    ['jest-flaky.log', /^Flaky test elects passed on a rerun.*Received: 0/],
    ['maven-flaky.log', /^Flaky test shop.FlakyTest.elects passed on a rerun.*no leader/],
    ['maven-flaky.xml', /^Flaky test shop.FlakyTest.elects passed on a rerun.*no leader/],
    ['playwright-flaky.log', /^Flaky test .*elects passed on a rerun.*no leader.*Playwright: 2 tests passed/],
    ['pytest-flaky.log', /^pytest reports 1 rerun/],
    ['pytest-flaky.xml', /^JUnit XML reports 1 rerun.*2 tests passed/],
    ['vitest-flaky.log', /^Flaky test d.test.js > elects passed on a rerun/],
  ])('leads the verdict of a run that passed in %s', async (file, start) => {
    const verdict = await verdictOf(recorded(file));
    expect(verdict).toMatch(start);
    expect(verdict).toContain('The tests passed');
  });

  it.each([
    't.py::test_a RERUN\nt.py::test_a FAILED\n1 failed, 1 rerun in 0.12s\n',
    'RERUN t.py::test_a\n1 failed, 1 rerun in 0.12s\n',
    't.py::test_a RERUN\n!!!!! KeyboardInterrupt !!!!!\n1 passed, 1 rerun in 0.12s\n',
  ])('is no flaky test unless it passed: %j', async (text) => {
    const page = await pageOf({ 'out.log': text });
    expect(page).toContain('1 rerun');
    expect(page).not.toMatch(/flaky|The tests passed/i);
  });

  it.each(['gotestsum-flaky.log', 'gotestsum-flaky.xml'])(
    'that the runner does not mark leaves the failure standing in %s',
    async (file) => {
      const page = await pageOf({ [file]: recorded(file) });
      expect(page).toMatch(/^Test .*TestLeader failed.*no leader"; a later test of that name passed/);
      expect(page).toContain(': 1 test failed');
    },
  );
});

describe('the reason of a failure', () => {
  it.each([
    [
      'Failed',
      '=== RUN   TestA\n    a_test.go:3: charging\n    a_test.go:4: charged twice\n--- FAIL: TestA (0.00s)',
      'a_test.go:4: charged twice',
    ],
    [
      'Failed',
      '=== RUN   TestA\n--- FAIL: TestA (0.00s)\npanic: nil map\ngoroutine 7 [running]:',
      'panic: nil map',
    ],
    ['', 'def test_a():\n&gt;   assert paid\nE   assert False', 'assert False'],
    [
      'test failure',
      'Traceback (most recent call last):\n  File "a.py", line 3, in a\n    pay()\nKeyError: 7',
      'KeyError: 7',
    ],
    ['a.spec.ts:3:1 a', 'a.spec.ts:3:1 › a ──────\nError: no leader\n&gt; 3 | expect(x)', 'Error: no leader'],
    ['', 'Failure/Error: expect(n).to eq(1)\n\nexpected: 1\n got: 2', 'expected: 1 | got: 2'],
    ['Failed to connect', 'java.net.ConnectException: Failed to connect', 'Failed to connect'],
  ])('is the assertion in a report with the message %j %#', async (message, text, reason) => {
    const verdict = await verdictOf(junit(`<failure message="${message}">${text}</failure>`));
    expect(verdict).toContain(`Test a failed: "${reason}"`);
  });

  it('is left out if a report has none', async () => {
    expect(await verdictOf(junit('<failure message="Failed" type="failure"/>'))).toMatch(/^Test a failed\./);
  });

  it("follows the lines of source in RSpec's output", async () => {
    const log =
      'Failures:\n\n  1) Lease ends\n     Failure/Error:\n       expect do\n         stop\n       end.to raise_error\n\n       nothing was raised\n\n1 example, 1 failure\n';
    expect(await verdictOf(log)).toMatch(/^Test Lease ends failed: "nothing was raised"/);
  });

  it('is that of its own package among several that do not build', async () => {
    const log =
      '# shop/a\na/a.go:1:2: undefined: x\n# shop/b\nb/b.go:1:2: undefined: y\nFAIL\tshop/b [build failed]\n';
    expect(await verdictOf(log)).toMatch(/^Package shop\/b failed: "b\/b.go:1:2: undefined: y"/);
  });
});

describe('a report and a log', () => {
  it.each([
    ['playwright.log', 'playwright.xml', 2],
    ['dotnet.log', 'dotnet.trx', 2],
    ['nunit2.log', 'nunit2.xml', 2],
    ['pytest-teardown.log', 'pytest-teardown.xml', 1],
    ['maven-rerun-failed.log', 'maven-param.xml', 1],
    ['gotestsum-flaky.log', 'gotestsum-flaky.xml', 1],
  ])('of one run tell each failure once: %s', async (log, report, failures) => {
    const [verdict, ...rows] = (await pageOf({ [log]: recorded(log), [report]: recorded(report) })).split(
      '\n',
    );
    expect(rows.filter((row) => /^Test .* failed/.test(row))).toHaveLength(failures);
    expect(/(\d+) others? failed/.exec(verdict ?? '')?.[1] ?? '0').toBe(`${failures - 1}`);
  });

  it('have one row for equal counts', async () => {
    const page = await pageOf({ 'a.log': recorded('dotnet-pass.log'), 'a.trx': recorded('dotnet-pass.trx') });
    expect(page).toContain('(dotnet: 1 test passed, 1 skipped (the same counts in TRX))');
  });

  it('keep apart the tests of one name in two classes', async () => {
    const failed = (suite: string) =>
      `<testcase classname="${suite}" name="TestA"><failure message="boom"/></testcase>\n`;
    const page = await pageOf({
      'a.xml': `<testsuite>\n${failed('x')}${failed('y')}</testsuite>\n`,
      'a.log': '--- FAIL: TestA (0.00s)\n    a_test.go:1: boom\nFAIL\n',
    });
    expect(page).toContain('2 others failed too');
  });
});
