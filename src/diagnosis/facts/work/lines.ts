/** What the rows say about work: which step each one is, who took it, and which of its values are ids. */

import { groupBy, memoize } from '../../../common/collections.ts';
import { quoteLine } from '../../../common/safety/quote-line.ts';
import { COMPLAINT } from '../../run/gravity.ts';
import type { KindLog, Run } from '../../run/run.ts';
import { type Field, fieldsOf, prefixOf, textAt } from './fields.ts';
import { type Action, actionsIn, means, readName } from './vocabulary.ts';

/** The lines of one template that state the same actions. */
export interface Step {
  /** Masked. */
  readonly text: string;
  readonly actions: ReadonlySet<Action>;
  /** Whether it is a complaint, or says that something failed, was refused or is tried again. */
  readonly isSetback: boolean;
}

/** What all rows of a form have in common. */
export interface Layout {
  readonly fields: readonly Field[];
  /** The fields that identify a piece of work or an object. */
  readonly ids: readonly Field[];
  /** The message without its variable words. */
  readonly wording: string;
  /** The logger, if it is among the fixed words. Not masked. */
  readonly logger: string | undefined;
  readonly step: Step;
  /** A JSON member such as `event`, whose value is part of the step. */
  readonly event: Field | undefined;
}

/** Reading a form takes about 100 µs. The kinds that do not fit are the rarest. */
const MAX_FORMS = 2_000;
const MAX_EVENT_VALUES = 2_000;
const MAX_WORDING_CHARS = 300;
const SETBACKS: readonly Action[] = ['fail', 'reject', 'retry', 'expire', 'reset'];

export class Lines {
  readonly run: Run;
  /** By the id of the form. */
  readonly layouts: (Layout | undefined)[];
  readonly #steps = new Map<string, Step>();
  readonly #eventSteps = new Map<string, Step>();
  readonly #texts = new Map<number, string>();
  readonly #nameOf = memoize(readName);

  private constructor(run: Run) {
    this.run = run;
    this.layouts = new Array(run.table.forms.length).fill(undefined);
  }

  /** Reads one line of each form. A kind is read whole or not at all, so that the counts of a step are exact. */
  static async read(run: Run): Promise<Lines> {
    const lines = new Lines(run);
    const firstRows = run.rowsByForm.flatMap((rows) => rows[0] ?? []);
    const byKind = [...groupBy(firstRows, run.kindOf)].sort(
      ([a, formsOfA], [b, formsOfB]) => b.rows.length / formsOfB.length - a.rows.length / formsOfA.length,
    );
    const chosen: number[] = [];
    for (const [, rows] of byKind) if (chosen.length + rows.length <= MAX_FORMS) chosen.push(...rows);
    await run.access.forEach(
      chosen.sort((a, b) => a - b),
      (row) => lines.#learn(row),
    );
    return lines;
  }

  /** @throws RangeError if the row's form was not read */
  layoutOf(row: number): Layout {
    const layout = this.layouts[this.run.table.form[row] ?? -1];
    if (layout === undefined) throw new RangeError('the form of this row was not read');
    return layout;
  }

  stepOf(row: number): Step {
    const { step, event, wording } = this.layoutOf(row);
    if (event === undefined) return step;
    const { table } = this.run;
    const key = `${table.form[row]} ${table.valueAt(row, event.position)}`;
    const known = this.#eventSteps.get(key);
    if (known !== undefined || this.#eventSteps.size >= MAX_EVENT_VALUES) return known ?? step;
    const value = textAt(this.run, row, event.position);
    const own = this.#step(
      this.run.kindOf(row),
      `${wording} ${value}`,
      quoteLine(` ${event.label}=${value}`),
    );
    this.#eventSteps.set(key, own);
    return own;
  }

  /** The text of a value that recurs, such as the name of a worker. Not masked. */
  textOf(row: number, { position, isNumber, noun }: Field): string {
    const value = this.run.table.valueAt(row, position);
    if (isNumber) return `${noun} ${value}`;
    const text = this.#texts.get(value) ?? textAt(this.run, row, position);
    this.#texts.set(value, text);
    return text;
  }

  #learn(row: number): void {
    const { run } = this;
    const { id, slots, message, members } = run.table.formOf(row);
    if (slots.length === 0) return;
    const fields = fieldsOf(run, row, this.#nameOf);
    const ids = fields.filter(isId);
    const stated = [...(members ?? [])].flatMap(([name, value]) => (this.#isEvent(name) && value) || []);
    const wording = withoutValues(members ? stated.join(' ') : message);
    const isEvent = (field: Field): boolean =>
      run.table.formOf(row).slots[field.position]?.member !== undefined &&
      this.#isEvent(field.label) &&
      /^[a-z_. -]{1,30}$/i.test(field.sample);
    this.layouts[id] = {
      fields,
      ids,
      wording,
      logger: ids.length > 0 ? this.#fixedLogger(row, fields) : undefined,
      step: this.#step(run.kindOf(row), wording, ''),
      event: members || ids.length === 0 ? undefined : fields.find(isEvent),
    };
  }

  #isEvent(label: string): boolean {
    return means(this.#nameOf(label), 'event') && !means(this.#nameOf(label), 'id', 'former');
  }

  #fixedLogger(row: number, fields: readonly Field[]): string | undefined {
    const { component } = this.run.access.reader.event(row);
    return component && !/\d/.test(component) && !fields.some(({ sample }) => sample === component)
      ? component
      : undefined;
  }

  /** A template may cover `Task claimed` and `Task completed`, so the actions tell its steps apart. */
  #step({ kind, gravity }: KindLog, wording: string, suffix: string): Step {
    const actions = actionsIn(wording);
    const text = `${kind.template} ${suffix.trim()}`.trim();
    const isSetback = gravity >= COMPLAINT || SETBACKS.some((action) => actions.has(action));
    const key = `${isSetback} ${[...actions].sort()} ${text}`;
    const step = this.#steps.get(key) ?? { text, actions, isSetback };
    this.#steps.set(key, step);
    return step;
  }
}

/** Whether a step states any of some actions, and not that they are still to come. */
export function does({ actions }: Step, ...anyOf: Action[]): boolean {
  return !actions.has('negate') && anyOf.some((action) => actions.has(action));
}

function withoutValues(message: string): string {
  return message
    .slice(0, MAX_WORDING_CHARS)
    .split(/[^\w.-]+/)
    .filter((word) => !/\d/.test(word))
    .join(' ');
}

function isId(field: Field): boolean {
  const { isNumber, isKeyed, sample, unit, noun } = field;
  if (means(field, 'worker', 'unrelated', 'hash', 'lease', 'context')) return false;
  if (isNumber)
    return /^\d+$/.test(sample) && unit !== '%' && noun !== '' && means(field, 'id', 'task', 'record');
  if (means(field, 'event') && !means(field, 'id') && isKeyed) return false;
  return means(field, 'id', 'task', 'object', 'record') || (!isKeyed && /^[A-Z]{2}/.test(prefixOf(sample)));
}
