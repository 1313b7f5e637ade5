import { describe, expect, it } from 'vitest';
import type { Observation } from '../../../../src/old-diagnosis/records/observations/observation.ts';
import {
  durationOf,
  endOf,
  lineCount,
  spellsOf,
} from '../../../../src/old-diagnosis/records/observations/spells.ts';
import { timelineOf } from '../../../synthetic/diagnose-logs.ts';
import { atSecond, log4j } from '../../../synthetic/write-log.ts';

/** One refused connection at each of some seconds. */
function errorsAt(...seconds: number[]): Observation[] {
  const log = log4j(...seconds.map((second) => `${second} WARN kv2:7000: Connection refused`));
  return timelineOf({ 'kv1.log': log }).observations.find(['connection-refused'], { baseline: true });
}

const sizesOf = (errors: readonly Observation[], gapMs?: number): number[] =>
  spellsOf(errors, gapMs).map(({ length }) => length);

describe('spellsOf', () => {
  it('finds none without observations', () => expect(spellsOf([])).toEqual([]));

  it('splits at quiet gaps', () => {
    const spells = spellsOf(errorsAt(0, 10, 20, 100, 105));
    expect(spells.map(durationOf)).toEqual([20_000, 5_000]);
  });

  it('takes the length of a quiet gap', () => expect(sizesOf(errorsAt(0, 1, 10), 5_000)).toEqual([2, 1]));

  it('keeps the attempts of an exponential backoff together', () =>
    expect(sizesOf(errorsAt(0, 30, 90, 210, 450))).toEqual([5]));

  it('keeps errors at irregular times apart', () =>
    expect(sizesOf(errorsAt(0, 30, 200, 240))).toEqual([1, 1, 1, 1]));

  it('keeps many errors at random times together, unless a gap is too long for chance', () => {
    // The pauses are the quantiles of an exponential distribution with a mean of 10 s, in mixed order.
    const pauses = Array.from({ length: 60 }, (_, i) => -10 * Math.log(1 - (((i * 23) % 60) + 0.5) / 60));
    let second = 0;
    const seconds = pauses.map((pause) => (second += pause));
    const [error] = errorsAt(0);
    const at = (...times: number[]) => times.map((time) => ({ ...error, timeMs: atSecond(time) }));
    expect(sizesOf(at(...seconds))).toEqual([60]);
    expect(sizesOf(at(...seconds, second + 200, second + 201))).toEqual([60, 2]);
  });

  it('allows longer gaps between sampled lines', () => {
    const errors = errorsAt(0, 20, 60);
    expect(sizesOf(errors)).toEqual([2, 1]);
    expect(sizesOf(errors.map((error) => ({ ...error, weight: 4 })))).toEqual([3]);
  });

  it('puts all steady noise into one last spell', () => {
    const errors = errorsAt(0, 1, 2, 200).map((error, i) => ({ ...error, isSteady: i !== 1 }));
    expect(sizesOf(errors)).toEqual([1, 3]);
  });
});

describe('lineCount', () => {
  it('counts a line with several signals once', () =>
    expect(lineCount([...errorsAt(0, 1), ...errorsAt(0, 1)])).toBe(2));

  it('counts a sampled line by its weight', () =>
    expect(lineCount(errorsAt(0, 1).map((error) => ({ ...error, weight: 8 })))).toBe(16));
});

describe('endOf', () => {
  const endAt = (logEndS: number, ...seconds: number[]): number | undefined =>
    endOf({ endMs: atSecond(logEndS) }, errorsAt(...seconds));

  it('is the last record if the logs continue long after it', () =>
    expect(endAt(60, 5, 10)).toBe(atSecond(10)));

  it('is unknown if the logs end soon after it', () => expect(endAt(20, 5, 10)).toBeUndefined());

  it('is known sooner for frequent records', () => expect(endAt(20, 5, 6, 7, 8, 9, 10)).toBe(atSecond(10)));

  it('is unknown until the next of some rare records is overdue', () =>
    expect(endAt(300, 0, 60, 120, 180, 240)).toBeUndefined());
});
