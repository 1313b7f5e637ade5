/** The one ranking. A suspect is abnormal, and nothing that it calls explains that. */

import { distinct, firstOfEach, groupBy, maxBy, memoize, soleItem } from '../common/collections.ts';
import { type Interval, overlap } from '../common/interval.ts';
import type { SystemMap } from '../system/map.ts';
import type { Difference } from './difference.ts';

export interface Suspect {
  readonly component: string;
  readonly service: string;
  /** From 0 to 1. */
  readonly score: number;
  /** The weightiest first. */
  readonly reasons: readonly [Difference, ...Difference[]];
  /** The services that are abnormal only because of it. */
  readonly suffering: readonly string[];
}

export type Topology = Pick<SystemMap, 'calleesOf' | 'callersOf' | 'hostsOf' | 'shareOn'>;

/** The time in question. */
export interface Focus {
  /** The end of the input. What ended long before it counts less. */
  readonly endMs: number;
  /** The episode that was asked about. What does not overlap it counts less. */
  readonly episode?: Interval | undefined;
}

interface Weighed {
  readonly row: Difference;
  weight: number;
  readonly suffering: string[];
}

/** From this score on, a suspect is worth naming if nobody reported a failure. */
export const ALARMING = 0.15;
/** All numbers below are chosen, not fitted. */
const MIN_WEIGHT = 0.02;
/** A suspect with less than this share of the first one's score is left out. */
const MIN_SHARE_OF_FIRST = 0.15;
/** Only the weightiest rows are compared with each other. */
const MAX_ROWS = 300;
/** What a row keeps of its weight if another explains it, if it is long over, and outside the episode. */
const KEPT = { explained: 0.1, past: 0.2, elsewhen: 0.3 };
/** What a circumstance keeps of its weight if nothing suffers. */
const ALONE: Partial<Record<Difference['measure'], number>> = {
  saturation: 0.5,
  resource: 0.2,
  traffic: 0.2,
};
/** Nobody could have noticed a fault and exported its data in less time. */
const RECENT_MS = 60_000;
/** Rows this close in time are concurrent. */
const SLACK_MS = 15_000;

/** The components at fault, the likeliest first. */
export function rankSuspects(table: readonly Difference[], topology: Topology, focus: Focus): Suspect[] {
  const rows = table
    .map(
      (row): Weighed => ({
        row,
        weight: row.harm * timeliness(row, focus),
        suffering: [...(row.suffering ?? [])],
      }),
    )
    .filter(({ weight }) => weight >= MIN_WEIGHT)
    .sort((a, b) => b.weight - a.weight)
    .slice(0, MAX_ROWS);
  weighCircumstances(rows, explain(rows, topology));
  const weighty = rows.filter(({ weight }) => weight >= MIN_WEIGHT).sort((a, b) => b.weight - a.weight);
  const suspects = byComponent(weighty)
    .flatMap(suspectOf)
    .sort((a, b) => b.score - a.score);
  const ranked = withSharedHost(suspects, topology);
  return ranked.filter(({ score }) => score >= (ranked[0]?.score ?? 0) * MIN_SHARE_OF_FIRST);
}

/** What is over fades, to one half after about as long as it lasted. */
export function timeliness({ period }: Difference, { endMs, episode }: Focus): number {
  if (period === undefined || (episode && overlap(period, episode, SLACK_MS))) return 1;
  const lastMs = Math.min(period.endMs ?? endMs, endMs);
  const halfLifeMs = lastMs - period.startMs + RECENT_MS;
  const recency = Math.max(KEPT.past, halfLifeMs / (halfLifeMs + endMs - lastMs) || 1);
  return recency * (episode ? KEPT.elsewhen : 1);
}

function areConcurrent({ period: a }: Difference, { period: b }: Difference): boolean {
  return !a || !b || overlap(a, b, SLACK_MS);
}

/** Moves the weight of each inclusive row to the deepest row that explains it. Returns the rows that explain one. */
function explain(rows: readonly Weighed[], topology: Topology): Set<Weighed> {
  const below = memoize((service: string) => {
    const reached = new Set(topology.calleesOf(service));
    for (const callee of reached) for (const next of topology.calleesOf(callee)) reached.add(next);
    return reached;
  });
  const shareOf = (cause: Difference, effect: Difference): number => {
    if (cause.service === effect.service || cause.scope === 'other-end' || !areConcurrent(cause, effect))
      return 0;
    if (cause.measure === 'state' && effect.measure !== 'state' && cause.suffering?.includes(effect.service))
      return 1;
    if (effect.scope !== 'inclusive') return 0;
    if (below(effect.service).has(cause.service) && !below(cause.service).has(effect.service))
      return explainedShare(cause, effect);
    // Where calls are unknown: a request includes those that it makes, so only a faster service can be below it.
    const isUnmapped = below(effect.service).size + topology.callersOf(effect.service).length === 0;
    const mayBeBelow = cause.times && effect.times && cause.times.before < effect.times.before;
    return isUnmapped && mayBeBelow ? explainedShare(cause, effect) : 0;
  };
  const causes = new Map(
    rows.map((effect) => [
      effect,
      rows
        .map((cause) => ({ cause, share: shareOf(cause.row, effect.row) }))
        .filter(({ share }) => share > 0),
    ]),
  );
  const explained = (one: Weighed): number =>
    Math.max(0, ...(causes.get(one) ?? []).map(({ share }) => share));
  const before = new Map(rows.map((one) => [one, one.weight]));
  for (const one of rows) one.weight *= 1 - (1 - KEPT.explained) * explained(one);
  const explainers = new Set<Weighed>();
  for (const [effect, own] of causes) {
    const best = maxBy(own, ({ cause, share }) => share * (1 - explained(cause)) * (before.get(cause) ?? 0));
    if (best === undefined || explained(effect) < 0.5) continue;
    const moved = (before.get(effect) ?? 0) * best.share * (1 - explained(best.cause));
    best.cause.weight = Math.max(best.cause.weight, moved);
    best.cause.suffering.push(effect.row.service, ...(effect.row.suffering ?? []));
    explainers.add(best.cause);
  }
  return explainers;
}

