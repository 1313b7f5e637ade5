/** Decides by exit statuses whether a recorded command that failed is fixed. */

import { counted } from '#common/plural';
import { type Failures, failsMoreOften, moreRunsNeeded } from '#common/statistics/fisher';
import { loggedTrigger } from './disturbance.ts';
import { furtherFault, injectedTrigger } from './injected-trigger.ts';
import { type BeforeAndAfter, MAX_ROWS, type Outcome, sentenceOf, type Verification } from './outcome.ts';
import { otherCommand, otherProgram } from './same-command.ts';
import { hidesSkips, lackOfTests } from './same-tests.ts';
import { leftOutOf, selectionOf } from './selection.ts';
import { hasFailed, isEvidence, lackOfEvidence, type Trial } from './trial.ts';

const SINGLE_RUN = 'One run against one may be chance; for a proof, record both versions with --repeat 5';
const UNAVAILABLE =
  'A safe cluster may refuse requests during a partition; for a proof, let the scenario go on after such errors';
const HIDDEN_SKIPS =
  'The output neither names nor counts the tests, so the one that failed may have been skipped; for a proof, make the runner list them, as with go test -v';

/**
 * @param earlier at least one of them has failed
 * @param doubt why the later runs cannot show that anything is gone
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
  const untested = triggered.map((trial) => (hasFailed(trial) ? undefined : lackOfTests(reproduced, trial)));
  const valid = triggered.filter((_, i) => untested[i] === undefined);

  const [given, leftOut] = [failuresIn(earlier.filter(isTriggered)), leftOutOf(earlier)];
  // The failed runs alone would overstate how often it failed, and so make a few lucky runs a proof.
  // A failure that was left out may have come without the fault.
  const unread = injected ? { failed: 0, runs: leftOut.runs - leftOut.failed } : leftOut;
  const before = { failed: given.failed + unread.failed, runs: given.runs + unread.runs };
  const after = failuresIn(valid);
  const row = { what: `the command failed${trigger?.present ?? ''}`, before: of(before), after: of(after) };
  const figures = `failed ${row.after}${trigger?.present ?? ''}, before ${row.before}`;

  const known = new Set(failed.map(wordingOf));
  const again = later.filter(hasFailed);
  const novel = Map.groupBy(
    again.filter((trial) => !known.has(wordingOf(trial))),
    wordingOf,
  );
  const worse = Array.from(novel.values(), (same): BeforeAndAfter => {
    const what = `the command failed with ${same[0]?.text}`;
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
  if (first && again.every((trial) => isPartitioned(trial) && !known.has(wordingOf(trial))))
    return {
      ...answer(
        'not exercised',
        `${figures}, but with another text: ${first.text}, before ${failed[0]?.text}. ${UNAVAILABLE}`,
      ),
      worse: [],
    };
  if (after.failed > 0) {
    const other = valid.find((trial) => hasFailed(trial) && !known.has(wordingOf(trial)));
    const text = other ? `. It fails with another text: ${other.text}, before ${failed[0]?.text}` : '';
    return answer(!flaw && failsMoreOften(before, after) ? 'reduced' : 'still there', figures + text);
  }
  const untriggered = later.filter((trial) => isEvidence(trial) && !isTriggered(trial));
  if (again.some((trial) => known.has(wordingOf(trial))))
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
  if (more === 0)
    // A fault that fired again shows that the test has run.
    return !injected && valid.some((trial) => hidesSkips(reproduced, trial))
      ? answer('not seen again', `${figures}. ${HIDDEN_SKIPS}`)
      : answer('gone', figures);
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

/** Ids and numbers differ from run to run. */
function wordingOf({ text }: Trial): string {
  return text
    .split(' ')
    .filter((word) => !/\d/.test(word))
    .join(' ');
}
