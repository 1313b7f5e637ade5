/**
 * Turns the lines of one file into rows, a chunk at a time. A line takes a shortcut if it has one, or else the parsers.
 *
 * The table (table.ts) has a row for each log record. A form is a group of records that differ only in their variable
 * parts, called slots: `17` in `job 17 failed`. A stream is the records of one file that name the same writer. A
 * shortcut (shortcuts.ts) reads a line without the parsers, from what an earlier line like it showed.
 *
 * A bare line has no header of its own, so it may continue the record before it. A group is a line with a shortcut and
 * the lines below it that have none, such as a stack trace (line-groups.ts).
 */

import { isUtf8 } from 'node:buffer';
import { NEWLINE } from '#common/chars';
import { increment } from '#common/counting';
import { MIB } from '#common/quantity';
import { fileContent } from '#formats/files/content';
import { utf8MarkBytes } from '#formats/files/encoding';
import { encodingOf, type KnownEncoding, LineDecoder, textEnd } from '#formats/files/line-decoder';
import { isUnterminated } from '#formats/files/line-splitter';
import type { FileReport, LogEvent, LogFile } from '#formats/logs/event';
import { isJsonRecord, ownLine } from '#formats/logs/fields/record-values';
import { judgeReading } from '#formats/logs/misreading';
import { isPartialCriLine, oversizedWarnings } from '#formats/logs/parsers/envelopes/partial-lines';
import { type FormatContext, skip } from '#formats/logs/parsers/format';
import { type LoneRecord, parserState, readAlone } from '#formats/logs/parsers/records/lone-record';
import { hasLogLines } from '#formats/logs/parsers/tables/columns';
import { mayStartTrace } from '#formats/logs/parsers/traces/joiner';
import { documentWarnings, type TimestampWarnings } from '#formats/logs/reading-warnings';
import { holdsSpan } from '../../spans/readers/span-layout.ts';
import { Hash, HashMap } from '../hashing.ts';
import type { Form, Table, TableFile, Writer } from '../table.ts';
import { ReportMarkup } from '../xml-reports.ts';
import type { FormOrigin } from './forms.ts';
import { LineGroups } from './line-groups.ts';
import { type PipelineOptions, RecordPipeline } from './record-pipeline.ts';
import { RowShortcuts, type RowSource } from './row-shortcuts.ts';
import type { LineSource, Shortcuts } from './shortcuts.ts';
import { TraceFinder } from './trace-finder.ts';

/** A longer line is cut. One line of JSON may be the entire response of a log store. */
export const MAX_LINE_BYTES = 64 * MIB;
/** A longer line may be a chunk of a split one, and only this much of it is scanned. */
export const MAX_SCANNED_BYTES = 16_000;

/** Whole lines of the file. */
interface Chunk {
  bytes: Buffer;
  offset: number;
  encoding: KnownEncoding;
}

/**
 * A CSV or TSV file takes shortcuts from this line on. Learning one takes several parses, which a shorter file would
 * not repay.
 */
const MIN_TABLE_LINES = 200;

const scratch = Buffer.alloc(MAX_SCANNED_BYTES);

export class FileScan implements LineSource, RowSource {
  readonly file: TableFile;
  readonly context: FormatContext;
  readonly streamsByHash = new HashMap<number>();
  /** The number of lines so far. */
  lines = 0;
  readonly #table: Table;
  readonly #shortcuts: Shortcuts;
  readonly #groups: LineGroups;
  readonly #decoder = new LineDecoder(MAX_LINE_BYTES);
  readonly #streamsByName = new Map<string, number>();
  /** Set for a CSV or TSV file. Its lines take these shortcuts, and no others. */
  #rows: RowShortcuts | undefined;
  #trial: FormatContext | undefined;
  /** A hash of the parsers' state. Undefined while no line may take a shortcut. */
  #seed: number | undefined;
  #state: string | undefined;
  #heading: string | undefined;
  #endsMidLine = false;
  #hasFurtherLines = false;

