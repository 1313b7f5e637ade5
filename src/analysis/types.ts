import type { Routine } from '../changes/change.ts';
import type { Level } from '../logs/event.ts';
import type { DateOrder } from '../logs/times/numeric-date.ts';
import { type Category, SEVERITIES, type Severity } from '../patterns/categories.ts';

/** How grave a finding is, gravest first. */
export { SEVERITIES, type Severity };

/** A line that supports a claim. `text` is a verbatim part of that line (secrets masked, control characters made visible). */
export interface Evidence {
  /** Relative to the root of the analysis. */
  file: string;
  line: number;
  /** ISO 8601 UTC, milliseconds; absent where the line carries no time. */
  time?: string;
  node: string;
  text: string;
  /** The first line of the record that the line belongs to, where it is not itself the first. */
  record?: string;
  /** Why the line is quoted, where its words do not tell: `last before its silence`. */
  note?: string;
  /** What a shorter quotation must keep of `text`; no answer holds this member. */
  words?: string;
}

/** The next call worth making. */
export interface NextStep {
  tool: string;
  arguments: Record<string, unknown>;
  why: string;
}

/** One thing that happened to the system, with the lines that prove it. */
export interface Finding {
  id: string;
  pattern: string;
  category: Category;
  severity: Severity;
  /** 0..1: of the findings at 0.8, four in five are right. */
  confidence: number;
  title: string;
  summary: string;
  role: 'root-cause' | 'consequence' | 'background';
  caused_by?: string[];
  /** Where the fault is. */
  culprits: string[];
  /** All nodes that are affected. */
  nodes: string[];
  start?: string;
  /** Null while it lasts at the end of the logs. */
  end?: string | null;
  /** `end` is only when it was last told of: nothing says that it was mended. Minor findings do not tell. */
  end_unconfirmed?: true;
  /** Each time of a fault that repeats; `start`, `end` and the evidence are of the first. */
  occurrences?: { start: string; end: string | null }[];
  evidence: Evidence[];
  evidence_count: number;
  /** What to do, in this order; for root causes and for what is grave. */
  recommendations?: string[];
  /** For root causes: how to see that it is mended, and what may have been left behind or broken. */
  verify?: string[];
  next_steps?: NextStep[];
}

/** A next-best explanation, and what evidence would decide. */
export interface RuledOut {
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
  /** Id of the finding it belongs to. */
  finding?: string;
  /** The line that tells of it, where it is no beginning or end of a finding. */
  file?: string;
  line?: number;
}

/** A time in which a kind of line was written without a long pause, to the second or coarser. */
export interface Spell {
  start: string;
  end: string;
  count: number;
}

export interface TemplateRow {
  template: string;
  count: number;
  /** Where no cause is sure: `text`, the line with the names and numbers that the template leaves out; `error`, that of its stack trace. */
  first: { file: string; line: number; text?: string; error?: string };
  /** Time of the first. */
  start?: string;
  /** When it was written, where no cause is sure and there are several. */
  spells?: Spell[];
  nodes: string[];
}

/** A kind of line whose frequency differs from the baseline's. */
export interface TemplateChange extends TemplateRow {
  /** What the baseline would have had in so long and so busy a run. */
  expected: number;
  /** Log-likelihood ratio; chance alone exceeds 10.8 in one kind of 1,000. */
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
  /** Share of pairs in which it is longer here than in the baseline. */
  longer_share: number;
  /** Standard score of the rank-sum test; positive where it is longer here. */
  z: number;
  first: { file: string; line: number };
  nodes: string[];
}

/** What differs from a healthy run, beside `templates.new_since_baseline`. */
export interface BaselineComparison {
  /** The folder that files of the baseline (those of `gone`) are relative to. */
  root: string;
  summary: string;
  /** Records of this run for each one of the baseline. */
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
  /** Where it ends abruptly or mid-line. */
  last_line?: { file: string; line: number; text: string };
  /** Its longest unusual silence, where no cause is sure; `others`: how many more there were. */
  silence?: {
    start: string;
    end: string;
    lines_expected: number;
    lines_in_next_second: number;
    others?: number;
  };
}

/** What was left out of an answer and how to see it. */
export interface Omission {
  what: string;
  count?: number;
  see?: { tool: string; arguments: Record<string, unknown> };
}

