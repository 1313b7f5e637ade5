/** The first runs of a search, which show that the command passes and which messages it has. */

import { UserError } from '#common/user-error';
import type { Failure, Run, Steps } from '../run.ts';
import type { History } from './history.ts';

/** Two must pass, of at most this many. A command that fails the first few is taken to fail always. */
const PLAIN_RUNS = { most: 12, hopeless: 6 };
/** How often it must pass on new services and then fail on the same ones. */
const ALTERNATIONS = 3;
const VACUOUS = {
  skipped: 'skipped all its tests',
  replayed: "only replayed a result from its runner's cache",
};

export interface PlainRuns {
  /** The earlier and the later of two that passed. They are the same if only one did. */
  readonly passed: readonly [Run, Run];
  /** Set if the command leaves something in the services with which it fails the second time. */
  readonly onReuse: Failure | undefined;
}

/** @throws UserError if the command does not pass without faults */
export function* runPlain(history: History, isInstrumented: boolean): Steps<PlainRuns> {
  const runs: Run[] = [];
  for (;;) {
    const isPair = runs.length === 0 && history.slots > 1 && history.left.maxRuns > 1;
    runs.push(...(isPair ? yield* history.together([[], []]) : [yield* history.explore([])]));
    const vacuous = runs.at(-1)?.vacuous;
    if (vacuous !== undefined)
      throw new UserError(`the command ${VACUOUS[vacuous]}, so no fault could make it fail.`);
    const failures = runs.flatMap(({ failure }) => failure ?? []);
    const [first, second] = runs.filter(({ failure }) => failure === undefined);
    const alternates =
      failures.length > 0 &&
      runs.every(({ failure, hasNewServices }) =>
        hasNewServices ? !failure : failure?.kind === failures[0]?.kind,
      );
    const isLeftover = alternates && failures.length >= ALTERNATIONS;
    const isEnough = second !== undefined && (!alternates || isLeftover);
    if (first && (isEnough || runs.length >= PLAIN_RUNS.most)) {
      if (isLeftover) history.keepFresh();
      return { passed: [first, second ?? first], onReuse: isLeftover ? failures[0] : undefined };
    }
    if (
      !first &&
      isInstrumented &&
      runs.length === PLAIN_RUNS.hopeless &&
      !(yield* history.explore([], { sight: 'none' })).failure
    )
      throw new UserError(
        `the command passes only without the preloads. With them it failed in all ${runs.length} runs: "${failures[0]?.line}". Its output is in ${runs[0]?.folder.path}. Search it with taps and --no-instrument.`,
      );
    if (!first && runs.length >= PLAIN_RUNS.hopeless)
      throw new UserError(
        `the command failed in all ${runs.length} runs without any fault: "${failures[0]?.line}". Make it pass first. Its output and its messages are in ${runs[0]?.folder.path}.`,
      );
  }
}
