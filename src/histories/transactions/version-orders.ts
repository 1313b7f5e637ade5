import { groupBy } from '../../statistics/collections.ts';
import type { AnomalyList } from '../anomaly-list.ts';
import { sameAs } from '../same-as.ts';
import { textOf, type Value } from '../value.ts';
import { type Pair, processOrder, realtimeOrder } from './client-orders.ts';
import { Graph } from './graph.ts';
import { externalReads, externalWrites, type Transaction } from './transaction.ts';

/** What may be assumed about each individual register. */
export interface KeyGuarantees {
  linearizableKeys: boolean;
  sequentialKeys: boolean;
  /** Writes follow reads: a transaction's write is a later version than the one that it read. */
  wfrKeys: boolean;
}

interface Version {
  value: Value;
  writers: Transaction[];
  readers: Transaction[];
}

export interface VersionOrder {
  versions: Version[];
  /** Indexes of an earlier and a later version. */
  edges: { from: number; to: number }[];
}

/** The first and the last version of a register within a transaction. */
interface Touch {
  transaction: Transaction;
  first: number;
  last: number;
}

/**
 * The partial version order of a register. Nil precedes every version, and each guarantee adds edges. A guarantee
 * that would create a cycle is violated: it is reported as an anomaly and its edges are dropped.
 */
export function orderVersions(
  key: string,
  transactions: readonly Transaction[],
  guarantees: KeyGuarantees,
  anomalies: AnomalyList,
): VersionOrder {
  const versions: Version[] = [{ value: null, writers: [], readers: [] }];
  const numbers = new Map<string | number, number>([[sameAs(null), 0]]);
  const versionOf = (value: Value): number => {
    const known = numbers.get(sameAs(value));
    if (known !== undefined) return known;
    numbers.set(sameAs(value), versions.length);
    return versions.push({ value, writers: [], readers: [] }) - 1;
  };
  const touches = new Map<Transaction, Touch>();
  for (const transaction of transactions) {
    const read = externalReads(transaction).get(key);
    const written = externalWrites(transaction).get(key);
    if (read !== undefined) versions[versionOf(read)]?.readers.push(transaction);
    if (written !== undefined) versions[versionOf(written)]?.writers.push(transaction);
    const first = read ?? written;
    const last = written ?? read;
    if (first !== undefined && last !== undefined)
      touches.set(transaction, { transaction, first: versionOf(first), last: versionOf(last) });
  }
  const all = [...touches.values()];
  let edges = versions.slice(1).map((_version, i) => ({ from: 0, to: i + 1 }));
  const add = (source: string, more: { from: number; to: number }[]): void => {
    const together = [...edges, ...more.filter(({ from, to }) => from !== to)];
    const circle = circleOf(versions.length, together);
    if (circle === undefined) edges = together;
    else
      tellCircle(
        key,
        source,
        circle.flatMap((version) => versions[version] ?? []),
        anomalies,
      );
  };
  const between = (pairs: readonly Pair[]): { from: number; to: number }[] =>
    pairs.flatMap(([before, after]) => {
      const [from, to] = [touches.get(before)?.last, touches.get(after)?.first];
      return from === undefined || to === undefined ? [] : [{ from, to }];
    });
  if (guarantees.wfrKeys)
    add(
      'writes follow reads',
      all.map(({ first, last }) => ({ from: first, to: last })),
    );
  const touching = all.map(({ transaction }) => transaction);
  if (guarantees.sequentialKeys)
    add('each register is sequentially consistent', between(processOrder(touching)));
  if (guarantees.linearizableKeys) add('each register is linearizable', between(realtimeOrder(touching)));
  return { versions, edges };
}

/** The members of a cyclic component, if there is one. */
function circleOf(size: number, edges: readonly { from: number; to: number }[]): number[] | undefined {
  const component = new Graph(size, edges).components();
  const groups = groupBy(component.keys(), (version) => component[version]);
  return [...groups.values()].find((members) => members.length > 1);
}

function tellCircle(key: string, source: string, versions: readonly Version[], anomalies: AnomalyList): void {
  const touched = new Set(versions.flatMap(({ writers, readers }) => [...writers, ...readers]));
  const operations = [...touched].map(({ operation }) => operation).sort((a, b) => a.calledAt - b.calledAt);
  const values = versions.map(({ value }) => textOf(value)).join(', ');
  anomalies.add(
    'cyclic-versions',
    operations,
    () =>
      `${key} went back to an earlier value (the versions ${values} form a cycle), which contradicts the assumption that ${source}`,
  );
}
