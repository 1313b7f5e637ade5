/** The result of a search, as data and as text. */

import { type Action, type Fault, formatFault, isDelay } from '../../common/fault.ts';
import { counted } from '../../common/plural.ts';
import type { Failures } from '../../common/statistics/fisher.ts';
import { formatStep } from '../../pages/sequence-chart.ts';
import { explain } from './explain.ts';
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
  /** Why the search has not done all that it planned, if so. */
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
      ? [`Found in ${effort}: "${failures[0].failure}"${others}`, ...rest].join('. ')
      : `${[describeMiss(search, effort, circumstances), ...rest, ...describeGaps(search, circumstances)].join('. ')}.`,
    seconds,
    runs,
    points: { tried: search.tried.size, total: search.points.length },
    failures,
    intolerant: [...search.intolerant.values()],
  };
}

function findingOf(found: Found, commandOf: Circumstances['commandOf']): Finding {
  const { failure, faults, under, without, example, folder } = found;
  const { overtaken, steps } = explain(example);
  const ratio = ({ failed, runs }: Failures): string => `${failed} of ${runs}`;
  const isOfTime = !overtaken && faults.every(({ ms }) => ms !== undefined);
  return {
    failure,
    faults: [...faults],
    failed: ratio(under),
    without: ratio(without),
    overtaken,
    sequence: [
      ...steps.map(formatStep),
      ...(isOfTime
        ? ['No tapped message overtook it: the failure is one of time, or of an order that no tap sees.']
        : []),
    ],
    folder,
    command: commandOf(faults),
  };
}

function describeMiss({ tried, points, intolerant }: Search, effort: string, asked: Circumstances): string {
  const what = intolerant.size > 0 ? 'No failure but those of nearly any delay' : 'No failure';
  return `${asked.failsWith === undefined ? what : 'That failure was not'} found in ${effort}, with ${asked.actions.join(', ')} at ${tried.size} of ${counted(points.length, 'point')}`;
}

/** What was left undone. */
function describeRest({ isComplete, pending }: Search, { cutShortBy }: Circumstances): string[] {
  const faults = [...(pending?.fired.keys() ?? [])].map(formatFault).join(', ');
  return [
    ...(isComplete ? [] : [cutShortBy]),
    ...(faults ? [`Not confirmed: a run failed with "${pending?.failure?.line}" under ${faults}`] : []),
  ];
}

/** Why a failure may have been missed. */
function describeGaps(search: Search, { actions }: Circumstances): string[] {
  const { tried, points, isComplete, hasReordered, unexplained, otherFailures } = search;
  const unused = (['cut', 'kill'] as const).filter((action) => !actions.includes(action));
  const [other] = otherFailures.values();
  const sentences = [
    isComplete &&
      points.length === 0 &&
      'The runs had no tapped message and no output of a service: give a service a "tap"',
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
