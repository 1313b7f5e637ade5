import { z } from 'zod';
import { CATEGORIES } from '../../../catalog/patterns/categories.ts';
import {
  number,
  omissions,
  optionalString,
  recalledMemories,
  rows,
  string,
  strings,
} from '../answer-fields.ts';
import { maxBytesParam } from '../schema.ts';

export const matchFailurePatternInput = z.strictObject({
  symptoms: z.string().describe('What you observe, in plain words').optional(),
  logs: z.string().describe('Log excerpt, any format').optional(),
  analysis_id: z.string().describe('From analyze_logs: its findings count as evidence').optional(),
  category: z.enum(CATEGORIES).describe('Only this category').optional(),
  limit: z.int().min(1).max(20).default(5).describe('Maximum matches'),
  max_bytes: maxBytesParam,
});

export const matchFailurePatternOutput = z.object({
  verdict: z.enum(['match', 'weak', 'none']),
  matches: rows({
    pattern: string,
    name: string,
    category: string,
    score: number,
    matched: rows({ signal: string, quote: optionalString, where: string }),
    missing: strings,
    rules_out: strings,
    mitigations: strings,
    incidents: rows({ title: string, url: string, system: string }),
    memories: recalledMemories,
  }),
  hint: optionalString,
  warnings: strings,
  omissions,
});
