/**
 * The schema of the answer of `reconstruct_trace`. The *critical path* is the chain of spans that a trace waited for,
 * and *flows* are the messages between services over all traces. `causality` describes logs with vector clocks, in
 * which an *execution* is one run of the system.
 */

import { z } from 'zod';
import {
  agentFields,
  freeForm,
  number,
  omissions,
  optionalBoolean,
  optionalNumber,
  optionalString,
  place,
  type RowOf,
  rows,
  secondary,
  string,
  strings,
  table,
  text,
  texts,
  word,
} from '#common/answer-fields';

type AnomalyType =
  | 'error-origin'
  | 'slow'
  | 'cut-short'
  | 'retry'
  | 'n-plus-1'
  | 'fan-out'
  | 'missing-span'
  | 'late-async'
  | 'clock-skew';
type ViolationType =
  'clock-backwards' | 'forgotten-merge' | 'duplicate-event' | 'unknown-host' | 'own-entry-missing';

const work = { service: string, operation: text };
const outline = { trace_id: string, start: optionalString, duration_ms: number, services: texts };
const attributes = freeForm.optional();

const trace = z.object({
  ...outline,
  span_count: number,
  orphans: number,
  ...secondary({
    /** The trace's start in microseconds, on the same scale as the times in `critical_path`. */
    start_us: optionalNumber,
    adjusted_skew: rows({ service: string, skew_ms: number }),
  }),
  spans: table({
    span_id: string,
    parent_span_id: optionalString,
    ...work,
    kind: string,
    start: optionalString,
    duration_ms: number,
    self_ms: number,
    status: z.enum(['ok', 'error']),
    depth: number,
    ...secondary({
      /** The corrected start, if the adjustment of clock skew moved the span. */
      adjusted_start: optionalString,
      message: optionalString,
      /** Linked spans other than the parent. Those of other traces have the form `trace:span`. */
      links: strings,
    }),
  }),
  ...secondary({
    span_details: rows({
      span_id: string,
      ...work,
      attributes,
      events: rows({
        name: text,
        /** From the start of the span. */
        offset_ms: optionalNumber,
        count: optionalNumber,
        attributes,
      }),
      resource: attributes,
    }),
    logs: rows({
      time: optionalString,
      service: optionalString,
      span_id: optionalString,
      error: optionalBoolean,
      message: optionalString,
      count: optionalNumber,
      ...place,
    }),
  }),
  critical_path: table({ span_id: string, ...work, start_us: number, end_us: number }),
  bottlenecks: table({
    ...work,
    critical_ms: number,
    /** The operation's share of the critical path, 0..1. */
    share: number,
    /**
     * How much sooner the trace would end if the operation took no time. Less than `critical_ms` if other work runs in
     * parallel.
     */
    saves_ms: number,
  }),
  anomalies: table({
    type: word<AnomalyType>(),
    severity: word<'high' | 'medium' | 'low'>(),
    span_ids: texts,
    service: string,
    summary: string,
    ...secondary({ evidence: text }),
  }),
});

const flows = z.object({
  /** The number of messages that a receiver recorded. */
  messages: number,
  edges: table({
    from: string,
    to: string,
    count: number,
    errors: number,
    ...secondary({
      /** Call latency or message transit time. Absent without timestamps. */
      p50_ms: optionalNumber,
      p95_ms: optionalNumber,
      p99_ms: optionalNumber,
      /** The part of `count` that the receiver did not record. */
      unanswered: optionalNumber,
    }),
  }),
  ...secondary({
    /** Services that call each other in a cycle within one trace. */
    loops: table({ services: texts, traces: number }),
    /** Single spans that send very many messages. */
    broadcast_storms: table({ ...work, messages: number, trace_id: string }),
    /** Sends without a receiving span, although the receiver has spans elsewhere. */
    unmatched_sends: number,
    unmatched_receives: number,
    /** Repeated deliveries of a message to the same consumer. */
    duplicates: number,
    reordered: number,
  }),
});

