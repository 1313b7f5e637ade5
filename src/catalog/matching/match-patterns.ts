import { firstOfEach } from '../../common/collections.ts';
import type { Omission } from '../../common/omission.ts';
import { plural } from '../../common/plural.ts';
import { quoteEvidence } from '../../common/safety/quote-line.ts';
import { findPattern } from '../patterns/catalog.ts';
import type { PatternEntry } from '../patterns/pattern-schema.ts';
import { fitMatches } from './answer.ts';
import type { MatchAnswer, PatternMatch } from './answer-schema.ts';
import type { MatchArguments } from './arguments.ts';
import type { Matcher } from './matcher.ts';
import { type Passage, readText } from './read-text.ts';
import {
  MAX_LOG_CHARS,
  MAX_MESSAGES,
  MAX_SYMPTOM_CHARS,
  type MatchInput,
  type ScoredPattern,
  scoreRequest,
} from './score.ts';

export type MatchRequest = MatchArguments & MatchInput;

/** Minimum scores for the verdict `match`, for the verdict `weak`, and for being listed at all. */
const MIN_CLEAR_SCORE = 0.6;
const MIN_WEAK_SCORE = 0.4;
const MIN_LISTED_SCORE = 0.01;
/** Maximum number of patterns listed if the verdict is `none`. */
const MAX_UNMATCHED = 3;
const HINT =
  'If there is a problem, describe what fails, who is affected, when it started and what changed before it. Or pass error lines from all nodes as "logs". For log files, call analyze_logs.';

/** Ranks the catalog's failure patterns by the evidence in symptoms, a log excerpt and findings. */
export function matchPatterns(matcher: Matcher, request: MatchRequest): MatchAnswer {
  const { scored, passages, records } = scoreRequest(matcher, request);
  const { category } = request;
  const ranked = scored.filter(
    ({ pattern, score }) =>
      score >= MIN_LISTED_SCORE &&
      (category === undefined || findPattern(matcher.catalog, pattern)?.category === category),
  );
  const verdict = chooseVerdict(ranked);
  const shown = ranked.slice(0, verdict === 'none' ? Math.min(MAX_UNMATCHED, request.limit) : request.limit);
  const matches = shown.map((each) => explain(matcher, each, shown, passages));
  const omissions = truncationNotes(request, records);
  return fitMatches(
    {
      verdict,
      ...(verdict === 'none' && { hint: HINT }),
      ...(matches.length > 0 && { matches: matches.map(summarizeIfUnmatched) }),
      ...(omissions.length > 0 && { omissions }),
    },
    request.max_bytes,
  );
}

function chooseVerdict([first]: readonly ScoredPattern[]): MatchAnswer['verdict'] {
  if (first === undefined || first.score < MIN_WEAK_SCORE) return 'none';
  return first.score >= MIN_CLEAR_SCORE ? 'match' : 'weak';
}

/** Omits the advice for a pattern that scores below a weak match. */
function summarizeIfUnmatched(match: PatternMatch): PatternMatch {
  const { pattern, name, category, score, matched } = match;
  if (score >= MIN_WEAK_SCORE) return match;
  return { pattern, name, category, score, matched: matched.slice(0, 1) };
}

/** Reports the parts of the input that exceeded a limit. */
function truncationNotes({ symptoms = '', logs = '' }: MatchInput, records: number): Omission[] {
  const omissions: Omission[] = [];
  if (symptoms.length > MAX_SYMPTOM_CHARS)
    omissions.push({
      what: `${plural(symptoms.length - MAX_SYMPTOM_CHARS, 'character')} of "symptoms" after the first ${MAX_SYMPTOM_CHARS}; pass log lines as "logs"`,
      count: symptoms.length - MAX_SYMPTOM_CHARS,
    });
  if (logs.length > MAX_LOG_CHARS)
    omissions.push({
      what: `${plural(logs.length - MAX_LOG_CHARS, 'character')} of "logs" after the first ${MAX_LOG_CHARS}; save the logs to a file and call analyze_logs`,
      count: logs.length - MAX_LOG_CHARS,
    });
  if (records > MAX_MESSAGES)
    omissions.push({
      what: `${plural(records - MAX_MESSAGES, 'record')} of "logs" after the first ${MAX_MESSAGES}, checked for known signals only; pass the lines around the failure`,
      count: records - MAX_MESSAGES,
    });
  return omissions;
}

