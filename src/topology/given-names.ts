import type { Node } from './node.ts';

/** The names that nodes bear in the caller's logs: `db1` for `etcd@db1`, which is a name of ours. Each once. */
export function givenNames(nodes: readonly Node[]): string[] {
  const givenName = ({ name, colocated }: Node): string =>
    colocated && name.endsWith(`@${colocated.machine.name}`) ? colocated.machine.name : name;
  return [...new Set(nodes.map(givenName))];
}
