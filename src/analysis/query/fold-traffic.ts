/**
 * Shortens a listing of the messages that replicas send each other. A *fold* is a group of similar messages (see
 * `replicaTrafficOf`). Only its first record is listed, with a note on the rest.
 */

import type { LoadedTable } from '#telemetry/table/load-table';
import { describeFold, replicaTrafficOf } from '#telemetry/table/replica-traffic';

/**
 * @param rows the matching rows of the table, in the order of the answer
 * @returns the rows to list, and a note for each row that stands for several
 */
export function foldTraffic(
  loaded: LoadedTable,
  rows: readonly number[],
): { listed: readonly number[]; notes: Map<number, string> } {
  const { foldOf } = replicaTrafficOf(loaded);
  const notes = new Map<number, string>();
  if (foldOf.size === 0) return { listed: rows, notes };
  for (const [fold, ofFold] of Map.groupBy(rows, (row) => foldOf.get(row))) {
    if (fold === undefined || ofFold.length < 2) continue;
    const matching = new Set(ofFold);
    const messages = fold.messages.filter(({ row }) => matching.has(row));
    notes.set(ofFold[0] ?? 0, describeFold(fold, messages));
  }
  const noted = new Set(notes.keys().map((row) => foldOf.get(row)));
  return { listed: rows.filter((row) => notes.has(row) || !noted.has(foldOf.get(row))), notes };
}
