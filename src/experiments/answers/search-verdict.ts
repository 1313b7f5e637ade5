/** The first line of a search's answer. Its first words say how far the rest can be trusted. */

import { type Action, formatFault } from '#common/fault';
import { counted, plural } from '#common/plural';
import { type Fault, isPartition } from '../faults/actions.ts';
import type { Entry, History } from '../strategies/history.ts';
import type { Search } from '../strategies/search.ts';
import type { SystemSpec } from '../system/spec.ts';
import type { Conclusion, Defect, Doubt } from '../verdicts/search-outcome.ts';
import { FAILING, isStreak } from '../verdicts/streak.ts';
import { whyUnfired } from './describe-faults.ts';
import { describeGaps, describeLimits, whyNothingFired } from './search-gaps.ts';

const FLAKY_SHOWN = 2;

const DOUBTS: Readonly<Record<Doubt, string>> = {
  empty: 'this share of the suite has no test',
  unproved: 'a failure is unexplained',
  hidden: 'the command hides a failed test',
  unfinished: 'the search did not finish',
  truncated: 'only a part of the run was seen',
  untried: 'points are untried',
  connections: 'some connections were not seen',
  programs: 'some programs were not seen',
  unchecked: 'no run that passed has looked for unseen connections',
};

const DEFECTS: Readonly<Record<Exclude<Defect, 'nothing to try'>, string>> = {
  breakdown: 'the system stopped working',
  failing: 'the command fails without a fault',
  bypass: 'not every link could be cut',
  preload: 'a program ran without its preload',
  'idle fault': 'a given fault never fired',
};

export interface Circumstances {
  readonly spec: SystemSpec;
  readonly actions: readonly Action[];
  readonly failsWith: string | undefined;
  readonly seconds: number;
  readonly isInterrupted: boolean;
  /** Why the system could not go on running, if so. */
  readonly breakdown?: string | undefined;
}

/** @param failures the lines of the proved failures */
export function verdictOf(
  search: Search,
  conclusion: Conclusion,
  failures: readonly string[],
  circumstances: Circumstances,
): string {
  const { spec, actions, seconds } = circumstances;
  const effort = `${counted(search.history.runs, 'run')} (${seconds} s)`;
  const rest = describeRest(search, circumstances);
  if (search.end === 'empty') return `${describeConclusion(conclusion).join()}.`;
  if (failures.length > 0) {
    const others = failures.length > 1 ? `, and ${counted(failures.length - 1, 'other failure')}` : '';
    const found = `Found in ${effort}: "${failures[0]}"${others}`;
    return rest.length === 0 ? found : `${[found, ...rest].join('. ')}.`;
  }
  const hasFired = Boolean(search.coverage?.used.size);
  const isFailing = conclusion.outcome === 'void' && ['failing', 'idle fault'].includes(conclusion.defect);
  const sentences = [
    ...describeConclusion(conclusion),
    ...(hasFired
      ? [describeMiss(search, effort, circumstances)]
      : [
          `Nothing was injected in ${effort}, so this shows nothing`,
          ...whyNothingFired(search, spec, actions),
        ]),
    ...rest,
    ...describeLimits(search),
    ...(hasFired && !isFailing ? describeGaps(search, spec, actions) : []),
  ];
  return `${sentences.join('. ')}.`;
}

function describeConclusion(conclusion: Conclusion): string[] {
  if (conclusion.outcome === 'interrupted') return ['No all-clear, since the search was interrupted'];
  if (conclusion.outcome === 'void')
    return conclusion.defect === 'nothing to try'
      ? []
      : [`No all-clear, since ${DEFECTS[conclusion.defect]}`];
  if (conclusion.outcome !== 'inconclusive') return [];
  return [
    `Inconclusive: ${new Intl.ListFormat('en').format(conclusion.doubts.map((doubt) => DOUBTS[doubt]))}`,
  ];
}

