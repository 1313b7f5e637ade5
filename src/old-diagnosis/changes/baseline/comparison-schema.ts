/** The rows in which an answer compares a run with a healthy one. */

import { z } from 'zod';
import {
  number,
  optionalString,
  place,
  type RowOf,
  rows,
  secondary,
  string,
  text,
  texts,
} from '../../../common/answer-fields.ts';

export const templateFields = {
  template: text,
  count: number,
  ...secondary({
    /** The first record's place. Without a confident root cause, also its text and the error in its stack trace. */
    first: z.object({ ...place, text: optionalString, error: optionalString }),
    start: optionalString,
    /** The periods without a long gap, given several records and no confident root cause. At best to the second. */
    spells: rows({ start: string, end: string, count: number }),
    nodes: texts,
  }),
};

/** Templates whose frequency differs from the baseline's. */
const changedTemplates = rows({
  ...templateFields,
  /** The baseline's count, scaled to the length and load of this run. */
  expected: number,
  /** Log-likelihood ratio. One template in 1,000 exceeds 10.8 by chance. */
  g2: number,
  level: optionalString,
});

/** The differences from a healthy run. New templates are in `templates.new_since_baseline`. */
export const baselineComparison = z.object({
  /** The folder that the baseline's files (those in `gone`) are relative to, or the id of its memory. */
  root: string,
  summary: string,
  /** Records in this run per record in the baseline. */
  scale: number,
  ...secondary({
    gone: changedTemplates,
    surging: changedTemplates,
    fading: changedTemplates,
    latencies: rows({
      template: text,
      field: text,
      p50_ms: number,
      p95_ms: number,
      baseline_p50_ms: number,
      baseline_p95_ms: number,
      /** The share of value pairs in which the duration is longer than in the baseline. */
      longer_share: number,
      /** Standard score of the rank-sum test; positive where it is longer here. */
      z: number,
      first: z.object(place),
      nodes: texts,
    }),
  }),
});

export type BaselineComparison = z.output<typeof baselineComparison>;

export type TemplateChange = RowOf<BaselineComparison['gone']>;

export type LatencyChange = RowOf<BaselineComparison['latencies']>;
