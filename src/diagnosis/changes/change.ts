import type { Signal } from '../../catalog/patterns/names.ts';
import type { Fact } from '../facts/fact.ts';
import type { KeptRecord } from '../facts/fields/values.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { RecordSample } from '../scan/record-sample.ts';
import type { Variant } from '../summary/summary.ts';

/** The digest's input for one node. */
export interface NodeLog {
  name: string;
  /** Nodes of one cluster or service share it. */
  cluster: string;
  /** Whether its records name its service. */
  isInstance?: boolean;
  /** Keys of its log streams. */
  streams: readonly string[];
  /** The times of its first and last record. Undefined if it has no timestamps. */
  startMs: number | undefined;
  endMs: number | undefined;
  /** When its start-up ended. */
  startupEndMs?: number | undefined;
  /** How many records it wrote. */
  count: number;
  /** The first records of each template, by final template id. */
  records: ReadonlyMap<number, readonly KeptRecord[]>;
  /** The facts that the scan derived from its rates and numbers. */
  facts: readonly Fact[];
}

/** Logs known to be normal: a healthy run, or the minutes before the requested time range. */
export interface Reference {
  source: 'baseline' | 'earlier';
  /** The number of its records that correspond to these variants. */
  countOf(variants: readonly Variant[]): number;
  /** The number of analyzed records per reference record. */
  scale: number;
}

/** What a node's cluster was doing at a time. `shutdown`: a node has just been stopped permanently. */
export type Phase = 'start-up' | 'maintenance' | 'shutdown' | 'running';

/** Everything that the digest is computed from. It contains no diagnosis. */
export interface DigestInput {
  nodes: readonly NodeLog[];
  scan: LogScan;
  /** A template's ID after similar templates are merged. */
  finalId(templateId: number): number;
  phaseOf(node: string, timeMs: number): Phase;
  /** Whether the catalog marks a signal as a sign of failure. */
  isFailureSignal(signal: Signal): boolean;
  reference?: Reference | undefined;
}

/** The severity of a record in isolation. `suspect`: below warning level, but its text mentions a failure. */
export type RecordSeverity = 'fatal' | 'error' | 'exception' | 'warning' | 'suspect' | 'plain';

/** Why a listed error or warning is expected. */
export type Routine = 'start-up' | 'throughout' | 'planned' | 'siblings' | 'baseline' | 'earlier';

/** One difference from normal. */
export interface Change {
  change: 'new' | 'surge' | 'stopped' | 'value';
  /** One of its records. */
  sample: RecordSample;
  startMs: number | undefined;
  endMs: number | undefined;
  /** The first entry is the node that wrote `sample`. */
  nodes: string[];
  count: number;
  severity: RecordSeverity;
  /** Final id of its template; undefined for requests, which span templates. */
  templateId: number | undefined;
  /** Equal for records that report the same error with different messages. Empty if there is no error. */
  detail: string;
  /** The signals that it matches. */
  signals?: readonly Signal[];
  routine?: Routine | undefined;
  /** Only one node logged it at startup, although its peers otherwise log the same. */
  isOutlier?: boolean;
  /** One of the rare errors that keep appearing in these logs, while another error bursts. */
  isStray?: boolean;
  /** The same lines were also logged at startup. */
  repeatsStartUp?: boolean;
  /** The value that changed, with units. */
  value?: { field: string; before: string; during: string; after?: string | undefined };
  /** The times and numbers in which that change was found, if it was found in the kept records. */
  points?: [timeMs: number, value: number][];
  /** How it relates to the baseline: only here, only there, or a duration with another median. */
  versusBaseline?: 'new' | 'gone' | 'median';
}
