/**
 * Scores each failure pattern against a description, a log excerpt and the findings of an analysis. A
 * pattern's total is the sum of its evidence and its fit, which is the similarity of its words to the
 * input's. Both are in units of information, in which a fully matched symptom phrase has about 4 to 8. A
 * signal is what a log phrase of the catalog states.
 */

import { type Catalog, findPattern } from '#catalog/patterns/catalog';
import { increment } from '#common/counting';
import type { MatchArguments } from './arguments.ts';
import { findCauses, findUnexplained } from './causes.ts';
import { type FindingEvidence, findingEvidence, type PatternEvidence, signalEvidence } from './evidence.ts';
import type { Matcher } from './matcher.ts';
import { findSignals, type LoggedError, readLog, type SignalHit } from './read-log.ts';
import { readText } from './read-text.ts';
import { sequenceEvidence } from './sequences.ts';
import { symptomEvidence } from './symptom-evidence.ts';

/** Longer input is truncated. */
export const MAX_LOG_CHARS = 1_000_000;
export const MAX_SYMPTOM_CHARS = 20_000;
/** Only the first messages of an excerpt are used for word similarity. */
export const MAX_MESSAGES = 300;
/** Weight of an excerpt's word similarity, relative to that of a description. */
const EXCERPT_FIT_FACTOR = 0.7;
/** Only this prefix of a message is used for word similarity. */
const MAX_MESSAGE_CHARS = 600;
/** Discount for log phrases that a description uses without quoting them. */
const UNQUOTED_SIGNAL_FACTOR = 0.4;

/** The input to match. At least one field is required. */
export interface MatchInput extends Pick<MatchArguments, 'symptoms' | 'logs'> {
  findings?: readonly FindingEvidence[];
}

/**
 * Collects all evidence and scores the patterns. Also returns what was set aside, and the excerpt's record count.
 */
export function scoreRequest(
  matcher: Matcher,
  { symptoms = '', logs = '', findings = [] }: MatchInput,
): { scored: ScoredPattern[]; setAside: string[]; records: number } {
  const { signals, signalWeights, words, vocabulary, catalog } = matcher;
  const {
    observed: description,
    setAside,
    quotations,
  } = matcher.descriptions.read(symptoms.slice(0, MAX_SYMPTOM_CHARS));
  const sentences = readText(description, vocabulary);
  const log = readLog(
    logs.slice(0, MAX_LOG_CHARS),
    signals,
    (signal) => catalog.signals.get(signal)?.tone === 'bad',
  );
  const reports = sentences.filter(({ isRequest }) => !isRequest);
  const quoted = findSignals(reports.length > 0 ? quotations : [], signals);
  const unquoted = findSignals(
    reports.map(({ start, end }) => description.slice(start, end)),
    signals,
  ).filter(({ signal }) => !quoted.some((hit) => hit.signal === signal));
  const inDescription = (hits: SignalHit[]) => signalEvidence(hits, signalWeights, catalog, () => 'symptoms');
  const inLog = ({ line }: SignalHit): string => `logs:${line}`;
  const evidence: PatternEvidence[] = [
    ...symptomEvidence(matcher, description, sentences),
    ...inDescription(quoted),
    ...inDescription(unquoted).map(
      (each): PatternEvidence => ({ ...each, weight: each.weight * UNQUOTED_SIGNAL_FACTOR, isWording: true }),
    ),
    ...signalEvidence(log.hits, signalWeights, catalog, inLog, log.hasWarnings || reports.length > 0),
    ...sequenceEvidence(log.hits, inLog),
    ...findingEvidence(findings),
  ];
  const fits = words.fit(description);
  const messages = log.messages.slice(0, MAX_MESSAGES).map((text) => text.slice(0, MAX_MESSAGE_CHARS));
  for (const [pattern, fit] of words.fit(messages.join('\n')))
    increment(fits, pattern, fit * EXCERPT_FIT_FACTOR);
  const requestShare = sentences.length === 0 ? 0 : 1 - reports.length / sentences.length;
  const scored = scorePatterns(catalog, evidence, fits, requestShare, log.errors);
  return { scored, setAside, records: log.records };
}

