/**
 * The baseline: what a healthy run of the same system logs. It says how many records of each kind (one
 * message template with its level, status and cause) to expect, and `behavior.ts` calls a kind `usual` if the
 * run stays near that number.
 *
 * `baselineOf` builds a baseline from the healthy run's files. `memory/stored-baseline.ts` builds a baseline
 * from a memory.
 */

import { increment } from '#common/counting';
import { shapeOf } from '#formats/logs/templates/shape';
import { describeKind } from '#telemetry/table/kinds';
import type { FactBase } from '../run/observations.ts';
import { allRecords, recordsOf } from '../run/omitted.ts';
import type { KindLog, Run } from '../run/run.ts';

export interface Baseline {
  /**
   * How many records of a kind to expect, going by the healthy run. Undefined if the baseline cannot tell.
   */
  expected(log: KindLog): number | undefined;
  /** The healthy run, if its files were given. */
  readonly run?: Run;
  /** The same kind in the healthy run. */
  like?(log: KindLog): KindLog | undefined;
  /**
   * Only for a stored baseline: the memory that holds it, and how the run differs apart from the counts of
   * kinds.
   */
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
    /** The baseline has `count` such lines, and the run has none. */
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
  // The templates of the two runs are mined separately, so the same line may have a wildcard in only one run.
  // A kind whose template the healthy run lacks is looked up by the shape of its first record.
  const keyOf = ({ kind, rows }: KindLog): string =>
    counts.has(describeKind(kind)) ? describeKind(kind) : formKey(run, rows[0] ?? 0);
  return {
    run: healthy,
    like: (log) => kinds.get(keyOf(log)),
    expected: (log) => scaleToRun(counts.get(keyOf(log)) ?? 0, allRecords(healthy), run),
  };
}

/**
 * Scales a count from a healthy run of `records` records up to the size of `run`, and never down. A count of
 * 10 among 1,000 records becomes 30 for a run of 3,000 records, and stays 10 for a run of 500.
 */
export function scaleToRun(count: number, records: number, run: Run): number {
  return count * Math.max(1, allRecords(run) / Math.max(1, records));
}

function formKey(run: Run, row: number): string {
  const { level, status, message, members, cause = '' } = run.table.formOf(row);
  const { outcome } = run.kindOf(row).kind;
  return [level, status ?? outcome, shapeOf(message), shapeOf(cause), ...(members?.values() ?? [])].join(
    '\n',
  );
}
