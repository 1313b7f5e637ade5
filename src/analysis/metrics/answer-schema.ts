/** The answer of `analyze_metrics`. */

import { z } from 'zod';
import {
  list,
  number,
  omissions,
  optionalNumber,
  optionalString,
  type RowOf,
  secondary,
  string,
  table,
  text,
  texts,
  word,
} from '#common/answer-fields';

export const COMPLEXITIES = ['O(1)', 'O(log n)', 'O(n)', 'O(n log n)', 'O(n^2)', 'O(n^3)'] as const;
export type Complexity = (typeof COMPLEXITIES)[number];

const percentiles = { p50: optionalNumber, p95: optionalNumber, p99: optionalNumber, max: optionalNumber };

export const analyzeMetricsOutput = z.object({
  verdict: string,
  root: text,
  summary: z.object({
    series: number,
    points: number,
    ...secondary({ start: optionalString, end: optionalString, baseline: optionalString }),
  }),
  thresholds: table({
    rule: string,
    holds: z.boolean(),
    first_breach: optionalString,
    ...secondary({ series: optionalString, value: optionalNumber, note: optionalString }),
  }),
  scaling: table({
    series: string,
    best_fit: z.enum([...COMPLEXITIES, 'undecided']),
    exponent: optionalNumber,
    r2: optionalNumber,
    next_best: word<Complexity>().optional(),
    ...secondary({
      sizes: number,
      candidates: z.array(word<Complexity>()).optional(),
      reason: optionalString,
    }),
  }),
  suspects: table({ service: string, score: number, why: string }),
  states: table({ subject: optionalString, change: string, file: string, line: number }),
  anomalies: table({
    series: string,
    node: optionalString,
    change: z.enum(['step', 'spike', 'trend', 'gap', 'reset', 'saturation']),
    start: string,
    end: optionalString,
    before: optionalNumber,
    during: optionalNumber,
    score: number,
    ...secondary({
      unit: optionalString,
      period_ms: optionalNumber,
      values: z.array(number).optional(),
      note: optionalString,
    }),
  }),
  correlations: table({
    a: string,
    b: string,
    r: number,
    /** How long `b` follows `a`. */
    lag_ms: optionalNumber,
    ...secondary({ lag_rows: optionalNumber, first: optionalString }),
  }),
  groups: table({
    metric: string,
    level: z.enum(['overall', 'group', 'node']),
    name: optionalString,
    outlier: optionalString,
    ...secondary({ series: number, points: number, ...percentiles, unit: optionalString }),
  }),
  series: table({
    series: string,
    node: optionalString,
    points: number,
    ...percentiles,
    ...secondary({ unit: optionalString }),
  }),
  report_path: optionalString,
  warnings: texts,
  omissions: list(omissions.unwrap().element),
});

export type MetricsAnswer = z.output<typeof analyzeMetricsOutput>;
export type AnomalyRow = RowOf<MetricsAnswer['anomalies']>;
export type SuspectRow = RowOf<MetricsAnswer['suspects']>;
export type GroupRow = RowOf<MetricsAnswer['groups']>;
export type CorrelationRow = RowOf<MetricsAnswer['correlations']>;
export type ScalingRow = RowOf<MetricsAnswer['scaling']>;
export type ThresholdRow = RowOf<MetricsAnswer['thresholds']>;
export type Percentiles = Omit<RowOf<MetricsAnswer['series']>, 'series' | 'node'>;
