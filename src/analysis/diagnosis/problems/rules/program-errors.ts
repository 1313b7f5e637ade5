/**
 * The rule for logged errors that no other pattern explains, which are likely defects in the program. It
 * reads the 5 most relevant episodes (groups of warnings and errors that begin together), and gives
 * `judge.ts` at most one `program-error` for each. A signal is a meaning that the catalog recognizes in a
 * line.
 */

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
/** The signals that say that code went wrong. */
const PROGRAM_SIGNALS: readonly Signal[] = ['program-error', 'unreadable-data', 'panic'];
/** The signals that say that something failed, but not why. */
const UNSPECIFIC_SIGNALS: readonly Signal[] = [
  'request-failed',
  'write-failed',
  'retry',
  'retries-exhausted',
];

/**
 * An episode yields a problem if its first error is unexplained, or a later unexplained error has a program
 * signal.
 */
export function programErrors(observed: Observed, failures: readonly Problem[]): Problem[] {
  const { run, phaseOf } = observed;

  const taken = matchedByProject(observed);
  const signalsOf = (change: Change): readonly Signal[] => run.signals.of(firstRow(change));
  const isUnexplained = (change: Change): boolean =>
    !taken.has(firstRow(change)) && signalsOf(change).every((signal) => !namesCause(signal));
  const isOfProgram = (change: Change): boolean =>
    signalsOf(change).some((signal) => PROGRAM_SIGNALS.includes(signal));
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
    const isClearDefect = isOfProgram(error) || kind.exception !== undefined || kind.level === 'fatal';
    const isSteady = error.behavior === 'failing';
    // Healthy systems log exceptions too, so a high severity needs a sign of harm.
    const hasHarmed =
      isConfirmed(failures, fact.period) ||
      (rank === 0 && (kind.level === 'fatal' || (details.isLasting && !isSteady)));
    const isExcused = rows.every((row) => phaseOf(row) !== undefined);
    return problemOf(fact, {
      ...details,
      pattern: 'program-error',
      severity: isClearDefect && hasHarmed && !isExcused ? 'high' : 'medium',
      confidence: isClearDefect ? CONFIDENCE.stated : CONFIDENCE.lead,
      culprits: fact.nodes,
      isSteady,
    });
  });
}

/** Whether a signal gives a cause outside the program's code, such as a full disk or an unreachable peer. */
function namesCause(signal: Signal): boolean {
  if (PROGRAM_SIGNALS.includes(signal) || UNSPECIFIC_SIGNALS.includes(signal)) return false;
  return loadCatalog().signals.get(signal)?.tone === 'bad' || isAboutPeer(signal);
}
