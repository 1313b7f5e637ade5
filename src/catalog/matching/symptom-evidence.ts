import { groupBy } from '../../common/collections.ts';
import { findPattern } from '../patterns/catalog.ts';
import type { Evidence } from './evidence.ts';
import type { Matcher } from './matcher.ts';
import type { Passage } from './read-text.ts';
import type { PhraseMatch } from './symptom-index.ts';

/** Each further phrase of a subject counts this share of the previous one. */
const FURTHER_PHRASE_FACTOR = 0.75;
/** Features below this information, such as `node`, are too common to distinguish subjects. */
const MIN_INFORMATIVE = 1;
/** Penalty for each other subject that matches the same features. */
const SHARED_COST = 0.25;
/** A pattern gets a bonus if it explains more than this share of a text. Long reports never reach it. */
const MIN_EXPLAINED_SHARE = 0.4;
/** The relative bonus for explaining the entire text. */
const EXPLAINED_GAIN = 1;
/**
 * An ordinary topic counts in full in a text of up to this many sentences, or one that opens with a request. In
 * longer texts it is discounted.
 */
const BRIEF_PASSAGES = 2;
/** Weaker evidence is dropped. */
const MIN_WEIGHT = 0.4;

/** Evidence from a description, for failure patterns and for ordinary topics. */
export function symptomEvidence(matcher: Matcher, text: string, passages: readonly Passage[]): Evidence[] {
  const matches = matcher.symptoms.match(passages);
  const explained = explainedShares(matcher, matches, passages);
  const brief = passages[0]?.isRequest === true || passages.length <= BRIEF_PASSAGES;
  const ordinaryShare = brief ? 1 : Math.sqrt(BRIEF_PASSAGES / passages.length);
  return phraseEvidence(matches, (passage) => ({
    quote: text.slice(passage.start, passage.end),
    where: 'symptoms',
  })).map((each) => ({
    ...each,
    isWording: true,
    weight:
      each.weight *
      (1 + EXPLAINED_GAIN * (explained.get(each.pattern) ?? 0)) *
      (findPattern(matcher.catalog, each.pattern) ? 1 : ordinaryShare),
  }));
}

/** How much of the text each subject's phrases explain: 1 for a short, focused description, 0 for a long report. */
function explainedShares(
  matcher: Matcher,
  matches: readonly PhraseMatch[],
  passages: readonly Passage[],
): Map<string, number> {
  const features = new Set(passages.flatMap((passage) => [...passage.features]));
  let all = 0;
  for (const feature of features) all += matcher.symptoms.information(feature);
  const matched = new Map<string, Set<string>>();
  for (const match of matches) {
    const known = matched.get(match.subject) ?? new Set<string>();
    for (const feature of match.matched.keys()) known.add(feature);
    matched.set(match.subject, known);
  }
  const shares = new Map<string, number>();
  for (const [subject, own] of matched) {
    let sum = 0;
    for (const feature of own) sum += matcher.symptoms.information(feature);
    if (own.size > 1)
      shares.set(subject, Math.max(0, (sum / all - MIN_EXPLAINED_SHARE) / (1 - MIN_EXPLAINED_SHARE)));
  }
  return shares;
}

/** Converts matches to evidence. Overlapping phrases of a subject count once: each adds only its new features. */
function phraseEvidence(
  matches: readonly PhraseMatch[],
  locate: (passage: Passage) => { quote: string; where: string },
): Evidence[] {
  const shares = ambiguityDiscounts(matches);
  const bySubject = groupBy(matches, ({ subject }) => subject);
  const evidence: Evidence[] = [];
  for (const [subject, own] of bySubject) {
    own.sort((a, b) => b.weight - a.weight);
    const counted = new Set<string>();
    let factor = 1;
    for (const match of own) {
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
      evidence.push({ pattern: subject, weight, signal: match.phrase, ...locate(match.passage) });
    }
  }
  return evidence;
}

/** Discounts a match by the number of subjects that match the same informative features. */
function ambiguityDiscounts(matches: readonly PhraseMatch[]): Map<PhraseMatch, number> {
  const subjects = new Map<string, Set<string>>();
  const keys = new Map<PhraseMatch, string>();
  for (const match of matches) {
    const informative: string[] = [];
    for (const [feature, weight] of match.matched) if (weight >= MIN_INFORMATIVE) informative.push(feature);
    const key = informative.sort().join(' ');
    keys.set(match, key);
    const known = subjects.get(key);
    if (known === undefined) subjects.set(key, new Set([match.subject]));
    else known.add(match.subject);
  }
  const shares = new Map<PhraseMatch, number>();
  for (const [match, key] of keys)
    shares.set(match, 1 / (1 + SHARED_COST * ((subjects.get(key)?.size ?? 1) - 1)));
  return shares;
}
