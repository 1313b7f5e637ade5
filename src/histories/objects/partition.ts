import type { Operation } from '../operation.ts';
import { isList, textOf, type Value } from '../value.ts';
import { isCalled } from './models/function-names.ts';

/** The operations on one key. The key is undefined if the history has no keys. */
export interface Part {
  key: string | undefined;
  operations: Operation[];
}

/**
 * Groups operations by key. The key comes from the record. If all values are pairs and reads are invoked with
 * `[key nil]` (Jepsen's independent keys) or the bare key, it is the first element of the pair. A history is
 * linearizable exactly if each key is (Herlihy and Wing, 1990).
 */
export function partition(operations: readonly Operation[]): Part[] {
  const paired = havePairs(operations);
  const parts = new Map<string, Part>();
  for (const operation of operations) {
    const lifted = paired ? withoutKey(operation) : operation;
    const key = lifted.key === undefined ? undefined : textOf(lifted.key);
    const part = parts.get(key ?? '');
    if (part === undefined) parts.set(key ?? '', { key, operations: [lifted] });
    else part.operations.push(lifted);
  }
  return [...parts.values()];
}

function havePairs(operations: readonly Operation[]): boolean {
  const isPair = (value: Value): boolean => isList(value) && value.length === 2;
  const isAsked = (value: Value): boolean => (isList(value) ? value[1] === null : value !== null);
  const reads = operations.filter(({ f }) => isCalled(f, 'read'));
  return (
    reads.length > 0 &&
    operations.every(({ key }) => key === undefined) &&
    operations.every(({ f, input }) => isPair(input) || (isCalled(f, 'read') && !isList(input))) &&
    reads.every(({ input, invoked }) => (invoked ? isAsked(input) : isPair(input)))
  );
}

function withoutKey(operation: Operation): Operation {
  const { input, output } = operation;
  const rest = (value: Value): Value => (isList(value) ? (value[1] ?? null) : value);
  const [key, asked] = isList(input) ? [input[0] ?? null, rest(input)] : [input, null];
  return { ...operation, key, input: asked, output: rest(output) };
}
