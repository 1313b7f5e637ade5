/**
 * Checks the counter of each id, such as the version of a document or the progress of a job. It finds
 * counters that go back, and two different writes that produce the same version, which suggests a lost
 * update. A move is two consecutive values of a counter for one id, and a step is a type of log line.
 */

import { firstOfEach, memoize } from '#common/collections';
import { once } from '#common/once';
import { mergeRows, rowsWithin } from '#common/time-order';
import { ERROR } from '../../run/error-score.ts';
import type { IdAnomaly, Move } from './anomaly.ts';
import type { WorkField } from './fields.ts';
import type { Family, WorkItem } from './items.ts';
import { does, type Lines, type WorkLayout, type WorkStep } from './lines.ts';
import { actionsIn, means } from './vocabulary.ts';

interface Counter {
  readonly type: 'progress' | 'version' | 'former';
  readonly field: WorkField;
  /** For the value before an update, the one after it. */
  readonly after?: WorkField;
}

/** A move with what is needed to judge it. */
interface Transition extends Move {
  /** For a move that is no rise, whether the id was reset, retried or handed to someone in between. */
  readonly isExplained: boolean;
}

/** The moves of one counter in the lines of one step. */
interface CounterValues {
  readonly counter: Counter;
  readonly step: WorkStep;
  readonly moves: Transition[];
}

/** Fewer moves do not show how a number behaves. */
const MIN_MOVES = 8;
/** A number is a counter, and no gauge, if this share of its moves is regular. */
const REGULAR = 0.8;
/** A failure or a rollback that undoes a write is logged within this time. */
const UNDO_MS = 2_000;

export class Counters {
  readonly #lines: Lines;
  readonly counterOf = memoize(counterOf);
  /** The wording of a write varies with what is written, so its first action stands for it. */
  readonly #seriesKey = memoize(
    (layout: WorkLayout) =>
      `${this.counterOf(layout)?.field.label} ${[...layout.step.actions][0] ?? layout.wording}`,
  );
  /** The rows that may undo a write. */
  readonly #undoing = once(() => undoingRows(this.#lines));

  constructor(lines: Lines) {
    this.#lines = lines;
  }

  check(family: Family): IdAnomaly[] {
    const { run } = this.#lines;
    const hasCounter = (row: number): boolean => this.counterOf(this.#lines.layoutOf(row)) !== undefined;
    const items = family.items.filter(({ rows }) => rows.length > 1 && rows.some(hasCounter));
    // Each node may lag behind the others, so a number goes back only within one log. Writes conflict across all.
    return [
      ...this.#seriesOf(items, (row) => run.nodeOf(row)).flatMap((series) => wentBack(family, series)),
      ...this.#seriesOf(items, () => undefined).flatMap((series) => this.#sameVersion(family, series)),
    ];
  }

  /** @param viewOf the rows of an id that have the same view follow one another */
  #seriesOf(items: readonly WorkItem[], viewOf: (row: number) => unknown): CounterValues[] {
    const lines = this.#lines;
    const { table } = lines.run;
    // Each phase or attempt of a task has a progress of its own.
    const scopeOf = (row: number): string => lines.keyOf(row, 'part', 'step', 'attempt');
    const all = new Map<string, CounterValues>();
    for (const item of items) {
      const previous = new Map<CounterValues, Map<unknown, { row: number; index: number; value: number }>>();
      let explainedAt = -1;
      for (const [index, row] of item.rows.entries()) {
        const [step, counter] = [item.steps[index], this.counterOf(lines.layoutOf(row))];
        if (step === undefined) continue;
        if (step.isSetback || (!counter && does(step, 'claim', 'take', 'start', 'release')))
          explainedAt = index;
        if (counter === undefined || step.isSetback || !isOwner(lines, item, row)) continue;
        const key = this.#seriesKey(lines.layoutOf(row));
        const series = all.getOrInsertComputed(key, () => ({ counter, step, moves: [] }));
        const views = previous.getOrInsertComputed(series, () => new Map());
        const [last, value] = [views.get(viewOf(row)), table.valueAt(row, counter.field.position)];
        views.set(viewOf(row), { row, index, value });
        if (last === undefined) continue;
        const isExplained =
          value <= last.value && (explainedAt > last.index || scopeOf(last.row) !== scopeOf(row));
        const { field } = counter;
        series.moves.push({ item, field, earlier: last.row, row, from: last.value, to: value, isExplained });
      }
    }
    return [...all.values()].filter(({ moves }) => moves.length >= MIN_MOVES);
  }

  /**
   * Finds writes that repeat the previous write's version or starting value, where nearly all other writes
   * continue from it.
   */
  #sameVersion(family: Family, { counter, step, moves }: CounterValues): IdAnomaly[] {
    const lines = this.#lines;
    const { table } = lines.run;
    const resultOf = (row: number): number =>
      table.valueAt(row, this.counterOf(lines.layoutOf(row))?.after?.position ?? -1);
    if (counter.type === 'progress' || (counter.type === 'version' && does(step, 'read'))) return [];
    const continues = ({ earlier, from, to }: Move): boolean =>
      to === (counter.type === 'version' ? from + 1 : resultOf(earlier));
    if (moves.filter(continues).length < REGULAR * moves.length) return [];
    const conflicts = moves.filter(
      (move) =>
        move.from === move.to &&
        !continues(move) &&
        !move.isExplained &&
        contentOf(lines, move.earlier) !== contentOf(lines, move.row) &&
        !this.#mayBeUndone(move),
    );
    if (conflicts.length === 0) return [];
    const cases = firstOfEach(conflicts, ({ item }) => item);
    const [among, rows] = [family.items.length, conflicts.map(({ row }) => row)];
    return [
      { type: 'same-version', counter: counter.type, family, step, cases, among, rows, isFailure: true },
    ];
  }

  /** A rollback seldom names what it undoes, so any by one of the two writers counts. */
  #mayBeUndone({ earlier, row }: Move): boolean {
    const { run } = this.#lines;
    const period = { startMs: run.table.timeOf(earlier), endMs: run.table.timeOf(row) + UNDO_MS };
    const writers = [run.nodeOf(earlier), run.nodeOf(row)];
    return rowsWithin(run.table, this.#undoing(), period).some((other) =>
      writers.includes(run.nodeOf(other)),
    );
  }
}

