import type { Anomaly } from '../check.ts';
import { describeOperation } from '../describe-operation.ts';
import type { Operation } from '../operation.ts';
import { identityOf, isList, textOf, type Value } from '../value.ts';
import type { Contradiction } from './check-object.ts';
import { isCalled } from './models/function-names.ts';

type Finding = readonly [type: string, summary: string];

/**
 * Classifies and describes a linearizability violation.
 * @param all all operations on the object, including failed ones
 * @param object its name in messages
 */
export function explainContradiction(
  contradiction: Contradiction,
  all: readonly Operation[],
  object: string,
): Anomaly {
  const { stuck, operations } = contradiction;
  const who = `process ${stuck.process} (line ${stuck.endLine ?? stuck.line})`;
  const states = contradiction.states.map(textOf).join(' or ');
  const then = states === '' ? '' : `; ${object} was ${states} at that point`;
  let finding: Finding = [
    'not-linearizable',
    `${who} did ${describeOperation(stuck)}, which fits no valid order${then}`,
  ];
  if (isCalled(stuck.f, 'acquire'))
    finding = ['double-acquire', `${who} acquired ${object} while it was still held`];
  else if (isCalled(stuck.f, 'dequeue'))
    finding = explainDequeue(stuck, all, `${who} dequeued ${textOf(stuck.output)} from ${object}`);
  else if (isCalled(stuck.f, 'read'))
    finding = explainRead(stuck, operations, all, `${who} read ${textOf(stuck.output)}`, then);
  const [type, summary] = finding;
  return { type, summary, operations };
}

function explainDequeue(stuck: Operation, all: readonly Operation[], taken: string): Finding {
  const has = (name: string, value: (operation: Operation) => Value): Operation | undefined =>
    all.find(
      (operation) =>
        operation !== stuck &&
        isCalled(operation.f, name) &&
        identityOf(value(operation)) === identityOf(stuck.output),
    );
  if (has('enqueue', ({ input }) => input) === undefined)
    return ['unwritten-read', `${taken}, but it was never enqueued`];
  const other = has('dequeue', ({ output }) => output);
  return other === undefined
    ? ['out-of-order', `${taken} before elements that were enqueued earlier`]
    : ['delivered-twice', `${taken}, and so did process ${other.process} (line ${other.line})`];
}

function explainRead(
  stuck: Operation,
  operations: readonly Operation[],
  all: readonly Operation[],
  read: string,
  then: string,
): Finding {
  const value = stuck.output;
  // A value built by appends or adds has no single writer.
  const isWhole = !all.some(({ f }) => isCalled(f, 'append') || isCalled(f, 'add'));
  const writers = isWhole ? all.filter((operation) => leaves(operation, value)) : [];
  if (value !== null && isWhole && writers.length === 0)
    return ['unwritten-read', `${read}, which was never written${then}`];
  if (writers.length > 0 && writers.every(({ outcome }) => outcome === 'fail'))
    return ['aborted-read', `${read}, which only failed operations had written${then}`];
  if (writers.length > 0 && writers.every(({ calledAt }) => calledAt > stuck.endedAt))
    return ['future-read', `${read} before it was written${then}`];
  const before = operations.filter(({ endedAt }) => endedAt < stuck.calledAt);
  const missed = before.findLast(({ f }) => !isCalled(f, 'read'));
  if (missed !== undefined) {
    const newer = `although ${describeOperation(missed)} by process ${missed.process} (line ${missed.line}) had already completed`;
    const later = all.filter(
      ({ f, calledAt, outcome }) => outcome === 'ok' && isCalled(f, 'read') && calledAt > missed.endedAt,
    );
    const isGone =
      !isCalled(missed.f, 'delete') &&
      later.length > 1 &&
      !later.some(({ output }) => leaves(missed, output));
    return isGone
      ? ['lost-update', `${read}, ${newer}; none of the ${later.length} later reads returned that write`]
      : ['stale-read', `${read}, ${newer}`];
  }
  const earlier = before.at(-1);
  if (earlier === undefined) return ['not-linearizable', `${read}, which fits no valid order${then}`];
  const other = `process ${earlier.process} (line ${earlier.endLine}) had already read ${textOf(earlier.output)}`;
  return ['stale-read', `${read}, although ${other}`];
}

/** Whether an operation writes a value, or appends a part of it. */
function leaves({ f, input }: Operation, value: Value): boolean {
  if (isCalled(f, 'append')) return value !== null && textOf(value).includes(textOf(input));
  const written =
    isCalled(f, 'cas') && isList(input) ? (input[1] ?? null) : isCalled(f, 'write') ? input : undefined;
  return written !== undefined && identityOf(written) === identityOf(value);
}
