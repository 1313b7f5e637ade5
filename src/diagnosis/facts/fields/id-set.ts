import { compareExcerpts, type Excerpt, excerptOf, type RecordRef } from '../excerpt.ts';

/** The occurrences of one id in one template. */
export interface IdEntry {
  count: number;
  firstMs: number;
  /** The time of the second record, or infinity if there is none. */
  againMs: number;
  lastMs: number;
  /** The first record. It is kept for only a sample of the ids. */
  excerpt: FirstRecord | undefined;
}

/** The first record with an id, and the second if there is one. */
type FirstRecord = Excerpt & { again?: Excerpt };

const FIRST_CAPACITY = 16;

/**
 * Ids by hash, in insertion order: an open-addressing hash table over typed arrays. A log can hold millions of ids,
 * and an object for each would take four times the memory and most of the run time.
 */
export class IdTable implements Iterable<[number, IdEntry]> {
  size = 0;
  /** The first records of a sample of the ids. */
  readonly excerpt = new Map<number, FirstRecord>();
  #hashes = new Int32Array(FIRST_CAPACITY);
  #counts = new Int32Array(FIRST_CAPACITY);
  #firstMs = new Float64Array(FIRST_CAPACITY);
  #againMs = new Float64Array(FIRST_CAPACITY);
  #lastMs = new Float64Array(FIRST_CAPACITY);
  /** Indexes into the arrays, plus one. 0 marks a free slot. */
  #slots = new Int32Array(2 * FIRST_CAPACITY);

