/**
 * Describes what the recorder (`dsdebug record`) did: the faults that it injected, and the runs of a repeated
 * command. A fault has fired if the event that it waited for came.
 */

import { distinct, maxBy } from '#common/collections';
import { describeSelector, untilOf } from '#common/fault';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { describeMoves, whyUnfired } from '#experiments/answers/describe-faults';
import { ACTIONS, durationOf, hitsProcess, isDelay } from '#experiments/faults/actions';
import { TIMER_SLACK_MS } from '#experiments/faults/effect';
import { describePartition } from '#formats/files/injected-partitions';
import { type FaultRecord, type RecordingState, settingsOf } from '#formats/files/recording-manifest';
import type { Judged } from '../problems/judge.ts';
import { COMPLAINT } from '../run/error-score.ts';
import { repeatsOf } from '../run/recordings.ts';
import type { Run } from '../run/run.ts';
import type { PageRow } from './page-rows.ts';
import { describeLeadersAround } from './partitions.ts';

const QUOTE_CHARS = { on: 80, at: 160, nearest: 100 };
const NEAREST_SHOWN = 3;

/** One fault, with its record from each run that had it. */
interface Planned {
  readonly fault: FaultRecord;
  readonly records: readonly FaultRecord[];
  readonly fired: readonly FaultRecord[];
}

function plannedFaults(run: Run): Planned[] {
  const runs = run.loaded.inputs.recordings.filter(({ isRepeat, commandRun }) => !isRepeat || commandRun);
  const keyOf = (fault: FaultRecord): string => JSON.stringify(settingsOf(fault));
  // A run may have the same fault twice.
  const all = runs.flatMap(({ faults = [] }) => faults.map((fault, i) => ({ fault, key: i + keyOf(fault) })));
  return [...Map.groupBy(all, ({ key }) => key).values()].flatMap((same) => {
    const records = same.map(({ fault }) => fault);
    const fired = records.filter((record) => record.fired);
    const fault = fired[0] ?? maxBy(records, ({ matches = 0 }) => matches);
    return fault ? { fault, records, fired } : [];
  });
}

/** A sentence for each fault that fired in no run. Such a run tested nothing. */
export function describeUnfired(run: Run): string[] {
  return plannedFaults(run).flatMap(({ fault, records, fired }) => {
    if (fired.length > 0) return [];
    const { action, nearest = [] } = fault;
    const aim = describeSelector(settingsOf(fault), (text) => quoteLine(text, QUOTE_CHARS.on));
    const runs = records.length > 1 ? ` in any of ${records.length} runs` : '';
    const quotes = nearest.slice(0, NEAREST_SHOWN).map((text) => `"${quoteLine(text, QUOTE_CHARS.nearest)}"`);
    const hint = quotes.length > 0 ? `. Nearest: ${quotes.join(', ')}` : '';
    return `The ${action} ${aim} did not fire${runs}: ${quoteLine(whyUnfired(fault))}${hint}`;
  });
}

/** `500 ms`, or how long it really lasted in the runs that ended before it. */
function describeDuration(fault: FaultRecord, fired: readonly FaultRecord[]): string {
  const lasted = fired.map(({ fired_at = '', ended_at = '' }) => Date.parse(ended_at) - Date.parse(fired_at));
  const known = lasted.filter((ms) => ms >= 0).sort((a, b) => a - b);
  const [least, most = 0] = [known[0], known.at(-1)];
  const [plannedMs, until] = [durationOf(fault), untilOf(fault)];
  if (least === undefined)
    return `${plannedMs ? `up to ${plannedMs} ms` : 'for a time'} (its end was not recorded)`;
  const range = `${distinct([least, most]).join(' to ')} ms`;
  if (fault.quiet_ms !== undefined && fired.every(({ until_message }) => until_message === undefined))
    return `${range} (a search's hold, of at most ${plannedMs} ms)`;
  if (plannedMs === undefined || until) {
    const came = fired.filter(({ until_message }) => until_message !== undefined).length;
    const missed =
      came === fired.length
        ? ''
        : came === 0
          ? ', which did not come'
          : `, which came in ${came} of ${fired.length} runs`;
    if (until && fired.some(({ whole }) => whole)) return `${range} (also beyond its "until")`;
    const ending = until
      ? `"${quoteLine(until.on ?? until.at ?? '', QUOTE_CHARS.on)}"${missed}`
      : 'the test released it';
    return `${range} (until ${ending})`;
  }
  // A partition's row has its start and its end, which a busy machine may delay.
  if (least >= plannedMs - TIMER_SLACK_MS) return fault.apart ? range : `${plannedMs} ms`;
  return `${distinct([least, Math.min(most, plannedMs)]).join(' to ')} ms (of ${plannedMs} ms; ${most >= plannedMs - TIMER_SLACK_MS ? 'some runs' : 'the run'} ended first)`;
}

