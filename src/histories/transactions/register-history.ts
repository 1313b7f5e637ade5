import type { AnomalyList } from '../anomaly-list.ts';
import { sameAs } from '../same-as.ts';
import { textOf } from '../value.ts';
import { type Dependencies, RW, WR, WW } from './dependencies.ts';
import { inspectRegisters, nameOf } from './inspect-inside.ts';
import type { Writers } from './inspect-transactions.ts';
import type { Transaction } from './transaction.ts';
import { type KeyGuarantees, orderVersions } from './version-orders.ts';

/**
 * Infers dependencies and anomalies from transactions on read-write registers, as Elle does. Each value is written
 * once, so a read identifies its writer. The version order is only partly known.
 * @returns the reads of values that were never written
 */
export function inspectRegisterHistory(
  transactions: readonly Transaction[],
  writers: Writers,
  guarantees: KeyGuarantees,
  dependencies: Dependencies,
  anomalies: AnomalyList,
): string[] {
  const unwritten: string[] = [];
  const byKey = new Map<string, Set<Transaction>>();
  for (const transaction of transactions) {
    const { operation, parts } = transaction;
    if (operation.outcome === 'fail') continue;
    for (const { key } of parts) byKey.set(key, (byKey.get(key) ?? new Set()).add(transaction));
    if (operation.outcome !== 'ok') continue;
    inspectRegisters(transaction, anomalies);
    for (const { f, key, value } of parts) {
      if (f !== 'read' || value === null) continue;
      const writer = writers.get(key)?.get(sameAs(value));
      const by = writer?.transaction.operation;
      if (writer === undefined || by === undefined)
        unwritten.push(`${key} = ${textOf(value)} (line ${operation.line})`);
      else if (by.outcome === 'fail')
        anomalies.add(
          'G1a',
          [by, operation],
          () =>
            `aborted read: ${nameOf(operation)} read ${key} = ${textOf(value)}, written by ${nameOf(by)}, which failed`,
        );
      else if (writer.isOverwritten && by !== operation)
        anomalies.add(
          'G1b',
          [by, operation],
          () =>
            `intermediate read: ${nameOf(operation)} read ${key} = ${textOf(value)}, which ${nameOf(by)} wrote and then overwrote`,
        );
    }
  }
  for (const [key, touching] of byKey) {
    const { versions, edges } = orderVersions(key, [...touching], guarantees, anomalies);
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
