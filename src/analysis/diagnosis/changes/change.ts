/**
 * Defines `Change`, which says how one kind of log line behaves in a run, and the predicates on changes.
 * `behavior.ts` makes a change for every kind, also for a kind that stays the same. The episodes, the problem
 * rules and the answer read the changes.
 *
 * A kind is the records that share a message template, level, status and cause. Its error score says how bad
 * the line sounds: a complaint has at least 1, a warning 1.5, and an error 2.5.
 */

import type { Period } from '#common/interval';
import type { Rows } from '#common/time-order';
import { isLocation } from '#formats/logs/stack-trace';
import { COMPLAINT, ERROR } from '../run/error-score.ts';
import type { Phase } from '../run/observations.ts';
import type { KindLog, Run } from '../run/run.ts';

/**
 * How a kind behaves. These behaviors are in the foreground, which means that they may be part of an
 * incident:
 * - `new`: the earlier part of the logs, or the baseline, has no record of the kind.
 * - `surge`: the kind is far more frequent for a time, or comes back after an absence.
 * - `failing`: the kind spans the input or belongs to a start or a stop, but it reports failed work or a
 *   restart, or is an error that fits the user's symptom.
 * - `untimed`: the records have no time.
 *
 * These behaviors are background:
 * - `steady`: the kind spans the input.
 * - `usual`: the baseline has the kind too, and the run has at most 3 times the expected count.
 * - `early`: an ordinary line that occurs only where the logs begin.
 * - a `Phase`, such as `start-up`: all records lie where complaints are expected.
 */
export type Behavior = 'new' | 'surge' | 'failing' | 'untimed' | 'steady' | 'usual' | 'early' | Phase;

/** The behavior of a kind. An answer takes every count, time and node of the change from `rows`. */
export interface Change {
  readonly behavior: Behavior;
  readonly log: KindLog;
  /** All records of the kind or, for a surge, its records in the period of the surge. */
  readonly rows: Rows;
  readonly period: Period | undefined;
}

const FOREGROUND: ReadonlySet<Behavior> = new Set(['new', 'surge', 'failing', 'untimed']);

export function isBackground({ behavior }: Change): boolean {
  return !FOREGROUND.has(behavior);
}

export function isComplaint({ log }: Change): boolean {
  return log.errorScore >= COMPLAINT;
}

export function isError({ log }: Change): boolean {
  return log.errorScore >= ERROR;
}

/**
 * Whether a kind is an error, or has no level but a time and the wording of a failure. Such a line without a
 * time does not count, because it may belong to a start-up.
 */
export function isFailure({ log, period }: Pick<Change, 'log' | 'period'>): boolean {
  return log.errorScore >= ERROR || (log.isBareFailure === true && period !== undefined);
}

export function firstRow({ rows }: Pick<Change, 'rows'>): number {
  return rows[0] ?? 0;
}

/** Compares by the first time. Changes without a time come last, in the order of their files. */
export function byStart(a: Change, b: Change): number {
  const [first = 0, second = 0] = [a, b].map(({ period }) => period?.startMs ?? Number.MAX_VALUE);
  return first - second || firstRow(a) - firstRow(b);
}

/**
 * Drops the changes that only say where a failure happened: a stack frame, a caret or a quoted line of code.
 * Returns all changes if none would be left.
 */
export function withoutStackLines({ table }: Run, changes: readonly Change[]): readonly Change[] {
  const informative = changes.filter((change) => {
    const row = firstRow(change);
    const [before, line = '', after] = [row - 1, row, row + 1].map((at) =>
      table.stream[at] === table.stream[row] && at < table.rows ? table.formOf(at).message : '',
    );
    return change.log.kind.cause !== undefined || !isLocation(line, before, after);
  });
  return informative.length > 0 ? informative : changes;
}
