/**
 * Joins items (lines and spans) into requests by their trace or request id, and divides the requests into a
 * bad and a good group. A kind is all items of one type. The test is the caller's condition, such as
 * `duration_ms>1000`.
 */

import { sumBy } from '#common/counting';
import { groupIndexes } from '#common/group-indexes';
import type { Example, ItemKind } from '../evidence/evidence.ts';
import { type Group, Unit } from './unit.ts';

/**
 * What a test says of an item: `bad` or `good`, or undefined if it does not apply. A request is bad if any of its items is.
 */
export type Judge = (kind: ItemKind, item: number) => 'bad' | 'good' | undefined;

/** The requests that have at least one item to which the test applies. */
export class Requests {
  readonly #kinds: readonly ItemKind[];
  /** For each item of each kind, one after the other: the position of its kind, and the item. */
  readonly #kindAt: Int32Array;
  readonly #itemAt: Int32Array;
  readonly #members: ReturnType<typeof groupIndexes>;
  /** By request: the position of a tested item, if possible a request line or the root of a trace. */
  readonly #deciding: number[] = [];
  readonly bad: number[] = [];
  readonly good: number[] = [];

  /** An item without an id is a request by itself, if the test applies to it. */
  constructor(kinds: readonly ItemKind[], judge: Judge) {
    const total = sumBy(kinds, ({ items }) => items.length);
    this.#kinds = kinds;
    [this.#kindAt, this.#itemAt] = [new Int32Array(total), new Int32Array(total)];
    const requestAt = new Int32Array(total).fill(-1);
    const byId = new Map<number, number>();
    const isBad: boolean[] = [];
    let at = 0;
    for (const [position, kind] of kinds.entries())
      for (const item of kind.items) {
        const [id = Number.NaN, judged] = [kind.store.requests?.idOf(item), judge(kind, item)];
        this.#kindAt[at] = position;
        this.#itemAt[at] = item;
        if (judged !== undefined || !Number.isNaN(id)) {
          const request = byId.get(id) ?? isBad.push(false) - 1;
          if (!Number.isNaN(id)) byId.set(id, request);
          requestAt[at] = request;
          if (judged !== undefined && this.#isOuter(at, request)) this.#deciding[request] = at;
          isBad[request] ||= judged === 'bad';
        }
        at++;
      }
    this.#members = groupIndexes(requestAt, isBad.length);
    for (const [request, bad] of isBad.entries())
      if (this.#deciding[request] !== undefined) (bad ? this.bad : this.good).push(request);
  }

  /**
   * Whether the item at `at` should represent its request: the first tested item does, unless a later one is
   * a request line or a root span. All requests visit the kinds in one order, so they choose alike.
   */
  #isOuter(at: number, request: number): boolean {
    const known = this.#deciding[request];
    return known === undefined || (this.#isEntry(at) && !this.#isEntry(known));
  }

  #isEntry(at: number): boolean {
    const [kind, item] = this.#exampleAt(at);
    return kind.store.requests?.roleOf(item) === 'entry';
  }

  #exampleAt(at: number): Example {
    const kind = this.#kinds[this.#kindAt[at] ?? -1];
    if (kind === undefined) throw new RangeError('there is no such item');
    return [kind, this.#itemAt[at] ?? 0];
  }

  /** The item that was tested, and whose kind is the route of the request. */
  entryOf(request: number): Example {
    return this.#exampleAt(this.#deciding[request] ?? -1);
  }

  groupOf(requests: readonly number[]): Group {
    const { starts, members } = this.#members;
    const at = (index: number): Unit => {
      const [unit, request = 0] = [new Unit(), requests[index]];
      for (const member of members.subarray(starts[request], starts[request + 1]))
        unit.add(...this.#exampleAt(member));
      return unit;
    };
    return { length: requests.length, at };
  }
}
