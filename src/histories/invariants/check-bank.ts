import { AnomalyList } from '../anomaly-list.ts';
import type { Check } from '../check.ts';
import { isCalled } from '../objects/models/function-names.ts';
import type { Operation } from '../operation.ts';
import type { HistoryRequest } from '../request.ts';
import { isMap, textOf, type Value } from '../value.ts';
import { conclude } from './conclude.ts';

/** Transfers between accounts: every read must return the same total, and no negative balance unless allowed. */
export function checkBank(operations: readonly Operation[], request: HistoryRequest): Check {
  const anomalies = new AnomalyList();
  const reads = operations.flatMap((operation) => {
    const { f, outcome, output } = operation;
    return outcome === 'ok' && isCalled(f, 'read') && isMap(output) ? [{ operation, balances: output }] : [];
  });
  const given = totalOf(request.initialValue);
  const expected = given ?? mostCommon(reads.map(({ balances }) => totalOf(balances) ?? 0));
  for (const { operation, balances } of reads) {
    const who = `process ${operation.process} (line ${operation.endLine ?? operation.line})`;
    const missing = [...balances].find(([, balance]) => typeof balance !== 'number');
    if (missing !== undefined) {
      anomalies.add('nil-balance', [operation], () => `${who} read no balance for account ${missing[0]}`);
      continue;
    }
    const total = totalOf(balances);
    if (total !== expected)
      anomalies.add(
        'wrong-total',
        [operation],
        () =>
          `${who} read a total balance of ${total} instead of ${expected}: it saw a partial transfer, or money was lost or created`,
      );
    const debt = [...balances].find(([, balance]) => Number(balance) < 0);
    if (debt !== undefined && !request.allowNegative)
      anomalies.add(
        'negative-value',
        [operation],
        () => `${who} read ${textOf(debt[1])} in account ${debt[0]}`,
      );
  }
  const notes =
    given === undefined && reads.length > 0
      ? [`${expected} is assumed to be the total: most reads return it`]
      : [];
  return conclude(anomalies, reads.length, notes);
}

/** The sum of all balances. A plain number is the total itself. */
function totalOf(value: Value | undefined): number | undefined {
  if (typeof value === 'number') return value;
  if (!isMap(value)) return undefined;
  let total = 0;
  for (const balance of value.values()) total += typeof balance === 'number' ? balance : 0;
  return total;
}

/** Ties go to the first value. */
function mostCommon(totals: readonly number[]): number {
  const counts = new Map<number, number>();
  for (const total of totals) counts.set(total, (counts.get(total) ?? 0) + 1);
  let best = totals[0] ?? 0;
  for (const [total, count] of counts) if (count > (counts.get(best) ?? 0)) best = total;
  return best;
}
