import { describe, expect, it } from 'vitest';
import type { Observation } from '../../../src/diagnosis/case.ts';
import { nameCommonEnd } from '../../../src/diagnosis/naming/name-common-end.ts';
import { caseWith, says, stream } from '../observe.ts';

const worker = stream('worker');
const servers = ['a', 'b', 'c'].map((name) => stream(name));

/** With whom each of the servers lost its connection. */
function ends(said: readonly Observation[]): string[] {
  const { observations } = nameCommonEnd(caseWith([worker, ...servers], [...said]));
  return servers.map(
    (server) => observations.find(({ observer }) => observer === server)?.subjects[0]?.name ?? '-',
  );
}
const byServers = servers.map((server) => says(50, server, 'connection-timeout'));
const byWorker = (times: number): Observation[] =>
  Array.from({ length: times }, () => says(50, worker, 'connection-timeout'));

describe('connections that time out at one moment, without a name', () => {
  it('have their other end at the node that lost as many as all others together', () => {
    expect(ends([...byServers, ...byWorker(3)])).toEqual(['worker', 'worker', 'worker']);
  });
  it('have none that is known where nobody lost as many, or too few tell', () => {
    expect(ends([...byServers, ...byWorker(2)])).toEqual(['-', '-', '-']);
    expect(ends(byServers)).toEqual(['-', '-', '-']);
    expect(ends([...byServers.slice(0, 2), ...byWorker(2)])).toEqual(['-', '-', '-']);
  });
  it('have none that is known where they are seconds apart', () => {
    const later = servers.map((server) => says(55, server, 'connection-timeout'));
    expect(ends([...later, ...byWorker(3)])).toEqual(['-', '-', '-']);
  });
});