export interface ScoredPattern {
  pattern: string;
  /** 0..1, non-increasing in rank order. */
  score: number;
  /** Strongest first. */
  evidence: PatternEvidence[];
  /** Set if it is an effect: the supported patterns that cause it, or none if nearly any problem does. */
  effectOf: string[] | undefined;
  /** The excerpt's errors that it does not explain, if they keep it from being a clear match. */
  unexplained: LoggedError[];
}

/** The lead, in units of information, at which a pattern has a probability of one half. */
const EVEN_LEAD = 6;
/** The lead is measured against the pattern at this rank, which is almost always a wrong one. */
const TYPICAL_RANK = 10;
/** A pattern's score halves for each such gap to the top pattern, in units of information. */
const HALVING_GAP = 5;
/**
 * Logistic regression, fitted on labeled reports, for whether anything failed at all. The coefficients are in nats:
 * per unit of evidence for a pattern, per unit for an ordinary topic (one that is not a failure), per unit by which
 * the words fit an ordinary topic better, and for a description that consists only of requests.
 */
const FAILURE = { evidence: 0.66, ordinary: -1, ordinaryFit: -0.25, requestShare: -3, intercept: -0.8 };

/** Minimum scores for the verdicts `match` and `weak`. */
export const MIN_CLEAR_SCORE = 0.6;
export const MIN_WEAK_SCORE = 0.4;
/** The highest score of a pattern that is in doubt: just short of a clear match. */
const MAX_DOUBTFUL_SCORE = 0.55;
/**
 * Evidence is specific if it is worth this many units of information, and this share of the best supported
 * pattern's. Below that share, the first pattern was right in only 9 of 15 labeled reports.
 */
const SPECIFIC = { units: 2, share: 0.75 };
/**
 * A cause that no line or finding names outright ranks above its effect if it has this share of the best supported
 * pattern's evidence, and trails the top pattern by at most `gap` units. Reports dwell on effects, so it needs less.
 */
const CAUSE = { share: 0.5, gap: 3 };

/**
 * Scores each pattern by the sum of its evidence: the probability that something failed and that it was this pattern.
 * The user's words can rank a pattern first, but only a quoted error, a log line or a finding makes it a clear match,
 * and only with a sign that belongs to this pattern alone.
 * An effect ranks below its supported causes. It is no clear match, and neither is a pattern that leaves the excerpt's
 * errors unexplained.
 * @param fits see `WordFit.fit`; a pattern with neither a fit nor evidence is left out
 * @param requestShare the share of the description's sentences that request a change
 */
