/**
 * Drops the duplicates of requests that a node logged twice: in two files, such as its output and an export, or in two
 * layouts. Each such file or layout is a *source*. `diagnosis/run/request-lines.ts` applies this to the rows of each
 * operation, so that no request is counted twice.
 */

import type { Rows, Times } from '#common/time-order';
import { inTimeOrder, periodOf, rowsWithin } from '#common/time-order';

type KindOf = (row: number) => { node: string | undefined; source: string; status: number | undefined };

/** The two records of a request are at most this far apart, since one source may have only whole seconds. */
const MAX_APART_MS = 1_000;
/**
 * Two sources log the same requests if this share of each can be paired by time and status, within the time that both
 * cover. Sources with 100 and 98 lines need 95 pairs.
 */
const MIN_PAIRED = 0.95;
/** Each source is compared with at most this number of larger sources. */
const MAX_COMPARED = 3;

/** The rows of one operation, with one row for each request. */
export function withoutDuplicates(table: Times, rows: Rows, kindOf: KindOf): Rows {
  const byKind = new Map<ReturnType<KindOf>, number[]>();
  const { source } = rows.length > 0 ? kindOf(rows[0] ?? 0) : { source: '' };
  if (rows.every((row) => kindOf(row).source === source)) return rows;
  for (const row of rows) byKind.getOrInsert(kindOf(row), []).push(row);
  const duplicates = new Set<number>();
  for (const kinds of Map.groupBy(byKind.keys(), ({ node }) => node).values()) {
    const bySource = Map.groupBy(kinds, (kind) => kind.source);
    if (bySource.size === 1) continue;
    const sources = [...bySource.values()]
      .map((kinds) => inTimeOrder(table, Int32Array.from(kinds.flatMap((kind) => byKind.get(kind) ?? []))))
      .sort((a, b) => b.length - a.length);
    for (const [i, smaller] of sources.entries())
      for (const larger of sources.slice(0, Math.min(i, MAX_COMPARED)))
        for (const row of duplicatesAmong(table, smaller, larger, kindOf)) duplicates.add(row);
  }
  return duplicates.size === 0 ? rows : rows.filter((row) => !duplicates.has(row));
}

/** The rows of the smaller source that repeat a row of the larger. Empty if the two log different requests. */
function duplicatesAmong(table: Times, smaller: Rows, larger: Rows, kindOf: KindOf): number[] {
  const sharedWith = (rows: Rows, other: Rows, slackMs: number): Rows => {
    const { startMs = 0, endMs = 0 } = periodOf(table, other) ?? {};
    return rowsWithin(table, rows, { startMs: startMs - slackMs, endMs: endMs + slackMs });
  };
  const [ours, theirs] = [
    sharedWith(smaller, larger, MAX_APART_MS),
    sharedWith(larger, smaller, MAX_APART_MS),
  ];
  // The files of a rotated log hardly overlap in time, and hold no duplicates.
  if (2 * sharedWith(smaller, larger, 0).length < smaller.length) return [];
  const others = Map.groupBy(theirs, (row) => kindOf(row).status);
  const duplicates: number[] = [];
  for (const [status, statusRows] of Map.groupBy(ours, (row) => kindOf(row).status)) {
    const times = (others.get(status) ?? []).map((row) => table.timeOf(row));
    let next = 0;
    for (const row of statusRows) {
      while ((times[next] ?? Infinity) < table.timeOf(row) - MAX_APART_MS) next++;
      if ((times[next] ?? Infinity) > table.timeOf(row) + MAX_APART_MS) continue;
      duplicates.push(row);
      next++;
    }
  }
  const expected = Math.max(sharedWith(smaller, larger, 0).length, sharedWith(larger, smaller, 0).length);
  return duplicates.length >= MIN_PAIRED * expected ? duplicates : [];
}