function wentBack(family: Family, { counter: { type }, step, moves }: CounterValues): IdAnomaly[] {
  if (type === 'former') return [];
  const rises = moves.filter(({ from, to }) => to > from).length;
  const falls = moves.filter(({ from, to }) => to < from);
  // A return to 0, or to version 1, is a new start.
  const unexplained = falls.filter(
    ({ to, isExplained }) => !isExplained && to > (type === 'version' ? 1 : 0),
  );
  if (unexplained.length === 0 || rises < Math.max(MIN_MOVES, REGULAR * (rises + falls.length))) return [];
  const cases = firstOfEach(unexplained, ({ item }) => item);
  const [among, rows] = [family.items.length, unexplained.map(({ row }) => row)];
  return [{ type: 'went-back', counter: type, family, step, cases, among, rows, isFailure: true }];
}

function counterOf({ fields, step }: WorkLayout): Counter | undefined {
  const numbers = fields.filter((field) => field.isNumber && !means(field, 'unrelated', 'gauge'));
  const version = numbers.find((field) => means(field, 'version') && !means(field, 'other'));
  if (version !== undefined) return { type: 'version', field: version };
  const former = numbers.find((field) => means(field, 'former'));
  const after = numbers.find((field) => means(field, 'latter'));
  if (former !== undefined && after !== undefined) return { type: 'former', field: former, after };
  const progress = numbers.find(
    (field) =>
      field.noun === 'progress' ||
      ((means(field, 'percent') || field.unit === '%') &&
        (means(field, 'progress') || does(step, 'advance'))),
  );
  return progress && { type: 'progress', field: progress };
}

/**
 * Whether the counter in a row belongs to this id. With several ids in the row, it belongs to the first that
 * names an object or a record, or else to the very first.
 */
function isOwner(lines: Lines, { field, rows }: WorkItem, row: number): boolean {
  const { table } = lines.run;
  const { ids } = lines.layoutOf(row);
  if (ids.length === 1) return true;
  const subject = ids.find((id) => means(id, 'object', 'record')) ?? ids[0];
  return table.valueAt(row, subject?.position ?? 0) === table.valueAt(rows[0] ?? 0, field.position);
}

/** What a row says was written. It is the same where a second node stores the same change. */
function contentOf(lines: Lines, row: number): string {
  const { fields, wording } = lines.layoutOf(row);
  const stated = fields.filter(
    (field) => field.label !== '' && !means(field, 'worker', 'unrelated', 'context'),
  );
  const { message } = lines.run.access.reader.event(row);
  return `${wording} ${message} ${stated.map(({ position }) => lines.run.table.valueAt(row, position))}`;
}

function undoingRows({ run }: Lines): Int32Array {
  const kinds = run.kinds.filter(({ kind, errorScore }) => {
    const actions = actionsIn(kind.template);
    return errorScore >= ERROR || actions.has('reset') || actions.has('reject');
  });
  return mergeRows(
    run.table,
    kinds.map(({ rows }) => rows),
  );
}
