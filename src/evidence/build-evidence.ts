import { FactCollector } from '../facts/fact-collector.ts';
import { taskLedger } from '../facts/tasks.ts';
import type { Catalogue } from '../patterns/catalogue.ts';
import type { LogScan } from '../scan/log-scan.ts';
import { factCollectors, type StreamScan } from '../scan/stream-scan.ts';
import type { Node } from '../topology/node.ts';
import type { FrozenDirectory, NodeDirectory } from '../topology/node-directory.ts';
import { sitesOf, withinSite } from '../topology/sites.ts';
import { splitBaseline } from './baseline-noise.ts';
import { colocatedServers } from './colocated.ts';
import type { ClusterEvidence } from './evidence.ts';
import { activityOf, emptyLogs, logCoverage, type TailedLogs, tailedLogs } from './log-coverage.ts';
import { callGraph, hasOnlyErrors, nodeFacts } from './node-facts.ts';
import {
  identifyNodes,
  type NodeLogs,
  type ScannedInput,
  type ServiceRecords,
  settleIdentity,
} from './node-identity.ts';
import type { NodeExcerpts } from './observe.ts';
import { serviceExcerpts, serviceLogs } from './service-logs.ts';
import { splitSystems } from './systems.ts';

/** The evidence in a scan, and what the summary needs about each node. */
export interface BuiltEvidence {
  /** The evidence of all nodes together. */
  input: ClusterEvidence;
  /** The nodes of `input`. */
  directory: FrozenDirectory;
  /** The evidence of each independent system. */
  systems: readonly ClusterEvidence[];
  streamsOf: ReadonlyMap<Node, StreamScan[]>;
  /** The structural facts in all logs of each node. */
  collectors: ReadonlyMap<Node, FactCollector>;
  tailed: TailedLogs | undefined;
}

/** The evidence of one set of nodes. */
type Collected = Omit<BuiltEvidence, 'systems' | 'tailed'>;

/** Identifies the nodes, turns their excerpts into observations and facts, and separates independent systems. */
export function buildEvidence(
  scan: LogScan,
  catalogue: Catalogue,
  files: ScannedInput['files'] = [],
): BuiltEvidence {
  const scanned = { scan, catalogue, files };
  const streams = [...scan.streams.values()];
  const tailed = tailedLogs(scan);
  const all = collectEvidence(groupByNode(scanned, identifyNodes(scanned, streams), streams), tailed);
  const sites = sitesOf(streams);

  /** Treats some streams as if there were no others, but keeps the names that their nodes have among all. */
  const collectSubset = (own: readonly StreamScan[]): Collected => {
    const directory =
      sites.length > 0
        ? identifyNodes({ ...scanned, files: [] }, own.map(withinSite))
        : identifyNodes(scanned, own);
    for (const node of directory.nodes)
      node.name = all.directory.ofStream(node.streams[0] ?? '')?.name ?? node.name;
    return collectEvidence(groupByNode(scanned, directory, own), tailed);
  };
  const systemsOf = ({ input, streamsOf }: Collected): ClusterEvidence[] => {
    const observations = input.observations.filter(
      ({ match, isBaseline }) => match === 'phrase' && !isBaseline,
    );
    const groups = splitSystems({ ...input, observations }, streamsOf);
    if (groups.length < 2) return [input];
    return groups.map((nodes) => collectSubset(nodes.flatMap((node) => streamsOf.get(node) ?? [])).input);
  };
  const systems = sites.length > 0 ? sites.flatMap((own) => systemsOf(collectSubset(own))) : systemsOf(all);
  return { ...all, systems, tailed };
}

function groupByNode(
  scanned: ScannedInput,
  directory: NodeDirectory,
  streams: readonly StreamScan[],
): NodeLogs {
  const streamsOf = new Map<Node, StreamScan[]>();
  const collectors = new Map<Node, FactCollector>();
  for (const node of directory.nodes.filter((each) => each.streams.length > 0)) {
    const own = streams.filter((stream) => node.streams.includes(stream.key));
    streamsOf.set(node, own);
    collectors.set(node, mergeFacts(node, own));
    if (own.some((stream) => stream.formats.has('access-log'))) node.datesByRequest = true;
  }
  return { ...scanned, directory, streamsOf, collectors };
}

