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
  /** The same kind in that run. */
  like?(log: KindLog): KindLog | undefined;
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
  const kinds = new Map<string, KindLog>();
  const add = (key: string, log: KindLog, records: number): void => {
    increment(counts, key, records);
    if (log.rows.length > (kinds.get(key)?.rows.length ?? 0)) kinds.set(key, log);
  };
  for (const log of healthy.kinds) add(describeKind(log.kind), log, recordsOf(healthy, log.rows));
  for (const { 0: first, length } of healthy.rowsByVariant)
    if (first !== undefined) add(formKey(healthy, first), healthy.kindOf(first), length);
  // The templates of two runs are mined apart, so that one line may have a wildcard in only one of them.
  const keyOf = ({ kind, rows }: KindLog): string =>
    counts.has(describeKind(kind)) ? describeKind(kind) : formKey(run, rows[0] ?? 0);
  return {
    run: healthy,
    like: (log) => kinds.get(keyOf(log)),
    expected: (log) => scaled(counts.get(keyOf(log)) ?? 0, allRecords(healthy), run),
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
