import type { Value } from './column.ts';
import type { Excerpt, Spot } from './excerpt.ts';
import { compareExcerpts, excerptOf, makeExcerpt } from './excerpt.ts';
import type { ChainColumns } from './find-chain.ts';
import { hashOfId } from './id-set.ts';

/** The last updates of one key. */
interface Link {
  /** The values that the last updates started from, newest last. */
  befores: number[];
  after: number;
  line: number;
  timeMs: number | undefined;
  raw: string;
}

const MAX_KEYS = 512;
const REMEMBERED = 6;
const MAX_EXCERPTS = 4;

/**
 * Updates that each start from the value the one before them left (`before` → `after` under one key).
 * Two that start from the same value overwrite each other: one update is lost.
 */
export class ValueChain {
  readonly keyField: string;
  readonly beforeField: string;
  readonly afterField: string;
  clashes = 0;
  /** Updates that started from the value the one before left. */
  unbroken = 0;
  firstMs = Number.POSITIVE_INFINITY;
  lastMs = Number.NEGATIVE_INFINITY;
  excerpts: Excerpt[] = [];
  /** Updates that followed each other and started from one value. */
  pairs: [Excerpt, Excerpt][] = [];
  readonly #links = new Map<string | number, Link>();

  constructor(keyField: string, beforeField: string, afterField: string) {
    this.keyField = keyField;
    this.beforeField = beforeField;
    this.afterField = afterField;
  }

  add(key: string | number, before: number, after: number, event: Spot, file: string): void {
    if (before === after) return;
    const link = this.#links.get(key);
    if (link === undefined) {
      if (this.#links.size < MAX_KEYS) {
        this.#links.set(key, {
          befores: [before],
          after,
          line: event.line,
          timeMs: event.timeMs,
          raw: event.raw,
        });
      }
      return;
    }
    if (before === link.after) this.unbroken++;
    else if (link.befores.includes(before)) this.#clash(link, before, event, file);
    link.befores.push(before);
    if (link.befores.length > REMEMBERED) link.befores.shift();
    link.after = after;
    link.line = event.line;
    link.timeMs = event.timeMs;
    link.raw = event.raw;
  }

  /** Whether clashes can be told from what is usual for these values. */
  isSure(): boolean {
    return true;
  }

  /** Counts a clash that a record shows by itself. */
  protected note(event: Spot, file: string): void {
    this.clashes++;
    this.#span(event.timeMs);
    if (this.excerpts.length < 2 * MAX_EXCERPTS) this.excerpts.push(excerptOf(file, event));
  }

  merge(other: ValueChain): void {
    this.clashes += other.clashes;
    this.unbroken += other.unbroken;
    this.firstMs = Math.min(this.firstMs, other.firstMs);
    this.lastMs = Math.max(this.lastMs, other.lastMs);
    this.excerpts = [...this.excerpts, ...other.excerpts].sort(compareExcerpts).slice(0, 2 * MAX_EXCERPTS);
    this.pairs = [...this.pairs, ...other.pairs]
      .sort(([a], [b]) => compareExcerpts(a, b))
      .slice(0, MAX_EXCERPTS);
  }

  #span(timeMs: number | undefined): void {
    this.firstMs = Math.min(this.firstMs, timeMs ?? this.firstMs);
    this.lastMs = Math.max(this.lastMs, timeMs ?? this.lastMs);
  }

  #clash(link: Link, before: number, event: Spot, file: string): void {
    this.clashes++;
    this.#span(link.timeMs);
    this.#span(event.timeMs);
    if (this.excerpts.length >= 2 * MAX_EXCERPTS) return;
    const earlier = makeExcerpt(file, link.line, link.timeMs, link.raw);
    if (this.excerpts.at(-1)?.line !== earlier.line) this.excerpts.push(earlier);
    const later = excerptOf(file, event);
    this.excerpts.push(later);
    if (link.befores.at(-1) === before) this.pairs.push([earlier, later]);
  }
}

/** Puts the update that a record tells of, if it does, into the chain of its kind. */
export function addUpdate(
  updates: ValueChain,
  chain: ChainColumns,
  values: readonly Value[],
  event: Spot,
  file: string,
): void {
  const key = chain.key < 0 ? '' : values[chain.key];
  const thing = chain.thing === undefined ? undefined : values[chain.thing];
  if (chain.thing !== undefined && thing === undefined) return;
  const before = thing === undefined ? values[chain.before] : hashOfId(thing);
  const after = values[chain.after];
  if (key === undefined || typeof before !== 'number' || typeof after !== 'number') return;
  updates.add(key, before, after, event, file);
}
