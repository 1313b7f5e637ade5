import { describe, expect, it } from 'vitest';
import { withoutFailedLookups } from '../../../src/diagnosis/naming/without-failed-lookups.ts';
import { caseWith, says, stream } from '../observe.ts';

const [db1, db2] = [stream('db1'), stream('db2')];
const lookup = says(50, db1, 'dns-failure', [db2]);
const signalsLeft = (line: number): string[] =>
  withoutFailedLookups(
    caseWith([db1, db2], [lookup, says(50, db1, 'peer-unreachable', [db2], { line })]),
  ).observations.map(({ signal }) => signal);

describe('a peer that is called unreachable', () => {
  it('was not tried where the same record tells that its name was not found', () => {
    expect(signalsLeft(lookup.line)).toEqual(['dns-failure']);
  });
  it('was tried where another record tells of the name', () => {
    expect(signalsLeft(lookup.line + 1)).toEqual(['dns-failure', 'peer-unreachable']);
  });
});
