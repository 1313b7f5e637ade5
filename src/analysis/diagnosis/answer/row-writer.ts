/**
 * Writes the text of the rows that quote log records. A row takes its count, times and nodes from a single
 * list of records, so that these agree with each other. A kind is a group of similar records, and a fold is a
 * kind with other kinds that share its row. A precursor is a line logged shortly before the onset of the
 * incident. A stop is a regular line that ceases, and a shift is a logged number that moves.
 */

import { distinct } from '#common/collections';
import { duration, grouped } from '#common/format-numbers';
import { listAndCount } from '#common/shorten';
import { mergeRows, periodOf, type Rows } from '#common/time-order';
import { isProblem } from '#formats/logs/event';
import { differingValue, otherWords } from '#telemetry/table/other-values';
import { quotedLineOf, quoteReason, quoteRecord } from '#telemetry/table/quote-record';
import { type Change, firstRow, isBackground } from '../changes/change.ts';
import type { Fold } from '../changes/folds.ts';
import type { Precursor } from '../changes/just-before.ts';
import { type Shift, valueWithUnit } from '../changes/shifts.ts';
import type { Stop } from '../changes/stops.ts';
import { wordsBeyond } from '../changes/wording.ts';
import type { Clock } from '../run/clock.ts';
import type { Phase } from '../run/observations.ts';
import { recordsOf } from '../run/omitted.ts';
import type { KindLog } from '../run/run.ts';
import { type Place, quotedEvent, type Run, writersOf } from '../run/run.ts';
import { explainAliases } from './sentences/aliases.ts';
import { describeSplit, worstRow } from './value-split.ts';
import { splitByWord, type WordSplit } from './word-split.ts';

const NAMES_SHOWN = 3;
const MAX_NAMES_CHARS = 60;
const WORDS_SHOWN = 12;

export class RowWriter {
  readonly clock: Clock;
  readonly #run: Run;

  readonly #onsetMs: number | undefined;

  /** @param onsetMs of the incident, if there is one */
  constructor(run: Run, onsetMs?: number) {
    this.#onsetMs = onsetMs;
    this.#run = run;
    this.clock = run.clock;
  }

