import { z } from 'zod';
import { CATEGORIES } from '../../../catalog/patterns/categories.ts';
import { SEVERITIES } from '../../../diagnosis/types.ts';
import {
  dateOrderParam,
  logSinceParam,
  maxBytesParam,
  pathsParam,
  timezoneParam,
  untilParam,
} from '../schema.ts';
import {
  call,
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
} from './answer-fields.ts';
import { recalledMemories } from './memory-answers.ts';

export const analyzeLogsInput = z.strictObject({
  paths: pathsParam.optional(),
  text: z.string().describe('Pasted log lines, instead of paths').optional(),
  check: z
    .array(z.enum([...CATEGORIES, 'all']))
    .describe('Categories to list; default all')
    .optional(),
  since: logSinceParam,
  until: untilParam,
  nodes: z.array(z.string()).describe('List only findings about these nodes').optional(),
  baseline_paths: z.array(z.string()).describe('Logs of a healthy run to compare with').optional(),
  timezone: timezoneParam,
  date_order: dateOrderParam,
  max_findings: z.int().min(1).max(200).default(10).describe('Maximum findings'),
  detail: z.enum(['concise', 'full']).default('concise').describe('full adds evidence and minor findings'),
  report_path: z.string().describe('Also write a report: .md or .html').optional(),
  max_bytes: maxBytesParam,
});

const nextSteps = rows({ ...call, why: string });

const findings = rows({
  id: string,
  pattern: string,
  category: z.enum(CATEGORIES),
  severity: z.enum(SEVERITIES),
  confidence: number,
  title: string,
  summary: optionalString,
  role: z.enum(['root-cause', 'consequence', 'background']),
  caused_by: strings,
  culprits: strings,
  nodes: strings,
  start: optionalString,
  end: string.nullable().describe('null: ongoing').optional(),
  ...secondary({
    end_unconfirmed: optionalBoolean,
    occurrences: rows({ start: string, end: string.nullable() }),
  }),
  evidence: rows({
    ...place,
    time: optionalString,
    node: optionalString,
    text: optionalString,
    ...secondary({ record: optionalString, note: optionalString }),
  }),
  evidence_count: number,
  recommendations: strings,
  verify: strings,
  next_steps: nextSteps,
});

const changes = rows({
  change: z.enum(['new', 'surge', 'stopped', 'value']),
  time: optionalString,
  last: optionalString,
  nodes: strings,
  count: number,
  level: optionalString,
  ...place,
  text: optionalString,
  field: optionalString,
  before: optionalString,
  during: optionalString,
  after: optionalString,
  ...secondary({
    node_count: optionalNumber,
    exception: optionalString,
    frame: optionalString,
    note: optionalString,
    finding: optionalString,
  }),
});

const period = { start: optionalString, end: optionalString };

const summary = z.object({
  files: number,
  lines: number,
  bytes: number,
  events: number,
  unparsed_lines: number,
  ...period,
  formats: rows({ format: string, files: number, lines: number }),
  nodes: rows({
    node: string,
    files: strings,
    lines: number,
    errors: number,
    warnings: number,
    ...period,
    ...secondary({
      ending: optionalString,
      last_line: z.object({ ...place, text: optionalString }).optional(),
      silence: z
        .object({
          start: string,
          end: string,
          lines_expected: number,
          lines_in_next_second: number,
          others: optionalNumber,
        })
        .optional(),
    }),
  }),
});

const template = {
  template: optionalString,
  count: number,
  ...secondary({
    first: z.object({ ...place, text: optionalString, error: optionalString }),
    start: optionalString,
    spells: rows({ start: string, end: string, count: number }),
    nodes: strings,
  }),
};
const templateRows = rows(template);
const changedTemplates = rows({ ...template, expected: number, g2: number, level: optionalString });

const baseline = z.object({
  root: string,
  summary: string,
  scale: number,
  ...secondary({
    gone: changedTemplates,
    surging: changedTemplates,
    fading: changedTemplates,
    latencies: rows({
      template: optionalString,
      field: optionalString,
      p50_ms: number,
      p95_ms: number,
      baseline_p50_ms: number,
      baseline_p95_ms: number,
      longer_share: number,
      z: number,
      first: z.object(place),
      nodes: strings,
    }),
  }),
});

export const analyzeLogsOutput = z.object({
  verdict: string,
  analysis_id: string,
  root: string.describe('Base folder of all file names'),
  findings,
  changes,
  other_lines: strings,
  ruled_out: rows({ pattern: string, culprits: strings, status: string, why: string, would_tell: string }),
  peers: rows({
    from: string,
    to: string,
    problem: string,
    count: number,
    time: optionalString,
    last: optionalString,
  }),
  timeline: rows({
    time: string,
    node: optionalString,
    event: optionalString,
    finding: optionalString,
    ...secondary({ file: optionalString, line: optionalNumber }),
  }),
  summary,
  templates: z.object({
    total: number,
    rare: templateRows,
    surging: templateRows,
    new_since_baseline: rows({
      ...template,
      ...secondary({ expected: optionalNumber, g2: optionalNumber, level: optionalString }),
    }),
  }),
  baseline: baseline.optional(),
  next_steps: nextSteps,
  memories: recalledMemories,
  report: optionalString,
  warnings: strings,
  omissions,
});
