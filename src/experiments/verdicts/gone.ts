/** Decides by exit statuses whether a recorded command that failed is fixed. */

import { basename } from 'node:path';
import { distinct, maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { type Failures, failsMoreOften, moreRunsNeeded } from '#common/statistics/fisher';
import { programWord } from '#formats/files/program-name';
import type { CommandRun, FaultRecord } from '#formats/files/recording-manifest';
import type { BeforeAndAfter, Outcome } from './outcome.ts';
import { MAX_ROWS, sentenceOf, type Verification } from './outcome.ts';

/** What logs show to have disturbed a system, the most specific first: a crash or a pause makes others lose a link or a lease. */
export const DISTURBANCES = ['crash', 'pause', 'lost link', 'lost lease or leader'] as const;
export type Disturbance = (typeof DISTURBANCES)[number];

/** One run of a recorded command. */
export interface Trial extends CommandRun {
  /** The injected faults that fired. */
  readonly fired: readonly FaultRecord[];
  readonly disturbances: readonly Disturbance[];
  /** What it failed with. Masked, and empty if it passed. */
  readonly text: string;
}

/** What brought the earlier failures about. */
interface Trigger {
  /** They follow "failed 0 of 6". */
  readonly present: string;
  readonly absent: string;
  /** What a later recording without it lacks, as a clause. */
  readonly lack: string;
  isIn(trial: Trial): boolean;
}

const AIM_CHARS = 60;
const COMMAND_CHARS = 80;

/**
 * @param earlier at least one of them has failed
 * @param doubt why the later runs cannot show that anything is gone
 */
export function verifyByExperiment(
  earlier: readonly Trial[],
  later: readonly Trial[],
  doubt: string | undefined,
): Verification {
  const failed = earlier.filter(hasFailed);
  const injected = injectedTrigger(failed);
  const trigger = injected ?? loggedTrigger(failed);
  const counts = (trial: Trial): boolean => isEvidence(trial) && (trigger?.isIn(trial) ?? true);
  const [given, leftOut] = [failuresIn(earlier.filter(counts)), leftOutOf(earlier)];
  // The failed runs alone would overstate how often it failed, and so make a few lucky runs a proof.
  const before = { failed: given.failed + leftOut.failed, runs: given.runs + leftOut.runs };
  const after = failuresIn(later.filter(counts));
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
    isTriggerSeen: trigger !== undefined,
  });

  // A disturbance that only the logs showed may be brought about again by a fault.
  const further = trigger && !injected ? undefined : furtherFault(failed, later.filter(counts));
  const flaw = doubt ?? selectionOf(earlier, later) ?? otherProgram(failed, later) ?? further;
  if (after.failed > 0) {
    const other = again.find((trial) => counts(trial) && !known.has(wordingOf(trial)));
    const text = other ? `. It fails with another text: ${other.text}, before ${failed[0]?.text}` : '';
    return answer(!flaw && failsMoreOften(before, after) ? 'reduced' : 'still there', figures + text);
  }
  const untriggered = later.filter((trial) => isEvidence(trial) && !counts(trial));
  if (again.some((trial) => known.has(wordingOf(trial))))
    return answer(
      'still there',
      `failed ${of(failuresIn(untriggered))}${trigger?.absent}, with the same text`,
    );
  if (flaw) return answer('not exercised', flaw);
  if (after.runs === 0) {
    const lack = untriggered.length > 0 ? trigger?.lack : lackOfEvidence(later);
    return answer('not exercised', `${lack}. Before, the command failed ${row.before}`);
  }
  const isSingle = (trials: readonly Trial[]): boolean => trials.length === 1 && !trials[0]?.series;
  const more = isSingle(earlier) && isSingle(later) ? 0 : moreRunsNeeded(before, after);
  if (more === 0) return answer('gone', figures);
  const uncounted = later.length - after.runs;
  const aside = uncounted > 0 ? ` (${counted(uncounted, 'other run')} did not count)` : '';
  const needed = `It takes ${counted(after.runs + more, 'passing run')} to tell, ${more} more`;
  return answer('not exercised', `${figures}${aside}, which may be chance. ${needed}`);
}

export function isEvidence({ outcome }: CommandRun): boolean {
  return outcome === 'failed' || outcome === 'passed';
}

export function hasFailed({ outcome }: CommandRun): boolean {
  return outcome === 'failed';
}

export function lackOfEvidence(runs: readonly CommandRun[]): string {
  return runs.some(({ outcome }) => outcome === 'replayed')
    ? 'the command only replayed a cached result; turn its cache off'
    : 'the command did not run to its end';
}

