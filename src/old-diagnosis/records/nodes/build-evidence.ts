import type { Catalog } from '../../../catalog/patterns/catalog.ts';
import { groupBy, tally } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { once } from '../../../common/once.ts';
import type { LogFile } from '../../../logs/event.ts';
import { SystemMap } from '../../../system/map.ts';
import type { Node } from '../../../system/node.ts';
import type { FrozenDirectory, NodeDirectory } from '../../../system/node-directory.ts';
import { sitesOf, withinSite } from '../../../system/sites.ts';
import { LIMITS } from '../../read/limits.ts';
import type { NodeExcerpts } from '../observations/observe.ts';
import type { LogScan } from '../pass/log-scan.ts';
import { type StreamScan, statsOf } from '../pass/stream-scan.ts';
import { StreamStats } from '../pass/stream-stats.ts';
import { type LineSurvey, surveyLines } from '../requests/survey-lines.ts';
import { writtenFaults } from '../requests/written-faults.ts';
import { colocatedServers } from './colocated.ts';
import type { ClusterEvidence } from './evidence.ts';
import { activityOf, emptyLogs, type TailedLogs, tailedLogs } from './log-coverage.ts';
import { callGraph, hasOnlyErrors, nodeFacts } from './node-facts.ts';
import { identifyNodes, type NodeLogs, type ScannedInput, settleIdentity } from './node-identity.ts';
import { serviceExcerpts, serviceLogs } from './service-logs.ts';
import { splitSystems } from './systems.ts';

/** The evidence built from a scan, with the streams and statistics of each node. */
export interface BuiltEvidence {
  /** The evidence of all nodes together. */
  input: ClusterEvidence;
  /** The nodes of `input`. */
  directory: FrozenDirectory;
  /** The evidence of each independent system. */
  systems: readonly ClusterEvidence[];
  streamsOf: ReadonlyMap<Node, StreamScan[]>;
  /** The merged statistics of all logs of each node. */
  streamStats: ReadonlyMap<Node, StreamStats>;

  tailed: TailedLogs | undefined;
  requests: LineSurvey;
}

/** The evidence of one set of nodes. */
type Collected = Omit<BuiltEvidence, 'systems' | 'tailed' | 'requests'>;

/** The smallest observation budget of a system. Alone, it may yield observations that it lacked among all nodes. */
const MIN_BUDGET = 100;

/** Identifies the nodes, turns their excerpts into observations and facts, and separates independent systems. */
export function buildEvidence(
  scan: LogScan,
  catalog: Catalog,
  files: readonly Pick<LogFile, 'name' | 'bytes'>[] = [],
  map = new SystemMap(),
): BuiltEvidence {
  const texts = once(() => new Map(scan.miner.templates().map(({ id, text }) => [id, text])));
  const templateText = (id: number): string => texts().get(scan.miner.resolve(id)) ?? '';
  const scanned: ScannedInput = {
    scan,
    catalog,
    emptyFiles: files.flatMap(({ name, bytes }) => (bytes === 0 ? name : [])),
    emptyLogs: emptyLogs(files),
    map,
    templateText,
  };
  const streams = [...scan.streams.values()];
  const tailed = tailedLogs(scan);
  const directory = identifyNodes(scanned, streams);
  // Grouping merges the rows of a node's streams.
  const requests = surveyLines(scan, (key) => ({
    node: directory.ofStream(key),
    service: scan.streams.get(key)?.resources[0]?.service,
  }));
  const logs = groupByNode(scanned, directory, streams);
  const all = collectEvidence(logs, { tailed, requests }, LIMITS.observations);
  const sites = sitesOf(streams);
  const observed = once(() => tally(all.input.observations.map(({ observer }) => observer)));

  /** The part of the budget for some streams, in proportion to the observations of their nodes among all. */
  const budgetOf = (own: readonly StreamScan[]): number => {
    const nodes = new Set(own.flatMap(({ key }) => all.directory.ofStream(key) ?? []));
    const count = sumBy(nodes, (node) => observed().get(node) ?? 0);
    return Math.max(MIN_BUDGET, (LIMITS.observations * count) / Math.max(1, all.input.observations.length));
  };
  /** Collects the evidence of some streams alone, but keeps the names that their nodes have among all. */
  const collectSubset = (own: readonly StreamScan[]): Collected => {
    const directory =
      sites.length > 0
        ? identifyNodes({ ...scanned, emptyFiles: [] }, own.map(withinSite))
        : identifyNodes(scanned, own);
    for (const node of directory.nodes)
      directory.rename(node, all.directory.ofStream(node.streams[0] ?? '')?.name ?? node.name);
    return collectEvidence(groupByNode(scanned, directory, own), { tailed, requests }, budgetOf(own));
  };
  const systemsOf = ({ input, streamsOf }: Collected): ClusterEvidence[] => {
    const groups = splitSystems(input, streamsOf);
    if (groups.length < 2) return [input];
    return groups.map((nodes) => collectSubset(nodes.flatMap((node) => streamsOf.get(node) ?? [])).input);
  };
  const systems = sites.length > 0 ? sites.flatMap((own) => systemsOf(collectSubset(own))) : systemsOf(all);
  return { ...all, systems, tailed, requests };
}

