/** Judges a run that has ended: whether and how it failed, for the strategy that chose the run and for the manifest. */

import { firstOfEach } from '#common/collections';
import type { CrashRecord } from '#formats/files/recording-manifest';
import type { Event } from '../events/event.ts';
import { KINDS } from '../events/kinds.ts';
import type { ProcessOutcomes } from '../recording/folder.ts';
import type { Run } from '../run.ts';
import type { FailureReader } from './failure.ts';
import { tallyOf } from './reported-failures.ts';

const MAX_CRASHES = 50;
/** Endings that are not crashes. With these signals, a test stops the programs that it no longer needs. */
const ORDINARY_ENDINGS = new Set(['exit 0', 'SIGTERM', 'SIGKILL', 'SIGINT', 'SIGHUP']);

interface EndedRun {
  readonly output: readonly string[];
  readonly stoppedAt: number | undefined;
  readonly failureMessages?: ReadonlyMap<string, string> | undefined;
  readonly outcome: ProcessOutcomes;
  readonly events: readonly Event[];
  /** False if a signal ended the run, so that its exit status means nothing. */
  readonly isFinished: boolean;
}

export function judgeRun(
  { output, stoppedAt, failureMessages, outcome, events, isFinished }: EndedRun,
  failures: FailureReader,
): Pick<Run, 'failure' | 'failedTests' | 'tally' | 'vacuous' | 'hidden'> & {
  readonly outcome: ProcessOutcomes;
} {
  if (!isFinished)
    return { failure: undefined, failedTests: [], tally: tallyOf([], []), vacuous: undefined, outcome };
  const { stored, ...judged } = failures.judge(output, outcome, stoppedAt, failureMessages);
  const crashes = outcome.faults ? failedProgramsIn(events) : [];
  return {
    ...judged,
    outcome: {
      ...outcome,
      ...(stored && { failure: stored }),
      ...(crashes.length > 0 && { failed_programs: crashes }),
    },
  };
}

function failedProgramsIn(events: readonly Event[]): CrashRecord[] {
  const crashes = events.flatMap(({ request, from: name, words: ending }) =>
    request?.kind === KINDS.program && !ORDINARY_ENDINGS.has(ending) ? { name, ending } : [],
  );
  return firstOfEach(crashes, ({ name, ending }) => `${name} ${ending}`).slice(0, MAX_CRASHES);
}
