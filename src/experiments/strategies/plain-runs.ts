/**
 * Makes the plain runs: the first runs of a search, without faults, which show that the command passes and which events
 * it has.
 */

import type { Failure, Run, Steps } from '../run.ts';
import { isSuiteRun } from '../suite/suite-run.ts';
import { type History, SearchEnded } from './history.ts';

/**
 * Two runs must pass, out of at most 20. A command that has never passed is given up after 6 runs if they took 15 s.
 */
const PLAIN_RUNS = { most: 20, hopeless: 6, hopelessMs: 15_000 };
/** A command leaves data behind if it has three times passed on new services and then failed on the same ones. */
const ALTERNATIONS = 3;
/** The preloads are blamed for the failures if the command passes twice without them. */
const UNWATCHED_RUNS = 2;

export interface PlainRuns {
  /**
   * Two runs that passed, in order. In a suite, most tests must have passed. If only one run passed, it is given twice.
   */
  readonly passed: readonly [Run, Run];
  readonly failed: readonly Run[];
  /** Set if the command leaves something in the services with which it fails the second time. */
  readonly onReuse: Failure | undefined;
}

/** Thrown if no fault could make the command fail, since it fails by itself or tests nothing. */
export class Unsearchable extends Error {
  readonly reason: 'skipped' | 'replayed' | 'preloads' | 'always fails';
  readonly runs: readonly Run[];

  constructor(reason: Unsearchable['reason'], runs: readonly Run[]) {
    super(reason);
    this.reason = reason;
    this.runs = runs;
  }
}

/** @param looks whether a run must look for connections that are not recorded @throws Unsearchable */
export function* runPlain(history: History, isInstrumented: boolean, looks: boolean): Steps<PlainRuns> {
  const [runs, { maxMs }]: [Run[], History['left']] = [[], history.left];
  for (;;) {
    const isPair = runs.length === 0 && history.slots > 1 && history.left.maxRuns > 1;
    // Looking for unseen connections slows a run down, so only the second run does it.
    const findsUnseen = looks && runs.length === 1;
    runs.push(
      ...(isPair ? yield* history.together([[], []]) : [yield* history.probe([], 'new', { findsUnseen })]),
    );
    if (runs.at(-1)?.isEmptyShare) throw new SearchEnded('empty');
    const vacuous = runs.at(-1)?.vacuous;
    if (vacuous !== undefined) throw new Unsearchable(vacuous, runs);
    const failures = runs.flatMap(({ failure }) => failure ?? []);
    const [first, second] = runs.filter(
      (run) => run.failure === undefined || (history.isSuite && isSuiteRun(run)),
    );
    const alternates =
      !history.isSuite &&
      failures.length > 0 &&
      runs.every(({ failure, hasNewServices }) =>
        hasNewServices ? !failure : failure?.kind === failures[0]?.kind,
      );
    const isLeftover = alternates && failures.length >= ALTERNATIONS;
    const isEnough = second !== undefined && (!alternates || isLeftover);
    // With only one pass in 20 runs, no fault could be proved to cause the failure.
    const isNearlyAlways = !isEnough && runs.length >= PLAIN_RUNS.most && first !== undefined && !alternates;
    if (isNearlyAlways && isInstrumented && (yield* passesUnwatched(history)))
      throw new Unsearchable('preloads', runs);
    if (first && (isEnough || runs.length >= PLAIN_RUNS.most)) {
      if (isLeftover) history.keepFresh();
      const failed = runs.filter(({ failure }) => failure);
      return { passed: [first, second ?? first], failed, onReuse: isLeftover ? failures[0] : undefined };
    }
    // One test of a suite may need the others.
    const isLong =
      history.command !== undefined ||
      maxMs - history.left.maxMs >= PLAIN_RUNS.hopelessMs ||
      !history.affords(2, 0);
    if (first || runs.length < (isLong ? PLAIN_RUNS.hopeless : PLAIN_RUNS.most)) continue;
    const needsNoPreloads = isInstrumented && (yield* passesUnwatched(history));
    throw new Unsearchable(needsNoPreloads ? 'preloads' : 'always fails', runs);
  }
}

function* passesUnwatched(history: History): Steps<boolean> {
  for (let i = 0; i < UNWATCHED_RUNS; i++)
    if (!history.affords(1, 0) || (yield* history.probe([], 'new', { sight: 'none' })).failure) return false;
  return true;
}
