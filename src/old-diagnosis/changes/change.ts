import type { Signal } from '../../catalog/patterns/names.ts';
import type { Period } from '../../common/interval.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';
import type { KnownNormal } from '../../logs/templates/fingerprint.ts';
import type { Anomaly } from '../../metrics/detect/anomalies.ts';
import type { BadRequests } from '../../requests/bad-requests.ts';
import type { Operation } from '../../requests/request.ts';
import type { Problem } from '../../requests/series.ts';
import type { Selector } from '../../requests/split.ts';
import type { TrafficShift } from '../../requests/traffic.ts';
import type { LogScan } from '../records/pass/log-scan.ts';
import type { TemplateStats } from '../records/pass/template-stats.ts';
import type { RecordSample } from '../records/stores/record-sample.ts';
import type { Deviation } from '../work/ids/deviations.ts';

/** What the search for changes knows about one node. */
export interface NodeLog {
  name: string;
  /** Its declared service, or else its cluster. Nodes that share it are tested together. */
  cluster: string;
  /** The service that its records name, or else its cluster. */
  service: string;
  /** Keys of its log streams. */
  streams: readonly string[];
  /** The times of its first and last record. Undefined if it has no timestamps. */
  startMs: number | undefined;
  endMs: number | undefined;
  startupEndMs: number | undefined;
  /** When the last of the nodes that started with it was ready. */
  formedMs: number | undefined;
  /** The start-up of each later process that did not fail. */
  restarts: readonly Period[];
  /** How many records it wrote. */
  count: number;
  /** Its templates by final id. Each is a list, since similar ones were merged. */
  templates: ReadonlyMap<number, readonly TemplateStats[]>;
}

/** The logs in which changes are sought. It contains no diagnosis. */
export interface ChangeInput {
  nodes: readonly NodeLog[];
  scan: Pick<LogScan, 'summary' | 'sampleFrom' | 'sampleBefore' | 'recordOf' | 'kindOf'>;
  /** The time of all logs. */
  span: Period;
  /** The quiet time that separates two incidents. */
  gapMs: number;
  /** A template's ID after similar templates are merged. */
  finalId(templateId: number): number;
  /** Whether the catalog marks a signal as a sign of failure. */
  isFailureSignal(signal: Signal): boolean;
}

/** The severity of a record in isolation. `suspect`: below warning level, but its text mentions a failure. */
export type RecordSeverity = 'fatal' | 'error' | 'exception' | 'warning' | 'suspect' | 'plain';

/**
 * Why lines are listed although they passed no test. `rare`: too few to test. `stray`: rare, in logs where such lines
 * keep appearing. `startup`: only in their own node's start-up. `steady`: they occur all the time, and are no change.
 */
export type Untested = 'rare' | 'stray' | 'startup' | 'steady';

/** What happened to a whole node. `paused`: its log has a gap. `silent`: its log ends early. */
export type NodeEvent = 'silent' | 'paused' | 'exited' | 'restarted' | 'shutdown';

/** The traces of some bad requests that came in through one operation. */
export interface Reach {
  readonly operation: Operation;
  readonly count: number;
  /** How many of them failed there too, or were slow there. */
  readonly suffered: number;
  /** Their median duration, and the usual one. */
  readonly tookMs: number;
  readonly usualMs: number;
}

/** Requests that are bad in the same way, at the place where that arose. */
export interface RequestGroup {
  readonly problem: Problem;
  /** Set if their share passed the test. */
  readonly fault: BadRequests | undefined;
  /** The most frequent first. */
  readonly operations: readonly Operation[];
  readonly traces: ReadonlySet<string>;
  /** The id of a typical trace. */
  readonly example: string | undefined;
  readonly reaches: readonly Reach[];
  /** The services above them that they made fail or wait. */
  readonly callers: readonly string[];
  /** What most of them called. */
  readonly callee: string | undefined;

  /** The median time that they spent themselves, and the usual one if it is far less. */
  readonly tookMs: number;
  readonly usualMs: number | undefined;
  /** The instances that have them, and how many served their operations meanwhile. */
  readonly instances: readonly string[];
  readonly allInstances: number;
  /** The host of them all, if others served their operations too. */
  readonly host: string | undefined;
}

