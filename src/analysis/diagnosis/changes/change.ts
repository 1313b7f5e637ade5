import type { Period } from '#common/interval';
import type { Rows } from '#common/time-order';
import { isLocation } from '#formats/logs/stack-trace';
import { COMPLAINT, ERROR } from '../run/error-score.ts';
import type { Phase } from '../run/observations.ts';
import type { KindLog, Run } from '../run/run.ts';

/**
 * How a kind behaves. `new`: the logs have no earlier record of it. `surge`: it is far more frequent for a time, or comes
 * back. `failing`: it spans the input or belongs to a start or a stop, but reports failed work or a restart, or is an
 * error that fits the symptom. `steady`: it spans the input. `usual`: the baseline
 * has it as well. `early`: an ordinary line that occurs only where the logs begin. `untimed`: its records have no time.
 */
export type Behavior = 'new' | 'surge' | 'failing' | 'untimed' | 'steady' | 'usual' | 'early' | Phase;

/** The behavior of a kind. Every count, time and node that an answer gives for it is taken from `rows`. */
export interface Change {
  readonly behavior: Behavior;
  readonly log: KindLog;
  /** All records of the kind, or for a surge all those of a period. */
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

/** An error, or a line with a time and no level that is worded as a failure. Without a time it may be of a start-up. */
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

/** The changes that are more than a frame, a caret or a quoted line of code, or all of them if none is. */
export function withReason({ table }: Run, changes: readonly Change[]): readonly Change[] {
  const telling = changes.filter((change) => {
    const row = firstRow(change);
    const [before, line = '', after] = [row - 1, row, row + 1].map((at) =>
      table.stream[at] === table.stream[row] && at < table.rows ? table.formOf(at).message : '',
    );
    return change.log.kind.cause !== undefined || !isLocation(line, before, after);
  });
  return telling.length > 0 ? telling : changes;
}
