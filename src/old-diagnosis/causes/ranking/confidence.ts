import { SEVERITIES, type Severity } from '../../../catalog/patterns/categories.ts';
import type { PatternEntry } from '../../../catalog/patterns/pattern-schema.ts';
import { overlap } from '../../../common/interval.ts';
import { MIN_OUTAGE_MS, REACTION_MS } from '../../read/time-scales.ts';
import type { Impact } from './impact.ts';
import { LIKELY, type Scored } from './score.ts';
import type { Selected } from './select.ts';

/** The inputs of the confidence model. Each is roughly between 0 and 1. */
export interface ConfidenceFeatures {
  readonly score: number;
  /** Its lead in score over the best alternative or unrelated finding at the same time; negative if it is behind. */
  readonly margin: number;
  /** How many different signals its evidence matches. */
  readonly signals: number;
  /** How many nodes wrote its evidence. */
  readonly observers: number;
  readonly consequence: number;
  /** The score of the best unrelated fault that began shortly before it, and so may be its real cause. */
  readonly preceded: number;
  /** The number of supporting records, on a log scale. */
  readonly support: number;
}

/** An upper limit on what is claimed for a finding. */
export interface Limit {
  readonly confidence: number;
  readonly severity: Severity;
}

const CONFIDENCE_RANGE = { min: 0.02, max: 0.98 };
/** The limit for each kind of doubt about a finding. The values are chosen, not fitted. */
const LIMITS = {
  none: { confidence: 1, severity: 'critical' },
  uncorroborated: { confidence: 0.75, severity: 'critical' },
  unconfirmed: { confidence: 0.75, severity: 'medium' },
  noImpact: { confidence: 0.6, severity: 'medium' },
  routine: { confidence: 0.25, severity: 'low' },
} as const satisfies Record<string, Limit>;
/** An earlier fault with this score may be the real cause. */
const PLAUSIBLE = 0.4;
const UNLIKELY = 0.25;
/** A candidate needs this score to be `high` or `critical`. */
const ALARM_SCORE = 0.6;

/** The confidence features of a finding. `unrelated`: the selected candidates with another root cause. */
export function featuresOf(
  one: Selected,
  unrelated: readonly Scored[],
  isConsequence: boolean,
): ConfidenceFeatures {
  const { candidate, score, alternatives, pattern } = one;
  const { evidence, interval, support = 0 } = candidate;
  const bestOf = (others: readonly Scored[]): number => Math.max(0, ...others.map((other) => other.score));
  const concurrent = (others: readonly Scored[]): Scored[] =>
    others.filter(
      (other) =>
        other.pattern !== pattern &&
        !other.isChronic &&
        overlap(other.candidate.interval, interval, MIN_OUTAGE_MS),
    );
  const isEarlier = (other: Scored): boolean =>
    other.candidate.interval.startMs < interval.startMs - REACTION_MS;
  const saturating = (count: number): number => 1 - 1 / (1 + count);
  const signals = new Set(evidence.flatMap(({ observation }) => observation?.signal ?? []));
  return {
    score,
    margin: score - bestOf(concurrent([...alternatives, ...unrelated])),
    preceded: bestOf(
      concurrent(unrelated).filter((other) => isEarlier(other) && other.pattern.role !== 'symptom'),
    ),
    signals: saturating(signals.size),
    observers: saturating(new Set(evidence.map(({ node }) => node)).size),
    consequence: Number(isConsequence),
    support: Math.min(1, Math.log10(1 + Math.max(support, evidence.length)) / 3),
  };
}

/** The probability that a finding is right, by logistic regression with the weights in `calibration.yaml`. */
export function confidenceOf(features: ConfidenceFeatures, { timeline }: Scored): number {
  const { calibration } = timeline.catalog;
  if (calibration === undefined) return features.score;
  let logOdds = calibration.bias;
  for (const [name, value] of Object.entries(features)) logOdds += (calibration.weights[name] ?? 0) * value;
  return Math.min(CONFIDENCE_RANGE.max, Math.max(CONFIDENCE_RANGE.min, 1 / (1 + Math.exp(-logOdds))));
}

/** The most that may be claimed for a root cause and its consequences. */
export function limitOf(
  { candidate, isChronic }: Scored,
  impact: Impact,
  { preceded }: ConfidenceFeatures,
): Limit {
  if (!impact.isObserved) return impact.isRoutine ? LIMITS.routine : LIMITS.noImpact;
  if (isChronic || candidate.caveats?.isRisk || candidate.caveats?.mayBePlanned) return LIMITS.unconfirmed;
  const isClear = impact.isCorroborated && !candidate.caveats?.ambiguous && preceded < PLAUSIBLE;
  return isClear ? LIMITS.none : LIMITS.uncorroborated;
}

/** The pattern's severity, one step lower for a consequence, and capped where the finding is doubtful. */
export function severityOf(
  pattern: PatternEntry,
  { score, consequence }: ConfidenceFeatures,
  confidence: number,
  limit: Limit,
): Severity {
  const caps: Severity[] = [
    SEVERITIES[SEVERITIES.indexOf(pattern.severity) + consequence] ?? 'low',
    limit.severity,
  ];
  if (confidence < LIKELY || score < ALARM_SCORE) caps.push('medium');
  if (confidence < (score < LIKELY || consequence ? LIKELY : UNLIKELY)) caps.push('low');
  return SEVERITIES.findLast((severity) => caps.includes(severity)) ?? 'low';
}
