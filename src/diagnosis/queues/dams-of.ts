import type { LatencyShiftFact, QueueFact } from '../../facts/fact.ts';
import { isWaitName } from '../../facts/field-role.ts';
import type { Pace } from '../../facts/flows/queue.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf } from '../case.ts';
import { distinct, overlap } from '../hypothesis.ts';

/** A place in a pipeline where messages pile up: the queues that grew there at one time, with the nodes that they are about. */
export interface Dam {
  /** Of the receiver that it is told by. */
  queue: QueueFact;
  senders: Node[];
  /** The instances that did less; in a flood all of them. */
  receivers: Node[];
  paces: Pace[];
  /** Whether other services that get the same messages fell behind as well, and nothing tells that one of them held them up. */
  isShared: boolean;
  /** All that get these messages, first or later. */
  behind: Node[];
}

/** Receivers fall behind at one time where they do so within this. */
const TOGETHER_MS = 3_000;
/** An instance that gets less than this share of its usual work done does less. */
const LESS = 0.8;

/** The queues that grew; those of several receivers that come at one time are one. */
export function damsOf(input: Case): Dam[] {
  const groups: QueueFact[][] = [];
  for (const queue of factsOf(input, 'queue')) {
    const group = groups.find(([other]) => other && areOne(other, queue));
    if (group) group.push(queue);
    else groups.push([queue]);
  }
  return groups.flatMap((group) => damOf(input, group) ?? []);
}

function areOne(one: QueueFact, other: QueueFact): boolean {
  const isNear = (key: 'startMs' | 'endMs'): boolean => Math.abs(one[key] - other[key]) <= TOGETHER_MS;
  return isNear('startMs') && (one.senders[0] === other.senders[0] || isNear('endMs'));
}

function damOf(input: Case, group: readonly QueueFact[]): Dam | undefined {
  const named = (names: readonly string[]): Node[] => input.nodes.filter(({ name }) => names.includes(name));
  const slow = group.filter((queue) => slowdownAt(input, queue) !== undefined);
  const troubled = group.filter((queue) => isTroubled(input, queue));
  const held = [slow, troubled].find(({ length }) => length > 0) ?? group;
  const [queue] = held;
  if (queue === undefined) return undefined;
  const all = held.flatMap(({ paces }) => paces);
  const less = all.filter(({ done, expected }) => done < expected * LESS);
  const paces = queue.isFlood || less.length === 0 ? all : less;
  return {
    queue,
    senders: named(queue.senders),
    receivers: named(paces.map(({ stream }) => stream)),
    paces,
    isShared: held.length > 1 && !queue.isFlood,
    behind: distinct(...group.map((one) => named([...one.paces.map(({ stream }) => stream), ...one.behind]))),
  };
}

/** Every service has an error now and then. */
const COMPLAINTS = 5;

/** Whether a receiver tells of trouble while its queue grows. */
export function isTroubled(input: Case, { paces, startMs, endMs }: QueueFact): boolean {
  const complaints = input.observations.filter(
    ({ observer, tone, timeMs }) =>
      tone === 'bad' &&
      timeMs >= startMs &&
      timeMs <= endMs &&
      paces.some(({ stream }) => stream === observer.name),
  );
  return complaints.length >= COMPLAINTS;
}

/** What tells that a receiver took longer for each message while its queue grew. */
export function slowdownAt(input: Case, queue: QueueFact): (LatencyShiftFact & { node: Node }) | undefined {
  return factsOf(input, 'latency-shift').find(
    (fact) =>
      !isWaitName(fact.field) &&
      queue.paces.some(({ stream }) => stream === fact.node.name) &&
      overlap(fact, queue, 0) &&
      fact.startMs < (queue.startMs + queue.endMs) / 2,
  );
}
