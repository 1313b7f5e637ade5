import type { Catalog } from '../../../catalog/patterns/catalog.ts';
import { assignCalledServers } from '../../../system/called-servers.ts';
import { mergeByServer, refineClusters } from '../../../system/clusters.ts';
import type { SystemMap } from '../../../system/map.ts';
import { instancesCalled, serviceCalled } from '../../../system/names.ts';
import { hasOwnLog, type Node } from '../../../system/node.ts';
import type { FrozenDirectory, NodeDirectory } from '../../../system/node-directory.ts';
import { assignKinds, type KindSigns } from '../../../system/node-kinds.ts';
import { serverBySignature } from '../../../system/products.ts';
import { resolveNodes } from '../../../system/resolve-nodes.ts';
import type { HintedStream } from '../../../system/streams.ts';
import { addEmptyLogOwners } from '../../../system/unlogged-nodes.ts';
import type { Observation } from '../observations/observation.ts';
import {
  limitExcerpts,
  type NodeExcerpts,
  type ObserveContext,
  observe,
  upstreamResolver,
} from '../observations/observe.ts';
import type { LogScan } from '../pass/log-scan.ts';
import type { StreamScan } from '../pass/stream-scan.ts';
import type { StreamStats } from '../pass/stream-stats.ts';
import type { WrittenFault } from '../requests/written-faults.ts';
import type { EmptyLog } from './evidence.ts';

// Feeds a scan to `src/system`, which decides the identity of nodes. `identifyNodes` opens a directory and
// `settleIdentity` freezes it.

/** A finished scan, and what is derived from it once for all nodes and systems. */
export interface ScannedInput {
  scan: LogScan;
  catalog: Catalog;
  /** Empty files also show which nodes exist. */
  emptyFiles: readonly string[];
  emptyLogs: readonly EmptyLog[];
  /** What objects, spans and metrics say about the system. */
  map: SystemMap;
  templateText: (id: number) => string;
}

/** The logs of some nodes, by node. Their identity is not settled yet. */
export interface NodeLogs extends ScannedInput {
  directory: NodeDirectory;
  streamsOf: ReadonlyMap<Node, StreamScan[]>;
  /** The merged statistics of all logs of each node. */
  streamStats: ReadonlyMap<Node, StreamStats>;
}

/** Groups streams into nodes and gives these the names and addresses in their identity hints. */
export function identifyNodes(
  {
    scan,
    catalog: { signals },
    emptyFiles,
    map,
  }: Pick<ScannedInput, 'scan' | 'catalog' | 'emptyFiles' | 'map'>,
  streams: readonly HintedStream[],
): NodeDirectory {
  const templatesOf = (key: string): number[] => {
    const stream = scan.streams.get(key);
    // System logs look the same on a database's machine and on those of its clients.
    if (stream === undefined || stream.programs.isSystemOnly) return [];
    return [...stream.stats.templates.keys()].map((id) => scan.miner.resolve(id));
  };
  const errorsOf = (key: string): string[] =>
    (scan.streams.get(key)?.excerpts.all() ?? []).flatMap(({ signal, text }) =>
      signals.get(signal)?.tone === 'bad' ? text : [],
    );
  return resolveNodes(streams, templatesOf, errorsOf, emptyFiles, map);
}

/**
 * Completes the identity of the nodes and freezes it. The observations come from the same step, because resolving the
 * names in a record is what discovers the nodes that have no logs, and shows which nodes form a cluster.
 * @param budget the number of observations; excerpts beyond it are dropped before their names are resolved
 */
export function settleIdentity(
  logs: NodeLogs,
  matches: readonly NodeExcerpts[],
  startMs: number,
  faults: readonly WrittenFault[],
  budget: number,
): { directory: FrozenDirectory; observations: Observation[] } {
  const { scan, catalog, directory, streamsOf } = logs;
  const limited = limitExcerpts(matches, budget);
  const servers = new Map([...streamsOf].map(([node, own]) => [node, detectServer(own)]));
  const nodeOfKind = describeNodes(logs, limited, servers);
  const context: ObserveContext = {
    directory,
    catalog,
    nodeOfKind,
    upstreamOf: upstreamResolver(directory, streamsOf),
    hasProxy: directory.nodes.some(({ kind }) => kind === 'proxy'),
    startMs,
    reversedFiles: scan.reversedFiles,
    finalId: (id) => scan.miner.resolve(id),
  };
  mergeByServer(directory.nodes, servers);
  const provisional = observe(context, limited);
  const wasSplit = refineClusters(directory.nodes, streamsOf, provisional);
  const observations = wasSplit ? observe(context, limited) : provisional;
  addFailedUpstreams(directory, faults);
  return { directory: directory.freeze(), observations };
}

