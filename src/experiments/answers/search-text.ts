/** The answer of a search as text. */

import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { isPartition } from '../faults/actions.ts';
import type { Intolerance } from '../strategies/findings.ts';
import { byMargin, type Finding, type SearchAnswer, type Unconfirmed } from './search-answer.ts';
import { formatFaults } from './search-verdict.ts';

const CELL_CHARS = 70;

/** `failed 4 of 4; without it 0 of 4` */
export function describeRates({ faults, failed, without }: Finding): string {
  return `failed ${failed}; without ${faults.length > 1 ? 'them' : 'it'} ${without}`;
}

export function describeIntolerance(intolerance: Intolerance): string {
  const { action, failure, count, margin_ms: marginMs, at_any_step: isAtAnyStep, timer } = intolerance;
  const what = `"${failure}" (${counted(count, 'run')})`;
  if (isPartition(action)) return `Partitions cause ${what}, which counts as unavailability.`;
  const length = marginMs === undefined ? '' : ` of ${marginMs} ms`;
  if (timer) return `Intolerant: a ${action}${length} causes ${what}. It lets a wait run out: ${timer}.`;
  return isAtAnyStep || marginMs === undefined
    ? `Intolerant: nearly any ${action}${length} causes ${what}, as a tight time-out would.`
    : `Intolerant: only a long ${action}${length} causes ${what}.`;
}

export function describeUnconfirmed({
  failure,
  faults,
  more_faults: more,
  failed,
  folder,
}: Unconfirmed): string {
  const under = more ? `${faults.length + more} faults` : formatFaults(faults);
  return `Not confirmed: "${failure}" came in ${failed} runs ${faults.length > 0 ? `under ${under}` : 'without a fault'}, such as ${folder}`;
}

/** `Untried: 7 points, such as …` */
export function describeUntried({ tried, total, untried }: SearchAnswer['points']): string {
  const left = total - tried;
  return `Untried: ${counted(left, 'point')}${left > untried.length ? ', such as' : ':'} ${untried.join('; ')}`;
}

/** For a suite: a row for each test that failed, the shortest margin first. Empty otherwise. */
export function tableOf(failures: readonly Finding[]): { head: string[]; rows: string[][] } {
  const ofSuite = failures.some(({ test }) => test !== undefined) ? failures : [];
  const rows = ofSuite
    .toSorted(byMargin)
    .map(({ margin_ms: marginMs, test, failure, faults }) => [
      marginMs === undefined ? 'unknown' : `${marginMs} ms`,
      quoteLine(test ?? failure, CELL_CHARS),
      faults.map(({ at, on }) => quoteLine(at ?? on ?? '', CELL_CHARS)).join(', '),
    ]);
  return { head: ['margin', 'test', 'line'], rows };
}

export function linesOf(finding: Finding): string[] {
  const { late, order = formatFaults(finding.faults), sequence, folder, command } = finding;
  const details = [...(late === undefined ? [] : [late]), order, describeRates(finding), ...sequence];
  return [...details.map((line) => `  ${line}`), `Recorded in ${folder}`, `Again: ${command}`];
}

export function renderAnswer(answer: SearchAnswer): string {
  const { verdict, points, failures, unconfirmed, intolerant, resume_command: resume } = answer;
  const { head, rows } = tableOf(failures);
  const isTable = rows.length > 0;
  const blocks = (isTable ? failures.toSorted(byMargin) : failures).flatMap((finding, i) => [
    ...(isTable ? ['', `"${finding.failure}"`] : i > 0 ? ['', `Also: "${finding.failure}"`] : []),
    ...linesOf(finding),
  ]);
  const seen = unconfirmed.flatMap((entry) => [
    describeUnconfirmed(entry),
    ...(entry.command === undefined ? [] : [`  To try it again: ${entry.command}`]),
  ]);
  const rest = [
    ...intolerant.map(describeIntolerance),
    ...(failures.length === 0 && points.untried.length > 0 ? [describeUntried(points)] : []),
    ...(resume === undefined ? [] : [`To go on: ${resume}`]),
  ];
  return `${[verdict, ...(isTable ? aligned([head, ...rows]) : []), ...blocks, ...seen, ...rest].join('\n')}\n`;
}

function aligned(rows: readonly (readonly string[])[]): string[] {
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map(
    ([margin = '', test = '', line = '']) =>
      `  ${margin.padStart(widthOf(0))}  ${test.padEnd(widthOf(1))}  ${line}`,
  );
}
