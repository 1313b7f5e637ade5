import { describe, expect, it } from 'vitest';
import { callTool } from '#app/tools/call-tool';
import { findDifferencesTool } from '#app/tools/find-differences';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { diagnoseFiles, timeAt } from './diagnose-files.ts';

const pageOf = async (files: Record<string, string>) => (await diagnoseFiles(files, { format: 'text' })).page;
const junit = (inner: string) =>
  `<testsuite name="s">\n<testcase name="a">${inner}</testcase>\n<testcase name="b"/>\n</testsuite>\n`;
const FLAKY = '1 flaky test passed on a rerun';
const MAVEN = `[ERROR] shop.QueueTest.drains -- Time elapsed: 0.5 s <<< FAILURE!
java.lang.AssertionError: not drained
[INFO] Results:
[WARNING] Flakes:
[WARNING] shop.QueueTest.drains
[ERROR]   Run 1: QueueTest.drains:22 not drained
[INFO]   Run 2: PASS
[WARNING] Tests run: 3, Failures: 0, Errors: 0, Skipped: 0, Flakes: 1
`;

describe('a run that passed', () => {
  it.each([
    [MAVEN, `Maven: 3 tests passed; ${FLAKY}`],
    ['t.py::test_a RERUN\nt.py::test_a PASSED\n1 passed, 1 rerun in 0.12s\n', FLAKY],
    [
      'Q > a() FAILED\n    boom\nQ > a() PASSED\n2 tests completed, 1 failed\nBUILD SUCCESSFUL in 1s\n',
      FLAKY,
    ],
    [junit('<flakyFailure message="boom"/>'), FLAKY],
    [junit('<skipped type="todo"/><failure message="no"/>'), '1 test passed, 1 skipped'],
    ['> Task :app:test\n\nBUILD SUCCESSFUL in 9s\n', 'Gradle: 1 build passed'],
  ])('says so %#', async (text, totals) => {
    const [verdict] = (await pageOf({ 'out.log': text })).split('\n');
    expect(verdict).toContain('The tests passed (');
    expect(verdict).toContain(totals);
  });

  it.each([
    '> Task :app:test NO-SOURCE\nBUILD SUCCESSFUL in 9s\n',
    't.py::test_a FAILED\n1 failed in 0.12s\nt.py::test_a PASSED\n1 passed in 0.12s\n',
  ])('is not one without tests, or one after a failed run %#', async (text) => {
    expect(await pageOf({ 'out.log': text })).not.toContain('The tests passed');
  });
});

describe('a failure', () => {
  it.each([
    [' FAIL  c.ts [ c.ts ]\nError: gone\n Test Files  1 failed (1)\n', 'Suite c.ts failed: "Error: gone"'],
    [
      'FAIL c.ts\n  ● Test suite failed to run\n\n    gone\nTest Suites: 1 failed\n',
      'Suite c.ts failed: "gone"',
    ],
    [junit('<error type="java.io.EOFException"/>'), 'Test a failed: "java.io.EOFException"'],
    [
      'panic: test timed out after 30s\n\trunning tests:\n\t\tTestDrain (30s)\nFAIL\tq\t30.01s\n',
      'Test TestDrain failed: "panic: test timed out after 30s"',
    ],
  ])('has its name and message %#', async (text, start) => {
    expect((await pageOf({ 'out.log': text })).slice(0, start.length)).toBe(start);
  });

  it('is quoted once in the verdict', async () => {
    const lines = [
      'Q > a() FAILED',
      '    java.lang.AssertionError: not held',
      '        at Q.a(Q.kt:4)',
      '2 tests completed, 1 failed',
    ];
    const page = await pageOf({
      'out.log': `[Pipeline] sh\n${lines.map((line) => `[${timeAt(0)}] ${line}\n`).join('')}`,
    });
    expect(page.split('\n')[0]?.match(/not held/g)).toHaveLength(1);
  });
});

it('shows the errors that a report embeds, without its markup', async () => {
  const page = await pageOf({
    'robot.xml': `<robot>\n<suite>\n<test name="a">
<msg timestamp="20240115 10:00:01.000" level="INFO">out
2024-01-15 10:00:01,500 ERROR pool &lt;db&gt; exhausted</msg>
<status status="FAIL" endtime="20240115 10:00:02.000" starttime="20240115 10:00:00.000">1 != 0</status>
</test>\n</suite>\n</robot>\n`,
  });
  expect(page).toContain('pool <db> exhausted');
  expect(page).not.toMatch(/<status|<\/msg|robot\.xml logged/);
});

describe('a comparison of runs', () => {
  const rowsOf = async (bad: string, good: string) => {
    const baseFolder = temporaryFolder({
      'bad1/o.log': bad,
      'bad2/o.log': bad,
      'ok1/o.log': good,
      'ok2/o.log': good,
    });
    const args = { paths: ['bad1', 'bad2'], baseline_paths: ['ok1', 'ok2'] };
    const outcome = await callTool(findDifferencesTool, args, { baseFolder } as never);
    if (!outcome.ok) throw new Error(outcome.message);
    return outcome.answer.data.differences;
  };
  const row = { what: 'test a fails', bad: '2 of 2', good: '0 of 2', text: 'boom' };
  const TAP = ["not ok 1 - a\n  ---\n  error: 'boom'\n  ...\n1..1\n", 'ok 1 - a\n1..1\n'] as const;

  it.each([TAP, [junit('<failure message="boom"/>'), junit('')]])(
    'has one row for a failed test %#',
    async (bad, good) => {
      expect(await rowsOf(bad, good)).toMatchObject([row]);
    },
  );

  it('puts an earlier difference first', async () => {
    expect(await rowsOf(`lease expired\n${TAP[0]}`, TAP[1])).toMatchObject([{ text: 'lease expired' }, row]);
  });
});
