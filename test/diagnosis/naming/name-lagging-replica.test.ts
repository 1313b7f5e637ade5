import { expect, it } from 'vitest';
import { nameLaggingReplica } from '../../../src/diagnosis/naming/name-lagging-replica.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { caseWith, says, stream } from '../observe.ts';

const [b1, b2, b3] = [stream('b1'), stream('b2'), stream('b3')];

/** Whom a signal in line 1 of b1 is about, where a line tells that others are lost. */
function meant(signal: string, line: number, ...lost: Node[]): string[] | undefined {
  const said = [says(30, b1, signal, [], { line: 1 }), says(30, b1, 'peer-unreachable', lost, { line })];
  const { observations } = nameLaggingReplica(caseWith([b1, b2, b3], said));
  return observations.find((seen) => seen.signal === signal)?.subjects.map(({ name }) => name);
}

it('takes the replica that is behind from another phrase of the same record', () => {
  expect(meant('replication-lag', 1, b3)).toEqual(['b3']);
});

it('names nobody where that is another record, names several, or the trouble is the stream’s own', () => {
  expect(meant('replication-lag', 2, b3)).toEqual([]);
  expect(meant('replication-lag', 1, b2, b3)).toEqual([]);
  expect(meant('no-space', 1, b3)).toEqual([]);
});
