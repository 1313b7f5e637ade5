import {
  compareExcerpts,
  type Excerpt,
  excerptOf,
  makeExcerpt,
  type RecordRef,
  toContrasts,
} from '../excerpt.ts';
import type { SameBeforeFact } from '../fact.ts';
import type { Column } from './column.ts';
import { hashId } from './id-set.ts';
import type { Value } from './values.ts';

/** The column indexes of an update: its key (-1 for none), the old value and the new value. */
export interface ChainColumns {
  key: number;
  before: number;
  after: number;
  /** For a running count, the id of the counted item. Undefined for updates that log both values. */
  item?: number;
}

const MAX_NUMBERS = 6;
/** The number of updates that must start from the previous update's result. */
const MIN_LINKS = 6;
const MIN_SHARE = 0.85;

/** Finds two numeric columns where, per key, one mostly equals the other's value in the previous record. */
export function findChain(
  columns: readonly Column[],
  rows: readonly (readonly Value[])[],
): ChainColumns | undefined {
  const numbers: number[] = [];
  const keys = [-1];
  for (let i = 0; i < columns.length; i++) {
    const column = columns[i];
    if (column?.role === 'key') keys.push(i);
    else if ((column?.role === 'number' || column?.role === 'sequence') && numbers.length < MAX_NUMBERS)
      numbers.push(i);
  }
  let best: ChainColumns | undefined;
  let bestLinks = MIN_LINKS - 1;
  for (const before of numbers) {
    for (const after of numbers) {
      if (before === after || areSiblingCounters(columns[before], columns[after])) continue;
      for (const key of keys) {
        const links = countLinks(rows, { key, before, after });
        if (links > bestLinks) {
          best = { key, before, after };
          bestLinks = links;
        }
      }
    }
  }
  return best;
}

/** Whether two names differ only in a number, as the entries of a vector clock do: `seen.node1`, `seen.node2`. */
function areSiblingCounters(a: Column | undefined, b: Column | undefined): boolean {
  const [one = '', other] = [a, b].map((column) => column?.name.replace(/\d/g, ''));
  return one === other && /[a-z]/i.test(one);
}

/**
 * Counts the updates that start from the previous result. Returns 0 if too many do not, or if the values hardly
 * change.
 */
function countLinks(rows: readonly (readonly Value[])[], chain: ChainColumns): number {
  const lastAfter = new Map<Value, number>();
  const distinct = new Set<number>();
  let links = 0;
  let steps = 0;
  let changes = 0;
  let updates = 0;
  for (const row of rows) {
    const before = row[chain.before];
    const after = row[chain.after];
    const key = chain.key < 0 ? '' : row[chain.key];
    if (typeof before !== 'number' || typeof after !== 'number' || key === undefined) continue;
    updates++;
    if (before !== after) changes++;
    distinct.add(before);
    const last = lastAfter.get(key);
    if (last !== undefined) {
      steps++;
      if (last === before) links++;
    }
    lastAfter.set(key, after);
  }
  if (changes < updates * 0.8 || distinct.size < 3 || links < steps * MIN_SHARE) return 0;
  return links;
}

/** The number of records that must increment the count by one. */
const MIN_COUNTED = 12;
const MIN_COUNTED_SHARE = 0.95;

/** Finds a number that increases by one, overall or per key, with each item that the records name. */
export function findCount(
  columns: readonly Column[],
  rows: readonly (readonly Value[])[],
): ChainColumns | undefined {
  const item = columns.findIndex(({ role }) => role === 'id');
  if (item < 0) return undefined;
  const keys = [-1, ...columns.flatMap(({ role }, i) => (role === 'key' ? i : []))];
  for (const [after, { role }] of columns.entries()) {
    if (role !== 'number' && role !== 'sequence') continue;
    for (const key of keys) if (incrementsByOne(rows, key, after)) return { key, before: after, after, item };
  }
  return undefined;
}

