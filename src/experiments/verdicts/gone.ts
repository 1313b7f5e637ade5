/**
 * Decides whether a fix worked, from the exit statuses of recorded runs (trials) before and after the fix. A later run
 * counts only if it had the same trigger, which is the injected fault or logged disturbance behind the earlier
 * failures, and ran the same test. The outcome is `gone` only if enough such runs passed to rule out chance.
 */

import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { type Failures, failsMoreOften, moreRunsNeeded } from '#common/statistics/fisher';
import { durationOf } from '../faults/actions.ts';
import { endedEarly } from '../faults/effect.ts';
import { loggedTrigger } from './disturbance.ts';
import { isSameFailure } from './failure.ts';
import { furtherFault, injectedTrigger } from './injected-trigger.ts';
import { type BeforeAndAfter, MAX_ROWS, type Outcome, sentenceOf, type Verification } from './outcome.ts';
import { otherCommand, otherProgram } from './same-command.ts';
import { hidesSkips, lackOfTests, unnamedTests } from './same-tests.ts';
import { leftOutOf, selectionOf } from './selection.ts';
import { hasFailed, isEvidence, lackOfEvidence, type Trial } from './trial.ts';

const SINGLE_RUN = 'One run against one may be chance; for a proof, record both versions with --repeat 5';
const UNAVAILABLE =
  'A safe cluster may refuse requests during a partition; for a proof, let the scenario go on after such errors';
const ENDED_EARLY =
  'The hold ended at its "until", and the two operations may still cross after that; for a proof, record with --repeat, which also tries the whole hold';
const QUOTE_CHARS = 100;
const HIDDEN_SKIPS =
  'The output neither names nor counts the tests, so the one that failed may have been skipped; for a proof, make the runner list them, as with go test -v';

/**
 * Compares the runs after a fix with the runs before it.
 * @param earlier the runs before the fix, of which at least one has failed
 * @param doubt a known reason why the later runs cannot show that anything is gone
 */
