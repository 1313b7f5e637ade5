/**
 * The schema of the answer of `check_history`. A history is a record of the operations that clients invoked
 * and of their results. An anomaly is behavior in it that a correct system would not show.
 */

import { z } from 'zod';
import {
  list,
  number,
  omissions,
  optionalNumber,
  optionalString,
  type RowOf,
  rows,
  secondary,
  string,
  strings,
  word,
} from '#common/answer-fields';

const operation = z.object({
  /** The line of its invocation. `end_line` is that of its completion. */
  line: number,
  process: optionalString,
  operation: string,
  ...secondary({
    end_line: optionalNumber,
    /** Absent on success. `fail` had no effect; `info` may or may not have had one. */
    outcome: word<'fail' | 'info'>().optional(),
  }),
});

export const checkHistoryOutput = z.object({
  verdict: z.enum(['valid', 'invalid', 'unknown']),
  summary: string,
  /** Relative to `root`. Absent if the history was passed inline. */
  file: optionalString,
  root: optionalString,
  model: string,
  /** Why the model was chosen, if the caller named none. */
  model_reason: optionalString,
  /** The isolation levels that were checked, and those that the history rules out. */
  consistency_models: strings,
  ruled_out: strings,
  operations: number,
  anomalies: rows({
    type: string,
    summary: string,
    /** The total for this type, if it occurs more than once. */
    count: optionalNumber,
    /** The catalog pattern that describes causes and fixes. */
    pattern: optionalString,
    operations: list(operation),
  }),
  smallest_counterexample: z.array(operation).optional(),
  visualization: optionalString,
  /** How far an unfinished check got. */
  progress: optionalString,
  elapsed_ms: number,
  warnings: strings,
  omissions,
});

export type HistoryAnswer = z.output<typeof checkHistoryOutput>;
export type HistoryAnomalyRow = RowOf<HistoryAnswer['anomalies']>;
export type OperationRow = z.output<typeof operation>;
