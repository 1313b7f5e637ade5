/**
 * Parses the transactions of a history into their reads and writes, indexes who wrote each value, and finds
 * the anomalies that need no dependency graph: lost updates, and transactions that contradict themselves. A
 * transaction's outcome is `ok`, `fail` (it had no effect) or `info` (it may have had one).
 */
import { UserError } from '#common/user-error';
import type { AnomalyList } from '../check.ts';
import type { ClientOperation } from '../operation.ts';
import { formatValue, type HistoryValue, isList, valueKey } from '../value.ts';

/** A micro-operation: one read or write within a transaction. */
interface MicroOp {
  f: 'read' | 'write';
  key: string;
  /** The value written, appended or read. */
  value: HistoryValue;
}

export interface Transaction {
  /** Its index among all transactions. */
  id: number;
  operation: ClientOperation;
  /** Only the writes if the outcome is not `ok`, because the results of its reads are unknown. */
  ops: MicroOp[];
}

const READS = ['r', 'read'];

/**
 * Parses transactions from values such as `[[:r :x nil] [:append :y 1]]`.
 * @param writes the function names that count as writes
 * @throws UserError for a value that is not a transaction
 */
export function readTransactions(
  operations: readonly ClientOperation[],
  writes: readonly string[],
): Transaction[] {
  return operations.map((operation, id) => {
    const { input, output, outcome, line } = operation;
    const value = outcome === 'ok' ? output : input;
    if (!isList(value)) {
      if (value === null && outcome !== 'ok') return { id, operation, ops: [] };
      throw invalidTransaction(line, value, writes);
    }
    const ops: MicroOp[] = [];
    for (const part of value) {
      const [f, key, result = null] = isList(part) ? part : [];
      const reads = READS.includes(String(f));
      if (key === undefined || !(reads || writes.includes(String(f))))
        throw invalidTransaction(line, part, writes);
      if (reads && outcome !== 'ok') continue;
      ops.push({ f: reads ? 'read' : 'write', key: formatValue(key), value: result });
    }
    return { id, operation, ops };
  });
}

function invalidTransaction(line: number, value: HistoryValue, writes: readonly string[]): UserError {
  return new UserError(
    `Line ${line}: ${formatValue(value).slice(0, 100)} is not a valid transaction step; expected a list such as [[:r :x nil] [:${writes[0]} :y 1]].`,
  );
}

/** The value that a transaction first read from each key, unless it had already written that key. */
export function externalReads({ ops }: Transaction): Map<string, HistoryValue> {
  const reads = new Map<string, HistoryValue>();
  const touched = new Set<string>();
  for (const { f, key, value } of ops) {
    if (f === 'read' && !touched.has(key)) reads.set(key, value);
    touched.add(key);
  }
  return reads;
}

/** The last value that a transaction wrote to each key. */
export function externalWrites({ ops }: Transaction): Map<string, HistoryValue> {
  return new Map(ops.flatMap(({ f, key, value }) => (f === 'write' ? [[key, value] as const] : [])));
}

/** The transaction that wrote a value. A failed writer gives way to one that did not fail. */
export interface ValueWriter {
  transaction: Transaction;
  value: HistoryValue;
  /** Whether the same transaction wrote the key again later. */
  isOverwritten: boolean;
}

/** Writers by key and value. */
export type Writers = ReadonlyMap<string, ReadonlyMap<string | number, ValueWriter>>;

/**
 * Indexes writes. A value written by several transactions is ambiguous: it is left out and listed in `duplicates`.
 */
export function indexWriters(transactions: readonly Transaction[]): {
  writers: Writers;
  duplicates: string[];
} {
  const writers = new Map<string, Map<string | number, ValueWriter>>();
  const duplicates: string[] = [];
  const ambiguous: [Map<string | number, ValueWriter>, string | number][] = [];
  for (const transaction of transactions) {
    const latest = new Map<string, ValueWriter>();
    for (const { f, key, value } of transaction.ops) {
      if (f === 'read') continue;
      const before = latest.get(key);
      if (before !== undefined) before.isOverwritten = true;
      const writer: ValueWriter = { transaction, value, isOverwritten: false };
      latest.set(key, writer);
      const forKey = writers.getOrInsertComputed(key, () => new Map<string | number, ValueWriter>());
      const other = forKey.get(valueKey(value));
      const failed = transaction.operation.outcome === 'fail';
      if (other !== undefined && !failed && other.transaction.operation.outcome !== 'fail') {
        const lines = `lines ${other.transaction.operation.line} and ${transaction.operation.line}`;
        duplicates.push(`${key} = ${formatValue(value)} (${lines})`);
        ambiguous.push([forKey, valueKey(value)]);
      }
      if (other === undefined || !failed) forKey.set(valueKey(value), writer);
    }
  }
  for (const [forKey, name] of ambiguous) forKey.delete(name);
  return { writers, duplicates };
}

