/** The rows of the table by template and node, and by time. */

import { contains, type Period } from '../../../common/interval.ts';
import type { StreamStats } from '../pass/stream-stats.ts';
import type { TemplateStats } from '../pass/template-stats.ts';

/** The records of one template in one stream. */
export interface Source {
  readonly stream: string;
  readonly templateId: number;
  readonly stats: TemplateStats;
}

export function sourcesOf(streamStats: Iterable<StreamStats>): Source[] {
  return [...streamStats].flatMap(({ stream, templates }) =>
    [...templates].map(([templateId, stats]) => ({ stream, templateId, stats })),
  );
}

/** The time up to which no record of some sources is missing. */
export function completeUntilMs(sources: readonly Source[]): number {
  return sources.reduce((ms, { stats }) => Math.min(ms, stats.missingFromMs - 1), Infinity);
}

/** Whether all records of a log up to some time have a row. */
export function hasAllRows({ thinned, templates }: StreamStats, untilMs: number): boolean {
  return (
    thinned.length === 0 && [...templates.values()].every(({ missingFromMs }) => missingFromMs > untilMs)
  );
}

/** The rows of a log in the order in which they were read. A record without a time goes with the one before it. */
export function rowsOf(log: StreamStats | undefined, period?: Period): Uint32Array {
  const rows: number[] = [];
  for (const { table, rows: own } of log?.templates.values() ?? [])
    for (const row of own) if (period === undefined || contains(period, table.clockOf(row))) rows.push(row);
  return Uint32Array.from(rows).sort();
}
