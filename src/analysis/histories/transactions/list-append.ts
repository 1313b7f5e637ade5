/**
 * Analyzes transactions that append unique values to lists and read them. It finds anomalies and the
 * dependencies between transactions: WW (one appended after the other), WR (one read the other's append) and
 * RW (one read the list before the other appended). G1a is a read of an aborted append, and G1b a read of an
 * intermediate one.
 */
import { firstOfEach, maxBy } from '#common/collections';
import type { AnomalyList } from '../check.ts';
import type { ClientOperation } from '../operation.ts';
import { formatValue, type HistoryValue, isList, valueKey } from '../value.ts';
import { RW, type TransactionDependencies, WR, WW } from './dependencies.ts';
import {
  checkInternalLists,
  describeTransaction,
  type Transaction,
  type ValueWriter,
  type Writers,
} from './transaction.ts';

/** A read of a list by a committed transaction. */
interface ListRead {
  transaction: Transaction;
  list: readonly HistoryValue[];
}

/**
 * Infers dependencies and anomalies from list-append transactions. Each read reveals the order of the appends
 * before it (Kingsbury and Alvaro, "Elle: inferring isolation anomalies from experimental observations", VLDB
 * 2020).
 */
export function analyzeListAppend(
  transactions: readonly Transaction[],
  writers: Writers,
  dependencies: TransactionDependencies,
  anomalies: AnomalyList,
): void {
  const reads = new Map<string, ListRead[]>();
  for (const transaction of transactions) {
    if (transaction.operation.outcome !== 'ok') continue;
    checkInternalLists(transaction, anomalies);
    for (const { f, key, value } of transaction.ops) {
      if (f !== 'read') continue;
      reads
        .getOrInsert(key, [])
        .push({ transaction, list: isList(value) ? value : value === null ? [] : [value] });
    }
  }
  const keys = new Set([...reads.keys(), ...writers.keys()]);
  for (const key of keys) {
    const forKey = reads.get(key) ?? [];
    const appended = writers.get(key) ?? new Map<string | number, ValueWriter>();
    const order = versionOrder(key, forKey, anomalies);
    for (const read of forKey) checkRead(key, read, appended, anomalies);
    findDirtyUpdates(key, order, appended, anomalies);
    addDependencies(key, order, forKey, appended, dependencies);
  }
}

/** The version order of a key is the longest list read. Every other read must be a prefix of it. */
function versionOrder(key: string, reads: readonly ListRead[], anomalies: AnomalyList): HistoryValue[] {
  const longest = maxBy(reads, ({ list }) => list.length);
  if (longest === undefined) return [];
  const names = longest.list.map(valueKey);
  for (const { transaction, list } of reads) {
    const at = list.findIndex((element, i) => valueKey(element) !== names[i]);
    if (at < 0) continue;
    const both = [transaction.operation, longest.transaction.operation];
    const shown = (elements: readonly HistoryValue[]): string => formatValue(elements.slice(0, at + 1));
    anomalies.add(
      'incompatible-order',
      both,
      () =>
        `${key} was read as ${shown(list)} (line ${both[0]?.endLine ?? both[0]?.line}) and as ${shown(longest.list)} (line ${both[1]?.endLine ?? both[1]?.line}): neither list is a prefix of the other`,
    );
  }
  return firstOfEach(longest.list, valueKey);
}

function checkRead(
  key: string,
  { transaction, list }: ListRead,
  appended: ReadonlyMap<string | number, ValueWriter>,
  anomalies: AnomalyList,
): void {
  const { operation } = transaction;
  const who = describeTransaction(operation);
  const distinct = new Set<string | number>();
  for (const [i, element] of list.entries()) {
    const name = valueKey(element);
    const writer = appended.get(name);
    const by = writer?.transaction.operation;
    if (distinct.has(name)) {
      const operations = by === undefined ? [operation] : [by, operation];
      anomalies.add(
        'duplicate-elements',
        operations,
        () => `${who} read ${formatValue(element)} twice in ${key}, where it was appended once`,
      );
    }
    distinct.add(name);
    if (by === undefined || writer === undefined || by === operation) continue;
    if (by.outcome === 'fail')
      anomalies.add(
        'G1a',
        [by, operation],
        () =>
          `aborted read: ${who} read ${formatValue(element)} in ${key}, appended by ${describeTransaction(by)}, which failed`,
      );
    else if (i === list.length - 1 && writer.isOverwritten)
      anomalies.add(
        'G1b',
        [by, operation],
        () =>
          `intermediate read: ${who} saw ${key} end in ${formatValue(element)}, but ${describeTransaction(by)} appended more after it`,
      );
  }
}

/** Adds the dependencies implied by the version order of a key. Appends that were never read follow all that were. */
function addDependencies(
  key: string,
  order: readonly HistoryValue[],
  reads: readonly ListRead[],
  appended: ReadonlyMap<string | number, ValueWriter>,
  dependencies: TransactionDependencies,
): void {
  const positions = new Map(order.map((value, position) => [valueKey(value), position]));
  const findWriter = (value: HistoryValue): Transaction | undefined => {
    const by = appended.get(valueKey(value))?.transaction;
    return by?.operation.outcome === 'fail' ? undefined : by;
  };
  const unobserved = [...appended.values()].flatMap(({ transaction, value }) =>
    positions.has(valueKey(value)) || transaction.operation.outcome === 'fail'
      ? []
      : [{ value, by: transaction }],
  );
  /** `after[i + 1]` holds the versions that directly follow position i; `after[0]` follows the empty list. */
  let next: readonly { value: HistoryValue; by: Transaction }[] = unobserved;
  const after: (typeof next)[] = [];
  for (let position = order.length - 1; position >= -1; position--) {
    after[position + 1] = next;
    const value = order[position] ?? null;
    const by = position < 0 ? undefined : findWriter(value);
    if (by === undefined) continue;
    for (const version of next) dependencies.add(by.id, version.by.id, WW, key, version.value);
    next = [{ value, by }];
  }
  for (const { transaction, list } of reads) {
    const last = list.at(-1);
    const by = last === undefined ? undefined : findWriter(last);
    if (by !== undefined && last !== undefined) dependencies.add(by.id, transaction.id, WR, key, last);
    const position = last === undefined ? -1 : (positions.get(valueKey(last)) ?? order.length);
    for (const version of after[position + 1] ?? [])
      dependencies.add(transaction.id, version.by.id, RW, key, version.value);
  }
}

/** Finds committed appends on top of an aborted one. */
function findDirtyUpdates(
  key: string,
  order: readonly HistoryValue[],
  appended: ReadonlyMap<string | number, ValueWriter>,
  anomalies: AnomalyList,
): void {
  let aborted: ClientOperation | undefined;
  for (const value of order) {
    const operation = appended.get(valueKey(value))?.transaction.operation;
    if (operation?.outcome === 'fail') aborted = operation;
    if (operation?.outcome !== 'ok') continue;
    const failed = aborted;
    if (failed !== undefined)
      anomalies.add(
        'dirty-update',
        [failed, operation],
        () =>
          `${describeTransaction(operation)} appended to ${key} on top of a write by ${describeTransaction(failed)}, which failed`,
      );
    aborted = undefined;
  }
}
