/** The answer of `analyze_logs`. */

import { z } from 'zod';
import { CATEGORIES, SEVERITIES } from '../../catalog/patterns/categories.ts';
import {
  agentFields,
  list,
  nextSteps,
  number,
  omissions,
  optionalBoolean,
  optionalNumber,
  optionalString,
  place,
  type RowOf,
  recalledMemories,
  rows,
  secondary,
  string,
  strings,
  table,
  text,
  texts,
  word,
} from '../../common/answer-fields.ts';
import type { Level } from '../../logs/event.ts';
import { baselineComparison, templateFields } from '../changes/baseline/comparison-schema.ts';
import { OUTCOMES } from '../verification/sign.ts';

/** A line that supports a claim. `text` is a verbatim part of that line (secrets masked, control characters made visible). */
const evidence = z.object({
  ...place,
  /** ISO 8601 UTC, milliseconds; absent where the line carries no time. */
  time: optionalString,
  node: text,
  text,
  ...secondary({
    /** The first line of its record, if it is a continuation line. */
    record: optionalString,
    /** Why the line is quoted, if its text does not show that: `last line before the gap`. */
    note: optionalString,
  }),
});

/** A fault, with the lines that support it. */
const finding = z.object({
  id: string,
  pattern: string,
  category: z.enum(CATEGORIES),
  severity: z.enum(SEVERITIES),
  /** From 0 to 1, calibrated: four in five findings at 0.8 are right. */
  confidence: number,
  title: string,
  summary: text,
  role: z.enum(['root-cause', 'consequence', 'background', 'risk']),
  caused_by: strings,
  /** Where the fault is. `nodes` are all that are affected. */
  culprits: texts,
  nodes: texts,
  start: optionalString,
  end: string.nullable().describe('null: ongoing').optional(),
  ...secondary({
    /** It passed the bar for a root cause. Any other finding of that role is only a lead. */
    confirmed: optionalBoolean,
    /** `end` is the last symptom, and no recovery was logged. Never set on minor findings. */
    end_unconfirmed: optionalBoolean,
    /** Each occurrence of a recurring fault. `start`, `end` and the evidence describe the first. */
    occurrences: rows({ start: string, end: string.nullable() }),
  }),
  evidence: list(evidence),
  evidence_count: number,
  /** What to do, in order. Set for root causes and severe findings. */
  recommendations: strings,
  /** For root causes: how to confirm the fix, then which side effects to watch for. */
  verify: strings,
  next_steps: nextSteps,
});

