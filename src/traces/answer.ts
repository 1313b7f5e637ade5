import type { Omission } from '../common/omission.ts';
import type { AgentProblem, AgentRow } from './agents/survey-agents.ts';
import type { Anomaly } from './anomalies.ts';
import type { CausalityAnswer } from './causality/answer.ts';
import type { SkewRow } from './clock-skew.ts';
import type { Bottleneck } from './critical-path.ts';
import type { Flows } from './flows.ts';
import type { Suspect } from './trace-suspects.ts';

/** One row of the overview. */
export interface TraceRow {
  trace_id: string;
  start?: string;
  duration_ms: number;
  spans: number;
  services: string[];
  errors: number;
  /** 0..1. */
  anomaly_score: number;
  root: { service: string; operation: string };
}

export interface SpanRow {
  span_id: string;
  parent_span_id?: string;
  service: string;
  operation: string;
  kind: string;
  start?: string;
  /** The corrected start, if clock skew adjustment moved the span. */
  adjusted_start?: string;
  duration_ms: number;
  self_ms: number;
  status: 'ok' | 'error';
  message?: string;
  /** Linked spans other than the parent. Those of other traces have the form `trace:span`. */
  links?: string[];
  depth: number;
}

export interface PathRow {
  span_id: string;
  service: string;
  operation: string;
  start_us: number;
  end_us: number;
}

export interface EventRow {
  name: string;
  /** From the start of the span. NaN if it has no timestamp. */
  offset_ms: number;
  count?: number;
  attributes: Record<string, string>;
}

export interface SpanDetails {
  span_id: string;
  service: string;
  operation: string;
  attributes: Record<string, string>;
  events: EventRow[];
  resource: Record<string, string>;
}

export interface LogRow {
  time?: string;
  service: string;
  span_id?: string;
  error?: boolean;
  message: string;
  count?: number;
  file: string;
  line: number;
}

export interface TraceDetail {
  trace_id: string;
  start?: string;
  /** The same moment on the scale of `critical_path`. */
  start_us?: number;
  duration_ms: number;
  span_count: number;
  services: string[];
  orphans: number;
  adjusted_skew?: { service: string; skew_ms: number }[];
  spans: SpanRow[];
  span_details?: SpanDetails[];
  logs?: LogRow[];
  critical_path: PathRow[];
  bottlenecks: Bottleneck[];
  anomalies: Anomaly[];
}

export interface Visualization {
  format: string;
  text?: string;
  /** Absolute path of the file that was written. */
  path?: string;
}

/** The answer of `reconstruct_trace`. */
export interface TraceAnswer {
  root: string;
  summary: { files: number; traces: number; spans: number; formats: { format: string; spans: number }[] };
  suspects?: Suspect[];
  agents?: AgentRow[];
  agent_problems?: AgentProblem[];
  traces?: TraceRow[];
  trace: TraceDetail | null;
  clock_skew?: SkewRow[];
  flows?: Flows;
  causality?: CausalityAnswer;
  visualization?: Visualization;
  warnings?: string[];
  omissions?: Omission[];
}
