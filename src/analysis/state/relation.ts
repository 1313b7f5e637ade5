/**
 * Judges how different values at one path relate, from the versions (counters or vector clocks) around the
 * values:
 * - `same-version`: the versions are equal, which points to a broken merge
 * - `concurrent`: neither version includes the other
 * - `unknown`: no version orders the values
 * - `behind`: one version is older, which is ordinary lag
 *
 * A tombstone is an entry that is marked as deleted.
 */

import { knownFields, timeOf } from './fields.ts';
import type { PathStep } from './path.ts';
import { isFields, type Value } from './value.ts';
import { compareVersions, type Order, type Version } from './version.ts';

/** From the most to the least telling. */
export const RELATIONS = ['same-version', 'concurrent', 'unknown', 'behind'] as const;
export type Relation = (typeof RELATIONS)[number];

/** What one node has at a path. Nodes are numbered in the order of their snapshots. */
export interface NodeValue {
  node: number;
  value: Value | undefined;
}

/** The versions of one object on each node. `outer` is the scope of the enclosing object. */
export class VersionScope {
  readonly path: readonly PathStep[];
  readonly versions: readonly (Version | undefined)[];
  readonly outer: VersionScope | undefined;
  /** Whether a difference was judged by these versions, and therefore shows them. */
  isUsed = false;
  /** The versions of a snapshot judge many differences, so their orders are kept. */
  readonly #orders: (Order | undefined)[] = [];
  readonly #origins: readonly (string | undefined)[];

  /** @param origins the id of the object on each node, if these differ */
  constructor(
    path: readonly PathStep[],
    versions: readonly (Version | undefined)[],
    outer: VersionScope | undefined,
    origins: readonly (string | undefined)[] = [],
  ) {
    this.#origins = origins;
    this.path = path;
    this.versions = versions;
    this.outer = outer;
  }

  /** Only vector clocks show which writes a node has seen. */
  get hasVectorClocks(): boolean {
    return this.versions.every((version) => version === undefined || version.reading.kind === 'vector');
  }

