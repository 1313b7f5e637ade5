/** Ranks anomalies by how near they are to a cause, and the services that they belong to. */

import { countBelow } from '../common/binary-search.ts';
import { firstOfEach, groupBy } from '../common/collections.ts';
import type { SuspectRow } from './answer-schema.ts';
import { findCallees, serviceOf } from './callees.ts';
import { MAX_LAG_STEPS } from './correlations.ts';
import { describeWithTime, quantityOf, shortName, twoDecimals } from './describe.ts';
import type { Anomaly } from './detect/anomalies.ts';
import { describeOutlier, type Outlier } from './groups.ts';
import { isOutgoing, type Role } from './metric-names.ts';
import { type Signal, usualInterval } from './signal.ts';

/** A service uses its own resources, whereas it inherits latency from those it calls and traffic from its callers. */
const ROLE_WEIGHTS: Readonly<Record<Role, number>> = {
  resource: 1,
  errors: 0.9,
  success: 0.9,
  latency: 0.75,
  other: 0.7,
  traffic: 0.55,
};
/** For a change in the harmless direction, which is often the recovery from an earlier fault. */
const IMPROVEMENT = 0.4;
/** For a change that began well before the time in question, or long after its start. */
const UNTIMELY = 0.5;
const FOLLOWER = 0.7;
const INSIGNIFICANT = 0.6;
const OUTLIER = 0.5;
/** The weight of each further kind of evidence against a service, relative to the previous one. */
const CORROBORATION = 0.35;
const MAX_SUSPECTS = 5;

export interface Weighted {
  readonly anomaly: Anomaly;
  readonly weight: number;
}

/**
 * Orders anomalies by their weight as evidence of a cause.
 * @param sinceMs the start of the time in question; without it, the earlier of two nearby changes counts more
 */
export function weighAnomalies(anomalies: readonly Anomaly[], sinceMs: number | undefined): Weighted[] {
  // The same values under several services belong to something that they share, such as a host.
  const fingerprint = ({ signal, start, before, during }: Anomaly): string =>
    `${signal.series.metric} ${start} ${before} ${during} ${signal.values.reduce((sum, value) => sum + value, 0)}`;
  const copies = groupBy(anomalies, fingerprint);
  const plain = anomalies.map((anomaly) => {
    const sharers =
      anomaly.change === 'gap' || anomaly.change === 'reset'
        ? 1
        : (copies.get(fingerprint(anomaly))?.length ?? 1);
    const certainty = anomaly.isSignificant ? 1 : INSIGNIFICANT;
    return {
      anomaly,
      weight: (anomaly.score * relevanceOf(anomaly) * certainty) / Math.sqrt(Math.min(4, sharers)),
    };
  });
  const strongest = plain.reduce((most, { weight }) => Math.max(most, weight), 0);
  const leading = plain.filter(
    ({ anomaly, weight }) => weight >= 0.6 * strongest && anomaly.isSignificant && !anomaly.isOld,
  );
  const onsets = Float64Array.from(leading, ({ anomaly }) => anomaly.start).sort();
  return plain
    .map(({ anomaly, weight }) => ({
      anomaly,
      weight:
        weight * (sinceMs === undefined ? precedenceOf(anomaly, onsets) : timelinessOf(anomaly, sinceMs)),
    }))
    .sort((a, b) => b.weight - a.weight);
}

function relevanceOf({ signal: { role }, change, before, during = before }: Anomaly): number {
  if (change === 'gap' || change === 'reset') return 1;
  const isBetter =
    role === 'success' ? during > before : during < before && role !== 'traffic' && role !== 'other';
  return ROLE_WEIGHTS[role] * (isBetter ? IMPROVEMENT : 1);
}

/** 1 for a change at the given time, give or take the two points that it may need to show, and less for later ones. */
function timelinessOf({ signal, start, isOld }: Anomaly, sinceMs: number): number {
  return isOld ? UNTIMELY : decay((start - sinceMs) / usualInterval(signal.times) - 2, UNTIMELY);
}

/** Less than 1 for a change that follows a strong one closely enough to be its effect. */
function precedenceOf({ signal, start }: Anomaly, onsets: Float64Array): number {
  const interval = usualInterval(signal.times);
  const onset = onsets[countBelow(onsets, start - MAX_LAG_STEPS * interval)] ?? start;
  return decay((start - onset) / interval, FOLLOWER);
}