const motif = z.object({ count: number, example: strings });
const hostEvents = rows({ host: optionalString, event: optionalString, count: number });

const execution = z.object({
  hosts: number,
  events: number,
  messages: number,
  /** Pairs of events that happens-before does not order. */
  concurrent_pairs: number,
  /** The number of events in the longest happens-before chain. */
  longest_chain: number,
  violations: rows({ type: word<ViolationType>(), events: texts, summary: string }),
  ...secondary({
    label: optionalString,
    by_host: table({ host: optionalString, events: number }),
    /** Events that are missing from the log. */
    gaps: strings,
    unreadable_clocks: optionalNumber,
    motifs: z.object({
      /** A host sends to a peer and gets a reply, with no other message from it reaching the peer in between. */
      request_response: motif,
      /** A host sends to all peers, or to at least three, and receives nothing in between. */
      broadcast: motif,
      /** A host receives from all peers, or from at least three, and sends nothing in between. */
      gather: motif,
    }),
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
  ...agentFields,
  traces: rows({
    ...outline,
    spans: number,
    errors: number,
    anomaly_score: number,
    root: z.object(work).optional(),
  }),
  trace: trace.nullable(),
  /**
   * The offset of a callee's clock from its caller's, positive if the callee is ahead. A bound that the calls do not
   * prove is absent, and so is the estimate `skew_ms` if the clocks may agree.
   */
  clock_skew: rows({
    caller: string,
    callee: string,
    calls: number,
    ...secondary({ min_ms: optionalNumber, max_ms: optionalNumber }),
    skew_ms: optionalNumber,
    ...secondary({
      /** No constant offset fits all calls: a clock was stepped or is drifting. */
      varies: optionalBoolean,
      /** Set if no skew is significant: the number of measured pairs for which this row stands. */
      pairs: optionalNumber,
    }),
  }),
  flows: flows.optional(),
  causality: causality.optional(),
  visualization: z.object({ format: string, text: optionalString, path: optionalString }).optional(),
  warnings: strings,
  omissions,
});

/** The answer with `format: "text"`. */
export const reconstructTracePageOutput = z.object({ verdict: string, root: string, page: string });

/** Either answer, for `tools/list`, which takes one schema. */
export const reconstructTraceToolOutput = reconstructTraceOutput
  .partial({ summary: true, trace: true })
  .extend({ verdict: optionalString, page: optionalString });

export type TracePageAnswer = z.output<typeof reconstructTracePageOutput>;
/** The analysis of logs with vector clocks. */
export type CausalityAnswer =
  ExecutionAnswer | { executions: ExecutionAnswer[]; differences?: ExecutionDifferences };
export type TraceAnswer = Omit<z.output<typeof reconstructTraceOutput>, 'causality'> & {
  causality?: CausalityAnswer;
};
export type TraceRow = RowOf<TraceAnswer['traces']>;
export type ServiceSuspect = RowOf<TraceAnswer['suspects']>;
export type SkewRow = RowOf<TraceAnswer['clock_skew']>;
export type Visualization = NonNullable<TraceAnswer['visualization']>;
export type TraceDetail = z.output<typeof trace>;
export type SpanRow = RowOf<TraceDetail['spans']>;
export type SpanDetailsRow = RowOf<TraceDetail['span_details']>;
export type EventRow = RowOf<SpanDetailsRow['events']>;
export type LogRow = RowOf<TraceDetail['logs']>;
export type Bottleneck = RowOf<TraceDetail['bottlenecks']>;
export type TraceAnomaly = RowOf<TraceDetail['anomalies']>;
export type Flows = z.output<typeof flows>;
export type ServiceEdge = RowOf<Flows['edges']>;
export type ExecutionAnswer = z.output<typeof execution>;
export type ExecutionDifferences = NonNullable<z.output<typeof causality>['differences']>;
export type ClockViolation = RowOf<ExecutionAnswer['violations']>;
export type Motif = z.output<typeof motif>;