/**
 * Finds transactions that read the same state of a key and then wrote it (Adya's H-lost). In either order, one
 * overwrote the other without observing it.
 */
export function findLostUpdates(transactions: readonly Transaction[], anomalies: AnomalyList): void {
  const byState = new Map<string, { key: string; state: HistoryValue; updates: Transaction[] }>();
  for (const transaction of transactions) {
    if (transaction.operation.outcome !== 'ok') continue;
    const written = new Set(transaction.ops.flatMap(({ f, key }) => (f === 'write' ? [key] : [])));
    for (const [key, state] of written.size === 0 ? [] : externalReads(transaction)) {
      if (!written.has(key)) continue;
      const name = `${key} ${formatValue(state)}`;
      const same = byState.get(name) ?? { key, state, updates: [] };
      same.updates.push(transaction);
      byState.set(name, same);
    }
  }
  for (const { key, state, updates } of byState.values()) {
    if (updates.length < 2) continue;
    const operations = updates.map(({ operation }) => operation);
    const lines = operations.slice(0, 4).map(({ line }) => line);
    anomalies.add(
      'lost-update',
      operations,
      () =>
        `${updates.length} transactions (lines ${lines.join(', ')}) read ${key} as ${formatValue(state)} and then wrote it: all but one update were lost`,
    );
  }
}

/**
 * Checks internal consistency for lists: a transaction must observe its earlier appends and none of its later
 * ones.
 */
export function checkInternalLists({ operation, ops }: Transaction, anomalies: AnomalyList): void {
  /** The expected suffix of each list, or the entire list once it has been read. */
  const expected = new Map<string, { end: readonly HistoryValue[]; isComplete: boolean }>();
  for (const [i, { f, key, value }] of ops.entries()) {
    const known = expected.get(key);
    if (f === 'write') {
      expected.set(key, { end: [...(known?.end ?? []), value], isComplete: known?.isComplete === true });
      const contains = (list: HistoryValue): boolean =>
        isList(list) && list.some((element) => valueKey(element) === valueKey(value));
      if (ops.slice(0, i).some((part) => part.f === 'read' && part.key === key && contains(part.value)))
        anomalies.add(
          'future-read',
          [operation],
          () =>
            `${describeTransaction(operation)} read ${formatValue(value)} in ${key} before it appended it`,
        );
      continue;
    }
    const list = isList(value) ? value : [];
    if (known !== undefined) {
      const end = known.isComplete ? list : list.slice(-known.end.length);
      if (formatValue(end) !== formatValue(known.end))
        reportInternal(operation, key, list, known.end, anomalies);
    }
    expected.set(key, { end: list, isComplete: true });
  }
}

/** Checks internal consistency for registers: a read must return what the transaction last read or wrote. */
export function checkInternalRegisters({ operation, ops }: Transaction, anomalies: AnomalyList): void {
  const expected = new Map<string, HistoryValue>();
  for (const { f, key, value } of ops) {
    const known = expected.get(key);
    if (f === 'read' && known !== undefined && valueKey(known) !== valueKey(value))
      reportInternal(operation, key, value, known, anomalies);
    expected.set(key, value);
  }
}

function reportInternal(
  operation: Transaction['operation'],
  key: string,
  got: HistoryValue,
  known: HistoryValue,
  anomalies: AnomalyList,
): void {
  anomalies.add(
    'internal',
    [operation],
    () =>
      `${describeTransaction(operation)} read ${key} as ${formatValue(got)}, although it had already read or written ${formatValue(known)} there`,
  );
}

export function describeTransaction({ line }: Transaction['operation']): string {
  return `the transaction on line ${line}`;
}