export async function verifyByExperiment(
  earlier: readonly Trial[],
  later: readonly Trial[],
  doubt: string | undefined,
): Promise<Verification> {
  const failed = earlier.filter(hasFailed);
  const injected = await injectedTrigger(failed);
  const trigger = injected ?? loggedTrigger(failed);
  const isTriggered = (trial: Trial): boolean => isEvidence(trial) && (trigger?.isIn(trial) ?? true);
  const [triggered, reproduced] = [later.filter(isTriggered), failed.filter(isTriggered)];
  const rivals = triggered.map((trial) => (hasFailed(trial) ? undefined : injected?.lackOfRivalIn(trial)));
  const untested = triggered.map((trial, i) =>
    hasFailed(trial)
      ? undefined
      : (lackOfTests(reproduced, trial) ?? (rivals[i]?.isCertain ? rivals[i].reason : undefined)),
  );
  const valid = triggered.filter((_, i) => untested[i] === undefined);

  const [given, leftOut] = [failuresIn(earlier.filter(isTriggered)), leftOutOf(earlier)];
  // Earlier runs that were recorded but not passed in count too. The failed runs alone would overstate the failure
  // rate, so that a few lucky runs would be a proof.
  // Under an injected fault, a failed run that was left out does not count, since it may have failed without the fault.
  const unread = injected ? { failed: 0, runs: leftOut.runs - leftOut.failed } : leftOut;
  const before = { failed: given.failed + unread.failed, runs: given.runs + unread.runs };
  const after = failuresIn(valid);
  const row = { what: `the command failed${trigger?.present ?? ''}`, before: of(before), after: of(after) };
  const figures = `failed ${row.after}${trigger?.present ?? ''}, before ${row.before}`;

  const isKnown = (trial: Trial): boolean => failed.some((old) => failsAlike(old, trial));
  const again = later.filter(hasFailed);
  const novel = Map.groupBy(
    again.filter((trial) => !isKnown(trial)),
    ({ failure }) => failure?.kind,
  );
  const worse = Array.from(novel.values(), (same): BeforeAndAfter => {
    const what = `the command failed with ${textOf(same[0])}`;
    return { what, before: counted(0, 'time'), after: counted(same.length, 'time') };
  });
  const answer = (outcome: Outcome, reason: string): Verification => ({
    outcome,
    sentence: sentenceOf(outcome, reason + otherCommand(failed, later)),
    rows: [row],
    worse: worse.slice(0, MAX_ROWS),
  });

  // A disturbance that only the logs showed may be brought about again by a fault.
  const further = injected ? injected.furtherIn(valid) : trigger ? undefined : furtherFault(valid);
  const flaw = doubt ?? selectionOf(earlier, later) ?? otherProgram(failed, later) ?? further;
  const [first] = again;
  const isPartitioned = ({ faults }: Trial): boolean => faults.some(({ apart }) => apart);
  if (first && again.every((trial) => isPartitioned(trial) && !isKnown(trial)))
    return {
      ...answer(
        'not exercised',
        `${figures}, but with another text: ${textOf(first)}, before ${textOf(failed[0])}. ${UNAVAILABLE}`,
      ),
      worse: [],
    };
  const whole = first?.faults.find((fault) => fault.whole);
  if (whole && again.every((trial) => !isKnown(trial) && trial.faults.some((fault) => fault.whole)))
    return answer(
      'not exercised',
      `it passed where "until" ended the hold, but the whole ${durationOf(whole)} ms made it fail with another text: ${textOf(first)}, before ${textOf(failed[0])}. If that is a time-out, record both versions with a shorter "ms"`,
    );
  if (after.failed > 0) {
    const other = valid.find((trial) => hasFailed(trial) && !isKnown(trial));
    const text = other ? `. It fails with another text: ${textOf(other)}, before ${textOf(failed[0])}` : '';
    return answer(!flaw && failsMoreOften(before, after) ? 'reduced' : 'still there', figures + text);
  }
  const untriggered = later.filter((trial) => isEvidence(trial) && !isTriggered(trial));
  if (again.some((trial) => isKnown(trial)))
    return answer(
      'still there',
      `failed ${of(failuresIn(untriggered))}${trigger?.absent}, with the same text`,
    );
  if (flaw) return answer('not exercised', flaw);
  const lack =
    untested.find(Boolean) ?? (untriggered.length > 0 ? await trigger?.lackIn(untriggered) : undefined);
  if (after.runs === 0)
    return answer(
      'not exercised',
      `${lack ?? lackOfEvidence(later)}. Before, the command failed ${row.before}`,
    );
  if (earlier.length + leftOut.runs === 1 && later.length === 1)
    return answer('not seen again', `${figures}. ${SINGLE_RUN}`);
  const more = moreRunsNeeded(before, after);
  if (more === 0) {
    const unseen = rivals.find((rival) => rival?.isCertain === false)?.reason;
    const weakness =
      (valid.some(({ faults }) => faults.some(endedEarly)) && ENDED_EARLY) ||
      (unseen && `But ${unseen}`) ||
      // A fault that fired again shows that the test has run.
      (!injected && valid.some((trial) => hidesSkips(reproduced, trial)) && HIDDEN_SKIPS);
    if (weakness) return answer('not seen again', `${figures}. ${weakness}`);
    const unnamed = valid.map((trial) => unnamedTests(reproduced, trial)).find(Boolean);
    return answer('gone', unnamed ? `${figures}. ${unnamed}` : figures);
  }
  const uncounted = later.length - after.runs;
  const aside = uncounted > 0 ? ` (${counted(uncounted, 'other run')} did not count)` : '';
  const needed = `It takes ${counted(after.runs + more, 'passing run')} to tell, ${more} more`;
  const why = lack ? `. Where a run did not count, ${lack}` : '';
  return answer('not exercised', `${figures}${aside}, which may be chance. ${needed}${why}`);
}

function failuresIn(trials: readonly Trial[]): Failures {
  return { failed: trials.filter(hasFailed).length, runs: trials.length };
}

function of({ failed, runs }: Failures): string {
  return `${failed} of ${runs}`;
}

function failsAlike({ failure: a }: Trial, { failure: b }: Trial): boolean {
  return a && b ? isSameFailure(a, b) : a === b;
}

function textOf(trial: Trial | undefined): string {
  if (trial?.isTimedOut) return 'a time-out';
  const { line = '', is_quoted: isQuoted } = trial?.failure ?? {};
  return isQuoted ? `"${quoteLine(line, QUOTE_CHARS)}"` : `no output${line && ` (${line})`}`;
}
