import type { Signal } from '../../../../catalog/patterns/names.ts';
import { distinct, groupBy, maxBy } from '../../../../common/collections.ts';
import { sumBy } from '../../../../common/counting.ts';
import { contains, type Interval } from '../../../../common/interval.ts';
import { arePeers, type Node } from '../../../../system/node.ts';
import { isInMaintenance } from '../../../lifecycle/maintenance.ts';
import {
  AFTERMATH_MS,
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../../../read/time-scales.ts';
import { byTime, type Observation } from '../../../records/observations/observation.ts';
import { endsOf } from '../../../records/observations/observed.ts';
import { LEADERLESS, TIMED_OUT } from '../../../records/observations/signal-groups.ts';
import { endOf } from '../../../records/observations/spells.ts';
import type { ContactLoss, LossKind, Outage } from '../../timeline/reachability.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { splitAround } from './split.ts';

/** A node, or the nodes on one side of a split, at the center of some contact losses. */
export interface Suspect {
  /** The node that fits best comes first. */
  readonly nodes: readonly [Node, ...Node[]];
  /** The nodes that it lost, or that lost it. */
  readonly partners: readonly Node[];
  /** In time order. */
  readonly losses: readonly ContactLoss[];
  /** The times of its first and last loss. */
  readonly firstMs: number;
  readonly lastMs: number;
  /** Timeouts and elections that led up to the first loss: their timers are shorter than a failure detector's. */
  readonly earlySigns: readonly Observation[];
  /** What it logged about being alone without naming a node: no route, no leader, no quorum. */
  readonly symptoms: readonly Observation[];
  /** Records of contact between it and a partner, from the first loss on. */
  readonly recoveries: readonly Observation[];
  /** The recovery that ends the outage. */
  readonly recovery: Observation | undefined;
  readonly interval: Interval;
  /** Its share of the losses of its outage. */
  readonly share: number;
}

/** What a node logs when it is alone. */
export const ISOLATED: readonly Signal[] = [
  ...LEADERLESS,
  'no-route',
  'link-down',
  'partition-detected',
  'connect-unanswered',
];
const MAX_SUSPECTS = 4;
/** The surprise that a silence needs to date a fault: about ten times the longest usual gap. */
const MIN_SURPRISE = 4;
/** A suspect with less than this share of the losses is dropped as a side effect if it begins during an earlier one. */
const MIN_SHARE = 0.15;
/** Two nodes are on the same side if they have this share of their partners in common. */
const SAME_SIDE_SHARE = 0.6;

/** How strongly a loss points at the node that logs it. A refusal is an answer, so the observer's network works. */
const OBSERVER_BLAME: Readonly<Record<LossKind, number>> = {
  'no-route': 0.95,
  'connect-timeout': 0.8,
  timeout: 0.8,
  suspected: 0.8,
  'read-timeout': 0.6,
  closed: 0.6,
  refused: 0,
};
/** What points at a node, in units of one broken link. */
const BLAME = {
  /** Both ends report the link. */
  mutual: 0.4,
  /** Its own log shows downtime. */
  downtime: 0.5,
  /** It logs more symptoms of isolation than any other node. */
  symptoms: 0.6,
  /** It has uninvolved peers: one failed instance is likelier than one caller failing on a shared service. */
  healthyPeers: 0.55,
  /** It is in all records. */
  volume: 0.3,
};

/** Whether a record with one of the `ISOLATED` signals is about its observer, not about the link to a named node. */
export function isSymptom({ signal, subjects }: Observation): boolean {
  return subjects.length === 0 || LEADERLESS.includes(signal) || signal === 'link-down';
}

/** The suspects of all outages. Those of one node are merged if they follow closely with no recovery in between. */
export function suspectsOf(timeline: ClusterTimeline): Suspect[] {
  const suspects = timeline.outages.flatMap((outage) => coverOf(timeline, outage));
  return joinConsecutive(suspects, ({ recovery }) => recovery === undefined);
}

/** Merges each suspect that `canContinue` with the next one of the same node, if that follows closely. */
export function joinConsecutive(
  suspects: readonly Suspect[],
  canContinue: (suspect: Suspect) => boolean,
): Suspect[] {
  return [...groupBy(suspects, ({ nodes }) => nodes[0]).values()].flatMap((own) => {
    const series: [Suspect, ...Suspect[]][] = [];
    for (const [i, suspect] of own.entries()) {
      const previous = own[i - 1];
      const continues =
        previous && canContinue(previous) && suspect.interval.startMs - previous.lastMs <= AFTERMATH_MS;
      if (continues) series.at(-1)?.push(suspect);
      else series.push([suspect]);
    }
    return series.map(merge);
  });
}

function merge(parts: readonly [Suspect, ...Suspect[]]): Suspect {
  const [first] = parts;
  const { lastMs, recovery, interval } = parts.at(-1) ?? first;
  return {
    ...first,
    partners: distinct(parts.flatMap(({ partners }) => partners)),
    losses: parts.flatMap(({ losses }) => losses),
    symptoms: distinct(parts.flatMap(({ symptoms }) => symptoms)),
    recoveries: distinct(parts.flatMap(({ recoveries }) => recoveries)),
    lastMs,
    recovery,
    interval: { startMs: first.interval.startMs, endMs: interval.endMs },
  };
}

/** Explains the losses of an outage with as few nodes as possible: a greedy vertex cover of the broken links. */
function coverOf(timeline: ClusterTimeline, outage: Outage): Suspect[] {
  const suspects: Suspect[] = [];
  let rest = outage.losses;
  while (suspects.length < MAX_SUSPECTS) {
    const links = linksOf(rest);
    const blame = blameIn(timeline, rest, links);
    const center = firstToStop(rest) ?? maxBy(links.keys(), blame);
    if (center === undefined) break;
    const nodes = wideSideOf(center, links, blame) ?? sideOf(center, links);
    const side = new Set(nodes);
    const involves = ({ observer, subject }: ContactLoss): boolean => side.has(observer) || side.has(subject);
    const losses = rest.filter(involves);
    rest = rest.filter((loss) => !involves(loss));
    const suspect = describe(timeline, outage, nodes, losses);
    const isSideEffect = suspects.some(
      ({ firstMs, lastMs }) =>
        suspect.share < MIN_SHARE && suspect.firstMs >= firstMs && suspect.firstMs <= lastMs + SETTLE_MS,
    );
    if (!isSideEffect) suspects.push(suspect);
  }
  return suspects;
}

/** The node whose log stopped for good just before the first loss, if several others then lost it. */
function firstToStop(losses: readonly ContactLoss[]): Node | undefined {
  const firstMs = losses[0]?.timeMs ?? 0;
  const reports = losses.filter(
    ({ during, subject }) =>
      during?.node === subject &&
      during.endMs === undefined &&
      contains({ startMs: firstMs - AFTERMATH_MS, endMs: firstMs }, during.startMs),
  );
  return reports.find(
    ({ subject, observer }) => subject === reports[0]?.subject && observer !== reports[0].observer,
  )?.subject;
}

/** For each node, its losses by the node at the other end. */
type Links = ReadonlyMap<Node, ReadonlyMap<Node, readonly ContactLoss[]>>;

function linksOf(losses: readonly ContactLoss[]): Links {
  const links = new Map<Node, Map<Node, ContactLoss[]>>();
  const add = (node: Node, other: Node, loss: ContactLoss): void => {
    const own = links.get(node) ?? new Map<Node, ContactLoss[]>();
    const list = own.get(other);
    if (list) list.push(loss);
    else links.set(node, own.set(other, [loss]));
  };
  for (const loss of losses) {
    add(loss.subject, loss.observer, loss);
    add(loss.observer, loss.subject, loss);
  }
  return links;
}

/** Returns how well a node explains some losses: mainly the number of its broken links. */
function blameIn(
  timeline: ClusterTimeline,
  losses: readonly ContactLoss[],
  links: Links,
): (node: Node) => number {
  const span = {
    fromMs: (losses[0]?.timeMs ?? 0) - TIMEOUT_MS,
    toMs: (losses.at(-1)?.timeMs ?? 0) + REACTION_MS,
  };
  const symptoms = groupBy(
    timeline.observations.find(ISOLATED, span).filter(isSymptom),
    ({ observer }) => observer,
  );
  const mostSymptoms = Math.max(1, ...[...symptoms.values()].map(({ length }) => length));
  const healthy = new Set(timeline.nodes.filter((node) => !links.has(node)).map(({ cluster }) => cluster));
  return (node) => {
    let [ofLinks, count, whileDown] = [0, 0, 0];
    for (const link of links.get(node)?.values() ?? []) {
      ofLinks += linkBlame(node, link);
      count += link.length;
      for (const { during, subject } of link) if (subject === node && during?.node === node) whileDown++;
    }
    return (
      ofLinks +
      (BLAME.downtime * whileDown) / count +
      (BLAME.symptoms * (symptoms.get(node)?.length ?? 0)) / mostSymptoms +
      (BLAME.volume * count) / losses.length +
      (healthy.has(node.cluster) ? BLAME.healthyPeers : 0)
    );
  };
}

function linkBlame(node: Node, link: readonly ContactLoss[]): number {
  let [inbound, outbound] = [0, 0];
  for (const { subject, kind } of link) {
    if (subject === node) inbound = 1;
    else outbound = Math.max(outbound, OBSERVER_BLAME[kind]);
  }
  return Math.max(inbound, outbound) + BLAME.mutual * Math.min(inbound, outbound);
}

/**
 * Of a split with too many nodes on either side to list as suspects, the side whose nodes are blamed more on average.
 * That is the smaller one, unless the errors point at the other.
 */
function wideSideOf(
  center: Node,
  links: Links,
  blame: (node: Node) => number,
): [Node, ...Node[]] | undefined {
  const sides = links.size > 2 * MAX_SUSPECTS ? splitAround(center, links) : undefined;
  if (!sides?.every(({ length }) => length > MAX_SUSPECTS)) return undefined;
  const blames = new Map(sides.flat().map((node) => [node, blame(node)]));
  const blameOf = (node: Node): number => blames.get(node) ?? 0;
  const side = maxBy(sides, (nodes) => sumBy(nodes, blameOf) / nodes.length);
  const [first, ...others] = side?.toSorted((a, b) => blameOf(b) - blameOf(a)) ?? [];
  return first && [first, ...others];
}

/** A node, the other servers on its machine, and the peers that lost the same partners at about the same time. */
function sideOf(center: Node, links: Links): [Node, ...Node[]] {
  const partners = links.get(center) ?? new Map<Node, ContactLoss[]>();
  const sinceMs = (node: Node): number =>
    Math.min(...[...(links.get(node)?.values() ?? [])].map(([first]) => first?.timeMs ?? Infinity));
  const centerMs = sinceMs(center);
  const others = [...links].filter(([node, own]) => {
    if (node === center || partners.has(node)) return false;
    if (center.colocated?.servers.includes(node)) return true;
    if (!arePeers(node, center)) return false;
    const shared = [...own.keys()].filter((other) => partners.has(other)).length;
    return (
      shared > 1 &&
      shared >= (own.size + partners.size - shared) * SAME_SIDE_SHARE &&
      Math.abs(sinceMs(node) - centerMs) <= TIMEOUT_MS
    );
  });
  return [center, ...others.map(([node]) => node)];
}

function describe(
  timeline: ClusterTimeline,
  outage: Outage,
  nodes: [Node, ...Node[]],
  losses: readonly ContactLoss[],
): Suspect {
  const side = new Set(nodes);
  const partners = distinct(losses.map(({ observer, subject }) => (side.has(subject) ? observer : subject)));

  const [firstMs, lastMs] = [losses[0]?.timeMs ?? 0, losses.at(-1)?.timeMs ?? 0];
  const recoveries = outage.recoveries.filter(
    ({ observer, subjects, timeMs }) =>
      timeMs > firstMs && (side.has(observer) || subjects.some((subject) => side.has(subject))),
  );
  const recovery = recoveries.find(
    ({ timeMs }) => timeMs >= Math.max(firstMs + SAME_MOMENT_MS, lastMs - MIN_OUTAGE_MS),
  );
  // A link that both ends lost is down until it is reported up, even if others are back.
  const linksUpMs = partners
    .filter(
      (one) =>
        losses.some(({ observer }) => observer === one) && losses.some(({ subject }) => subject === one),
    )
    .flatMap(
      (one) =>
        recoveries.find((line) => line.timeMs >= (recovery?.timeMs ?? 0) && endsOf(line).includes(one))
          ?.timeMs ?? [],
    );
  const endMs = recovery ? Math.max(recovery.timeMs, lastMs, ...linksUpMs) : endOf(timeline, losses);
  const earlySigns = earlySignsOf(timeline, side, firstMs);
  const starts = [...earlySigns, ...losses.map(({ line }) => line)].map(beganMs);
  const startMs = [...starts, ...stallsBefore(timeline, new Set([...nodes, ...partners]), firstMs)].reduce(
    (a, b) => Math.min(a, b),
  );
  const span = { fromMs: startMs, toMs: Math.max(endMs ?? 0, lastMs + REACTION_MS) };
  return {
    nodes,
    partners,
    losses,
    firstMs,
    lastMs,
    earlySigns,
    symptoms: nodes.flatMap((observer) =>
      timeline.observations.find(ISOLATED, { ...span, observer }).filter(isSymptom),
    ),
    recoveries,
    recovery,
    interval: { startMs, endMs },
    share: losses.length / outage.losses.length,
  };
}

/**
 * The unbroken run of errors that leads up to a time. Errors about the suspect count even during maintenance, because a
 * fault that begins with a start or a restart is excused at first.
 */
function earlySignsOf(
  { observations, maintenance }: ClusterTimeline,
  side: ReadonlySet<Node>,
  firstMs: number,
): Observation[] {
  const span = { fromMs: firstMs - AFTERMATH_MS, toMs: firstMs - 1 };
  const unexpected = observations
    .find([...TIMED_OUT, ...ISOLATED], span)
    .filter(({ observer, subjects }) => subjects.length === 0 || side.has(observer))
    .filter(({ observer, timeMs }) => !isInMaintenance(maintenance, observer, timeMs));
  const named = observations
    .find([...TIMED_OUT, 'no-route', 'connect-unanswered', 'connection-refused'], span)
    .filter(({ subjects }) => subjects.some((node) => side.has(node)));
  const signs = distinct(unexpected, named)
    .filter(({ untimed }) => !untimed)
    .sort(byTime);
  const lastBeforeGap = signs.findLastIndex(
    ({ timeMs }, i) => (signs[i + 1]?.timeMs ?? firstMs) - timeMs > SETTLE_MS,
  );
  return signs.slice(lastBeforeGap + 1);
}

/** The starts of the nodes' silences that last until the first loss. Work stops at once, but a loss takes a timeout. */
function stallsBefore(timeline: ClusterTimeline, nodes: ReadonlySet<Node>, firstMs: number): number[] {
  const silences = timeline.downtime.filter(
    (down) => down.kind === 'silence' && down.surprise >= MIN_SURPRISE && nodes.has(down.node),
  );
  return silences
    .filter(
      (stall) =>
        contains(stall, firstMs, SAME_MOMENT_MS) && stall.startMs >= firstMs - AFTERMATH_MS - SETTLE_MS,
    )
    .map(({ startMs }) => startMs);
}

/** The time of a record, less the wait that it reports if it is a timeout. */
function beganMs({ signal, timeMs, attrs }: Observation): number {
  const waited = TIMED_OUT.includes(signal) || signal === 'peer-unreachable';
  return timeMs - (waited ? Math.min(attrs.ms ?? 0, AFTERMATH_MS) : 0);
}
