import { describe, expect, it } from 'vitest';
import type { Observation } from '../../../src/diagnosis/case.ts';
import { nameAttempts } from '../../../src/diagnosis/naming/name-attempts.ts';
import { caseWith, says, stream } from '../observe.ts';

const shop = stream('shop');
const till = stream('till');
const kv = stream('kv1');
const other = stream('kv2');

/** Of whom the last of some records speaks. */
function last(...said: Observation[]): string[] {
  const { observations } = nameAttempts(caseWith([shop, till, kv, other], said));
  return observations.at(-1)?.subjects.map(({ name }) => name) ?? [];
}

describe('a connection that fails without a name', () => {
  it('is the one that its node had just begun', () => {
    expect(last(says(50, shop, 'connection-attempt', [kv]), says(50, shop, 'connection-refused'))).toEqual([
      'kv1',
    ]);
  });
  it("is nobody else's, none of long ago, and one of several that were tried is not chosen", () => {
    const refused = says(50, shop, 'connection-refused');
    expect(last(says(49, till, 'connection-attempt', [kv]), refused)).toEqual([]);
    expect(last(says(20, shop, 'connection-attempt', [kv]), refused)).toEqual([]);
    const tries = [says(48, shop, 'connection-attempt', [kv]), says(49, shop, 'connection-attempt', [other])];
    says(49, till, 'role-replica');
    expect(last(...tries, says(50, shop, 'connection-refused'))).toEqual([]);
  });
  it('is the one of the record before, whatever was tried sooner', () => {
    const tries = [says(48, shop, 'connection-attempt', [kv]), says(49, shop, 'connection-attempt', [other])];
    expect(last(...tries, says(50, shop, 'connection-refused'))).toEqual(['kv2']);
  });
  it('keeps the name that it has', () => {
    expect(
      last(says(50, shop, 'connection-attempt', [kv]), says(51, shop, 'connection-refused', [other])),
    ).toEqual(['kv2']);
  });
});