  /** The index of an id, or -1. */
  indexOf(hash: number): number {
    return (this.#slots[this.#slotOf(hash)] ?? 0) - 1;
  }

  has(hash: number): boolean {
    return this.indexOf(hash) >= 0;
  }

  get(hash: number): IdEntry | undefined {
    const index = this.indexOf(hash);
    return index < 0 ? undefined : this.#entryAt(index);
  }

  /** Adds an id that is not in the table. */
  append(hash: number, firstMs: number): void {
    if (this.size === this.#hashes.length) this.#resize(2 * this.size);
    const index = this.size++;
    this.#hashes[index] = hash;
    this.#counts[index] = 1;
    this.#firstMs[index] = firstMs;
    this.#againMs[index] = Number.POSITIVE_INFINITY;
    this.#lastMs[index] = firstMs;
    this.#slots[this.#slotOf(hash)] = index + 1;
  }

  /** Counts another record for the id at an index. */
  repeat(index: number, timeMs: number): void {
    this.#counts[index] = (this.#counts[index] ?? 0) + 1;
    if (timeMs < (this.#againMs[index] ?? 0)) this.#againMs[index] = timeMs;
    if (timeMs > (this.#lastMs[index] ?? 0)) this.#lastMs[index] = timeMs;
  }

  /** Merges another table's entry for an id. */
  join(hash: number, theirs: IdEntry): void {
    const index = this.indexOf(hash);
    if (index < 0) {
      this.append(hash, theirs.firstMs);
      this.#write(this.size - 1, theirs);
      if (theirs.excerpt !== undefined) this.excerpt.set(hash, theirs.excerpt);
      return;
    }
    const own = this.#entryAt(index);
    if (theirs.firstMs < own.firstMs && theirs.excerpt !== undefined) this.excerpt.set(hash, theirs.excerpt);
    this.#write(index, {
      count: own.count + theirs.count,
      firstMs: Math.min(own.firstMs, theirs.firstMs),
      againMs: Math.min(Math.max(own.firstMs, theirs.firstMs), own.againMs, theirs.againMs),
      lastMs: Math.max(own.lastMs, theirs.lastMs),
    });
  }

  /** Drops the ids whose hash has any of these bits. */
  applyMask(mask: number): void {
    let kept = 0;
    for (let index = 0; index < this.size; index++) {
      const hash = this.#hashes[index] ?? 0;
      if ((hash & mask) !== 0) {
        this.excerpt.delete(hash);
        continue;
      }
      this.#hashes[kept] = hash;
      for (const column of [this.#counts, this.#firstMs, this.#againMs, this.#lastMs])
        column[kept] = column[index] ?? 0;
      kept++;
    }
    this.size = kept;
    this.#fillSlots();
  }

  *keys(): Generator<number> {
    for (let index = 0; index < this.size; index++) yield this.#hashes[index] ?? 0;
  }

  *values(): Generator<IdEntry> {
    for (let index = 0; index < this.size; index++) yield this.#entryAt(index);
  }

  *[Symbol.iterator](): Generator<[number, IdEntry]> {
    for (let index = 0; index < this.size; index++) yield [this.#hashes[index] ?? 0, this.#entryAt(index)];
  }

  #entryAt(index: number): IdEntry {
    return {
      count: this.#counts[index] ?? 0,
      firstMs: this.#firstMs[index] ?? 0,
      againMs: this.#againMs[index] ?? 0,
      lastMs: this.#lastMs[index] ?? 0,
      excerpt: this.excerpt.get(this.#hashes[index] ?? 0),
    };
  }

  #write(index: number, entry: Omit<IdEntry, 'excerpt'>): void {
    this.#counts[index] = entry.count;
    this.#firstMs[index] = entry.firstMs;
    this.#againMs[index] = entry.againMs;
    this.#lastMs[index] = entry.lastMs;
  }

  /** The slot that holds the id, or the free one where it belongs. */
  #slotOf(hash: number): number {
    const slots = this.#slots;
    const last = slots.length - 1;
    // Sampled ids share their low bits, so the high bits of a product choose the slot (Knuth, 6.4).
    for (let slot = (Math.imul(hash, 0x9e3779b1) >>> 12) & last; ; slot = (slot + 1) & last) {
      const index = (slots[slot] ?? 0) - 1;
      if (index < 0 || this.#hashes[index] === hash) return slot;
    }
  }

  #resize(capacity: number): void {
    const grown = <Column extends Int32Array | Float64Array>(column: Column, larger: Column): Column => {
      larger.set(column);
      return larger;
    };
    this.#hashes = grown(this.#hashes, new Int32Array(capacity));
    this.#counts = grown(this.#counts, new Int32Array(capacity));
    this.#firstMs = grown(this.#firstMs, new Float64Array(capacity));
    this.#againMs = grown(this.#againMs, new Float64Array(capacity));
    this.#lastMs = grown(this.#lastMs, new Float64Array(capacity));
    this.#slots = new Int32Array(2 * capacity);
    this.#fillSlots();
  }

  #fillSlots(): void {
    this.#slots.fill(0);
    for (let index = 0; index < this.size; index++)
      this.#slots[this.#slotOf(this.#hashes[index] ?? 0)] = index + 1;
  }
}

const MAX_IDS = 4096;
const MAX_EXCERPTS = 128;
const MAX_REPEATS = 4;

/**
 * The ids in one field of one template. Above 4,096 ids, half are dropped by hash. All streams therefore sample the
 * same ids, and a sampled id keeps all its repeats.
 */
export class IdSet {
  readonly ids = new IdTable();
  /** The first repeats, each preceded by the id's first record if that was kept. */
  again: Excerpt[] = [];
  /** All records with an id, including those not sampled. */
  total = 0;
  /** Ids whose hash has none of these bits are kept, which is one in `mask + 1`. */
  mask = 0;
  /** The number of records that repeat an id alongside another id or sequence value that is new. */
  repeatsWithNewValue = 0;
  /** Set if some records were not searched for ids, so a missing id may just have been skipped. */
  sampled = false;
  #excerptMask = 0;

  /** Adds an id by its hash (see `hashId`). Returns whether it is new, or undefined if it is not tracked. */
  add(hash: number, record: RecordRef, file: string): boolean | undefined {
    this.total++;
    const timeMs = record.timeMs;
    if ((hash & this.mask) !== 0 || timeMs === undefined) return undefined;
    const index = this.ids.indexOf(hash);
    if (index < 0) {
      this.ids.append(hash, timeMs);
      if (((hash >>> 15) & this.#excerptMask) === 0) this.ids.excerpt.set(hash, excerptOf(file, record));
      this.#bound();
      return true;
    }
    this.ids.repeat(index, timeMs);
    const excerpt = this.ids.excerpt.get(hash);
    if (excerpt !== undefined) excerpt.again ??= excerptOf(file, record);
    if (this.again.length >= 2 * MAX_REPEATS) return false;
    if (excerpt !== undefined && !this.again.includes(excerpt)) this.again.push(excerpt);
    this.again.push(excerptOf(file, record));
    return false;
  }

  /** Merges another set for the same template and field. */
  merge(other: IdSet): void {
    this.total += other.total;
    this.repeatsWithNewValue += other.repeatsWithNewValue;
    this.sampled ||= other.sampled;
    this.#applyMask(this.mask | other.mask);
    for (const [hash, entry] of other.ids) if ((hash & this.mask) === 0) this.ids.join(hash, entry);
    this.#bound();
    this.again = [...this.again, ...other.again].sort(compareExcerpts).slice(0, 2 * MAX_REPEATS);
  }

  #bound(): void {
    while (this.ids.size > MAX_IDS) this.#applyMask(this.mask * 2 + 1);
    const { excerpt } = this.ids;
    while (excerpt.size > MAX_EXCERPTS) {
      this.#excerptMask = this.#excerptMask * 2 + 1;
      for (const hash of excerpt.keys()) if (((hash >>> 15) & this.#excerptMask) !== 0) excerpt.delete(hash);
    }
  }

  #applyMask(mask: number): void {
    if (mask === this.mask) return;
    this.mask = mask;
    this.ids.applyMask(mask);
  }
}

/** The stored first records of some ids, in time order. */
export function excerptsOfIds(entries: readonly IdEntry[], limit: number): Excerpt[] {
  const excerpt: Excerpt[] = [];
  for (const entry of entries) if (entry.excerpt !== undefined) excerpt.push(entry.excerpt);
  return excerpt.sort(compareExcerpts).slice(0, limit);
}

/** A 31-bit hash of an id: FNV-1a with a finalizer that mixes the low bits. */
export function hashId(id: string | number): number {
  let hash = 0x811c9dc5;
  if (typeof id === 'number') {
    hash = Math.imul(hash ^ (id | 0), 0x01000193);
    hash = Math.imul(hash ^ Math.floor(id / 4294967296), 0x01000193);
  } else {
    for (let i = 0; i < id.length; i++) hash = Math.imul(hash ^ id.charCodeAt(i), 0x01000193);
  }
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return (hash ^ (hash >>> 13)) & 0x7fffffff;
}
