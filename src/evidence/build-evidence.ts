import { WARM_UP } from '../facts/column-set.ts';
import { FactCollector } from '../facts/fact-collector.ts';
import { taskLedger } from '../facts/tasks/task-ledger.ts';
import type { TimeBins } from '../facts/time-bins.ts';
import type { LogFile } from '../logs/event.ts';
import type { Catalogue } from '../patterns/catalogue.ts';
import type { LogScan } from '../scan/log-scan.ts';
import { factCollectors, type StreamScan } from '../scan/stream-scan.ts';
import {
  assignAddressesByMention,
  assignCalledServers,
  assignUpstreams,
  type ObservedLine,
} from '../topology/call-targets.ts';
import { mergeByServer, mergeListedPeers, splitClusters, splitServices } from '../topology/clusters.ts';
import type { Node } from '../topology/node.ts';
import type { NodeDirectory } from '../topology/node-directory.ts';
import { kindResolver } from '../topology/node-kinds.ts';
import { resolveNodes } from '../topology/resolve-nodes.ts';
import { sitesOf, withinSite } from '../topology/sites.ts';
import type { HintedStream } from '../topology/streams.ts';
import { addEmptyLogOwners } from '../topology/unlogged-nodes.ts';
import { splitBaseline } from './baseline-noise.ts';
import { colocatedServers } from './colocated.ts';
import type { ClusterEvidence } from './evidence.ts';
import { keywordExcerpts } from './keyword-matches.ts';
import { activityOf, emptyLogs, logCoverage, type TailedLogs, tailedLogs } from './log-coverage.ts';
import { callGraph, hasOnlyErrors, nodeFacts } from './node-facts.ts';
import { kindSigns } from './node-identity.ts';
import { byTime, ObservationIndex } from './observation.ts';
import { type NodeExcerpts, type ObserveContext, observe, upstreamResolver } from './observe.ts';
import { serviceExcerpts, serviceLogs } from './service-logs.ts';
import { splitSystems } from './systems.ts';

/** A case made of a scan, and what the summary needs of each node. */
export interface BuiltEvidence {
  /** All nodes on one time line. */
  input: ClusterEvidence;
  /** The names of all nodes. */
  directory: NodeDirectory;
  /** The same, a case for each system that has nothing to do with the others. */
  systems: readonly ClusterEvidence[];
  streamsOf: ReadonlyMap<Node, StreamScan[]>;
  /** What the records of each node show by their times and numbers. */
  collectors: ReadonlyMap<Node, FactCollector>;
  tailed: TailedLogs | undefined;
}

/** All that were handed over: the empty ones too tell which nodes there are. */
type Files = readonly Pick<LogFile, 'name' | 'bytes'>[];

/** What was read of each node, before it is placed on a time line. */
interface Reading extends Pick<BuiltEvidence, 'streamsOf' | 'collectors' | 'tailed'> {
  scan: LogScan;
  catalogue: Catalogue;
  directory: NodeDirectory;
  files: Files;
}

/** Resolves who is who, places every excerpt on one time line and states the facts of each node. */
export function buildEvidence(scan: LogScan, catalogue: Catalogue, files: Files = []): BuiltEvidence {
  const streams = [...scan.streams.values()];
  const tailed = tailedLogs(scan);
  const whole = readNodes(
    { scan, catalogue, tailed, files },
    resolve({ scan, catalogue, files }, streams),
    streams,
  );
  const { streamsOf, collectors } = whole;
  const input = tell(whole);
  const sites = sitesOf(streams);
  const partOf = (own: readonly StreamScan[]): Reading => readPart(whole, own, sites.length > 0);
  const systemsOf = (reading: Reading, told = tell(reading)): ClusterEvidence[] => {
    const known = told.observations.filter(({ match, isBaseline }) => match === 'phrase' && !isBaseline);
    const parts = splitSystems({ ...told, observations: known }, reading.streamsOf);
    if (parts.length < 2) return [told];
    return parts.map((nodes) => tell(partOf(nodes.flatMap((node) => reading.streamsOf.get(node) ?? []))));
  };
  const systems = sites.length > 0 ? sites.flatMap((own) => systemsOf(partOf(own))) : systemsOf(whole, input);
  return { input, directory: whole.directory, systems, streamsOf, collectors, tailed };
}

