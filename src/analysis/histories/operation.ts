/**
 * The events and operations of a history, which is a record of what clients invoked and what they got back.
 * `f` is the name of an operation's function, and `process` its client. Also resolves the aliases of function
 * names, formats operations and groups them by key.
 */
import { quoteLine } from '#common/safety/quote-line';
import { UserError } from '#common/user-error';
import { formatValue, type HistoryValue, isList } from './value.ts';

/** Whether an operation took effect (`ok`), did not (`fail`), or may have (`info`). */
type OperationOutcome = 'ok' | 'fail' | 'info';

/** One record of a history: an invocation or a completion. */
export interface HistoryEvent {
  process: string;
  type: 'invoke' | OperationOutcome;
  f: string;
  key?: HistoryValue;
  value: HistoryValue;
  /** 1-based. */
  line: number;
  index?: number;
  /** In the unit of the history. */
  time?: number;
}

/** An invocation paired with its completion. */
export interface ClientOperation {
  process: string;
  f: string;
  key?: HistoryValue;
  input: HistoryValue;
  /** The result. Equal to the input unless the outcome is `ok`. */
  output: HistoryValue;
  outcome: OperationOutcome;
  /** Positions in the event sequence. `endedAt` is `Infinity` if the outcome is unknown. */
  calledAt: number;
  endedAt: number;
  /** Whether the history has its invocation. Without one the start time is unknown. */
  invoked: boolean;
  line: number;
  endLine?: number;
}

/** Whether a write failed and began only after a read had ended, so that the read cannot have seen it. */
export function failedAfter(write: ClientOperation, read: ClientOperation): boolean {
  return write.outcome === 'fail' && write.invoked && write.calledAt > read.endedAt;
}

/** Names the client of an operation in a message, with the line of its completion. */
export function describeClient({ process, endLine, line }: ClientOperation): string {
  return `process ${process} (line ${endLine ?? line})`;
}

/** The function names found in histories, by their canonical name. */
const ALIASES: Readonly<Record<string, readonly string[]>> = {
  read: ['read', 'r', 'get', 'load', 'list', 'elements'],
  write: ['write', 'w', 'put', 'set', 'store'],
  cas: ['cas', 'compare-and-set', 'compare-and-swap', 'compareandset', 'compareandswap'],
  append: ['append'],
  delete: ['delete', 'del', 'remove'],
  acquire: ['acquire', 'lock'],
  release: ['release', 'unlock'],
  enqueue: ['enqueue', 'enq', 'push', 'offer', 'send', 'publish'],
  dequeue: ['dequeue', 'deq', 'pop', 'poll', 'receive', 'take'],
  drain: ['drain'],
  add: ['add', 'insert', 'increment', 'inc', 'incr'],
  decrement: ['decrement', 'dec', 'decr'],
  transfer: ['transfer'],
};

/** The canonical name of an operation's function. Throws a `UserError` if the model has no such function. */
export function resolveFunction<Name extends string>(
  operation: ClientOperation,
  known: readonly Name[],
  model: string,
): Name {
  const found = known.find((name) => isFunction(operation.f, name));
  if (found !== undefined) return found;
  throw new UserError(
    `Line ${operation.line}: the ${model} model has no function '${operation.f.slice(0, 60)}'; expected ${known.join(', ')}. Choose another "model", or omit it to detect the model.`,
  );
}

/** Whether `f` is an alias of the canonical function `name`. */
export function isFunction(f: string, name: string): boolean {
  return ALIASES[name]?.includes(f.toLowerCase().replaceAll('_', '-')) === true;
}

const MAX_DESCRIPTION_CHARS = 140;
/** A long list is shown by its last elements, which are the most recent. */
const MAX_LIST_ELEMENTS = 4;

/**
 * Formats an operation as `write 3`, `read -> 3`, `cas [1 2]` or `append x 1, r y [2 3]`, plus its key if it has
 * one.
 */
export function describeOperation({ f, key, input, output, outcome }: ClientOperation): string {
  const value = outcome === 'ok' ? output : input;
  if (isList(value) && value.length > 0 && value.every((part) => isList(part) && part.length > 1)) {
    const parts = value.map((part) => (isList(part) ? part.map(abbreviate).join(' ') : ''));
    return quoteLine(parts.join(', '), MAX_DESCRIPTION_CHARS);
  }
  const args = input === null ? '' : ` ${abbreviate(input)}`;
  const hasResult = outcome === 'ok' && (input === null || formatValue(output) !== formatValue(input));
  const result =
    hasResult && !(input === null && output === null && f !== 'read') ? ` -> ${abbreviate(output)}` : '';
  return quoteLine(
    `${f}${args}${result}${key === undefined ? '' : ` (key ${formatValue(key)})`}`,
    MAX_DESCRIPTION_CHARS,
  );
}

function abbreviate(value: HistoryValue): string {
  if (!isList(value) || value.length <= MAX_LIST_ELEMENTS + 1) return formatValue(value);
  return `[…${value.length - MAX_LIST_ELEMENTS} ${value.slice(-MAX_LIST_ELEMENTS).map(formatValue).join(' ')}]`;
}

/** The operations on one key. The key is undefined if the history has no keys. */
export interface Partition {
  key: string | undefined;
  operations: ClientOperation[];
}

/**
 * Groups operations by key. The key comes from the record. If all values are pairs and reads are invoked with
 * `[key nil]` (Jepsen's independent keys) or the bare key, it is the first element of the pair. A history is
 * linearizable exactly if each key is (Herlihy and Wing, 1990).
 */
export function partition(operations: readonly ClientOperation[]): Partition[] {
  const keyed = hasKeyValuePairs(operations) ? operations.map(extractKey) : operations;
  const parts = Map.groupBy(keyed, ({ key }) => (key === undefined ? undefined : formatValue(key)));
  return Array.from(parts, ([key, keyOperations]) => ({ key, operations: keyOperations }));
}

function hasKeyValuePairs(operations: readonly ClientOperation[]): boolean {
  const isPair = (value: HistoryValue): boolean => isList(value) && value.length === 2;
  const isKeyQuery = (value: HistoryValue): boolean => (isList(value) ? value[1] === null : value !== null);
  const reads = operations.filter(({ f }) => isFunction(f, 'read'));
  return (
    reads.length > 0 &&
    operations.every(({ key }) => key === undefined) &&
    operations.every(({ f, input }) => isPair(input) || (isFunction(f, 'read') && !isList(input))) &&
    reads.every(({ input, invoked }) => (invoked ? isKeyQuery(input) : isPair(input)))
  );
}

function extractKey(operation: ClientOperation): ClientOperation {
  const { input, output } = operation;
  const rest = (value: HistoryValue): HistoryValue => (isList(value) ? (value[1] ?? null) : value);
  const [key, args] = isList(input) ? [input[0] ?? null, rest(input)] : [input, null];
  return { ...operation, key, input: args, output: rest(output) };
}
