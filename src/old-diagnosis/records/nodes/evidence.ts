import type { Catalog } from '../../../catalog/patterns/catalog.ts';
import type { Period } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import type { Excerpt } from '../../read/excerpt.ts';
import type { OfNode } from '../../read/fact.ts';
import type { TimeBackwardsFact, TimeForwardsFact } from '../../summary/file-clock.ts';
import type { Observation } from '../observations/observation.ts';
import type { RepeatedErrorFact } from '../pass/repeated-errors.ts';
import type { StreamStats } from '../pass/stream-stats.ts';
import type { RequestLine } from '../requests/request-line.ts';
import type { WrittenFault } from '../requests/written-faults.ts';

/** Everything that the logs of one system show, with names resolved to nodes and all times on one clock. */
export interface ClusterEvidence extends Period {
  readonly catalog: Catalog;
  /** The nodes that have a log. */
  readonly nodes: readonly Node[];
  /** The nodes that have a log, and those that are only mentioned. */
  readonly knownNodes: readonly Node[];
  /** The logs were filtered to warnings and errors. */
  readonly onlyErrors: boolean;
  readonly emptyLogs: readonly EmptyLog[];
  /** In time order. */
  readonly observations: readonly Observation[];
  readonly facts: readonly OfNode<RecordFact>[];
  /** What each node's service wrote itself, without status reports and other programs on its machine. */
  readonly logs: ReadonlyMap<Node, StreamStats>;
  /** The lines in which each node logs the requests that it serves. Nodes without any have no entry. */
  readonly serving: ReadonlyMap<Node, readonly RequestLine[]>;
  readonly requestFaults: readonly WrittenFault[];
  /** The direct callees of each node according to request logs. */
  readonly callGraph: ReadonlyMap<Node, readonly Node[]>;

  /** When each node wrote records. Nodes without timestamps have no entry. */
  readonly activity: ReadonlyMap<Node, NodeActivity>;
  /** Clocks with a constant offset. The times of their nodes are already corrected. */
  readonly wrongClocks: readonly WrongClock[];
  templateText(id: number): string;
}

export type RecordFact = TimeBackwardsFact | TimeForwardsFact | RepeatedErrorFact;

/** When a node wrote records. */
export interface NodeActivity {
  readonly firstMs: number;
  readonly lastMs: number;
  /** Set if only the last lines of its log were collected: the time from which it is complete. */
  readonly tailedFromMs: number | undefined;
  /** The number of records between two times. */
  count(fromMs: number, toMs: number): number;
  /** The number of warnings and errors between two times. */
  problems(fromMs: number, toMs: number): number;
  /** The time of the last record at or before a time. */
  lastBefore(ms: number): number | undefined;

  /** The time of the first record at or after a time. */
  firstAfter(ms: number): number | undefined;
}

/** A clock that differs from the others by a constant amount. */
export interface WrongClock {
  readonly node: Node;
  readonly aheadMs: number;
  /** The events that show it; `other` is the record of this node. */
  readonly moments: readonly SharedMoment[];
}

/** Records of two nodes that may describe the same event. */
export interface SharedMoment {
  readonly one: Observation;
  readonly other: Observation;
  /** The time of `other` minus the time of `one`. */
  readonly apartMs: number;
}

/** An empty file, and the node that it belongs to by its name. */
export interface EmptyLog {
  readonly file: string;
  readonly owner: string;
}

/** An excerpt, an observation or a row of an answer. */
interface Placed extends Pick<Excerpt, 'file' | 'line'> {
  timeMs?: number | undefined;
  writtenMs?: number | undefined;
  untimed?: boolean | undefined;
  time?: string | undefined;
}

/** A key for a record from its file, line and time. The time tells apart the records of a batch that share a line. */
export function placeOf({ file, line, timeMs, writtenMs, untimed, time }: Placed): string {
  const ms = untimed ? Number.NaN : (writtenMs ?? timeMs ?? Date.parse(time ?? ''));
  return `${file}:${line} ${Math.round(ms)}`;
}

/** The distinct places of some lines. */
export function placesOf(lines: readonly Placed[]): Set<string> {
  return new Set(lines.map(placeOf));
}
