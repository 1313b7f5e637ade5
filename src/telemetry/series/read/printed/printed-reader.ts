/**
 * Finds the rows in the printed output of tools that separate columns with blanks, such as sar, vmstat, top and
 * `kubectl top`. read-metrics.ts and preview.ts push the lines of a file, and the rows go to a `RowSink`.
 *
 * A line without numbers is a candidate for a header, and becomes the header if the next row fits under it. A
 * section is a header with its rows. A row without a time of its own gets the time from the last line that held
 * only a time.
 */

import { parseJson } from '#common/json';
import { stripEscapes } from '#formats/logs/parsers/text/escapes';
import { isQuantity } from '../numbers.ts';
import { type RowShape, type RowSink, shapeOf } from '../row-sink.ts';
import { findRows } from '../shapes/find-rows.ts';
import { isTimeOfDay } from '../tables/time-column.ts';
import { type Alignment, align, cellsOf, type Heading, isValue, wordsOf } from './alignment.ts';
import { soleTime, splitTime, type TimedLine } from './line-times.ts';
import { Listings } from './listings.ts';

/** sysstat starts with the system, its release, the host and the date. */
const BANNER = /^\w{1,20} \S{1,100} \(([^\s()]{1,253})\)\s{1,20}(\d{1,4}[-/.]\d\d?[-/.]\d{1,4})(?:\s|$)/;
const TOP_BANNER = /^top - (\d\d:\d\d:\d\d) up /;
/** `MiB Mem :  24102.7 total,  23384.4 free` */
const TOP_SUMMARY = /^(?:([KMG]iB) )?(Tasks|Threads|%?Cpu(?:\(s\)|\d{1,4})|Mem|Swap) {0,3}:/;
const TOP_FIGURE = /(\d[\d.,]{0,15}[k%]?)[ +]?([a-z][a-z/]{1,12})( Mem)?/g;
const GROUPS = /-- ?[a-z][\w/]{0,30} ?--/i;
/** Averages, rules under a header, code fences and shell prompts. */
const DECORATION = /^(?:(?:average|summary|total):?\s|[-=+*_\s]+$|```|\$ )/i;
/** Text that marks a line as CSV or a log message, and so as no header. */
const NOT_IN_HEADER = /[,;|="{]|\s\S{1,40}: |\b(?:DEBUG|INFO|WARN|WARNING|FATAL)\b/;
const MAX_LINE_CHARS = 16_384;
/** A row without a header may start with this many names: a namespace, a pod and a container. */
const HEADLESS_LABELS = [[], ['instance'], ['namespace', 'instance'], ['namespace', 'instance', 'container']];

/** The table that rows currently belong to. */
interface PrintedTable {
  readonly heading: string;
  readonly alignment: Alignment;
  readonly table: RowShape;
  /** Whether the rows start with a time. */
  readonly isTimed: boolean;
}

/** Reads one file, line by line. */
export class PrintedReader {
  readonly #sink: RowSink;
  readonly #listings: Listings;
  #context = new Map<string, string>();
  #date = '';
  #time = '';
  #isTop = false;
  #groups = '';
  #candidate: (Heading & { line: number }) | undefined;
  #section: PrintedTable | undefined;
  /** The number of lines that are only a time. */
  timeLines = 0;
  /** Whether a header has tabs, as that of a TSV file does. */
  hasTabs = false;

  constructor(sink: RowSink) {
    this.#sink = sink;
    this.#listings = new Listings(sink);
  }

  push(raw: string, line: number): void {
    const printed = stripEscapes(raw.slice(0, MAX_LINE_CHARS));
    const text = printed.trim();
    if (text === '' || this.#readBanner(text, line)) return;
    if (this.#listings.read(text, line, this.#candidate?.rest)) {
      this.#candidate = undefined;
      return;
    }
    const timed = splitTime(text);
    const time = timed.side === 'start' && /\d/.test(timed.rest) ? undefined : soleTime(text);
    if (time !== undefined && (timed.side !== 'start' || !/[a-z]|\w \w/.test(timed.rest))) {
      this.#time = time;
      this.timeLines++;
      return;
    }
    const object = timed.rest.startsWith('{"') ? parseJson(timed.rest) : undefined;
    if (object !== undefined) {
      findRows({ time: timed.time || this.#time, data: object }, line, this.#sink);
      return;
    }
    const words = wordsOf(timed.rest);
    const hasNumber = words.some(isQuantity);
    if (!hasNumber && GROUPS.test(text)) this.#groups = printed;
    else if (hasNumber || words.filter(isValue).length * 2 >= words.length) {
      if (!DECORATION.test(text) && !this.#readRow(timed, words, line)) this.#sink.skip(text, line);
    } else if (!DECORATION.test(text) || /^total\s/i.test(text)) {
      this.end();
      this.#candidate = { ...timed, printed, groups: this.#groups, line };
    }
  }

  /**
   * Drops the candidate header that no row followed. The line is reported as skipped, unless it looks like the
   * header of an empty table.
   */
  end(): void {
    const candidate = this.#candidate;
    this.#candidate = undefined;
    if (candidate === undefined || candidate.rest === this.#section?.heading) return;
    if (NOT_IN_HEADER.test(candidate.rest) || candidate.rest.split(/ {2,}/).length < 3)
      this.#sink.skip(candidate.printed.trim(), candidate.line);
  }

  /** Reads the banner of sysstat, or a summary line of top. Returns false for any other line. */
  #readBanner(text: string, line: number): boolean {
    const [, host, date = ''] = BANNER.exec(text) ?? [];
    if (host !== undefined) {
      [this.#context, this.#date, this.#section] = [new Map([['host', host]]), date, undefined];
      return true;
    }
    if (this.#date !== '' && text.includes(' LINUX RESTART')) return true;
    const clock = TOP_BANNER.exec(text)?.[1];
    if (clock !== undefined) {
      this.#isTop = true;
      if (this.timeLines === 0) this.#time = clock;
      const loads = text.slice(text.lastIndexOf(': ') + 2).split(', ');
      this.#sink.row(shapeOf(['load1', 'load5', 'load15']), this.#time, loads, line);
      return true;
    }
    const [start, unit = '', caption] = (this.#isTop && TOP_SUMMARY.exec(text)) || [];
    if (start === undefined) return false;
    const figures = [...text.slice(start.length).matchAll(TOP_FIGURE)];
    const names = figures.map(([, , name, memory]) => `${memory ? 'Mem' : caption} ${name}`);
    this.#sink.row(
      shapeOf(names),
      this.#time,
      figures.map(([, value]) => value + unit),
      line,
    );
    return true;
  }

  #readRow(row: TimedLine, words: readonly string[], line: number): boolean {
    const section = this.#sectionOf(row, words);
    if (section === undefined) return false;
    // sar's rows of averages have a word such as `Average:` in place of the time, in the language of the system.
    // They are dropped without a warning.
    if (section.isTimed && row.side !== 'start') return /^\p{L}{4,20}\.?:$/u.test(words[0] ?? '');
    const cells = cellsOf(section.alignment, row.rest, words);
    if (cells === undefined || (section.table.isHeadless && !isValue(cells.at(-1) ?? ''))) return false;
    // vmstat names the zone in the header of its times.
    const time =
      row.side === 'end' && section.heading.endsWith(' UTC') ? `${row.time} UTC` : row.time || this.#time;
    const dated = this.#date !== '' && isTimeOfDay(time) ? `${this.#date} ${time}` : time;
    this.#sink.row(section.table, dated, cells, line);
    return true;
  }

  #sectionOf(row: TimedLine, words: readonly string[]): PrintedTable | undefined {
    const [candidate, current] = [this.#candidate, this.#section];
    const isAverage = current?.isTimed && row.side === undefined && words[0]?.endsWith(':');
    if (candidate !== undefined && candidate.rest !== current?.heading && !isAverage) {
      // A log message between two rows may happen to have as many words as the rows have cells.
      const isMessage =
        NOT_IN_HEADER.test(candidate.rest) ||
        (!/ {2}|[\t%/_]/.test(candidate.rest) &&
          ((current !== undefined && !(this.#date && candidate.time)) || candidate.rest.includes(': ')));
      const alignment = isMessage ? undefined : align(candidate, row, words);
      if (alignment !== undefined) {
        this.hasTabs ||= candidate.printed.includes('\t');
        this.#open(candidate.rest, alignment, row);
      }
      // A row that does not fit under a new header does not belong to the previous table either.
      else if (!isMessage && candidate.rest.includes('  ')) return undefined;
    }
    // `echo "$(date) $(command)"` dates only the header.
    if (candidate?.time && candidate.rest === this.#section?.heading) this.#time = candidate.time;
    this.end();
    if (this.#section === undefined) this.#openHeadless(row, words);
    return this.#section;
  }

  #openHeadless(row: TimedLine, words: readonly string[]): void {
    const first = words.findIndex(isQuantity);
    const [labels, values] = [HEADLESS_LABELS[first], words.slice(first)];
    if (labels === undefined || !values.every(isValue) || NOT_IN_HEADER.test(row.rest)) return;
    // A line of words followed by numbers without units could as well be a log line.
    if (first > 0 && (values.length < 2 || values.every((cell) => /\d$/.test(cell)))) return;
    const names = [...labels, ...values.map((_, i) => `column_${first + i + 1}`)];
    this.#open('', { names, isWide: false, endsInText: false }, row);
  }

  #open(heading: string, alignment: Alignment, row: TimedLine): void {
    const table = shapeOf(alignment.names, {
      context: this.#context,
      hasStartDate: this.#date !== '',
      isHeadless: heading === '',
    });
    this.#section = { heading, alignment, table, isTimed: row.side === 'start' };
  }
}