/** One difference from the system's own normal, or from the baseline. */
export interface ChangeRow {
  change: 'new' | 'surge' | 'stopped' | 'value';
  /** First and last time; of `stopped`, when it stopped and when it resumed. */
  time?: string;
  last?: string;
  nodes: string[];
  /** How many nodes there are, where `nodes` names only the first. */
  node_count?: number;
  count: number;
  level?: Level;
  file: string;
  line: number;
  /** One real record without its header; of a stack trace the message and the deepest cause. */
  text: string;
  /** The exception that wraps that cause. */
  exception?: string;
  /** The innermost application frame. */
  frame?: string;
  field?: string;
  before?: string;
  during?: string;
  after?: string;
  /** What it was compared with, or why it may be no news. */
  note?: string;
  /** The finding that quotes this line. */
  finding?: string;
}

/** A change with what decides whether an answer shows it and a verdict names it. */
export interface DigestEntry {
  row: ChangeRow;
  /** Its line, short enough for a verdict. */
  brief: string;
  /** Its place in time order. */
  order: number;
  /** An error or an exception. */
  isError: boolean;
  /** That, or a warning. */
  isProblem: boolean;
  /** Why it is no news, where it is listed only for how it looks. */
  routine: Routine | undefined;
}

/** The digest before it is cut to size. */
export interface DigestRows {
  /** Most important first. */
  changes: DigestEntry[];
  /** How many changes there are. */
  total: number;
  /** One line of every other template; undefined where there are too many. */
  otherLines: string[] | undefined;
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

/** The result of `analyze_logs` before it is cut to size. */
export interface Analysis {
  analysis_id: string;
  /** The folder that all `file`s are relative to. */
  root: string;
  summary: {
    files: number;
    lines: number;
    bytes: number;
    events: number;
    unparsed_lines: number;
    start?: string;
    end?: string;
    formats: { format: string; files: number; lines: number }[];
    nodes: NodeSummary[];
  };
  findings: Finding[];
  digest?: DigestRows;
  /** New errors that no known pattern explains, the most important first; the verdict names them. */
  unexplained?: DigestEntry[];
  /** The first root cause, where `check` or `nodes` keep it off the list. */
  outside?: Finding;
  /** Why a part of the input was not read; the verdict says so first. */
  unread?: string;
  peers?: PeerReport[];
  /** Where nothing grave was found: the call to make if users saw a failure all the same. */
  next_steps?: NextStep[];
  ruled_out?: RuledOut[];
  timeline?: TimelineEntry[];
  templates: {
    total: number;
    rare?: TemplateRow[];
    surging?: TemplateRow[];
    new_since_baseline?: TemplateRow[];
  };
  /** Where `baseline_paths` were given. */
  baseline?: BaselineComparison;
  warnings?: string[];
  omissions?: Omission[];
}

/** What a caller asks of `analyze_logs`; paths are already resolved against the allowed folders. */
export interface AnalyzeRequest {
  paths: string[];
  check?: Category[];
  sinceMs?: number;
  untilMs?: number;
  /** How much is read on either side of these two to judge what is between; with 0 it is as if the logs were cut there. */
  aroundMs?: number;
  nodes?: string[];
  baselinePaths?: string[];
  /** IANA name for logs that carry no zone; default UTC. */
  timezone?: string;
  /** How dates such as `03/11/2026` are read; by default each file's evidence decides. */
  dateOrder?: DateOrder;
  maxFindings: number;
  detail: 'concise' | 'full';
  /** Size limit of the answer as JSON, bytes. */
  maxBytes: number;
}

/** What surrounds a run of a use case: where relative paths start, what may be read, how to stop it and tell progress. */
export interface RunContext {
  /** Folder that relative paths are resolved against. */
  baseFolder: string;
  /** Whether a real path may be read; absent on the command line, which reads whatever its user may read. */
  mayRead?: (realPath: string) => boolean;
  signal?: AbortSignal;
  /** Called at most some times a second while a long run goes on. */
  onProgress?: (doneBytes: number, totalBytes: number) => void;
  /** `performance.now()` value past which the run stops and answers with what it has. */
  deadlineMs?: number;
}

/** The answer of `analyze_logs` as it leaves: cut to size, the verdict first. */
export interface AnalysisAnswer extends Omit<Analysis, 'digest' | 'unexplained' | 'outside' | 'unread'> {
  verdict: string;
  /** What differs from normal, in time order, whatever the findings say. */
  changes?: ChangeRow[];
  /** One line of every other template, where the whole input fits into the answer: `file:line time (count) text`. */
  other_lines?: string[];
  /** Absolute path of the report that was written. */
  report?: string;
}
