/** What a healthy run logs, for comparing another run with it. */

import { increment } from '#common/counting';
import { shapeOf } from '#formats/logs/templates/shape';
import { describeKind } from '#telemetry/table/kinds';
import type { FactBase } from '../run/observations.ts';
import { allRecords, recordsOf } from '../run/omitted.ts';
import type { KindLog, Run } from '../run/run.ts';

export interface Baseline {
  /** How many records of a kind the healthy run leads one to expect. Undefined if it cannot tell. */
  expected(log: KindLog): number | undefined;
  /** The healthy run, if its files were given. */
  readonly run?: Run;
  /** If it was stored: the memory that holds it, and what differs from it besides the counts of kinds. */
  readonly source?: string;
  readonly facts?: readonly BaselineFact[];
}

export type BaselineFact = FactBase & { readonly template: string } & (
    | {
        readonly type: 'longer-duration';
        readonly label: string;
        readonly beforeMs: number;
        readonly nowMs: number;
      }
    /** The run has no such line, and the baseline `count` of them. */
    | { readonly type: 'missing-line'; readonly count: number }
  );

export function baselineOf(healthy: Run, run: Run): Baseline {
  const counts = new Map<string, number>();
  for (const { kind, rows } of healthy.kinds) increment(counts, describeKind(kind), recordsOf(healthy, rows));
  for (const rows of healthy.rowsByVariant)
    if (rows[0] !== undefined) increment(counts, formKey(healthy, rows[0]), rows.length);
  return {
    run: healthy,
    expected({ kind, rows }) {
      // The templates of two runs are mined apart, so that one line may have a wildcard in only one of them.
      const count = counts.get(describeKind(kind)) ?? counts.get(formKey(run, rows[0] ?? 0)) ?? 0;
      return scaled(count, allRecords(healthy), run);
    },
  };
}

/** A count in a healthy run of so many records, if that were as long as `run`. It is never less than the count. */
export function scaled(count: number, records: number, run: Run): number {
  return count * Math.max(1, allRecords(run) / Math.max(1, records));
}

function formKey(run: Run, row: number): string {
  const { level, status, message, members, cause = '' } = run.table.formOf(row);
  const { outcome } = run.kindOf(row).kind;
  return [level, status ?? outcome, shapeOf(message), shapeOf(cause), ...(members?.values() ?? [])].join(
    '\n',
  );
}
