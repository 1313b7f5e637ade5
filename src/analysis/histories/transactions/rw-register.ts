/**
 * Analyzes transactions that read and write registers. It finds anomalies and the dependencies between
 * transactions: WW (one overwrote the other's value), WR (one read the other's value) and RW (one read a
 * value that the other overwrote). A version is one value of a register. G1a is a read of an aborted write,
 * and G1b a read of an intermediate one.
 */
import type { HistoryArguments } from '../arguments.ts';
import type { AnomalyList } from '../check.ts';
import { failedAfter } from '../operation.ts';
import { formatValue, type HistoryValue, valueKey } from '../value.ts';
import {
  processOrder,
  RW,
  realtimeOrder,
  type TransactionDependencies,
  type TransactionPair,
  WR,
  WW,
} from './dependencies.ts';
import { Graph } from './graph.ts';
import {
  checkInternalRegisters,
  describeTransaction,
  externalReads,
  externalWrites,
  type Transaction,
  type Writers,
} from './transaction.ts';

/**
 * Infers dependencies and anomalies from transactions on read-write registers, as Elle does. Each value is written
 * once, so a read identifies its writer. The version order is only partly known.
 * @returns the reads of values that were never written
 */
export function analyzeRwRegister(
  transactions: readonly Transaction[],
  writers: Writers,
  guarantees: KeyGuarantees,
  dependencies: TransactionDependencies,
  anomalies: AnomalyList,
): string[] {
  const unwritten: string[] = [];
  const byKey = new Map<string, Set<Transaction>>();
  for (const transaction of transactions) {
    const { operation, ops } = transaction;
    if (operation.outcome === 'fail') continue;
    for (const { key } of ops) byKey.getOrInsertComputed(key, () => new Set()).add(transaction);
    if (operation.outcome !== 'ok') continue;
    checkInternalRegisters(transaction, anomalies);
    for (const { f, key, value } of ops) {
      if (f !== 'read' || value === null) continue;
      const writer = writers.get(key)?.get(valueKey(value));
      const by = writer?.transaction.operation;
      if (writer === undefined || by === undefined || failedAfter(by, operation))
        unwritten.push(`${key} = ${formatValue(value)} (line ${operation.line})`);
      else if (by.outcome === 'fail')
        anomalies.add(
          'G1a',
          [by, operation],
          () =>
            `aborted read: ${describeTransaction(operation)} read ${key} = ${formatValue(value)}, written by ${describeTransaction(by)}, which failed`,
        );
      else if (writer.isOverwritten && by !== operation)
        anomalies.add(
          'G1b',
          [by, operation],
          () =>
            `intermediate read: ${describeTransaction(operation)} read ${key} = ${formatValue(value)}, which ${describeTransaction(by)} wrote and then overwrote`,
        );
    }
  }
  for (const [key, accessing] of byKey) {
    const { versions, edges } = orderVersions(key, [...accessing], guarantees, anomalies);
    // Reads of a value that was written twice cannot be attributed to a writer.
    for (const version of versions) if (version.writers.length > 1) version.writers = version.readers = [];
    for (const { value, writers: by, readers } of versions)
      for (const writer of by)
        for (const reader of readers) dependencies.add(writer.id, reader.id, WR, key, value);
    for (const { from, to } of edges) {
      const [earlier, later] = [versions[from], versions[to]];
      for (const writer of later?.writers ?? []) {
        for (const before of earlier?.writers ?? [])
          dependencies.add(before.id, writer.id, WW, key, later?.value);
        for (const reader of earlier?.readers ?? [])
          dependencies.add(reader.id, writer.id, RW, key, later?.value);
      }
    }
  }
  return unwritten;
}

/** What may be assumed about each individual register. */
type KeyGuarantees = Pick<HistoryArguments, 'linearizable_keys' | 'sequential_keys' | 'wfr_keys'>;

interface RegisterVersion {
  value: HistoryValue;
  writers: Transaction[];
  readers: Transaction[];
}

