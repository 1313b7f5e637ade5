/**
 * Shrinks a history that is not linearizable to a few operations that contradict each other, and explains the
 * contradiction as an anomaly. A step is an operation as the search sees it. The stuck step is the first one
 * that no valid order could include.
 */
import type { CheckBudget, HistoryAnomaly } from '../check.ts';
import {
  type ClientOperation,
  describeClient,
  describeOperation,
  failedAfter,
  isFunction,
} from '../operation.ts';
import { canonicalize, formatValue, type HistoryValue } from '../value.ts';
import { valueWritten } from './initial-value.ts';
import { buildSchedule, type Schedule, type ScheduledOperation } from './schedule.ts';
import type { LinearizationSearch } from './search.ts';

/** Time limit for testing one subset. */
const TRIAL_MS = 100;

/**
 * Shrinks a non-linearizable set of steps by delta debugging (Zeller and Hildebrandt, 2002): the latest steps are
 * tried first, then halves, quarters and so on are removed. A removed step becomes optional instead of
 * disappearing, so the rest is contradictory whether or not it took effect. Stops early when the budget expires.
 * @param steps not linearizable up to the completion of `stuck`
 * @param searchOf starts a search like the one that showed this
 */
export async function shrink(
  steps: readonly ScheduledOperation[],
  stuck: ScheduledOperation,
  searchOf: (schedule: Schedule) => LinearizationSearch,
  budget: CheckBudget,
): Promise<ScheduledOperation[]> {
  const relevant = steps
    .filter(({ calledAt }) => calledAt < stuck.endedAt)
    .map((step) => (step.endedAt > stuck.endedAt ? { ...step, endedAt: Infinity } : step));
  let kept = relevant.filter(({ endedAt }) => endedAt !== Infinity).sort((a, b) => a.endedAt - b.endedAt);
  const fails = (some: readonly ScheduledOperation[]): boolean => {
    const needed = new Set(some);
    const trial = relevant.map((step) => (needed.has(step) ? step : { ...step, optional: true }));
    const untilMs = Math.min(budget.endMs, performance.now() + TRIAL_MS);
    const schedule = buildSchedule(trial);
    return schedule !== undefined && searchOf(schedule).run(untilMs, budget.maxBytes) === 'impossible';
  };
  // Drop reads first: acknowledged writes make a clearer counterexample.
  const written = kept.filter((step) => !step.isReadOnly || step.operation === stuck.operation);
  if (fails(written)) kept = written;
  for (let last = 2; last < kept.length; last *= 4) {
    if (budget.shouldYield) await budget.pause();
    const tail = kept.slice(-last);
    if (!fails(tail)) continue;
    kept = tail;
    break;
  }
  for (let size = Math.ceil(kept.length / 2); ; size = Math.ceil(size / 2)) {
    for (let from = 0; from < kept.length && kept.length > 1 && !budget.isExpired;) {
      if (budget.shouldYield) await budget.pause();
      const fewer = [...kept.slice(0, from), ...kept.slice(from + size)];
      if (fewer.length > 0 && fails(fewer)) kept = fewer;
      else from += size;
    }
    if (size === 1 || budget.isExpired) return kept.sort((a, b) => a.calledAt - b.calledAt);
  }
}

/** Why a history has no linearization. */
export interface Contradiction {
  /** The first operation that cannot be linearized. */
  stuck: ClientOperation;
  initial: HistoryValue;
  /** Some of the states that the object could have at that point. */
  states: HistoryValue[];
  /** The smallest contradictory set of operations found. It includes `stuck`. */
  operations: ClientOperation[];
}

type Explanation = readonly [type: string, summary: string];

/**
 * Classifies and describes a linearizability violation.
 * @param all all operations on the object, including failed ones
 * @param object its name in messages
 */
