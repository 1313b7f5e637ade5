import type { AnomalyList } from '../anomaly-list.ts';
import { sameAs } from '../same-as.ts';
import { textOf, type Value } from '../value.ts';
import { externalReads, type Transaction } from './transaction.ts';

/** The transaction that wrote a value. A failed writer gives way to one that did not fail. */
export interface Writer {
  transaction: Transaction;
  value: Value;
  /** Whether the same transaction wrote the key again later. */
  isOverwritten: boolean;
}

/** Writers by key and value. */
export type Writers = ReadonlyMap<string, ReadonlyMap<string | number, Writer>>;

/**
 * Indexes writes. A value written by several transactions is ambiguous: it is left out and listed in `duplicates`.
 */
export function indexWriters(transactions: readonly Transaction[]): { writers: Writers; twice: string[] } {
  const writers = new Map<string, Map<string | number, Writer>>();
  const twice: string[] = [];
  const ambiguous: [Map<string | number, Writer>, string | number][] = [];
  for (const transaction of transactions) {
    const latest = new Map<string, Writer>();
    for (const { f, key, value } of transaction.parts) {
      if (f === 'read') continue;
      const before = latest.get(key);
      if (before !== undefined) before.isOverwritten = true;
      const writer: Writer = { transaction, value, isOverwritten: false };
      latest.set(key, writer);
      const ofKey = writers.get(key) ?? new Map<string | number, Writer>();
      writers.set(key, ofKey);
      const other = ofKey.get(sameAs(value));
      const failed = transaction.operation.outcome === 'fail';
      if (other !== undefined && !failed && other.transaction.operation.outcome !== 'fail') {
        const lines = `lines ${other.transaction.operation.line} and ${transaction.operation.line}`;
        twice.push(`${key} = ${textOf(value)} (${lines})`);
        ambiguous.push([ofKey, sameAs(value)]);
      }
      if (other === undefined || !failed) ofKey.set(sameAs(value), writer);
    }
  }
  for (const [ofKey, name] of ambiguous) ofKey.delete(name);
  return { writers, twice };
}

/**
 * Finds transactions that read the same state of a key and then wrote it (Adya's H-lost). In either order, one
 * overwrote the other without observing it.
 */
export function findLostUpdates(transactions: readonly Transaction[], anomalies: AnomalyList): void {
  const byState = new Map<string, { key: string; state: Value; updates: Transaction[] }>();
  for (const transaction of transactions) {
    if (transaction.operation.outcome !== 'ok') continue;
    const written = new Set(transaction.parts.flatMap(({ f, key }) => (f === 'write' ? [key] : [])));
    for (const [key, state] of written.size === 0 ? [] : externalReads(transaction)) {
      if (!written.has(key)) continue;
      const name = `${key} ${textOf(state)}`;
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
        `${updates.length} transactions (lines ${lines.join(', ')}) read ${key} as ${textOf(state)} and then wrote it: all but one update were lost`,
    );
  }
}
