import type { Value } from '../value.ts';

/**
 * Dependency types, as bit flags: write-write, write-read, read-write (anti-dependency), process and real-time
 * order.
 */
export const WW = 1;
export const WR = 2;
export const RW = 4;
export const PROCESS = 8;
export const REALTIME = 16;

export interface Dependency {
  from: number;
  to: number;
  /** One of the flags. */
  kind: number;
  /** For a data dependency: the key, and the value that was written or not observed. */
  key?: string;
  value?: Value;
}

/** Dependencies between transactions, deduplicated by pair and type. */
export class Dependencies {
  readonly all: Dependency[] = [];
  readonly #known = new Set<number>();
  readonly #count: number;

  /** @param count the number of transactions */
  constructor(count: number) {
    this.#count = count;
  }

  add(from: number, to: number, kind: number, key?: string, value?: Value): void {
    if (from === to) return;
    const name = (from * this.#count + to) * 32 + kind;
    if (this.#known.has(name)) return;
    this.#known.add(name);
    this.all.push({
      from,
      to,
      kind,
      ...(key !== undefined && { key }),
      ...(value !== undefined && { value }),
    });
  }
}
