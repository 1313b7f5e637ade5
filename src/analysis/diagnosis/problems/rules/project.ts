/**
 * The rule for the patterns that a user's project defines for its own failures. Each pattern that
 * `changes/project.ts` found in the logs becomes a problem for `judge.ts`. Other rules skip the matched lines
 * (`matchedByProject`), so a project's pattern takes the place of the catalog's.
 */

import { adviceOf } from '#catalog/project/project-pattern';
import { quoteEvidence } from '#common/safety/quote-line';
import { lineNumberAt } from '#formats/logs/event';
import { firstRow } from '../../changes/change.ts';
import type { ProjectMatch } from '../../changes/project.ts';
import type { Observed } from '../../observed.ts';
import type { Run } from '../../run/run.ts';
import { CONFIDENCE, type Problem, problemOf } from '../problem.ts';
import { fromRows } from './from-rows.ts';

/**
 * A modest harm: the project calls the line a failure, but the line alone does not show how much it hurts.
 */
const HARM = 0.3;

export function projectProblems({ run, project }: Observed, failures: readonly Problem[]): Problem[] {
  const [lead] = failures.flatMap(({ fact }) => (fact.type === 'episode' ? fact.episode.lead : []));
  return project.matches.map((match) => {
    const { pattern, rows, isUsual } = match;
    const details = fromRows(run, rows);
    // Two sources agree if the project calls the line a failure and the logs show that an incident began with
    // it.
    const opensIncident = lead !== undefined && rows.includes(firstRow(lead));
    return problemOf(match, {
      ...details,
      pattern: pattern.id,
      category: pattern.category,
      harm: isUsual ? 0 : HARM,
      severity: isUsual ? 'low' : pattern.severity,
      confidence: opensIncident ? CONFIDENCE.agreed : CONFIDENCE.stated,
      culprits: match.nodes,
      evidence: details.evidence.map((row) =>
        typeof row === 'number' ? matchingLine(run, match, row) : row,
      ),
      role: isUsual ? 'background' : undefined,
      advice: adviceOf(pattern),
    });
  });
}

export function matchedByProject({ project }: Observed): ReadonlySet<number> {
  return new Set(project.matches.flatMap(({ rows }) => Array.from(rows)));
}

/** The evidence for a match: the record, or the line of its stack trace if only that line matches. */
function matchingLine(run: Run, { pattern }: ProjectMatch, row: number): Problem['evidence'][number] {
  const event = run.access.reader.event(row);
  const { raw, rest = [] } = event;
  const offset = pattern.search.test(raw) ? -1 : rest.findIndex(pattern.search.test);
  const text = rest[offset];
  if (text === undefined) return row;
  const { file, line } = run.placeOf(row);
  return {
    file,
    line: line + lineNumberAt(event, offset + 1) - event.line,
    text: quoteEvidence(text.trim()),
  };
}