  constructor(
    log: LogFile,
    context: FormatContext,
    options: PipelineOptions,
    { table, shortcuts }: { table: Table; shortcuts: Shortcuts },
  ) {
    this.context = context;
    this.#table = table;
    this.#shortcuts = shortcuts;
    this.#groups = new LineGroups(table, shortcuts);
    this.file = {
      log,
      text: log.content ?? fileContent(log.path),
      firstRow: table.rows,
      endRow: table.rows,
      endOffset: 0,
      isNewestFirst: options.isReversed,
      pipeline: new RecordPipeline(log, context, options, (event, offset) => this.#addParsed(event, offset)),
      report: undefined,
    };
    shortcuts.times.startFile();
  }

  get trial(): FormatContext {
    this.#trial ??= this.file.pipeline.newContext();
    return this.#trial;
  }

  /** Whether the lines so far may give other records in reverse: some lack a header, their times lack a year or a date, or they are rows of data. */
  get dependsOnOrder(): boolean {
    const { time, columns } = this.context;
    const isData = columns !== undefined && !hasLogLines(columns);
    return this.#hasFurtherLines || time.sawYearless || time.sawDateless || isData;
  }

  tryLine(line: string): LoneRecord | undefined {
    const record = readAlone(line, this.trial);
    if (parserState(this.trial) === this.#state) return record;
    // The line teaches the parsers something, so they must see it in its place.
    this.#trial = undefined;
    return undefined;
  }

  /** Takes whole lines that start at an offset. Only the last line of the file may lack its line feed. */
  push(bytes: Buffer, offset: number): void {
    const { file } = this;
    if (offset === 0 && !file.log.state) file.markup = ReportMarkup.of(bytes);
    this.#addLines(bytes, offset);
    if (bytes.at(-1) !== NEWLINE)
      this.#endsMidLine = isUnterminated(
        bytes.toString('latin1', bytes.lastIndexOf(NEWLINE) + 1).replaceAll('\0', ''),
      );
    file.endOffset = offset + bytes.length;
    if (this.context.isReversed) file.pipeline.endPart(file.endOffset);
    file.endRow = this.#table.rows;
  }

  /** Nothing follows the loop, since V8 would discard its compiled code there after each chunk. */
  #addLines(bytes: Buffer, offset: number): void {
    const table = this.#table;
    const shortcuts = this.#shortcuts;
    const groups = this.#groups;
    const { pipeline, markup } = this.file;
    const encoding = encodingOf(bytes);
    this.#decoder.hasNul = bytes.includes(0);
    const isClean = encoding !== undefined && !this.#decoder.hasNul;
    const traces = new TraceFinder(bytes);
    const chunk = { bytes, offset, encoding };
    // `lastStart` is where the last line that took a shortcut starts, or -1 once a later line has gone to the parsers.
    // `wasBare` says whether that line is bare. `held` counts the lines since then, which are held back because a known
    // group begins with them.
    let [lastStart, wasBare, held] = [-1, false, 0];
    let [start, end] = [offset === 0 ? utf8MarkBytes(bytes) : 0, 0];
    const text = (): string => bytes.toString('utf8', start, end);
    while (start < bytes.length) {
      const feed = bytes.indexOf(NEWLINE, start);
      const stop = feed < 0 ? bytes.length : feed;
      end = textEnd(bytes, start, stop);
      const line = ++this.lines;
      if (markup?.takes(bytes.toString('latin1', start, end), offset + start, line === 1)) {
        if (held > 0) this.#parseBack(chunk, lastStart, line - held - 1, start);
        if (held > 0 || lastStart < 0) pipeline.end();
        groups.close();
        [lastStart, held, start] = [-1, 0, stop + 1];
        continue;
      }
      const seed = this.#seed;
      const isScanned =
        seed !== undefined &&
        !(pipeline.joiner.isInterleaved() && traces.isNear(start)) &&
        // The next chunk may continue the last line of this one.
        stop + 1 < bytes.length &&
        end - start < MAX_SCANNED_BYTES &&
        (isClean || isCleanLine(bytes.subarray(start, end))) &&
        !isPartialCriLine(bytes, start, end);
      const reader = this.#rows ?? shortcuts;
      const isRead = isScanned && reader.read(bytes, start, end, seed, this);
      const { isBare } = reader;
      let isShort =
        isRead && reader.form !== undefined && (lastStart < 0 || !isBare || (wasBare && held === 0));
      if (isShort && (lastStart < 0 || held > 0)) {
        if (held === 0 || !groups.repeat(bytes, offset, lastStart, text, pipeline.joiner.doubts)) {
          if (held > 0) this.#parseBack(chunk, lastStart, line - held - 1, start);
          isShort = seed === this.#seed && pipeline.endsHere(isBare, text);
          if (isShort && !isBare) groups.learn();
        }
        [lastStart, held] = [-1, 0];
        if (isShort || !isBare) groups.close();
        // Ending the open record uses the scanner, so the line is read again.
        isShort &&= reader.read(bytes, start, end, seed ?? 0, this);
      }
      const { form, timeMs, stream } = reader;
      if (isShort && form !== undefined) {
        lastStart = start;
        wasBare = isBare;
        table.add(timeMs, offset + start, line, form, stream, shortcuts.scanner.values);
        if (shortcuts.learned !== undefined) table.kept.add(table.rows - 1, shortcuts.learned, true);
      } else {
        if (lastStart >= 0 && held === 0 && !wasBare) groups.open();
        if (!isScanned || reader !== shortcuts) groups.close();
        if (groups.extend(isRead) && lastStart >= 0) held++;
        else {
          // This line may continue those before it, which must then be parsed too.
          if (lastStart >= 0) this.#parseBack(chunk, lastStart, line - held - 1, start);
          this.#parse(chunk, start, stop, line);
          [lastStart, held] = [-1, 0];
        }
      }
      if (shortcuts.learned !== undefined && holdsSpan(shortcuts.learned)) skip('spans', this.context);
      shortcuts.learned = undefined;
      start = stop + 1;
    }
  }