export function explainContradiction(
  contradiction: Contradiction,
  all: readonly ClientOperation[],
  object: string,
): HistoryAnomaly {
  const { stuck, operations } = contradiction;
  const who = describeClient(stuck);
  const states = contradiction.states.map(formatValue).join(' or ');
  const then = states === '' ? '' : `; ${object} was ${states} at that point`;
  let finding: Explanation = [
    'not-linearizable',
    `${who} did ${describeOperation(stuck)}, which fits no valid order${then}`,
  ];
  if (isFunction(stuck.f, 'acquire'))
    finding = ['double-acquire', `${who} acquired ${object} while it was still held`];
  else if (isFunction(stuck.f, 'dequeue'))
    finding = explainDequeue(stuck, all, `${who} dequeued ${formatValue(stuck.output)} from ${object}`);
  else if (isFunction(stuck.f, 'read'))
    finding = explainRead(contradiction, all, `${who} read ${formatValue(stuck.output)}`, then);
  const [type, summary] = finding;
  return { type, summary, operations };
}

function explainDequeue(
  stuck: ClientOperation,
  all: readonly ClientOperation[],
  dequeued: string,
): Explanation {
  const has = (
    name: string,
    value: (operation: ClientOperation) => HistoryValue,
  ): ClientOperation | undefined =>
    all.find(
      (operation) =>
        operation !== stuck &&
        isFunction(operation.f, name) &&
        canonicalize(value(operation)) === canonicalize(stuck.output),
    );
  if (has('enqueue', ({ input }) => input) === undefined)
    return ['unwritten-read', `${dequeued}, but it was never enqueued`];
  const other = has('dequeue', ({ output }) => output);
  return other === undefined
    ? ['out-of-order', `${dequeued} before elements that were enqueued earlier`]
    : ['delivered-twice', `${dequeued}, and so did process ${other.process} (line ${other.line})`];
}

function explainRead(
  { stuck, operations, initial }: Contradiction,
  all: readonly ClientOperation[],
  read: string,
  then: string,
): Explanation {
  const value = stuck.output;
  // A value built by appends or adds has no single writer.
  const hasSingleWriter = !all.some(({ f }) => isFunction(f, 'append') || isFunction(f, 'add'));
  const writers = hasSingleWriter
    ? all.filter((operation) => writesValue(operation, value) && !failedAfter(operation, stuck))
    : [];
  // The initial value needs no writer.
  const needsWriter = hasSingleWriter && canonicalize(value) !== canonicalize(initial);
  if (value !== null && needsWriter && writers.length === 0)
    return ['unwritten-read', `${read}, which was never written${then}`];
  if (needsWriter && writers.length > 0 && writers.every(({ outcome }) => outcome === 'fail'))
    return ['aborted-read', `${read}, which only failed operations had written${then}`];
  if (needsWriter && writers.length > 0 && writers.every(({ calledAt }) => calledAt > stuck.endedAt))
    return ['future-read', `${read} before it was written${then}`];
  const before = operations.filter(({ endedAt }) => endedAt < stuck.calledAt);
  const lastWrite = before.findLast(({ f }) => !isFunction(f, 'read'));
  if (lastWrite !== undefined) {
    const newer = `although ${describeOperation(lastWrite)} by process ${lastWrite.process} (line ${lastWrite.line}) had already completed`;
    const later = all.filter(
      ({ f, calledAt, outcome }) => outcome === 'ok' && isFunction(f, 'read') && calledAt > lastWrite.endedAt,
    );
    const isLost =
      !isFunction(lastWrite.f, 'delete') &&
      later.length > 1 &&
      !later.some(({ output }) => writesValue(lastWrite, output));
    return isLost
      ? ['lost-update', `${read}, ${newer}; none of the ${later.length} later reads returned that write`]
      : ['stale-read', `${read}, ${newer}`];
  }
  const earlier = before.at(-1);
  if (earlier === undefined) return ['not-linearizable', `${read}, which fits no valid order${then}`];
  const other = `process ${earlier.process} (line ${earlier.endLine}) had already read ${formatValue(earlier.output)}`;
  return ['stale-read', `${read}, although ${other}`];
}

/** Whether an operation writes a value, or appends a part of it. */
function writesValue(operation: ClientOperation, value: HistoryValue): boolean {
  const { f, input } = operation;
  if (isFunction(f, 'append')) return value !== null && formatValue(value).includes(formatValue(input));
  const written = valueWritten(operation);
  return written !== undefined && canonicalize(written) === canonicalize(value);
}
