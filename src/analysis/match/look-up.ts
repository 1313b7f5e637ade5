/**
 * Answers the argument `pattern` of `match_failure_pattern`: one failure pattern in full, chosen by its slug
 * (its id), or a line for each pattern. No evidence is compared.
 */

import { type Catalog, findPattern } from '#catalog/patterns/catalog';
import type { Category } from '#catalog/patterns/categories';
import { describeFault } from '#catalog/patterns/describe-fault';
import type { PatternEntry } from '#catalog/patterns/pattern-schema';
import { adviceOf, type ProjectPattern } from '#catalog/project/project-pattern';
import { nearestName } from '#common/nearest-name';
import { quoteLine } from '#common/safety/quote-line';
import { fitToSize } from '#common/size/fit-to-size';
import { UserError } from '#common/user-error';
import { fitMatches } from './answer.ts';
import type { MatchAnswer, PatternMatch } from './answer-schema.ts';
import { WHOLE_CATALOG } from './catalog-once.ts';
import { signsOf } from './list-signs.ts';

const HINT = 'This pattern was asked for by name. No evidence was compared with it.';
const CATALOG_HINT = 'No evidence was compared. Pass a slug as "pattern" for its checks and fixes.';
const MAX_SLUG_CHARS = 60;
/** The parts of a pattern, in the order in which they are dropped if the answer is too large. */
const PARTS = [
  'alerts',
  'metrics',
  'provoke',
  'incidents',
  'verify',
  'false_positives',
  'rules_out',
  'missing',
  'fault',
  'expects',
  'mitigations',
] as const;

/** @throws UserError if neither the catalog nor the project has the slug */
export function lookUpPattern(
  catalog: Catalog,
  projectPatterns: readonly ProjectPattern[],
  slug: string,
  maxBytes: number,
  category?: Category,
): MatchAnswer {
  if (slug === WHOLE_CATALOG)
    return fitMatches(
      { verdict: 'none', hint: CATALOG_HINT, catalog: signsOf(catalog, projectPatterns, category) },
      maxBytes,
    );
  const entry = findPattern(catalog, slug);
  const ofProject = projectPatterns.find(({ id }) => id === slug);
  const whole = entry ? describeEntry(entry) : ofProject && describeProjectPattern(ofProject);
  if (whole === undefined) {
    const nearest = nearestName(slug, [...catalog.patterns.keys(), ...projectPatterns.map(({ id }) => id)]);
    throw new UserError(
      `No pattern is called "${quoteLine(slug, MAX_SLUG_CHARS)}". ${nearest ? `Did you mean ${nearest}? ` : ''}Pass "${WHOLE_CATALOG}" as "pattern" to list all slugs.`,
    );
  }
  const parts = PARTS.filter((part) => whole[part]?.length);
  return fitToSize(maxBytes, {
    caps: { parts: parts.length },
    reductions: [{ shrink: 'parts', to: 0 }],
    build(caps, omitted): MatchAnswer {
      const match = { ...whole };
      const dropped = parts.slice(0, parts.length - caps.parts);
      for (const part of dropped) delete match[part];
      if (dropped.length > 0) omitted.add({ what: `${dropped.join(', ')}; raise max_bytes` });
      return { verdict: 'match', hint: HINT, matches: [match] };
    },
  });
}

function describeEntry(entry: PatternEntry): PatternMatch {
  const { id, title, category, summary, expects, false_positives, mitigations, verify } = entry;
  const { provoke, metrics, alerts, incidents } = entry;
  return {
    pattern: id,
    name: title,
    category,
    score: 1,
    matched: [],
    summary,
    expects,
    missing: entry.collect,
    rules_out: [...entry.contradicts, ...entry.confusable.map(({ pattern, tell }) => `${pattern}: ${tell}`)],
    false_positives,
    ...(entry.fault && { fault: describeFault(entry.fault) }),
    provoke: provoke.split('\n').filter((line) => line !== ''),
    mitigations,
    verify,
    metrics,
    alerts,
    incidents,
  };
}

function describeProjectPattern(pattern: ProjectPattern): PatternMatch {
  return {
    pattern: pattern.id,
    name: `project pattern "${pattern.title}"`,
    category: pattern.category,
    score: 1,
    matched: [],
    summary: `Defined in ${pattern.file}.`,
    expects: pattern.match.map((entry) => `a line with ${entry}`),
    mitigations: adviceOf(pattern),
  };
}