  /** Drops the last row, and parses the lines from its own up to `end`. */
  #parseBack(chunk: Chunk, from: number, firstLine: number, end: number): void {
    this.#table.truncate(this.#table.rows - 1);
    for (let [start, line] = [from, firstLine]; start < end; line++) {
      const stop = chunk.bytes.indexOf(NEWLINE, start);
      this.#parse(chunk, start, stop, line);
      start = stop + 1;
    }
  }

  /**
   * Emits the last record, and reports on the file.
   * @param problem why it was not read to its end
   * @param warnings about its times
   */
  finish(problem: string | undefined, warnOfTimes: () => TimestampWarnings): void {
    const { pipeline, log, firstRow, endOffset } = this.file;
    const { joiner } = pipeline;
    pipeline.end();
    this.file.endRow = this.#table.rows;
    const { warnings, topics } = warnOfTimes();
    const formats = this.#countFormats();
    const report: FileReport = {
      lines: this.lines,
      bytes: endOffset,
      events: this.file.endRow - firstRow,
      endsMidLine: problem === undefined && this.#endsMidLine,
      unparsed: formats.get('unknown') ?? 0,
      formats,
      ...(this.context.skipped && { skipped: this.context.skipped }),
      ...((problem !== undefined || this.#decoder.has('truncated', 'utf16')) && { isIncomplete: true }),
      warnings: [
        ...(problem === undefined ? [] : [`${log.name} ${problem}`]),
        ...this.#decoder.warnings(log.name),
        ...pipeline.warnings,
        ...oversizedWarnings(log.name, joiner.oversized),
        ...documentWarnings(log.name, this.context),
        ...warnings,
      ],
      topics,
    };
    this.file.report = log.state ? report : judgeReading(log.name, report, joiner.doubts);
  }

  streamOf(event: LogEvent): number {
    const { node, resource, origin, program } = event;
    const key = `${node}\0${resource?.service}\0${resource?.host}\0${resource?.isDeclared}\0${origin}\0${program}`;
    let stream = this.#streamsByName.get(key);
    if (stream === undefined) {
      // The names are copied, since a slice would keep its line or document in memory.
      const writer: Writer = structuredClone({ node, resource, origin, program });
      stream =
        this.#table.streams.push({ ...writer, isWrapped: event.isWrapped === true, file: this.file }) - 1;
      this.#streamsByName.set(key, stream);
    }
    return stream;
  }

  #parse({ bytes, offset, encoding }: Chunk, start: number, stop: number, line: number): void {
    const { context } = this;
    const text = this.#decoder.decode(bytes, start, stop, line, encoding);
    this.file.pipeline.push(text, line, offset + start, encoding !== undefined && !this.#decoder.hasNul);
    const { needsAllLines, isHolding } = this.file.pipeline;
    const { columns } = context;
    const isEarly = columns !== undefined && line < MIN_TABLE_LINES;
    const state = needsAllLines || isHolding || isEarly ? undefined : parserState(context);
    if (state !== undefined && columns !== undefined)
      this.#rows ??= new RowShortcuts(columns, this.#table, this, MAX_SCANNED_BYTES);
    if (context.labels?.size !== this.#trial?.labels?.size && context.labels !== undefined)
      this.#trial = undefined;
    if (state === this.#state && context.heading === this.#heading) return;
    this.#groups.close();
    [this.#state, this.#heading, this.#trial] = [state, context.heading, undefined];
    this.#seed = state === undefined ? undefined : new Hash().addText(`${state} ${context.heading}`).low;
  }

  #addParsed(event: LogEvent, offset: number): void {
    if (holdsSpan(event)) skip('spans', this.context);
    const table = this.#table;
    const forms = table.forms.length;
    const { parts } = this.file.pipeline;
    // The lines after a batch may have joined its last record.
    const part = event.rest === undefined ? parts.get(event) : undefined;
    parts.delete(event);
    const { form } = this.formOf(event, part === undefined ? 'parsed' : 'batched');
    const { timeMs = Number.NaN, line } = event;
    const { rest } = event.own ?? event;
    this.#hasFurtherLines ||= mayJoinOthers(event);
    const restHash = rest && new Hash().addText(rest.join('\n')).value;
    table.add(timeMs, offset, line, form, this.streamOf(event), this.#shortcuts.scanner.values, restHash);
    table.kept.add(table.rows - 1, event, form.id >= forms, part);
    this.#groups.note(event);
  }

  scanText(text: string): Hash {
    const { scanner, words } = this.#shortcuts;
    scanner.scan(scratch, 0, scratch.write(text), 0);
    words.apply();
    return scanner.hash;
  }

  /** Scans the text of a parsed record, for its form and its values. */
  formOf(event: LogEvent, origin: FormOrigin = 'parsed'): { form: Form; text: string; hash: Hash } {
    const { scanner, forms, times, words } = this.#shortcuts;
    const text = scannedText(event);
    const length = scratch.write(text);
    scanner.scan(scratch, 0, length, 0);
    if (forms.learnTextMembers(event)) scanner.scan(scratch, 0, length, 0);
    words.apply();
    const { timeMs } = event;
    const form = forms.formOf(event, origin, () =>
      timeMs === undefined ? undefined : times.find(timeMs, this.trial.time)[0],
    );
    return { form, text, hash: scanner.hash };
  }

  /** The number of records in each format. */
  #countFormats(): Map<string, number> {
    const table = this.#table;
    const formats = new Map<string, number>();
    let [format, count] = ['', 0];
    for (let row = this.file.firstRow; row < this.file.endRow; row++, count++) {
      if (table.formOf(row).format === format) continue;
      if (count > 0) increment(formats, format, count);
      [format, count] = [table.formOf(row).format, 0];
    }
    if (count > 0) increment(formats, format, count);
    return formats;
  }
}

/** Whether a record has several lines, or may lack a header of its own. */
function mayJoinOthers(event: LogEvent): boolean {
  const { rest, timeMs, own, level } = event;
  return (
    rest !== undefined ||
    timeMs === undefined ||
    (own !== undefined && level === undefined) ||
    mayStartTrace(event)
  );
}

function isCleanLine(line: Buffer): boolean {
  return isUtf8(line) && !line.includes(0);
}

/**
 * The text of a parsed record that gives its form and its values. An indented JSON object is rewritten on one line,
 * because its own line holds only the message.
 */
export function scannedText(event: LogEvent): string {
  const line = ownLine(event);
  return isJsonRecord(event) && !line.includes('{"') ? JSON.stringify(event.fields) : line;
}
