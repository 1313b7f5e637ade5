/**
 * Decides the linearizability of a queue whose elements are distinct, without a search. A search learns that it ordered
 * two concurrent enqueues wrongly only once they are dequeued, so its cost doubles with each such pair that is waiting.
 *
 * It is enough to rule out four things (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs", 2013):
 * an element is dequeued before it was enqueued, twice, or before an older one, or the queue is found empty when it is not.
 */

import { partitionPoint } from '#common/binary-search';
import type { ClientOperation } from '../operation.ts';
import { canonicalize, type HistoryValue, isList } from '../value.ts';
import type { Contradiction } from './counterexample.ts';
import { queueModel } from './models.ts';

/** An enqueue or a dequeue. */
interface Step {
  operation: ClientOperation;
  /** Null for a dequeue that found the queue empty, and undefined for one whose result is unknown. */
  value: HistoryValue | undefined;
  calledAt: number;
  endedAt: number;
}

/** An element is certain to be in the queue from the end of its enqueue until `leavesAt`. */
interface Element {
  enqueue: Step;
  dequeue?: Step;
  leavesAt: number;
}

/**
 * @param operations those that may have taken effect
 * @returns undefined if only a search can tell: an element repeats or is nil, or a drain is not the last operation
 */
export function checkQueueOrder(operations: readonly ClientOperation[]): Contradiction | 'valid' | undefined {
  const { enqueues, dequeues } = stepsOf(operations) ?? {};
  if (enqueues === undefined || dequeues === undefined) return undefined;
  const byValue = new Map<string, Element>();
  for (const enqueue of enqueues.sort(byEnd))
    byValue.set(canonicalize(enqueue.value ?? null), { enqueue, leavesAt: Infinity });
  if (byValue.size < enqueues.length || byValue.has(canonicalize(null))) return undefined;

  const known = dequeues.filter(({ value }) => value !== undefined).sort(byEnd);
  for (const dequeue of known) {
    if (dequeue.value === null) continue;
    const element = byValue.get(canonicalize(dequeue.value ?? null));
    if (element === undefined || element.enqueue.calledAt > dequeue.endedAt)
      return contradiction(dequeue, []);
    if (element.dequeue !== undefined) return contradiction(dequeue, [element.dequeue]);
    [element.dequeue, element.leavesAt] = [dequeue, dequeue.calledAt];
  }

  // Dequeues with an unknown result are assumed to have taken the oldest elements that nobody received, which
  // is the best case for the history.
  const elements = [...byValue.values()];
  const missing = elements.filter(({ dequeue }) => dequeue === undefined);
  const unknown = dequeues.filter(({ value }) => value === undefined).sort((a, b) => a.calledAt - b.calledAt);
  for (const [i, element] of missing.entries()) {
    const dequeue = unknown[i];
    if (dequeue === undefined || element.enqueue.endedAt === Infinity) break;
    element.leavesAt = dequeue.calledAt;
    known.push({ ...dequeue, value: element.enqueue.value });
  }
  const evidenceOf = (element: Element): Step[] =>
    (element.dequeue ? [element] : missing.slice(0, missing.indexOf(element) + 1)).map(
      ({ enqueue }) => enqueue,
    );

  const lastToLeave = lastToLeaveOf(elements);
  for (const dequeue of known) {
    const { enqueue } = byValue.get(canonicalize(dequeue.value ?? null)) ?? {};
    const waiting = enqueue
      ? [lastToLeave(enqueue.calledAt) ?? []].flat()
      : staysDuring(dequeue, lastToLeave);
    if ((waiting.at(-1)?.leavesAt ?? -Infinity) > dequeue.endedAt)
      return contradiction(dequeue, [...waiting.flatMap(evidenceOf), ...(enqueue ? [enqueue] : [])]);
  }
  return 'valid';
}

/** A drain becomes a dequeue for each of its elements, and one that finds the queue empty. */
function stepsOf(operations: readonly ClientOperation[]): { enqueues: Step[]; dequeues: Step[] } | undefined {
  const [enqueues, dequeues, drains]: [Step[], Step[], Step[]] = [[], [], []];
  for (const operation of operations) {
    const { f, input, output } = queueModel.toAction(operation);
    const steps = f === 'enqueue' ? enqueues : f === 'dequeue' ? dequeues : drains;
    const calledAt = operation.invoked ? operation.calledAt : -1;
    steps.push({ operation, value: f === 'enqueue' ? input : output, calledAt, endedAt: operation.endedAt });
  }
  const [drain] = drains;
  if (drain === undefined) return { enqueues, dequeues };
  const { operation, value = null, calledAt } = drain;
  const isEarlier = (step: Step): boolean =>
    (step.endedAt === Infinity ? step.calledAt : step.endedAt) < calledAt;
  if (drains.length > 1 || !isList(value) || value.includes(null)) return undefined;
  if (!enqueues.every(isEarlier) || !dequeues.every(isEarlier)) return undefined;
  // A dequeue without a result cannot act in the midst of the drain. If it had to, the drain is what contradicts.
  for (const step of dequeues)
    if (step.value === undefined) Object.assign(step, { operation, endedAt: calledAt });
  for (const [i, element] of [...value, null].entries())
    dequeues.push({ operation, value: element, calledAt: calledAt + i + 1, endedAt: calledAt + i + 1 });
  return { enqueues, dequeues };
}

/**
 * A function that gives, of the elements whose enqueue ended before a time, the one that stays longest.
 * @param elements by the end of their enqueue
 */
function lastToLeaveOf(elements: readonly Element[]): (time: number) => Element | undefined {
  const last: Element[] = [];
  for (const element of elements) {
    const before = last.at(-1) ?? element;
    last.push(element.leavesAt > before.leavesAt ? element : before);
  }
  return (time) => last[partitionPoint(last.length, (i) => (elements[i]?.enqueue.endedAt ?? 0) < time) - 1];
}

/** The elements that keep the queue from being empty, one after the other, from the call of a dequeue on. */
function staysDuring(dequeue: Step, lastToLeave: (time: number) => Element | undefined): Element[] {
  const stays: Element[] = [];
  for (let time = dequeue.calledAt; time <= dequeue.endedAt;) {
    const element = lastToLeave(time);
    if (element === undefined || element.leavesAt <= time) break;
    stays.push(element);
    time = element.leavesAt;
  }
  return stays;
}

function byEnd(a: Step, b: Step): number {
  return a.endedAt === b.endedAt ? 0 : a.endedAt - b.endedAt;
}

function contradiction(stuck: Step, others: readonly Step[]): Contradiction {
  const operations = [...new Set([...others, stuck].map(({ operation }) => operation))];
  return {
    stuck: stuck.operation,
    initial: queueModel.initial,
    states: [],
    operations: operations.sort((a, b) => a.calledAt - b.calledAt),
  };
}
