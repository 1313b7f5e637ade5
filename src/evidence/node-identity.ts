import type { FactCollector } from '../facts/fact-collector.ts';
import { WARM_UP } from '../facts/fields/column-set.ts';
import type { LogFile } from '../logs/event.ts';
import type { Catalogue } from '../patterns/catalogue.ts';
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
import { factsOf, type NodeFact } from './evidence.ts';
import { keywordExcerpts } from './keyword-matches.ts';
import { emptyLogs } from './log-coverage.ts';
import { byTime, type Observation } from './observation.ts';
import { type NodeExcerpts, type ObserveContext, observe, upstreamResolver } from './observe.ts';

// Feeds a scan to `src/topology`, which makes the decisions. `identifyNodes` opens a directory and `settleIdentity`
// freezes it.

/** A finished scan and the files behind it. */
export interface ScannedInput {
  scan: LogScan;
  catalogue: Catalogue;
  /** Includes the empty files, which also show which nodes exist. */
  files: readonly Pick<LogFile, 'name' | 'bytes'>[];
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
  { scan, catalogue: { signals }, files }: ScannedInput,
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
  const emptyFiles = files.flatMap(({ name, bytes }) => (bytes === 0 ? name : []));
  return resolveNodes(streams, templatesOf, errorsOf, emptyFiles);
}

/**
 * Completes the identity of the nodes and freezes it. The observations come from the same step, because resolving the
 * names in a record is what discovers the nodes that have no logs, and shows which nodes form a cluster.
 */
export function settleIdentity(
  logs: NodeLogs,
  { startMs, notable, baseline, templates }: ServiceRecords,
  facts: readonly NodeFact[],
): { directory: FrozenDirectory; observations: Observation[] } {
  const { scan, catalogue, directory, streamsOf } = logs;
  const nodeOfKind = describeNodes(logs, notable);
  const context: ObserveContext = {
    directory,
    catalogue,
    nodeOfKind,
    upstreamOf: upstreamResolver(directory, streamsOf),
    startMs,
    reversedFiles: scan.reversedFiles,
    finalId: (id) => scan.miner.resolve(id),
  };
  mergeByServer(directory.nodes, new Map([...streamsOf].map(([node, own]) => [node, detectServer(own)])));
  const provisional = observe(context, notable);
  const wasSplit = refineClusters(directory.nodes, streamsOf, provisional);
  const phrases = wasSplit ? observe(context, notable) : provisional;
  const observations = [
    ...phrases,
    ...observe(context, baseline, { isBaseline: true }),
    ...observe(context, keywordExcerpts(templates, phrases, catalogue, scan), { match: 'keyword' }),
  ];
  addFailedUpstreams(directory, facts);
  return { directory: directory.freeze(), observations: observations.sort(byTime) };
}

/** Adds the servers and services that only an access log names, so that a finding can blame them. */
function addFailedUpstreams(directory: NodeDirectory, facts: readonly NodeFact[]): void {
  const failures = [...factsOf({ facts }, 'bad-requests'), ...factsOf({ facts }, 'bad-route')];
  for (const { node: proxy, servers, healthyServers, service } of failures) {
    const named = servers.map((server) => directory.resolve(server, proxy) ?? directory.addHost(server));
    const name = serviceCalled(service);
    const isWholeService = healthyServers.length === 0 && !named.some(hasOwnLog);
    if (name !== undefined && isWholeService && instancesCalled(service, directory.nodes).length === 0)
      directory.addHost(name);
  }
}

/** Finds the owners of unclaimed addresses and empty logs, and the kind of each node. */
function describeNodes(
  { directory, streamsOf, collectors, files }: NodeLogs,
  notable: readonly NodeExcerpts[],
): ObserveContext['nodeOfKind'] {
  const lines = notable.flatMap(({ observer, excerpts }) =>
    excerpts.filter(({ isColocated }) => !isColocated).map(({ text }) => ({ observer, text })),
  );
  assignUpstreams(directory, new Map([...collectors].map(([node, facts]) => [node, firstLines(facts)])));
  assignCalledServers(directory.nodes, lines);
  assignAddressesByMention(directory, lines);
  return assignKinds([...kindSigns(streamsOf), ...addEmptyLogOwners(directory, emptyLogs(files))]);
}

/** The first lines of each frequent template. */
function firstLines({ templates }: FactCollector): string[] {
  return [...templates.values()].flatMap(({ kept }) =>
    kept.length < WARM_UP ? [] : kept.slice(0, WARM_UP).map(({ event }) => event.raw),
  );
}

/** The name, log formats, startup banners and detected server of each node. */
function kindSigns(streamsOf: ReadonlyMap<Node, StreamScan[]>): KindSigns[] {
  const servers = new Map<string, string>();
  for (const [{ cluster }, streams] of streamsOf)
    servers.set(cluster, servers.get(cluster) || (detectServer(streams) ?? ''));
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
        : [node.name, ...bannersOf(streams), detectServer(streams) ?? peerServer(node, streams)]),
    ],
  }));
}

function bannersOf(streams: readonly StreamScan[]): string[] {
  return streams
    .flatMap((stream) => stream.excerpts.all())
    .filter((excerpt) => excerpt.signal === 'process-started')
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
