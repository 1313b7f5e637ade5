import { describe, expect, it } from 'vitest';
import { bunchesOf } from '../../../src/diagnosis/links/flaps.ts';
import type { Edge } from '../../../src/diagnosis/links/reachability.ts';
import { caseWith, says, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const [a, b, c] = [stream('a'), stream('b'), stream('c')];
const calm = caseWith([a, b, c], []);
const missed = (seconds: readonly number[], observer = b): Edge[] =>
  seconds.map((second) => ({
    observer,
    subject: a,
    timeMs: atSecond(second),
    seen: says(second, observer, 'peer-unreachable', [a]),
  }));

describe('bunches of complaints', () => {
  const three = [10, 12, 14, 16, 30, 32, 34, 50, 53, 56];

  it('are the times at which a fellow missed a node, with calm between', () => {
    expect(bunchesOf(calm, missed(three), a)).toBe(3);
  });
  it('are none where the fellow does not try in between, since its circuit breaker is open', () => {
    const resting = caseWith([a, b], [says(16, b, 'circuit-open', [a])]);
    expect(bunchesOf(resting, missed(three), a)).toBe(0);
  });
  it('are one where a node stays away', () => {
    expect(bunchesOf(calm, missed([10, 12, 14, 16, 18, 20, 22]), a)).toBe(1);
  });
  it('are none where it is asked after ever more seldom, or at a slow pace', () => {
    expect(bunchesOf(calm, missed([10, 11, 13, 17, 25, 41, 73]), a)).toBeLessThan(2);
    expect(bunchesOf(calm, missed([10, 15, 20, 25, 40, 45, 50]), a)).toBe(0);
  });
  const stranded = (seconds: readonly number[]): Edge[] =>
    seconds.map((second) => ({
      observer: a,
      subject: c,
      timeMs: atSecond(second),
      seen: says(second, a, 'no-route', [c]),
    }));
  it('count where the node itself finds no way out only at the same times', () => {
    expect(bunchesOf(calm, [...missed(three), ...stranded(three)], a)).toBe(3);
  });
  it('are none where it finds none in between either', () => {
    const always = Array.from({ length: 20 }, (_, i) => 10 + 3 * i);
    expect(bunchesOf(calm, [...missed(three), ...stranded(always)], a)).toBe(0);
  });
  it('are not made of the complaints of several fellows', () => {
    const two = [...missed([10, 12, 14], b), ...missed([30, 32, 34], c)];
    expect(bunchesOf(calm, two, a)).toBe(1);
  });
});
