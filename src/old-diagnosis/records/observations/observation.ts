import type { Signal } from '../../../catalog/patterns/names.ts';
import { partitionPoint } from '../../../common/binary-search.ts';
import { append } from '../../../common/collections.ts';
import { isProblem } from '../../../logs/event.ts';
import type { Node } from '../../../system/node.ts';
import type { SignalExcerpt } from '../stores/excerpt-log.ts';

/** A record that matches a signal, with its names resolved: who reports what about whom, and when. */
export interface Observation extends Readonly<SignalExcerpt> {
  /** Its place on the timeline. */
  readonly timeMs: number;
  /** Its place in its log. Later records have higher values, also in a file that is sorted newest first. */
  readonly position: number;
  /** The timestamp as written, if the node's clock is known to have been wrong. */
  readonly writtenMs?: number;
  /** The record has no timestamp. `timeMs` is that of the record before it and must not be reported. */
  readonly untimed: boolean;
  readonly tone: 'bad' | 'good' | 'neutral';

  /** The node logs this all the time. The timeline sets it from the steady lines among the changes. */
  readonly isSteady: boolean;
  /** The node that wrote it. */
  readonly observer: Node;
  /** The other nodes that it is about, in order of appearance. */
  readonly subjects: readonly Node[];
  /** All nodes that it names, including the observer. */
  readonly named: readonly Node[];
  /** The node that the phrase's `<peer>` capture resolves to. */
  readonly peer?: Node | undefined;
  /** Set if the record names no node and its subject was inferred from the context. */
  readonly inferredSubject?: Node | undefined;
  /** The client, if the record is about a request that the observer served. */
  readonly caller?: Node | undefined;
}

/** Time order. Line order decides between records with the same timestamp. */
export function byTime(a: Observation, b: Observation): number {
  return a.timeMs - b.timeMs || a.position - b.position;
}

/** Whether one record follows another. Line order decides between records of one file with the same timestamp. */
export function isAfter(one: Observation, other: Observation): boolean {
  if (one.timeMs !== other.timeMs) return one.timeMs > other.timeMs;
  return one.file === other.file && one.position > other.position;
}

/**
 * Whether an application logs below warning level that a process was killed. That is a worker or a task, often one that
 * it stopped.
 */
export function isAboutChildProcess(line: Observation): boolean {
  const { signal, level, program } = line;
  const isInfo = level !== undefined && !isProblem(level);
  return (signal === 'oom-killed' || signal === 'process-killed') && isInfo && !program;
}

/** A key for the record of an observation. All lines of a stack trace share it. */
export function recordOf({ file, timeMs, head, text }: Observation): string {
  return `${file} ${timeMs} ${head ?? text}`;
}

/** Selects observations. By default only those that are not steady. */
export interface ObservationFilter {
  readonly observer?: Node | undefined;
  readonly subject?: Node | undefined;
  readonly fromMs?: number | undefined;
  readonly toMs?: number | undefined;

  /** Include the steady ones. */
  readonly steady?: boolean;
}

type BySignal = Map<Signal, Observation[]>;

/** Observations in time order, searchable by signal, observer and time. */
export class ObservationIndex {
  /** Everything, including the steady ones. */
  readonly all: readonly Observation[];
  readonly #bySignal: BySignal = new Map();
  readonly #byObserver = new Map<Node, { all: Observation[]; bySignal: BySignal }>();

  /** @param observations in time order. */
  constructor(observations: readonly Observation[]) {
    this.all = observations;
    for (const observation of observations) {
      append(this.#bySignal, observation.signal, observation);
      let own = this.#byObserver.get(observation.observer);
      if (own === undefined) {
        own = { all: [], bySignal: new Map() };
        this.#byObserver.set(observation.observer, own);
      }
      own.all.push(observation);
      append(own.bySignal, observation.signal, observation);
    }
  }

  /** The observations of some signals, or of `any`, in time order. Both ends of the time range are included. */
  find(signals: readonly Signal[] | 'any', filter: ObservationFilter = {}): Observation[] {
    const found = this.#search(signals, filter, Infinity);
    return signals !== 'any' && signals.length > 1 && found.length > 1 ? found.sort(byTime) : found;
  }

  /** Whether `find` has any result. */
  has(signals: readonly Signal[] | 'any', filter: ObservationFilter = {}): boolean {
    return this.#search(signals, filter, 1).length > 0;
  }

  /** Up to `limit` matches, one signal after the other. */
  #search(signals: readonly Signal[] | 'any', filter: ObservationFilter, limit: number): Observation[] {
    const { observer, subject, fromMs = -Infinity, toMs = Infinity, steady } = filter;
    const scope = observer ? this.#byObserver.get(observer) : { all: this.all, bySignal: this.#bySignal };
    if (scope === undefined) return [];
    const lists = signals === 'any' ? [scope.all] : signals.map((id) => scope.bySignal.get(id));
    const found: Observation[] = [];
    for (const list of lists) {
      if (list === undefined) continue;
      for (let i = firstFrom(list, fromMs); i < list.length && found.length < limit; i++) {
        const one = list[i];
        if (one === undefined || one.timeMs > toMs) break;
        if (one.isSteady && !steady) continue;
        if (subject === undefined || one.subjects.includes(subject)) found.push(one);
      }
    }
    return found;
  }
}

/** The index of the first record at or after a time, in a list in time order. */
export function firstFrom(list: readonly { readonly timeMs: number }[], timeMs: number): number {
  return partitionPoint(list.length, (i) => (list[i]?.timeMs ?? 0) < timeMs);
}
