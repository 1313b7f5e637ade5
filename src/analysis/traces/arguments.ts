/**
 * The arguments of `reconstruct_trace`. `.register(flag, …)` adds what the command line needs to offer one as a flag.
 */

import { z } from 'zod';
import { maxBytesParam } from '#common/arguments';
import { flag } from '#common/flags';
import { logPathsParam, timezoneParam, untilParam } from '#formats/logs/arguments';

export const reconstructTraceInput = z.strictObject({
  paths: logPathsParam.describe('Files, folders or globs').register(flag, {
    name: 'logs',
    value: 'GLOB',
    form: 'repeated',
    help: 'Trace exports, logs or - for standard input',
  }),
  text: z.string().describe('Or pasted spans').optional(),
  analysis_id: z
    .string()
    .describe('Or from analyze_logs')
    .optional()
    .register(flag, { help: 'In place of --logs: the files of an earlier analysis' }),
  trace_id: z
    .string()
    .describe('Omit for an overview')
    .optional()
    .register(flag, { help: 'Trace to show; omit for the only trace or an overview' }),
  format: z
    .enum(['fields', 'text'])
    .describe('Default text: one page')
    .optional()
    .register(flag, { value: 'FORMAT', help: 'With --json and text, print the page as one field' }),
  visualize: z
    .enum(['none', 'tree', 'timeline', 'sequence', 'space-time', 'html'])
    .default('none')
    .describe('Diagram to draw')
    .register(flag, { value: 'KIND', implied: 'tree', help: 'Draw a diagram; a tree if no KIND is given' }),
  analyze_flow: z
    .boolean()
    .default(false)
    .describe('Count messages between services')
    .register(flag, { help: 'Analyze the message flow between services; --visualize draws it' }),
  adjust_clock_skew: z.boolean().default(false).describe('Also show skew-corrected times'),
  parser: z
    .string()
    .describe('Regex with groups host, clock, event for vector-clock logs')
    .optional()
    .register(flag, { value: 'REGEX' }),
  execution_delimiter: z
    .string()
    .describe('Regex that separates executions')
    .optional()
    .register(flag, { value: 'REGEX' }),
  baseline_paths: z
    .array(z.string())
    .describe('Traces of a healthy period')
    .optional()
    .register(flag, { value: 'GLOB', form: 'repeated' }),
  since: z
    .string()
    .describe('ISO time (default UTC), or relative: 1h, yesterday')
    .optional()
    .register(flag, { value: 'TIME', help: 'Only traces that end at or after this time (ISO 8601, or 1h)' }),
  until: untilParam.clone().register(flag, { help: 'Only traces that start at or before this time' }),
  timezone: timezoneParam,
  output_path: z
    .string()
    .describe('Write the diagram: .html or .svg')
    .optional()
    .register(flag, { value: 'FILE' }),
  limit: z.int().min(1).max(200).default(10).describe('Maximum traces'),
  max_bytes: maxBytesParam
    .unwrap()
    .describe('Answer size, up to 40000')
    .optional()
    .register(flag, { help: 'Size limit of the answer, up to 40000 (default: 8000, or 16000 with --json)' }),
});

export type TraceArguments = z.output<typeof reconstructTraceInput>;