/** Finds out who is who among some streams. */
function resolve(
  { scan, catalogue: { signals }, files }: Pick<Reading, 'scan' | 'catalogue' | 'files'>,
  streams: readonly HintedStream[],
): NodeDirectory {
  const kindsOf = (key: string): number[] => {
    const stream = scan.streams.get(key);
    // The machines of a database and of its callers write the same.
    if (stream === undefined || stream.programs.isSystemOnly) return [];
    return [...stream.facts.kinds.keys()].map((id) => scan.miner.resolve(id));
  };
  const troublesOf = (key: string): string[] =>
    (scan.streams.get(key)?.excerpts.all() ?? []).flatMap(({ signal, text }) =>
      signals.get(signal)?.tone === 'bad' ? text : [],
    );
  const unwritten = files.flatMap(({ name, bytes }) => (bytes === 0 ? name : []));
  return resolveNodes(streams, kindsOf, troublesOf, unwritten);
}

/** Gathers what each node wrote. */
function readNodes(
  read: Pick<Reading, 'scan' | 'catalogue' | 'tailed' | 'files'>,
  directory: NodeDirectory,
  streams: readonly StreamScan[],
): Reading {
  const streamsOf = new Map<Node, StreamScan[]>();
  const collectors = new Map<Node, FactCollector>();
  for (const node of directory.nodes.filter((each) => each.streams.length > 0)) {
    const own = streams.filter((stream) => node.streams.includes(stream.key));
    streamsOf.set(node, own);
    collectors.set(node, collect(node, own));
    if (own.some((stream) => stream.formats.has('access-log'))) node.datesByRequest = true;
  }
  return { ...read, directory, streamsOf, collectors };
}

/** One system read as if there were no other, its nodes under the names that they have among all. */
function readPart(whole: Reading, streams: readonly StreamScan[], isInSite: boolean): Reading {
  const directory = isInSite
    ? resolve({ ...whole, files: [] }, streams.map(withinSite))
    : resolve(whole, streams);
  for (const node of directory.nodes)
    node.name = whole.directory.ofStream(node.streams[0] ?? '')?.name ?? node.name;
  return readNodes(whole, directory, streams);
}

/** What the nodes of a reading say, on one time line. */
function tell({
  scan,
  catalogue,
  directory,
  streamsOf,
  collectors,
  tailed,
  files,
}: Reading): ClusterEvidence {
  const activities = [...collectors].map(([node, collector]) => [node, collector.activity] as const);
  const startMs = least(activities.map(([, activity]) => activity.firstMs)) ?? 0;
  const endMs = -(
    least(activities.map(([, { lastMs }]) => (lastMs === undefined ? undefined : -lastMs))) ?? 0
  );
  // That Kubernetes says something of a node is no sign of life, and that it says nothing no silence.
  const written = ofServices({ streamsOf, collectors }, endMs, ({ isStatusStream }) => !isStatusStream);
  const activity = new Map(
    [...written].flatMap(([node, { activity: own }]) =>
      activityOf(node, own, startMs, logCoverage(own, streamsOf.get(node) ?? [], startMs, tailed)),
    ),
  );
  // Logs are fetched at different times: what is always there is so until its own log ends.
  const told = tellApart(streamsOf, catalogue, endMs, (node) => ({
    startMs: activity.get(node)?.keptFromMs ?? startMs,
    endMs: activity.get(node)?.lastMs ?? endMs,
  }));
  assignUpstreams(
    directory,
    new Map([...collectors].map(([node, collector]) => [node, firstLinesOf(collector)])),
  );
  assignCalledServers(directory.nodes, namingLines(told.standing));
  assignAddressesByMention(directory, namingLines(told.standing));
  const empty = emptyLogs(files);
  const ofKind = kindResolver([...kindSigns(streamsOf), ...addEmptyLogOwners(directory, empty)]);
  const context: ObserveContext = {
    directory,
    catalogue,
    nodeOfKind: ofKind,
    upstreamOf: upstreamResolver(directory, streamsOf),
    startMs,
    turnedFiles: scan.reversedFiles,
    finalId: (id) => scan.miner.resolve(id),
  };
  mergeByServer(directory.nodes, streamsOf);
  const heard = observe(context, told.standing);
  mergeListedPeers(directory.nodes, heard);
  // Who is meant by a name or a number that two clusters have is known once they are told apart.
  const testimony = { streamsOf, observations: new ObservationIndex(heard) };
  const isParted = [splitServices(testimony), splitClusters(directory.nodes, testimony)].includes(true);
  const phrases = isParted ? observe(context, told.standing) : heard;
  const keywords = keywordExcerpts(ofServices({ streamsOf, collectors }, endMs), phrases, catalogue, scan);
  const observations = [
    ...phrases,
    ...observe(context, told.steady, { isBaseline: true }),
    ...observe(context, keywords, { match: 'keyword' }),
  ];
  return {
    catalogue,
    nodes: [...streamsOf.keys()],
    knownNodes: [...directory.nodes],
    startMs,
    endMs,
    onlyErrors: hasOnlyErrors([...written.values()]),
    emptyLogs: empty,
    observations: observations.sort(byTime),
    wrongClocks: [],
    facts: nodeFacts(written, startMs, endMs),
    usualRequests: new Map([...written].map(([node, { requests }]) => [node, requests.usual()])),
    serving: new Set([...written].flatMap(([node, { requests }]) => (requests.serves ? node : []))),
    callGraph: callGraph(written),
    tasks: taskLedger([...collectors.values()]),
    activity,
    templateText: (id) =>
      scan.miner.templates().find((template) => template.id === scan.miner.resolve(id))?.text ?? '',
  };
}

