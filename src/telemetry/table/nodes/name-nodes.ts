/**
 * Decides once, for all tools, which node wrote each stream of a table.
 *
 * A node is the process, pod or machine that wrote a log. A stream is the records of one file that name the same
 * writer. A label is the name that records give their writer, as in a `host` field or a Compose prefix. A file of state
 * is a listing of cluster objects, such as the output of `kubectl get`. The map (`SystemMap`) lists the components of
 * the system, their addresses and the calls between them.
 */

import type { SystemMap } from '../../system/map.ts';
import type { Table } from '../table.ts';
import { splitConcatenated } from './concatenated.ts';
import { Directory } from './directory.ts';
import { stemOf } from './file-stems.ts';
import { nameLogs } from './log-names.ts';
import { givenName, type NodeFrom } from './node-from.ts';
import { addEvents, joinSuccessivePods } from './pods.ts';
import { findRuns, type Runs, withoutRunFolders } from './runs.ts';
import { splitServers } from './servers.ts';
import { type Nodes, type StreamSource, sourcesOf } from './sources.ts';
import { findTies } from './ties.ts';
import { logsOf } from './writers.ts';

export interface NodeNames {
  /** The node of each stream, by its index in the table. Undefined if nothing names it. */
  readonly byStream: readonly (string | undefined)[];
  readonly runs: Runs;
  /** The nodes that a name stands for, in any case: a node, a service, a machine, a file, an address or a member id. */
  named(name: string): string[];
}

const LOG_NAME = /\.(?:log|out|err)(?:#|$)/i;

/**
 * Names the nodes, and gives the logs in a concatenated file streams of their own. This function can be called again
 * when the table has more rows.
 * @param map what the objects of the system state. The nodes and their addresses are added to it.
 */
export function nameNodes(table: Table, map: SystemMap, nodeFrom?: NodeFrom): NodeNames {
  splitConcatenated(table);
  const sources = sourcesOf(table);
  const emptyFiles = table.files.flatMap(({ log, firstRow, endRow, copies }) =>
    firstRow === endRow && !log.state && !copies ? (log.source ?? log.name) : [],
  );
  const hasState = table.files.some(({ log }) => log.state);
  const isReport = ({ label, stream: { file } }: StreamSource): boolean =>
    label === undefined && file.log.name.includes('.xml') && file.markup !== undefined;
  const logged = sources.filter(
    (source) => !source.isState && !isReport(source) && !(hasState && isOtherOutput(source, map)),
  );
  const events = sources.filter(({ isState }) => isState);
  const runs = findRuns(logged);
  const inferred = nameLogs(logsOf(withoutRunFolders(logged, runs)), emptyFiles);
  const pods = joinSuccessivePods(inferred);
  addEvents(inferred, events, map);
  const machines = splitServers(inferred);
  const nodes = nodeFrom ? withGivenNames(inferred, sources, nodeFrom) : inferred;
  const directory = new Directory(nodes, { pods, machines }, map);
  for (const { host, alias } of findTies(table)) directory.tie(host, alias);
  const byStream: (string | undefined)[] = table.streams.map(() => undefined);
  for (const [name, nodeStreams] of nodes) for (const { index } of nodeStreams) byStream[index] = name;
  return { byStream, runs, named: (name) => directory.named(name) };
}

/** The caller's names replace the inferred ones wherever there is one. */
function withGivenNames(inferred: Nodes, sources: readonly StreamSource[], nodeFrom: NodeFrom): Nodes {
  const usual = new Map(
    [...inferred].flatMap(([name, nodeStreams]) => nodeStreams.map(({ index }) => [index, name] as const)),
  );
  const nodes: Nodes = new Map();
  for (const source of sources) {
    const given = source.stream.given ?? nodeFrom.nameOfFile(source.stream.file);
    const name = given === undefined ? usual.get(source.index) : givenName(given);
    if (name !== undefined) nodes.getOrInsert(name, []).push(source);
  }
  return nodes;
}

/**
 * Whether a file beside the state of a cluster is the output of some command: it has no log's name, and no times or
 * only one record.
 */
function isOtherOutput({ path, label, firstMs, rows }: StreamSource, map: SystemMap): boolean {
  const isSeries = firstMs < Infinity && rows > 1;
  return label === undefined && !isSeries && !LOG_NAME.test(path) && !map.get(stemOf(path));
}
