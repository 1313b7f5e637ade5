import { z } from 'zod';
import {
  number,
  omissions,
  optionalBoolean,
  optionalNumber,
  optionalString,
  rows,
  secondary,
  string,
  strings,
} from '../answer-fields.ts';
import { maxBytesParam, pathsParam, sinceParam, timezoneParam, untilParam } from '../schema.ts';

export const reconstructTraceInput = z.strictObject({
  paths: pathsParam.describe('Trace exports or logs: files, folders, globs'),
  trace_id: z.string().describe('Trace to show; omit for an overview').optional(),
  visualize: z
    .enum(['none', 'tree', 'timeline', 'sequence', 'space-time', 'html'])
    .default('none')
    .describe('Diagram to draw'),
  analyze_flow: z.boolean().default(false).describe('Count messages between services'),
  adjust_clock_skew: z.boolean().default(false).describe('Also show skew-corrected times'),
  parser: z.string().describe('Regex with groups host, clock, event for vector-clock logs').optional(),
  execution_delimiter: z.string().describe('Regex that separates executions').optional(),
  baseline_paths: z.array(z.string()).describe('Traces of a healthy period').optional(),
  since: sinceParam,
  until: untilParam,
  timezone: timezoneParam,
  output_path: z.string().describe('Write the diagram: .html or .svg').optional(),
  limit: z.int().min(1).max(200).default(10).describe('Maximum traces'),
  max_bytes: maxBytesParam,
});

const work = { service: string, operation: optionalString };
const outline = { trace_id: string, start: optionalString, duration_ms: number, services: strings };

const trace = z.object({
  ...outline,
  span_count: number,
  orphans: number,
  ...secondary({ start_us: optionalNumber, adjusted_skew: rows({ service: string, skew_ms: number }) }),
  spans: rows({
    span_id: string,
    parent_span_id: optionalString,
    ...work,
    kind: string,
    start: optionalString,
    duration_ms: number,
    self_ms: number,
    status: z.enum(['ok', 'error']),
    depth: number,
    ...secondary({ adjusted_start: optionalString, message: optionalString, links: strings }),
  }),
  critical_path: rows({ span_id: string, ...work, start_us: number, end_us: number }),
  bottlenecks: rows({ ...work, critical_ms: number, share: number, saves_ms: number }),
  anomalies: rows({
    type: string,
    severity: string,
    span_ids: strings,
    service: string,
    summary: string,
    evidence: optionalString,
  }),
});

const flows = z.object({
  messages: number,
  edges: rows({
    from: string,
    to: string,
    count: number,
    errors: number,
    p50_ms: optionalNumber,
    p95_ms: optionalNumber,
    p99_ms: optionalNumber,
  }),
  ...secondary({
    loops: rows({ services: strings, traces: number }),
    broadcast_storms: rows({ ...work, messages: number, trace_id: string }),
  }),
  unmatched_sends: number,
  unmatched_receives: number,
  duplicates: number,
  reordered: number,
});

const motif = z.object({ count: number, example: strings });
const hostEvents = rows({ host: optionalString, event: optionalString, count: number });

const execution = z.object({
  hosts: number,
  events: number,
  messages: number,
  concurrent_pairs: number,
  longest_chain: number,
  violations: rows({ type: string, events: strings, summary: string }),
  ...secondary({
    label: optionalString,
    by_host: rows({ host: optionalString, events: number }),
    gaps: strings,
    unreadable_clocks: optionalNumber,
    motifs: z.object({ request_response: motif, broadcast: motif, gather: motif }),
  }),
});

/** The fields of one execution, or `executions` where the input holds several. */
const causality = execution.partial().extend(
  secondary({
    executions: z.array(execution).optional(),
    differences: z
      .object({
        between: strings,
        hosts_only_in_first: strings,
        hosts_only_in_second: strings,
        events_only_in_first: hostEvents,
        events_only_in_second: hostEvents,
      })
      .optional(),
  }),
);

export const reconstructTraceOutput = z.object({
  root: string,
  summary: z.object({
    files: number,
    traces: number,
    spans: number,
    ...secondary({ formats: rows({ format: string, spans: number }) }),
  }),
  suspects: rows({ service: string, score: number, why: string }),
  traces: rows({
    ...outline,
    spans: number,
    errors: number,
    anomaly_score: number,
    root: z.object(work).optional(),
  }),
  trace: trace.nullable(),
  clock_skew: rows({
    caller: string,
    callee: string,
    calls: number,
    ...secondary({ min_ms: optionalNumber, max_ms: optionalNumber }),
    skew_ms: optionalNumber,
    ...secondary({ varies: optionalBoolean }),
  }),
  flows: flows.optional(),
  causality: causality.optional(),
  visualization: z.object({ format: string, text: optionalString, path: optionalString }).optional(),
  warnings: strings,
  omissions,
});
