import { describe, expect, it } from 'vitest';
import type { Observation } from '../../../src/diagnosis/case.ts';
import { nameTimeouts } from '../../../src/diagnosis/naming/name-timeouts.ts';
import { caseWith, says, stream } from '../observe.ts';

const master = stream('kv1');
const replica = stream('kv2');
const other = stream('kv3');

/** Of whom the last of some records speaks. */
function last(...said: Observation[]): string[] {
  const { observations } = nameTimeouts(caseWith([replica, other], said));
  return observations.at(-1)?.subjects.map(({ name }) => name) ?? [];
}

describe('what a replica says of its stream without a name', () => {
  it('is said of the source that it named just before', () => {
    expect(last(says(50, replica, 'leader-lost', [master]), says(52, replica, 'replication-broken'))).toEqual(
      ['kv1'],
    );
  });
  it('is said of the one it has turned to since', () => {
    const turned = [
      says(50, replica, 'leader-lost', [master]),
      says(51, replica, 'connection-attempt', [other]),
    ];
    expect(last(...turned, says(52, replica, 'replication-resumed'))).toEqual(['kv3']);
  });
  it('is said of a source without a log too, and not of any other service it turned to', () => {
    const unheard = stream('10.0.0.9');
    const said = [
      says(50, replica, 'leader-lost', [unheard]),
      says(51, replica, 'connection-attempt', [stream('mailer')]),
    ];
    expect(last(...said, says(52, replica, 'replication-broken'))).toEqual(['10.0.0.9']);
  });
  it('is said of nobody where it named none, or long ago, or where another named one', () => {
    expect(last(says(52, replica, 'replication-broken'))).toEqual([]);
    expect(last(says(5, replica, 'leader-lost', [master]), says(52, replica, 'replication-broken'))).toEqual(
      [],
    );
    expect(last(says(50, other, 'leader-lost', [master]), says(52, replica, 'replication-broken'))).toEqual(
      [],
    );
  });
});
