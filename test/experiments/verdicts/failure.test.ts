import { describe, expect, it } from 'vitest';
import { FailureReader } from '#experiments/verdicts/failure';

const isWanted = (output: string, reader = new FailureReader('sold twice')) =>
  reader.judge(output.split('\n'), { exit_status: 1 }).failure?.isWanted;

/** Each has the wanted text in its source, and `%` where the runner gives the message. */
const REPORTS = {
  Vitest: ` FAIL  a.test.mjs > one owner\nAssertionError: %\n ❯ a.test.mjs:10:25\n     10|   expect(status).toBe(201);\n       |                  ^\n     11|   expect(owners, 'sold twice').toHaveLength(1);`,
  Jest: `  ● one owner\n\n    %\n\n       8 |   // sold twice?\n       9 |   const a = 1;\n    > 10 |   expect(a).toBe(2);\n         |             ^\n      11 | });`,
  pytest: `_______ test_owner _______\n\n    def test_owner():\n        assert len(owners) == 1, "sold twice"\n>       assert status == 201, "or sold twice"\nE       AssertionError: %\n\ntest_a.py:4: AssertionError`,
  Python: `Traceback (most recent call last):\n  File "a.py", line 4, in <module>\n    check(owners(),\n          "sold twice")\nConnectionError: %`,
  'Node.js': `file:///a.mjs:3\nif (owners.length > 1) throw new Error('sold twice');\n           ^\n\nTypeError: %\n    at sold twice (file:///a.mjs:3:12)`,
  RSpec: `  1) Seat has one owner\n     Failure/Error: expect(owners.size).to eq(1), "sold twice"\n\n       %`,
};

describe('the wanted failure', () => {
  it.each(Object.entries(REPORTS))(
    'is what the test said, and not the source that %s prints',
    (_, report) => {
      expect(isWanted(report.replace('%', 'no connection'))).toBe(false);
      expect(isWanted(report.replace('%', 'seat 7 was sold twice'))).toBe(true);
    },
  );

  it.each([
    'seat | state\n7 | sold twice\n8 | free',
    '_______ test_owner _______\nE   assert 2 == 1\n----- Captured stdout call -----\n    seat 7 was sold twice',
  ])('may be in a table or in captured output: %j', (output) => {
    expect(isWanted(output)).toBe(true);
  });

  it('is not the title of a test that passed', () => {
    const reader = new FailureReader('sold twice');
    reader.judge(['✔ a seat is not sold twice (3ms)', '✔ login (1ms)'], { exit_status: 0 });
    expect(isWanted('✔ a seat is not sold twice (4ms)\n✖ login (9ms)', reader)).toBe(false);
    expect(isWanted('✖ a seat is not sold twice (4ms)\n✔ login (9ms)', reader)).toBe(true);
  });
});

it('a run that skipped all its tests is no evidence', () => {
  const vacuous = (pass: number) =>
    new FailureReader(undefined).judge(
      ['TAP version 13', 'ok 1 - a # SKIP', ...(pass ? ['ok 2 - b'] : []), `1..${1 + pass}`],
      { exit_status: 0 },
    ).vacuous;
  expect([vacuous(0), vacuous(1)]).toEqual(['skipped', undefined]);
});

const failedIn = (output: string, failsWith?: string) =>
  new FailureReader(failsWith).judge(output.split('\n'), { exit_status: 1 });
const vitestReport = (...tests: string[]) =>
  `⎯⎯ Failed Tests ${tests.length} ⎯⎯\n${tests.map((test) => ` FAIL  a.test.mjs > ${test}\n`).join('')}`;

describe('a time-out', () => {
  it.each([
    ['Error: Test timed out in 5000ms.', 5_000],
    ["'test timed out after 8000ms'", 8_000],
    ['Error: Timeout of 2000ms exceeded. For async tests and hooks, ensure "done()" is called', 2_000],
    ['thrown: "Exceeded timeout of 5000 ms for a test.', 5_000],
    ['Failed: Timeout >8.0s', 8_000],
    ['Failed: Timeout (>0.5s) from pytest-timeout.', 500],
    ['AssertionError: the worker did not answer within 8 s', 8_000],
    ["subprocess.TimeoutExpired: Command '['sleep', '9s']' timed out after 1.5 seconds", 1_500],
    ['TimeoutError', undefined],
    ['redis.exceptions.TimeoutError: no reply', undefined],
    ['Error: connect ETIMEDOUT 127.0.0.1:80', undefined],
    ['Error: timeout', undefined],
  ])('is %s', (message, limitMs) => {
    const { failure } = failedIn(vitestReport(`sells\n${message}`));
    expect([failure?.isTimeout, failure?.limitMs]).toEqual([true, limitMs]);
  });

  it.each([
    'times out, and has timed out after 5 s\nAssertionError: expected 1 to be 2',
    'sells\nAssertionError: expected 1 to be 2\n     10|   expect(n, "timed out after 5 s").toBe(2);\n       |   ^',
    "sells\nTypeError: Cannot read properties of undefined (reading 'timeout')",
    'sells\nAssertionError: TimeoutError not raised',
    'sells\nassert client.timeout == 5',
    'sells\nAssertionError: expected 12 to be within 5..10',
    'sells\nAssertionError: expected 120 ms to be below 100 ms',
  ])('is not %j', (test) => {
    expect(failedIn(vitestReport(test)).failure).toMatchObject({ isTimeout: false });
  });
});

it('each failed test has its own line, and is wanted or not', () => {
  const report = vitestReport('logs in\nError: no connection', 'sells\nError: wrong owners\n+ sold twice');
  const { failure, failedTests } = failedIn(report, 'sold twice');
  expect(failedTests).toMatchObject([
    { file: 'a.test.mjs', line: 'a.test.mjs > logs in: Error: no connection', isWanted: false },
    { name: 'a.test.mjs > sells', line: '+ sold twice', isWanted: true },
  ]);
  expect(failure?.test).toBe('a.test.mjs > sells');
});

it('the kind of a failure does not depend on its numbers, nor on how many there are', () => {
  const kindWith = (value: string) =>
    failedIn(vitestReport(`sells\nError: expected ${value} to be [ 1 ]`)).failure?.kind;
  expect(new Set(['[]', '[ 2 ]', '[ 1, -2.5, 3 ]'].map(kindWith)).size).toBe(1);
  expect(kindWith('undefined')).not.toBe(kindWith('[]'));
});