/** One difference from normal. */
export interface Change {
  change: 'new' | 'surge' | 'stopped' | 'value';
  /** One of its records: the first, or the last before it stopped. */
  sample: RecordSample;
  startMs: number | undefined;
  endMs: number | undefined;
  /** The first entry is the node that wrote `sample`. */
  nodes: string[];
  /** Its records from `startMs` to `endMs`. For a line that stopped, those before. */
  count: number;
  /** All such records of its nodes in the input, if they are more than `count`. */
  whole?: Bucket;
  /** Equal for the kinds of line that differ only in a URL, a number or the name of a task. */
  family?: string;
  /** How many of those kinds it counts. */
  spellings?: number;
  /** Peers that its records name and `sample` does not. They come from a sample, so there may be more. */
  otherPeers?: readonly string[];
  severity: RecordSeverity;
  /** Final id of its template; undefined for requests and whole nodes, which span templates. */
  templateId: number | undefined;
  /** Equal for records that report the same error with different messages. Empty if there is no error. */
  detail: string;
  /** The signals that it matches. */
  signals?: readonly Signal[];
  hasFailureSignal?: boolean;
  untested?: Untested | undefined;
  event?: NodeEvent;
  /** It lasts to the end of the logs. */
  isOngoing?: boolean;
  /** Only one node logged it at startup, although its peers otherwise log the same. */
  isOutlier?: boolean;
  /** The same lines were logged before, at startup or in an earlier period. */
  isRepeat?: boolean;
  /** For steady lines: their count over that of the most frequent ordinary line, which stands for the work done. */
  share?: number;
  /** The value that changed, with units. */
  value?: { field: string; before: string; during: string; after?: string | undefined };
  /** The times and numbers in which that change was found. */
  points?: () => [timeMs: number, value: number][];
  /** How it relates to the baseline: only here, only there, in both, or a duration with another median. */
  versusBaseline?: 'new' | 'gone' | 'same' | 'median';
  /** The memory that calls it harmless. */
  expectedBy?: KnownNormal;
  /** The service of its first node. */
  service?: string | undefined;
  /** The attribute values that select its requests or records. */
  selectors?: readonly Selector[];
  /** `requests`, `traffic` or `metric` is set if the change is not about the lines of a log. */
  requests?: RequestGroup;
  traffic?: TrafficShift;
  metric?: { anomaly: Anomaly; values: readonly number[] };
  /** Set if it is about ids that deviate from their usual steps. */
  ids?: Deviation;
  /** For request lines: the fault that they show, and their time. */
  requestLines?: { fault: BadRequests | undefined; span: Period };
  /** What is not exact, because one request stands for several. With its count, its shares are not either. */
  estimated?: 'count' | 'shares' | undefined;
  /** It is a new version in the spans. */
  isDeployment?: boolean;
  /** It is listed because it was logged in the traces of an episode. */
  isInTraces?: boolean;
}

/** Compares changes by time. Untimed ones come first, in file order. */
export function inTimeOrder(a: Change, b: Change): number {
  return (
    (a.startMs ?? 0) - (b.startMs ?? 0) ||
    a.sample.file.localeCompare(b.sample.file) ||
    a.sample.line - b.sample.line
  );
}

/** Most serious first. */
const SEVERITY_ORDER: readonly RecordSeverity[] = [
  'fatal',
  'error',
  'exception',
  'warning',
  'suspect',
  'plain',
];

export function isAtLeast(severity: RecordSeverity, minimum: RecordSeverity): boolean {
  return SEVERITY_ORDER.indexOf(severity) <= SEVERITY_ORDER.indexOf(minimum);
}

/** Whether a change consists of errors or exceptions. */
export function isError({ change, severity }: Change): boolean {
  return change !== 'stopped' && isAtLeast(severity, 'exception');
}

/** Whether it consists of errors or warnings. Without a level, only its words can show that. */
export function isComplaint({ change, severity, sample }: Change): boolean {
  return change !== 'stopped' && isAtLeast(severity, sample.level === undefined ? 'suspect' : 'warning');
}

/** Whether it consists of errors that passed the test. */
export function isErrorBurst(change: Change): boolean {
  return isError(change) && change.untested === undefined;
}

/** The fewest errors that make an outage. Retries absorb fewer. */
export const OUTAGE_ERRORS = 20;
