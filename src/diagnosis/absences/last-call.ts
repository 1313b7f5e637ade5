import { isProblem } from '../../logs/is-problem.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { distinct, type Hypothesis, proofOf } from '../hypothesis.ts';
import type { Absence } from './absences.ts';

/** How a call fails that reaches nobody. */
export const IN_VAIN = ['connection-refused', 'no-route', 'connect-unanswered', 'connection-timeout'];
/** A stack trace follows the error at once. */
const AT_ONCE_MS = 1_000;
/** A start that ends so soon was not ended from outside. */
const SHORT_MS = 10_000;

/**
 * The call to another node of which a process died: many a program ends with the first that fails. One that is killed
 * may have been complaining too, so the call counts where it cries, or has only just started.
 */
export function lastCall(input: Case, { node, life }: Absence): Observation | undefined {
  if (life === undefined || life.ending === 'running') return undefined;
  const endMs = life.endBy?.timeMs ?? life.endMs;
  const atItsEnd = { observer: node, fromMs: endMs - AT_ONCE_MS, toMs: endMs + AT_ONCE_MS };
  const isOwnEnd = life.ending === 'panic' || (life.startBy !== undefined && endMs - life.startMs < SHORT_MS);
  const calls = observationsOf(input, IN_VAIN, atItsEnd).filter(({ level }) => isOwnEnd || level === 'fatal');
  return (
    calls.find(({ subjects }) => subjects.length === 1) ??
    withCallee(calls, observationsOf(input, ['connection-attempt'], atItsEnd))
  );
}

/** The same, or the error with which another node answered, or hung up on, a process that then cried and ended. */
export function fatalCall(input: Case, death: Absence): Observation | undefined {
  const cry = death.life?.ending === 'panic' ? death.life.endBy : undefined;
  const answers = cry
    ? observationsOf(input, ['connection-reset', 'server-answer'], {
        observer: death.node,
        fromMs: cry.timeMs,
        toMs: cry.timeMs,
      })
    : [];
  return (
    lastCall(input, death) ??
    answers.find(({ subjects: [server, ...more] }) => server?.kind && !death.node.kind && more.length === 0)
  );
}

/** Programs in C write the error of the system in a record of its own, and whom they called in the next. */
function withCallee(
  calls: readonly Observation[],
  attempts: readonly Observation[],
): Observation | undefined {
  const call = calls.find(({ subjects }) => subjects.length === 0);
  const subjects = distinct(
    attempts.filter(({ level }) => isProblem(level)).flatMap(({ subjects }) => subjects),
  );
  return call && subjects.length === 1 ? { ...call, subjects } : undefined;
}

/** A death, or a loop of so many `ends`, with the node whose `calls` failed at half of them or more. */
export function withWanted(death: Hypothesis, calls: readonly Observation[], ends: number): Hypothesis {
  const [call] = calls;
  const wanted = call?.subjects[0];
  if (!call || !wanted || calls.length * 2 < ends) return death;
  const move = `find why calls to ${wanted.name} failed at <time> (its log, the network path): the process exits when they fail`;
  return {
    ...death,
    firstMove: death.firstMove ?? { lasting: move, over: move },
    wanted,
    nodes: distinct(death.nodes, [wanted]),
    summary: `${death.summary} Its last lines report a failed call to ${wanted.name}.`,
    proofs: [...death.proofs, proofOf(call, 5.5)],
  };
}
