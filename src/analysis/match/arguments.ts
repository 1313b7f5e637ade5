/** The arguments of `match_failure_pattern`. `flag` adds what the command line needs. */

import { z } from 'zod';
import { CATEGORIES } from '#catalog/patterns/categories';
import { maxBytesParam } from '#common/arguments';
import { flag } from '#common/flags';

export const matchFailurePatternInput = z.strictObject({
  symptoms: z
    .string()
    .describe('What you observe, in plain words')
    .optional()
    .register(flag, { value: 'TEXT' }),
  logs: z
    .string()
    .describe('Log excerpt')
    .optional()
    .register(flag, { value: 'FILE', help: 'A log excerpt, or - for standard input' }),
  analysis_id: z
    .string()
    .describe('From analyze_logs')
    .optional()
    .register(flag, { help: 'An earlier analysis, whose findings count as evidence' }),
  pattern: z.string().describe('Or a slug, to read in full').optional().register(flag, {
    value: 'SLUG',
    help: 'Show this pattern in full, or list all with "*", and match nothing',
  }),
  category: z.enum(CATEGORIES).describe('Only this category').optional().register(flag, { value: 'AREA' }),
  limit: z.int().min(1).max(20).default(5).describe('Maximum matches'),
  max_bytes: maxBytesParam,
});

export type MatchArguments = z.output<typeof matchFailurePatternInput>;
