/**
 * Turns log signals and the findings of an analysis into weighted evidence for failure patterns. A signal is
 * what a log phrase of the catalog states, such as `connection-refused`. All weights are in units of
 * information, the scale of the inverse document frequency in `symptom-index.ts`, so that `score.ts` can add
 * them.
 */

import type { Catalog } from '#catalog/patterns/catalog';
import type { PatternId, Signal } from '#catalog/patterns/names';
import { EFFECT_SIGNALS } from '#catalog/signals/effects';
import type { SignalHit } from './read-log.ts';

/** A part of the input that supports a pattern. */
export interface PatternEvidence {
  pattern: string;
  /** In units of information. A fully matched phrase has about 4 to 8. */
  weight: number;
  /** What matched: a signal, a symptom phrase, a sequence of log events or a finding. */
  signal: string;
  /** Verbatim part of the input. */
  quote: string;
  /** `symptoms`, `logs:12` (line from 1), or the id of a finding. */
  where: string;
  /** It is the user's own wording, not something that a program printed. */
  isWording?: true;
  /** It names the pattern outright: a log signal of the largest weight, or a root cause of an analysis. */
  identifies?: 'signal' | 'finding';
  /** It is a sign of this pattern alone: such a log signal, a sequence of log events, or a finding. */
  isOwnSign?: true;
}

/** The fields of a finding that matching uses. */
export interface FindingEvidence {
  id: string;
  pattern: string;
  role: 'root-cause' | 'consequence' | 'background' | 'risk';
  /** 0..1 */
  confidence: number;
  title: string;
  /** Evidence lines, best first. */
  evidence: readonly { text: string }[];
}

/** The weight of a finding with confidence 1, in units of information. */
const FINDING_WEIGHTS: Readonly<Record<FindingEvidence['role'], number>> = {
  'root-cause': 10,
  consequence: 5,
  background: 2,
  risk: 2,
};

/** Converts the findings of an analysis to evidence. */
export function findingEvidence(findings: readonly FindingEvidence[]): PatternEvidence[] {
  return findings.map(({ id, pattern, role, confidence, title, evidence }) => ({
    pattern,
    weight: FINDING_WEIGHTS[role] * confidence,
    signal: `${role} finding`,
    quote: evidence[0]?.text ?? title,
    where: id,
    isOwnSign: true,
    ...(role === 'root-cause' && { identifies: 'finding' as const }),
  }));
}

/** How strongly a signal supports one pattern. */
interface SignalWeight {
  weight: number;
  /** The number of occurrences needed for the full weight. */
  times: number;
  /** Whether the catalog gives it the largest weight. */
  identifies: boolean;
  /** Whether it identifies this pattern and no other, or no other pattern lists it. */
  isOwnSign: boolean;
}

/** Weights by signal, then by pattern. */
export type SignalWeights = ReadonlyMap<Signal, ReadonlyMap<PatternId, SignalWeight>>;

/** The largest weight that the catalog gives a signal. */
const MAX_SIGNAL_WEIGHT = 3;

/**
 * Scales each signal's catalog weight by its specificity: the more patterns a signal supports, the less it counts
 * for each.
 */
export function weighSignals({ patterns }: Pick<Catalog, 'patterns'>): SignalWeights {
  const bySignal = new Map<Signal, Map<PatternId, SignalWeight>>();
  for (const { id, signals } of patterns.values()) {
    for (const { signal, weight, times } of signals) {
      const weights = bySignal.get(signal) ?? new Map<PatternId, SignalWeight>();
      const known = weights.get(id);
      if (known === undefined || known.weight < weight)
        weights.set(id, { weight, times, identifies: weight >= MAX_SIGNAL_WEIGHT, isOwnSign: false });
      bySignal.set(signal, weights);
    }
  }
  for (const [signal, weights] of bySignal) {
    const [owner, rival] = [...weights.values()].filter(({ identifies }) => identifies || weights.size === 1);
    if (owner && !rival && !EFFECT_SIGNALS.has(signal)) owner.isOwnSign = true;
    let claims = 0;
    for (const { weight } of weights.values()) claims += weight / MAX_SIGNAL_WEIGHT;
    const information = Math.log(1 + patterns.size / (1 + claims)) / Math.log(1 + patterns.size / 2);
    for (const each of weights.values()) each.weight *= information;
  }
  return bySignal;
}

/** A signal's weight grows by this share each time its count doubles. */
const PER_DOUBLING = 0.3;
/** Discount for a signal that occurs less often than the pattern requires. */
const TOO_RARE_FACTOR = 0.6;
/** Converts a signal weight to units of information. */
const UNITS_PER_WEIGHT = 1.8;
/** Discount if no signal indicates a problem, as in the logs of a healthy cluster. */
const NOTHING_BAD_FACTOR = 0.34;

/**
 * Converts signal hits to evidence. Each signal is quoted at its first occurrence.
 * @param isTroubled whether a warning or a description reports trouble, which a routine step such as a deletion may
 * have caused
 */
export function signalEvidence(
  hits: readonly SignalHit[],
  weights: SignalWeights,
  { signals, patterns }: Pick<Catalog, 'signals' | 'patterns'>,
  locate: (hit: SignalHit) => string,
  isTroubled = false,
): PatternEvidence[] {
  const bySignal = Map.groupBy(hits, ({ signal }) => signal);
  const tone = (signal: Signal): string | undefined => signals.get(signal)?.tone;
  const nothingBad = !bySignal.keys().some((signal) => tone(signal) === 'bad');
  // A line is no pattern's own if several have it as a variant: a thread may fail for lack of memory, or at a limit.
  const isSharedVariant = (signal: Signal): boolean =>
    !weights.has(signal) &&
    [...patterns.values()].filter(({ reasons }) => reasons?.some((each) => each.signal === signal)).length >
      1;
  const sharedLines = new Set(
    [...bySignal].flatMap(([signal, found]) =>
      isSharedVariant(signal) ? found.map(({ line }) => line) : [],
    ),
  );
  const evidence: PatternEvidence[] = [];
  for (const [signal, [hit, ...repeats]] of bySignal) {
    if (hit === undefined) continue;
    const isShared = [hit, ...repeats].every(({ line }) => sharedLines.has(line));
    const count = 1 + repeats.length;
    const countFactor = 1 + PER_DOUBLING * Math.log2(count);
    for (const [pattern, { weight, times, identifies, isOwnSign }] of weights.get(signal) ?? []) {
      const tooRare = count < times;
      const isHarmless = nothingBad && !(identifies && isTroubled && !tooRare);
      const share = isHarmless ? NOTHING_BAD_FACTOR : tooRare ? TOO_RARE_FACTOR : 1;
      evidence.push({
        pattern,
        weight: weight * UNITS_PER_WEIGHT * countFactor * share,
        signal,
        quote: hit.text,
        where: locate(hit),
        ...(identifies && !isHarmless && !tooRare && { identifies: 'signal' as const }),
        ...(isOwnSign && !isShared && !isHarmless && !tooRare && { isOwnSign }),
      });
    }
  }
  return evidence;
}
