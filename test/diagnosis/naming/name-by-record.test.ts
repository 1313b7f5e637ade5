import { describe, expect, it } from 'vitest';
import type { Observation } from '../../../src/diagnosis/case.ts';
import { nameByRecord } from '../../../src/diagnosis/naming/name-by-record.ts';
import { caseWith, says, stream } from '../observe.ts';

const [zk1, zk2, zk3] = [stream('zk1'), stream('zk2'), stream('zk3')];

function whoReset(...seen: Observation[]): string[] {
  const { observations } = nameByRecord(caseWith([zk1, zk2, zk3], seen));
  const resets = observations.filter(({ signal }) => signal === 'connection-reset');
  return resets.flatMap(({ subjects }) => subjects.map(({ name }) => name));
}

describe('a reset that names nobody', () => {
  it('is of the peer that its record says is lost', () => {
    const lost = says(60, zk1, 'peer-unreachable', [zk3]);
    expect(whoReset(lost, { ...lost, signal: 'connection-reset', subjects: [] })).toEqual(['zk3']);
  });
  it('stays so where the loss is told in another record, or of several', () => {
    expect(whoReset(says(60, zk1, 'peer-unreachable', [zk3]), says(60, zk1, 'connection-reset'))).toEqual([]);
    const lost = says(60, zk1, 'peer-unreachable', [zk2, zk3]);
    expect(whoReset(lost, { ...lost, signal: 'connection-reset', subjects: [] })).toEqual([]);
  });
});
