/**
 * Ranks the components that may be at fault. The input is the rows (`difference.ts`) from spans, request lines, metrics
 * or findings, and the map of who calls whom. The diagnosis, `reconstruct_trace` and `analyze_metrics` all use this
 * ranking.
 *
 * Each row starts with its harm as its *weight*, less if the difference is long over. A row *explains* another if it
 * can be the cause, as a slow database explains a slow caller, and the weight then moves to the cause. A *suspect* is a
 * component with the rows that still have weight. All constants here are chosen, not fitted.
 */

import { distinct, firstOfEach, maxBy, memoize, soleItem } from '#common/collections';
import { type Interval, overlap } from '#common/interval';
import type { SystemMap } from '#telemetry/system/map';
import type { Difference, Measurement } from './difference.ts';

export interface Suspect<Row extends Measurement = Difference> {
  readonly component: string;
  readonly service: string;
  /** From 0 to 1. */
  readonly score: number;
  /** The suspect's rows, the one with the most weight first. */
  readonly reasons: readonly [Row | Difference, ...(Row | Difference)[]];
  /** The services that are abnormal only because of this suspect. */
  readonly suffering: readonly string[];
}

export type Topology = Pick<SystemMap, 'calleesOf' | 'callersOf' | 'hostsOf' | 'shareOn'>;

/** The time in question. */
export interface Focus {
  /** The end of the input. A row that ended long before this time counts less. */
  readonly endMs: number;
  /** The episode that was asked about. A row outside the episode counts less. */
  readonly episode?: Interval | undefined;
}

interface Weighed<Row extends Measurement = Measurement> {
  readonly row: Row;
  weight: number;
  readonly suffering: string[];
}

/** The score from which a suspect is named even if nobody reported a failure. */
export const ALARMING = 0.15;
/** Rows with less weight are dropped. */
const MIN_WEIGHT = 0.01;
/** A suspect needs this share of the top score: 0.08 if the top score is 0.8. */
const MIN_SHARE_OF_FIRST = 0.1;
/** The number of rows, by weight, that are ranked. Every pair of them is compared. */
const MAX_ROWS = 300;
/**
 * The share of its weight that a row keeps. A weight of 0.8 becomes:
 * - `explained`: 0.04 if another row fully explains the row
 * - `past`: no less than 0.16 for having ended long ago
 * - `unrelated`: 0.24 outside the episode, or for changed steps during a larger problem
 * - `follower`: 0.6 if the row begins after another of similar weight
 */
const KEPT = { explained: 0.05, past: 0.2, unrelated: 0.3, follower: 0.75 };
/**
 * The share of its weight that a contributing factor keeps if its component shows no harm: a saturation of 0.6 becomes
 * 0.3. Measures that are not listed keep nothing.
 */
const KEPT_WITHOUT_HARM: Partial<Record<Measurement['measure'], number>> = {
  saturation: 0.5,
  resource: 0.2,
  traffic: 0.2,
};
/**
 * A difference this recent still counts as current, since nobody notices a problem and exports its data faster. Also
 * the longest time by which a cause is "just before" its effect.
 */
const RECENT_MS = 60_000;
/** Rows this close in time are concurrent: a row that ends at 14:00:00 and a row that starts at 14:00:15. */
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
  const remaining = rows.filter(({ weight }) => weight >= MIN_WEIGHT).sort((a, b) => b.weight - a.weight);
  const suspects = byComponent(remaining)
    .flatMap(suspectOf)
    .sort((a, b) => b.score - a.score);
  const ranked = withSharedHost(suspects, topology, focus);
  return ranked.filter(({ score }) => score >= (ranked[0]?.score ?? 0) * MIN_SHARE_OF_FIRST);
}

/**
 * The factor on a row's weight for its age, from 0 to 1. A difference that lasted 4 minutes counts half 5 minutes after
 * its end (its length plus `RECENT_MS`), and a fifth from 20 minutes on.
 */
