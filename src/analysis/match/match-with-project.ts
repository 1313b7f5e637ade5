/**
 * Adds a project's own failure patterns to the matches from the built-in catalog. A project pattern matches
 * if its search finds a line of the input, or if an analysis has a finding with that pattern.
 */

import { findPattern } from '#catalog/patterns/catalog';
import { adviceOf, type ProjectPattern } from '#catalog/project/project-pattern';
import { quoteEvidence } from '#common/safety/quote-line';
import { stripEscapes } from '#formats/logs/parsers/text/escapes';
import { fitMatches } from './answer.ts';
import type { MatchAnswer, PatternMatch } from './answer-schema.ts';
import { catalogOnce } from './catalog-once.ts';
import { signsOf } from './list-signs.ts';
import { headOf, hintFor, type MatchRequest, matchPatterns } from './match-patterns.ts';
import type { Matcher } from './matcher.ts';
import { MAX_LOG_CHARS, MAX_SYMPTOM_CHARS, MIN_CLEAR_SCORE } from './score.ts';

/** The score of a text that the project itself names. It ranks with the catalog's best match if that is higher. */
const QUOTED_SCORE = 0.9;

/**
 * Like `matchPatterns`, with the patterns of a project among the matches.
 * @param listed the lines of the catalog that the caller already has
 */
export function matchWithProject(
  matcher: Matcher,
  patterns: readonly ProjectPattern[],
  request: MatchRequest,
  listed?: ReadonlySet<string>,
): MatchAnswer {
  const { symptoms = '', logs = '', findings = [], category, limit, max_bytes } = request;
  const known = {
    ...request,
    findings: findings.filter(({ pattern }) => findPattern(matcher.catalog, pattern)),
  };
  const lines = stripEscapes(logs.slice(0, MAX_LOG_CHARS)).split(/\r?\n/);
  const sentences = matcher.descriptions.read(symptoms.slice(0, MAX_SYMPTOM_CHARS)).observed.split(/\r?\n/);
  const projectMatches = patterns.flatMap((pattern): PatternMatch[] => {
    const { id, title, search, file } = pattern;
    const at = lines.findIndex(search.test);
    const finding = findings.find((each) => each.pattern === id && each.role !== 'background');
    const quotes = [
      [`logs:${at + 1}`, lines[at]],
      ['symptoms', sentences.find(search.test)],
      [finding?.id, finding?.title],
    ];
    const matched = quotes.flatMap(([where, quote]) =>
      where && quote
        ? { signal: `project pattern in ${file}`, quote: quoteEvidence(quote.trim()), where }
        : [],
    );
    if (matched.length === 0 || (category ?? pattern.category) !== pattern.category) return [];
    const score = finding && matched.length === 1 ? finding.confidence : QUOTED_SCORE;
    return [
      {
        pattern: id,
        name: `project pattern "${title}"`,
        category: pattern.category,
        score,
        matched,
        mitigations: adviceOf(pattern),
      },
    ];
  });
  const { hint, catalog, ...answer } = matchPatterns(matcher, { ...known, max_bytes: Infinity });
  const { omissions = [], ...signs } = catalogOnce(
    signsOf(matcher.catalog, patterns, category),
    category,
    listed,
  );
  const unsure = (verdict: 'weak' | 'none'): MatchAnswer => ({
    verdict,
    hint: hintFor(verdict, signs.catalog !== undefined),
    ...signs,
    omissions: [...(answer.omissions ?? []), ...omissions],
  });
  if (projectMatches.length === 0) {
    const { verdict } = answer;
    return fitMatches({ ...answer, ...(verdict !== 'match' && unsure(verdict)) }, max_bytes);
  }
  const others = answer.verdict === 'none' ? [] : (answer.matches ?? []);
  for (const match of projectMatches)
    if (match.score >= QUOTED_SCORE) match.score = Math.max(match.score, others[0]?.score ?? 0);
  const isClear = answer.verdict === 'match' || projectMatches.some(({ score }) => score >= MIN_CLEAR_SCORE);
  const matches = [...(isClear ? projectMatches : projectMatches.map(headOf)), ...others]
    .sort((a, b) => b.score - a.score)
    .slice(0, limit);
  return fitMatches(
    {
      ...answer,
      matches,
      ...(isClear ? { verdict: 'match' } : unsure('weak')),
    },
    max_bytes,
  );
}
