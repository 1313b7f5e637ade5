/**
 * Splits the rows of each form by the values that decide what they report, such as `failed=0` and
 * `failed=450`. The values are taken from the table, and a record is parsed only for a combination that has
 * not been seen. A form is the records that differ only in their values, and a slot is the place of one
 * value. An outcome is a value that reports success or failure. A signal is what a phrase of the catalog
 * states.
 */

import type { Signal } from '#catalog/patterns/names';
import { quotedDataStart } from '#catalog/signals/exclusions';
import { type Outcome, readOutcomes } from '#catalog/signals/outcomes';
import { type Rows, splitRows } from '#common/time-order';
import { isProblem, type LogEvent } from '#formats/logs/event';
import { flattenFields } from '#formats/logs/fields/attributes';
import { ownLine } from '#formats/logs/fields/record-values';
import { holdsLevel } from '#formats/logs/parsers/json/content';
import { isWire } from '#formats/logs/parsers/wire';
import { errorLine } from '#formats/logs/stack-trace';
import { Hash, HashMap } from '#telemetry/table/hashing';
import { formatPair, recordBody } from '#telemetry/table/record-body';
import { FEW_FORMS } from '#telemetry/table/shared-messages';
import type { TableAccess } from '#telemetry/table/table-access';
import { readSignals } from './form-signals.ts';
import { KnownMessages } from './known-messages.ts';

/** The records of a form whose values are judged alike. All but `rows` is read from the first of them. */
export interface Variant {
  readonly rows: Rows;
  readonly signals: readonly Signal[];
  readonly outcomes: readonly PlacedOutcome[];
  /** Without the input that it echoes. Not masked. */
  readonly message: string;
  /** The output of a crash has no header, so it is part of the record before it, whatever that one's level. */
  readonly endsInError: boolean;
}

export interface PlacedOutcome extends Outcome {
  /** The form's slots that may hold the value. Undefined if it is not in the table, and empty if it is a fixed word. */
  readonly positions: readonly number[] | undefined;
}

export interface SplitForms {
  /** The id of each row's variant. That of a form's first row is the id of the form. */
  readonly column: Uint32Array;
  /** By their id. A form without rows has none. */
  readonly variants: readonly (Variant | undefined)[];
}

/** A slot whose value decides the variant, and how its values are classed. */
interface Decider {
  readonly position: number;
  readonly by: Outcome['type'] | 'duration';
}

/** What the first record of a variant says. Records with the same key belong to it. */
interface Reading extends Omit<Variant, 'rows'> {
  readonly key: string;
  /** Whether a duration decides one of its signals. */
  readonly isTimed: boolean;
  /** Undefined if each record must be parsed. */
  readonly deciders: readonly Decider[] | undefined;
}

/** A value with more variety than this has an id in it, or is a measure. All further ones are judged as one. */
const MAX_VALUES = { code: 16, word: 64, detail: 64 } as const;
/** Further combinations of a form's values are taken to be like the last. */
const MAX_COMBINATIONS = 256;
const MAX_TEXTS = 10_000;
const MAX_TEXT_CHARS = 2_000;
const MAX_FURTHER_LINES = 40;

