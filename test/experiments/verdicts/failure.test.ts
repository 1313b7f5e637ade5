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