  quote(row: number, maxChars?: number): string {
    return quoteRecord(quotedEvent(this.#run, row), maxChars);
  }

  /** For a sentence: a quote without frames. */
  reason(row: number, maxChars: number): string {
    return quoteReason(quotedEvent(this.#run, row), maxChars);
  }

  /** The number of all records of a kind in the time of `rows`: `9`, or `about 1,200` if some were omitted. */
  amount(rows: Rows): string {
    const records = recordsOf(this.#run, rows);
    return records > rows.length ? `about ${count(records)}` : count(records);
  }

  /** The line that the quote of a record rests on, which need not be its first. */
  placeOf(row: number): Place {
    const place = this.#run.placeOf(row);
    const event = quotedEvent(this.#run, row);
    return { ...place, line: place.line + quotedLineOf(event) - event.line };
  }

  /** `14:02:12-14:02:14 9x error api: write failed  api.log:18` */
  change(change: Change): string {
    return this.fold({ change, others: [] });
  }

  /** Like `change`, with a count of the kinds that share its row. */
  fold(fold: Fold): string {
    const { rows, log, behavior } = fold.change;
    const note =
      rows.length < log.rows.length
        ? `${this.amount(log.rows)} in all`
        : isBackground(fold.change) && (log.expectedBy ? `expected by ${log.expectedBy}` : NOTES[behavior]);
    return this.#ofKind(fold, rows, note || undefined);
  }

  /** Like `fold`, but of all records of the kind. */
  wholeKind(fold: Fold): string {
    const { log, rows, period } = fold.change;
    if (rows.length === log.rows.length || period === undefined) return this.fold(fold);
    const note = `${this.amount(rows)} of them ${this.clock.during(period)}`;
    return this.#ofKind(fold, log.rows, note);
  }

  /** Records that have the same text. `when` replaces their times to the second. */
  equalRecords(rows: Rows, text: string, phase: Phase | undefined, when?: string): string {
    return this.#records(rows, text, phase && NOTES[phase], firstRow({ rows }), when);
  }

  /** One record, with its time and its node. */
  record(row: number, maxChars?: number): string {
    return this.#records(Int32Array.of(row), this.quote(row, maxChars));
  }

  #ofKind(fold: Fold, rows: Rows, note?: string): string {
    const { log } = fold.change;
    const split = describeSplit(this.#run, log);
    // The records that one failure follows may have any wording.
    const isVaried = log.kind.template !== log.kind.cause;
    const byWord = isVaried ? this.#splitByWord(log, rows) : undefined;
    const row = (split === undefined ? byWord?.changedRow : undefined) ?? worstRow(this.#run, { log, rows });
    const words = isVaried ? this.#variants(rows, row, byWord, split) : '';
    const others = split ? ` (${split})${words}` : words || this.#otherValue(rows, row);
    return this.#records(rows, this.quote(row) + others + this.#folded(fold), note, row);
  }

  /**
   * Counts the values of a varying word. All records of the kind are counted if a value in `rows` is new,
   * since the earlier records show what it replaced.
   */
  #splitByWord(log: KindLog, rows: Rows): WordSplit | undefined {
    const [run, onsetMs] = [this.#run, this.#onsetMs];
    if (log.rows.length < 2 || recordsOf(run, log.rows) > log.rows.length) return undefined;
    const ofAll = splitByWord(run, log.rows, onsetMs);
    const isOfRows = rows.length === log.rows.length || rows.includes(ofAll?.changedRow ?? -1);
    return isOfRows ? ofAll : splitByWord(run, rows, onsetMs);
  }

  /** What a row says of the other kinds that it stands for. Their records are not among its own count. */
  #folded({ change, others, isBanner }: Fold): string {
    if (others.length === 0) return '';
    const rows = mergeRows(
      this.#run.table,
      others.map(({ log }) => log.rows),
    );
    const lines = `${this.amount(rows)} ${isBanner ? 'more start-up' : 'similar'} line${rows.length > 1 ? 's' : ''}`;
    if (isBanner) return ` (and ${lines})`;
    const names = this.names(rows);
    const words = distinct(others.flatMap(({ log }) => wordsBeyond(log, change.log)));
    const where = names === this.names(change.rows) || names === '' ? '' : ` on ${names}`;
    return ` (and ${lines}${where}${words.length > 0 ? `, with ${listAndCount(words, WORDS_SHOWN)}` : ''})`;
  }

  #records(rows: Rows, text: string, note?: string, row: number = firstRow({ rows }), when?: string): string {
    const period = periodOf(this.#run.table, rows);
    const { level } = this.#run.table.formOf(row);
    const head = [
      when ?? (period && this.clock.span(period)),
      (rows.length > 1 || note?.endsWith(' in all')) && `${this.amount(rows)}x`,
      note && `(${note})`,
      isProblem(level) && level,
      this.#who(rows),
    ];
    return this.#row(head, text, row);
  }

  precursor({ type, rows, notOn }: Precursor, onsetMs: number): string {
    const row = firstRow({ rows });
    const leadMs = onsetMs - this.#run.table.timeOf(row);
    const head = [
      type === 'each'
        ? `before each of the ${count(rows.length)} failures`
        : leadMs < 1
          ? 'at the onset'
          : `-${duration(leadMs)}`,
      type === 'rare' && rows.length > 1 && `${this.amount(rows)}x`,
      type === 'instance'
        ? `first line of ${this.names(rows)}`
        : notOn.length > 0
          ? this.names(rows)
          : this.#who(rows),
      notOn.length > 0 && `(not ${listNodes(notOn)})`,
    ];
    return this.#row(head, this.quote(row) + (type === 'rare' ? this.#otherValue(rows, row) : ''), row);
  }

  stop({ rows, pause, hasResumed, isOneWriterOnly }: Stop): string {
    const row = rows.at(-1) ?? 0;
    const when = hasResumed
      ? `none between ${this.clock.at(pause.startMs)} and ${this.clock.at(pause.endMs)}`
      : `none after ${this.clock.at(pause.startMs)}`;
    return this.#row(
      [
        `${when}, ${this.amount(rows)}x before`,
        isOneWriterOnly ? `on ${this.names(rows)} (others go on)` : this.#who(rows),
      ],
      this.quote(row),
      row,
    );
  }

  shift(shift: Shift): string {
    const { rows, period, label, before, during, after, typicalRow } = shift;
    const others = `${valueWithUnit(before, shift)} before${after === undefined ? '' : `, ${valueWithUnit(after, shift)} after`}`;
    const head = [this.clock.span(period), `${this.amount(rows)}x`, this.#who(rows)];
    const text = `median of "${label}" ${valueWithUnit(during, shift)} (${others}) in: ${this.quote(typicalRow)}`;
    return this.#row(head, text, typicalRow);
  }

  /** The nodes that wrote some rows. Empty if nothing names them. */
  names(rows: Rows): string {
    return listNodes(writersOf(this.#run, rows));
  }

  /** Like `names`, but empty if the cited file says it all. */
  #who(rows: Rows): string {
    const names = this.names(rows);
    if (this.#run.placeOf(firstRow({ rows })).file.startsWith(`${names}.`)) return '';
    return /^\d+ nodes$/.test(names) ? `on ${names}` : names;
  }

  /** @param split how their values divide, whose words are not repeated */
  #variants(rows: Rows, quoted: number, byWord: WordSplit | undefined, split = ''): string {
    const told = split.split(/[\s,:]+/);
    const isCountAgain = split !== '' && byWord?.words.every((word) => /^\d+$/.test(word));
    if (byWord?.words.some((word) => !told.includes(word)) && !isCountAgain) return ` (${byWord.text})`;
    const { words, isAll } = otherWords(this.#run.table, rows, quoted);
    const others = words.filter((word) => !told.includes(word));
    const list = isAll
      ? listAndCount(others, NAMES_SHOWN)
      : `${others.slice(0, NAMES_SHOWN).join(', ')} and more`;
    return others.length === 0 ? '' : ` (others have ${list})`;
  }

  #otherValue(rows: Rows, quoted: number): string {
    const value = differingValue(this.#run.access, rows, quoted);
    return value === undefined ? '' : ` (another has "${value}")`;
  }

  #row(head: readonly (string | false | undefined)[], text: string, row: number): string {
    const start = head.filter(Boolean).join(' ');
    const explained = text + explainAliases(this.#run, this.quote(row), row);
    return cite(start === '' ? explained : `${start}: ${explained}`, this.placeOf(row));
  }
}

export const NOTES: Partial<Record<Change['behavior'], string>> = {
  usual: 'also in the baseline',
  'start-up': 'start-up',
  teardown: 'teardown',
  'planned restart': 'planned restart',
  injected: 'injected fault',
};

/** Several long names are only counted. */
function listNodes(names: readonly string[]): string {
  const list = listAndCount(names, NAMES_SHOWN);
  return names.length > 1 && list.length > MAX_NAMES_CHARS ? `${names.length} nodes` : list;
}

/** A row with the line that it rests on. */
export function cite(text: string, place: Place | undefined): string {
  return place === undefined ? text : `${text}  ${place.file}:${place.line}`;
}

export function count(number: number): string {
  return grouped(number);
}
