import { describe, expect, it } from 'vitest';
import type { Life } from '../../../src/diagnosis/lives/lives.ts';
import { rollingRestarts } from '../../../src/diagnosis/lives/rolling-restart.ts';
import { caseWith, life, says, stream } from '../observe.ts';

/**
 * How many lives a rolling restart ended, each member given as `[down, up]` and how it ended; `missed`: when others first
 * complained of a member.
 */
function ended(
  members: Record<string, [number, number, Life['ending']?]>,
  missed: Record<string, number> = {},
): number {
  const lives = new Map(
    Object.entries(members).map(([name, [down, up, ending = 'unclean']]) => {
      const node = stream(name);
      const endBy = ending === 'orderly' ? says(down, node, 'process-stopping') : undefined;
      return [node, [{ ...life(node, 0, down, ending), endBy }, life(node, up, 400)]] as const;
    }),
  );
  const complaints = [...lives.keys()].flatMap((node) => {
    const second = missed[node.name];
    return second === undefined ? [] : [says(second, stream('watcher'), 'peer-unreachable', [node])];
  });
  return rollingRestarts(caseWith([...lives.keys()], complaints), lives).size;
}

describe('a rolling restart', () => {
  it('takes each member once, one after the other', () => {
    expect(ended({ kv1: [60, 65], kv2: [90, 95], kv3: [120, 126] })).toBe(3);
  });
  it('takes a service without a goodbye whose sidecar is stopped in order at that moment', () => {
    expect(ended({ shop: [60, 68], 'shop-proxy': [60.5, 67, 'orderly'] })).toBe(1);
    expect(ended({ shop: [60, 68], 'shop-proxy': [65, 67, 'orderly'] })).toBe(0);
    expect(ended({ shop: [60, 68], 'mail-proxy': [60.5, 67, 'orderly'] })).toBe(0);
  });
  it('does not take the one member without a goodbye, where all others said theirs', () => {
    expect(ended({ kv1: [60, 62, 'orderly'], kv2: [70, 95], kv3: [120, 122, 'orderly'] })).toBe(2);
  });
  it('does not take along a service that is away far longer than those stopped on purpose', () => {
    expect(ended({ cart: [60, 62, 'orderly'], mail: [65, 90], web: [95, 97, 'orderly'] })).toBe(0);
  });
  it('takes one quiet member that nobody missed, where all others were back at once', () => {
    expect(ended({ kv1: [60, 61], kv2: [75, 76], kv3: [30, 91] })).toBe(3);
    expect(ended({ kv1: [60, 61], kv2: [75, 76], kv3: [30, 91] }, { kv3: 31 })).toBe(0);
  });
  it('may go in any order of names', () => {
    expect(ended({ kv1: [120, 126], kv2: [60, 65], kv3: [90, 95] })).toBe(3);
  });
  it('is seen of members that seldom write, by when others miss them', () => {
    const quiet = { kv1: [20, 65], kv2: [21, 95], kv3: [22, 126] } satisfies Record<string, [number, number]>;
    expect(ended(quiet, { kv1: 60, kv2: 90, kv3: 120 })).toBe(3);
    expect(ended(quiet, { kv1: 60, kv2: 62, kv3: 120 })).toBe(0);
  });
  it('is none where two are away together', () => {
    expect(ended({ kv1: [60, 95], kv2: [90, 99], kv3: [120, 126] })).toBe(0);
  });
  it('is none where one cried before it went', () => {
    expect(ended({ kv1: [60, 65], kv2: [90, 95, 'panic'], kv3: [120, 126] })).toBe(0);
  });
  it('is none where a member stays away for long', () => {
    expect(ended({ kv1: [60, 65], kv2: [90, 290], kv3: [300, 306] })).toBe(0);
  });
  it('is none of two members, and none of services of different kinds', () => {
    expect(ended({ kv1: [60, 65], kv2: [90, 95] })).toBe(0);
    expect(ended({ cart: [60, 65], mail: [90, 95], web: [120, 126] })).toBe(0);
  });
  it('takes along a service without a goodbye among others that were stopped on purpose', () => {
    expect(ended({ cart: [60, 62, 'orderly'], mail: [65, 66], web: [70, 72, 'orderly'] })).toBe(1);
  });
  it('takes along a service that is back at once beside one other that was stopped on purpose', () => {
    expect(ended({ press: [60, 61], desk: [80, 82, 'orderly'] })).toBe(1);
    expect(ended({ press: [60, 70], desk: [80, 82, 'orderly'] })).toBe(0);
    expect(ended({ press: [60, 61], desk: [180, 182, 'orderly'] })).toBe(0);
  });
  it('takes along none that is away together with another, none long after, and none that has a goodbye', () => {
    expect(ended({ cart: [60, 66, 'orderly'], mail: [65, 67], web: [70, 72, 'orderly'] })).toBe(0);
    expect(ended({ cart: [60, 62, 'orderly'], mail: [150, 152], web: [70, 72, 'orderly'] })).toBe(0);
    expect(ended({ cart1: [60, 62, 'orderly'], cart2: [65, 66], web: [70, 72, 'orderly'] })).toBe(0);
  });
});
