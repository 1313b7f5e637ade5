import { describe, expect, it } from 'vitest';
import type { Observation } from '../../../src/diagnosis/case.ts';
import { firstBannerTest, withoutSettingUp } from '../../../src/diagnosis/lives/setting-up.ts';
import { FIRST_LINES_AGAIN } from '../../../src/scan/unworded-excerpt.ts';
import { activeBetween, says, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const node = stream('kv1');
const begins = (second: number, templateId: number, pid?: number): Observation =>
  says(second, node, 'process-started', [], { tone: 'neutral', templateId, pid });

/** How many starts are left of some in a log that begins with the first. */
function left(starts: readonly Observation[], said: readonly Observation[] = []): number {
  return withoutSettingUp([...starts, ...said], activeBetween(0, 120), starts, true).length;
}

describe('a process that tells of itself twice before it serves', () => {
  it('has begun once', () => {
    expect(left([begins(0, 1), begins(60, 1), begins(70, 2)])).toBe(2);
  });
  it('has begun twice where it served between, cried, or begins in the same words', () => {
    const starts = [begins(0, 1), begins(60, 1), begins(70, 2)];
    expect(left(starts, [says(65, node, 'process-ready', [], { tone: 'neutral' })])).toBe(3);
    expect(left(starts, [says(65, node, 'panic')])).toBe(3);
    expect(left([begins(0, 1), begins(60, 1), begins(70, 1)])).toBe(3);
  });
  it('has begun twice where long lies between, or the process is another', () => {
    expect(left([begins(0, 1), begins(60, 1), begins(90, 2)])).toBe(3);
    expect(left([begins(0, 1), begins(60, 1, 7), begins(70, 2, 9)])).toBe(3);
  });
  it('has begun once where it says at once again what its log began with', () => {
    const again = (second: number): Observation =>
      says(second, node, FIRST_LINES_AGAIN, [], { tone: 'neutral', templateId: 1 });
    const served = [says(1, node, 'process-ready', [], { tone: 'good' })];
    expect(left([begins(0, 1), again(2)], served)).toBe(1);
    expect(left([begins(0, 1), again(30)], served)).toBe(2);
  });
  it('has begun once where it says soon that it listens at one more port', () => {
    const listens = (second: number): Observation =>
      says(second, node, 'process-ready', [], { tone: 'neutral', templateId: 1 });
    expect(left([begins(0, 1), listens(9)], [listens(8)])).toBe(1);
    expect(left([begins(0, 1), listens(40)], [listens(8)])).toBe(2);
  });
  it('has begun twice where it listens again so soon, having cried between', () => {
    const listens = says(9, node, 'process-ready', [], { tone: 'neutral', templateId: 1 });
    const previous = { ...listens, timeMs: atSecond(8.9) };
    expect(left([begins(0, 1), { ...listens, previous }], [says(8.9, node, 'panic')])).toBe(2);
    expect(left([begins(0, 1), { ...listens, previous }], [says(8.9, node, 'request-failed')])).toBe(1);
  });
});

describe('the banner of a slow first start', () => {
  const ready = (second: number): Observation =>
    says(second, node, 'process-ready', [], { tone: 'neutral', templateId: 9 });
  const counts = (banner: Observation, others: readonly Observation[]): boolean =>
    firstBannerTest(
      [...others, banner].sort((a, b) => a.timeMs - b.timeMs),
      atSecond(0),
    )(banner);

  it('tells of a start when it comes again after the process was ready', () => {
    expect(counts(begins(90, 1), [begins(8, 1), ready(15), ready(97)])).toBe(true);
  });
  it("is a helper's where nobody is ready after it", () => {
    expect(counts(begins(90, 1), [begins(8, 1), ready(15)])).toBe(false);
  });
  it('tells of no second start itself', () => {
    const lines = [begins(8, 1), ready(15)];
    expect(firstBannerTest(lines, atSecond(0))(begins(8, 1))).toBe(false);
  });
  it('is none where the process was ready before it, or only minutes later', () => {
    expect(counts(begins(90, 1), [ready(2), begins(8, 1), ready(97)])).toBe(false);
    expect(counts(begins(400, 1), [begins(8, 1), ready(200), ready(407)])).toBe(false);
  });
});
