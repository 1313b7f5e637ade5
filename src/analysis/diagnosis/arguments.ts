/** The arguments of `analyze_logs`. `flag` adds what the command line needs. */

import { z } from 'zod';
import { CATEGORIES } from '#catalog/patterns/categories';
import { maxBytesParam } from '#common/arguments';
import { flag } from '#common/flags';
import {
  dateOrderParam,
  logPathsParam,
  logSinceParam,
  nodeFromParam,
  timezoneParam,
  untilParam,
} from '#formats/logs/arguments';

export const MAX_SYMPTOM_CHARS = 2_000;

export const analyzeLogsInput = z.strictObject({
  paths: logPathsParam,
  text: z.string().describe('Pasted log lines, instead of paths').optional(),
  symptom: z
    .string()
    .max(MAX_SYMPTOM_CHARS)
    .describe('What was reported, verbatim; orders the episodes')
    .optional()
    .register(flag, { value: 'TEXT', help: 'What is wrong, in your words; episodes that fit it come first' }),
  check: z
    .array(z.enum([...CATEGORIES, 'all']))
    .describe('Categories to list; default all')
    .optional()
    .register(flag, { value: 'AREA' }),
  since: logSinceParam,
  until: untilParam,
  nodes: z
    .array(z.string())
    .describe('List only findings about these nodes')
    .optional()
    .register(flag, { value: 'NAME' }),
  baseline_paths: z
    .array(z.string())
    .describe('Logs of a healthy run to compare with')
    .optional()
    .register(flag, { value: 'GLOB', form: 'repeated' }),
  before_paths: z
    .array(z.string())
    .describe('A run with the problem, to see if it is gone')
    .optional()
    .register(flag, { value: 'GLOB', form: 'repeated' }),
  timezone: timezoneParam,
  date_order: dateOrderParam,
  node_from: nodeFromParam,
  max_findings: z.int().min(1).max(200).default(10).describe('Maximum findings'),
  detail: z
    .enum(['concise', 'full'])
    .default('concise')
    .describe('full adds evidence and minor findings')
    .register(flag, { value: 'LEVEL', help: 'With full, show more evidence and minor findings' }),
  format: z
    .enum(['fields', 'text'])
    .describe('text (default): one page; fields: the same as data')
    .optional()
    .register(flag, { value: 'FORMAT', help: 'With --json and text, print the page as one field' }),
  report_path: z
    .string()
    .describe('Also write a report: .md or .html')
    .optional()
    .register(flag, { value: 'FILE' }),
  max_bytes: maxBytesParam
    .unwrap()
    .describe('Answer size, up to 40000; default 8000 as text, 16000 as fields')
    .optional()
    .register(flag, {
      help: 'Size limit of the answer, up to 40000 (default: 8000, or 16000 with --json or --detail full)',
    }),
});

export type AnalyzeArguments = z.output<typeof analyzeLogsInput>;
