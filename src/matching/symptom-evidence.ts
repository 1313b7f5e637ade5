import type { Evidence } from './evidence.ts';
import type { Matcher } from './matcher.ts';
import type { Passage } from './read-text.ts';
import type { PhraseMatch } from './symptom-index.ts';

/** Each further phrase of one subject tells this much of what the one before did. */
const FURTHER_PHRASE_FACTOR = 0.75;
/** Information from which a word counts as telling; words such as `node` stand everywhere. */
const MIN_INFORMATIVE = 1;
/** What each further subject that says the same takes off. */
const SHARED_COST = 0.25;
/** Share of a text from which on a pattern gains by accounting for it; long reports never reach it. */
const MIN_EXPLAINED_SHARE = 0.4;
/** What a pattern gains that accounts for all that was written. */
const EXPLAINED_GAIN = 1;
/** Sentences up to which an ordinary matter in one of them explains a whole account; of more it explains less, unless the first asks for a change. */
const BRIEF_PASSAGES = 2;
/** Fewer units of information are not worth saying. */
const MIN_WEIGHT = 0.4;

/** What people's words say for each pattern, and for ordinary matters. */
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
    weight:
      each.weight *
      (1 + EXPLAINED_GAIN * (explained.get(each.pattern) ?? 0)) *
      (matcher.catalogue.patterns.has(each.pattern) ? 1 : ordinaryShare),
  }));
}

/** Subject → how far its phrases account for all that a text says: 1 for a short, plain complaint, 0 for a report. */
function explainedShares(
  matcher: Matcher,
  matches: readonly PhraseMatch[],
  passages: readonly Passage[],
): Map<string, number> {
  const features = new Set(passages.flatMap((passage) => [...passage.features]));
  let all = 0;
  for (const feature of features) all += matcher.symptoms.information(feature);
  const met = new Map<string, Set<string>>();
  for (const match of matches) {
    const known = met.get(match.subject) ?? new Set<string>();
    for (const feature of match.met.keys()) known.add(feature);
    met.set(match.subject, known);
  }
  const shares = new Map<string, number>();
  for (const [subject, own] of met) {
    let sum = 0;
    for (const feature of own) sum += matcher.symptoms.information(feature);
    if (own.size > 1)
      shares.set(subject, Math.max(0, (sum / all - MIN_EXPLAINED_SHARE) / (1 - MIN_EXPLAINED_SHARE)));
  }
  return shares;
}

/** Phrases of one subject that say the same thing count once: each adds only the features that are new. */
function phraseEvidence(
  matches: readonly PhraseMatch[],
  locate: (passage: Passage) => { quote: string; where: string },
): Evidence[] {
  const shares = ambiguityDiscounts(matches);
  const bySubject = groupBySubject(matches);
  const evidence: Evidence[] = [];
  for (const [subject, own] of bySubject) {
    own.sort((a, b) => b.weight - a.weight);
    const counted = new Set<string>();
    let factor = 1;
    for (const match of own) {
      let fresh = 0;
      let all = 0;
      for (const [feature, weight] of match.met) {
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

/** What several subjects say in the same words tells little for each. */
function ambiguityDiscounts(matches: readonly PhraseMatch[]): Map<PhraseMatch, number> {
  const subjects = new Map<string, Set<string>>();
  const keys = new Map<PhraseMatch, string>();
  for (const match of matches) {
    const informative: string[] = [];
    for (const [feature, weight] of match.met) if (weight >= MIN_INFORMATIVE) informative.push(feature);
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

function groupBySubject(matches: readonly PhraseMatch[]): Map<string, PhraseMatch[]> {
  const groups = new Map<string, PhraseMatch[]>();
  for (const match of matches) {
    const group = groups.get(match.subject);
    if (group === undefined) groups.set(match.subject, [match]);
    else group.push(match);
  }
  return groups;
}
