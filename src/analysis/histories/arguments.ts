/**
 * The arguments of `check_history`, which checks a history (the operations that clients invoked, and their
 * results) against a model: the data type or workload that says which results are correct.
 */
import { z } from 'zod';
import { anyOfParam, maxBytesParam, OBJECT } from '#common/arguments';
import { flag } from '#common/flags';

/** The supported models: linearizable objects, invariants and transactions. */
export const MODELS = [
  'register',
  'cas-register',
  'multi-register',
  'mutex',
  'kv',
  'set',
  'set-full',
  'queue',
  'counter',
  'bank',
  'long-fork',
  'list-append',
  'rw-register',
] as const;
export type ModelName = (typeof MODELS)[number];

const off = z.boolean().default(false);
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
    .optional()
    .register(flag, { form: 'json', help: 'Initial value of each object, as JSON' }),
  nil_read: z.enum(['absent', 'unknown']).describe('What a read of nil means').optional().register(flag, {
    value: 'MEANING',
    help: 'What a read of nil means; by default absent, or unknown in a multi-register',
  }),
  partition: z
    .boolean()
    .default(true)
    .describe('Check each key separately')
    .register(flag, { help: 'Check each key separately; false treats all keys as one object' }),
  consistency_models: z
    .array(z.string().min(1))
    .describe('Isolation levels; default strict-serializable')
    .optional()
    .register(flag, { value: 'NAME' }),
  anomalies: z
    .array(z.string().min(1))
    .describe('Check only these, such as G1c')
    .optional()
    .register(flag, { value: 'TYPE' }),
  linearizable_keys: off.describe('rw-register: assume linearizable keys'),
  sequential_keys: off.describe('rw-register: assume sequential keys'),
  wfr_keys: off.describe('rw-register: assume writes follow reads'),
  allow_negative: off.describe('bank: allow negative balances'),
  group_size: z.int().min(1).describe('long-fork: keys per group').optional(),
  timeout_ms: z.int().min(1).default(30_000).describe('Time limit').register(flag, { value: 'MS' }),
  max_memory_mb: z.int().min(16).default(1024).describe('Memory limit').register(flag, { value: 'MB' }),
  max_bytes: maxBytesParam,
});

export type HistoryArguments = z.output<typeof checkHistoryInput>;
