/** The one ranking. A suspect is abnormal, and nothing that it calls explains that. */

import { distinct, firstOfEach, maxBy, memoize, soleItem } from '#common/collections';
import { type Interval, overlap } from '#common/interval';
import type { SystemMap } from '#telemetry/system/map';
import type { Difference, Measurement } from './difference.ts';

export interface Suspect<Row extends Measurement = Difference> {
  readonly component: string;
  readonly service: string;
  /** From 0 to 1. */
  readonly score: number;
  /** The weightiest first. */
  readonly reasons: readonly [Row | Difference, ...(Row | Difference)[]];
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

interface Weighed<Row extends Measurement = Measurement> {
  readonly row: Row;
  weight: number;
  readonly suffering: string[];
}

/** From this score on, a suspect is worth naming if nobody reported a failure. */
export const ALARMING = 0.15;
/** All numbers below are chosen, not fitted. */
const MIN_WEIGHT = 0.01;
/** A suspect with less than this share of the first one's score is left out. */
const MIN_SHARE_OF_FIRST = 0.1;
/** Only the weightiest rows are compared with each other. */
const MAX_ROWS = 300;
/** What a row keeps of its weight if another explains it, if it is long over, outside the episode, and if it follows another. */
const KEPT = { explained: 0.05, past: 0.2, elsewhen: 0.3, follower: 0.75 };
/** What a contributing factor keeps of its weight if nothing suffers. */
const ALONE: Partial<Record<Measurement['measure'], number>> = {
  saturation: 0.5,
  resource: 0.2,
  traffic: 0.2,
};
/** Nobody could have noticed a problem and exported its data in less time. */
const RECENT_MS = 60_000;
/** Rows this close in time are concurrent. */
const SLACK_MS = 15_000;

/** The components at fault, the likeliest first. */
export function rankSuspects<Row extends Measurement>(
  table: readonly Row[],
  topology: Topology,
  focus: Focus,
): Suspect<Row>[] {
  const rows = table
    .map(
      (row): Weighed<Row> => ({
        row,
        weight: row.harm * timeliness(row, focus),
        suffering: [...(row.suffering ?? [])],
      }),
    )
    .filter(({ weight }) => weight >= MIN_WEIGHT)
    .sort((a, b) => b.weight - a.weight)
    .slice(0, MAX_ROWS);
  discountFollowers(rows);
  weighFactors(rows, explain(rows, topology));
  const weighty = rows.filter(({ weight }) => weight >= MIN_WEIGHT).sort((a, b) => b.weight - a.weight);
  const suspects = byComponent(weighty)
    .flatMap(suspectOf)
    .sort((a, b) => b.score - a.score);
  const ranked = withSharedHost(suspects, topology, focus);
  return ranked.filter(({ score }) => score >= (ranked[0]?.score ?? 0) * MIN_SHARE_OF_FIRST);
}

/** What is over fades, to one half after about as long as it lasted. */
export function timeliness({ period }: Pick<Measurement, 'period'>, { endMs, episode }: Focus): number {
  if (period === undefined || (episode && overlap(period, episode, SLACK_MS))) return 1;
  const lastMs = Math.min(period.endMs ?? endMs, endMs);
  const halfLifeMs = lastMs - period.startMs + RECENT_MS;
  const recency = Math.max(KEPT.past, halfLifeMs / (halfLifeMs + endMs - lastMs) || 1);
  return recency * (episode ? KEPT.elsewhen : 1);
}

function areConcurrent({ period: a }: Measurement, { period: b }: Measurement): boolean {
  return !a || !b || overlap(a, b, SLACK_MS);
}

function beginsLater({ period: a }: Measurement, { period: b }: Measurement): boolean {
  return a !== undefined && b !== undefined && a.startMs > b.startMs + SLACK_MS;
}

function isJustBefore(a: Measurement, b: Measurement): boolean {
  return (
    !beginsLater(a, b) && (a.period?.startMs ?? -Infinity) >= (b.period?.startMs ?? Infinity) - RECENT_MS
  );
}

/**
 * An inclusive row that begins well after another of about its weight is more likely an effect. So is any change in the
 * steps of requests during a weightier problem.
 */
function discountFollowers(rows: readonly Weighed[]): void {
  const kept = rows.map(({ row, weight }) => {
    const others = rows.filter(
      (other) => areConcurrent(row, other.row) && other.row.scope !== 'contributing',
    );
    if (row.measure === 'steps')
      return others.some(
        (other) => other.row.problem && other.weight > weight && !beginsLater(other.row, row),
      )
        ? KEPT.elsewhen
        : 1;
    const follows = (other: Weighed): boolean =>
      other.weight >= KEPT.follower * weight && beginsLater(row, other.row);
    return row.scope === 'inclusive' && others.some(follows) ? KEPT.follower : 1;
  });
  for (const [i, weighed] of rows.entries()) weighed.weight *= kept[i] ?? 1;
}

/** Moves the weight of each inclusive row to the deepest row that explains it. Returns the rows that explain one. */
function explain(rows: readonly Weighed[], topology: Topology): Set<Weighed> {
  const below = memoize((service: string) => {
    const reached = new Set(topology.calleesOf(service));
    for (const callee of reached) for (const next of topology.calleesOf(callee)) reached.add(next);
    return reached;
  });
  const saturated = new Set(rows.flatMap(({ row }) => (row.measure === 'saturation' ? row.service : [])));
  const shareOf = (cause: Measurement, effect: Measurement): number => {
    if (cause.service === effect.service || cause.scope === 'other-end' || !areConcurrent(cause, effect))
      return 0;
    if (
      cause.measure === 'state' &&
      cause.scope === 'own' &&
      effect.measure !== 'state' &&
      cause.suffering?.includes(effect.service)
    )
      return 1;
    // A request is rejected for what it holds, and a replica that has just gone its own way may have supplied that.
    if (cause.measure === 'replica' && effect.measure === 'rejections')
      return isJustBefore(cause, effect) ? 0.7 : 0;
    if (effect.scope !== 'inclusive') return 0;
    if (
      (below(effect.service).has(cause.service) || cause.suffering?.includes(effect.service)) &&
      !below(cause.service).has(effect.service)
    )
      return explainedShare(cause, effect);
    // Where its callers are unknown: a request includes those that it makes, so only a much faster service can be below it.
    const isUnmapped =
      topology.callersOf(cause.service).length === 0 && !below(cause.service).has(effect.service);
    const mayBeBelow =
      cause.measure !== 'transit' &&
      cause.times &&
      effect.times &&
      (effect.measure === 'transit' || 2 * cause.times.before < effect.times.before);
    // A service that is short of something itself needs no other to explain it.
    const isShort =
      cause.measure === 'saturation' && !saturated.has(effect.service) && isJustBefore(cause, effect);
    return isUnmapped && (mayBeBelow || isShort) ? explainedShare(cause, effect) : 0;
  };
  const causes = new Map(
    rows.map((effect) => [
      effect,
      rows
        .map((cause) => ({ cause, share: shareOf(cause.row, effect.row) }))
        .filter(({ share }) => share > 0),
    ]),
  );
  const explained = (weighed: Weighed): number =>
    Math.max(0, ...(causes.get(weighed) ?? []).map(({ share }) => share));
  const before = new Map(rows.map((weighed) => [weighed, weighed.weight]));
  for (const weighed of rows) weighed.weight *= 1 - (1 - KEPT.explained) * explained(weighed);
  const explainers = new Set<Weighed>();
  for (const [effect, effectCauses] of causes) {
    const best = maxBy(
      effectCauses,
      ({ cause, share }) => share * (1 - explained(cause)) * (before.get(cause) ?? 0),
    );
    if (best === undefined || explained(effect) < 0.5) continue;
    const moved = (before.get(effect) ?? 0) * best.share * (1 - explained(best.cause));
    best.cause.weight = Math.max(best.cause.weight, moved);
    best.cause.suffering.push(effect.row.service, ...(effect.row.suffering ?? []));
    explainers.add(best.cause);
  }
  return explainers;
}

/** How much of a caller's difference one of its callee can explain. A request may call it more than once. */
function explainedShare(cause: Measurement, effect: Measurement): number {
  const comparable = Math.min(1, (2 * cause.harm) / effect.harm);
  if (cause.times && effect.times && cause.measure !== 'errors' && effect.measure !== 'errors') {
    const [ours = 0, theirs = 0] = [cause.times, effect.times].map(({ before, during }) => during - before);
    // A slow tail does not move a median.
    const covered = Math.min(1, (cause.times.share ?? 1) / (effect.times.share ?? 1));
    return beginsLater(cause, effect)
      ? 0
      : Math.min(1, (3 * ours) / theirs) * comparable * Math.sqrt(covered);
  }
  if (cause.scope === 'contributing') return cause.measure === 'saturation' ? 1 : 0;
  return comparable;
}

/** A contributing factor counts in full if it explains a row, or if its component does harm at the same time. */
function weighFactors(rows: readonly Weighed[], explainers: ReadonlySet<Weighed>): void {
  for (const weighed of rows) {
    const { scope, measure, component, service } = weighed.row;
    if (scope !== 'contributing' || explainers.has(weighed)) continue;
    const isBeside = (other: Weighed): boolean =>
      (other.row.scope !== 'contributing' || explainers.has(other)) &&
      (other.row.component === component ||
        (other.row.component === service &&
          (measure !== 'replica' || isJustBefore(weighed.row, other.row)))) &&
      areConcurrent(other.row, weighed.row);
    const harm = Math.max(0, ...rows.filter(isBeside).map(({ row }) => row.harm));
    // Any busy service uses more of something, so that weighs no more than the harm beside it.
    const beside = measure === 'traffic' ? 0 : harm / (measure === 'resource' ? weighed.weight : ALARMING);
    weighed.weight *= Math.max(ALONE[measure] ?? 0, Math.min(1, beside));
  }
}

/** The rows of each service. Findings and objects name their own components, which stay apart. */
function byComponent<Row extends Measurement>(rows: readonly Weighed<Row>[]): Weighed<Row>[][] {
  return [...Map.groupBy(rows, ({ row }) => row.service).values()].flatMap((serviceRows) => {
    const stated = distinct(serviceRows.flatMap(({ row }) => (row.measure === 'state' ? row.component : [])));
    return [
      ...Map.groupBy(serviceRows, ({ row }) =>
        stated.includes(row.component) ? row.component : stated[0],
      ).values(),
    ];
  });
}

function suspectOf<Row extends Measurement>(rows: readonly Weighed<Row>[]): Suspect<Row> | [] {
  const [first, ...others] = rows;
  if (first === undefined) return [];
  const { service } = first.row;
  // Rows of one measure are seldom independent, unless they are about different requests. Each further one counts half.
  const measures = firstOfEach(rows, ({ row }) => row.problem ?? row.measure);
  const doubt = measures.reduce((product, { weight }, i) => product * (1 - weight * 0.5 ** i), 1);
  const comparable = rows
    .filter(
      (weighed) =>
        weighed === first || (2 * weighed.weight >= first.weight && weighed.row.measure !== 'resource'),
    )
    .map(({ row }) => row.component);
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

/** Puts a host first if all services that are abnormal by themselves run on it and began together, and others do not run on it. */
function withSharedHost<Row extends Measurement>(
  suspects: readonly Suspect<Row>[],
  topology: Topology,
  { endMs }: Focus,
): Suspect<Row>[] {
  const harmed = suspects.filter(({ reasons }) =>
    reasons.some(({ scope }) => scope === 'own' || scope === 'inclusive'),
  );
  const abnormal = harmed.filter(({ score }) => 3 * score >= (harmed[0]?.score ?? 0));
  const hostOf = ({ component }: Suspect<Row>): string | undefined => soleItem(topology.hostsOf(component));
  const [first] = abnormal;
  const host = first && hostOf(first);
  const { startMs = 0, endMs: lastMs = endMs } = first?.reasons[0].period ?? {};
  const isTimely = ({ reasons: [{ period }] }: Suspect<Row>): boolean =>
    (period?.startMs ?? 0) <= startMs + Math.max(SLACK_MS, (lastMs - startMs) / 3);
  const hosted = abnormal.filter((suspect) => hostOf(suspect) === host && isTimely(suspect));
  if (!first || !host || hosted.length < 2 || hosted.length < 0.75 * abnormal.length) return [...suspects];
  const hostSuspect = suspects.find(({ component }) => component === host);
  if (topology.shareOn(host) ** (hosted.length - 1) > HOST_CHANCE[hostSuspect ? 'abnormal' : 'alone'])
    return [...suspects];
  const names = hosted.map(({ service }) => service);
  const why = `it runs ${hosted.length} of the ${abnormal.length} abnormal services: ${names.slice(0, 5).join(', ')}`;
  const shared: Suspect<Row> = {
    component: host,
    service: host,
    score: suspects[0]?.score ?? first.score,
    reasons: [
      { ...first.reasons[0], component: host, service: host, why },
      ...(hostSuspect?.reasons ?? []),
      ...first.reasons,
    ],
    suffering: distinct(names, ...hosted.map(({ suffering }) => suffering)),
  };
  return [shared, ...suspects.filter((suspect) => suspect !== hostSuspect)];
}