const MAX_MATCHED = 4;
const MAX_UNEXPLAINED = 2;
const MAX_COLLECT = 3;
const MAX_EXPECTED = 2;
const MAX_CONTRADICTIONS = 2;
const MAX_NEIGHBORS = 2;
const MAX_INCIDENTS = 2;
/** The share of an expectation's information that the text must contain for it to count as observed. */
const MIN_OBSERVED_SHARE = 0.6;

/** Describes a scored pattern: what matched, what is missing, what would rule it out and what to do. */
function explain(
  matcher: Matcher,
  { pattern, score, evidence, effectOf, unexplained }: ScoredPattern,
  shown: readonly ScoredPattern[],
  passages: readonly Passage[],
): PatternMatch {
  const entry = findPattern(matcher.catalog, pattern);
  if (entry === undefined) throw new Error(`no pattern ${pattern} in the catalog`);
  const others = new Set(shown.map((each) => each.pattern));
  const errors = unexplained
    .slice(0, MAX_UNEXPLAINED)
    .map(({ text, line }) => ({ quote: quoteEvidence(text.trim()), where: `logs:${line}` }));
  return {
    pattern,
    name: entry.title,
    category: entry.category,
    score: Math.round(score * 100) / 100,
    matched: topQuotes(evidence),
    ...(effectOf && { effect: describeEffect(effectOf) }),
    ...(errors.length > 0 && { unexplained: errors }),
    missing: [
      ...entry.collect.slice(0, MAX_COLLECT),
      ...entry.expects
        .filter((text) => !isObserved(matcher, text, passages))
        .slice(0, MAX_EXPECTED)
        .map((text) => `expected with this pattern: ${text}`),
    ],
    rules_out: [...entry.contradicts.slice(0, MAX_CONTRADICTIONS), ...distinctions(entry, others)],
    mitigations: entry.mitigations,
    incidents: entry.incidents.slice(0, MAX_INCIDENTS),
  };
}

function describeEffect(causes: readonly string[]): string {
  return causes.length > 0
    ? `Probably an effect of ${causes.join(' or ')}, which the input also supports.`
    : 'Probably an effect: many faults look like this. Look for what happened just before it.';
}

function topQuotes(evidence: ScoredPattern['evidence']): PatternMatch['matched'] {
  return firstOfEach(evidence, ({ signal, where }) => `${signal} ${where}`)
    .slice(0, MAX_MATCHED)
    .map(({ signal, quote, where }) => ({ signal, quote: quoteEvidence(quote.trim()), where }));
}

/** How to distinguish a pattern from the other listed ones, or else from the one it is most often confused with. */
function distinctions(entry: PatternEntry, others: ReadonlySet<string>): string[] {
  const near = entry.confusable.filter(({ pattern }) => others.has(pattern));
  const chosen = near.length > 0 ? near.slice(0, MAX_NEIGHBORS) : entry.confusable.slice(0, 1);
  return chosen.map(({ pattern, tell }) => `${pattern}: ${tell}`);
}

function isObserved(matcher: Matcher, expectation: string, passages: readonly Passage[]): boolean {
  let all = 0;
  let found = 0;
  for (const { units } of readText(expectation, matcher.vocabulary)) {
    for (const { features } of units) {
      const weight = Math.max(...features.map((feature) => matcher.symptoms.information(feature)));
      all += weight;
      if (features.some((feature) => passages.some((passage) => passage.features.has(feature))))
        found += weight;
    }
  }
  return all > 0 && found / all >= MIN_OBSERVED_SHARE;
}