function describeMiss(
  { findings, coverage, history }: Search,
  effort: string,
  { failsWith }: Circumstances,
): string {
  const { tried, points = [], unnamed = [], used = [] } = coverage ?? {};
  const any =
    findings.intolerant.length > 0 ? 'No failure but those of long delays, or of nearly any,' : 'No failure';
  const what = failsWith === undefined ? `${any} found` : 'That failure was not found';
  const unproved = findings.flaky.length > 0 ? 'No fault found that makes it fail' : undefined;
  const isSeen = findings.unconfirmed.some(({ isWanted }) => isWanted);
  const seen = isSeen ? 'A failure was seen, but nothing was confirmed' : what;
  const count = new Set(partitionedRuns(history).map(({ fired }) => formatFaults(fired))).size;
  const actions = Array.from(used, (action) =>
    isPartition(action) && count > 0 ? counted(count, 'partition') : action,
  );
  const total = counted(points.length + unnamed.length, 'point');
  const reached = coverage?.scatter.reached ?? 0;
  const scattered = reached > (tried?.size ?? 0) ? `, and scattered delays at ${reached}` : '';
  return `${unproved ?? seen} in ${effort}, with ${actions.join(', ')} at ${tried?.size} of ${total}${scattered}`;
}

/** Sentences on what failed without a fault, and on what the search left undone. */
function describeRest(
  { findings, coverage, history, end }: Search,
  { isInterrupted, breakdown }: Circumstances,
): string[] {
  const planned = (coverage?.schedule.left.runs ?? 0) + (coverage?.partitions.length ?? 0);
  const left = planned > 0 ? `, with ${counted(planned, 'planned run')} left` : '';
  const stop = {
    complete: undefined,
    budget: `ran out of its budget${left}`,
    broken: `ended early${left}`,
    empty: undefined,
    open: (isInterrupted ? 'was interrupted' : breakdown ? 'ended early' : 'is not finished') + left,
  }[end ?? 'open'];
  const sentences = [
    coverage?.onReuse &&
      `The command passes on new services and fails the second time, with "${coverage.onReuse.line}", so every further run got new ones. Pass --fresh to make that the rule. A "reset" in the system file that removes its data would be quicker`,
    coverage !== undefined && !history.isSuite && isStreak(history.streak, FAILING)
      ? `The command passed at first, and has now failed ${history.streak.length} times in a row without a fault. It may leave files or data behind: remove them with "reset" in a system file`
      : undefined,
    history.failureBeside &&
      `Runs failed beside others with "${history.failureBeside}", and passed alone, so the later ones went one at a time`,
    history.hiddenFailure &&
      `The command exited with 0 although a test failed with "${history.hiddenFailure}". Let it pass on the status of its tests, as with set -o pipefail`,
    describeBroken(history),
    ...history.bypasses,
    ...describeUnavailable(history),
    ...history.idleFaults.map(
      (fault) => `The given ${fault.action} on "${fault.on}" fired in no run: ${whyUnfired(fault)}`,
    ),
    ...findings.flaky
      .filter(({ kind }) => !history.brokenTests.some((test) => test.kind === kind))
      .slice(0, FLAKY_SHOWN)
      .map(
        ({ failed, runs, failure, folder }) =>
          `Without any fault, ${failed} of ${runs} runs failed like "${failure}", such as ${folder}`,
      ),
    stop && `The search ${findings.proved.length > 0 ? 'for others ' : ''}${stop}`,
    breakdown && `It could not go on: ${breakdown.endsWith('.') ? breakdown.slice(0, -1) : breakdown}`,
  ];
  return sentences.filter((sentence) => sentence !== undefined);
}

function describeBroken({ brokenTests: tests }: History): string | undefined {
  if (tests[0] === undefined) return undefined;
  const them = plural(tests.length, 'it', 'them');
  const hint = tests[0].isTimeout ? ', which the preloads may have slowed down' : '';
  return `${counted(tests.length, 'test')} failed in every run, also without a fault, such as "${tests[0].line}"${hint}. Leave ${them} out of the command`;
}

function partitionedRuns({ entries }: History): Entry[] {
  return entries.filter(({ fired }) => fired.some(({ action }) => isPartition(action)));
}

/** A safe cluster refuses or times out under a partition, so such failures are only counted. */
function describeUnavailable(history: History): string[] {
  const runs = partitionedRuns(history);
  const others = runs.flatMap(({ failure }) => (failure?.isWanted === false ? failure : []));
  return others
    .slice(0, 1)
    .map(
      ({ line }) =>
        `${others.length} of the ${counted(runs.length, 'run')} with a partition failed in other ways, which counts as unavailability, such as "${line}"`,
    );
}

export function formatFaults(faults: readonly Fault[]): string {
  return faults.map(formatFault).join(' with ');
}
