/** The result of a search, as data and as text. */

import { type Action, type Fault, formatFault } from '../../common/fault.ts';
import { counted } from '../../common/plural.ts';
import type { Failures } from '../../common/statistics/fisher.ts';
import type { Lab } from './lab.ts';
import type { Intolerance, Search } from './search.ts';

export interface SearchAnswer {
  readonly verdict: string;
  readonly seconds: number;
  readonly runs: number;
  readonly points: { readonly tried: number; readonly total: number };
  /** Those that something overtook come first. */
  readonly failures: readonly {
    readonly failure: string;
    readonly faults: readonly Fault[];
    readonly failed: string;
    readonly without: string;
    readonly overtaken: boolean;
    readonly sequence: readonly string[];
    readonly folder: string;
    readonly command: string;
  }[];
  readonly intolerant: readonly Intolerance[];
}

interface Asked {
  readonly actions: readonly Action[];
  readonly failsWith: string | undefined;
  readonly isInterrupted: boolean;
  /** The command line that runs the system under some faults. */
  commandOf(faults: readonly Fault[]): string;
}

export function answerOf(search: Search, lab: Lab, asked: Asked): SearchAnswer {
  const seconds = Math.round((performance.now() - lab.startMs) / 1_000);
  const ratio = ({ failed, runs }: Failures): string => `${failed} of ${runs}`;
  const failures = search.found
    .toSorted((a, b) => Number(b.overtaken) - Number(a.overtaken))
    .map(({ failure, faults, under, without, overtaken, sequence, folder }) => ({
      failure,
      faults,
      failed: ratio(under),
      without: ratio(without),
      overtaken,
      sequence,
      folder,
      command: asked.commandOf(faults),
    }));
  const effort = `${counted(lab.runs, 'run')} (${seconds} s)`;
  const others = failures.length > 1 ? `, and ${counted(failures.length - 1, 'other failure')}` : '';
  return {
    verdict: failures[0]
      ? `Found in ${effort}: "${failures[0].failure}"${others}`
      : describeMiss(search, effort, asked),
    seconds,
    runs: lab.runs,
    points: { tried: search.tried.size, total: search.points.length },
    failures,
    intolerant: [...search.intolerant.values()],
  };
}

function describeMiss(search: Search, effort: string, { actions, failsWith, isInterrupted }: Asked): string {
  const { tried, points, isComplete, hasReordered, unexplained } = search;
  const unused = (['cut', 'kill'] as const).filter((action) => !actions.includes(action));
  const ending = isInterrupted ? 'It was interrupted' : 'The budget ended first';
  const sentences = [
    `${failsWith === undefined ? 'No failure' : 'That failure was not'} found in ${effort}, with ${actions.join(', ')} at ${tried.size} of ${counted(points.length, 'point')}`,
    !isComplete && ending,
    isComplete &&
      points.length === 0 &&
      'The runs had no tapped message and no output of a service: give a service a "tap"',
    unexplained > 0 && `${counted(unexplained, 'failure')} did not repeat, or came as often without a fault`,
    tried.size > 0 &&
      !hasReordered &&
      'Nothing overtook any delayed message: a test that awaits each step gives a delay nothing to reorder, so start the suspected operations together',
    `This does not rule out a race within one process, on a connection without a tap, in a step that the command does not take, or one that needs ${['longer delays', ...unused].join(' or ')}`,
  ];
  return `${sentences.filter(Boolean).join('. ')}.`;
}

export function renderAnswer({ verdict, failures, intolerant }: SearchAnswer): string {
  const blocks = failures.flatMap(({ failure, faults, failed, without, sequence, folder, command }, i) => [
    ...(i > 0 ? ['', `Also: "${failure}"`] : []),
    `  ${faults.map(formatFault).join(' with ')}    failed ${failed}; without ${faults.length > 1 ? 'them' : 'it'} ${without}`,
    ...sequence.map((step) => `  ${step}`),
    `Recorded in ${folder}`,
    `Again: ${command}`,
  ]);
  const tolerance = intolerant.map(
    ({ action, failure, count }) =>
      `Nearly any ${action} causes "${failure}" (${counted(count, 'run')}), as a tight time-out would.`,
  );
  return `${[verdict, ...blocks, ...tolerance].join('\n')}\n`;
}
