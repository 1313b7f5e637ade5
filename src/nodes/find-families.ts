import type { Node } from './node-directory.ts';

/** The templates of the records of a speaker, by its key; in the order in which they first came. */
export type KindsOf = (speaker: string) => readonly number[];

const ALIKE = 0.5;
const ENOUGH_KINDS = 6;
const FIRST_KINDS = 3;
const MAX_COMPARED = 300;

/** Nodes whose kinds of records are mostly the same run one software: they get one family. */
export function findFamilies(nodes: readonly Node[], kindsOf: KindsOf): void {
  const kinds = nodes
    .slice(0, MAX_COMPARED)
    .map((node) => ({ node, ids: new Set(node.speakers.flatMap(kindsOf)) }));
  kinds.forEach(({ node, ids }, i) => {
    node.family = kinds.slice(0, i).find((other) => areAlike(ids, other.ids))?.node.family ?? node.family;
  });
  for (const { node, ids } of kinds) {
    const others = kinds.filter((other) => other.node !== node);
    if (others.some((other) => other.node.family === node.family)) continue;
    node.family = others.find((other) => beginAlike([...ids], [...other.ids]))?.node.family ?? node.family;
  }
}

function areAlike(own: ReadonlySet<number>, others: ReadonlySet<number>): boolean {
  const smaller = Math.min(own.size, others.size);
  let shared = 0;
  for (const id of own) if (others.has(id)) shared++;
  return smaller >= ENOUGH_KINDS && shared >= smaller * ALIKE;
}

/** A primary and its standby have little to say in common but their start. */
function beginAlike(own: readonly number[], others: readonly number[]): boolean {
  return (
    Math.min(own.length, others.length) >= ENOUGH_KINDS &&
    own.slice(0, FIRST_KINDS).every((id, i) => id === others[i])
  );
}
