/** The `work` fact: what became of the ids in the logs, and whether replicas agree. */

import { counted } from '../../../common/plural.ts';
import { quoteLine } from '../../../common/safety/quote-line.ts';
import { takeTurns } from '../../../common/take-turns.ts';
import type { Difference } from '../../../requests/difference.ts';
import type { Run } from '../../run/run.ts';
import type { Observations, Phase, Statement } from '../../run/statement.ts';
import { findAbsent } from './absences.ts';
import type { Anomaly, IdAnomaly } from './anomaly.ts';
import { Counters } from './counters.ts';
import { type Family, followIds } from './items.ts';
import { Lines } from './lines.ts';
import { findTwoOwners } from './owners.ts';
import { findLooping, findRepeated } from './repeats.ts';
import { findDivergence } from './replicas.ts';
import { routineOf } from './routine.ts';
import { findStopped } from './stops.ts';
import { findLate, findReordered } from './timing.ts';
import { HARM, statementOf } from './wording.ts';

export interface WorkObservations extends Observations {
  /** What each of the statements says, as data. */
  readonly anomalies: readonly Anomaly[];
}

/** A limit that leaves more than this share of the records unchecked makes the result partial. */
const MATERIAL = 0.5;

/** @throws the reason of the signal when aborted */
export async function observeWork(
  run: Run,
  phaseOf: (row: number) => Phase | undefined,
): Promise<WorkObservations> {
  const { signal, deadlineMs = Infinity } = run.context;
  const outOfTime = { statements: [], anomalies: [], gaps: ['the time ran out before ids were followed'] };
  if (performance.now() > deadlineMs) return outOfTime;
  // Among selected records, ids would seem to stop and counters to skip.
  if (run.omitted.records > 0) return { statements: [], anomalies: [] };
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
  const statements = anomalies.map((anomaly) => statementOf(lines, anomaly));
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
    anomalies,
    statements,
    differences: anomalies.flatMap((anomaly, i) => differenceOf(run, anomaly, statements[i]) ?? []),
    gaps: limits.filter(isMaterial).map(({ text }) => text),
    warnings: limits.filter((limit) => !isMaterial(limit)).map(({ text }) => `A limit was reached: ${text}.`),
  };
}

function checkSteps(lines: Lines, family: Family): IdAnomaly[] {
  const routine = routineOf(family);
  // Other ids may still pass through the same steps once each.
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
    HARM[anomaly.type] + Number(anomaly.type === 'diverged' || anomaly.isFailure);
  return weightOf(b) - weightOf(a);
}

/** Leaves out an anomaly whose ids mostly share rows with those of a graver one: a task with two owners is also finished twice. */
function withoutRetellings(anomalies: IdAnomaly[]): IdAnomaly[] {
  const told = new Set<number>();
  return anomalies.sort(byImportance).filter(({ cases }) => {
    if (cases.filter(({ item }) => item.rows.some((row) => told.has(row))).length * 2 > cases.length)
      return false;
    for (const { item } of cases) for (const row of item.rows) told.add(row);
    return true;
  });
}

/** Only a replica that differs from all its peers is plainly at fault. */
function differenceOf(run: Run, anomaly: Anomaly, statement: Statement | undefined): Difference | undefined {
  if (anomaly.type !== 'diverged' || anomaly.odd === undefined || statement === undefined) return undefined;
  const { name } = run.nodeOf(anomaly.odd);
  if (name === undefined) return undefined;
  return {
    measure: 'replica',
    component: name,
    service: name,
    harm: HARM.diverged,
    scope: 'own',
    period: statement.period,
    why: statement.text,
    ...run.placeOf(anomaly.odd),
  };
}