export function scorePatterns(
  catalog: Catalog,
  evidence: readonly PatternEvidence[],
  fits: ReadonlyMap<string, number>,
  requestShare = 0,
  errors: readonly LoggedError[] = [],
): ScoredPattern[] {
  const byPattern = Map.groupBy(evidence, ({ pattern }) => pattern);
  const sums = new Map<string, number>();
  for (const { pattern, weight } of evidence) increment(sums, pattern, weight);
  const totals = [...catalog.patterns.keys()]
    .filter((id) => sums.has(id) || fits.has(id))
    .map((id): [pattern: string, total: number] => [id, (sums.get(id) ?? 0) + (fits.get(id) ?? 0)]);
  totals.sort(([a, totalA], [b, totalB]) => totalB - totalA || (a < b ? -1 : 1));
  const [top = '', first = 0] = totals[0] ?? [];
  const typical = totals[TYPICAL_RANK - 1]?.[1] ?? 0;
  const max = maxValue(catalog.patterns.keys(), sums);
  const doubt = ordinaryLogOdds(catalog, sums, fits) - FAILURE.requestShare * requestShare;
  const hasShare = (id: string, share: number) =>
    (sums.get(id) ?? 0) >= Math.max(SPECIFIC.units, share * max);
  // A line that states the top pattern does not also prove another, unless the top one is only a typical effect.
  const stated = findPattern(catalog, top)?.typical_effect ? [] : (byPattern.get(top) ?? []);
  const isProof = ({ identifies, weight, where }: PatternEvidence) =>
    identifies && weight >= SPECIFIC.units && !stated.some((each) => each.where === where);
  const supported = totals
    .filter(
      ([id, total]) =>
        byPattern.get(id)?.some(isProof) || (hasShare(id, CAUSE.share) && first - total <= CAUSE.gap),
    )
    .map(([id]) => id);
  const scored = totals.map(([pattern, total]): ScoredPattern => {
    const failed = logistic((FAILURE.evidence * (max + (sums.get(pattern) ?? 0))) / 2 - doubt);
    const led = 1 - 0.5 ** (Math.max(0, total - typical) / EVEN_LEAD);
    const patternEvidence = (byPattern.get(pattern) ?? []).sort((a, b) => b.weight - a.weight);
    const effectOf = findCauses(catalog, pattern, patternEvidence, supported);
    const unexplained = findUnexplained(catalog, pattern, errors);
    const printed = patternEvidence.reduce((sum, { weight, isWording }) => sum + (isWording ? 0 : weight), 0);
    const isClear =
      printed >= SPECIFIC.units &&
      patternEvidence.some(({ isOwnSign, isWording }) => isOwnSign && !isWording) &&
      hasShare(pattern, SPECIFIC.share) &&
      effectOf === undefined &&
      unexplained.length === 0;
    const likelihood = failed * led * 0.5 ** ((first - total) / HALVING_GAP);
    const score = isClear ? likelihood : doubtful(likelihood);
    return { pattern, score, evidence: patternEvidence, effectOf, unexplained };
  });
  return causesFirst(scored);
}

/** Compresses the scores from `MIN_WEAK_SCORE` to 1 into the range of a weak match, in the same order. */
function doubtful(score: number): number {
  const slope = (MAX_DOUBTFUL_SCORE - MIN_WEAK_SCORE) / (1 - MIN_WEAK_SCORE);
  return Math.min(score, MIN_WEAK_SCORE + slope * (score - MIN_WEAK_SCORE));
}

/**
 * Moves each cause above its effects, with at least their score, and makes the scores non-increasing. What nearly any
 * problem leads to goes below every weak or clear match that is no effect itself.
 */
function causesFirst(scored: readonly ScoredPattern[]): ScoredPattern[] {
  const isCause = (other: ScoredPattern, { effectOf }: ScoredPattern) =>
    effectOf?.length === 0
      ? other.effectOf === undefined && other.score >= MIN_WEAK_SCORE
      : effectOf?.includes(other.pattern);
  const ranked: ScoredPattern[] = [];
  const waiting = new Set(scored);
  const place = (next: ScoredPattern, minScore: number): void => {
    waiting.delete(next);
    const score = Math.max(next.score, minScore);
    for (const other of waiting) if (isCause(other, next)) place(other, score);
    ranked.push({ ...next, score: Math.min(score, ranked.at(-1)?.score ?? 1) });
  };
  for (const next of waiting) place(next, 0);
  return ranked;
}

/** The log-odds that the input is about an ordinary topic, before the evidence for patterns. */
function ordinaryLogOdds(
  { patterns, ordinary }: Catalog,
  sums: ReadonlyMap<string, number>,
  fits: ReadonlyMap<string, number>,
): number {
  const ordinaryIds = ordinary.map(({ id }) => id);
  const lead = maxValue(ordinaryIds, fits) - maxValue(patterns.keys(), fits);
  return -(FAILURE.intercept + FAILURE.ordinary * maxValue(ordinaryIds, sums) + FAILURE.ordinaryFit * lead);
}

/** The largest value among `ids`; 0 if none has a value. */
function maxValue(ids: Iterable<string>, values: ReadonlyMap<string, number>): number {
  const known = [...ids].flatMap((id) => values.get(id) ?? []);
  return known.length > 0 ? Math.max(...known) : 0;
}

function logistic(nats: number): number {
  return 1 / (1 + Math.exp(-nats));
}