function collectEvidence(logs: NodeLogs, tailed: TailedLogs | undefined): Collected {
  const { scan, catalogue, files, streamsOf, collectors } = logs;
  const activities = [...collectors.values()].map(({ activity }) => activity);
  const startMs =
    extreme(
      Math.min,
      activities.map(({ firstMs }) => firstMs),
    ) ?? 0;
  const endMs =
    extreme(
      Math.max,
      activities.map(({ lastMs }) => lastMs),
    ) ?? 0;
  // Status reports from Kubernetes do not show that a node is running, and their absence is not a gap in its log.
  const written = serviceFacts(logs, endMs, ({ isStatusStream }) => !isStatusStream);
  const activity = new Map(
    [...written].flatMap(([node, { activity: own }]) =>
      activityOf(node, own, startMs, logCoverage(own, streamsOf.get(node) ?? [], startMs, tailed)),
    ),
  );
  const facts = nodeFacts(written, startMs, endMs);
  const { directory, observations } = settleIdentity(
    logs,
    serviceRecords(logs, { startMs, endMs, activity }),
    facts,
  );
  const input: ClusterEvidence = {
    catalogue,
    nodes: [...streamsOf.keys()],
    knownNodes: directory.nodes,
    startMs,
    endMs,
    onlyErrors: hasOnlyErrors([...written.values()]),
    emptyLogs: emptyLogs(files),
    observations,
    wrongClocks: [],
    facts,
    serving: new Set([...written].flatMap(([node, { requests }]) => (requests.serves ? node : []))),
    callGraph: callGraph(written),
    tasks: taskLedger([...collectors.values()]),
    activity,
    templateText: (id) =>
      scan.miner.templates().find((template) => template.id === scan.miner.resolve(id))?.text ?? '',
  };
  return { input, directory, streamsOf, collectors };
}

/** The records of each node's service, with baseline noise set apart. */
function serviceRecords(
  logs: NodeLogs,
  { startMs, endMs, activity }: Pick<ClusterEvidence, 'startMs' | 'endMs' | 'activity'>,
): ServiceRecords {
  const baseline: NodeExcerpts[] = [];
  const notable: NodeExcerpts[] = [];
  for (const [observer, streams] of logs.streamsOf) {
    const excerpts = serviceExcerpts(streams, endMs, colocatedServers(observer, logs.streamsOf));
    // Logs are collected at different times, so noise only has to last as long as the node's own log.
    const own = activity.get(observer);
    const span = { startMs: own?.keptFromMs ?? startMs, endMs: own?.lastMs ?? endMs };
    const parts = splitBaseline(excerpts, streams, logs.catalogue, span);
    const starts = streams.map(({ facts }) =>
      facts.activity.hasTimestamps ? facts.activity.firstMs : undefined,
    );
    const firstMs = extreme(Math.min, starts);
    baseline.push({ observer, firstMs, excerpts: parts.baseline });
    notable.push({ observer, firstMs, excerpts: parts.notable });
  }
  return { startMs, baseline, notable, templates: serviceFacts(logs, endMs) };
}

/** The facts in the logs of each node's service, without the other programs on its machine. */
function serviceFacts(
  { streamsOf, collectors }: NodeLogs,
  endMs: number,
  include: (stream: StreamScan) => boolean = () => true,
): Map<Node, FactCollector> {
  return new Map(
    [...collectors].map(([node, all]) => {
      const own = serviceLogs(streamsOf.get(node) ?? [], endMs).filter(include);
      const isAll = own.length === node.streams.length && own.every(({ colocatedFacts }) => !colocatedFacts);
      return [node, isAll ? all : mergeFacts(node, own, ({ facts }) => [facts])];
    }),
  );
}

function mergeFacts(node: Node, streams: readonly StreamScan[], factsOf = factCollectors): FactCollector {
  const all = new FactCollector(node.name, streams[0]?.source ?? node.name);
  for (const part of streams.flatMap(factsOf)) all.merge(part);
  return all;
}

/** The minimum or maximum of the times that are known. */
function extreme(
  pick: (a: number, b: number) => number,
  times: readonly (number | undefined)[],
): number | undefined {
  const known = times.filter((ms) => ms !== undefined);
  return known.length > 0 ? known.reduce((a, b) => pick(a, b)) : undefined;
}
