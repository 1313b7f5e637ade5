/**
 * Follows ids, such as orders and tasks, through the logs, and reports work that went wrong although no error
 * may be logged: ids that stop, repeat a step or have two owners, and replicas that disagree. A step is a
 * type of line that an id passes through, and a family is all ids of one type.
 */

import type { Period } from '#common/interval';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { takeTurns } from '#common/take-turns';
import { inTimeOrder, periodOf } from '#common/time-order';
import type { FactBase, Observations, Phase } from '../../run/observations.ts';
import type { Run } from '../../run/run.ts';
import { writersOf } from '../../run/run.ts';
import { findAbsent } from './absences.ts';
import type { Anomaly, Case, IdAnomaly } from './anomaly.ts';
import { Counters } from './counters.ts';
import { type Family, followIds, rowsAt } from './items.ts';
import { Lines } from './lines.ts';
import { findTwoOwners } from './owners.ts';
import { findLooping, findRepeated } from './repeats.ts';
import { findDivergence } from './replicas.ts';
import { routineOf } from './routine.ts';
import { findStopped } from './stops.ts';
import { findLate, findReordered } from './timing.ts';

export interface WorkFact extends FactBase {
  readonly type: 'work';
  readonly anomaly: Anomaly;
  readonly period: Period;
  readonly lines: Lines;
}

/**
 * The harm of each anomaly, from 0 to 1, which orders the facts. Wrong data ranks above work that waits, and
 * both below an outage.
 */
export const WORK_HARM: Record<Anomaly['type'], number> = {
  'two-owners': 0.5,
  'same-version': 0.5,
  diverged: 0.5,
  repeated: 0.45,
  looping: 0.4,
  absent: 0.4,
  stopped: 0.35,
  'went-back': 0.3,
  reordered: 0.2,
  late: 0.2,
};

/** A limit that leaves more than this share of the records unchecked makes the result partial. */
const MATERIAL = 0.5;

/** @throws the reason of the signal when aborted */
export async function observeWork(
  run: Run,
  phaseOf: (row: number) => Phase | undefined,
): Promise<Observations<WorkFact>> {
  const { signal, deadlineMs = Infinity } = run.context;
  const outOfTime = { facts: [], gaps: ['the time ran out before ids were followed'] };
  if (performance.now() > deadlineMs) return outOfTime;
  // A reduced capture holds only some of the records, so ids would seem to stop and counters to skip.
  if (run.omitted.records > 0) return { facts: [] };
  const lines = await Lines.read(run);
  const counters = new Counters(lines);
  const { families, skipped } = await followIds(lines, (layout) => counters.counterOf(layout) !== undefined);
  const found: IdAnomaly[] = [];
  // Work that is under way when a node stops on purpose is dropped or done again.
  const isExcused = ({ cases }: IdAnomaly): boolean =>
    cases.every(({ item }) => phaseOf(item.rows.at(-1) ?? 0) !== undefined);
  for (const family of families) {
    await takeTurns();
    signal?.throwIfAborted();
    // Ids that were followed only in part would seem to stop.
    if (performance.now() > deadlineMs) return outOfTime;
    found.push(
      ...checkSteps(lines, family).filter((anomaly) => !isExcused(anomaly)),
      ...counters.check(family),
    );
  }
  const anomalies = [...findDivergence(lines), ...withoutRetellings(found)].sort(byImportance);

  const limits = [
    {
      records: lines.unread,
      text: `ids and replicas were not checked in ${counted(lines.unread, 'record')} with too many wordings`,
    },
    ...skipped.map(({ noun, mentions }) => ({
      records: mentions,
      text: `the ${quoteLine(noun)} ids were not followed, because too many lines name them`,
    })),
  ].filter(({ records }) => records > 0);
  const isMaterial = ({ records }: { records: number }): boolean => records > MATERIAL * run.rows.length;
  return {
    facts: anomalies.map((anomaly) => factOf(lines, anomaly)),
    gaps: limits.filter(isMaterial).map(({ text }) => text),
    warnings: limits.filter((limit) => !isMaterial(limit)).map(({ text }) => `A limit was reached: ${text}.`),
  };
}

function checkSteps(lines: Lines, family: Family): IdAnomaly[] {
  const routine = routineOf(family);
  // Ids that are not known to name work get only two checks, and only if their routine has a closing step.
  if (!family.isWork)
    return routine.closing ? [...findRepeated(lines, routine), ...findStopped(lines.run, routine)] : [];
  return [
    ...findTwoOwners(lines, family),
    ...[findRepeated, findLooping].flatMap((find) => find(lines, routine)),
    ...[findAbsent, findStopped, findLate, findReordered].flatMap((find) => find(lines.run, routine)),
  ];
}

function byImportance(a: Anomaly, b: Anomaly): number {
  const weightOf = (anomaly: Anomaly): number =>
    WORK_HARM[anomaly.type] + Number(anomaly.type === 'diverged' || anomaly.isFailure);
  return weightOf(b) - weightOf(a);
}

/** Leaves out an anomaly whose ids mostly share rows with those of a worse one: a task with two owners is also finished twice. */
function withoutRetellings(anomalies: IdAnomaly[]): IdAnomaly[] {
  const told = new Set<number>();
  return anomalies.sort(byImportance).filter(({ cases }) => {
    if (cases.filter(({ item }) => item.rows.some((row) => told.has(row))).length * 2 > cases.length)
      return false;
    for (const { item } of cases) for (const row of item.rows) told.add(row);
    return true;
  });
}

function factOf(lines: Lines, anomaly: Anomaly): WorkFact {
  const { run } = lines;
  const rows = signsOf(anomaly);
  // Only rows with a time are checked.
  const period = periodOf(run.table, inTimeOrder(run.table, Int32Array.from(rows))) ?? {
    startMs: 0,
    endMs: 0,
  };
  const cited =
    anomaly.type === 'diverged'
      ? (anomaly.odd ?? anomaly.reports[0])
      : anomaly.type === 'absent'
        ? anomaly.lastSeen.row
        : rows[0];
  return {
    type: 'work',
    anomaly,
    lines,
    place: run.placeOf(cited ?? 0),
    period,
    nodes: writersOf(run, rows),
  };
}

/** The rows whose times the fact gives. For a loop these are all its rounds. */
function signsOf(anomaly: Anomaly): readonly number[] {
  if ('rows' in anomaly) return anomaly.rows;
  const { type, step, cases } = anomaly;
  return cases.flatMap(({ item, row }: Case) => (type === 'looping' ? rowsAt(item, step) : row));
}
