import type { Catalog } from '../../catalog/patterns/catalog.ts';
import { groupBy, memoizeWeakly } from '../../common/collections.ts';
import type { Excerpt } from '../facts/excerpt.ts';
import type { Fact } from '../facts/fact.ts';
import type { Node } from '../topology/node.ts';
import type { Coordination } from './coordination/coordination.ts';
import type { Observation } from './observation.ts';

/** Everything that the logs of one system show, with names resolved to nodes and all times on one clock. */
export interface ClusterEvidence {
  readonly catalog: Catalog;
  /** The nodes that have a log. */
  readonly nodes: readonly Node[];
  /** The same, and the nodes that are only mentioned. */
  readonly knownNodes: readonly Node[];
  readonly startMs: number;
  readonly endMs: number;
  /** The logs were filtered to warnings and errors. */
  readonly onlyErrors: boolean;
  readonly emptyLogs: readonly EmptyLog[];
  /** In time order. */
  readonly observations: readonly Observation[];
  readonly facts: readonly NodeFact[];
  /** The nodes that log the requests which they serve. */
  readonly serving: ReadonlySet<Node>;
  /** The direct callees of each node according to request logs. */
  readonly callGraph: ReadonlyMap<Node, readonly Node[]>;
  /** What the wording of the records says about claims, replicas and progress. Computed on first use. */
  coordination(): Coordination;
  /** Only nodes whose records have timestamps. */
  readonly activity: ReadonlyMap<Node, NodeActivity>;
  /** Clocks with a constant offset. The times of their nodes are already corrected. */
  readonly wrongClocks: readonly WrongClock[];
  templateText(id: number): string;
}

/** When a node wrote records. Times are exact to one histogram bin. */
export interface NodeActivity {
  readonly firstMs: number;
  readonly lastMs: number;
  /** When the start-up at the beginning of its log ends. */
  readonly startupEndMs: number;
  /** From when its log is complete: the start of all logs, or `firstMs` if it was rotated. */
  readonly keptFromMs: number;
  /** Its log was truncated to its last lines, so its first line is no sign of a start. */
  readonly isTailed?: boolean;
  /** The number of records between two times. */
  count(fromMs: number, toMs: number): number;
  /** The same for warnings and errors. */
  problems(fromMs: number, toMs: number): number;
  /** The time of the last record at or before a time. */
  lastBefore(ms: number): number | undefined;
  /** The same, or the start of all logs if there is none. */
  silentSince(ms: number): number;
  /** The time of the first record after a time. */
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

/** A structural fact with the node whose log shows it. */
export type NodeFact = Fact & { node: Node };

/** The facts of one kind. */
export type FactOf<K extends Fact['kind']> = Extract<Fact, { kind: K }> & { node: Node };

/** Detectors select facts once for each candidate, and a large cluster has thousands of both. */
const factsByKind = memoizeWeakly((facts: readonly NodeFact[]) => groupBy(facts, ({ kind }) => kind));

/** Selects the facts of one kind. */
export function factsOf<K extends Fact['kind']>(
  { facts }: Pick<ClusterEvidence, 'facts'>,
  kind: K,
): FactOf<K>[] {
  return (factsByKind(facts).get(kind) ?? []).filter((fact): fact is FactOf<K> => fact.kind === kind);
}

/** An excerpt, an observation or a row of an answer. */
interface Placed extends Pick<Excerpt, 'file' | 'line'> {
  timeMs?: number | undefined;
  writtenMs?: number | undefined;
  untimed?: boolean | undefined;
  time?: string | undefined;
}

/** Identifies a line, which can match several signals. The time tells apart the records of a batch that share it. */
export function placeOf({ file, line, timeMs, writtenMs, untimed, time }: Placed): string {
  const ms = untimed ? Number.NaN : (writtenMs ?? timeMs ?? Date.parse(time ?? ''));
  return `${file}:${line} ${Math.round(ms)}`;
}

/** The distinct places of some lines. */
export function placesOf(lines: readonly Placed[]): Set<string> {
  return new Set(lines.map(placeOf));
}
