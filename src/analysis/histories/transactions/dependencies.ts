/**
 * The dependencies between transactions, each of which says that one transaction must come before another.
 * They follow from the data that the transactions read and wrote, from the order within one client (process),
 * or from real time.
 */
import type { HistoryValue } from '../value.ts';
import type { Transaction } from './transaction.ts';

/**
 * Dependency types, as bit flags: write-write, write-read, read-write (anti-dependency), process and real-time
 * order.
 */
export const WW = 1;
export const WR = 2;
export const RW = 4;
export const PROCESS = 8;
export const REALTIME = 16;

export interface TransactionDependency {
  from: number;
  to: number;
  /** One of the flags. */
  kind: number;
  /** For a data dependency: the key, and the value that was written or not observed. */
  key?: string;
  value?: HistoryValue;
}

/** Dependencies between transactions, deduplicated by pair and type. */
export class TransactionDependencies {
  readonly all: TransactionDependency[] = [];
  readonly #known = new Set<number>();
  readonly #count: number;

  /** @param count the number of transactions */
  constructor(count: number) {
    this.#count = count;
  }

  add(from: number, to: number, kind: number, key?: string, value?: HistoryValue): void {
    if (from === to) return;
    // The flags are below 32, so this number is unique for each pair and type.
    const name = (from * this.#count + to) * 32 + kind;
    if (this.#known.has(name)) return;
    this.#known.add(name);
    this.all.push({
      from,
      to,
      kind,
      ...(key !== undefined && { key }),
      ...(value !== undefined && { value }),
    });
  }
}

/** A transaction and an immediate successor, which began after it completed. */
export type TransactionPair = readonly [before: Transaction, after: Transaction];

/** Consecutive transactions of each client. */
export function processOrder(transactions: readonly Transaction[]): TransactionPair[] {
  const frontier = new Map<string, Transaction>();
  const pairs: TransactionPair[] = [];
  for (const transaction of byCall(transactions)) {
    const { process, calledAt, outcome } = transaction.operation;
    // Without a process, the client is unknown.
    if (process === 'nil' || outcome === 'fail') continue;
    const before = frontier.get(process);
    if (before !== undefined && before.operation.endedAt < calledAt) pairs.push([before, transaction]);
    frontier.set(process, transaction);
  }
  return pairs;
}

/** The transitive reduction of the real-time order. */
export function realtimeOrder(transactions: readonly Transaction[]): TransactionPair[] {
  const began = byCall(transactions.filter(({ operation }) => operation.outcome !== 'fail'));
  const ended = began
    .filter(({ operation }) => operation.outcome === 'ok')
    .sort((a, b) => a.operation.endedAt - b.operation.endedAt);
  const pairs: TransactionPair[] = [];
  /** The frontier: completed transactions that no other completed transaction follows. */
  let frontier: Transaction[] = [];
  const before = new Map<Transaction, readonly Transaction[]>();
  let next = 0;
  for (const transaction of began) {
    for (; next < ended.length; next++) {
      const done = ended[next];
      if (done === undefined || done.operation.endedAt >= transaction.operation.calledAt) break;
      const older = new Set(before.get(done));
      frontier = [...frontier.filter((other) => !older.has(other)), done];
    }
    if (!transaction.operation.invoked) continue;
    before.set(transaction, frontier);
    for (const done of frontier) pairs.push([done, transaction]);
  }
  return pairs;
}

function byCall(transactions: readonly Transaction[]): Transaction[] {
  return [...transactions].sort((a, b) => a.operation.calledAt - b.operation.calledAt);
}