function decay(steps: number, floor: number): number {
  return steps > 0 ? floor + (1 - floor) / (1 + Math.sqrt(steps) / 2) : 1;
}

interface Evidence {
  readonly signal: Signal;
  readonly kind: string;
  readonly weight: number;
  readonly isSignificant: boolean;
  describe(name: string): string;
}

/** If the main change is that a service waits for its calls, and no other is itself slow, those it calls are suspects. */
function calleeEvidence(weighted: readonly Weighted[], signals: readonly Signal[]): Evidence[] {
  const slower = weighted.filter(
    ({ anomaly: { signal, before, during = before, isSignificant } }) =>
      isSignificant && signal.role === 'latency' && during > before,
  );
  const [main] = slower;
  if (main === undefined || main !== weighted[0]) return [];
  const caller = main.anomaly.signal;
  const outgoing = slower
    .map(({ anomaly }) => anomaly.signal)
    .filter(({ series }) => isOutgoing(series.metric));
  const waiting = new Set(outgoing.map(serviceOf));
  const isExplanation = ({ anomaly, weight }: Weighted): boolean =>
    !waiting.has(serviceOf(anomaly.signal)) && weight > main.weight / 2;
  if (outgoing[0] !== caller || slower.some(isExplanation)) return [];
  return findCallees(caller, signals).map(({ signal, r }) => ({
    signal,
    kind: 'callee',
    weight: main.weight * Math.sqrt(r),
    isSignificant: false,
    describe: () =>
      `the slow calls of ${shortName(serviceOf(caller) ?? '')} may go here, since their traffic moves together (r ${twoDecimals(r)})`,
  }));
}

/** The services with the most evidence against them. If all nodes are of one service, the nodes are ranked. */
export function rankSuspects(
  weighted: readonly Weighted[],
  outliers: readonly Outlier[],
  signals: readonly Signal[],
): SuspectRow[] {
  const isEverywhere = ({ signal, sharedWith = [] }: Anomaly): boolean =>
    sharedWith.some(({ series }) => series.node !== signal.series.node);
  const evidence: Evidence[] = [
    ...weighted
      .filter(({ anomaly }) => !isEverywhere(anomaly))
      .map(({ anomaly, weight }) => ({
        signal: anomaly.signal,
        kind: anomaly.change === 'gap' || anomaly.change === 'reset' ? anomaly.change : anomaly.signal.role,
        weight,
        isSignificant: anomaly.isSignificant,
        describe: (name: string) => describeWithTime(anomaly, name),
      })),
    ...calleeEvidence(weighted, signals),
    ...outliers.map((outlier) => ({
      signal: outlier.signal,
      kind: 'outlier',
      weight: OUTLIER * ROLE_WEIGHTS[outlier.signal.role],
      isSignificant: true,
      describe: (name: string) => `${shortName(name)} has ${describeOutlier(outlier)}`,
    })),
  ].sort((a, b) => b.weight - a.weight);
  if (!evidence.some(({ isSignificant }) => isSignificant)) return [];
  const isOneService = new Set(signals.flatMap(({ series }) => series.group ?? [])).size <= 1;
  const ownerOf = ({ signal: { series } }: Evidence): string | undefined =>
    isOneService ? (series.node ?? series.group) : (series.group ?? series.node);
  const suspects = [...groupBy(evidence, ownerOf)].flatMap(([service, all]) => {
    if (service === undefined) return [];
    const kinds = firstOfEach(all, ({ kind }) => kind);
    const doubt = kinds.reduce((product, { weight }, i) => product * (1 - weight * CORROBORATION ** i), 1);
    const why = kinds
      .filter(({ isSignificant }, i) => isSignificant || i === 0)
      .slice(0, 2)
      .map(({ signal: { series }, describe }) =>
        describe(`${quantityOf(series)}${series.node === service ? '' : ` on ${series.node}`}`),
      );
    const isSignificant = all.some((one) => one.isSignificant);
    return [{ service: shortName(service), score: 1 - doubt, why: why.join('; '), isSignificant }];
  });
  const top = suspects.reduce((most, { score }) => Math.max(most, score), 0);
  return suspects
    .filter(({ score, isSignificant }) => isSignificant || score >= top / 2)
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_SUSPECTS)
    .map(({ service, score, why }) => ({ service, score: twoDecimals(score), why }));
}
