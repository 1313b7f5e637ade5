import { type Category, SEVERITIES, type Severity } from '../catalog/patterns/categories.ts';
import type { Omission } from '../common/omission.ts';
import type { Level } from '../logs/event.ts';
import type { TimeRange } from '../logs/parse-time.ts';
import type { AgentProblem, AgentRow } from '../traces/agents/survey-agents.ts';
import type { AnalyzeArguments } from './arguments.ts';

/** Severities, highest first. */
export { SEVERITIES };

/** A line that supports a claim. `text` is a verbatim part of that line (secrets masked, control characters made visible). */
export interface Evidence {
  /** Relative to the root of the analysis. */
  readonly file: string;
  readonly line: number;
  /** ISO 8601 UTC, milliseconds; absent where the line carries no time. */
  readonly time?: string;
  readonly node: string;
  readonly text: string;
  /** The first line of its record, if it is a continuation line. */
  readonly record?: string;
  /** Why the line is quoted, if its text does not show that: `last line before the gap`. */
  readonly note?: string;
  /** The part of `text` to keep when it is shortened. Internal: removed from answers. */
  readonly words?: string;
}

/** A suggested follow-up call. */
export interface NextStep {
  readonly tool: string;
  readonly arguments: Readonly<Record<string, unknown>>;
  readonly why: string;
}

/** A fault, with the lines that support it. */
export interface Finding {
  readonly id: string;
  readonly pattern: string;
  readonly category: Category;
  readonly severity: Severity;
  /** From 0 to 1, calibrated: four in five findings at 0.8 are right. */
  readonly confidence: number;
  readonly title: string;
  readonly summary: string;
  readonly role: 'root-cause' | 'consequence' | 'background' | 'risk';
  /** It passed the bar for a root cause. Any other finding of that role is only a lead. */
  readonly confirmed?: true;
  readonly caused_by?: readonly string[];
  /** Where the fault is. */
  readonly culprits: readonly string[];
  /** All nodes that are affected. */
  readonly nodes: readonly string[];
  readonly start?: string;
  /** Null if it is ongoing at the end of the logs. */
  readonly end?: string | null;
  /** `end` is the last symptom, and no recovery was logged. Never set on minor findings. */
  readonly end_unconfirmed?: true;
  /** Each occurrence of a recurring fault. `start`, `end` and the evidence describe the first. */
  readonly occurrences?: readonly { readonly start: string; readonly end: string | null }[];
  readonly evidence: readonly Evidence[];
  readonly evidence_count: number;
  /** What to do, in order. Set for root causes and severe findings. */
  readonly recommendations?: readonly string[];
  /** For root causes: how to confirm the fix, then which side effects to watch for. */
  readonly verify?: readonly string[];
  readonly next_steps?: readonly NextStep[];
}

/** The shortened copy of a finding that an answer has. It belongs to the caller, who may edit it. */
export type ShownFinding = { -readonly [Key in keyof Finding]: Editable<Finding[Key]> };

type Editable<Value> = Value extends readonly (infer Item)[] ? Item[] : Value;

/** A next-best explanation, and what evidence would decide. */
interface RuledOut {
  pattern: string;
  culprits?: string[];
  /** `open`: nothing in the logs contradicts it. */
  status: 'ruled out' | 'open';
  why: string;
  would_tell: string;
}

export interface TimelineEntry {
  time: string;
  node: string;
  event: string;
  /** The id of the finding that it belongs to. */
  finding?: string;
  /** The source line. Absent for the start or end of a finding. */
  file?: string;
  line?: number;
}

/** A period in which a template was logged without a long gap. Times are exact to a second at best. */
export interface TemplateBurst {
  start: string;
  end: string;
  count: number;
}

export interface TemplateRow {
  template: string;
  count: number;
  /**
   * The first record. Without a confident root cause it includes `text`, the line with its variable parts, and
   * `error`, the error in its stack trace.
   */
  first: { file: string; line: number; text?: string; error?: string };
  /** The time of the first record. */
  start?: string;
  /** When it was logged. Set if there are several records and no confident root cause. */
  spells?: TemplateBurst[];
  nodes: string[];
}

