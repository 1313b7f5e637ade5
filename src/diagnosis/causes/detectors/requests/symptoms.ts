// What the request detectors share: a fault in a call chain shows at every tier above it, so its symptoms are grouped
// by time and blamed on the deepest service.

import { distinct, groupBy, maxBy } from '../../../../common/collections.ts';
import { sumBy } from '../../../../common/counting.ts';
import { type Interval, lengthOf, overlap, type Period, sharedMs } from '../../../../common/interval.ts';
import type { Node } from '../../../../system/node.ts';
import { isInMaintenance } from '../../../lifecycle/maintenance.ts';
import { factsOf } from '../../../read/fact.ts';
import { QUIET_GAP_MS, SETTLE_MS, SUSTAINED_MS, TIMEOUT_MS } from '../../../read/time-scales.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import { endOf, lastOf, lineCount, spellsOf } from '../../../records/observations/spells.ts';
import { deepestOf, dependsOn } from '../../timeline/dependencies.ts';
import type { ClusterTimeline, FactOf, NodeFact } from '../../timeline/timeline.ts';
import { citeAll, citeFact, type EvidenceLine, type MessageData, WEIGHT } from '../detector.ts';

/** A period in which the requests of one node failed or were slow. */
export interface Symptom<Kind extends string = string> extends Period {
  readonly kind: Kind;
  /** The node that it points to: the callee if the lines name one, otherwise the node that logged them. */
  readonly suspect: Node;
  readonly reporters: readonly Node[];
  /** The number of requests or lines. */
  readonly count: number;
  /** The matched lines; empty if it rests on `fact` instead. */
  readonly lines: readonly Observation[];
  readonly fact?: NodeFact;
}

/** A fact about the requests in an access log. */
export type AccessFact = FactOf<'bad-requests' | 'bad-route'>;

/** Users notice a response that takes this long. */
export const NOTICEABLE_MS = 1_000;
/** What lasts for this share of the logs, and from their beginning, is normal for the system. */
const CHRONIC_SHARE = 0.6;
/** The fewest records from which a normal rate is computed. */
const MIN_RECORDS_FOR_RATE = 15;

/** Whether an access log says where it sent the requests. */
export function namesUpstream({ service, servers }: AccessFact): boolean {
  return service !== undefined || servers.length > 0;
}

/** Whether a problem lasts longer than a restart or a hiccup. Mildly slow responses must last longer still. */
export function isLasting(fact: AccessFact): boolean {
  const isMild = fact.problem === 'slow' && fact.tookMs < NOTICEABLE_MS;
  return lengthOf(fact) >= (isMild ? QUIET_GAP_MS : SUSTAINED_MS);
}

/** Message data on the route that suffered most in a period, if others were served normally. */
export function worstRoute(timeline: ClusterTimeline, period: Period): MessageData {
  const routes = factsOf(timeline, 'bad-route').filter(
    (fact) => fact.healthyRoutes > 0 && fact.problem !== 'rejected' && overlap(fact, period),
  );
  const worst = maxBy(routes, ({ count }) => count);
  return { route: worst?.route, routeOn: worst?.node, otherRoutes: worst?.healthyRoutes };
}

/** The callee that a line names, otherwise its writer, which then waits for a callee that is unknown. */
export function calleeOrObserver({ subjects, observer, caller }: Observation): Node {
  return subjects.find((node) => node !== caller) ?? observer;
}

/** The spells of at least `minLines` lines about each suspect, unless they are expected. */
export function symptomsIn<Kind extends string>(
  timeline: ClusterTimeline,
  lines: readonly Observation[],
  { kind, minLines, suspectOf }: { kind: Kind; minLines: number; suspectOf: (line: Observation) => Node },
): Symptom<Kind>[] {
  const unplanned = lines.filter(
    ({ observer, subjects, timeMs }) =>
      ![observer, ...subjects].some((node) => isInMaintenance(timeline.maintenance, node, timeMs)),
  );
  return [...groupBy(unplanned, suspectOf)]
    .flatMap(([suspect, own]) =>
      spellsOf(own, SETTLE_MS).map((spell) => ({
        kind,
        suspect,
        reporters: distinct(spell.map(({ observer }) => observer)),
        startMs: spell[0].timeMs,
        endMs: lastOf(spell).timeMs,
        count: lineCount(spell),
        lines: spell,
      })),
    )
    .filter((symptom) => symptom.count >= minLines && !isExpected(timeline, [symptom.suspect], symptom));
}

/** A structural fact as a symptom of the node whose log shows it. */
export function symptomOf<Kind extends string>(
  kind: Kind,
  fact: NodeFact & { count: number },
): Symptom<Kind> {
  const { node, startMs, endMs, count } = fact;
  return { kind, suspect: node, reporters: [node], startMs, endMs, count, lines: [], fact };
}

/** Whether a problem of some nodes is normal for the system or comes from planned work. */
export function isExpected(timeline: ClusterTimeline, nodes: readonly Node[], period: Period): boolean {
  const isChronic =
    !timeline.onlyErrors &&
    period.startMs - timeline.startMs < QUIET_GAP_MS &&
    lengthOf(period) > lengthOf(timeline) * CHRONIC_SHARE;
  return isChronic || isPlanned(timeline, nodes, period);
}

