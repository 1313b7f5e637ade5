import type { Fact } from '../facts/fact.ts';
import type { Lapse, TimedExcerpt } from '../facts/lapses-in.ts';
import type { UsualRequest } from '../facts/requests/request-track.ts';
import type { TaskLedger } from '../facts/tasks/task-ledger.ts';
import type { Node, NodeDirectory } from '../nodes/node-directory.ts';
import type { Catalogue } from '../patterns/catalogue.ts';
import type { SignalExcerpt } from '../scan/excerpt-log.ts';

/** An excerpt whose names are resolved: who says what of whom, when. */
export interface Observation extends SignalExcerpt {
  /** Its place on the time line. */
  timeMs: number;
  /** Its place in its log, in lines: greater for what was written later, also in a file that stands newest first. */
  position: number;
  /** The time that the record bears, where its clock is known to have been wrong. */
  writtenMs?: number;
  /** The record bears no time: its place is where its log stood then, and is not to be told as a time. */
  untimed: boolean;
  tone: 'bad' | 'good' | 'neutral';
  observer: Node;
  /** Other nodes that the record names, in order. */
  subjects: Node[];
  /** All nodes that the record names, the stream included, in order. */
  named: Node[];
  /** Its subject, where the record names nobody and only its circumstances point to one. */
  inferredSubject?: Node;
  /** Who asked, where the record is of a request that its stream served. */
  caller?: Node;
  /** The server that is meant where the record names a fellow who is only heard through it, if the logs know it. */
  heardThrough?: Node | 'unknown';
}

/** When a node wrote records. */
export interface NodeActivity {
  firstMs: number;
  lastMs: number;
  /** From when on what it wrote is at hand: the beginning of all logs, or `firstMs` where its log was rotated. */
  keptFromMs: number;
  /** Its log was cut to its last lines: it surely wrote more before `keptFromMs`, and its first line is nothing special. */
  isTailed?: boolean;
  /** Records between two times, milliseconds since the epoch. */
  count(fromMs: number, toMs: number): number;
  /** Time of the last record at or before a time, to the precision of the histogram. */
  lastBefore(ms: number): number | undefined;
  /** The same, or the beginning of all logs: what a quiet node wrote last may be older than these. */
  silentSince(ms: number): number;
  /** Time of the first record after a time, likewise. */
  firstAfter(ms: number): number | undefined;
}

/** Two records of two nodes that may be of one event. */
export interface SharedMoment {
  one: Observation;
  other: Observation;
  /** What the clock of the other showed less that of the one, if they are. */
  apartMs: number;
}

/** A clock that differs from those of the others by the same amount all the time. */
export interface WrongClock {
  node: Node;
  aheadMs: number;
  /** The events that show it; its own records are the `other` ones. */
  moments: SharedMoment[];
}

/** A file without a byte, and whose log it would be by its name. */
export interface EmptyLog {
  file: string;
  owner: string;
}

/** What one node routinely writes of another, in records of one kind that tell of no trouble. */
export interface Exchange {
  observer: Node;
  subject: Node;
  templateId: number;
  /** In order of time. */
  records: readonly TimedExcerpt[];
  lapses: readonly Lapse[];
}

/** A structural fact with the node it is about. */
export type NodeFact = Fact & { node: Node };

/** All that the logs say, on one time line: what diagnosis reasons over. */
export interface Case {
  catalogue: Catalogue;
  directory: NodeDirectory;
  /** Nodes that speak. */
  nodes: readonly Node[];
  startMs: number;
  endMs: number;
  /** Whether the logs hold nothing but warnings and errors: what else was written was left out. */
  onlyTrouble?: boolean;
  /** Logs that were handed over empty. */
  emptyLogs?: readonly EmptyLog[];
  /** In order of time; without what is always there. */
  observations: readonly Observation[];
  /** What belongs to the calm of this system: bad signals that a node states all the time at an even rate. */
  steady: () => Observation[];
  /** Records that no phrase knows, by what their single words or their level hint at, with the nodes that they name. */
  unworded?: () => Observation[];
  /** The routine between nodes, whatever its words; none is known of long logs. */
  exchanges?: () => Exchange[];
  facts: readonly NodeFact[];
  /** The usual request of each node that logs how long its requests take. */
  usualRequests?: ReadonlyMap<Node, UsualRequest | undefined>;
  /** The nodes that log requests which they serve. */
  serving?: ReadonlySet<Node>;
  /** Whom each node calls directly, as far as logs of requests tell; in the order of its calls. */
  callGraph?: ReadonlyMap<Node, readonly Node[]>;
  /** Who had which task when; streams bear the names of their nodes. */
  tasks?: TaskLedger;
  activity: ReadonlyMap<Node, NodeActivity>;
  /** Clocks that differed from the others all the time; the times of their nodes have been put right. */
  wrongClocks?: readonly WrongClock[];
  /** Text of a template. */
  templateText: (id: number) => string;
}

/** Orders records as they were written; of two that a coarse clock gives one time, the place in their log tells. */
export function byTime(a: Observation, b: Observation): number {
  return a.timeMs - b.timeMs || a.position - b.position;
}