/** A template whose frequency differs from the baseline's. */
export interface TemplateChange extends TemplateRow {
  /** The baseline's count, scaled to the length and load of this run. */
  expected: number;
  /** Log-likelihood ratio. One template in 1,000 exceeds 10.8 by chance. */
  g2: number;
  level?: string;
}

/** A duration in log lines that differs from the baseline's. */
export interface LatencyChange {
  template: string;
  field: string;
  p50_ms: number;
  p95_ms: number;
  baseline_p50_ms: number;
  baseline_p95_ms: number;
  /** The share of value pairs in which the duration is longer than in the baseline. */
  longer_share: number;
  /** Standard score of the rank-sum test; positive where it is longer here. */
  z: number;
  first: { file: string; line: number };
  nodes: string[];
}

/** The differences from a healthy run. New templates are in `templates.new_since_baseline`. */
export interface BaselineComparison {
  /** The folder that the baseline's files (those in `gone`) are relative to, or the id of its memory. */
  root: string;
  summary: string;
  /** Records in this run per record in the baseline. */
  scale: number;
  gone?: TemplateChange[];
  surging?: TemplateChange[];
  fading?: TemplateChange[];
  latencies?: LatencyChange[];
}

export interface NodeSummary {
  node: string;
  files: string[];
  lines: number;
  errors: number;
  warnings: number;
  start?: string;
  end?: string;
  /** How its log ends. `idle`: early, but it hardly wrote before either; `like its siblings`: early, with the same last line as others. */
  ending?: 'graceful shutdown' | 'abruptly' | 'mid-line' | 'with the others' | 'like its siblings' | 'idle';
  /** Set if the log ends abruptly or mid-line. */
  last_line?: { file: string; line: number; text: string };
  /** Its longest unusual gap, if there is no confident root cause. `others` counts the shorter ones. */
  silence?: {
    start: string;
    end: string;
    lines_expected: number;
    lines_in_next_second: number;
    others?: number;
  };
}

/** One difference from the system's own normal, or from the baseline. */
export interface ChangeRow {
  change: 'new' | 'surge' | 'stopped' | 'value';
  /** The first and last time. For `stopped`, when it stopped and when it resumed. */
  time?: string;
  last?: string;
  nodes: string[];
  /** The number of nodes, if `nodes` is truncated. */
  node_count?: number;
  count: number;
  level?: Level;
  file: string;
  line: number;
  /** A sample record without its header. For a stack trace, the message and the deepest cause. */
  text: string;
  /** The exception that wraps that cause. */
  exception?: string;
  /** The innermost application frame. */
  frame?: string;
  field?: string;
  before?: string;
  during?: string;
  after?: string;
  /** The attribute values that select the bad requests, each row narrowing the one before it. */
  only_where?: string[];
  /** For ids that deviate from their usual steps: the lines of one of them. */
  story?: string[];
  /** For a metric: some values that show its shape. */
  values?: number[];
  /** What it was compared with, or what happened to its node. */
  note?: string;
  /** The finding that quotes this line. */
  finding?: string;
  /** The id of its episode. */
  episode?: string;
}

/** A change, with what decides whether and how an answer shows it. */
export interface ChangeEntry {
  row: ChangeRow;
  /** Its text for a concise answer. */
  brief: string;
  /** Identify the lines of its record that a finding may quote. */
  places: string[];
  /** Its place in time order. */
  order: number;
  /** A more important change says the same. */
  isRedundant: boolean;
  isMinor: boolean;
  /** Its row has numbers and attributes that a quote of its line lacks. */
  isMeasured?: boolean;
}

/** Changes that belong together. */
export interface EpisodeRow {
  id: string;
  /** Absent without timestamps. `end` is null while it lasts. */
  start?: string;
  end?: string | null;
  nodes: string[];
  summary: string;
  /** The id of the finding that names it. */
  finding?: string;
  /** For bad requests: the entry points of their traces, with the effect there, and a typical trace. */
  reaches?: string[];
  trace_id?: string;
  /** The metrics of its services that moved with it, in time order. */
  metrics?: string[];
  /** The dependencies and metrics that were checked and stayed flat. */
  unchanged?: string[];
}