/** Differences from the system's own normal, or from the baseline, in time order, whatever the findings say. */
const changes = rows({
  change: z.enum(['new', 'surge', 'stopped', 'value']),
  /** The first and last time. For `stopped`, when it stopped and when it resumed. */
  time: optionalString,
  last: optionalString,
  nodes: texts,
  count: number,
  /** All such lines of these nodes in the input, if they are more than `count`. */
  total: optionalNumber,
  level: word<Level>().optional(),
  ...place,
  /** A sample record without its header. For a stack trace, the message and the deepest cause. */
  text,
  field: optionalString,
  before: optionalString,
  during: optionalString,
  after: optionalString,
  episode: optionalString,
  /** The attribute values that select the bad requests, each row narrowing the one before it. */
  only_where: strings,
  ...secondary({
    /** For a metric: some values that show its shape. */
    values: z.array(number).optional(),
    /** For ids that deviate from their usual steps: the lines of one of them. */
    story: strings,
    /** The number of nodes, if `nodes` is truncated. */
    node_count: optionalNumber,
    /** The exception that wraps the cause in `text`. */
    exception: optionalString,
    /** The innermost application frame. */
    frame: optionalString,
    /** What it was compared with, or what happened to its node. */
    note: optionalString,
    /** The finding that quotes this line. */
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
  /** The numbers of spans, metric series, objects and dumps read. `events` counts none of them. */
  ...secondary({
    spans: optionalNumber,
    series: optionalNumber,
    objects: optionalNumber,
    dumps: optionalNumber,
  }),
  ...period,
  formats: table({ format: string, files: number, lines: number }),
  nodes: table({
    node: string,
    files: texts,
    lines: number,
    errors: number,
    warnings: number,
    ...period,
    ...secondary({
      /** How its log ends. `idle`: early, but it hardly wrote before either; `like its siblings`: early, with the same last line as others. */
      ending: word<
        'graceful shutdown' | 'abruptly' | 'mid-line' | 'with the others' | 'like its siblings' | 'idle'
      >().optional(),
      /** Set if the log ends abruptly or mid-line. */
      last_line: z.object({ ...place, text }).optional(),
      /** Its longest unusual gap, if there is no confident root cause. `others` counts the shorter ones. */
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

const templateRows = rows(templateFields);

const comparisons = rows({ what: string, before: string, after: string });

export const analyzeLogsOutput = z.object({
  verdict: string,
  analysis_id: string,
  root: string.describe('Base folder of all file names'),
  /** With `before_paths`: the signs of the earlier incident, then what else is better, and what is worse. */
  verification: z.object({ outcome: z.enum(OUTCOMES), rows: comparisons, worse: comparisons }).optional(),
  /** The components at fault, the likeliest first. `suffering` are those that only fail because of one. */
  suspects: rows({ component: string, why: texts, ...place, suffering: strings }),
  /** What is not in its desired state, the deepest first. */
  objects: rows({ object: string, problem: string, ...place }),
  /** The counts of the objects in which no problem was found. */
  objects_fine: optionalString,
  /** What the last rollout changed in a broken workload, and other recent changes of objects. */
  rollouts: rows({ object: string, time: optionalString, change: string, ...place }),
  /** The threads, goroutines or sessions of each process that has a dump, counted by state. */
  dumps: rows({ component: string, summary: string, ...place }),
  /** The groups of them that wait with equal stacks, the blocked and the largest first. */
  waits: rows({ component: string, summary: string, ...place }),
  /** Changes that belong together, the most relevant first. They have no times without timestamps; `end` is null while one lasts. */
  episodes: rows({
    id: string,
    start: optionalString,
    end: string.nullable().optional(),
    nodes: texts,
    summary: string,
    finding: optionalString,
    ...secondary({
      /** For bad requests: the entry points of their traces, with the effect there, and a typical trace. */
      reaches: strings,
      trace_id: optionalString,
      /** The metrics of its services that moved with it, in time order. */
      metrics: strings,
      /** The dependencies and metrics that were checked and stayed flat. */
      unchanged: strings,
    }),
  }),
  /** The requests that came into each service, the one that was asked about first. */
  services: rows({
    service: string,
    ...secondary({
      requests: number,
      per_minute: number,
      failed: number,
      /** Refused without a failure of the service, as with HTTP 401 or 429. */
      rejected: optionalNumber,
      p50_ms: optionalNumber,
      p95_ms: optionalNumber,
      p99_ms: optionalNumber,
    }),
  }),
  ...agentFields,
  findings: list(finding),
  changes,
  /** The most frequent errors that occur all the time: `count level nodes (file:line): text`. */
  steady: strings,
  /** One line of every other template, if all of them fit: `file:line time (count) text`. */
  other_lines: strings,
  /** The next-best explanations, and what evidence would decide. `open`: nothing in the logs contradicts it. */
  ruled_out: rows({
    pattern: string,
    culprits: strings,
    status: word<'ruled out' | 'open'>(),
    why: string,
    would_tell: string,
  }),
  /** Each node's reports of one connection problem with one peer. */
  peers: rows({
    from: string,
    to: string,
    problem: word<'refused' | 'connect timeout' | 'read timeout' | 'no route' | 'dns' | 'tls' | 'reset'>(),
    count: number,
    time: optionalString,
    last: optionalString,
  }),
  timeline: rows({
    time: string,
    node: text,
    event: text,
    finding: optionalString,
    /** The source line. Absent for the start or end of a finding. */
    ...secondary({ file: optionalString, line: optionalNumber }),
  }),
  summary,
  templates: z.object({
    total: number,
    rare: templateRows,
    surging: templateRows,
    new_since_baseline: rows({
      ...templateFields,
      ...secondary({ expected: optionalNumber, g2: optionalNumber, level: optionalString }),
    }),
  }),
  baseline: baselineComparison.optional(),
  /** If no finding is serious: the call to make if users still saw a failure. */
  next_steps: nextSteps,
  memories: recalledMemories,
  /** Absolute path of the report that was written. */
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
  .partial({ summary: true, templates: true, findings: true })
  .extend({ page: optionalString });

/** An analysis that is fitted into its size limit, with the verdict first. */
export type AnalysisAnswer = z.output<typeof analyzeLogsOutput>;
export type ShownFinding = z.output<typeof finding>;
export type ChangeRow = RowOf<AnalysisAnswer['changes']>;
export type EpisodeRow = RowOf<AnalysisAnswer['episodes']>;
export type ServiceRow = RowOf<AnalysisAnswer['services']>;
export type PeerReport = RowOf<AnalysisAnswer['peers']>;
export type TimelineEntry = RowOf<AnalysisAnswer['timeline']>;
export type NodeSummary = RowOf<AnalysisAnswer['summary']['nodes']>;
export type TemplateRow = RowOf<AnalysisAnswer['templates']['rare']>;
export type TemplateBurst = RowOf<TemplateRow['spells']>;
export type Alternative = RowOf<AnalysisAnswer['ruled_out']>;

export type { BaselineComparison } from '../changes/baseline/comparison-schema.ts';
