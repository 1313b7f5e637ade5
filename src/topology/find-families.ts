import type { Node } from './node.ts';

/** The templates of the records of a stream, by its key; in the order in which they first came. */
export type KindsOf = (stream: string) => readonly number[];

const ALIKE = 0.5;
const ENOUGH_KINDS = 6;
const FIRST_KINDS = 3;
const MAX_COMPARED = 300;

/** Nodes whose kinds of records are mostly the same run one software: they get one family. */
export function findFamilies(nodes: readonly Node[], kindsOf: KindsOf): void {
  const kinds = nodes
    .slice(0, MAX_COMPARED)
    .map((node) => ({ node, stem: node.cluster, ids: new Set(node.streams.flatMap(kindsOf)) }));
  kinds.forEach(({ node, stem, ids }, i) => {
    const like = kinds.slice(0, i).find((other) => areAlike(ids, other.ids));
    if (like === undefined) return;
    // Services on one framework start and stop in the same words: the one that was restarted stays with its namesakes.
    const holds = (other: (typeof kinds)[number]): boolean =>
      other.stem === stem &&
      !areAlike(other.ids, like.ids) &&
      likeness(ids, other.ids) > likeness(ids, like.ids);
    if (!kinds.some((other) => other.node !== node && holds(other))) node.cluster = like.node.cluster;
  });
  for (const { node, stem, ids } of kinds) {
    const others = kinds.filter((other) => other.node !== node);
    if (others.some((other) => other.node.cluster === node.cluster)) continue;
    // One in trouble says other things than its namesakes, and goes where they have gone.
    const like =
      others.find((other) => beginAlike([...ids], [...other.ids])) ??
      others.find((other) => other.stem === stem);
    node.cluster = like?.node.cluster ?? node.cluster;
  }
}

function areAlike(own: ReadonlySet<number>, others: ReadonlySet<number>): boolean {
  return Math.min(own.size, others.size) >= ENOUGH_KINDS && likeness(own, others) >= ALIKE;
}

/** The share of the smaller set that is in the other as well (overlap coefficient). */
function likeness(own: ReadonlySet<number>, others: ReadonlySet<number>): number {
  let shared = 0;
  for (const id of own) if (others.has(id)) shared++;
  return shared / Math.max(1, Math.min(own.size, others.size));
}

/** A primary and its standby have little to say in common but their start. */
function beginAlike(own: readonly number[], others: readonly number[]): boolean {
  return (
    Math.min(own.length, others.length) >= ENOUGH_KINDS &&
    own.slice(0, FIRST_KINDS).every((id, i) => id === others[i])
  );
}
