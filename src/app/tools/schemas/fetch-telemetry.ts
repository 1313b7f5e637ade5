import { z } from 'zod';
import {
  call,
  omissions,
  optionalBoolean,
  optionalNumber,
  optionalString,
  rows,
  string,
  strings,
} from '../answer-fields.ts';

export const fetchTelemetryInput = z.strictObject({
  source: z.string().min(1).describe('Name of a configured source; omit to list them').optional(),
  since: z.string().describe('ISO time (default UTC) or relative: 15m; default 1h before until').optional(),
  until: z.string().describe('Like since; inclusive; default now').optional(),
  selector: z
    .string()
    .max(8000)
    .describe("In the source's language: labels, LogQL, Lucene, column=value, service, PromQL")
    .optional(),
  max_records: z.int().min(1).describe('Stop after about this many').optional(),
  resume: z.string().min(1).describe('Path of a cut capture to continue').optional(),
});

const signal = z.enum(['logs', 'traces', 'metrics']);

export const fetchTelemetryOutput = z.object({
  summary: string,
  path: optionalString,
  signal: signal.optional(),
  records: optionalNumber,
  complete: optionalBoolean,
  reduced: optionalBoolean,
  missing: rows({ what: string, why: string }),
  sources: rows({ name: string, kind: string, signal, selector: string }),
  warnings: strings,
  next_steps: rows({ ...call, why: string }),
  omissions,
});
