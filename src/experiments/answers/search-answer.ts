/** The result of a search, as data and as text. */

import { join } from 'node:path';
import { type Action, type Fault, formatFault } from '#common/fault';
import { counted } from '#common/plural';
import type { Failures } from '#common/statistics/fisher';
import { formatStep } from '#reports/sequence-chart';
import { isDelay, KINDS } from '../faults/actions.ts';
import type { Found, Intolerance } from '../strategies/findings.ts';
import type { Entry, History } from '../strategies/history.ts';
import type { Search } from '../strategies/search.ts';
import type { SystemSpec } from '../system/spec.ts';
import { whyUnfired } from './describe-faults.ts';
import { explain } from './explain.ts';
import { type NarrowerSearch, narrowerSearches } from './narrower.ts';
import { describeGaps, whyNothingFired } from './search-gaps.ts';

const FLAKY_SHOWN = 2;
/** From this many failures in a row without a fault, the command is taken to have stopped passing. */
const FAILING_RUNS = 5;

export interface Unconfirmed {
  readonly failure: string;
  readonly faults: Fault[];
  readonly failed: string;
  readonly folder: string;
  readonly command: string;
}

export interface Finding extends Unconfirmed {
  readonly without: string;
  readonly overtaken: boolean;
  /** The two events whose order causes it, each with its process and its line of source. */
  readonly order?: string;
  readonly sequence: string[];
}

export interface SearchAnswer {
  readonly verdict: string;
  readonly seconds: number;
  readonly runs: number;
  readonly points: { readonly tried: number; readonly total: number };
  /** Those that something overtook come first. */
  readonly failures: Finding[];
  readonly unconfirmed: Unconfirmed[];
  readonly intolerant: Intolerance[];
  /** If points were left untried: the tests of a suite that are most worth a search of their own. */
  readonly tests: NarrowerSearch[];
}

export interface SearchContext {
  readonly spec: SystemSpec;
  readonly out: string;
  readonly actions: readonly Action[];
  readonly failsWith: string | undefined;
  readonly seconds: number;
  /** Why a search that could go on has not: `was interrupted`. */
  readonly stoppedBy: string;
  /** The command line that runs the system under some faults. @param isFresh whether each run needs new services */
  commandOf(faults: readonly Fault[], isFresh: boolean): string;
  /** The command line that searches another command in the same way. */
  searchOf(command: readonly string[]): string;
}

/** Whether a search that found nothing could not have found anything. */
export function isVoid({ coverage, history }: Search): boolean {
  return !coverage?.used.size || history.failingStreak >= FAILING_RUNS || history.idleFaults.length > 0;
}

/** Whether a program ran without its preload, or a link went around the taps, so that finding nothing is no all-clear. */
export function hasBlindSpot({ coverage, history }: Search): boolean {
  return history.bypasses.length > 0 || (coverage?.unseen.some((one) => 'variable' in one) ?? false);
}

export function answerOf(search: Search, context: SearchContext): SearchAnswer {
  const { findings, coverage, history } = search;
  const { seconds } = context;
  const failures = findings.found
    .map((found) => findingOf(found, search, context))
    .sort((a, b) => Number(b.overtaken) - Number(a.overtaken));
  const unconfirmed = findings.unconfirmed.map((occurrence) => ({
    failure: occurrence.failure,
    faults: [...occurrence.faults],
    failed: ratio(occurrence),
    folder: occurrence.folder,
    command: context.commandOf(occurrence.faults, coverage?.onReuse !== undefined),
  }));
  const effort = `${counted(history.runs, 'run')} (${seconds} s)`;
  const others = failures.length > 1 ? `, and ${counted(failures.length - 1, 'other failure')}` : '';
  const rest = describeRest(search, context);
  const sentences = failures[0]
    ? [`Found in ${effort}: "${failures[0].failure}"${others}`, ...rest]
    : coverage?.used.size
      ? [
          describeMiss(search, effort, context),
          ...rest,
          ...(isVoid(search) ? [] : describeGaps(search, context.spec, context.actions)),
        ]
      : [
          `Nothing was injected in ${effort}, so this shows nothing`,
          ...whyNothingFired(search, context.spec, context.actions),
          ...rest,
        ];
  return {
    verdict: sentences.join('. ') + (failures[0] && rest.length === 0 ? '' : '.'),
    seconds,
    runs: history.runs,
    points: { tried: coverage?.tried.size ?? 0, total: coverage?.points.length ?? 0 },
    failures,
    unconfirmed,
    intolerant: findings.intolerant,
    tests: search.end === 'complete' ? [] : narrowerSearches(coverage?.points ?? [], context.searchOf),
  };
}

function ratio({ failed, runs }: Failures): string {
  return `${failed} of ${runs}`;
}

function findingOf(found: Found, { history }: Search, { spec, out, commandOf }: SearchContext): Finding {
  const { failure, faults, under, without, example, group } = found;
  const { overtaken, orders, steps } = explain(example);
  const isOnUsed = history.entries.some(
    (entry) => !entry.hasNewServices && entry.fired.length > 0 && entry.failure?.kind === failure.kind,
  );
  const notes = [
    !example.hasNewServices &&
      'It was proved on services that had served one plain run, and not on new ones, so repeat it without --fresh.',
    !overtaken &&
      faults.every(({ action }) => isDelay(action) && KINDS[action].hits !== 'links') &&
      'No message about the same key overtook it: the delay itself causes the failure, or an order of messages that share no key or pass no tap.',
  ];
  return {
    failure: failure.line,
    faults: [...faults],
    failed: ratio(under),
    without: ratio(without),
    overtaken,
    ...(orders.length > 0 && { order: orders.join('; ') }),
    sequence: [...steps.map(formatStep), ...notes.filter((note) => note !== false)],
    folder: join(out, group),
    command: commandOf(faults, !isOnUsed && spec.services.some(({ command }) => command !== undefined)),
  };
}