export function timeliness({ period }: Pick<Measurement, 'period'>, { endMs, episode }: Focus): number {
  if (period === undefined || (episode && overlap(period, episode, SLACK_MS))) return 1;
  const lastMs = Math.min(period.endMs ?? endMs, endMs);
  const halfLifeMs = lastMs - period.startMs + RECENT_MS;
  const recency = Math.max(KEPT.past, halfLifeMs / (halfLifeMs + endMs - lastMs) || 1);
  return recency * (episode ? KEPT.unrelated : 1);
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
 * Lowers the weight of rows that are more likely effects: an inclusive row that begins more than `SLACK_MS` after
 * another with at least three quarters of its weight, and a change in the steps of requests during a problem with more
 * weight.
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
        ? KEPT.unrelated
        : 1;
    const follows = (other: Weighed): boolean =>
      other.weight >= KEPT.follower * weight && beginsLater(row, other.row);
    return row.scope === 'inclusive' && others.some(follows) ? KEPT.follower : 1;
  });
  for (const [i, weighed] of rows.entries()) weighed.weight *= kept[i] ?? 1;
}

/**
 * Moves the weight of each explained row to the deepest row that explains it. Returns the rows that became such causes.
 */
function explain(rows: readonly Weighed[], topology: Topology): Set<Weighed> {
  const below = memoize((service: string) => {
    const reached = new Set(topology.calleesOf(service));
    for (const callee of reached) for (const next of topology.calleesOf(callee)) reached.add(next);
    return reached;
  });
  const saturated = new Set(rows.flatMap(({ row }) => (row.measure === 'saturation' ? row.service : [])));
  // The share of the effect, from 0 to 1, that the cause explains.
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
    // Requests are rejected for their content, which a replica that has just diverged from its peers may have supplied.
    if (cause.measure === 'replica' && effect.measure === 'rejections')
      return isJustBefore(cause, effect) ? 0.7 : 0;
    if (effect.scope !== 'inclusive') return 0;
    if (
      (below(effect.service).has(cause.service) || cause.suffering?.includes(effect.service)) &&
      !below(cause.service).has(effect.service)
    )
      return explainedShare(cause, effect);
    // If the callers of the cause are unknown, durations decide. A request includes the calls that it makes, so only a
    // service that usually takes less than half as long can be its callee.
    const isUnmapped =
      topology.callersOf(cause.service).length === 0 && !below(cause.service).has(effect.service);
    const mayBeBelow =
      cause.measure !== 'transit' &&
      cause.times &&
      effect.times &&
      (effect.measure === 'transit' || 2 * cause.times.before < effect.times.before);
    // A saturated service may explain another service, unless that one is saturated itself.
    const isSaturatedCause =
      cause.measure === 'saturation' && !saturated.has(effect.service) && isJustBefore(cause, effect);
    return isUnmapped && (mayBeBelow || isSaturatedCause) ? explainedShare(cause, effect) : 0;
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

/**
 * The share of a caller's difference that its callee's difference can explain. A callee with half the caller's harm can
 * explain all of it. A request may call the callee several times, so 100 ms more in the callee explain up to 300 ms
 * more in the caller.
 */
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

/**
 * Lowers the weight of each contributing factor, unless the factor explains a row or its component shows harm at the
 * same time.
 */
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
    // Any busy service uses more resources, so a `resource` row is not raised above the harm that accompanies it.
    const beside = measure === 'traffic' ? 0 : harm / (measure === 'resource' ? weighed.weight : ALARMING);
    weighed.weight *= Math.max(KEPT_WITHOUT_HARM[measure] ?? 0, Math.min(1, beside));
  }
}

/** Groups the rows by service. Each component that a `state` row names gets a group of its own. */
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
  // Rows of one measure are seldom independent, so only the first counts, unless they are about different requests.
  // Each further measure counts half as much as the one before: weights of 0.6 and 0.4 score 1 - 0.4 × 0.8 = 0.68.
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

/**
 * The highest probability that the abnormal services share a host by chance, at which the host is still blamed. If a
 * host runs a third of all instances, that probability is 0.33 for two services, which is enough only if the host is
 * `abnormal` itself, and 0.11 for three, which is enough `alone`.
 */
const HOST_CHANCE = { alone: 0.15, abnormal: 0.6 };

/**
 * Puts a host first if at least two of the abnormal services, and three quarters of them, run on that host and became
 * abnormal together. A service counts as abnormal from a third of the top score among the services that show harm.
 */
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