/** A case with more observations, all in order of time. */
export function caseWith(input: Case, more: readonly Observation[]): Case {
  if (more.length === 0) return input;
  const observations = [...input.observations, ...more];
  return { ...input, observations: observations.sort(byTime) };
}

/** Whether what a node wrote up to a time was rotated away or not fetched: its silence then is none. */
export function isKeptOnlyAfter({ activity, startMs }: Case, node: Node, timeMs: number): boolean {
  return (activity.get(node)?.keptFromMs ?? startMs) > Math.max(startMs, timeMs);
}

/** Whether a node's log was cut to its last lines, and those of a time are not among them. */
export function isTailedAfter({ activity }: Pick<Case, 'activity'>, node: Node, timeMs: number): boolean {
  const own = activity.get(node);
  return own?.isTailed === true && own.keptFromMs > timeMs;
}

/** Whether a record is what Kubernetes or Docker says of a node, not what that says itself. */
export function isReported({ observer, stream }: Observation): boolean {
  return observer.statusStreams?.includes(stream) === true;
}

/** Where a record stands: one record may state several things. */
export function placeOf({ file, line }: Pick<Observation, 'file' | 'line'>): string {
  return `${file}:${line}`;
}

/** A time in a file: records that were written at once share it. */
export function momentOf({ file, timeMs }: { file: string; timeMs?: number | undefined }): string {
  return `${file}:${timeMs}`;
}

/** A record by its first line, which all its lines share. */
export function recordOf({ file, timeMs, head, text }: Observation): string {
  return `${file} ${timeMs} ${head ?? text}`;
}

/** Whether a line has no time of its own: it may have been taken for a further line of the record before. */
export function isTimeless({ untimed, head }: Observation): boolean {
  return untimed || head !== undefined;
}

/** The places of the records that observations were made of, each once. */
export function placesOf(observations: readonly Observation[]): Set<string> {
  return new Set(observations.map(placeOf));
}

/** Observations of any of the given signals, optionally by one observer and within a time; in order of time. */
export function observationsOf(
  input: Pick<Case, 'observations'>,
  signals: readonly string[],
  where: { observer?: Node; fromMs?: number; toMs?: number } = {},
): Observation[] {
  const { observer, fromMs = Number.NEGATIVE_INFINITY, toMs = Number.POSITIVE_INFINITY } = where;
  const index = indexOf(observer === undefined ? input.observations : observationsBy(input, observer));
  const found: Observation[] = [];
  let lists = 0;
  for (const signal of signals) {
    const list = index.get(signal);
    if (!list) continue;
    const before = found.length;
    for (let i = firstFrom(list, fromMs); i < list.length; i++) {
      const seen = list[i];
      if (!seen || seen.timeMs > toMs) break;
      found.push(seen);
    }
    if (found.length > before) lists++;
  }
  return lists > 1 ? found.sort(byTime) : found;
}

const byObserver = new WeakMap<readonly Observation[], Map<Node, Observation[]>>();

/** What one node states, in order of time. */
export function observationsBy(input: Pick<Case, 'observations'>, observer: Node): readonly Observation[] {
  let index = byObserver.get(input.observations);
  if (!index) {
    index = new Map();
    for (const seen of input.observations) {
      const list = index.get(seen.observer);
      if (list) list.push(seen);
      else index.set(seen.observer, [seen]);
    }
    byObserver.set(input.observations, index);
  }
  return index.get(observer) ?? [];
}

const bySubject = new WeakMap<readonly Observation[], Map<Node, Observation[]>>();

/** What others state of one node, in order of time. */
export function observationsAbout(input: Pick<Case, 'observations'>, subject: Node): readonly Observation[] {
  let index = bySubject.get(input.observations);
  if (!index) {
    index = new Map();
    for (const seen of input.observations) {
      for (const node of seen.subjects) {
        const list = index.get(node);
        if (list) list.push(seen);
        else index.set(node, [seen]);
      }
    }
    bySubject.set(input.observations, index);
  }
  return index.get(subject) ?? [];
}

const indexes = new WeakMap<readonly Observation[], Map<string, Observation[]>>();

/** Observations by signal, each list in order of time. */
function indexOf(observations: readonly Observation[]): Map<string, Observation[]> {
  const known = indexes.get(observations);
  if (known) return known;
  const index = new Map<string, Observation[]>();
  for (const seen of observations) {
    const list = index.get(seen.signal);
    if (list) list.push(seen);
    else index.set(seen.signal, [seen]);
  }
  indexes.set(observations, index);
  return index;
}

/** Index of the first observation at or after a time. */
function firstFrom(list: readonly Observation[], timeMs: number): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((list[middle]?.timeMs ?? 0) < timeMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Facts of one kind. */
export function factsOf<K extends Fact['kind']>(
  input: Pick<Case, 'facts'>,
  kind: K,
): (Extract<Fact, { kind: K }> & { node: Node })[] {
  return input.facts.filter(
    (fact): fact is Extract<Fact, { kind: K }> & { node: Node } => fact.kind === kind,
  );
}

/** Whether one record comes after another; of two that a coarse clock gives one time, the place in their log tells. */
export function isAfter(seen: Observation, other: Observation): boolean {
  if (seen.timeMs !== other.timeMs) return seen.timeMs > other.timeMs;
  return seen.file === other.file && seen.position > other.position;
}