/** How much of a caller's difference one of its callee can explain. A request may call it more than once. */
function explainedShare(cause: Difference, effect: Difference): number {
  if (cause.times && effect.times && cause.measure !== 'errors' && effect.measure !== 'errors') {
    const [ours = 0, theirs = 0] = [cause.times, effect.times].map(({ before, during }) => during - before);
    // An effect does not come long before its cause.
    const isLate = (cause.period?.startMs ?? -Infinity) > (effect.period?.startMs ?? Infinity) + SLACK_MS;
    return Math.min(1, (3 * ours) / theirs) / (isLate ? 2 : 1);
  }
  if (cause.scope === 'circumstance') return cause.measure === 'saturation' ? 1 : 0;
  return cause.measure === 'traffic' ? 0 : Math.min(1, (2 * cause.harm) / effect.harm);
}

/** A circumstance counts in full if it explains a row, or if its component does harm at the same time. */
function weighCircumstances(rows: readonly Weighed[], explainers: ReadonlySet<Weighed>): void {
  for (const one of rows) {
    const { scope, measure, component, service } = one.row;
    if (scope !== 'circumstance' || explainers.has(one)) continue;
    const isBeside = ({ row }: Weighed): boolean =>
      row.scope !== 'circumstance' &&
      row.measure !== 'traffic' &&
      (row.component === component || (row.component === service && measure !== 'replica')) &&
      areConcurrent(row, one.row);
    const harm = Math.max(0, ...rows.filter(isBeside).map(({ row }) => row.harm));
    one.weight *= Math.max(ALONE[measure] ?? 0, Math.min(1, harm / ALARMING));
  }
}

/** The rows of each service. Findings and objects name their own components, which stay apart. */
function byComponent(rows: readonly Weighed[]): Weighed[][] {
  return [...groupBy(rows, ({ row }) => row.service).values()].flatMap((own) => {
    const stated = distinct(own.flatMap(({ row }) => (row.measure === 'state' ? row.component : [])));
    return [
      ...groupBy(own, ({ row }) => (stated.includes(row.component) ? row.component : stated[0])).values(),
    ];
  });
}

function suspectOf(rows: readonly Weighed[]): Suspect | [] {
  const [first, ...others] = rows;
  if (first === undefined) return [];
  const { service } = first.row;
  // Rows of one measure are seldom independent, and further measures count less and less.
  const measures = firstOfEach(rows, ({ row }) => row.measure);
  const doubt = measures.reduce((product, { weight }, i) => product * (1 - weight * 0.4 ** i), 1);
  const comparable = rows.filter(({ weight }) => 2 * weight >= first.weight).map(({ row }) => row.component);
  const stated = rows.find(({ row }) => row.measure === 'state');
  const reasons = distinct(measures, others)
    .slice(1)
    .map(({ row }) => row);
  return {
    component:
      stated?.row.component ?? soleItem(distinct(comparable).filter((name) => name !== service)) ?? service,
    service,
    score: 1 - doubt,
    reasons: [first.row, ...reasons],
    suffering: distinct(rows.flatMap(({ suffering }) => suffering)).filter((name) => name !== service),
  };
}

/** The abnormal services are on one host by chance at most this often. A host that is abnormal itself needs less. */
const HOST_CHANCE = { alone: 0.15, abnormal: 0.6 };

/** Puts a host first if all services that are abnormal by themselves run on it, and others do not. */
function withSharedHost(suspects: readonly Suspect[], topology: Topology): Suspect[] {
  const harmed = suspects.filter(({ reasons }) =>
    reasons.some(({ scope }) => scope === 'own' || scope === 'inclusive'),
  );
  const abnormal = harmed.filter(({ score }) => 3 * score >= (harmed[0]?.score ?? 0));
  const hostOf = ({ component }: Suspect): string | undefined => soleItem(topology.hostsOf(component));
  const [first] = abnormal;
  const host = first && hostOf(first);
  const hosted = abnormal.filter((one) => hostOf(one) === host);
  if (!first || !host || hosted.length < 2 || hosted.length < 0.75 * abnormal.length) return [...suspects];
  const own = suspects.find(({ component }) => component === host);
  if (topology.shareOn(host) ** (hosted.length - 1) > HOST_CHANCE[own ? 'abnormal' : 'alone'])
    return [...suspects];
  const names = hosted.map(({ service }) => service);
  const why = `it runs ${hosted.length} of the ${abnormal.length} abnormal services: ${names.slice(0, 5).join(', ')}`;
  const shared: Suspect = {
    component: host,
    service: host,
    score: suspects[0]?.score ?? first.score,
    reasons: [
      { ...first.reasons[0], component: host, service: host, why },
      ...(own?.reasons ?? []),
      ...first.reasons,
    ],
    suffering: distinct(names, ...hosted.map(({ suffering }) => suffering)),
  };
  return [shared, ...suspects.filter((one) => one !== own)];
}
