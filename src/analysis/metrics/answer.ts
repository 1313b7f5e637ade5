/** Cuts the answer of `analyze_metrics` to its size limit, by dropping rows from the ends of its lists. */

import { tally } from '#common/collections';
import { jsonBytes } from '#common/safety/safe-output';
import { truncateText } from '#common/shorten';
import { fitToSize, MAX_ANSWER_BYTES } from '#common/size/fit-to-size';
import type { MetricsAnswer } from './answer-schema.ts';

/** The lists of an answer. When space is short, each keeps a number of rows in proportion to its weight. */
const WEIGHTS = {
  thresholds: 40,
  warnings: 8,
  scaling: 6,
  states: 4,
  anomalies: 4,
  suspects: 3,
  correlations: 1,
  series: 1,
  groups: 1,
} as const;
type ListName = keyof typeof WEIGHTS;
const LISTS = Object.keys(WEIGHTS) as ListName[];

/** The most rows of one list that a call may ask for. */
export const MAX_LIMIT = 1000;

/** An answer whose lists hold at most `MAX_LIMIT` rows, with the full length of those that may be longer. */
export interface FullAnswer {
  readonly answer: MetricsAnswer;
  readonly totals: Readonly<Partial<Record<ListName, number>>>;
}

/**
 * Cuts each list to `limit` rows, and further until the answer fits. Thresholds and warnings are cut only for size.
 * @param call the arguments of the call, from which the call that shows the rest is made
 */
export function fitAnswer(
  { answer, totals }: FullAnswer,
  limit: number,
  maxBytes: number,
  call: Record<string, unknown>,
): MetricsAnswer {
  const isExempt = (name: ListName): boolean => name === 'thresholds' || name === 'warnings';
  // The list name of each row that may be shown, in the order in which the rows are dropped.
  const rows = LISTS.flatMap((name) =>
    answer[name]
      .slice(0, isExempt(name) ? Infinity : limit)
      .map((_, i) => ({ name, depth: (i + 1) / WEIGHTS[name] })),
  )
    .sort((a, b) => b.depth - a.depth)
    .map(({ name }) => name);
  const total = (name: ListName): number => totals[name] ?? answer[name].length;
  const more =
    maxBytes < MAX_ANSWER_BYTES || limit < 100
      ? { limit: Math.max(limit, 100), max_bytes: MAX_ANSWER_BYTES }
      : { limit: MAX_LIMIT, output_path: 'metrics-report.md' };
  const see = { tool: 'analyze_metrics', arguments: { ...call, ...more } };
  // The follow-up call repeats the caller's arguments, and may take at most a fifth of the answer.
  const hasCall = maxBytes < Infinity && jsonBytes(see) < maxBytes / 5;
  return fitToSize(maxBytes, {
    caps: { rows: rows.length, verdictChars: answer.verdict.length },
    // Only very long names make the verdict alone too large.
    reductions: [
      { shrink: 'rows', to: 0 },
      { shrink: 'verdictChars', to: 1 },
    ],
    build(caps, omitted): MetricsAnswer {
      const shown = tally(rows.slice(rows.length - caps.rows));
      const count = (name: ListName): number => shown.get(name) ?? 0;
      const cut = LISTS.filter((name) => count(name) < total(name));
      const left = cut.map((name) => `${total(name) - count(name)} of ${total(name)} ${name}`);
      omitted.add({
        what: `Rows left out: ${left.join(', ')}. Narrow "series"${maxBytes < Infinity ? ', or raise "limit" and "max_bytes"' : ''}.`,
        count: cut.reduce((sum, name) => sum + total(name) - count(name), 0),
        ...(hasCall && { see }),
      });
      return {
        ...answer,
        verdict: truncateText(answer.verdict, caps.verdictChars),
        ...Object.fromEntries(LISTS.map((name) => [name, answer[name].slice(0, count(name))])),
      };
    },
  });
}
