/** The result of a search, as data and as text. */

import { type Action, type Fault, formatFault, isDelay } from '#common/fault';
import { counted } from '#common/plural';
import type { Failures } from '#common/statistics/fisher';
import { formatStep } from '#reports/sequence-chart';
import { explain } from './explain.ts';
import type { Trial } from './lab.ts';
import type { Found, Intolerance, Search } from './search.ts';

export interface Finding {
  readonly failure: string;
  readonly faults: Fault[];
  readonly failed: string;
  readonly without: string;
  readonly overtaken: boolean;
  readonly sequence: string[];
  readonly folder: string;
  readonly command: string;
}

export interface SearchAnswer {
  readonly verdict: string;
  readonly seconds: number;
  readonly runs: number;
  readonly points: { readonly tried: number; readonly total: number };
  /** Those that something overtook come first. */
  readonly failures: Finding[];
  readonly intolerant: Intolerance[];
}

export interface Circumstances {
  readonly actions: readonly Action[];
  readonly failsWith: string | undefined;
  readonly runs: number;
  readonly seconds: number;
  /** Why the search has not done all that it planned, if so: `was interrupted`. */
  readonly cutShortBy: string;
  /** The command line that runs the system under some faults. */
  commandOf(faults: readonly Fault[]): string;
}

export function answerOf(search: Search, circumstances: Circumstances): SearchAnswer {
  const { runs, seconds, commandOf } = circumstances;
  const failures = [...search.found.values()]
    .map((found) => findingOf(found, commandOf))
    .sort((a, b) => Number(b.overtaken) - Number(a.overtaken));
  const effort = `${counted(runs, 'run')} (${seconds} s)`;
  const others = failures.length > 1 ? `, and ${counted(failures.length - 1, 'other failure')}` : '';
  const rest = describeRest(search, circumstances);
  return {
    verdict: failures[0]
      ? [`Found in ${effort}: "${failures[0].failure}"${others}`, ...rest].join('. ') +
        (rest.length > 0 ? '.' : '')
      : `${[describeMiss(search, effort, circumstances), ...rest, ...describeGaps(search, circumstances)].join('. ')}.`,
    seconds,
    runs,
    points: { tried: search.tried.size, total: search.points.length },
    failures,
    intolerant: [...search.intolerant.values()],
  };
}

function findingOf(found: Found, commandOf: Circumstances['commandOf']): Finding {
  const { failure, faults, under, without, example, folder, trials } = found;
  const { overtaken, steps } = explain(example);
  const ratio = ({ failed, runs }: Failures): string => `${failed} of ${runs}`;
  const cold = trials.filter(({ isFirst }) => isFirst);
  const needsWarmUp = cold.length > 0 && cold.every(({ failure }) => failure === undefined);
  const isOfTime = !overtaken && faults.every(({ ms }) => ms !== undefined);
  return {
    failure,
    faults: [...faults],
    failed: ratio(under),
    without: ratio(without),
    overtaken,
    sequence: [
      ...steps.map(formatStep),
      ...(needsWarmUp
        ? ['It did not fail in the first run of newly started services, so repeat it without --fresh.']
        : []),
      ...(isOfTime
        ? [
            'No tapped message overtook it: the delay itself causes the failure, or an order that no tap sees.',
          ]
        : []),
    ],
    folder,
    command: commandOf(faults),
  };
}

function describeMiss(search: Search, effort: string, { failsWith }: Circumstances): string {
  const { tried, points, intolerant, used, pending } = search;
  const unnamed = intolerant.size > 0 ? 'No failure but those of nearly any delay' : 'No failure';
  const what = failsWith === undefined ? `${unnamed} found` : 'That failure was not found';
  const opening = pending
    ? 'Nothing confirmed'
    : search.flaky.length > 0
      ? 'No fault found that makes it fail'
      : what;
  const actions = used.size > 0 ? `with ${[...used].join(', ')}` : 'with faults';
  return `${opening} in ${effort}, ${actions} at ${tried.size} of ${counted(points.length, 'point')}`;
}

