/** Decides once, for all tools, which node wrote each stream of a table. */

import type { SystemMap } from '../../system/map.ts';
import type { Table } from '../table.ts';
import { splitConcatenated } from './concatenated.ts';
import { Directory } from './directory.ts';
import { stemOf } from './file-stems.ts';
import { nameLogs } from './log-names.ts';
import { addEvents, joinSuccessivePods } from './pods.ts';
import { splitServers } from './servers.ts';
import { type StreamSource, sourcesOf } from './sources.ts';
import { logsOf } from './writers.ts';

export interface NodeNames {
  /** The node of each stream, by its index in the table. Undefined if nothing names it. */
  readonly byStream: readonly (string | undefined)[];
  /** The nodes that a name stands for, in any case: a node, a service, a machine, a file, an address or a member id. */
  named(name: string): string[];
}

const LOG_NAME = /\.(?:log|out|err)(?:#|$)/i;

/**
 * The logs in a concatenated file get streams of their own. It can be called again when the table has more rows.
 * @param map what the objects of the system state. The nodes and their addresses are added to it.
 */
export function nameNodes(table: Table, map: SystemMap): NodeNames {
  splitConcatenated(table);
  const sources = sourcesOf(table);
  const emptyFiles = table.files.flatMap(({ log, firstRow, endRow }) =>
    firstRow === endRow && !log.state ? (log.source ?? log.name) : [],
  );
  const hasState = table.files.some(({ log }) => log.state);
  const logged = sources.filter((source) => !source.isState && !(hasState && isOtherOutput(source, map)));
  const events = sources.filter(({ isState }) => isState);
  const nodes = nameLogs(logsOf(logged), emptyFiles);
  const pods = joinSuccessivePods(nodes);
  addEvents(nodes, events, map);
  const machines = splitServers(nodes);
  const directory = new Directory(nodes, { pods, machines }, map);
  const byStream: (string | undefined)[] = table.streams.map(() => undefined);
  for (const [name, own] of nodes) for (const { index } of own) byStream[index] = name;
  return { byStream, named: (name) => directory.named(name) };
}

/**
 * Whether a file beside the state of a cluster is the output of some command: it has no log's name, and no times or
 * only one record.
 */
function isOtherOutput({ path, label, firstMs, rows }: StreamSource, map: SystemMap): boolean {
  const isSeries = firstMs < Infinity && rows > 1;
  return label === undefined && !isSeries && !LOG_NAME.test(path) && !map.get(stemOf(path));
}
