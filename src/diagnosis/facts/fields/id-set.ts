import { compareExcerpts, type Excerpt, excerptOf, type RecordRef } from '../excerpt.ts';

/** The occurrences of one id in one template. */
export interface IdEntry {
  /** See `hashId`. */
  readonly hash: number;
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

const MAX_IDS = 4096;
const MAX_EXCERPTS = 128;
const MAX_REPEATS = 4;

/**
 * The ids in one field of one template. Above 4,096 ids, half are dropped by hash. All streams therefore sample the
 * same ids, and a sampled id keeps all its repeats.
 */
export class IdSet {
  /** By hash, in the order of their first records. */
  readonly ids = new Map<number, IdEntry>();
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
  /** The entries that have their first record. */
  readonly #quoted = new Map<number, IdEntry>();
  #excerptMask = 0;

  /** Adds an id by its hash (see `hashId`). Returns whether it is new, or undefined if it is not tracked. */
  add(hash: number, record: RecordRef, file: string): boolean | undefined {
    this.total++;
    const timeMs = record.timeMs;
    if ((hash & this.mask) !== 0 || timeMs === undefined) return undefined;
    const entry = this.ids.get(hash);
    if (entry === undefined) {
      const excerpt = this.#isQuoted(hash) ? excerptOf(file, record) : undefined;
      this.#put({ hash, count: 1, firstMs: timeMs, againMs: Infinity, lastMs: timeMs, excerpt });
      this.#bound();
      return true;
    }
    entry.count++;
    entry.againMs = Math.min(entry.againMs, timeMs);
    entry.lastMs = Math.max(entry.lastMs, timeMs);
    const { excerpt } = entry;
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
    for (const [hash, entry] of other.ids)
      if ((hash & this.mask) === 0) this.#put(joinEntries(this.ids.get(hash), entry));
    this.#bound();
    this.again = [...this.again, ...other.again].sort(compareExcerpts).slice(0, 2 * MAX_REPEATS);
  }

  #isQuoted(hash: number): boolean {
    return ((hash >>> 15) & this.#excerptMask) === 0;
  }

  #put(entry: IdEntry): void {
    this.ids.set(entry.hash, entry);
    if (entry.excerpt !== undefined) this.#quoted.set(entry.hash, entry);
  }

  #bound(): void {
    while (this.ids.size > MAX_IDS) this.#applyMask(this.mask * 2 + 1);
    // The mask may run out of bits if the hashes differ only in their low ones.
    while (this.#quoted.size > MAX_EXCERPTS && this.#excerptMask < 2 ** 17) {
      this.#excerptMask = this.#excerptMask * 2 + 1;
      for (const [hash, entry] of this.#quoted) {
        if (this.#isQuoted(hash)) continue;
        entry.excerpt = undefined;
        this.#quoted.delete(hash);
      }
    }
  }

  #applyMask(mask: number): void {
    if (mask === this.mask) return;
    this.mask = mask;
    for (const entries of [this.ids, this.#quoted])
      for (const hash of entries.keys()) if ((hash & mask) !== 0) entries.delete(hash);
  }
}

/** A new entry for the occurrences of an id in two sets. */
function joinEntries(own: IdEntry | undefined, theirs: IdEntry): IdEntry {
  if (own === undefined) return { ...theirs };
  return {
    hash: own.hash,
    count: own.count + theirs.count,
    firstMs: Math.min(own.firstMs, theirs.firstMs),
    againMs: Math.min(Math.max(own.firstMs, theirs.firstMs), own.againMs, theirs.againMs),
    lastMs: Math.max(own.lastMs, theirs.lastMs),
    excerpt: theirs.firstMs < own.firstMs ? (theirs.excerpt ?? own.excerpt) : own.excerpt,
  };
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
