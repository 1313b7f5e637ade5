/**
 * The schemas of the arguments and the answer of `find_differences`, which compares a bad group (with the
 * problem) and a good group (without it). A unit is one member of a group: a run in a folder or a file, a
 * request, or a stretch of time.
 */

import { z } from 'zod';
import { number, omissions, place, rows, string, strings, text } from '#common/answer-fields';
import { maxBytesParam } from '#common/arguments';
import { flag } from '#common/flags';
import { nodeFromParam, pathsParam, timezoneParam } from '#formats/logs/arguments';

export const DEFAULT_ROWS = 6;
const UNITS = ['folder', 'file', 'request', 'time'] as const;

export const findDifferencesInput = z.strictObject({
  paths: pathsParam.describe('The runs or the period with the problem'),
  baseline_paths: pathsParam
    .describe('Those without it')
    .optional()
    .register(flag, { value: 'GLOB', form: 'repeated', help: 'The runs or the period without the problem' }),
  where: z
    .array(z.string())
    .min(1)
    .describe('Instead: selects the bad requests: duration_ms>1000, status>=500, node=api-2')
    .optional()
    .register(flag, {
      value: 'CONDITION',
      form: 'repeated',
      help: 'Instead of --baseline, selects the bad requests: duration_ms>1000, status>=500, node=api-2',
    }),
  unit: z
    .enum(UNITS)
    .describe('What one run or sample is; default inferred')
    .optional()
    .register(flag, { help: 'What is compared; inferred by default' }),
  timezone: timezoneParam,
  node_from: nodeFromParam,
  limit: z.int().min(1).max(50).default(DEFAULT_ROWS).describe('Maximum rows'),
  max_bytes: maxBytesParam.unwrap().default(4_000).describe('Answer size, up to 40000'),
});

export type DifferenceArguments = z.output<typeof findDifferencesInput>;

export const findDifferencesOutput = z.object({
  verdict: string,
  root: string,
  unit: z.enum(UNITS),
  /** The number of units in each group. */
  groups: z.object({ bad: number, good: number }),
  /** `bad` and `good` are the two figures. `text` is a real line, or both lines of an order. */
  differences: rows({ what: string, bad: string, good: string, text, ...place }),
  warnings: strings,
  omissions,
});

export type DifferenceAnswer = z.output<typeof findDifferencesOutput>;
