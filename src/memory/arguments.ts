/**
 * The arguments of the memory tools, which store and find notes from investigations. `.register(flag, …)` adds what the
 * command line needs to offer an argument as a flag.
 */

import { z } from 'zod';
import { anyOfParam, maxBytesParam, OBJECT } from '#common/arguments';
import { flag } from '#common/flags';
import { MEMORY_TYPES, OUTCOMES, STATUSES } from './store/record.ts';

/** An optional string, with the placeholder of its flag. */
const text = (description: string, value: string = 'TEXT'): z.ZodOptional<z.ZodString> =>
  z.string().describe(description).register(flag, { value }).optional();
const texts = (description: string, value: string = 'TEXT'): z.ZodOptional<z.ZodArray<z.ZodString>> =>
  z.array(z.string()).describe(description).register(flag, { value }).optional();

const id = z.string().describe('Memory id');
const type = z.enum(MEMORY_TYPES);
const importance = z.number().min(0).max(1).register(flag, { value: '0..1' });
const content = anyOfParam<string | object>({ type: 'string' }, OBJECT)
  .describe('Text or JSON object')
  .register(flag, { value: 'TEXT', help: 'Text or a JSON object, or - for standard input' });
const created = { since: text('Created from: ISO time or 7d', 'TIME'), until: text('Created up to', 'TIME') };

/** Parameters that memory_create and memory_update share. */
const fields = {
  type: type.describe('Kind of memory').optional(),
  importance: importance
    .describe('Ranking weight')
    .optional()
    .register(flag, { help: 'Weight in the ranking of a search (default: 0.5)' }),
  tags: texts('Keywords', 'TAG'),
  title: text('One line').register(flag, { help: 'One-line title (default: taken from the content)' }),
  symptoms: texts('3-8 search phrasings').register(flag, {
    name: 'symptom',
    form: 'repeated',
    help: 'A symptom to find it by',
  }),
  project: text('Project name', 'NAME'),
  system: text('Such as etcd', 'NAME').register(flag, { help: 'Affected system, such as etcd or Kafka' }),
  status: z.enum(STATUSES).describe('How certain').optional(),
  outcome: z.enum(OUTCOMES).describe('How it ended').optional(),
  evidence: z
    .array(
      z.strictObject({
        file: z.string().describe('Log file'),
        line: z.int().describe('Line number').optional(),
        text: text('Quote'),
      }),
    )
    .describe('Supporting lines')
    .optional()
    .register(flag, { value: 'FILE:LINE:TEXT', form: 'repeated', help: 'A supporting log line' }),
  links: z
    .array(
      z.strictObject({
        rel: text('Relation; helped or misled rates a memory'),
        to: z.string().describe('Pattern, module path, memory or analysis id, URL'),
      }),
    )
    .describe('Related items')
    .optional()
    .register(flag, {
      name: 'link',
      value: '[REL=]TO',
      form: 'repeated',
      help: 'A related pattern, memory, analysis, module path or URL',
    }),
  ruled_out: texts('Rejected explanations').register(flag, { form: 'repeated' }),
  fault: texts('Faults that reproduce it, as for --fault', 'FAULT').register(flag, {
    form: 'repeated',
    help: 'A fault that reproduces the bug, as dsdebug record takes it',
  }),
  expected: texts('Harmless log messages').register(flag, {
    form: 'repeated',
    help: 'A log message that is harmless; analyses count it as background',
  }),
  baseline: z
    .boolean()
    .describe('The linked analysis is normal')
    .optional()
    .register(flag, { help: "Store the linked analysis as its system's normal" }),
  force: z
    .boolean()
    .describe('Even with a serious finding')
    .optional()
    .register(flag, { help: 'Store a baseline even if its analysis has a serious finding' }),
  started_at: text('Incident start, ISO', 'TIME'),
  ended_at: text('Incident end, ISO', 'TIME'),
  expires_at: text('Expiry, ISO', 'TIME'),
  ttl_hours: z
    .number()
    .positive()
    .max(1_000_000)
    .describe('Or hours to expiry')
    .optional()
    .register(flag, { help: 'Hours until it expires (default for working memories: 24)' }),
};

export const memoryCreateInput = z.strictObject({
  content,
  ...fields,
  supersedes: text('Id of the memory it replaces', 'ID'),
  promotes: texts('Ids of working memories it settles', 'ID'),
});

export const memoryUpdateInput = z.strictObject({
  id,
  content: content.optional(),
  ...fields,
  feedback: z.enum(['helped', 'misled']).describe('Whether it was useful').optional(),
  note: text('Reason for the change'),
  superseded_by: text('Id of its replacement', 'ID'),
});

export const memorySearchInput = z.strictObject({
  query: text('Symptoms or error text').register(flag, { help: 'Symptoms or error text (same as WORDS)' }),
  alternatives: z
    .array(z.string())
    .max(4)
    .describe('Other phrasings')
    .optional()
    .register(flag, { name: 'alternative', value: 'TEXT', form: 'repeated' }),
  type: z.array(type).describe('Only these types').optional(),
  min_importance: importance.describe('Lowest importance').optional(),
  tags: texts('Required tags', 'TAG'),
  module: text('Linked module path', 'PATH'),
  pattern: text('Linked failure pattern', 'SLUG'),
  ...created,
  limit: z.int().min(1).max(50).default(10).describe('Maximum results'),
  include_expired: z.boolean().describe('Also expired ones').optional(),
  include_superseded: z.boolean().describe('Also replaced ones').optional(),
});

export const memoryGetInput = z.strictObject({
  id: id.optional(),
  ids: z.array(z.string()).min(1).max(20).describe('Or several ids').optional(),
  module: text('Or a module path', 'PATH').register(flag, { help: 'What is known about this module' }),
  offset: z.int().min(0).default(0).describe('Content characters to skip'),
  history: z.boolean().describe('Include previous values').optional(),
  max_bytes: maxBytesParam,
});

export const memoryDeleteInput = z.strictObject({ id });

export const memoryStatsInput = z.strictObject(created);

export type CreateArguments = z.output<typeof memoryCreateInput>;
export type UpdateArguments = z.output<typeof memoryUpdateInput>;
export type SearchArguments = z.output<typeof memorySearchInput>;
