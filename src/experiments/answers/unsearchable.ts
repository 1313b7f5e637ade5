/** Says why a command cannot be searched. */

import { counted } from '#common/plural';
import { formatStep } from '#reports/sequence-chart';
import type { Unsearchable } from '../strategies/plain-runs.ts';
import { racingSteps } from './explain.ts';

const VACUOUS = {
  skipped: 'skipped all its tests',
  replayed: "only replayed a result from its runner's cache",
};

/** If the command fails, `sequence` has the conflicting operations of one failed run. */
export function describeUnsearchable({ reason, runs }: Unsearchable): {
  message: string;
  sequence: string[];
} {
  const failures = runs.filter(({ failure }) => failure);
  const [first] = failures;
  const failed = `failed in ${failures.length < runs.length ? `${failures.length} of` : 'all'} ${counted(runs.length, 'run')}`;
  const [line, path] = [first?.failure?.line, first?.folder.path];
  if (reason === 'preloads')
    return {
      message: `the command passes only without the preloads. With them it ${failed}: "${line}". They pause a thread at each step for a fraction of a millisecond, so this may be a race that needs no more than that. Its output is in ${path}. Otherwise search it with taps and --no-instrument.`,
      sequence: first ? racingSteps(first).map(formatStep) : [],
    };
  if (reason !== 'always fails')
    return { message: `the command ${VACUOUS[reason]}, so no fault could make it fail.`, sequence: [] };
  return {
    message: `the command ${failed} without any fault: "${line}". Make it pass first. If it fails because two operations race, give them to race() or "dsdebug race", which shows the order that fails and proves a fix. Its output and its messages are in ${path}.`,
    sequence: first ? racingSteps(first).map(formatStep) : [],
  };
}
