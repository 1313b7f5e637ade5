import { z } from 'zod';
import { MODELS } from '../../../histories/check.ts';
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
import { anyOfParam, maxBytesParam, OBJECT } from '../schema.ts';

const flag = z.boolean().default(false);
const scalars = [{ type: 'string' }, { type: 'number' }];

export const checkHistoryInput = z.strictObject({
  path: z.string().min(1).describe('History file').optional(),
  history: anyOfParam<string | readonly object[]>({ type: 'string' }, { type: 'array', items: OBJECT })
    .describe('Instead of path: its text or records')
    .optional(),
  model: z
    .enum(['auto', ...MODELS])
    .default('auto')
    .describe('Data type or workload'),
  initial_value: anyOfParam<string | number | boolean | object>(...scalars, { type: 'boolean' }, OBJECT, {
    type: 'array',
    items: { anyOf: scalars },
  })
    .describe('Value before the first operation')
    .optional(),
  nil_read: z.enum(['absent', 'unknown']).describe('What a read of nil means').optional(),
  partition: z.boolean().default(true).describe('Check each key separately'),
  consistency_models: z
    .array(z.string().min(1))
    .describe('Isolation levels; default strict-serializable')
    .optional(),
  anomalies: z.array(z.string().min(1)).describe('Check only these, such as G1c').optional(),
  linearizable_keys: flag.describe('rw-register: assume linearizable keys'),
  sequential_keys: flag.describe('rw-register: assume sequential keys'),
  wfr_keys: flag.describe('rw-register: assume writes follow reads'),
  allow_negative: flag.describe('bank: allow negative balances'),
  group_size: z.int().min(1).describe('long-fork: keys per group').optional(),
  timeout_ms: z.int().min(1).default(30_000).describe('Time limit'),
  max_memory_mb: z.int().min(16).default(1024).describe('Memory limit'),
  max_bytes: maxBytesParam,
});

const operations = rows({
  line: number,
  process: optionalString,
  operation: string,
  ...secondary({ end_line: optionalNumber, outcome: optionalString }),
});

export const checkHistoryOutput = z.object({
  verdict: z.enum(['valid', 'invalid', 'unknown']),
  summary: string,
  file: optionalString,
  root: optionalString,
  model: string,
  model_reason: optionalString,
  consistency_models: strings,
  ruled_out: strings,
  operations: number,
  anomalies: rows({
    type: string,
    summary: string,
    count: optionalNumber,
    pattern: optionalString,
    operations,
  }),
  smallest_counterexample: operations,
  visualization: optionalString,
  progress: optionalString,
  elapsed_ms: number,
  warnings: strings,
  omissions,
});
