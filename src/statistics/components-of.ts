import { groupBy } from './collections.ts';

/**
 * The connected components of a graph, each in the order of `all` (union-find: Galler and Fischer 1964).
 * @param links groups whose members are all connected; one that is not among `all` connects those linked to it
 */
export function componentsOf<T>(all: readonly T[], links: Iterable<readonly T[]>): T[][] {
  const parents = new Map<T, T>();
  const rootOf = (one: T): T => {
    let root = one;
    for (let next = parents.get(root); next !== undefined; next = parents.get(root)) root = next;
    if (root !== one) parents.set(one, root);
    return root;
  };
  for (const [first, ...others] of links)
    for (const other of others)
      if (first !== undefined && rootOf(other) !== rootOf(first)) parents.set(rootOf(other), rootOf(first));
  return [...groupBy(all, rootOf).values()];
}
