import { z } from 'zod';
import { flag } from '../../common/flags.ts';

export const fetchTelemetryInput = z.strictObject({
  source: z.string().min(1).describe('Name of a configured source; omit to list them').optional(),
  since: z
    .string()
    .describe('ISO time (default UTC) or relative: 15m; default 1h before until')
    .optional()
    .register(flag, {
      value: 'TIME',
      help: 'Start time: ISO 8601, 15m or yesterday (default: 1h before --until)',
    }),
  until: z
    .string()
    .describe('Like since; inclusive; default now')
    .optional()
    .register(flag, { value: 'TIME', help: 'End time, inclusive (default: now)' }),
  selector: z
    .string()
    .max(8000)
    .describe("In the source's language: labels, LogQL, Lucene, column=value, service, PromQL")
    .optional()
    .register(flag, { value: 'TEXT', help: "What to fetch, in the source's language" }),
  max_records: z.int().min(1).describe('Stop after about this many').optional(),
  resume: z
    .string()
    .min(1)
    .describe('Path of a cut capture to continue')
    .optional()
    .register(flag, { value: 'PATH' }),
});

export type FetchArguments = z.output<typeof fetchTelemetryInput>;