  /** Whether two nodes hold different objects here or further out, so that their versions have no order. */
  areUnrelated(a: number, b: number): boolean {
    const [first, second] = [this.#origins[a], this.#origins[b]];
    return (
      (first !== undefined && second !== undefined && first !== second) ||
      this.outer?.areUnrelated(a, b) === true
    );
  }

  order(a: number, b: number): Order | undefined {
    const first = this.versions[a];
    const second = this.versions[b];
    if (first === undefined || second === undefined || this.areUnrelated(a, b)) return undefined;
    if (first === second) return 'equal';
    if (this.outer !== undefined) return compareVersions(first, second);
    const pair = a * this.versions.length + b;
    this.#orders[pair] ??= compareVersions(first, second);
    return this.#orders[pair];
  }
}

/** What qualifies a relation. `describe.ts` has the words. */
export type Caveat =
  | 'never-seen'
  | 'tombstone'
  | 'equal-snapshots'
  | 'version-only'
  | 'reordered'
  | 'prefix'
  | 'members'
  | 'unrelated';

export interface Judgment {
  relation: Relation;
  /** The nodes whose value is older than that of another node. */
  behind: number[];
  /** The versions that decided the relation. */
  scope?: VersionScope | undefined;
  caveat?: Caveat | undefined;
}

interface PairJudgment {
  order: Order | undefined;
  scope?: VersionScope | undefined;
  caveat?: Caveat;
}

const RELATION_OF_ORDER: Readonly<Record<Order, Relation>> = {
  equal: 'same-version',
  concurrent: 'concurrent',
  before: 'behind',
  after: 'behind',
};

/** Judges each pair of nodes that differ, and returns the most telling relation. */
export function judge(
  sides: readonly NodeValue[],
  scope: VersionScope | undefined,
  differ: (a: NodeValue, b: NodeValue) => boolean = (a, b) => a.value !== b.value,
): Judgment {
  const behind = new Set<number>();
  let worst: PairJudgment = { order: undefined };
  let worstRank: number = RELATIONS.length;
  for (const [i, a] of sides.entries()) {
    for (let j = i + 1; j < sides.length; j++) {
      const b = sides[j];
      if (b === undefined || !differ(a, b)) continue;
      const evidence = weigh(a, b, scope);
      const { order, caveat } = evidence;
      if (caveat !== 'tombstone' && (order === 'before' || order === 'after'))
        behind.add(order === 'before' ? a.node : b.node);
      const rank = RELATIONS.indexOf(order === undefined ? 'unknown' : RELATION_OF_ORDER[order]);
      if (rank < worstRank || (rank === worstRank && worst.caveat !== undefined && caveat === undefined)) {
        worst = evidence;
        worstRank = rank;
      }
    }
  }
  if (worst.scope) worst.scope.isUsed = true;
  return {
    relation: RELATIONS[worstRank] ?? 'unknown',
    behind: [...behind].sort((a, b) => a - b),
    scope: worst.scope,
    caveat: worst.caveat,
  };
}

function weigh(a: NodeValue, b: NodeValue, scope: VersionScope | undefined): PairJudgment {
  if (scope?.areUnrelated(a.node, b.node)) return { order: undefined, caveat: 'unrelated' };
  if (a.value === undefined) return weighMissing(a, b, scope, 'before');
  if (b.value === undefined) return weighMissing(b, a, scope, 'after');
  const nearest = nearestOrder(a.node, b.node, scope);
  if (nearest.order !== 'before' && nearest.order !== 'after') return nearest;
  const outer = nearestOrder(a.node, b.node, nearest.scope?.outer);
  const hasSeenAll = outer.order === 'equal' && outer.scope?.versions[a.node]?.reading.kind === 'vector';
  return hasSeenAll ? { ...nearest, caveat: 'equal-snapshots' } : nearest;
}

function nearestOrder(a: number, b: number, innermost: VersionScope | undefined): PairJudgment {
  for (let scope = innermost; scope !== undefined; scope = scope.outer) {
    const order = scope.order(a, b);
    if (order !== undefined) return { order, scope };
  }
  return { order: undefined };
}

/** @param lag the order that says that the node without the entry is behind */
function weighMissing(
  lacking: NodeValue,
  holder: NodeValue,
  scope: VersionScope | undefined,
  lag: 'before' | 'after',
): PairJudgment {
  const around =
    lag === 'before'
      ? nearestOrder(lacking.node, holder.node, scope)
      : nearestOrder(holder.node, lacking.node, scope);
  if (around.order === 'before' || around.order === 'after') return around;
  if (isTombstone(holder.value)) return { order: lag, caveat: 'tombstone' };
  const holderVersion =
    scope?.versions[lacking.node] === undefined ? scope?.versions[holder.node] : undefined;
  if (holderVersion === undefined) return around;
  if (around.order === undefined) return { order: lag, scope, caveat: 'never-seen' };
  // If two snapshots are concurrent, the node whose clock does not cover the entry has yet to receive it.
  const seen = around.order === 'concurrent' ? around.scope?.versions[lacking.node] : undefined;
  const order = seen?.reading.kind === 'vector' ? compareVersions(seen, holderVersion) : undefined;
  return order === 'before' || order === 'concurrent' ? { order: lag, scope } : around;
}

function isTombstone(value: Value | undefined): boolean {
  if (!isFields(value)) return false;
  return knownFields(value).some(
    (field) =>
      field.role === 'deleted' &&
      (field.value === true || field.value === 'true' || (timeOf(field.value) ?? 0) > 0),
  );
}

/** Whether an object has the wall-clock time at which it was written. */
export function hasWriteTime(value: Value | undefined): boolean {
  const fields = isFields(value) ? knownFields(value) : [];
  return fields.some(
    ({ role, value }) => (role === 'written' || role === 'time') && timeOf(value) !== undefined,
  );
}
