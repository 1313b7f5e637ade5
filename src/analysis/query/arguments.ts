/** The arguments of `query_logs`. `.register(flag, …)` adds what the command line needs to offer one as a flag. */

import { z } from 'zod';
import { DEFAULT_MAX_BYTES, maxBytesParam } from '#common/arguments';
import { flag } from '#common/flags';
import { MAX_ANSWER_BYTES } from '#common/size/fit-to-size';
import {
  dateOrderParam,
  logPathsParam,
  logSinceParam,
  nodeFromParam,
  timezoneParam,
  untilParam,
} from '#formats/logs/arguments';

/** The default size of an answer in the format `lines`. */
export const LINES_BYTES = 4_000;

const fieldName = z.string().trim().min(1).max(200);
const contextLines = z.int().min(0).max(500).default(10);

export const queryLogsInput = z.strictObject({
  analysis_id: z
    .string()
    .describe('From analyze_logs; or give paths')
    .optional()
    .register(flag, { help: 'In place of --logs: the files and node names of an earlier analysis' }),
  paths: logPathsParam,
  nodes: z.array(z.string()).describe('Only these nodes').optional().register(flag, { value: 'NAME' }),
  levels: z
    .array(z.string())
    .describe('Only these levels: trace debug info warn error fatal')
    .optional()
    .register(flag, { value: 'LEVEL' }),
  since: logSinceParam,
  until: untilParam,
  text: z.string().describe('Substring or /regex/i; also searches stack traces').optional(),
  template: z
    .string()
    .describe('As shown by analyze_logs, with <*>')
    .optional()
    .register(flag, { help: 'Only records that match this template; <*> is a wildcard' }),
  trace_id: z.string().describe('Only records with this trace id').optional(),
  exclude: z
    .array(z.string().min(1))
    .max(50)
    .describe('Substrings, /regex/i or templates to leave out')
    .optional()
    .register(flag, { value: 'TEXT', form: 'repeated' }),
  where: z
    .array(z.string().max(500))
    .max(20)
    .describe(
      'Conditions (= != < <= > >=): "status>=500", "took>1.5s". Fields: JSON members (http.status), key=value pairs, CSV columns, access-log fields (status, method, path, duration_ms), numbers after a word (took 12ms). A missing field never matches',
    )
    .optional()
    .register(flag, {
      value: 'CONDITION',
      form: 'repeated',
      help: "Field condition, such as 'status>=500', host=pg3 or 'took>1.5s'",
    }),
  around: z
    .strictObject({
      file: z.string().describe('As named in an answer'),
      line: z.int().min(1).describe('Line number'),
      before: contextLines.describe('Lines before').register(flag, { help: 'With --around: lines before' }),
      after: contextLines.describe('Lines after').register(flag, { help: 'With --around: lines after' }),
    })
    .describe('Whole lines around a line of any text file; with nodes, only theirs')
    .optional()
    .register(flag, { value: 'FILE:LINE' }),
  group_by: z
    .string()
    .max(200)
    .describe(
      'Count by template, kind (template, level, status and cause), node, level, minute, time (see bucket) or field:NAME; file lists all files',
    )
    .optional()
    .register(flag, {
      value: 'KEY',
      help: 'Count records by template, kind, node, level, minute, time or field:NAME; file lists all files',
    }),
  bucket: z
    .string()
    .describe('Time group width: 500ms, 5s, 1h; default 1m; empty ones are omitted')
    .optional()
    .register(flag, {
      value: 'DURATION',
      help: 'With --group-by time: bucket width, such as 5s (default: 1m)',
    }),
  stats: fieldName
    .describe('Numeric field for percentiles; durations in ms')
    .optional()
    .register(flag, { value: 'FIELD' }),
  fields: z
    .array(fieldName)
    .min(1)
    .max(20)
    .describe('Show only these fields')
    .optional()
    .register(flag, { value: 'NAME' }),
  format: z
    .enum(['records', 'lines'])
    .describe('Default lines: a string per record, repeats folded (xN); records: whole rows')
    .optional()
    .register(flag, { help: 'By default records; lines shows one short line for each and folds repeats' }),
  limit: z.int().min(1).max(500).default(50).describe('Maximum rows'),
  cursor: z
    .string()
    .describe('next_cursor of the same query')
    .optional()
    .register(flag, { help: 'Continue from a previous page' }),
  timezone: timezoneParam,
  date_order: dateOrderParam,
  node_from: nodeFromParam,
  max_bytes: maxBytesParam
    .unwrap()
    .describe(
      `Answer size, up to ${MAX_ANSWER_BYTES}; default ${LINES_BYTES}, or ${DEFAULT_MAX_BYTES} for records`,
    )
    .optional()
    .register(flag, {
      help: `Size limit of the answer, up to ${MAX_ANSWER_BYTES} (default: ${DEFAULT_MAX_BYTES}, or ${LINES_BYTES} for lines)`,
    }),
});

export type QueryArguments = z.output<typeof queryLogsInput>;
