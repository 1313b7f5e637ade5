/** Applies the time in question, which is the period that the arguments `since` and `until` select. */

import { overlap } from '#common/interval';
import { iso } from '#common/iso';
import { type Rows, rowsWithin, timedRows } from '#common/time-order';
import { UserError } from '#common/user-error';
import { describeRange } from '#formats/logs/times/time-range';
import type { Question } from './question.ts';
import type { Run } from './run.ts';

/** `since 2026-11-03T14:00:00.000Z`. Empty if the question is about all time. */
export function describeAskedTime({ period: { startMs, endMs } }: Question): string {
  return describeRange({
    ...(Number.isFinite(startMs) && { sinceMs: startMs }),
    ...(Number.isFinite(endMs) && { untilMs: endMs }),
  });
}

/** Those of some rows that lie in the time in question, or have no time. */
export function askedRows({ table }: Run, { period }: Question, rows: Rows): Rows {
  const [timed, within] = [timedRows(table, rows), rowsWithin(table, rows, period)];
  if (within.length === timed.length) return rows;
  const asked = new Int32Array(within.length + rows.length - timed.length);
  asked.set(within);
  asked.set(rows.subarray(timed.length), within.length);
  return asked;
}

/** @throws UserError if the input is only logs, and the time in question lies before or after all of them */
export function checkAskedTime({ period, loaded, table }: Run, question: Question): void {
  if (period === undefined || overlap(period, question.period)) return;
  const hasMore = loaded.inputs.others.length > 0 || table.files.some(({ log }) => log.state);
  if (hasMore || loaded.unread.length > 0) return;
  throw new UserError(
    `The logs have no record ${describeAskedTime(question)}: they run from ${iso(period.startMs)} to ${iso(period.endMs)}. Change "since" and "until", or check "timezone"`,
  );
}
