import type { Catalog } from '../../catalog/patterns/catalog.ts';
import type { FactCollector } from '../facts/fact-collector.ts';
import { WARM_UP } from '../facts/fields/column-set.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import { assignAddressesByMention, assignCalledServers, assignUpstreams } from '../topology/call-targets.ts';
import { mergeByServer, refineClusters } from '../topology/clusters.ts';
import { instancesCalled, serviceCalled } from '../topology/names.ts';
import type { Node } from '../topology/node.ts';
import { hasOwnLog } from '../topology/node.ts';
import type { FrozenDirectory, NodeDirectory } from '../topology/node-directory.ts';
import { assignKinds, type KindSigns } from '../topology/node-kinds.ts';
import { serverBySignature } from '../topology/products.ts';
import { resolveNodes } from '../topology/resolve-nodes.ts';
import type { HintedStream } from '../topology/streams.ts';
import { addEmptyLogOwners } from '../topology/unlogged-nodes.ts';
import { type EmptyLog, factsOf, type NodeFact } from './evidence.ts';
import type { KeywordSearch } from './keyword-matches.ts';
import { byTime, type Observation } from './observation.ts';
import { limitKeywords, limitPhrases } from './observation-budget.ts';
import { type NodeExcerpts, type ObserveContext, observe, upstreamResolver } from './observe.ts';

// Feeds a scan to `src/diagnosis/topology`, which makes the decisions. `identifyNodes` opens a directory and `settleIdentity`
// freezes it.

/** A finished scan, and what is derived from it once for all nodes and systems. */
export interface ScannedInput {
  scan: LogScan;
  catalog: Catalog;
  /** Empty files also show which nodes exist. */
  emptyFiles: readonly string[];
  emptyLogs: readonly EmptyLog[];
  templateText: (id: number) => string;
  findKeywords: KeywordSearch;
}

/** The logs of some nodes, by node. Their identity is not settled yet. */
export interface NodeLogs extends ScannedInput {
  directory: NodeDirectory;
  streamsOf: ReadonlyMap<Node, StreamScan[]>;
  /** The structural facts in all logs of each node. */
  collectors: ReadonlyMap<Node, FactCollector>;
}

/** The records from which observations are made. */
export interface ServiceRecords {
  /** The start of all logs. */
  startMs: number;
  /** Phrase matches that are not baseline noise. */
  notable: readonly NodeExcerpts[];
  baseline: readonly NodeExcerpts[];
  /** The templates of each node's service, in which keywords are searched. */
  templates: ReadonlyMap<Node, FactCollector>;
}

/** Groups streams into nodes and gives these the names and addresses in their identity hints. */
export function identifyNodes(
  { scan, catalog: { signals }, emptyFiles }: ScannedInput,
  streams: readonly HintedStream[],
): NodeDirectory {
  const templatesOf = (key: string): number[] => {
    const stream = scan.streams.get(key);
    // System logs look the same on a database's machine and on those of its clients.
    if (stream === undefined || stream.programs.isSystemOnly) return [];
    return [...stream.facts.templates.keys()].map((id) => scan.miner.resolve(id));
  };
  const errorsOf = (key: string): string[] =>
    (scan.streams.get(key)?.excerpts.all() ?? []).flatMap(({ signal, text }) =>
      signals.get(signal)?.tone === 'bad' ? text : [],
    );
  return resolveNodes(streams, templatesOf, errorsOf, emptyFiles);
}

/**
 * Completes the identity of the nodes and freezes it. The observations come from the same step, because resolving the
 * names in a record is what discovers the nodes that have no logs, and shows which nodes form a cluster.
 * @param budget the number of observations; excerpts beyond it are dropped before their names are resolved
 */
export function settleIdentity(
  logs: NodeLogs,
  records: ServiceRecords,
  facts: readonly NodeFact[],
  budget: number,
): { directory: FrozenDirectory; observations: Observation[] } {
  const { scan, catalog, directory, streamsOf } = logs;
  const { startMs, templates } = records;
  const { notable, baseline } = limitPhrases(records.notable, records.baseline, budget);
  const servers = new Map([...streamsOf].map(([node, own]) => [node, detectServer(own)]));
  const nodeOfKind = describeNodes(logs, notable, servers);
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
  const provisional = observe(context, notable);
  const wasSplit = refineClusters(directory.nodes, streamsOf, provisional);
  const phrases = wasSplit ? observe(context, notable) : provisional;
  const noise = observe(context, baseline, { isBaseline: true });
  const keywords = limitKeywords(
    logs.findKeywords(templates, phrases),
    phrases.length + noise.length,
    budget,
  );
  const observations = [...phrases, ...noise, ...observe(context, keywords, { match: 'keyword' })];
  addFailedUpstreams(directory, facts);
  return { directory: directory.freeze(), observations: observations.sort(byTime) };
}

/** Adds the servers and services that only an access log names, so that a finding can blame them. */
function addFailedUpstreams(directory: NodeDirectory, facts: readonly NodeFact[]): void {
  const failures = [...factsOf({ facts }, 'bad-requests'), ...factsOf({ facts }, 'bad-route')];
  const checked = new Set<string>();
  for (const { node: proxy, servers, healthyServers, service } of failures) {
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

/** Finds the owners of unclaimed addresses and empty logs, and the kind of each node. */
function describeNodes(
  { directory, streamsOf, collectors, emptyLogs }: NodeLogs,
  notable: readonly NodeExcerpts[],
  servers: DetectedServers,
): ObserveContext['nodeOfKind'] {
  const lines = notable.flatMap(({ observer, excerpts }) =>
    excerpts.filter(({ isColocated }) => !isColocated).map(({ text }) => ({ observer, text })),
  );
  assignUpstreams(directory, new Map([...collectors].map(([node, facts]) => [node, firstLines(facts)])));
  assignCalledServers(directory.nodes, lines);
  assignAddressesByMention(directory, lines);
  return assignKinds([...kindSigns(streamsOf, servers), ...addEmptyLogOwners(directory, emptyLogs)]);
}

/** The first lines of each frequent template. */
function firstLines({ templates }: FactCollector): string[] {
  return [...templates.values()].flatMap((stats) =>
    stats.count < WARM_UP ? [] : stats.kept.slice(0, WARM_UP).map(({ event }) => event.raw),
  );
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

/** A rarer format may be quoted: a client's traceback ends with the `DETAIL:` or `HINT:` of its database. */
const MIN_FORMAT_SHARE = 0.25;

function usualFormats({ formats }: StreamScan): string[] {
  const max = Math.max(...formats.values());
  return [...formats].filter(([, records]) => records >= max * MIN_FORMAT_SHARE).map(([format]) => format);
}

const MAX_TEMPLATES = 60;

/** The known server that wrote some logs, by its signatures. */
function detectServer(streams: readonly StreamScan[]): string | undefined {
  const kinds = streams.flatMap(({ facts }) => [...facts.templates.values()]).slice(0, MAX_TEMPLATES);
  return serverBySignature(
    kinds.flatMap(({ kept, afterPauses }) => kept[0]?.event.raw ?? afterPauses[0]?.text ?? []),
  );
}