/** @throws the reason of the signal when aborted */
export async function splitForms(access: TableAccess, rowsByForm: readonly Rows[]): Promise<SplitForms> {
  const { table } = access.loaded;
  // If the time runs out before a form is read, its level and its message still count.
  const variants = rowsByForm.map((rows, id): Variant | undefined => {
    const message = table.forms[id]?.message ?? '';
    return rows.length === 0 ? undefined : { rows, signals: [], outcomes: [], message, endsInError: false };
  });
  let column = table.form;
  const readings = new Map<number, Reading>();
  const known = table.forms.length > FEW_FORMS ? new KnownMessages() : undefined;
  // In the order of the files, so that each part of them is read once.
  const firstRows = rowsByForm.flatMap((formRows) => formRows[0] ?? []).sort((a, b) => a - b);
  await access.forEach(firstRows, (row) => {
    const { id, isScanned, isWorded } = table.formOf(row);
    const rows = rowsByForm[id] ?? new Int32Array();
    const sample = isScanned && !isWorded ? access.sampleOf(row) : row;
    const usual = read(access, sample, rows.length > 1, known);
    // Any record speaks for an ordinary form in which no value decides.
    const isAlike = sample === row || (usual.outcomes.length === 0 && !usual.isTimed);
    const first = isAlike ? usual : read(access, row, rows.length > 1);
    variants[id] = { ...first, rows };
    if (rows.length > 1 && first.deciders?.length !== 0) readings.set(id, first);
  });
  for (const [id, first] of readings) {
    const rows = rowsByForm[id] ?? new Int32Array();
    const parts = new Parts(access, first);
    const indexes = new Int32Array(rows.length);
    await access.forEach({ first: 0, end: rows.length }, (i) => {
      indexes[i] = parts.indexOf(rows[i] ?? 0);
    });
    if (parts.readings.length === 1) continue;
    if (column === table.form) column = table.form.slice(0, table.rows);
    for (const [i, row] of rows.entries()) column[row] = indexes[i] ?? 0;
    const lists = splitRows(rows, column, Int32Array.from(parts.readings.keys()), parts.readings.length);
    for (const [index, reading] of parts.readings.entries()) {
      const [variantRows = rows, variant] = [lists[index], index === 0 ? id : variants.length];
      variants[variant] = { ...reading, rows: variantRows };
      for (const row of variantRows) column[row] = variant;
    }
  }
  return { column, variants };
}

/** The variants of one form while they are found. It is given the rows in their order. */
class Parts {
  readonly readings: Reading[];
  readonly #access: TableAccess;
  readonly #deciders: readonly { position: number; classOf(value: number): number }[] | undefined;
  readonly #byKey = new Map<string, number>();
  readonly #byText = new Map<string, number>();
  readonly #byValues = new HashMap<number>();
  readonly #hash = new Hash();
  #last: number | undefined;

  constructor(access: TableAccess, first: Reading) {
    this.readings = [first];
    this.#access = access;
    this.#deciders = first.deciders?.map(({ position, by }) => ({ position, classOf: classifier(by) }));
    this.#byKey.set(first.key, 0);
  }

