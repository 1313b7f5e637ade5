/**
 * Finds nodes whose clocks seem to be off, because they log the same events as other nodes, but always
 * earlier or later by the same time. A wrong clock makes the order of events across logs misleading.
 */

import { maxBy } from '#common/collections';
import { lengthOf } from '#common/interval';
import { median } from '#common/statistics/quantile';
import { timedRows } from '#common/time-order';
import { recordBody } from '#telemetry/table/record-body';
import type { FactBase } from '../../run/observations.ts';
import type { Run } from '../../run/run.ts';
import type { Phases } from './phases.ts';

/** This many records of the rarest kinds are read. */
const MAX_RECORDS = 1_500;
/** The news of an event reaches a node in less than 2 s, and that delay varies by less than 0.5 s. */
const [MIN_OFFSET_MS, TOLERANCE_MS] = [2_000, 500];
/**
 * The offset must show in three separate 5 s intervals, and in more than half of the node's shared events.
 */
const MIN_MOMENTS = 3;
const MOMENT_MS = 5_000;
const MAX_TOLD = 2;

export interface ClockOffset extends FactBase {
  readonly type: 'clock-offset';
  /** How much later than the other nodes this node logged, and how many events show that lag. */
  readonly lagMs: number;
  readonly events: number;
}

/** How much later than the other nodes a node logged one event. */
interface Lag {
  readonly row: number;
  readonly lagMs: number;
}

/** Times are only reported, never corrected. With two nodes either clock may be the wrong one, and the later is named. */
export function findClockOffsets(run: Run, { phaseOf }: Phases): ClockOffset[] {
  const { table } = run;
  const lags = new Map<string, Lag[]>();
  for (const rows of sharedEvents(run, (row) => phaseOf(row) === undefined)) {
    const times = rows.map((row) => table.timeOf(row));
    const usualMs = rows.length > 2 ? median(times) : Math.min(...times);
    for (const row of rows)
      lags.getOrInsert(run.nodeOf(row).name ?? '', []).push({ row, lagMs: table.timeOf(row) - usualMs });
  }
  const offsets = [...lags].flatMap(([node, nodeLags]): ClockOffset | [] => {
    const like = ({ lagMs }: Lag): Lag[] =>
      nodeLags.filter((other) => Math.abs(other.lagMs - lagMs) <= TOLERANCE_MS);
    const [first, ...others] = maxBy(nodeLags.map(like), ({ length }) => length) ?? [];
    if (first === undefined || Math.abs(first.lagMs) < MIN_OFFSET_MS) return [];
    // Two runs of one job also log the same events, one after the other, so a lag above half the log's length
    // is no offset.
    const { period } = run.nodeOf(first.row);
    if (period === undefined || 2 * Math.abs(first.lagMs) > lengthOf(period)) return [];
    const agreeing = [first, ...others];
    const moments = new Set(agreeing.map(({ row }) => Math.floor(table.timeOf(row) / MOMENT_MS)));
    if (moments.size < MIN_MOMENTS || 2 * agreeing.length <= nodeLags.length) return [];
    return {
      type: 'clock-offset',
      lagMs: first.lagMs,
      events: agreeing.length,
      place: run.placeOf(first.row),
      period: undefined,
      nodes: [node],
    };
  });
  return offsets.slice(0, MAX_TOLD);
}

/** The rows of each text that has a number or an id, and that several nodes log once each. */
function sharedEvents(run: Run, isCounted: (row: number) => boolean): number[][] {
  const kinds = run.kinds
    .filter(
      ({ rows }) =>
        rows.length <= MAX_RECORDS && rows.some((row) => run.nodeOf(row) !== run.nodeOf(rows[0] ?? 0)),
    )
    .sort((a, b) => a.rows.length - b.rows.length);
  const rows: number[] = [];
  for (const kind of kinds)
    if (rows.length + kind.rows.length <= MAX_RECORDS) rows.push(...timedRows(run.table, kind.rows));
  const byText = Map.groupBy(
    rows.sort((a, b) => a - b),
    (row) => recordBody(run.access.reader.event(row)),
  );
  return [...byText].flatMap(([text, textRows]) => {
    const nodes = new Set(textRows.map((row) => run.nodeOf(row).name));
    const isShared = textRows.length > 1 && nodes.size === textRows.length && !nodes.has(undefined);
    return isShared && /\d/.test(text) && textRows.every(isCounted) ? [textRows] : [];
  });
}
