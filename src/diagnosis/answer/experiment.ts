/** Words what the recorder did: the faults that it injected, and the runs of a repeated command. */

import { distinct, groupBy, maxBy } from '../../common/collections.ts';
import { iso } from '../../common/iso.ts';
import { counted } from '../../common/plural.ts';
import { quoteLine } from '../../common/safety/quote-line.ts';
import type { FaultRecord } from '../../input/files/recording-manifest.ts';
import { COMPLAINT } from '../run/gravity.ts';
import { repeatsOf } from '../run/recordings.ts';
import type { Run } from '../run/run.ts';
import type { PageRow } from './page-rows.ts';

const QUOTE_CHARS = { on: 80, at: 160, nearest: 100 };
const NEAREST_SHOWN = 3;
const DONE = { hold: 'held', cut: 'cut', pause: 'paused', isolate: 'isolated', kill: 'killed' } as const;

/** One fault, with its record from each run that had it. */
interface Planned {
  readonly fault: FaultRecord;
  readonly records: readonly FaultRecord[];
  readonly fired: readonly FaultRecord[];
}

function plannedFaults(run: Run): Planned[] {
  const runs = run.loaded.inputs.recordings.filter(({ isRepeat, command }) => !isRepeat || command);
  const keyOf = ({ action, on, nth, from, to, reply, ms, target }: FaultRecord): string =>
    JSON.stringify([action, on, nth, from, to, reply, ms, target]);
  // A run may have the same fault twice.
  const all = runs.flatMap(({ faults = [] }) => faults.map((fault, i) => ({ fault, key: i + keyOf(fault) })));
  return [...groupBy(all, ({ key }) => key).values()].flatMap((same) => {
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
    const { matches = 0, nth = 1, nearest = [] } = fault;
    const runs = records.length > 1 ? ` in any of ${records.length} runs` : '';
    const matched = `${matches === 0 ? 'no message' : counted(matches, 'message')} matched`;
    const unanswered = fault.reply && matches >= nth ? ', but no reply came' : '';
    const wanted = nth > Math.max(1, matches) ? `, and it waits for match ${nth}` : unanswered;
    const quotes = nearest.slice(0, NEAREST_SHOWN).map((text) => `"${quoteLine(text, QUOTE_CHARS.nearest)}"`);
    const hint = quotes.length > 0 ? `. Nearest: ${quotes.join(', ')}` : '';
    return `The ${describePlan(fault)} did not fire${runs}: ${matched}${wanted}${hint}`;
  });
}

/** `hold on "HSET job:" from worker` */
function describePlan({ action, on, from, to }: FaultRecord): string {
  const ends = Object.entries({ from, to }).map(([end, name]) => (name ? ` ${end} ${quoteLine(name)}` : ''));
  return `${action} on "${quoteLine(on, QUOTE_CHARS.on)}"${ends.join('')}`;
}

/** `10:00:00.300 held 500 ms at test -> api #4: PUT /tasks/lint/owner`, for each fault that fired. */
export function describeInjected(run: Run): string[] {
  return plannedFaults(run).flatMap(({ fault, records, fired }) => {
    if (fired.length === 0) return [];
    const { action, ms, hit = [], at = fault.on, reply } = fault;
    const whom =
      action === 'hold' || action === 'cut' ? [] : distinct(fired.flatMap((own) => own.hit ?? hit));
    const what = [DONE[action], quoteLine(whom.join(' or ')), ms !== undefined && `${ms} ms`].filter(Boolean);
    const text = `${what.join(' ')} at ${reply && !fault.at ? 'the reply to ' : ''}${quoteLine(at, QUOTE_CHARS.at)}`;
    if (records.length > 1) return `${text}; fired in ${fired.length} of ${records.length} runs`;
    const timeMs = Date.parse(fault.fired_at ?? '');
    return Number.isNaN(timeMs) ? text : `${run.clock.at(timeMs)}${iso(timeMs).slice(19, 23)} ${text}`;
  });
}

export function injectedRows(run: Run): PageRow[] {
  return describeInjected(run).map((text, order) => ({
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

/** The gravest line of the first failed run's command, or else its last, of a kind that no passed run has. */
export function failingRow(run: Run): number | undefined {
  const repeats = repeatsOf(run);
  const rowsOf = (path: string | undefined): number[] =>
    run.table.files.flatMap(({ log, firstRow, endRow }) =>
      log.path === path ? [...run.rows.filter((row) => row >= firstRow && row < endRow)] : [],
    );
  const passed = new Set(repeats.flatMap(({ failure, command }) => (failure ? [] : command?.log)));
  const own = rowsOf(repeats.find(({ failure }) => failure)?.command?.log);
  const telling = new Set(
    distinct(own.map((row) => run.kindOf(row))).filter(
      ({ rows }) => !rows.some((row) => passed.has(run.table.fileOf(row).log.path)),
    ),
  );
  const rows = own.filter((row) => telling.has(run.kindOf(row)));
  const gravest = maxBy(rows, (row) => run.kindOf(row).gravity);
  return gravest !== undefined && run.kindOf(gravest).gravity >= COMPLAINT ? gravest : rows.at(-1);
}
