/**
 * Resolves a requested time range against the logs, since `since: 13:00` has no date, and writes ranges into
 * arguments, text and paging cursors. A period is the time from a log's first record to its last. A range
 * "wraps" if it crosses midnight.
 */
import type { Period } from '#common/interval';
import { iso } from '#common/iso';
import { UserError } from '#common/user-error';
import { DAY_MS } from './calendar.ts';
import { checkOrder, type RequestedRange, type TimeOfDay, type TimeRange } from './parse-time.ts';
import { localClock, localDay } from './zones.ts';

/** Gives the times of day in a range their date: the latest on which they fall within the period of a log. */
export function rangeWithin(
  requested: RequestedRange,
  periods: readonly Period[],
  timezone: string | undefined,
): { range: TimeRange; warnings: string[] } {
  const { sinceTimeOfDay: since, untilTimeOfDay: until, sinceMs, untilMs } = requested;
  const fixed = { ...(sinceMs !== undefined && { sinceMs }), ...(untilMs !== undefined && { untilMs }) };
  const first = since ?? until;
  if (first === undefined) return { range: fixed, warnings: [] };
  if (periods.length === 0) {
    throw new UserError(
      `"${first.text}" is a time of day, but these logs have no timestamp to take the date from; omit "since" and "until"`,
    );
  }
  const zoneOf = ({ isUtc }: TimeOfDay): string => (isUtc ? 'UTC' : (timezone ?? 'UTC'));
  const dayOf = (ms: number): number => localDay(zoneOf(first), ms);
  const covered = enclosingPeriod(periods);
  const isOneDay = dayOf(covered.startMs) === dayOf(covered.endMs);
  const wraps = !isOneDay && since !== undefined && until !== undefined && until.ms < since.ms;
  const on = (day: number, time: TimeOfDay): number =>
    localClock(zoneOf(time)).toUtc(day * DAY_MS + time.ms, 0);
  // The latest match is on one of the last two days of a log. A range that wraps may start on the day before
  // the log's first.
  const days = new Set(
    periods.flatMap((period) => daysToTry(dayOf(period.startMs), dayOf(period.endMs), wraps)),
  );
  const options = [...days].map((day) => {
    const startMs = on(day, first);
    const endMs = until === undefined ? startMs : on(wraps ? day + 1 : day, until);
    const range = { ...fixed, ...(since && { sinceMs: startMs }), ...(until && { untilMs: endMs }) };
    const isEmpty = (range.sinceMs ?? -Infinity) > (range.untilMs ?? Infinity);
    return { day, range, gapMs: isEmpty ? Number.MAX_VALUE : distanceMs({ startMs, endMs }, periods) };
  });
  const { range } = options.reduce((best, next) =>
    (next.gapMs - best.gapMs || best.day - next.day) < 0 ? next : best,
  );
  const absolute = absoluteArguments(range);
  checkOrder(range, absolute.since, absolute.until);
  const taken = [
    ...(since ? [`"since" ${since.text} was read as ${absolute.since}`] : []),
    ...(until ? [`"until" ${until.text} was read as ${absolute.until}`] : []),
  ];
  const warning = `The logs span several days (${describePeriods(periods)}): ${taken.join(', ')}. Add a date to select another day.`;
  return { range, warnings: isOneDay ? [] : [warning] };
}

function daysToTry(firstDay: number, lastDay: number, wraps: boolean): number[] {
  return [lastDay, lastDay - 1].filter((day) => day >= (wraps ? firstDay - 1 : firstDay));
}

/** How far a window is from the nearest log; 0 if it overlaps one. */
function distanceMs({ startMs, endMs }: Period, periods: readonly Period[]): number {
  return periods.reduce(
    (nearest, period) => Math.min(nearest, Math.max(0, period.startMs - endMs, startMs - period.endMs)),
    Infinity,
  );
}

function enclosingPeriod(periods: readonly Period[]): Period {
  return periods.reduce((a, b) => ({
    startMs: Math.min(a.startMs, b.startMs),
    endMs: Math.max(a.endMs, b.endMs),
  }));
}

/** `from START to END` over all periods, of which there must be at least one. */
function describePeriods(periods: readonly Period[]): string {
  const { startMs, endMs } = enclosingPeriod(periods);
  return `from ${iso(startMs)} to ${iso(endMs)}`;
}

/** The `since` and `until` of a call that selects the same range at any later time. */
export function absoluteArguments({ sinceMs, untilMs }: TimeRange): { since?: string; until?: string } {
  return {
    ...(sinceMs !== undefined && { since: iso(Math.floor(sinceMs)) }),
    ...(untilMs !== undefined && { until: iso(Math.floor(untilMs)) }),
  };
}

/** A range in words, such as `since 2026-11-02T10:00:00.000Z`; empty if both ends are open. */
export function describeRange(range: TimeRange): string {
  return Object.entries(absoluteArguments(range))
    .map(([name, time]) => `${name} ${time}`)
    .join(' ');
}

/** What is appended to a cursor so that the next page has the same range. */
export function cursorSuffix({ sinceMs, untilMs }: TimeRange): string {
  return `@${sinceMs ?? ''}_${untilMs ?? ''}`;
}

/** Splits a cursor into its position and the range that `cursorSuffix` added, if any. */
export function splitCursor(cursor: string): { position: string; range?: TimeRange } {
  const match = /@(-?\d{1,15}(?:\.\d{1,9})?)?_(-?\d{1,15}(?:\.\d{1,9})?)?$/.exec(cursor);
  if (match === null) return { position: cursor };
  const [, since, until] = match;
  const range = { ...(since && { sinceMs: Number(since) }), ...(until && { untilMs: Number(until) }) };
  return { position: cursor.slice(0, match.index), range };
}
