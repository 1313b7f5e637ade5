import type { AnomalyList } from '../anomaly-list.ts';
import type { Operation } from '../operation.ts';
import { sameAs } from '../same-as.ts';
import { isList, textOf, type Value } from '../value.ts';
import { type Dependencies, RW, WR, WW } from './dependencies.ts';
import { inspectLists, nameOf } from './inspect-inside.ts';
import type { Writer, Writers } from './inspect-transactions.ts';
import type { Transaction } from './transaction.ts';

/** A read of a list by a committed transaction. */
interface ListRead {
  transaction: Transaction;
  list: readonly Value[];
}

/**
 * Infers dependencies and anomalies from list-append transactions. Each read reveals the order of the appends
 * before it (Kingsbury and Alvaro, "Elle: inferring isolation anomalies from experimental observations", VLDB
 * 2020).
 */
export function inspectAppends(
  transactions: readonly Transaction[],
  writers: Writers,
  dependencies: Dependencies,
  anomalies: AnomalyList,
): void {
  const reads = new Map<string, ListRead[]>();
  for (const transaction of transactions) {
    if (transaction.operation.outcome !== 'ok') continue;
    inspectLists(transaction, anomalies);
    for (const { f, key, value } of transaction.parts) {
      if (f !== 'read') continue;
      const ofKey = reads.get(key) ?? [];
      ofKey.push({ transaction, list: isList(value) ? value : value === null ? [] : [value] });
      reads.set(key, ofKey);
    }
  }
  const keys = new Set([...reads.keys(), ...writers.keys()]);
  for (const key of keys) {
    const ofKey = reads.get(key) ?? [];
    const appended = writers.get(key) ?? new Map<string | number, Writer>();
    const order = orderOf(key, ofKey, anomalies);
    for (const read of ofKey) inspectRead(key, read, appended, anomalies);
    findDirtyUpdates(key, order, appended, anomalies);
    link(key, order, ofKey, appended, dependencies);
  }
}

/** The version order of a key is the longest list read. Every other read must be a prefix of it. */
function orderOf(key: string, reads: readonly ListRead[], anomalies: AnomalyList): Value[] {
  let longest: ListRead | undefined;
  for (const read of reads) if (read.list.length > (longest?.list.length ?? 0)) longest = read;
  if (longest === undefined) return [];
  const names = longest.list.map(sameAs);
  for (const { transaction, list } of reads) {
    const at = list.findIndex((element, i) => sameAs(element) !== names[i]);
    if (at < 0) continue;
    const both = [transaction.operation, longest.transaction.operation];
    const shown = (elements: readonly Value[]): string => textOf(elements.slice(0, at + 1));
    anomalies.add(
      'incompatible-order',
      both,
      () =>
        `${key} was read as ${shown(list)} (line ${both[0]?.endLine ?? both[0]?.line}) and as ${shown(longest.list)} (line ${both[1]?.endLine ?? both[1]?.line}): neither list is a prefix of the other`,
    );
  }
  const seen = new Set<string | number>();
  return longest.list.filter((element) => seen.size < seen.add(sameAs(element)).size);
}

function inspectRead(
  key: string,
  { transaction, list }: ListRead,
  appended: ReadonlyMap<string | number, Writer>,
  anomalies: AnomalyList,
): void {
  const { operation } = transaction;
  const who = nameOf(operation);
  const seen = new Set<string | number>();
  for (const [i, element] of list.entries()) {
    const name = sameAs(element);
    const writer = appended.get(name);
    const by = writer?.transaction.operation;
    if (seen.has(name)) {
      const operations = by === undefined ? [operation] : [by, operation];
      anomalies.add(
        'duplicate-elements',
        operations,
        () => `${who} read ${textOf(element)} twice in ${key}, where it was appended once`,
      );
    }
    seen.add(name);
    if (by === undefined || writer === undefined || by === operation) continue;
    if (by.outcome === 'fail')
      anomalies.add(
        'G1a',
        [by, operation],
        () =>
          `aborted read: ${who} read ${textOf(element)} in ${key}, appended by ${nameOf(by)}, which failed`,
      );
    else if (i === list.length - 1 && writer.isOverwritten)
      anomalies.add(
        'G1b',
        [by, operation],
        () =>
          `intermediate read: ${who} saw ${key} end in ${textOf(element)}, but ${nameOf(by)} appended more after it`,
      );
  }
}

/** Adds the dependencies implied by the version order of a key. Appends that were never read follow all that were. */
function link(
  key: string,
  order: readonly Value[],
  reads: readonly ListRead[],
  appended: ReadonlyMap<string | number, Writer>,
  dependencies: Dependencies,
): void {
  const places = new Map(order.map((value, place) => [sameAs(value), place]));
  const byOf = (value: Value): Transaction | undefined => {
    const by = appended.get(sameAs(value))?.transaction;
    return by?.operation.outcome === 'fail' ? undefined : by;
  };
  const unseen = [...appended.values()].flatMap(({ transaction, value }) =>
    places.has(sameAs(value)) || transaction.operation.outcome === 'fail' ? [] : [{ value, by: transaction }],
  );
  /** `after[i + 1]` holds the versions that directly follow position i; `after[0]` follows the empty list. */
  let next: readonly { value: Value; by: Transaction }[] = unseen;
  const after: (typeof next)[] = [];
  for (let place = order.length - 1; place >= -1; place--) {
    after[place + 1] = next;
    const value = order[place] ?? null;
    const by = place < 0 ? undefined : byOf(value);
    if (by === undefined) continue;
    for (const version of next) dependencies.add(by.id, version.by.id, WW, key, version.value);
    next = [{ value, by }];
  }
  for (const { transaction, list } of reads) {
    const last = list.at(-1);
    const by = last === undefined ? undefined : byOf(last);
    if (by !== undefined && last !== undefined) dependencies.add(by.id, transaction.id, WR, key, last);
    const place = last === undefined ? -1 : (places.get(sameAs(last)) ?? order.length);
    for (const version of after[place + 1] ?? [])
      dependencies.add(transaction.id, version.by.id, RW, key, version.value);
  }
}

/** Finds committed appends on top of an aborted one. */
function findDirtyUpdates(
  key: string,
  order: readonly Value[],
  appended: ReadonlyMap<string | number, Writer>,
  anomalies: AnomalyList,
): void {
  let aborted: Operation | undefined;
  for (const value of order) {
    const operation = appended.get(sameAs(value))?.transaction.operation;
    if (operation?.outcome === 'fail') aborted = operation;
    if (operation?.outcome !== 'ok') continue;
    const failed = aborted;
    if (failed !== undefined)
      anomalies.add(
        'dirty-update',
        [failed, operation],
        () => `${nameOf(operation)} appended to ${key} on top of a write by ${nameOf(failed)}, which failed`,
      );
    aborted = undefined;
  }
}
