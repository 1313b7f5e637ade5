/** What the times of spans can show, given that exporters cut them to whole milliseconds or seconds. */

import type { Span } from './span.ts';

export const MILLISECOND_US = 1_000;
export const SECOND_US = 1_000_000;

type Timed = { readonly span: Pick<Span, 'startUs' | 'durationUs'> };

/**
 * The unit to which a time may have been cut: a second for 10:00:07.000000, a millisecond for 10:00:07.123000, and 0
 * for 10:00:07.123456. Nanoseconds that were written as a floating-point number may be a microsecond off.
 */
export function roundingOf(us: number): number {
  const isWhole = (unit: number): boolean =>
    Math.abs(us) >= unit && Math.abs(us - Math.round(us / unit) * unit) <= 1;
  return isWhole(MILLISECOND_US) ? (isWhole(SECOND_US) ? SECOND_US : MILLISECOND_US) : 0;
}

/** The unit to which the starts of all of some spans may have been cut, in microseconds. 0 if any is exact. */
export function precisionUs(nodes: readonly Timed[]): number {
  return nodes.reduce((unit, { span }) => Math.min(unit, roundingOf(span.startUs)), SECOND_US);
}

/** How much later than recorded a span may have ended. */
export function roundingOfEnd({ span }: Timed): number {
  const unit = roundingOf(span.startUs);
  return unit + Math.min(unit, roundingOf(span.durationUs));
}

/** Whether a span began after another had ended, as far as their times show. Two with the same start have no order. */
export function isAfter(later: Timed, earlier: Timed): boolean {
  const gapUs = later.span.startUs - earlier.span.startUs;
  return gapUs > 0 && gapUs + precisionUs([earlier, later]) + 1 >= earlier.span.durationUs;
}

/** Calls count as sequential if at most this share of them overlap the one before. */
const STRAY_OVERLAPS = 0.2;

/**
 * Whether some calls under one span ran one after another. They are `parallel` only if rounding cannot explain their
 * overlaps. Undefined if the times are too coarse to tell, as for ten calls of 0.05 ms in one millisecond.
 */
export function orderOf(calls: readonly Timed[], parent?: Timed): 'sequential' | 'parallel' | undefined {
  const spans = calls
    .map(({ span }) => span)
    .filter(({ startUs, durationUs }) => startUs + durationUs >= startUs)
    .sort((a, b) => a.startUs - b.startUs || a.durationUs - b.durationUs);
  const [first, last] = [spans[0], spans.at(-1)];
  if (first === undefined || last === undefined || spans.length < Math.max(2, calls.length)) return undefined;
  const unitUs = precisionUs(calls);
  // Durations may be rounded too: a call of 0.6 ms may be written as 1 ms.
  const excessUs = spans.reduce(
    (unit, { durationUs }) => (durationUs === 0 ? unit : Math.min(unit, roundingOf(durationUs))),
    unitUs,
  );
  // `freeUs` is the earliest time at which the previous call can have ended. Each 1 allows for a microsecond of
  // rounding.
  let [overlaps, freeUs, totalUs, endUs] = [0, -Infinity, 0, -Infinity];
  for (const { startUs, durationUs } of spans) {
    const leastUs = Math.max(0, durationUs - excessUs - 1);
    const isOverlap = freeUs > startUs + unitUs + 1;
    if (isOverlap) overlaps += 1;
    freeUs = (isOverlap ? startUs : Math.max(freeUs, startUs)) + leastUs;
    totalUs += leastUs;
    endUs = Math.max(endUs, startUs + durationUs);
  }
  if (overlaps > STRAY_OVERLAPS * (spans.length - 1)) return 'parallel';
  if (last.startUs - first.startUs > unitUs + 1) return 'sequential';
  // A parent of 50 ms has no room for ten calls of 40 ms in a row, whenever they began. The calls must total more than
  // twice the parent, which leaves a margin.
  const { startUs = Number.NaN, durationUs = Number.NaN } = parent?.span ?? {};
  const isInside = endUs <= startUs + durationUs;
  return isInside && totalUs > 2 * (durationUs + excessUs) ? 'parallel' : undefined;
}