/** `10:00:00.300 held 500 ms at test -> api #4: PUT /tasks/lint/owner`, for each fault that fired. The leaders around a partition follow. */
export function describeInjected(judged: Judged): string[] {
  const { run } = judged;
  const faults = plannedFaults(run).flatMap(({ fault, records, fired }) => {
    if (fired.length === 0) return [];
    const { action, hit = [], at = fault.on, reply } = fault;
    const whom = hitsProcess(action) ? distinct(fired.flatMap((record) => record.hit ?? hit)) : [];
    const what = [
      ...(fault.apart
        ? [describeSides(fired), 'for']
        : [ACTIONS[action].words.done, quoteLine(whom.join(' or '))]),
      (isDelay(action) || fault.ms !== undefined) && describeDuration(fault, fired),
    ].filter(Boolean);
    const notes = [
      ...(fired.some(({ bypassed }) => bypassed) ? ['links that passed no tap were not cut'] : []),
      ...describeMoves(fault).map((sentence) => quoteLine(sentence)),
    ]
      .map((clause) => `; ${clause}`)
      .join('');
    const text = `${what.join(' ')} ${fault.after ? 'after' : 'at'} ${reply && !fault.at ? 'the reply to ' : ''}${quoteLine(at, QUOTE_CHARS.at)}`;
    if (records.length > 1) return `${text}${notes}; fired in ${fired.length} of ${records.length} runs`;
    const timeMs = Date.parse(fault.fired_at ?? '');
    const endMs = fault.apart && Date.parse(fault.ended_at ?? '');
    const end = endMs ? `-${run.clock.exactly(endMs)}` : '';
    return Number.isNaN(timeMs) ? text + notes : `${run.clock.exactly(timeMs)}${end} ${text}${notes}`;
  });
  return [...faults, ...describeLeadersAround(judged)];
}

/** A role may stand for another replica in each run. */
function describeSides(fired: readonly FaultRecord[]): string {
  const sides = [...Map.groupBy(fired, (record) => quoteLine(describePartition(record)))];
  return sides
    .map(([text, { length }]) => (sides.length > 1 ? `${text} (${counted(length, 'run')})` : text))
    .join(', or ');
}

export function injectedRows(judged: Judged): PageRow[] {
  return describeInjected(judged).map((text, order) => ({
    section: 'injected',
    order,
    isEssential: true,
    noun: 'fact',
    text: () => text,
  }));
}

/** `The command failed in 4 of 5 runs`. Undefined unless a repeated command failed. */
export function describeRepeats(run: Run): string | undefined {
  const repeats = repeatsOf(run);
  const failed = repeats.filter(({ failure }) => failure !== undefined).length;
  return repeats.length > 1 && failed > 0
    ? `The command failed in ${failed} of ${repeats.length} runs`
    : undefined;
}

/** The worst line of the first failed run's command, or else its last, of a kind that no passed run has. */
export function failingRow(
  run: Run,
  repeats: readonly RecordingState[] = repeatsOf(run),
): number | undefined {
  const rowsOf = (path: string | undefined): number[] =>
    run.table.files.flatMap(({ log, firstRow, endRow }) =>
      log.path === path ? [...run.rows.filter((row) => row >= firstRow && row < endRow)] : [],
    );
  const passed = new Set(repeats.flatMap(({ failure, command }) => (failure ? [] : command?.log)));
  const commandRows = rowsOf(repeats.find(({ failure }) => failure)?.command?.log);
  const telling = new Set(
    distinct(commandRows.map((row) => run.kindOf(row))).filter(
      ({ rows }) => !rows.some((row) => passed.has(run.table.fileOf(row).log.path)),
    ),
  );
  const rows = commandRows.filter((row) => telling.has(run.kindOf(row)));
  const worst = maxBy(rows, (row) => run.kindOf(row).errorScore);
  return worst !== undefined && run.kindOf(worst).errorScore >= COMPLAINT ? worst : rows.at(-1);
}
