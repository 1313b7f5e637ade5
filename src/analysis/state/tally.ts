/**
 * Counts the differences that `compare_state` finds between *snapshots* (the state of each node), and keeps the most
 * telling ones for the answer. Nodes are numbered in the order of their snapshots.
 *
 * A difference has a `path` into the snapshots and a *side* for each node, with that node's value. Its *scope* is the
 * nearest enclosing object that has a version. Its *relation* is what those versions show, for example that a node is
 * behind, and a *caveat* qualifies the relation (`relation.ts`).
 */

import { increment } from '#common/counting';
import type { StateDifference } from './differences.ts';
import { RELATIONS, type Relation } from './relation.ts';
import type { Value } from './value.ts';

/** Differences are counted by field name for the first 1,000 distinct names. */
const MAX_FIELDS_COUNTED = 1000;

/** Counts all differences, groups the nodes by them, and keeps the most telling ones. */
export class DifferenceTally {
  readonly totals = new Map<Relation, number>();
  /** The number of differences in which each node is behind. */
  readonly behind = new Map<number, number>();
  /** The number of differences by the last name in their paths. */
  readonly fields = new Map<string, number>();
  total = 0;
  /** The number of differences in which the data is equal and only the versions differ. */
  versionsOnly = 0;
  /**
   * Whether a node was found behind, and whether versions were found equal, without a vector clock to rule
   * out concurrent writes.
   */
  isBehindByCounter = false;
  isEqualByCounter = false;
  /** The number of differences between objects that are no replicas of each other, as their unique ids show. */
  unrelated = 0;
  /** How many differences are in lists of objects that were compared by position. */
  positional = 0;
  /** For each node, the lowest-numbered node that has agreed with it in every difference so far. */
  #groups: number[];
  /** The kept differences: a list for each relation, most telling first, and a last list for expected differences. */
  readonly #byRank: StateDifference[][] = [...RELATIONS, 'version-only'].map(() => []);
  readonly #kept: number;
  /**
   * Whether a snapshot is a list of several rows. A single row is matched with certainty, so it is not `positional`.
   */
  readonly #hasRows: boolean;

  /** @param kept how many differences to keep */
  constructor(trees: readonly Value[], kept: number) {
    this.#hasRows = trees.some((tree) => Array.isArray(tree) && tree.length > 1);
    this.#groups = new Array<number>(trees.length).fill(0);
    this.#kept = kept;
  }

  add(difference: StateDifference): void {
    const { relation, caveat, scope, path } = difference;
    this.#split(difference);
    const isVersion = caveat === 'version-only';
    // Another difference already shows these versions.
    if (isVersion && scope?.isUsed) return;
    this.total++;
    if (isVersion) this.versionsOnly++;
    if (caveat === 'unrelated') this.unrelated++;
    // A number in a path is a position in a list. The position counts if the item there is an object or a list.
    if (
      path.some(
        (step, i) =>
          typeof step === 'number' &&
          (i > 0 || this.#hasRows) &&
          (i < path.length - 1 || typeof difference.sides[0]?.value === 'object'),
      )
    )
      this.positional++;
    if (!scope?.hasVectorClocks) {
      this.isBehindByCounter ||= difference.behind.length > 0;
      this.isEqualByCounter ||= relation === 'same-version';
    }
    increment(this.totals, relation);
    for (const node of difference.behind) increment(this.behind, node);
    const name = path.at(-1);
    if (typeof name === 'string' && (this.fields.size < MAX_FIELDS_COUNTED || this.fields.has(name)))
      increment(this.fields, name);
    // Objects that are no replicas of each other always differ in their metadata.
    const isExpected = isVersion || (caveat === 'unrelated' && name === 'metadata');
    const ranked = this.#byRank[isExpected ? RELATIONS.length : RELATIONS.indexOf(relation)];
    if (ranked !== undefined && ranked.length < this.#kept) ranked.push(difference);
  }

  /** The kept differences, most telling first. */
  ranked(): StateDifference[] {
    return this.#byRank.flat().slice(0, this.#kept);
  }

  /** The nodes that agree in everything, largest group first. */
  groups(): number[][] {
    const groups = [...new Set(this.#groups)].map((group) =>
      this.#groups.flatMap((nodeGroup, node) => (nodeGroup === group ? node : [])),
    );
    return groups.sort((a, b) => b.length - a.length);
  }

  /** Splits each group whose nodes have different values in this difference. */
  #split({ sides }: StateDifference): void {
    const before = this.#groups;
    const values: unknown[] = [];
    for (const { node, value } of sides) values[node] = value;
    if (before.every((group, node) => values[group] === values[node])) return;
    this.#groups = before.map((group, node) =>
      before.findIndex((other, first) => other === group && values[first] === values[node]),
    );
  }
}