/** Whether one of some nodes, or a node that it calls, was starting or stopped on purpose for most of a period. */
export function isPlanned(
  { maintenance, dependencies }: ClusterTimeline,
  nodes: readonly Node[],
  { startMs, endMs }: Period,
): boolean {
  return nodes
    .flatMap((node) => [node, ...(dependencies.get(node) ?? [])])
    .some((node) => [startMs, (startMs + endMs) / 2].every((ms) => isInMaintenance(maintenance, node, ms)));
}

/** Whether a node was down or silent for at least half of a period. */
export function wasDown({ downtime }: ClusterTimeline, node: Node, period: Period): boolean {
  return downtime.some((down) => down.node === node && sharedMs(down, period) >= lengthOf(period) / 2);
}

/** Whether a node wrote records in the middle third of a period, well away from its uncertain ends. */
export function logsDuring({ activity }: ClusterTimeline, node: Node, period: Period): boolean {
  const thirdMs = lengthOf(period) / 3;
  return (activity.get(node)?.count(period.startMs + thirdMs, period.endMs - thirdMs) ?? 0) > 0;
}

/** Groups periods that overlap or follow each other within a timeout. Groups and their members are in time order. */
export function groupConcurrent<T extends Period>(periods: readonly T[]): T[][] {
  const groups: T[][] = [];
  let endMs = -Infinity;
  for (const period of periods.toSorted((a, b) => a.startMs - b.startMs)) {
    if (period.startMs > endMs + TIMEOUT_MS) groups.push([period]);
    else groups.at(-1)?.push(period);
    endMs = Math.max(endMs, period.endMs);
  }
  return groups;
}

/** The symptoms of the suspects that call no other suspect. */
export function deepestSymptoms<T extends Symptom>(
  { dependencies }: ClusterTimeline,
  symptoms: readonly T[],
): T[] {
  const deepest = new Set(deepestOf(dependencies, suspectsOf(symptoms)));
  return symptoms.filter(({ suspect }) => deepest.has(suspect));
}

/** Narrows a list by each preference in turn, skipping those that no remaining item meets. */
export function preferred<T>(items: readonly T[], preferences: readonly ((item: T) => boolean)[]): T[] {
  return preferences.reduce((rest, test) => (rest.some(test) ? rest.filter(test) : rest), [...items]);
}

/** The nodes with symptoms that call one of the culprits, directly or indirectly. */
export function callersIn(
  { dependencies }: ClusterTimeline,
  symptoms: readonly Symptom[],
  culprits: readonly Node[],
): Node[] {
  return nodesOf(symptoms).filter((node) => culprits.some((one) => dependsOn(dependencies, node, one)));
}

/** The nodes that a node with symptoms calls, directly or indirectly. */
export function calleesOf({ dependencies }: ClusterTimeline, symptoms: readonly Symptom[]): Set<Node> {
  return new Set(nodesOf(symptoms).flatMap((node) => [...(dependencies.get(node) ?? [])]));
}

/** The nodes that some symptoms point to. */
export function suspectsOf(symptoms: readonly Symptom[]): Node[] {
  return distinct(symptoms.map(({ suspect }) => suspect));
}

/** The suspects and reporters of some symptoms. */
export function nodesOf(symptoms: readonly Symptom[]): Node[] {
  return distinct(symptoms.flatMap(({ suspect, reporters }) => [suspect, ...reporters]));
}

/** The sum of the counts of some symptoms or facts. */
export function totalOf(items: readonly { count: number }[]): number {
  return sumBy(items, ({ count }) => count);
}

/** A period as the interval of a candidate: open if the logs end too soon to show that it is over. */
export function intervalOf(timeline: ClusterTimeline, { startMs, endMs }: Period): Interval {
  return { startMs, endMs: endOf(timeline, [{ timeMs: endMs }], TIMEOUT_MS) };
}

/** The lines of a group of symptoms. Those of the source are quoted first. */
export function citeSymptoms(symptoms: readonly Symptom[], source: readonly Symptom[]): EvidenceLine[] {
  const cite = ({ fact, lines }: Symptom, weight: number): EvidenceLine[] =>
    fact ? citeFact(fact, weight) : citeAll(lines, weight);
  const ofSource = new Set(source);
  return [
    ...source.flatMap((symptom) => cite(symptom, WEIGHT.key)),
    ...symptoms.flatMap((symptom) => (ofSource.has(symptom) ? [] : cite(symptom, WEIGHT.supporting))),
  ];
}

/** The rate of a node's records in a period, relative to the time just before it; undefined if it logged too little. */
export function loadFactor(
  { activity, incarnations }: ClusterTimeline,
  node: Node,
  period: Period,
): number | undefined {
  const own = activity.get(node);
  if (own === undefined || lengthOf(period) <= 0) return undefined;
  // A process logs more than usual while it starts.
  const fromMs = Math.max(
    period.startMs - lengthOf(period),
    incarnations.get(node)?.[0]?.startupEndMs ?? own.firstMs,
  );
  const before = fromMs < period.startMs ? own.count(fromMs, period.startMs) : 0;
  if (before < MIN_RECORDS_FOR_RATE) return undefined;
  return own.count(period.startMs, period.endMs) / lengthOf(period) / (before / (period.startMs - fromMs));
}
