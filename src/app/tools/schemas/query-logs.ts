import { z } from 'zod';
import {
  freeForm,
  number,
  omissions,
  optionalBoolean,
  optionalNumber,
  optionalString,
  place,
  rows,
  secondary,
  string,
  strings,
} from '../answer-fields.ts';
import {
  dateOrderParam,
  logSinceParam,
  maxBytesParam,
  pathsParam,
  timezoneParam,
  untilParam,
} from '../schema.ts';

const fieldName = z.string().trim().min(1).max(200);

export const queryLogsInput = z.strictObject({
  analysis_id: z.string().describe('From analyze_logs; or give paths').optional(),
  paths: pathsParam.optional(),
  nodes: z.array(z.string()).describe('Only these nodes').optional(),
  levels: z.array(z.string()).describe('Only these levels: trace debug info warn error fatal').optional(),
  since: logSinceParam,
  until: untilParam,
  text: z.string().describe('Substring or /regex/i; also searches stack traces').optional(),
  template: z.string().describe('As shown by analyze_logs, with <*>').optional(),
  trace_id: z.string().describe('Only records with this trace id').optional(),
  exclude: z
    .array(z.string().min(1))
    .max(50)
    .describe('Substrings, /regex/i or templates to leave out')
    .optional(),
  where: z
    .array(z.string().max(500))
    .max(20)
    .describe(
      'Conditions that must all hold (= != < <= > >=): "status>=500", "took>1.5s". Fields: JSON members (http.status), key=value pairs, CSV columns, access-log fields (status, method, path, duration_ms), numbers after a word (took 12ms). A missing field never matches',
    )
    .optional(),
  around: z
    .strictObject({
      file: z.string().describe('As named in an answer'),
      line: z.int().min(1).describe('Line number'),
      before: z.int().min(0).max(500).default(10).describe('Lines before'),
      after: z.int().min(0).max(500).default(10).describe('Lines after'),
    })
    .describe('Show the context of one line')
    .optional(),
  group_by: z
    .string()
    .max(200)
    .describe('Count by template, node, level, minute, time (see bucket) or field:NAME')
    .optional(),
  bucket: z
    .string()
    .describe('Time group width: 500ms, 5s, 1h; default 1m; empty ones are omitted')
    .optional(),
  stats: fieldName.describe('Numeric field to get percentiles of; durations in ms').optional(),
  fields: z.array(fieldName).min(1).max(20).describe('Show only these fields').optional(),
  format: z
    .enum(['records', 'lines'])
    .describe('Default records; lines is one short string per record, repeats folded (xN)')
    .optional(),
  limit: z.int().min(1).max(500).default(50).describe('Maximum rows'),
  cursor: z.string().describe('next_cursor of the same query').optional(),
  timezone: timezoneParam,
  date_order: dateOrderParam,
  max_bytes: maxBytesParam,
});

const distribution = {
  count: number,
  p50: number,
  p95: number,
  p99: number,
  max: number,
  ...secondary({ approximate: optionalBoolean }),
};

export const queryLogsOutput = z.object({
  root: string,
  records: rows({
    ...place,
    time: optionalString,
    node: optionalString,
    level: optionalString,
    text: optionalString,
    fields: freeForm.optional(),
    ...secondary({
      more_lines: optionalNumber,
      matches: rows({ line: number, text: optionalString }),
      more_matches: optionalNumber,
    }),
  }),
  date: string.describe('UTC date of the times in lines').optional(),
  lines: strings,
  groups: rows({
    key: optionalString,
    count: number,
    first: z.object(place),
    start: optionalString,
    end: optionalString,
    stats: z.object(distribution).optional(),
  }),
  stats: z.object({ field: string, unit: optionalString, ...distribution }).optional(),
  total: number,
  next_cursor: optionalString,
  hint: optionalString,
  warnings: strings,
  omissions,
});
