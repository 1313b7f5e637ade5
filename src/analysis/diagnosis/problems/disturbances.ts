/**
 * Finds the disturbances in a run: the crashes, pauses, lost links and lost leaders that its facts and log
 * lines show. A disturbance triggers a bug, and is still there after the bug is fixed. `verify.ts` and
 * `trials.ts` use disturbances to tell whether a passing run met the trigger at all.
 */

import type { Signal } from '#catalog/patterns/names';
import type { Disturbance } from '#experiments/verdicts/trial';
import type { Fact, Observed } from '../observed.ts';
import { ERROR } from '../run/error-score.ts';
import { stagesOf } from '../run/recordings.ts';
import type { Run } from '../run/run.ts';
import type { Problem } from './problem.ts';

const DISTURBANCE_BY_SIGNAL: Partial<Record<Signal, Disturbance>> = {
  'process-killed': 'crash',
  'unclean-shutdown-recovery': 'crash',
  'pause-noted': 'pause',
  'gc-pause': 'pause',
  'peer-unreachable': 'lost link',
  'member-suspected': 'lost link',
  'link-down': 'lost link',
  'partition-detected': 'lost link',
  'leader-lost': 'lost lease or leader',
  'leader-stepped-down': 'lost lease or leader',
};
/** A process died of its own error if one of its last 3 records is an error. */
const LAST_RECORDS = 3;
/** The exit status after SIGKILL. */
const KILLED = 137;

/** The disturbance that a record reports, if any. */
export function disturbanceAt(run: Run, row: number): Disturbance | undefined {
  return run.signals.of(row).flatMap((signal) => DISTURBANCE_BY_SIGNAL[signal] ?? [])[0];
}

export function disturbanceOf(fact: Problem['fact']): Disturbance | undefined {
  if (fact.type === 'downtime') return fact.downtime.type === 'silence' ? 'pause' : 'crash';
  if (fact.type === 'service-exit') return 'crash';
  return fact.type === 'loss' || fact.type === 'split' ? 'lost link' : undefined;
}

/**
 * The disturbances of a run, each with the record that shows it, if there is such a record. The list is empty
 * if a process died of its own error: that death is a problem, and the other disturbances follow from it.
 */
export function findDisturbances(observed: Observed): { name: Disturbance; row: number | undefined }[] {
  const { run, facts } = observed;
  // Between the runs of a repeated command, processes fall silent and start again.
  const isRepeated = run.loaded.inputs.recordings.some(({ isRepeat }) => isRepeat);
  const trusted = isRepeated ? facts.filter(({ type }) => type === 'service-exit') : facts;
  if (trusted.some((fact) => diedOfOwnError(run, fact))) return [];
  const { isPreparing, isServing, isTeardown } = stagesOf(run);
  const isExpected = (row: number): boolean =>
    isPreparing(row) ||
    isTeardown(row) ||
    (!isRepeated && !isServing(row) && observed.phaseOf(row) !== undefined);
  const shown = trusted.flatMap((fact) => {
    const name = disturbanceOf(fact);
    return name ? { name, row: fact.type === 'service-exit' ? fact.row : undefined } : [];
  });
  const stated = run.rowsByVariant.flatMap((rows) => {
    const name = rows[0] === undefined ? undefined : disturbanceAt(run, rows[0]);
    return name ? Array.from(rows, (row) => ({ name, row })).filter(({ row }) => !isExpected(row)) : [];
  });
  return [...shown, ...stated];
}

function diedOfOwnError(run: Run, fact: Fact): boolean {
  if (fact.type === 'downtime') {
    const { downtime } = fact;
    if (downtime.type === 'loop' || downtime.type === 'exits') return true;
    return (
      downtime.type === 'end' && downtime.lifetime.end?.how === 'exit' && !disturbanceAt(run, downtime.row)
    );
  }
  if (fact.type !== 'service-exit' || fact.service.exit_status === KILLED) return false;
  const rows = run.rows.filter((row) => run.table.fileOf(row).log.path === fact.service.log);
  return rows.slice(-LAST_RECORDS).some((row) => run.kindOf(row).errorScore >= ERROR);
}
