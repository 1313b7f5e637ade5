import { describe, expect, it } from 'vitest';
import { clockDifference } from '../../../src/diagnosis/clocks/clock-difference.ts';
import { says, stream } from '../observe.ts';

const [mill, shop, store] = [stream('mill'), stream('shop'), stream('store')];

/** The difference of two clocks by four events that the second node tells so much later: of a third, or of each other. */
function differenceMs(laterS: number, isOfThird: boolean): number | undefined {
  const moments = [10.25, 40.25, 70.25, 100.25].map((second) => ({
    one: says(second, mill, 'peer-reachable', [isOfThird ? store : shop]),
    other: says(second + laterS, shop, 'peer-reachable', [isOfThird ? store : mill]),
    apartMs: laterS * 1_000,
  }));
  return clockDifference(moments)?.aheadMs;
}

describe('two that tell the same events a fixed time apart', () => {
  it('have clocks that differ where the events are between them', () =>
    expect(differenceMs(1.5, false)).toBe(1_500));

  it('may only ask a third in rounds of their own', () => expect(differenceMs(1.5, true)).toBeUndefined());

  it('have clocks that differ where it is longer than such a round', () =>
    expect(differenceMs(7, true)).toBe(7_000));
});
