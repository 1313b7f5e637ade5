import type { Transaction } from './transaction.ts';

/** A transaction and an immediate successor, which began after it completed. */
export type Pair = readonly [before: Transaction, after: Transaction];

/** Consecutive transactions of each client. */
export function processOrder(transactions: readonly Transaction[]): Pair[] {
  const latest = new Map<string, Transaction>();
  const pairs: Pair[] = [];
  for (const transaction of byCall(transactions)) {
    const { process, calledAt, outcome } = transaction.operation;
    // Without a process, the client is unknown.
    if (process === 'nil' || outcome === 'fail') continue;
    const before = latest.get(process);
    if (before !== undefined && before.operation.endedAt < calledAt) pairs.push([before, transaction]);
    latest.set(process, transaction);
  }
  return pairs;
}

/** The transitive reduction of the real-time order. */
export function realtimeOrder(transactions: readonly Transaction[]): Pair[] {
  const began = byCall(transactions.filter(({ operation }) => operation.outcome !== 'fail'));
  const ended = began
    .filter(({ operation }) => operation.outcome === 'ok')
    .sort((a, b) => a.operation.endedAt - b.operation.endedAt);
  const pairs: Pair[] = [];
  /** The frontier: completed transactions that no other completed transaction follows. */
  let latest: Transaction[] = [];
  const before = new Map<Transaction, readonly Transaction[]>();
  let next = 0;
  for (const transaction of began) {
    for (; next < ended.length; next++) {
      const done = ended[next];
      if (done === undefined || done.operation.endedAt >= transaction.operation.calledAt) break;
      const older = new Set(before.get(done));
      latest = [...latest.filter((other) => !older.has(other)), done];
    }
    if (!transaction.operation.invoked) continue;
    before.set(transaction, latest);
    for (const done of latest) pairs.push([done, transaction]);
  }
  return pairs;
}

function byCall(transactions: readonly Transaction[]): Transaction[] {
  return [...transactions].sort((a, b) => a.operation.calledAt - b.operation.calledAt);
}