function incrementsByOne(rows: readonly (readonly Value[])[], key: number, column: number): boolean {
  const last = new Map<Value, number>();
  let steps = 0;
  let ones = 0;
  for (const row of rows) {
    const value = row[column];
    const of = key < 0 ? '' : row[key];
    if (typeof value !== 'number') continue;
    const before = last.get(of);
    if (before !== undefined) steps++;
    if (before !== undefined && value === before + 1) ones++;
    last.set(of, value);
  }
  return ones >= MIN_COUNTED && ones >= steps * MIN_COUNTED_SHARE;
}

/** The recent updates of one key. */
interface KeyHistory {
  /** The old values of the recent updates, newest last. */
  befores: number[];
  after: number;
  line: number;
  timeMs: number | undefined;
  raw: string;
}

const MAX_KEYS = 512;
const HISTORY_LENGTH = 6;
const MAX_EXCERPTS = 4;

/**
 * Tracks updates that each start from the previous result (`before` → `after` for one key). If two start from the
 * same value, one overwrites the other and is lost.
 */
export class ValueChain {
  readonly keyField: string;
  readonly beforeField: string;
  readonly afterField: string;
  conflicts = 0;
  /** The number of updates that started from the previous result. */
  unbroken = 0;
  firstMs = Number.POSITIVE_INFINITY;
  lastMs = Number.NEGATIVE_INFINITY;
  excerpts: Excerpt[] = [];
  /** Consecutive updates that started from the same value. */
  pairs: [Excerpt, Excerpt][] = [];
  readonly #histories = new Map<string | number, KeyHistory>();

  constructor(keyField: string, beforeField: string, afterField: string) {
    this.keyField = keyField;
    this.beforeField = beforeField;
    this.afterField = afterField;
  }

  add(key: string | number, before: number, after: number, event: RecordRef, file: string): void {
    if (before === after) return;
    const history = this.#histories.get(key);
    if (history === undefined) {
      if (this.#histories.size < MAX_KEYS) {
        this.#histories.set(key, {
          befores: [before],
          after,
          line: event.line,
          timeMs: event.timeMs,
          raw: event.raw,
        });
      }
      return;
    }
    if (before === history.after) this.unbroken++;
    else if (history.befores.includes(before)) this.#addConflict(history, before, event, file);
    history.befores.push(before);
    if (history.befores.length > HISTORY_LENGTH) history.befores.shift();
    history.after = after;
    history.line = event.line;
    history.timeMs = event.timeMs;
    history.raw = event.raw;
  }

  /** Whether conflicts can be distinguished from the normal behavior of these values. */
  isReliable(): boolean {
    return true;
  }

  /** Counts a conflict that a single record shows. */
  protected note(event: RecordRef, file: string): void {
    this.conflicts++;
    this.#extendTo(event.timeMs);
    if (this.excerpts.length < 2 * MAX_EXCERPTS) this.excerpts.push(excerptOf(file, event));
  }

  merge(other: ValueChain): void {
    this.conflicts += other.conflicts;
    this.unbroken += other.unbroken;
    this.firstMs = Math.min(this.firstMs, other.firstMs);
    this.lastMs = Math.max(this.lastMs, other.lastMs);
    this.excerpts = [...this.excerpts, ...other.excerpts].sort(compareExcerpts).slice(0, 2 * MAX_EXCERPTS);
    this.pairs = [...this.pairs, ...other.pairs]
      .sort(([a], [b]) => compareExcerpts(a, b))
      .slice(0, MAX_EXCERPTS);
  }

  #extendTo(timeMs: number | undefined): void {
    this.firstMs = Math.min(this.firstMs, timeMs ?? this.firstMs);
    this.lastMs = Math.max(this.lastMs, timeMs ?? this.lastMs);
  }

  #addConflict(history: KeyHistory, before: number, event: RecordRef, file: string): void {
    this.conflicts++;
    this.#extendTo(history.timeMs);
    this.#extendTo(event.timeMs);
    if (this.excerpts.length >= 2 * MAX_EXCERPTS) return;
    const earlier = makeExcerpt(file, history.line, history.timeMs, history.raw);
    if (this.excerpts.at(-1)?.line !== earlier.line) this.excerpts.push(earlier);
    const later = excerptOf(file, event);
    this.excerpts.push(later);
    if (history.befores.at(-1) === before) this.pairs.push([earlier, later]);
  }
}

