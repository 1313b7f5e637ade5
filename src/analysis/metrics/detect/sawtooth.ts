/**
 * Recognizes a sawtooth: a series that climbs and then falls back at once, again and again, as a heap does. A
 * tooth is the stretch between two falls, and the height is the distance from the usual trough to the usual
 * peak. A spread is a robust estimate of the standard deviation.
 */

import { median } from '#common/statistics/quantile';
import { blockMedians, robustSpread, stepSpread } from '#common/statistics/robust';
import { type Points, usualInterval } from '#telemetry/series/signal';

/**
 * `new` begins after a flat stretch and goes from that level to the usual peak. `leaking` goes from the first trough to
 * the last. `steady` is an ordinary cycle from trough to peak, such as that of garbage collection.
 */
export interface Sawtooth {
  readonly kind: 'new' | 'leaking' | 'steady';
  readonly from: number;
  readonly to: number;
  readonly before: number;
  readonly during: number;
  readonly period: number;
}

/** A drop counts as a fall if it exceeds this share of the largest drop. */
const FALL = 0.4;
/** The share of the teeth that must be steady climbs. */
const CLIMBS = 0.7;

/**
 * Whether values move steadily away from the level `before`, as opposed to jumping and staying. From each
 * quarter to the next they must cover over 4% of the whole change, and together over half of it.
 */
export function isGradual(values: Float64Array, before: number): boolean {
  if (values.length < 4) return false;
  const levels = blockMedians(values, 4);
  const total = (levels.at(-1) ?? 0) - before;
  const shares = levels.subarray(1).map((level, i) => (level - (levels[i] ?? 0)) / total);
  return shares.every((share) => share > 0.04) && shares.reduce((sum, share) => sum + share) > 0.5;
}

/** Undefined if the series is no sawtooth, or also does something else, such as moving to another level. */
export function findSawtooth({ times, values }: Points): Sawtooth | undefined {
  const at = (i: number): number => values[i] ?? 0;
  const largest = values.reduce((most, value, i) => Math.max(most, (values[i - 1] ?? value) - value), 0);
  // The largest drop must stand out from the ordinary changes between points.
  if (largest <= 2.5 * stepSpread(values)) return undefined;
  const falls: number[] = [];
  // A fall that spans two points is one fall.
  for (let i = 1; i < values.length; i++) if (at(i - 1) - at(i) > FALL * largest) falls.push(i++);
  const [first = 0, last = 0] = [falls[0], falls.at(-1)];
  const [peak, trough] = [median(falls.map((i) => at(i - 1))), median(falls.map(at))];
  const height = peak - trough;
  // A climb gains over a third of the height, and no single jump makes half of the height.
  const isClimb = (part: Float64Array): boolean =>
    isGradual(part, part[0] ?? 0) &&
    (part.at(-1) ?? 0) - (part[0] ?? 0) > height / 3 &&
    part.every((value, i) => value - (part[i - 1] ?? value) < height / 2);
  const teeth = falls.slice(1).map((to, i) => values.subarray(falls[i], to));
  if (teeth.length === 0 || teeth.filter(isClimb).length < CLIMBS * teeth.length) return undefined;

  const whole = {
    from: 0,
    to: values.length,
    period: usualInterval(Float64Array.from(falls, (i) => times[i] ?? 0)),
  };
  // A leak takes five falls, each trough above the one two falls earlier, and a total rise of over half the
  // height.
  const keepsRising = falls.slice(2).every((fall, i) => at(fall) > at(falls[i] ?? 0));
  if (falls.length >= 5 && keepsRising && at(last) - at(first) > height / 2)
    return { ...whole, kind: 'leaking', before: at(first), during: at(last) };
  const length = Math.round(median(teeth.map((tooth) => tooth.length)));
  const longest = teeth.reduce((most, tooth) => Math.max(most, tooth.length), 0);
  const isOver = values.length - last > 2 * longest;
  const lead = values.subarray(0, Math.max(0, first - length));
  const before = median(lead);
  const [early = 0, late = 0] = blockMedians(lead, 2);
  const spread = robustSpread(lead, before);
  // The lead is what precedes the first tooth. It is flat if its drift and its noise are under a tenth of the
  // height.
  const isFlat = Math.abs(late - early) < height / 10 && spread < height / 10;
  const isNew = isFlat && lead.length >= Math.max(4, length / 2);
  if (
    values
      .subarray(isNew ? first : 0)
      .some((value) => value > peak + height / 2 || value < trough - height / 2)
  )
    return undefined;
  if (!isNew)
    return isOver || first > 2 * longest
      ? undefined
      : { ...whole, kind: 'steady', before: trough, during: peak };
  const from =
    1 + values.subarray(0, first).findLastIndex((value) => value <= before + 2 * spread + height / 100);
  if (Math.abs(before - trough) > height / 2 || !isClimb(values.subarray(from - 1, first))) return undefined;
  return { ...whole, kind: 'new', from, to: isOver ? last : values.length, before, during: peak };
}
