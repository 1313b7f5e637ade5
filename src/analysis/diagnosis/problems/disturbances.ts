/** The crashes, pauses and lost links that logs show. They trigger a bug, and its fix does not remove them. */

import type { Signal } from '#catalog/patterns/names';
import type { Disturbance } from '#experiments/verdicts/trial';
import type { Fact, Observed } from '../observed.ts';
import { ERROR } from '../run/error-score.ts';
import { stagesOf } from '../run/recordings.ts';
import type { Run } from '../run/run.ts';
import type { Problem } from './problem.ts';

const STATED: Partial<Record<Signal, Disturbance>> = {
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
/** An error among this many last records of a process is why it ended. */
const LAST_RECORDS = 3;
/** The exit status after SIGKILL. */
const KILLED = 137;

/** What a record states. */
export function disturbanceAt(run: Run, row: number): Disturbance | undefined {
  return run.signals.of(row).flatMap((signal) => STATED[signal] ?? [])[0];
}

export function disturbanceOf(fact: Problem['fact']): Disturbance | undefined {
  if (fact.type === 'downtime') return fact.downtime.type === 'silence' ? 'pause' : 'crash';
  if (fact.type === 'service-exit') return 'crash';
  return fact.type === 'loss' || fact.type === 'split' ? 'lost link' : undefined;
}

/**
 * Each with the record that shows it. There are none if a process died of its own error: that is a problem, and the rest
 * follows from it.
 */
export function findDisturbances(observed: Observed): { name: Disturbance; row: number | undefined }[] {
  const { run, facts } = observed;
  // Between the runs of a repeated command, processes fall silent and start again.
  const isRepeated = run.loaded.inputs.recordings.some(({ isRepeat }) => isRepeat);
  const trusted = isRepeated ? facts.filter(({ type }) => type === 'service-exit') : facts;
  if (trusted.some((fact) => isOwnEnd(run, fact))) return [];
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

function isOwnEnd(run: Run, fact: Fact): boolean {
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
