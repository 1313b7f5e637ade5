import { z } from 'zod';
import {
  number,
  omissions,
  optionalNumber,
  optionalString,
  rows,
  secondary,
  string,
  strings,
} from '../answer-fields.ts';
import { maxBytesParam, pathsParam, sinceParam, timezoneParam, untilParam } from '../schema.ts';

const names = z.array(z.string().min(1));

export const analyzeMetricsInput = z.strictObject({
  paths: pathsParam.describe('Metrics files, folders or globs'),
  since: sinceParam.describe('When the trouble began (ISO, or 1h); earlier data is the baseline'),
  until: untilParam,
  baseline_paths: names.describe('Metrics of a healthy period').optional(),
  series: names.describe('Only these names or globs').optional(),
  thresholds: names.max(100).describe('Rules such as p99(latency_ms)<250, error_rate<0.01').optional(),
  scale_by: z
    .string()
    .min(1)
    .describe('Series, column or label with the system size: fits O(1) to O(n^3)')
    .optional(),
  timezone: timezoneParam.describe('IANA zone for times without one; default UTC'),
  output_path: z.string().min(1).describe('Write a report: .md or .html').optional(),
  limit: z.int().min(1).max(1000).default(15).describe('Maximum rows per list'),
  max_bytes: maxBytesParam,
});

const percentiles = { p50: optionalNumber, p95: optionalNumber, p99: optionalNumber, max: optionalNumber };

export const analyzeMetricsOutput = z.object({
  verdict: string,
  root: optionalString,
  summary: z.object({
    series: number,
    points: number,
    ...secondary({ start: optionalString, end: optionalString, baseline: optionalString }),
  }),
  thresholds: rows({
    rule: string,
    holds: z.boolean(),
    first_breach: optionalString,
    ...secondary({ series: optionalString, value: optionalNumber, note: optionalString }),
  }),
  scaling: rows({
    series: string,
    best_fit: z.enum(['O(1)', 'O(log n)', 'O(n)', 'O(n log n)', 'O(n^2)', 'O(n^3)', 'undecided']),
    exponent: optionalNumber,
    r2: optionalNumber,
    next_best: optionalString,
    ...secondary({ sizes: number, candidates: strings, reason: optionalString }),
  }),
  suspects: rows({ service: string, score: number, why: string }),
  anomalies: rows({
    series: string,
    node: optionalString,
    change: z.enum(['step', 'spike', 'trend', 'gap', 'reset', 'saturation']),
    start: string,
    end: optionalString,
    before: optionalNumber,
    during: optionalNumber,
    score: number,
    ...secondary({ unit: optionalString, note: optionalString }),
  }),
  correlations: rows({
    a: string,
    b: string,
    r: number,
    lag_ms: optionalNumber,
    ...secondary({ lag_rows: optionalNumber, first: optionalString }),
  }),
  groups: rows({
    metric: string,
    level: z.enum(['overall', 'group', 'node']),
    name: optionalString,
    outlier: optionalString,
    ...secondary({ series: number, points: number, ...percentiles, unit: optionalString }),
  }),
  series: rows({
    series: string,
    node: optionalString,
    points: number,
    ...percentiles,
    ...secondary({ unit: optionalString }),
  }),
  report_path: optionalString,
  warnings: strings,
  omissions,
});