/** Adds a record's update to its template's chain, if the record has all the values. */
export function addUpdate(
  updates: ValueChain,
  chain: ChainColumns,
  values: readonly Value[],
  event: RecordRef,
  file: string,
): void {
  const key = chain.key < 0 ? '' : values[chain.key];
  const item = chain.item === undefined ? undefined : values[chain.item];
  if (chain.item !== undefined && item === undefined) return;
  const before = item === undefined ? values[chain.before] : hashId(item);
  const after = values[chain.after];
  if (key === undefined || typeof before !== 'number' || typeof after !== 'number') return;
  updates.add(key, before, after, event, file);
}

/** A count's last value and the item that it counted. */
interface LastCount {
  count: number;
  item: number;
}

const MAX_COUNTERS = 512;
/** The number of regular increments required before the first conflict and after the last. */
const MIN_STEPS_BEFORE = 20;
const MIN_STEPS_AFTER = 10;
/** A value that falls repeatedly is a gauge. One fall is allowed for a restart. */
const MAX_FALLS = 1;

/**
 * Tracks a count that increases by one with each item (`parcel p-7 received, 41 in stock`). If two consecutive
 * items leave the same count, both started from the same value and one update is lost. Distinct counts and capped
 * counts also stall, but do not resume their regular increments afterward.
 */
export class RunningCount extends ValueChain {
  readonly #last = new Map<string | number, LastCount>();
  #before = 0;
  #after = 0;
  #falls = 0;

  /** `item` is the hash of the counted item's id. */
  override add(key: string | number, item: number, count: number, event: RecordRef, file: string): void {
    const last = this.#last.get(key);
    if (last === undefined && this.#last.size >= MAX_COUNTERS) return;
    this.#last.set(key, { count, item });
    if (last === undefined || item === last.item) return;
    if (count === last.count + 1) {
      this.unbroken++;
      if (this.conflicts === 0) this.#before++;
      this.#after++;
    } else if (count < last.count) this.#falls++;
    else if (count === last.count) {
      this.note(event, file);
      this.#after = 0;
    }
  }

  override merge(other: ValueChain): void {
    // The order of the chunks is unknown, so each must be reliable on its own.
    const areReliable = [this, other].every((part) => part.conflicts === 0 || part.isReliable());
    super.merge(other);
    if (!areReliable) this.#falls = Number.POSITIVE_INFINITY;
    this.#before = Math.max(this.#before, MIN_STEPS_BEFORE);
    this.#after = Math.max(this.#after, MIN_STEPS_AFTER);
  }

  override isReliable(): boolean {
    return this.#before >= MIN_STEPS_BEFORE && this.#after >= MIN_STEPS_AFTER && this.#falls <= MAX_FALLS;
  }
}

const MIN_CONFLICTS = 2;
const MIN_UNBROKEN = 30;

/** Reports updates that overwrote each other. Records without timestamps are placed at `untimedMs`. */
export function findLostUpdates(
  stream: string,
  templateId: number,
  chain: ValueChain | undefined,
  untimedMs: number,
): SameBeforeFact[] {
  if (chain === undefined || chain.conflicts < MIN_CONFLICTS || !chain.isReliable()) return [];
  if (chain.unbroken < 2 * chain.conflicts && chain.unbroken < MIN_UNBROKEN) return [];
  const isTimed = chain.firstMs <= chain.lastMs;
  return [
    {
      kind: 'same-before',
      stream,
      templateId,
      startMs: isTimed ? chain.firstMs : untimedMs,
      endMs: isTimed ? chain.lastMs : untimedMs,
      excerpts: chain.excerpts.slice(0, 8),
      contrasts: toContrasts(
        chain.pairs.map(([a, b]) => [
          { excerpt: a, stream },
          { excerpt: b, stream },
        ]),
      ),
      keyField: chain.keyField,
      beforeField: chain.beforeField,
      afterField: chain.afterField,
      conflicts: chain.conflicts,
    },
  ];
}
