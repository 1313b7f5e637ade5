/** New errors that no other pattern explains. */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import type { Signal } from '#catalog/patterns/names';
import { type Change, firstRow, isError } from '../../changes/change.ts';
import { isLogged } from '../../facts/cluster/signal-rows.ts';
import type { Observed } from '../../observed.ts';
import { isAboutPeer } from '../../run/form-signals.ts';
import { CONFIDENCE, type Problem, problemOf } from '../problem.ts';
import { aboutRows, fromRows, isConfirmed } from './from-rows.ts';
import { matchedByProject } from './project.ts';

const MAX_EPISODES = 5;
/** These say that code went wrong. */
const OF_PROGRAM: readonly Signal[] = ['program-error', 'unreadable-data', 'panic'];
/** These say that something failed, but not why. */
const UNSPECIFIC: readonly Signal[] = ['request-failed', 'write-failed', 'retry', 'retries-exhausted'];

/** One for each episode whose first error is unexplained, or that has a plain error of a program. */
export function programErrors(observed: Observed, failures: readonly Problem[]): Problem[] {
  const { run, phaseOf } = observed;

  const taken = matchedByProject(observed);
  const signalsOf = (change: Change): readonly Signal[] => run.signals.of(firstRow(change));
  const isUnexplained = (change: Change): boolean =>
    !taken.has(firstRow(change)) && signalsOf(change).every((signal) => !explains(signal));
  const isOfProgram = (change: Change): boolean =>
    signalsOf(change).some((signal) => OF_PROGRAM.includes(signal));
  return observed.episodes.slice(0, MAX_EPISODES).flatMap(({ changes }, rank): Problem | [] => {
    const errors = changes.filter(
      (change) => isError(change) && change.log.kind.status === undefined && isLogged(run, firstRow(change)),
    );
    const error = errors.find((change, i) => isUnexplained(change) && (i === 0 || isOfProgram(change)));
    if (error === undefined) return [];
    const {
      rows,
      log: { kind },
    } = error;
    const [fact, details] = [{ type: 'error', rows, ...aboutRows(run, rows) } as const, fromRows(run, rows)];
    const isPlain = isOfProgram(error) || kind.exception !== undefined || kind.level === 'fatal';
    const isSteady = error.behavior === 'failing';
    // Healthy systems log exceptions too.
    const hasHarmed =
      isConfirmed(failures, fact.period) ||
      (rank === 0 && (kind.level === 'fatal' || (details.isLasting && !isSteady)));
    const isExcused = rows.every((row) => phaseOf(row) !== undefined);
    return problemOf(fact, {
      ...details,
      pattern: 'program-error',
      severity: isPlain && hasHarmed && !isExcused ? 'high' : 'medium',
      confidence: isPlain ? CONFIDENCE.stated : CONFIDENCE.lead,
      culprits: fact.nodes,
      isSteady,
    });
  });
}

function explains(signal: Signal): boolean {
  if (OF_PROGRAM.includes(signal) || UNSPECIFIC.includes(signal)) return false;
  return loadCatalog().signals.get(signal)?.tone === 'bad' || isAboutPeer(signal);
}
