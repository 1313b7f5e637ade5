/**
 * Guesses what a register held before its history began, so that an early read of that value is not reported
 * as a violation. An operation's `calledAt` and `endedAt` are positions in the sequence of the history's
 * events.
 */
import { type ClientOperation, isFunction } from '../operation.ts';
import { canonicalize, type HistoryValue, isList } from '../value.ts';

/**
 * Infers the initial value of a register: the only value that an operation found although no write can have stored it.
 * Otherwise it is nil.
 * @param nilIsUnknown whether a read of nil says nothing
 */
export function inferInitialValue(
  operations: readonly ClientOperation[],
  nilIsUnknown: boolean,
): HistoryValue {
  if (operations.some(({ f }) => isFunction(f, 'append'))) return null;
  const firstCalls = new Map<string, number>();
  let overwrittenAt = Infinity;
  for (const operation of operations) {
    const value = valueWritten(operation);
    if (value === undefined) continue;
    const name = canonicalize(value);
    firstCalls.set(name, Math.min(firstCalls.get(name) ?? Infinity, startOf(operation)));
    if (operation.outcome === 'ok') overwrittenAt = Math.min(overwrittenAt, operation.endedAt);
  }
  const candidates = new Map<string, HistoryValue>();
  let isFirstNil = false;
  for (const operation of operations) {
    const value = valueFound(operation);
    if (value === undefined) continue;
    const isEarly = startOf(operation) < overwrittenAt;
    const firstCall = firstCalls.get(canonicalize(value));
    if (value === null) isFirstNil ||= isEarly && !nilIsUnknown;
    // A value that is written later, and found after another was stored, is a read from the future.
    else if (
      isEarly
        ? (firstCall ?? Infinity) > operation.endedAt
        : firstCall === undefined && isFunction(operation.f, 'read')
    )
      candidates.set(canonicalize(value), value);
  }
  const [only, ...others] = candidates;
  if (only === undefined || others.length > 0) return null;
  return isFirstNil && firstCalls.has(only[0]) ? null : only[1];
}

/** Without its invocation, an operation may have begun at any time. */
function startOf({ invoked, calledAt }: ClientOperation): number {
  return invoked ? calledAt : -1;
}

/** What a write or a compare-and-set stores if it takes effect. */
export function valueWritten({ f, input }: ClientOperation): HistoryValue | undefined {
  if (isFunction(f, 'cas') && isList(input)) return input[1] ?? null;
  return isFunction(f, 'write') ? input : undefined;
}

/** What a read returned, or what a compare-and-set replaced. */
function valueFound({ f, input, output, outcome }: ClientOperation): HistoryValue | undefined {
  if (outcome !== 'ok') return undefined;
  if (isFunction(f, 'cas') && isList(input)) return input[0] ?? null;
  return isFunction(f, 'read') ? output : undefined;
}