function groupByNode(
  scanned: ScannedInput,
  directory: NodeDirectory,
  streams: readonly StreamScan[],
): NodeLogs {
  const streamsOf = new Map<Node, StreamScan[]>();
  const streamStats = new Map<Node, StreamStats>();
  const byNode = groupBy(streams, ({ key }) => directory.ofStream(key));
  for (const node of directory.nodes.filter((each) => each.streams.length > 0)) {
    const own = byNode.get(node) ?? [];
    streamsOf.set(node, own);
    streamStats.set(node, mergeStats(node, own));
    if (own.some((stream) => stream.formats.has('access-log'))) node.datesByRequest = true;
  }
  return { ...scanned, directory, streamsOf, streamStats };
}

function collectEvidence(
  logs: NodeLogs,
  { tailed, requests }: Pick<BuiltEvidence, 'tailed' | 'requests'>,
  budget: number,
): Collected {
  const { catalog, streamsOf, streamStats } = logs;
  const activities = [...streamStats.values()].map(({ activity }) => activity);
  const startMs = extreme(Math.min, activities, ({ firstMs }) => firstMs) ?? 0;
  const endMs = extreme(Math.max, activities, ({ lastMs }) => lastMs) ?? 0;
  const service = new Map([...streamsOf].map(([node, own]) => [node, serviceLogs(own, endMs)]));
  const written = serviceStats(service, streamStats);
  const activity = new Map(
    [...written].flatMap(([node, own]) => activityOf(node, own, streamsOf.get(node) ?? [], tailed)),
  );
  const lines = new Map(
    [...service].map(([node, own]) => [node, own.flatMap(({ key }) => requests.byStream.get(key) ?? [])]),
  );
  const requestFaults = writtenFaults(requests.survey, lines);
  const served = [...lines].map(([node, own]) => [node, own.filter(({ callee }) => !callee)] as const);
  const { directory, observations } = settleIdentity(
    logs,
    excerptsOf(logs, service),
    startMs,
    requestFaults,
    budget,
  );
  const input: ClusterEvidence = {
    catalog,
    nodes: [...streamsOf.keys()],
    knownNodes: directory.nodes,
    startMs,
    endMs,
    onlyErrors: hasOnlyErrors([...written.values()]),
    emptyLogs: logs.emptyLogs,
    observations,
    wrongClocks: [],
    facts: nodeFacts(written),
    requestFaults,
    serving: new Map(served.filter(([, own]) => own.length > 0)),
    callGraph: callGraph(lines, logs.map),
    logs: written,
    activity,
    templateText: logs.templateText,
  };
  return { input, directory, streamsOf, streamStats };
}

/** The logs of each node's service. */
type ServiceLogs = ReadonlyMap<Node, readonly StreamScan[]>;

/** The phrase matches of each node's service. */
function excerptsOf({ streamsOf }: NodeLogs, service: ServiceLogs): NodeExcerpts[] {
  return [...streamsOf].map(([observer, streams]) => ({
    observer,
    firstMs: extreme(Math.min, streams, ({ stats }) =>
      stats.activity.hasTimestamps ? stats.activity.firstMs : undefined,
    ),
    excerpts: serviceExcerpts(streams, service.get(observer) ?? [], colocatedServers(observer, streamsOf)),
  }));
}

/** The statistics of each node's service, without the other programs on its machine. */
function serviceStats(service: ServiceLogs, streamStats: NodeLogs['streamStats']): Map<Node, StreamStats> {
  return new Map(
    [...streamStats].map(([node, all]) => {
      const own = service.get(node) ?? [];
      const isAll = own.length === node.streams.length && own.every(({ colocatedStats }) => !colocatedStats);
      return [node, isAll ? all : mergeStats(node, own, ownStats)];
    }),
  );
}

const ownStats = ({ stats }: StreamScan): StreamStats[] => [stats];

/** The merged statistics of some streams, named after their node. A single one is renamed in place, not copied. */
function mergeStats(node: Node, streams: readonly StreamScan[], partsOf = statsOf): StreamStats {
  const parts = streams.flatMap(partsOf);
  const [only] = parts;
  if (only !== undefined && parts.length === 1) {
    only.stream = node.name;
    return only;
  }
  const all = new StreamStats(node.name, streams[0]?.source ?? node.name);
  for (const part of parts) all.merge(part);
  return all;
}

/** The minimum or maximum of the times that are known. */
function extreme<Item>(
  pick: (a: number, b: number) => number,
  items: readonly Item[],
  timeOf: (item: Item) => number | undefined,
): number | undefined {
  const known = items.map(timeOf).filter((ms) => ms !== undefined);
  return known.length > 0 ? known.reduce((a, b) => pick(a, b)) : undefined;
}