interface VersionOrder {
  versions: RegisterVersion[];
  /** Indexes of an earlier and a later version. */
  edges: { from: number; to: number }[];
}

/** The first and the last version of a register within a transaction. */
interface Access {
  transaction: Transaction;
  first: number;
  last: number;
}

/**
 * The partial version order of a register. Nil precedes every version, and each guarantee adds edges. A guarantee
 * that would create a cycle is violated: it is reported as an anomaly and its edges are dropped.
 */
function orderVersions(
  key: string,
  transactions: readonly Transaction[],
  guarantees: KeyGuarantees,
  anomalies: AnomalyList,
): VersionOrder {
  const versions: RegisterVersion[] = [{ value: null, writers: [], readers: [] }];
  const numbers = new Map<string | number, number>([[valueKey(null), 0]]);
  const internVersion = (value: HistoryValue): number => {
    const known = numbers.get(valueKey(value));
    if (known !== undefined) return known;
    numbers.set(valueKey(value), versions.length);
    return versions.push({ value, writers: [], readers: [] }) - 1;
  };
  const accesses = new Map<Transaction, Access>();
  for (const transaction of transactions) {
    const read = externalReads(transaction).get(key);
    const written = externalWrites(transaction).get(key);
    if (read !== undefined) versions[internVersion(read)]?.readers.push(transaction);
    if (written !== undefined) versions[internVersion(written)]?.writers.push(transaction);
    const first = read ?? written;
    const last = written ?? read;
    if (first !== undefined && last !== undefined)
      accesses.set(transaction, { transaction, first: internVersion(first), last: internVersion(last) });
  }
  const all = [...accesses.values()];
  let edges = versions.slice(1).map((_version, i) => ({ from: 0, to: i + 1 }));
  const add = (source: string, more: { from: number; to: number }[]): void => {
    const together = [...edges, ...more.filter(({ from, to }) => from !== to)];
    const cycle = findCycle(versions.length, together);
    if (cycle === undefined) edges = together;
    else
      reportCycle(
        key,
        source,
        cycle.flatMap((version) => versions[version] ?? []),
        anomalies,
      );
  };
  const between = (pairs: readonly TransactionPair[]): { from: number; to: number }[] =>
    pairs.flatMap(([before, after]) => {
      const [from, to] = [accesses.get(before)?.last, accesses.get(after)?.first];
      return from === undefined || to === undefined ? [] : [{ from, to }];
    });
  // Writes follow reads: a transaction's write is a later version than the one that it read.
  if (guarantees.wfr_keys)
    add(
      'writes follow reads',
      all.map(({ first, last }) => ({ from: first, to: last })),
    );
  const accessing = all.map(({ transaction }) => transaction);
  if (guarantees.sequential_keys)
    add('each register is sequentially consistent', between(processOrder(accessing)));
  if (guarantees.linearizable_keys) add('each register is linearizable', between(realtimeOrder(accessing)));
  return { versions, edges };
}

/** The members of a cyclic component, if there is one. */
function findCycle(size: number, edges: readonly { from: number; to: number }[]): number[] | undefined {
  const component = new Graph(size, edges).components();
  const groups = Map.groupBy(component.keys(), (version) => component[version]);
  return groups.values().find((members) => members.length > 1);
}

function reportCycle(
  key: string,
  source: string,
  versions: readonly RegisterVersion[],
  anomalies: AnomalyList,
): void {
  const involved = new Set(versions.flatMap(({ writers, readers }) => [...writers, ...readers]));
  const operations = [...involved].map(({ operation }) => operation).sort((a, b) => a.calledAt - b.calledAt);
  const values = versions.map(({ value }) => formatValue(value)).join(', ');
  anomalies.add(
    'cyclic-versions',
    operations,
    () =>
      `${key} went back to an earlier value (the versions ${values} form a cycle), which contradicts the assumption that ${source}`,
  );
}