/** The requests that came into one service. */
export interface ServiceRow {
  service: string;
  requests: number;
  per_minute: number;
  failed: number;
  /** Refused without a failure of the service, as with HTTP 401 or 429. */
  rejected?: number;
  p50_ms?: number;
  p95_ms?: number;
  p99_ms?: number;
}

export interface EpisodeEntry {
  row: EpisodeRow;
  /** Its summary, if other parts of the answer quote its lines. */
  brief: string;
  isSerious: boolean;
}

/** One node's reports of one connection problem with one peer. */
export interface PeerReport {
  from: string;
  to: string;
  problem: 'refused' | 'connect timeout' | 'read timeout' | 'no route' | 'dns' | 'tls' | 'reset';
  count: number;
  time?: string;
  last?: string;
}

/** The result of `analyze_logs` before the size limit is applied. */
export interface Analysis {
  verdict: string;
  analysis_id: string;
  /** The folder that all `file`s are relative to. */
  root: string;
  summary: {
    files: number;
    lines: number;
    bytes: number;
    events: number;
    unparsed_lines: number;
    /** Read from the inputs that are not logs. `events` counts neither. */
    spans?: number;
    series?: number;
    start?: string;
    end?: string;
    formats: { format: string; files: number; lines: number }[];
    nodes: NodeSummary[];
  };
  readonly findings: readonly Finding[];
  /** These three have the most important first. */
  episodes: EpisodeEntry[];
  changes: ChangeEntry[];
  steady: string[];
  /** The steady rows of lines that a memory calls harmless. */
  expected?: string[];
  /** How many changes and steady errors there are. The lists may have fewer. */
  totals: { changes: number; steady: number };
  /** One line of every other template. Undefined if there are too many. */
  otherLines: string[] | undefined;
  /** The nodes that fell silent, paused, exited or restarted, those of the first episode first. */
  interrupted: string[];
  /** The ids of the findings that a short answer keeps even at the cost of changes. */
  incidents: string[];
  /** Why the result is partial. The verdict starts with it. */
  unread?: string;
  peers?: PeerReport[];
  /** The service that was asked about first. */
  services?: ServiceRow[];
  agents?: AgentRow[];
  agent_problems?: AgentProblem[];
  /** If no finding is serious: the call to make if users still saw a failure. */
  next_steps?: NextStep[];
  ruled_out?: RuledOut[];
  timeline?: TimelineEntry[];
  templates: {
    total: number;
    rare?: TemplateRow[];
    surging?: TemplateRow[];
    new_since_baseline?: TemplateRow[];
  };
  /** Set if `baseline_paths` were given. */
  baseline?: BaselineComparison;
  warnings?: string[];
  omissions?: Omission[];
}

/** The arguments of `analyze_logs` that decide its result, and the range that `since` and `until` stand for. */
export interface AnalyzeRequest
  extends Omit<AnalyzeArguments, 'text' | 'detail' | 'max_bytes' | 'report_path'>,
    TimeRange {
  /** Pasted text has a path too. */
  paths: string[];
  /** The context read on either side of `sinceMs` and `untilMs`. With 0, the logs are treated as ending there. */
  aroundMs?: number;
  /** The id to use in place of a new one, when an analysis is rebuilt. */
  analysisId?: string;
}

/** The answer of `analyze_logs`, within its size limit and with the verdict first. */
export interface AnalysisAnswer
  extends Omit<
    Analysis,
    | 'findings'
    | 'episodes'
    | 'changes'
    | 'steady'
    | 'expected'
    | 'totals'
    | 'otherLines'
    | 'interrupted'
    | 'incidents'
    | 'unread'
  > {
  /** The most relevant first. */
  episodes?: EpisodeRow[];
  /** The most frequent errors that occur all the time: `count level nodes (file:line): text`. */
  steady?: string[];
  findings: ShownFinding[];
  /** What differs from normal, in time order, whatever the findings say. */
  changes?: ChangeRow[];
  /** One line of every other template, if all of them fit: `file:line time (count) text`. */
  other_lines?: string[];
  /** Absolute path of the report that was written. */
  report?: string;
}