/** What came without a fault, and what was left undone. */
function describeRest(search: Search, { cutShortBy, commandOf }: Circumstances): string[] {
  const { isComplete, pending, found, plannedRuns, flaky } = search;
  const left = plannedRuns > 0 ? `, with ${counted(plannedRuns, 'planned run')} left` : '';
  return [
    ...flaky.map(
      ({ line, failed, runs }) => `Without any fault, ${failed} of ${runs} runs failed like "${line}"`,
    ),
    ...(isComplete ? [] : [`The search ${found.size > 0 ? 'for others ' : ''}${cutShortBy}${left}`]),
    ...(pending ? describePending(pending, commandOf) : []),
  ];
}

/** The last faults with which a failure came, before the search could confirm it. */
function describePending(trials: readonly Trial[], commandOf: Circumstances['commandOf']): string[] {
  const kind = trials[0]?.failure?.kind;
  const hasIt = ({ failure }: Trial): boolean => failure?.kind === kind;
  const faultsOf = ({ fired }: Trial): string => [...fired.keys()].map(formatFault).join(' with ');
  const last = trials.findLast((trial) => hasIt(trial) && trial.fired.size > 0);
  if (last === undefined) return [];
  const alike = trials.filter((trial) => faultsOf(trial) === faultsOf(last));
  return [
    `Not confirmed: "${last.failure?.line}" in ${alike.filter(hasIt).length} of ${counted(alike.length, 'run')}, such as ${last.folder.path}`,
    `To repeat those: ${commandOf([...last.fired.keys()])}`,
  ];
}

/** Why a failure may have been missed. */
function describeGaps(search: Search, { actions }: Circumstances): string[] {
  const { tried, points, isComplete, hasReordered, unexplained, otherFailures } = search;
  const unused = (['cut', 'kill'] as const).filter((action) => !actions.includes(action));
  const idle = actions.filter((action) => search.applicable?.has(action) === false);
  const untried = points.find((point) => !tried.has(point));
  const [other] = otherFailures.values();
  const sentences = [
    isComplete &&
      points.length === 0 &&
      'The runs had no tapped message and no output of a service: give a service a "tap"',
    idle.length > 0 &&
      points.length > 0 &&
      `No point allowed ${idle.join(' or ')}: only a hold touches what the command itself sends, so run a client as a service to try more`,
    isComplete &&
      idle.length === 0 &&
      untried !== undefined &&
      `No fault fired at some points, such as "${untried.on}"`,
    unexplained > 0 && `${counted(unexplained, 'failure')} did not repeat, or came as often without a fault`,
    other !== undefined && `Runs failed in other ways, such as "${other}"`,
    tried.size > 0 &&
      !hasReordered &&
      actions.some(isDelay) &&
      'Nothing overtook any delayed message: a test that awaits each step gives a delay nothing to reorder, so start the suspected operations together',
    `This does not rule out a race within one process, on a connection without a tap, in a step that the command does not take, or one that needs ${['longer delays', ...unused].join(' or ')}`,
  ];
  return sentences.filter((sentence) => sentence !== false);
}

/** `failed 4 of 4; without it 0 of 4` */
export function describeRates({ faults, failed, without }: Finding): string {
  return `failed ${failed}; without ${faults.length > 1 ? 'them' : 'it'} ${without}`;
}

export function describeIntolerance({ action, failure, count }: Intolerance): string {
  return `Nearly any ${action} causes "${failure}" (${counted(count, 'run')}), as a tight time-out would.`;
}

export function renderAnswer({ verdict, failures, intolerant }: SearchAnswer): string {
  const blocks = failures.flatMap((finding, i) => [
    ...(i > 0 ? ['', `Also: "${finding.failure}"`] : []),
    `  ${finding.faults.map(formatFault).join(' with ')}    ${describeRates(finding)}`,
    ...finding.sequence.map((step) => `  ${step}`),
    `Recorded in ${finding.folder}`,
    `Again: ${finding.command}`,
  ]);
  return `${[verdict, ...blocks, ...intolerant.map(describeIntolerance)].join('\n')}\n`;
}
