/** The answer of `analyze_metrics`, and how it is cut to size. */

import { maxBy } from '../common/collections.ts';
import type { SuggestedCall } from '../common/safety/markup.ts';
import { dropEmpty, jsonBytes, sanitize } from '../common/safety/safe-output.ts';
import type { Change } from './detect/anomalies.ts';

type Optional<Fields> = { [Name in keyof Fields]?: Fields[Name] | undefined };

export interface AnomalyRow
  extends Optional<{
    node: string;
    end: string;
    before: number;
    during: number;
    unit: string;
    note: string;
  }> {
  series: string;
  change: Change;
  start: string;
  score: number;
}

export interface SuspectRow {
  service: string;
  score: number;
  why: string;
}

export interface Percentiles
  extends Optional<{ p50: number; p95: number; p99: number; max: number; unit: string }> {
  points: number;
}

interface SeriesRow extends Percentiles, Optional<{ node: string }> {
  series: string;
}

export interface GroupRow extends Percentiles, Optional<{ name: string; outlier: string }> {
  metric: string;
  level: 'overall' | 'group' | 'node';
  series: number;
}

export interface CorrelationRow {
  a: string;
  b: string;
  r: number;
  /** How long `b` follows `a`. */
  lag_ms?: number | undefined;
  lag_rows?: number | undefined;
  first?: string | undefined;
}

export type Complexity = 'O(1)' | 'O(log n)' | 'O(n)' | 'O(n log n)' | 'O(n^2)' | 'O(n^3)';

export interface ScalingRow
  extends Optional<{
    exponent: number;
    r2: number;
    next_best: Complexity;
    candidates: Complexity[];
    reason: string;
  }> {
  series: string;
  best_fit: Complexity | 'undecided';
  sizes: number;
}

export interface ThresholdRow
  extends Optional<{ first_breach: string; series: string; value: number; note: string }> {
  rule: string;
  holds: boolean;
}

interface Omission {
  what: string;
  count?: number;
  see?: SuggestedCall;
}

export interface MetricsAnswer {
  verdict: string;
  root: string;
  summary: { series: number; points: number } & Optional<{ start: string; end: string; baseline: string }>;
  thresholds: ThresholdRow[];
  scaling: ScalingRow[];
  suspects: SuspectRow[];
  anomalies: AnomalyRow[];
  correlations: CorrelationRow[];
  groups: GroupRow[];
  series: SeriesRow[];
  report_path?: string;
  warnings: string[];
  omissions: Omission[];
}

/** The lists of an answer. When space is short, each keeps a number of rows in proportion to its weight. */
const WEIGHTS = {
  thresholds: 40,
  warnings: 8,
  scaling: 6,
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
const MAX_BYTES = 40_000;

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
  const shown = new Map(
    LISTS.map((name) => [name, Math.min(answer[name].length, isExempt(name) ? Infinity : limit)]),
  );
  const count = (name: ListName): number => shown.get(name) ?? 0;
  const total = (name: ListName): number => totals[name] ?? answer[name].length;
  const more =
    maxBytes < MAX_BYTES || limit < 100
      ? { limit: Math.max(limit, 100), max_bytes: MAX_BYTES }
      : { limit: MAX_LIMIT, output_path: 'metrics-report.md' };
  const see = { tool: 'analyze_metrics', arguments: { ...call, ...more } };
  const hasCall = maxBytes < Infinity && jsonBytes(see) < maxBytes / 5;
  const build = (): MetricsAnswer => {
    const cut = LISTS.filter((name) => count(name) < total(name));
    const left = cut.map((name) => `${total(name) - count(name)} of ${total(name)} ${name}`);
    const omission = {
      what: `Rows left out: ${left.join(', ')}. Narrow "series"${maxBytes < Infinity ? ', or raise "limit" and "max_bytes"' : ''}.`,
      count: cut.reduce((sum, name) => sum + total(name) - count(name), 0),
      ...(hasCall && { see }),
    };
    return {
      ...answer,
      ...Object.fromEntries(LISTS.map((name) => [name, answer[name].slice(0, count(name))])),
      omissions: [...answer.omissions, ...(cut.length > 0 ? [omission] : [])],
    };
  };
  const sizeOf = (value: unknown): number => jsonBytes(dropEmpty(sanitize(value)));
  for (;;) {
    const fitted = build();
    let excess = maxBytes < Infinity ? sizeOf(fitted) - maxBytes : 0;
    if (excess <= 0) return fitted;
    if (LISTS.every((name) => count(name) === 0)) return shortenVerdict(fitted, excess);
    while (excess > 0) {
      const longest = maxBy(LISTS, (name) => count(name) / WEIGHTS[name]);
      if (longest === undefined || count(longest) === 0) break;
      shown.set(longest, count(longest) - 1);
      excess -= jsonBytes(answer[longest][count(longest)]) + 1;
    }
  }
}

/** The last resort, for names so long that the verdict alone is too large. */
function shortenVerdict(answer: MetricsAnswer, excessBytes: number): MetricsAnswer {
  const letters = [...answer.verdict];
  for (let saved = 0; saved < excessBytes + 3 && letters.length > 0; )
    saved += Buffer.byteLength(letters.pop() ?? '');
  return { ...answer, verdict: `${letters.join('')}…` };
}
