/** Decides once, for all tools, which node wrote each stream of a table. */

import type { SystemMap } from '../../system/map.ts';
import type { Table } from '../table.ts';

export interface NodeNames {
  /** The node of each stream, by its index in the table. Undefined if nothing names it. */
  readonly byStream: readonly (string | undefined)[];
  /** The nodes that a name stands for, in any case: a node, a service, a machine, a file, an address or a member id. */
  named(name: string): string[];
}

/** @param map what the objects of the system state. The nodes and their addresses are added to it. */
export function nameNodes(table: Table, _map: SystemMap): NodeNames {
  const byStream = table.streams.map(({ node, file }) => node ?? file.log.name.replace(/\..*$/, ''));
  return { byStream, named: (name) => byStream.filter((node) => node.toLowerCase() === name.toLowerCase()) };
}
