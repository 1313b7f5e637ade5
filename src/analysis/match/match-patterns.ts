/**
 * Builds the answer of `match_failure_pattern` from the scores of `score.ts`. The verdict is `match`, `weak`
 * or `none`, by the best score. Without a clear match, the answer lists the catalog, so that the caller can
 * choose by each pattern's sign (its most telling symptom) and ask for it by slug (its id).
 */

import { findPattern } from '#catalog/patterns/catalog';
import { describeFault } from '#catalog/patterns/describe-fault';
import type { PatternEntry } from '#catalog/patterns/pattern-schema';
import { firstOfEach } from '#common/collections';
import type { Omission } from '#common/omission';
import { plural } from '#common/plural';
import { quoteEvidence, quoteLine } from '#common/safety/quote-line';
import { fitMatches } from './answer.ts';
import type { MatchAnswer, PatternMatch } from './answer-schema.ts';
import type { MatchArguments } from './arguments.ts';
import { distinguishingCheck } from './checks.ts';
import { listSigns } from './list-signs.ts';
import type { Matcher } from './matcher.ts';
import {
  MAX_LOG_CHARS,
  MAX_MESSAGES,
  MAX_SYMPTOM_CHARS,
  type MatchInput,
  MIN_CLEAR_SCORE,
  MIN_WEAK_SCORE,
  type ScoredPattern,
  scoreRequest,
} from './score.ts';

export type MatchRequest = MatchArguments & MatchInput;

/** A pattern with a lower score is not listed. */
const MIN_LISTED_SCORE = 0.01;
/** Maximum number of patterns listed if the verdict is `none`. */
const MAX_UNMATCHED = 3;
/** Limits on the guesses and excluded causes that the answer repeats. */
const MAX_SET_ASIDE = 3;
const MAX_SET_ASIDE_CHARS = 80;

/** What to do next without a match. */
export function hintFor(verdict: 'weak' | 'none', hasCatalog: boolean): string {
  const choose = hasCatalog
    ? 'If a sign in the catalog fits, pass its slug as "pattern" for the checks and the fixes.'
    : 'Pass a slug as "pattern" for its checks and fixes.';
  return verdict === 'weak'
    ? `These are only candidates. ${choose}`
    : `${choose} Or pass error lines from all nodes as "logs". For log files, call analyze_logs.`;
}

/** Ranks the catalog's failure patterns by the evidence in symptoms, a log excerpt and findings. */
export function matchPatterns(matcher: Matcher, request: MatchRequest): MatchAnswer {
  const { scored, setAside, records } = scoreRequest(matcher, request);
  const { category } = request;
  const ranked = scored.filter(
    ({ pattern, score }) =>
      score >= MIN_LISTED_SCORE &&
      (category === undefined || findPattern(matcher.catalog, pattern)?.category === category),
  );
  const verdict = chooseVerdict(ranked);
  const shown = ranked.slice(0, verdict === 'none' ? Math.min(MAX_UNMATCHED, request.limit) : request.limit);
  const entries = ranked.map(({ pattern }) => entryOf(matcher, pattern));
  const matches = shown.map((each, rank): PatternMatch => {
    const entry = entryOf(matcher, each.pattern);
    const match = explain(entry, each, shown);
    if (verdict === 'match') return summarizeIfUnmatched(match);
    if (verdict === 'none') return headOf(match);
    const rival = entries[rank + 1] ?? entries[rank - 1];
    const head = {
      ...headOf(match),
      check: doubtOf(match) ?? distinguishingCheck(matcher.words, entry, rival),
    };
    // The best candidate keeps its details, which spares a second call whenever it is right.
    return rank === 0 ? { ...head, ...summarizeIfUnmatched(match) } : head;
  });
  const omissions = truncationNotes(request, records);
  return fitMatches(
    {
      verdict,
      ...(verdict !== 'match' && { hint: hintFor(verdict, true) }),
      ...(matches.length > 0 && { matches }),
      ...(verdict !== 'match' && { catalog: listSigns(matcher.catalog.patterns.values(), category) }),
      ...(setAside.length > 0 && {
        not_evidence: setAside.slice(0, MAX_SET_ASIDE).map((text) => quoteLine(text, MAX_SET_ASIDE_CHARS)),
      }),
      ...(omissions.length > 0 && { omissions }),
    },
    request.max_bytes,
  );
}

function entryOf({ catalog }: Matcher, pattern: string): PatternEntry {
  const entry = findPattern(catalog, pattern);
  if (entry === undefined) throw new Error(`no pattern ${pattern} in the catalog`);
  return entry;
}

function chooseVerdict([first]: readonly ScoredPattern[]): MatchAnswer['verdict'] {
  if (first === undefined || first.score < MIN_WEAK_SCORE) return 'none';
  return first.score >= MIN_CLEAR_SCORE ? 'match' : 'weak';
}

/** What is left of a match in an answer without a clear one. */
export function headOf({ pattern, name, category, score }: PatternMatch): PatternMatch {
  return { pattern, name, category, score, matched: [] };
}

/** What in the input keeps a pattern from being a clear match. */
function doubtOf({ effect, unexplained: [error] = [] }: PatternMatch): string | undefined {
  return effect ?? (error && `Does not explain ${error.where}: ${error.quote}`);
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
const MAX_CONTRADICTIONS = 2;
const MAX_NEIGHBORS = 2;
const MAX_INCIDENTS = 2;

/** Describes a scored pattern: what matched, what is missing, what would rule it out and what to do. */
function explain(
  entry: PatternEntry,
  { pattern, score, evidence, effectOf, unexplained }: ScoredPattern,
  shown: readonly ScoredPattern[],
): PatternMatch {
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
    missing: entry.collect.slice(0, MAX_COLLECT),
    rules_out: [...entry.contradicts.slice(0, MAX_CONTRADICTIONS), ...distinctions(entry, others)],
    ...(entry.fault && { fault: describeFault(entry.fault) }),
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