/** The faults that fired in one of some runs: in that with the most. Undefined if none fired. */
export function injectedTrigger(trials: readonly Trial[]): Trigger | undefined {
  const faults = maxBy(trials, ({ fired }) => fired.length)?.fired ?? [];
  if (faults.length === 0) return undefined;
  const name = faults.length === 1 ? faults[0]?.action : `${faults.length} faults`;
  return {
    present: ` under the same ${name}`,
    absent: ` without the ${name}`,
    lack: `the earlier ${faults.map(describeAim).join(' and ')} did not fire again; record with the same --fault`,
    isIn: ({ fired }) => faults.every((old) => fired.some((now) => isRepeated(old, now))),
  };
}

function describeAim({ action, ms, on }: FaultRecord): string {
  return `${action}${ms === undefined ? '' : ` of ${ms} ms`} on "${quoteLine(on, AIM_CHARS)}"`;
}

/** Why later runs prove nothing if a fault fired in them that the earlier ones did not have. */
export function furtherFault(earlier: readonly Trial[], later: readonly Trial[]): string | undefined {
  const known = earlier.flatMap(({ fired }) => fired);
  const fault = later.flatMap(({ fired }) => fired).find((now) => !known.some((old) => isRepeated(old, now)));
  return fault && `a further ${describeAim(fault)} fired, which may hide the failure; record without it`;
}

function isRepeated(old: FaultRecord, now: FaultRecord): boolean {
  const aimOf = ({ action, on, nth = 1, from, to, reply = false, target }: FaultRecord): string =>
    JSON.stringify([action, on, nth, from, to, reply, target]);
  return aimOf(old) === aimOf(now) && (now.ms ?? 0) >= (old.ms ?? 0);
}

/** A disturbance that some failed run lacks was not needed for the failure. */
function loggedTrigger(failed: readonly Trial[]): Trigger | undefined {
  const name = DISTURBANCES.find((own) => failed.every(({ disturbances }) => disturbances.includes(own)));
  return (
    name && {
      present: ` with a ${name} again`,
      absent: ` without a ${name}`,
      lack: lackOfDisturbance(name),
      isIn: ({ disturbances }) => recurs(name, disturbances),
    }
  );
}

/** A lost link or lease does not tell its cause, so any disturbance repeats it. */
export function recurs(old: Disturbance, now: readonly Disturbance[]): boolean {
  return old === 'crash' || old === 'pause' ? now.includes(old) : now.length > 0;
}

export function lackOfDisturbance(name: Disturbance): string {
  return `the earlier logs show a ${name}, and these do not; trigger it again`;
}

/** Why the later runs may have been picked for having passed. */
function selectionOf(earlier: readonly Trial[], later: readonly Trial[]): string | undefined {
  const recordings = new Set(earlier.map(({ series }) => series?.id));
  if (later.some(({ series }) => series && recordings.has(series.id)))
    return 'these runs and the failed ones are of one recording, so nothing was changed between them; record the fix';
  const { runs } = leftOutOf(later);
  return runs > 0
    ? `these runs were picked from a recording with ${runs} more, which proves nothing; pass its whole folder`
    : undefined;
}

/** The runs of the same recordings that were not passed to the analysis. Those that only a gap in the numbers shows count as passed. */
function leftOutOf(trials: readonly Trial[]): Failures {
  const recordings = Map.groupBy(
    trials.filter(({ series }) => series),
    ({ series }) => series?.id,
  );
  const lack = (total: (series: NonNullable<Trial['series']>) => number, isIn: (trial: Trial) => boolean) =>
    sumBy(recordings.values(), (own) => {
      const most = own.reduce((max, { series }) => Math.max(max, series ? total(series) : 0), 0);
      return Math.max(0, most - own.filter(isIn).length);
    });
  const runs = lack(
    ({ number, saved }) => Math.max(number, saved.runs),
    () => true,
  );
  const failed = lack(({ saved }) => saved.failed, hasFailed);
  return { failed: Math.min(failed, runs), runs };
}

/** Why the later runs may not be of the same test. Either command may have a wrapper that the other lacks. */
function otherProgram(failed: readonly Trial[], later: readonly Trial[]): string | undefined {
  const [old = [], now = []] = [failed, later].map((trials) =>
    distinct(trials.map(({ commandLine }) => commandLine)).map((line) =>
      line.split(/[\s;'"]/).filter(Boolean),
    ),
  );
  const runs = (words: string[], other: string[]): boolean => {
    const program = basename(programWord(other));
    return program === '' ? programWord(words) === '' : words.some((word) => basename(word) === program);
  };
  return now.every((words) => old.some((own) => runs(words, own) || runs(own, words)))
    ? undefined
    : 'another program ran in place of the one that failed; record the same test';
}

/** A flag may turn the fix on, so other arguments are only pointed out. */
function otherCommand(failed: readonly Trial[], later: readonly Trial[]): string {
  const old = distinct(failed.map(({ commandLine }) => commandLine));
  const now = later.find(({ commandLine }) => !old.includes(commandLine))?.commandLine;
  const quote = (text = ''): string => `"${quoteLine(text, COMMAND_CHARS)}"`;
  return now === undefined ? '' : `. The command differs: ${quote(now)}, before ${quote(old[0])}`;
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
