/**
 * The schema of the answer of `analyze_logs`. The answer is either fields (data) or a page (the same
 * diagnosis as plain text). A complaint is a log line that is a warning or worse, and a finding is a problem
 * that fits a failure pattern.
 */

import { z } from 'zod';
import { CATEGORIES, SEVERITIES } from '#catalog/patterns/categories';
import {
  list,
  number,
  omissions,
  optionalBoolean,
  optionalNumber,
  optionalString,
  place,
  type RowOf,
  recalledMemories,
  rows,
  string,
  strings,
  text,
  texts,
} from '#common/answer-fields';
import { OUTCOMES } from '#experiments/verdicts/outcome';

const period = { start: optionalString, end: optionalString };
const comparisons = rows({ what: string, before: string, after: string });

const finding = z.object({
  id: string,
  pattern: string,
  category: z.enum(CATEGORIES),
  severity: z.enum(SEVERITIES),
  /** 0.9 if two independent sources agree, 0.6 for one, 0.3 for a lead. */
  confidence: number,
  /** The verdict calls it the root cause. Any other finding of that role is only a lead. */
  confirmed: optionalBoolean,
  title: string,
  summary: text,
  role: z.enum(['root-cause', 'consequence', 'background', 'risk']),
  caused_by: strings,
  /** Where the problem is. `nodes` are all that are affected. */
  culprits: texts,
  nodes: texts,
  start: optionalString,
  end: string.nullable().describe('null: lasts to the end').optional(),
  /** `text` is a verbatim part of the line, masked. */
  evidence: list(z.object({ ...place, time: optionalString, node: text, text })),
  evidence_count: number,
  recommendations: strings,
});

export const analyzeLogsOutput = z.object({
  verdict: string,
  analysis_id: optionalString,
  root: string.describe('Base folder of all file names'),

  /** With `before_paths`: the signs of that run's incident in both runs, and what is new or more frequent. */
  verification: z
    .object({
      outcome: z.enum(OUTCOMES),
      rows: comparisons,
      worse: comparisons,
    })
    .optional(),
  /**
   * The components at fault, the likeliest first. `suffering` are those that only fail because of that
   * component.
   */
  suspects: rows({
    component: string,
    why: texts,
    file: optionalString,
    line: optionalNumber,
    suffering: strings,
  }),
  /** The cluster objects that are not in their desired state, causes before their effects. */
  objects: rows({ object: string, problem: string, ...place }),
  /** The other rows of the page's facts. `topic` is the title of their section. */
  facts: rows({ topic: string, text: string, file: optionalString, line: optionalNumber }),
  /** Complaints that begin together, the most relevant first. `end` is null if they last until the end of the logs. */
  episodes: rows({
    id: string,
    start: optionalString,
    end: string.nullable().optional(),
    nodes: texts,
    summary: string,
    finding: optionalString,
  }),
  findings: list(finding),
  /** The next-best explanations, and what would decide. `open`: nothing in the input contradicts it. */
  ruled_out: rows({
    pattern: string,
    culprits: strings,
    status: z.enum(['ruled out', 'open']),
    why: string,
    would_tell: string,
  }),
  /** What differs from the system's own normal or from the baseline, in time order. */
  changes: rows({
    change: z.enum(['new', 'surge', 'stopped', 'value']),
    /** The first and last time. For `stopped`, the last record before the pause and the first after it. */
    time: optionalString,
    last: optionalString,
    nodes: texts,
    count: number,
    /** All records of the kind, if they are more than `count`. */
    total: optionalNumber,
    level: optionalString,
    ...place,
    text,
    /** For `value`: the number's label and its medians. */
    field: optionalString,
    before: optionalString,
    during: optionalString,
    after: optionalString,
    episode: optionalString,
  }),
  /** The complaints that are background, as rows of the page. */
  steady: strings,
  peers: rows({
    from: string,
    to: string,
    problem: string,
    count: number,
    time: optionalString,
    last: optionalString,
  }),
  timeline: rows({ time: string, node: text, event: text, ...place }),
  summary: z.object({
    files: number,
    lines: number,
    bytes: number,
    events: number,
    unparsed_lines: number,
    spans: optionalNumber,
    series: optionalNumber,
    objects: optionalNumber,
    dumps: optionalNumber,
    ...period,
    formats: rows({ format: string, files: number, lines: number }),
    nodes: rows({ node: string, files: texts, lines: number, errors: number, warnings: number, ...period }),
  }),
  memories: recalledMemories,
  /** The absolute path of the report that was written. */
  report: optionalString,
  warnings: strings,
  omissions,
});

/** The answer with `format: "text"`. */
export const analyzeLogsPageOutput = analyzeLogsOutput
  .pick({ verdict: true, analysis_id: true, root: true })
  .extend({ page: string });

/** Either answer, for `tools/list`, which takes one schema. */
export const analyzeLogsToolOutput = analyzeLogsOutput
  .partial({ summary: true, findings: true })
  .extend({ page: optionalString });

export type DiagnosisAnswer = z.output<typeof analyzeLogsOutput>;
export type FindingRow = z.output<typeof finding>;
export type RuledOutRow = RowOf<DiagnosisAnswer['ruled_out']>;
export type ChangeRow = RowOf<DiagnosisAnswer['changes']>;
export type Summary = NonNullable<DiagnosisAnswer['summary']>;
