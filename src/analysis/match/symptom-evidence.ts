/**
 * Turns the symptom phrases found in a description into evidence, discounting phrases that overlap or fit
 * many subjects. A subject is a failure pattern or an ordinary topic (one that is no failure). A feature is a
 * concept or a word stem, and its information is higher the fewer subjects use it.
 */

import { findPattern } from '#catalog/patterns/catalog';
import { sumBy } from '#common/counting';
import type { PatternEvidence } from './evidence.ts';
import type { Matcher } from './matcher.ts';
import type { Sentence } from './read-text.ts';
import type { PhraseMatch } from './symptom-index.ts';

/** Each further phrase of a subject counts this share of the previous one. */
const FURTHER_PHRASE_FACTOR = 0.75;
/** Features below this information, such as `node`, are too common to distinguish subjects. */
const MIN_INFORMATIVE = 1;
/** Penalty for each other subject that matches the same features. */
const SHARED_COST = 0.25;
/** A pattern's evidence counts up to double if it explains more than this share of a text. Long reports never reach it. */
const MIN_EXPLAINED_SHARE = 0.4;
/**
 * An ordinary topic counts in full in a text of up to this many sentences, or one that opens with a request. In
 * longer texts it is discounted.
 */
const BRIEF_SENTENCES = 2;
/** Weaker evidence is dropped. */
const MIN_WEIGHT = 0.4;

/** Evidence from a description, for failure patterns and for ordinary topics. */
export function symptomEvidence(
  matcher: Matcher,
  text: string,
  sentences: readonly Sentence[],
): PatternEvidence[] {
  const matches = matcher.symptoms.match(sentences);
  const explained = explainedShares(matcher, matches, sentences);
  const brief = sentences[0]?.isRequest === true || sentences.length <= BRIEF_SENTENCES;
  const ordinaryShare = brief ? 1 : Math.sqrt(BRIEF_SENTENCES / sentences.length);
  return phraseEvidence(matches, text).map((each) => ({
    ...each,
    isWording: true,
    weight:
      each.weight *
      (1 + (explained.get(each.pattern) ?? 0)) *
      (findPattern(matcher.catalog, each.pattern) ? 1 : ordinaryShare),
  }));
}

/** How much of the text each subject's phrases explain: 1 for a short, focused description, 0 for a long report. */
function explainedShares(
  matcher: Matcher,
  matches: readonly PhraseMatch[],
  sentences: readonly Sentence[],
): Map<string, number> {
  const features = new Set(sentences.flatMap((sentence) => [...sentence.features]));
  const informationOf = (some: Iterable<string>) =>
    sumBy(some, (feature) => matcher.symptoms.information(feature));
  const all = informationOf(features);
  const shares = new Map<string, number>();
  for (const [subject, subjectMatches] of Map.groupBy(matches, (match) => match.subject)) {
    const matched = new Set(subjectMatches.flatMap((match) => [...match.matched.keys()]));
    const excess = informationOf(matched) / all - MIN_EXPLAINED_SHARE;
    if (matched.size > 1) shares.set(subject, Math.max(0, excess / (1 - MIN_EXPLAINED_SHARE)));
  }
  return shares;
}

/** Converts matches to evidence. Overlapping phrases of a subject count once: each adds only its new features. */
function phraseEvidence(matches: readonly PhraseMatch[], text: string): PatternEvidence[] {
  const shares = ambiguityDiscounts(matches);
  const bySubject = Map.groupBy(matches, ({ subject }) => subject);
  const evidence: PatternEvidence[] = [];
  for (const [subject, subjectMatches] of bySubject) {
    subjectMatches.sort((a, b) => b.weight - a.weight);
    const counted = new Set<string>();
    let factor = 1;
    for (const match of subjectMatches) {
      let fresh = 0;
      let all = 0;
      for (const [feature, weight] of match.matched) {
        all += weight;
        if (!counted.has(feature)) fresh += weight;
        counted.add(feature);
      }
      const weight = match.weight * factor * (shares.get(match) ?? 1) * (all === 0 ? 0 : fresh / all);
      if (weight < MIN_WEIGHT) continue;
      factor *= FURTHER_PHRASE_FACTOR;
      const quote = text.slice(match.sentence.start, match.sentence.end);
      evidence.push({ pattern: subject, weight, signal: match.phrase, quote, where: 'symptoms' });
    }
  }
  return evidence;
}

/** Discounts a match by the number of subjects that match the same informative features. */
function ambiguityDiscounts(matches: readonly PhraseMatch[]): Map<PhraseMatch, number> {
  const informativeFeatures = ({ matched }: PhraseMatch) =>
    [...matched]
      .flatMap(([feature, weight]) => (weight >= MIN_INFORMATIVE ? feature : []))
      .sort()
      .join(' ');
  const shares = new Map<PhraseMatch, number>();
  for (const alike of Map.groupBy(matches, informativeFeatures).values()) {
    const rivals = new Set(alike.map(({ subject }) => subject)).size - 1;
    for (const match of alike) shares.set(match, 1 / (1 + SHARED_COST * rivals));
  }
  return shares;
}