/** Leaders that change all the time are some software's everyday (a lock, a lease), or noise. */
const LEADERSHIP = new Set(['leader-elected', 'role-primary', 'role-replica']);

function tellApart(
  streamsOf: ReadonlyMap<Node, StreamScan[]>,
  catalogue: Catalogue,
  endMs: number,
  spanOf: (node: Node) => { startMs: number; endMs: number },
): { steady: NodeExcerpts[]; standing: NodeExcerpts[] } {
  const canBeSteady = (signal: string): boolean =>
    catalogue.signals.get(signal)?.tone === 'bad' || LEADERSHIP.has(signal);
  const steady: NodeExcerpts[] = [];
  const standing: NodeExcerpts[] = [];
  for (const [observer, streams] of streamsOf) {
    const parts = splitBaseline(
      serviceExcerpts(streams, endMs, colocatedServers(observer, streamsOf)),
      ratesOf(streams),
      canBeSteady,
      spanOf(observer),
    );
    const firstMs = least(
      streams.map(({ facts }) => (facts.activity.tellsTimes ? facts.activity.firstMs : undefined)),
    );
    steady.push({ observer, firstMs, excerpts: parts.baseline });
    standing.push({ observer, firstMs, excerpts: parts.notable });
  }
  return { steady, standing };
}

function ratesOf(streams: readonly StreamScan[]): Map<string, TimeBins[]> {
  const rates = new Map<string, TimeBins[]>();
  for (const stream of streams) {
    for (const [signal, bins] of stream.rates) rates.set(signal, [...(rates.get(signal) ?? []), bins]);
  }
  return rates;
}

/** What some of the logs of each node show, without the other programs of its machine. */
function ofServices(
  { streamsOf, collectors }: Pick<Reading, 'streamsOf' | 'collectors'>,
  endMs: number,
  counts: (stream: StreamScan) => boolean = () => true,
): Map<Node, FactCollector> {
  return new Map(
    [...collectors].map(([node, all]) => {
      const own = serviceLogs(streamsOf.get(node) ?? [], endMs).filter(counts);
      const isAll = own.length === node.streams.length && own.every(({ colocatedFacts }) => !colocatedFacts);
      return [node, isAll ? all : collect(node, own, ({ facts }) => [facts])];
    }),
  );
}

function collect(node: Node, streams: readonly StreamScan[], factsOf = factCollectors): FactCollector {
  const all = new FactCollector(node.name, streams[0]?.source ?? node.name);
  for (const part of streams.flatMap(factsOf)) all.merge(part);
  return all;
}

/** The first lines of each kind that a node writes often. */
function firstLinesOf({ kinds }: FactCollector): string[] {
  return [...kinds.values()].flatMap(({ kept }) =>
    kept.length < WARM_UP ? [] : kept.slice(0, WARM_UP).map(({ event }) => event.raw),
  );
}

function* namingLines(told: readonly NodeExcerpts[]): Generator<ObservedLine> {
  for (const { observer, excerpts } of told)
    for (const { text, isColocated } of excerpts) if (!isColocated) yield { observer, text };
}

function least(values: readonly (number | undefined)[]): number | undefined {
  let least: number | undefined;
  for (const value of values)
    if (value !== undefined && (least === undefined || value < least)) least = value;
  return least;
}