/** Adds the servers and services that only an access log names, so that a finding can blame them. */
function addFailedUpstreams(directory: NodeDirectory, faults: readonly WrittenFault[]): void {
  const checked = new Set<string>();
  for (const { node: proxy, servers, healthyServers, service } of faults) {
    const named = servers.map((server) => directory.resolve(server, proxy) ?? directory.addHost(server));
    const name = serviceCalled(service);
    const isWholeService = healthyServers.length === 0 && !named.some(hasOwnLog);
    if (name === undefined || !isWholeService || checked.has(name)) continue;
    checked.add(name);
    if (instancesCalled(service, directory.nodes).length === 0) directory.addHost(name);
  }
}

/** The known server that wrote the logs of each node. */
type DetectedServers = ReadonlyMap<Node, string | undefined>;

/** Finds the owners of empty logs, the kind of each node, and the server that each client of a shared machine calls. */
function describeNodes(
  { directory, streamsOf, emptyLogs }: NodeLogs,
  matches: readonly NodeExcerpts[],
  servers: DetectedServers,
): ObserveContext['nodeOfKind'] {
  const lines = matches.flatMap(({ observer, excerpts }) =>
    excerpts.filter(({ isColocated }) => !isColocated).map(({ text }) => ({ observer, text })),
  );
  assignCalledServers(directory.nodes, lines);

  return assignKinds([...kindSigns(streamsOf, servers), ...addEmptyLogOwners(directory, emptyLogs)]);
}

/** The name, log formats, startup banners and detected server of each node. */
function kindSigns(streamsOf: ReadonlyMap<Node, StreamScan[]>, detected: DetectedServers): KindSigns[] {
  const servers = new Map<string, string>();
  for (const [{ cluster }, server] of detected) servers.set(cluster, servers.get(cluster) || (server ?? ''));
  // A quiet member's few lines may have no signature. Without this its peer would pass for the only database.
  const peerServer = ({ cluster }: Node, streams: readonly StreamScan[]): string =>
    bannersOf(streams).length === 0 ? (servers.get(cluster) ?? '') : '';
  return [...streamsOf].map(([node, streams]) => ({
    node,
    signs: [
      ...streams.flatMap(usualFormats),
      // A shared machine is named after at most one of its servers, and that name is in the banners of all.
      ...(node.colocated && node.server
        ? [node.server.name]
        : [node.name, ...bannersOf(streams), detected.get(node) ?? peerServer(node, streams)]),
    ],
  }));
}

function bannersOf(streams: readonly StreamScan[]): string[] {
  return streams
    .flatMap((stream) => stream.excerpts.all().filter(({ signal }) => signal === 'process-started'))
    .slice(0, 4)
    .map((excerpt) => excerpt.text);
}

/**
 * A format counts for a stream if it has this share of the commonest format's shapes. A rarer one may be quoted: a
 * client's traceback ends with the `DETAIL:` or `HINT:` of its database.
 */
const MIN_FORMAT_SHARE = 0.25;

function usualFormats({ formats }: StreamScan): string[] {
  const max = Math.max(...formats.values());
  return [...formats].filter(([, records]) => records >= max * MIN_FORMAT_SHARE).map(([format]) => format);
}

const MAX_TEMPLATES = 60;

/** The known server that wrote some logs, by its signatures. */
function detectServer(streams: readonly StreamScan[]): string | undefined {
  const kinds = streams.flatMap(({ stats }) => [...stats.templates.values()]).slice(0, MAX_TEMPLATES);
  return serverBySignature(
    kinds.flatMap(({ table, rows: [row] }) => (row === undefined ? [] : table.record(row).event.raw)),
  );
}