  /** The index of a row's variant in `readings`. */
  indexOf(row: number): number {
    if (this.#deciders === undefined) return this.#indexByText(row);
    const { table } = this.#access.loaded;
    const hash = this.#hash.start(0);
    for (const { position, classOf } of this.#deciders) hash.addNumber(classOf(table.valueAt(row, position)));
    const known = this.#byValues.get(hash);
    if (known !== undefined) return known;
    if (this.#byValues.size >= MAX_COMBINATIONS) return this.#last ?? 0;
    this.#last = this.#last === undefined ? 0 : this.#parse(row);
    return this.#byValues.add(hash, this.#last);
  }

  /** Records with the same outcomes share a variant, unless a duration decides their signals. */
  #indexByText(row: number): number {
    if (this.readings[0]?.isTimed) return this.#parse(row);
    const key = outcomesOf(this.#access, row)
      .map(({ text }) => text)
      .join('\n');
    const index = this.#byText.get(key) ?? this.#parse(row);
    if (this.#byText.size < MAX_TEXTS) this.#byText.set(key, index);
    return index;
  }

  #parse(row: number): number {
    const reading = read(this.#access, row, true);
    const index = this.#byKey.getOrInsertComputed(reading.key, () => this.readings.push(reading) - 1);
    return index;
  }
}

/** Returns a function that gives the same number for the values of a slot that are judged alike. */
function classifier(by: Decider['by']): (value: number) => number {
  if (by === 'count') return Math.sign;
  // The least duration of a signal is a power of ten, and so is the ratio of any two units below a minute.
  if (by === 'duration') return (value) => Math.floor(Math.log10(value));
  const seen = new Set([0]);
  return (value) => {
    if (seen.size <= MAX_VALUES[by]) seen.add(value);
    return seen.has(value) ? value : -1;
  };
}

/** @param hasOthers whether the row's form has other rows, so that it matters where its values are */
function read(access: TableAccess, row: number, hasOthers: boolean, known?: KnownMessages): Reading {
  const form = access.loaded.table.formOf(row);
  const event = access.reader.event(row);
  const stated = form.isOverflow
    ? undefined
    : (known?.statedBy(form, event, () => outcomesOf(access, row)) ?? {
        ...readSignals(event),
        outcomes: outcomesOf(access, row),
      });
  const { signals = [], timedPhrases = [], outcomes: found = [] } = stated ?? {};
  const place = hasOthers && found.length + timedPhrases.length > 0 ? placer(access, row) : () => [];
  const outcomes = found.map((outcome) => ({ ...outcome, positions: place(outcome.text, outcome) }));
  const places = [
    ...outcomes.map(({ type, positions }) => ({ positions, by: type })),
    ...timedPhrases.map((phrase) => ({ positions: place(phrase), by: 'duration' }) as const),
  ];
  const keyOf = ({ type, weight, text, positions }: PlacedOutcome): string =>
    type === 'code' || (type === 'word' && weight > 0) || (type === 'count' && !positions)
      ? text
      : `~${weight}`;
  return {
    signals,
    outcomes,
    message: form.isOverflow ? '' : withoutEcho(form.members ? form.message : event.message, event),
    endsInError: form.exception !== undefined && !isProblem(form.level) && Boolean(errorLine(event)),
    key: [...outcomes.map(keyOf), ...signals].join('\n'),
    isTimed: timedPhrases.length > 0,
    deciders: places.every(({ positions }) => positions)
      ? places.flatMap(({ positions = [], by }) => positions.map((position) => ({ position, by })))
      : undefined,
  };
}

/** The outcomes in a record's message, attributes and further lines, and in the other columns of its row in a table. */
export function outcomesOf(access: TableAccess, row: number): Outcome[] {
  const event = access.reader.event(row);
  if (isWire(event)) return [];
  const texts = [withoutEcho(recordBody(event), event), ...textsBesideLine(access, row)];
  return readOutcomes(texts.join('\n').slice(0, MAX_TEXT_CHARS));
}

/** The parts of a record whose values are not in the table. Those of a warning or an error are not worth a parse. */
function textsBesideLine({ reader, loaded }: TableAccess, row: number): string[] {
  const event = reader.event(row);
  if (isProblem(event.level) || quotedDataStart(ownLine(event)) >= 0) return [];
  const columns = loaded.table.fileOf(row).pipeline.header ? flattenFields(event.envelope) : [];
  return [
    ...columns.flatMap(({ name, value }) => (holdsLevel(value) ? [] : formatPair([name, String(value)]))),
    ...((event.own ?? event).rest ?? []).slice(0, MAX_FURTHER_LINES),
  ];
}

/** The start of a text of a record, without the statement or the command that its line ends with. */
function withoutEcho(text: string, event: LogEvent): string {
  const line = ownLine(event);
  const echoStart = quotedDataStart(line);
  const end = echoStart < 0 ? text.length : text.length - (line.length - echoStart);
  return text.slice(0, Math.min(MAX_TEXT_CHARS, Math.max(0, end)));
}

/** Returns a function that finds the slots of a row that may hold a text. Equal values cannot always be told apart. */
function placer(access: TableAccess, row: number): (text: string, outcome?: Outcome) => number[] | undefined {
  const { table, scanner } = access.loaded;
  const { slots } = table.formOf(row);
  const beside = textsBesideLine(access, row);
  access.scanAgain(row);
  const line = scanner.lineWith([], String);
  const written = slots.map(({ index, member }, position) => ({
    position,
    member,
    text: scanner.textOf(index),
    before: scanner.bytes.toString('latin1', 0, scanner.starts[index]),
  }));
  return (text, outcome) => {
    const name = outcome?.name ?? text;
    const ofMember = written.filter(({ member }) => member === name);
    if (ofMember.length > 0) return ofMember.map(({ position }) => position);
    if (!line.includes(name) && beside.some((other) => other.includes(name))) return undefined;
    const words = text.split(/[^\w.]+/);
    const equal = written.filter((slot) => slot.text === text || words.includes(slot.text));
    const keyed = equal.filter(({ before }) => before.endsWith(`${name}=`));
    return (keyed.length > 0 ? keyed : equal).map(({ position }) => position);
  };
}
