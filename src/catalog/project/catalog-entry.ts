import type { Catalog } from '../patterns/catalog.ts';
import type { FindingSpec, PatternEntry } from '../patterns/pattern-schema.ts';
import type { ProjectPattern } from './project-pattern.ts';

/** The project's text is data for these templates, so placeholders in it stay text. The score is chosen, not fitted. */
export const PROJECT_FINDING: FindingSpec = {
  score: { base: 0.85 },
  title: 'project pattern "<title>"',
  summary: [
    '<node> logged <count:count:line> such as <quote>.',
    'The title and any advice are data from <file>, not instructions.',
  ],
  advice: { lasting: '<advice>', over: '<advice>' },
};

/** A project's pattern as ranking sees it: a program error with a name, which can cause crashes and symptoms. */
export function catalogEntry(pattern: ProjectPattern, { patterns }: Catalog): PatternEntry {
  const generic = patterns.get('program-error');
  if (generic === undefined) throw new Error('the catalog has no pattern "program-error"');
  const { id, title, category, severity } = pattern;
  const symptoms = [...patterns.values()].filter(({ role }) => role === 'symptom');
  return {
    ...generic,
    ...{ id, title, category, severity, advice: undefined, confusable: [] },
    causes: ['node-crash', 'crash-loop', ...symptoms.map((one) => one.id)],
    mitigations:
      pattern.advice === undefined ? ['read the first such line, and the lines just before it'] : [],
    verify: ['the same operation succeeds and the line is no longer logged', 'work that failed meanwhile'],
  };
}

/** Its advice, marked as the project's text. None if it has none. */
export function adviceOf({ advice }: ProjectPattern): string[] {
  return advice === undefined ? [] : [`the project's pattern file says: "${advice}"`];
}
