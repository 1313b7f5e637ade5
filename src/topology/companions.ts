import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';

/** Programs that run beside a server on its machine, by a word of their names, and the port that they take unless told. */
const COMPANIONS: readonly (readonly [word: string, port: number])[] = [
  ['sentinel', 26_379],
  ['pgbouncer', 6_432],
  ['patroni', 8_008],
  ['proxysql', 6_033],
];

/**
 * Those of the programs of one machine that may serve a port, where no line tells: a server says its port at its start alone,
 * and most logs begin long after.
 */
export function byUsualPort(nodes: readonly Node[], port: number): readonly Node[] {
  const usualOf = ({ name }: Node): number | undefined =>
    COMPANIONS.find(([word]) => name.toLowerCase().includes(word))?.[1];
  const serving = nodes.filter((node) => usualOf(node) === port);
  const others = nodes.filter((node) => usualOf(node) === undefined);
  return [serving, others].find(({ length }) => length > 0) ?? nodes;
}

/** A server whose address no line tells has that of the companion that is named after it: `cache1`, `sentinel-cache1`. */
export function addCompanionAddresses(directory: NodeDirectory): void {
  for (const server of directory.nodes.filter(({ hosts }) => hosts.size === 0)) {
    const names = COMPANIONS.flatMap(([word]) => [`${word}-${server.name}`, `${server.name}-${word}`]);
    const companion = directory.nodes.find(({ name }) => names.includes(name));
    for (const host of companion?.hosts ?? []) directory.addAlias(server, host);
  }
}
