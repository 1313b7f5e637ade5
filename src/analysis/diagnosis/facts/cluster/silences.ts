/**
 * Finds silences: times of 8 s or more in which a node that used to log regularly logged nothing, as when it
 * is paused or hangs. Its habit is how it logged just before. A lifetime is the records of one process.
 */

import { lengthOf, type Period } from '#common/interval';
import { countBefore, nextPause, rowsWithin } from '#common/time-order';
import { mayBeZoneGap } from '#telemetry/table/zone-gaps';
import { endAfter, type Run } from '../../run/run.ts';
import type { Lifetime } from './lifetimes.ts';
import type { Phases } from './phases.ts';

export interface Silence {
  readonly lifetime: Lifetime;
  /** The last record before the silence. */
  readonly row: number;
  readonly period: Period;
  /** Whether it lasts until the end of the logs. */
  readonly isFinal: boolean;
  /** Whether other nodes logged during it. */
  readonly isAlone: boolean;
  /** Whether the last record before it is one that the node often logs, and so no sign that it was done. */
  readonly isAbrupt: boolean;
  /** The longest wait between two records in the time before. */
  readonly usualMs: number;
  /** The length of the time before the silence that was examined. */
  readonly habitMs: number;
}

/** The length of a silence divided by the longest usual wait. */
export function rarityOf({ period, usualMs }: Silence): number {
  return lengthOf(period) / usualMs;
}

const MIN_SILENCE_MS = 8_000;
/** A silence is this many times as long as any wait before it. */
const UNUSUAL = 4;
/** The time before a silence shows a habit if it has this length and this many records. */
const HABIT = { ms: 15_000, rows: 10 };
/** The time before a silence is examined for this many times its length. */
const LOOK_BACK = 3;
/** A process with more silences than this works in bursts, and none of its silences is reported. */
const MAX_SILENCES = 3;
/** A line that a node logged this often is part of its routine. */
const MIN_ROUTINE = 5;
/** Other nodes count as active if they logged this many records in the middle half of a silence. */
const MIN_OTHER_ROWS = 3;

export function findSilences(run: Run, lifetime: Lifetime, phases: Phases): Silence[] {
  const { table } = run;
  const { rows, next, end } = lifetime;
  const isOpen = next === undefined && end === undefined && run.isWhole;
  const silences: Silence[] = [];
  for (let at = 0; at < rows.length && silences.length <= MAX_SILENCES; at++) {
    at = nextPause(table, rows, at, MIN_SILENCE_MS);
    const row = rows[at] ?? 0;
    const isFinal = at === rows.length - 1;
    const startMs = table.timeOf(row);
    if (isFinal ? !isOpen : mayBeZoneGap(table, row, rows[at + 1] ?? 0)) continue;
    const endMs = isFinal ? endAfter(run, rows) : table.timeOf(rows[at + 1] ?? 0);
    if (endMs - startMs < MIN_SILENCE_MS || phases.phaseOf(row) !== undefined) continue;
    const period = { startMs, endMs };
    if (run.omitted.between(lifetime.node, period) > 0) continue;
    const habit = habitBefore(run, lifetime, at, lengthOf(period));
    if (habit === undefined) continue;
    const [isAlone, isAbrupt] = [othersWentOn(run, period), isRoutine(run, lifetime, row)];
    silences.push({ lifetime, row, period, isFinal, isAlone, isAbrupt, ...habit });
  }
  return silences.length > MAX_SILENCES ? [] : silences;
}

/** Undefined if the node was not regular before. Its start, in which any process logs a lot, does not count. */
function habitBefore(
  { table, omitted }: Run,
  { node, rows, start }: Lifetime,
  last: number,
  silenceMs: number,
): Pick<Silence, 'usualMs' | 'habitMs'> | undefined {
  const endMs = table.timeOf(rows[last] ?? 0);
  const fromMs = Math.max(endMs - LOOK_BACK * silenceMs, start?.upMs ?? -Infinity);
  const first = Math.max(0, countBefore(table, rows, fromMs) - 1);
  const habitMs = endMs - table.timeOf(rows[first] ?? 0);
  const records = last - first + omitted.within(node, { startMs: endMs - habitMs, endMs });
  if (habitMs < HABIT.ms || records < HABIT.rows) return undefined;
  const limitMs = Math.min(silenceMs, habitMs) / UNUSUAL;
  let longestMs = 0;
  for (let at = last; at > first && longestMs <= limitMs; at--) {
    const wait = { startMs: table.timeOf(rows[at - 1] ?? 0), endMs: table.timeOf(rows[at] ?? 0) };
    // Omitted records divide a wait.
    if (lengthOf(wait) > longestMs)
      longestMs = Math.max(longestMs, lengthOf(wait) / (1 + omitted.between(node, wait)));
  }
  return longestMs <= limitMs ? { usualMs: longestMs, habitMs } : undefined;
}

function othersWentOn({ table, rows, nodes, omitted }: Run, { startMs, endMs }: Period): boolean {
  const marginMs = (endMs - startMs) / UNUSUAL;
  const middle = { startMs: startMs + marginMs, endMs: endMs - marginMs };
  return (
    rowsWithin(table, rows, middle).length >= MIN_OTHER_ROWS ||
    (omitted.records > 0 && nodes.some((node) => omitted.between(node, middle) >= MIN_OTHER_ROWS))
  );
}

function isRoutine(run: Run, { rows }: Lifetime, row: number): boolean {
  const log = run.kindOf(row);
  let count = run.omitted.within(log);
  return rows.findLastIndex((other) => run.kindOf(other) === log && ++count >= MIN_ROUTINE) >= 0;
}
