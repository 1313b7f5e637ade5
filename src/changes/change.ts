import type { Fact } from '../facts/fact.ts';
import type { Pending } from '../facts/pending-record.ts';
import type { RecordSample, Variant } from '../scan/variants.ts';

/** What the digest knows of one node. */
export interface NodeLog {
  name: string;
  /** Nodes of one cluster or service share it. */
  cluster: string;
  /** Keys of its log streams. */
  streams: readonly string[];
  /** Times of its first and last record; undefined where its records have none. */
  startMs: number | undefined;
  endMs: number | undefined;
  /** How many records it wrote. */
  count: number;
  /** The first records of each template, by final template id. */
  records: ReadonlyMap<number, readonly Pending[]>;
  /** What its rates and numbers showed during the scan. */
  facts: readonly Fact[];
}

/** Logs known to be normal: a healthy run, or the minutes before the time that was asked for. */
export interface Reference {
  source: 'baseline' | 'earlier';
  /** How many records like those of some variants it holds. */
  countOf(variants: readonly Variant[]): number;
  /** Records of the analysed logs for each one of the reference. */
  scale: number;
}

/** What the cluster of a node was doing at a time. `shutdown`: a node has just been stopped for good. */
export type Phase = 'start-up' | 'maintenance' | 'shutdown' | 'running';

/** Everything that the digest is computed from. It holds no verdict. */
export interface DigestInput {
  nodes: readonly NodeLog[];
  variants: readonly Variant[];
  /** The id under which a template stands once similar ones are merged. */
  finalId(templateId: number): number;
  phaseOf(node: string, timeMs: number): Phase;
  /** Whether the catalogue knows a signal as a sign of failure. */
  isFailureSignal(signal: string): boolean;
  reference?: Reference | undefined;
}

/** How serious a record looks by itself. `suspect`: no warning by its level, but its words speak of a failure. */
export type RecordSeverity = 'fatal' | 'error' | 'exception' | 'warning' | 'suspect' | 'plain';

/** Why a listed error or warning is no news. */
export type Routine = 'start-up' | 'throughout' | 'planned' | 'siblings' | 'baseline' | 'earlier';

/** One difference from normal. */
export interface Change {
  change: 'new' | 'surge' | 'stopped' | 'value';
  /** One real record of it. */
  sample: RecordSample;
  startMs: number | undefined;
  endMs: number | undefined;
  /** The node that wrote `sample` first. */
  nodes: string[];
  count: number;
  severity: RecordSeverity;
  /** Final id of its template; undefined for requests, which span templates. */
  templateId: number | undefined;
  /** Equal for records that report the same error in different words; empty where there is none. */
  detail: string;
  /** What the catalogue knows its words to mean. */
  signals?: readonly string[];
  routine?: Routine | undefined;
  /** Whether only one node wrote it at start-up, although its siblings otherwise write the same. */
  isOutlier?: boolean;
  /** Whether the same lines were written at start-up too. */
  repeatsStartUp?: boolean;
  /** What moved, with units. */
  value?: { field: string; before: string; during: string; after?: string | undefined };
  note?: string | undefined;
}
