import { z } from 'zod';
import { MEMORY_TYPES, OUTCOMES, STATUSES } from '../../../memory/store/record.ts';
import { anyOfParam, maxBytesParam, OBJECT } from '../schema.ts';

const text = (description: string): z.ZodOptional<z.ZodString> => z.string().describe(description).optional();
const texts = (description: string): z.ZodOptional<z.ZodArray<z.ZodString>> =>
  z.array(z.string()).describe(description).optional();

const id = z.string().describe('Memory id');
const type = z.enum(MEMORY_TYPES);
const importance = z.number().min(0).max(1);
const content = anyOfParam<string | object>({ type: 'string' }, OBJECT).describe('Text or JSON object');
const created = { since: text('Created from: ISO time or 7d'), until: text('Created up to') };

/** Parameters that memory_create and memory_update share. */
const fields = {
  type: type.describe('Kind of memory').optional(),
  importance: importance.describe('Ranking weight').optional(),
  tags: texts('Keywords'),
  title: text('One line'),
  symptoms: texts('3-8 search phrasings'),
  project: text('Project name'),
  system: text('Such as etcd'),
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
    .optional(),
  links: z
    .array(
      z.strictObject({
        rel: text('Relation'),
        to: z.string().describe('Pattern, module path, memory or analysis id, URL'),
      }),
    )
    .describe('Related items')
    .optional(),
  ruled_out: texts('Rejected explanations'),
  started_at: text('Incident start, ISO'),
  ended_at: text('Incident end, ISO'),
  expires_at: text('Expiry, ISO'),
  ttl_hours: z.number().positive().max(1_000_000).describe('Or hours to expiry').optional(),
};

export const memoryCreateInput = z.strictObject({
  content,
  ...fields,
  supersedes: text('Id of the memory it replaces'),
  promotes: texts('Ids of working memories it settles'),
});

export const memoryUpdateInput = z.strictObject({
  id,
  content: content.optional(),
  ...fields,
  feedback: z.enum(['helped', 'misled']).describe('Whether it was useful').optional(),
  note: text('Reason for the change'),
  superseded_by: text('Id of its replacement'),
});

export const memorySearchInput = z.strictObject({
  query: text('Symptoms or error text'),
  alternatives: z.array(z.string()).max(4).describe('Other phrasings').optional(),
  type: z.array(type).describe('Only these types').optional(),
  min_importance: importance.describe('Lowest importance').optional(),
  tags: texts('Required tags'),
  module: text('Linked module path'),
  pattern: text('Linked failure pattern'),
  ...created,
  limit: z.int().min(1).max(50).default(10).describe('Maximum results'),
  include_expired: z.boolean().describe('Also expired ones').optional(),
  include_superseded: z.boolean().describe('Also replaced ones').optional(),
});

export const memoryGetInput = z.strictObject({
  id: id.optional(),
  ids: z.array(z.string()).min(1).max(20).describe('Or several ids').optional(),
  module: text('Or a module path'),
  offset: z.int().min(0).default(0).describe('Content characters to skip'),
  history: z.boolean().describe('Include previous values').optional(),
  max_bytes: maxBytesParam,
});

export const memoryDeleteInput = z.strictObject({ id });

export const memoryStatsInput = z.strictObject(created);
