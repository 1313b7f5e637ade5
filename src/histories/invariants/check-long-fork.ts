import { counted, plural } from '../../logs/plural.ts';
import { groupBy } from '../../statistics/collections.ts';
import { AnomalyList } from '../anomaly-list.ts';
import type { Check } from '../check.ts';
import type { Operation } from '../operation.ts';
import type { HistoryRequest } from '../request.ts';
import { externalReads, readTransactions } from '../transactions/transaction.ts';
import type { Value } from '../value.ts';
import { conclude } from './conclude.ts';

interface GroupRead {
  operation: Operation;
  values: ReadonlyMap<string, Value>;
  /** How many of the keys had a value. */
  written: number;
}

/**
 * Each key is written once, and transactions read groups of keys. Of two reads of a group, one must include every
 * write that the other includes. Otherwise they observed two writes in different orders, which snapshot isolation
 * forbids.
 */
export function checkLongFork(operations: readonly Operation[], request: HistoryRequest): Check {
  const anomalies = new AnomalyList();
  const reads: GroupRead[] = [];
  const writers = new Map<string, Operation>();
  const twice: string[] = [];
  let others = 0;
  for (const transaction of readTransactions(operations, ['w', 'write'])) {
    const { operation, parts } = transaction;
    for (const { key } of operation.outcome === 'fail' ? [] : parts.filter(({ f }) => f === 'write')) {
      if (writers.has(key)) twice.push(key);
      writers.set(key, operation);
    }
    const values = externalReads(transaction);
    if (values.size < 2 || operation.outcome !== 'ok') continue;
    if (request.groupSize !== undefined && values.size !== request.groupSize) others += 1;
    else
      reads.push({
        operation,
        values,
        written: [...values.values()].filter((value) => value !== null).length,
      });
  }
  for (const group of groupBy(reads, ({ values }) => [...values.keys()].sort().join(' ')).values()) {
    group.sort((a, b) => a.written - b.written);
    for (const [i, later] of group.entries()) {
      const earlier = group[i - 1];
      const missed = [...(earlier?.values ?? [])].find(
        ([key, value]) => value !== null && later.values.get(key) === null,
      )?.[0];
      const gained = [...later.values].find(
        ([key, value]) => value !== null && earlier?.values.get(key) === null,
      )?.[0];
      if (earlier === undefined || missed === undefined || gained === undefined) continue;
      const involved = [writers.get(missed), writers.get(gained), earlier.operation, later.operation].filter(
        (one) => one !== undefined,
      );
      anomalies.add(
        'long-fork',
        involved.sort((a, b) => a.calledAt - b.calledAt),
        () =>
          `the transaction on line ${earlier.operation.line} saw the write to ${missed} but not the write to ${gained}; the transaction on line ${later.operation.line} saw the reverse`,
      );
    }
  }
  const check = conclude(
    anomalies,
    reads.length,
    others === 0
      ? []
      : [
          `${counted(others, 'read does', 'reads do')} not cover exactly ${request.groupSize} ${plural(request.groupSize ?? 0, 'key')} and ${plural(others, 'was', 'were')} not compared`,
        ],
  );
  if (twice.length === 0) return check;
  return {
    ...check,
    verdict: 'unknown',
    progress: `key ${twice[0]} was written more than once, but this model requires one write per key; set "model" to rw-register`,
  };
}
