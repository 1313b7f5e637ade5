import { append, maxBy } from '../../../common/collections.ts';
import { increment } from '../../../common/counting.ts';
import { contains, type Interval, overlap, sharedMs } from '../../../common/interval.ts';
import { MIN_OUTAGE_MS, SETTLE_MS, SUSTAINED_MS } from '../../read/time-scales.ts';
import { placeOf, placesOf } from '../../records/nodes/evidence.ts';
import { WEIGHT } from '../detectors/detector.ts';
import { isOfProject, LIKELY, type Scored } from './score.ts';

/** A candidate that was selected, and those that lost to it, best first. */
export interface Selected extends Scored {
  readonly alternatives: readonly Scored[];
}

/** A selected candidate, and the candidates that have lost to it so far. */
interface Winner {
  readonly winner: Scored;
  readonly alternatives: Scored[];
}

/** The score that a candidate needs to be selected. `alone` applies while no other is selected. */
const MIN_SCORE = { any: 0.3, alone: 0.22 };
/** A candidate adds nothing if this share of its evidence is explained already. */
const EXPLAINED_SHARE = 0.6;

/**
 * Selects greedily among the candidates of one system: the project's own first, then by score, with parts of other
 * candidates and chronic ones last. One that explains the same event as a selected one becomes its alternative.
 */
export function select(candidates: readonly Scored[]): Selected[] {
  const selected: Winner[] = [];
  const winnersAt = new Map<string, Winner[]>();
  const wholes = candidates.filter(({ spec }) => spec.includes !== undefined);
  const parts = new Set(candidates.filter((one) => wholes.some((whole) => includes(whole, one))));
  const tierOf = (one: Scored): number => 2 * Number(one.isChronic) + Number(parts.has(one));
  const faults = candidates.filter(({ candidate }) => candidate.pattern !== 'node-crash');
  const ordered = candidates
    .filter((one) => !(isDoubtfulCrash(one) && faults.some((fault) => isRepair(one, fault))))
    .sort(
      (a, b) => tierOf(a) - tierOf(b) || Number(isOfProject(b)) - Number(isOfProject(a)) || b.score - a.score,
    );
  for (const one of ordered) {
    if (parts.has(one) && selected.some(({ winner }) => includes(winner, one))) continue;
    const explaining = explainersOf(one, winnersAt);
    const rival = selected.find((other) => competes(other.winner, one, explaining.has(other)));
    if (rival) rival.alternatives.push(one);
    else if (one.score >= (selected.length === 0 ? MIN_SCORE.alone : MIN_SCORE.any)) {
      const winner = { winner: one, alternatives: [] };
      selected.push(winner);
      for (const place of placesOf(one.candidate.evidence)) append(winnersAt, place, winner);
    }
  }
  return selected.map(({ winner, alternatives }) => ({ ...winner, alternatives }));
}

/** Whether the second candidate is a part of the first, as each of two crashes is a part of a quorum loss. */
function includes(
  { spec, score, nodes, candidate, isChronic }: Scored,
  { candidate: part }: Scored,
): boolean {
  return (
    spec.includes?.includes(part.pattern) === true &&
    score >= LIKELY &&
    !isChronic &&
    overlap(candidate.interval, part.interval, MIN_OUTAGE_MS) &&
    part.culprits.every((node) => nodes.includes(node))
  );
}

/** Whether a candidate is a restart that may have been planned. */
function isDoubtfulCrash({ candidate }: Scored): boolean {
  return candidate.pattern === 'node-crash' && candidate.caveats?.mayBePlanned === true;
}

/** Whether a restart ends an earlier fault of the same node. */
function isRepair({ candidate: restart }: Scored, { candidate: fault, score, isChronic }: Scored): boolean {
  return (
    score >= LIKELY &&
    !isChronic &&
    restart.culprits.some((node) => fault.culprits.includes(node)) &&
    fault.interval.startMs <= restart.interval.startMs - SUSTAINED_MS &&
    fault.interval.endMs !== undefined &&
    contains(restart.interval, fault.interval.endMs, SETTLE_MS)
  );
}

/**
 * Whether two candidates are explanations of the same event, not two faults or a cause and its effect.
 * @param isExplained whether the winner accounts for the evidence of the other
 */
function competes(winner: Scored, other: Scored, isExplained: boolean): boolean {
  const [a, b] = [winner.candidate, other.candidate];
  if (!overlap(a.interval, b.interval, MIN_OUTAGE_MS)) return false;
  const sharesCulprit = b.culprits.length === 0 || b.culprits.some((node) => a.culprits.includes(node));
  if (a.pattern === b.pattern) return sharesCulprit || isExplained;
  const isSameEvent = sharesCulprit && coincide(a.interval, b.interval);
  if (winner.detector.exclusive && winner.detector === other.detector) return isSameEvent || isExplained;
  if (winner.pattern.causes.includes(b.pattern) || other.pattern.causes.includes(a.pattern)) return false;
  const looksAlike = winner.pattern.confusable.some(({ pattern }) => pattern === b.pattern);
  return isExplained || (isSameEvent && looksAlike);
}

/** The selected candidates that each explain a candidate's stated cause, if it has one, and most of its evidence. */
function explainersOf(
  { candidate: { evidence } }: Scored,
  winnersAt: ReadonlyMap<string, readonly Winner[]>,
): Set<Winner> {
  const explained = new Map<Winner, number>();
  let total = 0;
  for (const line of evidence) {
    total += line.weight;
    for (const winner of winnersAt.get(placeOf(line)) ?? []) increment(explained, winner, line.weight);
  }
  const key = maxBy(evidence, ({ weight }) => weight);
  const possible =
    key && key.weight >= WEIGHT.cause ? (winnersAt.get(placeOf(key)) ?? []) : [...explained.keys()];
  return new Set(possible.filter((winner) => (explained.get(winner) ?? 0) >= total * EXPLAINED_SHARE));
}

/** Whether two intervals share at least half of the shorter one, or begin together. */
function coincide(a: Interval, b: Interval): boolean {
  const [endA, endB] = [a.endMs ?? Infinity, b.endMs ?? Infinity];
  const shorterMs = Math.min(endA - a.startMs, endB - b.startMs);
  return sharedMs(a, b) >= shorterMs / 2 || Math.abs(a.startMs - b.startMs) <= MIN_OUTAGE_MS;
}
