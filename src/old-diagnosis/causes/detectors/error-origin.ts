import { groupBy, maxBy } from '../../../common/collections.ts';
import type { Node } from '../../../system/node.ts';
import { protocolCalledIn } from '../../../system/products.ts';
import { AFTERMATH_MS } from '../../read/time-scales.ts';
import { placeOf, placesOf } from '../../records/nodes/evidence.ts';
import { type Observation, recordOf } from '../../records/observations/observation.ts';
import { type Spell, spellsOf } from '../../records/observations/spells.ts';
import { dependsOn } from '../timeline/dependencies.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';

// Finds the node on which an error arose, because clients and proxies also log what their server answered.

/** What one node logged about an error during one incident. */
interface Report {
  readonly observer: Node;
  readonly first: Observation;
  readonly lines: readonly Observation[];
  /** The node that its lines usually name. */
  readonly named: Node | undefined;
  /** Its lines are marked as the answer of a server. */
  readonly isQuote: boolean;
  /** Nothing shows that the observer serves other nodes. */
  readonly isClient: boolean;
}

/** The share of a report's lines that must name a node. A rarer name is part of the data, such as a label or a key. */
const MIN_NAMED_SHARE = 1 / 3;

/**
 * The node on which the error of each line arose; undefined if a client quotes a server that is not identified.
 * @param lines of one kind of error, in time order.
 */
export function originsOf(
  lines: readonly Observation[],
  timeline: ClusterTimeline,
): Map<Observation, Node | undefined> {
  const quotes = timeline.observations.find(['server-answer', 'server-quoted'], { steady: true });
  // A server logs its own errors with the same text that its clients receive.
  const quoted = new Set(
    quotes.filter(({ signal, observer }) => signal === 'server-quoted' || !isServer(observer)).map(recordOf),
  );
  // A call that got no socket failed before it left its machine, whichever node it names.
  const local = placesOf(timeline.observations.find(['no-socket'], { steady: true }));
  const called = calledNodes(timeline);
  const origins = new Map<Observation, Node | undefined>();
  for (const incident of spellsOf(lines, AFTERMATH_MS)) {
    const reports = reportsOf(incident, quoted, called);
    const firstHand = [...reports.values()].filter(
      (report) => !report.isQuote && !namedOrigin(report, reports),
    );
    const sources = new Map(
      [...reports].map(([node, report]) => [node, sourceOf(report, reports, firstHand, timeline)]),
    );
    for (const line of incident) {
      const isLocal = local.has(placeOf(line)) && !quoted.has(recordOf(line));
      // The source may be a proxy that relays the error in turn.
      const source = sources.get(line.observer);
      origins.set(line, isLocal ? line.observer : source && (sources.get(source) ?? source));
    }
  }
  return origins;
}

function reportsOf(
  incident: Spell,
  quoted: ReadonlySet<string>,
  called: ReadonlySet<Node>,
): Map<Node, Report> {
  const reports = new Map<Node, Report>();
  for (const [observer, lines] of groupBy(incident, (line) => line.observer)) {
    const [first = incident[0]] = lines;
    const bySubject = groupBy(lines, ({ subjects }) => subjects[0]);
    bySubject.delete(undefined);
    const [named, naming = []] = maxBy(bySubject, ([, some]) => some.length) ?? [];
    reports.set(observer, {
      observer,
      first,
      lines,
      named: naming.length >= lines.length * MIN_NAMED_SHARE ? named : undefined,
      isQuote: lines.filter((line) => quoted.has(recordOf(line))).length * 2 >= lines.length,
      isClient: !isServer(observer) && observer.ports.size === 0 && !called.has(observer),
    });
  }
  return reports;
}

/** The node from which an observer got the error; the observer itself if nothing suggests another. */
function sourceOf(
  report: Report,
  reports: ReadonlyMap<Node, Report>,
  firstHand: readonly Report[],
  timeline: ClusterTimeline,
): Node | undefined {
  const { observer, isQuote, isClient, first } = report;
  const source =
    namedOrigin(report, reports) ?? firstHand.find((other) => isUpstream(other, report, timeline))?.observer;
  if (source) return source;
  // Another client may name the server that both call.
  const named = isClient
    ? [...reports.values()].find((other) => namedOrigin(other, reports))?.named
    : undefined;
  if (named && isServer(named)) return named;
  // An application serves others and is a client all the same.
  const callsServer = isClient || (!isServer(observer) && protocolCalledIn(first) !== undefined);
  return isQuote && callsServer ? likelyServer(first, timeline) : observer;
}

/** The node that a report names, if the error is that node's. A server also names the clients that it fails. */
function namedOrigin(report: Report, reports: ReadonlyMap<Node, Report>): Node | undefined {
  const { observer, named, lines, first, isQuote, isClient } = report;
  if (named === undefined) return undefined;
  if (lines.some(({ peer }) => peer === named) && named.cluster === observer.cluster) return named;
  if (isServer(observer) && observer.kind !== 'proxy' && !isServer(named) && !isQuote) return undefined;
  const theirs = reports.get(named);
  if (theirs === undefined)
    return isQuote || (isClient && named.cluster !== observer.cluster) ? named : undefined;
  if (theirs.named !== observer) return named;
  // Of two nodes that name each other, the one that logged the error first is its origin.
  const isSecond = isQuote === theirs.isQuote ? theirs.first.timeMs < first.timeMs : isQuote;
  return isSecond ? named : undefined;
}

/** Whether the observer of `report` probably got the error from the observer of `other`. */
function isUpstream(other: Report, report: Report, { dependencies }: ClusterTimeline): boolean {
  const [server, caller] = [other.observer, report.observer];
  if (server === caller || (isServer(caller) && !isServer(server) && caller.kind !== 'proxy')) return false;
  if (report.isQuote) return true;
  return (
    server.cluster !== caller.cluster &&
    (dependsOn(dependencies, caller, server) ||
      (isServer(server) && !isServer(caller)) ||
      (report.isClient && (!other.isClient || other.first.timeMs < report.first.timeMs)))
  );
}

/** The server that a client most likely called: the only one of its protocol, the leader, or the replication source. */
function likelyServer(
  line: Observation,
  { nodes, leadership, observations }: ClusterTimeline,
): Node | undefined {
  const protocol = protocolCalledIn(line);
  const servers = nodes.filter((node) =>
    protocol === undefined ? isServer(node) && node.kind !== 'proxy' : node.protocol === protocol,
  );
  if (servers.length === 1) return servers[0];
  const fits = (node: Node): boolean => protocol === undefined || servers.includes(node);
  const term = leadership.terms.findLast(
    ({ leader, startMs, isIncumbent }) => fits(leader) && (isIncumbent || startMs <= line.timeMs),
  );
  const sources = observations
    .find(['replication-resumed'], { toMs: line.timeMs })
    .flatMap(({ subjects }) => subjects.slice(0, 1).filter(fits));
  return (
    term?.leader ??
    maxBy(
      groupBy(sources, (node) => node),
      ([, mentions]) => mentions.length,
    )?.[0]
  );
}

/** The nodes that a proxy or an application names. A server's mention of a node may be that of a client. */
function calledNodes({ observations }: ClusterTimeline): Set<Node> {
  return new Set(
    observations.all.flatMap(({ observer, subjects }) =>
      isServer(observer) && observer.kind !== 'proxy' ? [] : subjects,
    ),
  );
}

function isServer({ kind }: Node): boolean {
  return kind !== undefined;
}