function describeMiss(
  { findings, coverage, history }: Search,
  effort: string,
  { failsWith }: SearchContext,
): string {
  const { tried, points = [], used = [] } = coverage ?? {};
  const unnamed = findings.intolerant.length > 0 ? 'No failure but those of nearly any delay' : 'No failure';
  const what = failsWith === undefined ? `${unnamed} found` : 'That failure was not found';
  const unproved = findings.flaky.length > 0 ? 'No fault found that makes it fail' : undefined;
  const seen = findings.unconfirmed.length > 0 ? 'A failure was seen, but nothing was confirmed' : what;
  const count = new Set(partitionedRuns(history).map(({ fired }) => formatFaults(fired))).size;
  const actions = Array.from(used, (action) =>
    KINDS[action].hits === 'links' ? counted(count, 'partition') : action,
  );
  const doubt = history.bypasses.length > 0 ? 'No all-clear, since not every link could be cut. ' : '';
  return `${doubt}${unproved ?? seen} in ${effort}, with ${actions.join(', ')} at ${tried?.size} of ${counted(points.length, 'point')}`;
}

/** What came without a fault, and what was left undone. */
function describeRest(
  { findings, coverage, history, end }: Search,
  { stoppedBy, failsWith }: SearchContext,
): string[] {
  const planned = (coverage?.schedule.left.runs ?? 0) + (coverage?.partitions.length ?? 0);
  const left = planned > 0 ? `, with ${counted(planned, 'planned run')} left` : '';
  const stop = {
    complete: undefined,
    budget: `ran out of its budget${left}`,
    broken: `ended early${left}`,
    open: stoppedBy + left,
  }[end ?? 'open'];
  const sentences = [
    coverage?.onReuse &&
      `The command passes on new services and fails the second time, with "${coverage.onReuse.line}", so every further run got new ones, as with --fresh. A "reset" in the system file that removes its data would be quicker`,
    coverage !== undefined && history.failingStreak >= FAILING_RUNS
      ? `The command passed at first, and has now failed ${history.failingStreak} times in a row without a fault. It may leave files or data behind: remove them with "reset" in a system file`
      : undefined,
    ...history.bypasses,
    ...describeUnavailable(history),
    ...history.idleFaults.map(
      (fault) => `The given ${fault.action} on "${fault.on}" fired in no run: ${whyUnfired(fault)}`,
    ),
    ...findings.flaky
      .slice(0, FLAKY_SHOWN)
      .map(
        (seen) =>
          `Without any fault, ${ratio(seen)} runs failed like "${seen.failure}", such as ${seen.folder}`,
      ),
    stop && `The search ${findings.found.length > 0 ? 'for others ' : ''}${stop}`,
    end === 'budget' && failsWith === undefined && findings.unconfirmed.length > 0
      ? 'To go after a failure that is not confirmed, name it with --fails-with, and raise --max-time'
      : undefined,
  ];
  return sentences.filter((sentence) => sentence !== undefined);
}

function partitionedRuns({ entries }: History): Entry[] {
  return entries.filter(({ fired }) => fired.some(({ action }) => KINDS[action].hits === 'links'));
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

/** `failed 4 of 4; without it 0 of 4` */
export function describeRates({ faults, failed, without }: Finding): string {
  return `failed ${failed}; without ${faults.length > 1 ? 'them' : 'it'} ${without}`;
}

export function describeIntolerance({ action, failure, count }: Intolerance): string {
  return `Nearly any ${action} causes "${failure}" (${counted(count, 'run')}), as a tight time-out would.`;
}

export function describeUnconfirmed({ failure, faults, failed, folder }: Unconfirmed): string {
  return `Not confirmed: "${failure}" came in ${failed} runs under ${formatFaults(faults)}, such as ${folder}`;
}

export function describeTests(tests: readonly NarrowerSearch[]): string[] {
  const rows = tests.map(
    ({ test, conflicts, command }) => `  ${test}, ${counted(conflicts, 'conflict')}: ${command}`,
  );
  return rows.length > 0
    ? [
        'Search the tests with the most conflicts one by one, adding any further options and variables that your own command gives its runner:',
        ...rows,
      ]
    : [];
}

function formatFaults(faults: readonly Fault[]): string {
  return faults.map(formatFault).join(' with ');
}

export function renderAnswer({ verdict, failures, unconfirmed, intolerant, tests }: SearchAnswer): string {
  const blocks = failures.flatMap((finding, i) => [
    ...(i > 0 ? ['', `Also: "${finding.failure}"`] : []),
    `  ${finding.order ?? formatFaults(finding.faults)}`,
    `  ${describeRates(finding)}`,
    ...finding.sequence.map((step) => `  ${step}`),
    `Recorded in ${finding.folder}`,
    `Again: ${finding.command}`,
  ]);
  const seen = unconfirmed.flatMap((entry) => [
    describeUnconfirmed(entry),
    `  To try it again: ${entry.command}`,
  ]);
  return `${[verdict, ...blocks, ...seen, ...intolerant.map(describeIntolerance), ...describeTests(tests)].join('\n')}\n`;
}
