/**
 * Interprets log lines for the checks of work: which step a line is, such as `task claimed`, and which of its
 * values are ids. One line is read for each variant, which is the records of a form that report the same
 * outcome. A form is the records that differ only in their values, and a kind groups similar forms.
 */

import { memoize } from '#common/collections';
import { COMPLAINT } from '../../run/error-score.ts';
import type { KindLog, Run } from '../../run/run.ts';
import { fieldsOf, prefixOf, textAt, type WorkField } from './fields.ts';
import { type Action, actionsIn, type Meaning, means, readName } from './vocabulary.ts';

/** The lines of one template that state the same actions. */
export interface WorkStep {
  readonly actions: ReadonlySet<Action>;
  /**
   * Whether the step is a warning or an error, or says that something failed, was refused or is tried again.
   */
  readonly isSetback: boolean;
}

/** What all rows of a variant of a form have in common. */
export interface WorkLayout {
  readonly fields: readonly WorkField[];
  /** The fields that identify a piece of work or an object. */
  readonly ids: readonly WorkField[];
  /** The message without its variable words. */
  readonly wording: string;
  readonly step: WorkStep;
}

/** Reading a form takes about 100 µs. */
const MAX_FORMS = 2_000;
const MAX_WORDING_CHARS = 300;
const SETBACKS: readonly Action[] = ['fail', 'reject', 'retry', 'expire', 'reset'];

export class Lines {
  readonly run: Run;
  /** By the id of the variant. */
  readonly layouts: (WorkLayout | undefined)[];
  /**
   * The number of records left unread because of `MAX_FORMS`. The kinds with the fewest records per form are
   * left out first.
   */
  unread = 0;
  readonly #steps = new Map<string, WorkStep>();
  readonly #texts = new Map<number, string>();
  readonly #nameOf = memoize(readName);
  readonly #actionsIn = memoize(actionsIn);

  private constructor(run: Run) {
    this.run = run;
    this.layouts = new Array(run.rowsByVariant.length).fill(undefined);
  }

  /** Reads one line of each form. A kind is read whole or not at all, so that the counts of a step are exact. */
  static async read(run: Run): Promise<Lines> {
    const lines = new Lines(run);
    const firstRows = run.rowsByVariant.flatMap((rows) => rows[0] ?? []);
    const withValues = firstRows.filter((row) => run.table.formOf(row).slots.length > 0);
    const byKind = [...Map.groupBy(withValues, run.kindOf)].sort(
      ([a, formsOfA], [b, formsOfB]) => b.rows.length / formsOfB.length - a.rows.length / formsOfA.length,
    );
    const chosen: number[] = [];
    for (const [log, rows] of byKind) {
      if (chosen.length + rows.length <= MAX_FORMS) chosen.push(...rows);
      else lines.unread += log.rows.length;
    }
    await run.access.forEach(
      chosen.sort((a, b) => a - b),
      (row) => lines.#learn(row),
    );
    return lines;
  }

  /** @throws RangeError if the row's form was not read */
  layoutOf(row: number): WorkLayout {
    const layout = this.layouts[this.run.variant[row] ?? -1];
    if (layout === undefined) throw new RangeError('the form of this row was not read');
    return layout;
  }

  /** The values of a row that have one of some meanings, as a key. */
  keyOf(row: number, ...anyOf: Meaning[]): string {
    const fields = this.layoutOf(row).fields.filter((field) => means(field, ...anyOf));
    return fields.map(({ position }) => this.run.table.valueAt(row, position)).join();
  }

  /** The text of a value that recurs, such as the name of a worker. Not masked. */
  textOf(row: number, { position, isNumber, noun }: WorkField): string {
    const value = this.run.table.valueAt(row, position);
    if (isNumber) return `${noun} ${value}`;
    const text = this.#texts.getOrInsertComputed(value, () => textAt(this.run, row, position));
    return text;
  }

  #learn(row: number): void {
    const { message, members } = this.run.table.formOf(row);
    const fields = fieldsOf(this.run, this.run.access.sampleOf(row), this.#nameOf);
    const isEvent = (name: string): boolean =>
      means(this.#nameOf(name), 'event') && !means(this.#nameOf(name), 'id', 'former');
    const stated = [...(members ?? [])].flatMap(([name, value]) => (isEvent(name) && value) || []);
    const wording = withoutValues(members ? stated.join(' ') : message);
    const step = this.#step(this.run.kindOf(row), wording);
    this.layouts[this.run.variant[row] ?? 0] = { fields, ids: fields.filter(isId), wording, step };
  }

  /** A template may cover `Task claimed` and `Task completed`, so the actions tell its steps apart. */
  #step({ kind, errorScore }: KindLog, wording: string): WorkStep {
    const actions = this.#actionsIn(wording);
    const isSetback = errorScore >= COMPLAINT || SETBACKS.some((action) => actions.has(action));
    const key = `${isSetback} ${[...actions].sort()} ${kind.template}`;
    const step = this.#steps.getOrInsertComputed(key, () => ({ actions, isSetback }));
    return step;
  }
}

/** Whether a step states any of some actions, and not that they are still to come. */
export function does({ actions }: WorkStep, ...anyOf: Action[]): boolean {
  return !actions.has('negate') && anyOf.some((action) => actions.has(action));
}

function withoutValues(message: string): string {
  return message
    .slice(0, MAX_WORDING_CHARS)
    .split(/[^\w.-]+/)
    .filter((word) => !/\d/.test(word))
    .join(' ');
}

function isId(field: WorkField): boolean {
  const { isNumber, isKeyed, sample, unit, noun } = field;
  if (means(field, 'worker', 'unrelated', 'hash', 'lease', 'context')) return false;
  if (isNumber)
    return /^\d+$/.test(sample) && unit !== '%' && noun !== '' && means(field, 'id', 'task', 'record');
  if (isKeyed && means(field, 'event') && !means(field, 'id')) return false;
  return means(field, 'id', 'task', 'object', 'record') || (!isKeyed && /^[A-Z]/.test(prefixOf(sample)));
}
