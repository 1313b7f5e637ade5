/**
 * Holds the records of all ids as numbers, and chooses the ids whose steps are compared. Ids with the same kinds of
 * records form a class. All ids are counted, but large classes are sampled.
 */

import { groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { detach } from '../../../common/shorten.ts';
import type { Level } from '../../../logs/event.ts';
import { parseAt, type RecordLocation, type RecordSource } from '../../../logs/lazy-event.ts';
import type { Statement } from '../statements/statement.ts';
import { copyRecord, type KeptRecord } from './kept-record.ts';
import { fairLevel } from './record-budget.ts';

/** The template, level, events and stage of a record, without its ids. Records equal in these share one object. */
export interface RecordKind {
  /** A hash of the other fields. Its sum over an id's records identifies the id's class, in any order. */
  readonly hash: number;
  readonly templateId: number;
  readonly level: Level | undefined;
  readonly events: Statement['events'];
  /** The values that may name a stage of the work, such as a queue. */
  readonly parts: ReadonlyMap<string, string>;
}

/** The fields that many id records share, stored once for all their rows. */
export interface Origin {
  readonly form: string;
  readonly kind: RecordKind;
  /** The name of the id in the records. */
  readonly idName: string;
  readonly stream: string;
  /** The worker or logger that they name. */
  readonly writer: string | undefined;
  readonly file: string;
  /** The indexed file, or else the record itself. */
  readonly source: RecordSource | KeptRecord;
}

/** The records of a chosen id. */
export interface ChosenId {
  readonly id: string;
  readonly records: readonly IdRecord[];
  /** The number of ids that it stands for. */
  readonly weight: number;
}

/** The chosen ids have about this many records in all. */
const MAX_CHOSEN_RECORDS = 150_000;
/** At least this many are chosen of the ids with the same form and first template. */
const MIN_CHOSEN = 500;
/** Rare classes enlarge the sample by at most this share, which is too small to change what counts as usual. */
const RARE_SHARE = 0.04;

/** The offsets of the columns in a row, and their number. */
const [ID, ORIGIN, TIME, LINE, START, END, ROW_SIZE] = [0, 1, 2, 3, 4, 5, 6];
const CHUNK_ROWS = 8192;

/** Ids whose records are of the same kinds, in the order in which they began. */
type IdClass = number[];

export class IdTable {
  /** The number of each id, by form. */
  readonly #numbers = new Map<string, Map<string, number>>();
  readonly #origins: Origin[] = [];
  readonly #chunks: Float64Array[] = [];
  #rows = 0;
  #ids = 0;

  /** Registers an origin, and returns the number to pass to `add`. */
  addOrigin(origin: Origin): number {
    if (!this.#numbers.has(origin.form)) this.#numbers.set(origin.form, new Map());
    return this.#origins.push(origin) - 1;
  }

  add(id: string, origin: number, place: Partial<Omit<RecordLocation, 'source'>>): void {
    const numbers = this.#numbers.get(this.#origins[origin]?.form ?? '');
    let number = numbers?.get(id);
    if (number === undefined) {
      number = this.#ids++;
      numbers?.set(detach(id), number);
    }
    const at = (this.#rows++ % CHUNK_ROWS) * ROW_SIZE;
    const chunk = (at > 0 && this.#chunks.at(-1)) || new Float64Array(CHUNK_ROWS * ROW_SIZE);
    if (at === 0) this.#chunks.push(chunk);
    chunk[at + ID] = number;
    chunk[at + ORIGIN] = origin;
    chunk[at + TIME] = place.timeMs ?? 0;
    chunk[at + LINE] = place.line ?? 0;
    chunk[at + START] = place.start ?? 0;
    chunk[at + END] = place.end ?? 0;
  }

  /** The chosen ids by form: all if their records fit the limit, or else a sample that keeps rare classes whole. */
  choose(maxRecords: number = MAX_CHOSEN_RECORDS): Map<string, ChosenId[]> {
    const weights = new Float32Array(this.#ids).fill(this.#rows > maxRecords ? 0 : 1);
    if (this.#rows > maxRecords)
      for (const classes of this.#classesByOpening()) sample(classes, maxRecords / this.#rows, weights);
    const records = new Map<number, IdRecord[]>();
    this.#forEachRow((id, origin, row, at) => {
      if (weights[id] === 0) return;
      if (!records.has(id)) records.set(id, []);
      records.get(id)?.push(new IdRecord(origin, row, at));
    });
    return new Map(
      [...this.#numbers].map(([form, numbers]) => {
        const chosen: ChosenId[] = [];
        for (const [id, number] of numbers)
          if (weights[number])
            chosen.push({ id, records: records.get(number) ?? [], weight: weights[number] });
        return [form, chosen];
      }),
    );
  }

  /** The classes of ids, grouped by their form and the template of their first record. */
  #classesByOpening(): IdClass[][] {
    const sums = new Int32Array(this.#ids);
    const openings = new Int32Array(this.#ids);
    const firstMs = new Float64Array(this.#ids).fill(Infinity);
    this.#forEachRow((id, { kind }, row, at) => {
      const timeMs = row[at + TIME] ?? 0;
      sums[id] = (sums[id] ?? 0) + kind.hash;
      if (timeMs >= (firstMs[id] ?? 0)) return;
      firstMs[id] = timeMs;
      openings[id] = kind.templateId;
    });
    return [...this.#numbers.values()].flatMap((numbers) => {
      const ids = [...numbers.values()].sort((a, b) => (firstMs[a] ?? 0) - (firstMs[b] ?? 0));
      const alike = [...groupBy(ids, (id) => openings[id]).values()];
      return alike.map((own) => [...groupBy(own, (id) => sums[id]).values()]);
    });
  }

  #forEachRow(visit: (id: number, origin: Origin, row: Float64Array, at: number) => void): void {
    for (const [i, chunk] of this.#chunks.entries()) {
      const end = Math.min(CHUNK_ROWS, this.#rows - i * CHUNK_ROWS) * ROW_SIZE;
      for (let at = 0; at < end; at += ROW_SIZE) {
        const origin = this.#origins[chunk[at + ORIGIN] ?? 0];
        if (origin !== undefined) visit(chunk[at + ID] ?? 0, origin, chunk, at);
      }
    }
  }
}

/** Sets the weights of evenly spaced ids of each class, beginning with its first. */
function sample(classes: readonly IdClass[], leastRate: number, weights: Float32Array): void {
  const sizes = classes.map(({ length }) => length);
  const total = sumBy(sizes, (size) => size);
  const rate = Math.min(1, Math.max(leastRate, MIN_CHOSEN / total));
  const level = fairLevel(sizes, total * rate * RARE_SHARE);
  // Classes whose share of the sample is below one id take turns: their fractions add up until one is chosen.
  let carry = 0;
  for (const ids of classes) {
    const share = Math.max(ids.length * rate, Math.min(ids.length, level));
    const count = share >= 1 ? Math.round(share) : Math.floor(carry + share);
    if (share < 1) carry += share - count;
    for (let i = 0; i < count; i++)
      weights[ids[Math.floor((i * ids.length) / count)] ?? 0] = ids.length / (share < 1 ? share : count);
  }
}

/** A record of one id. An indexed one is parsed only when `record` is read. */
export class IdRecord {
  readonly kind: RecordKind;
  readonly idName: string;
  readonly stream: string;
  readonly writer: string | undefined;
  readonly timeMs: number;
  readonly file: string;
  readonly line: number;
  readonly #source: Origin['source'];
  readonly #start: number;
  readonly #end: number;

  constructor(origin: Origin, row: Float64Array, at: number) {
    this.kind = origin.kind;
    this.idName = origin.idName;
    this.stream = origin.stream;
    this.writer = origin.writer;
    this.timeMs = row[at + TIME] ?? 0;
    this.file = origin.file;
    this.line = row[at + LINE] ?? 0;
    this.#source = origin.source;
    this.#start = row[at + START] ?? 0;
    this.#end = row[at + END] ?? 0;
  }

  get record(): KeptRecord {
    const source = this.#source;
    if ('event' in source) return source;
    const { line, timeMs, file } = this;
    return copyRecord(parseAt({ source, start: this.#start, end: this.#end, line, timeMs }), file);
  }
}
