/**
 * Runs the parsers over the lines of one file, and remembers what it takes to parse any of its records again.
 *
 * A record is one log entry, and the joiner combines lines into records. A batch is one line or JSON document that
 * holds many records. A block is the records that are parsed from the same offset. A bare line has no header of its
 * own. A file of state is a listing of cluster objects. The context holds what the parsers have learned about the file,
 * such as its CSV header.
 */

import { partitionPoint } from '#common/binary-search';
import { parseJson } from '#common/json';
import { MIB } from '#common/quantity';
import { SettingLines } from '#common/safety/mask-settings';
import { REDACTED } from '#common/safety/secrets/redaction';
import type { LogEvent, LogFile } from '#formats/logs/event';
import type { BatchPart, ElementReader, FormatContext } from '#formats/logs/parsers/format';
import { parseJsonLine } from '#formats/logs/parsers/json/parse';
import { createRecordJoiner, type RecordJoiner } from '#formats/logs/parsers/records/joiner';
import type { TableHeader } from '#formats/logs/parsers/tables/columns';
import { RecordLines } from '#formats/logs/record-lines';
import { type LineMask, settingsMask } from '#formats/logs/settings-mask';
import { StateRecords } from '#formats/logs/state-records';
import { TimestampParser } from '#formats/logs/times/timestamp-parser';

export interface PipelineOptions {
  timezone: string;
  /** Whether the lines are joined from the last to the first. */
  isReversed: boolean;
  /** Whether all lines of a file of state are records, and not only its events. */
  statesAsLines: boolean;
}

/** A place from which parsing can start. */
interface Start {
  offset: number;
  line: number;
}

/** What the parsers knew from an offset on. Sets only grow, so their sizes are enough to restore them. */
interface Learned {
  offset: number;
  columns: TableHeader | undefined;
  labels: number;
  selfTimed: number;
}

/** Receives a record, and the offset from which it can be parsed again. */
type RecordReceiver = (event: LogEvent, offset: number) => void;
type LineReceiver = (text: string, line: number) => boolean;

/** The offsets of finished lines are dropped in batches of this size. */
const DROPPED_LINES = 4_096;
/** A file is reversed in parts of this size, since their lines are held in memory. */
const REVERSED_BYTES = 8 * MIB;

/** A shorter line is not treated as a batch, since parsing it whole takes about as long as parsing one record. */
const MIN_BATCH_CHARS = 1_000;

export class RecordPipeline {
  readonly context: FormatContext;
  readonly joiner: RecordJoiner;
  /** Whether a record has lines that only make sense from top to bottom: a JSON document, or a bare stack trace. */
  isTopDown = false;
  /** Where the records of batches are in the file. */
  readonly parts = new WeakMap<LogEvent, BatchPart>();
  readonly #file: LogFile;
  readonly #options: PipelineOptions;
  readonly #lines: RecordLines;
  readonly #settingsMask: LineMask | undefined;
  readonly #input: ReturnType<typeof inputOf>;
  /** The offsets of the lines from `#firstLine` on. */
  #offsets: number[] = [];
  #firstLine = 1;
  /** For the lines in a JSON document or a split line, where that began. */
  readonly #enclosing = new Map<number, Start>();
  #lastStart: Start = { offset: 0, line: 1 };
  /** Where all records of a file of state, or of the current part of a reversed file, are parsed from. */
  #sharedStart: Start | undefined;
  /** By offset, the line of a start that is not the line of its first record. */
  readonly #startLines = new Map<number, number>();
  /** By offset, the end of a record that goes on after later ones have started. */
  readonly #ends = new Map<number, number>();
  readonly #history: Learned[] = [];
  /** The lines with a secret that only an earlier line reveals. */
  readonly #masked = new Map<number, string>();
  /** The lines that may be batches, as the file has them, until the joiner gets them. */
  readonly #batches = new Map<number, FormatContext['batch']>();

  constructor(file: LogFile, context: FormatContext, options: PipelineOptions, onRecord: RecordReceiver) {
    this.#file = file;
    this.#options = options;
    this.context = context;
    this.joiner = createRecordJoiner(context, (event) => onRecord(event, this.#offsetOf(event)));
    this.#settingsMask = settingsMask(file);
    this.#input = inputOf(file, this.joiner, options);
    this.#lines = new RecordLines(
      context,
      (text, line) => this.#deliver(text, line),
      options.isReversed,
      file.name,
    );
    if (file.state || context.isDocument || options.isReversed) this.#sharedStart = this.#lastStart;
  }

  get warnings(): string[] {
    return this.#input.state?.warnings ?? [];
  }

  /** Whether the file holds settings or state, so that each of its lines must be pushed. */
  get needsAllLines(): boolean {
    return this.#file.state !== undefined || this.#settingsMask !== undefined;
  }

  /**
   * Takes a line. Lines may be left out after `endsHere`.
   * @param isExact whether its text as UTF-8 is what the file has at the offset
   */
  push(text: string, line: number, offset: number, isExact: boolean): void {
    const mayBeBatch = text.length >= MIN_BATCH_CHARS && '{['.includes(text.charAt(0));
    if (isExact && mayBeBatch && this.context.columns === undefined)
      this.#batches.set(line, { text, offset, parts: this.parts });
    if (line !== this.#firstLine + this.#offsets.length) [this.#firstLine, this.#offsets] = [line, []];
    this.#offsets.push(offset);
    this.#lines.push(this.#settingsMask?.(text) ?? this.#input.mask(text), line);
  }

  /** Emits the open record, unless the next line may belong to it. */
  endsHere(isNextBare: boolean, nextLine: () => string): boolean {
    return (
      this.#sharedStart === undefined &&
      !this.#lines.needsNextLine &&
      this.joiner.endsHere(isNextBare, nextLine)
    );
  }

  /** Whether lines are held back, so that the context does not yet reflect them. */
  get isHolding(): boolean {
    return this.#lines.isHolding || this.joiner.isHolding();
  }

  /** Emits the records of a reversed file so far, if they are many and no row is open. The next line is at `offset`. */
  endPart(offset: number): void {
    if (this.isHolding || offset - (this.#sharedStart?.offset ?? 0) < REVERSED_BYTES) return;
    this.end();
    this.#sharedStart = { offset, line: this.#firstLine + this.#offsets.length };
  }

  end(): void {
    this.#lines.end();
    this.#input.state?.end();
    this.joiner.end();
    this.#firstLine += this.#offsets.length;
    this.#offsets = [];
    this.#enclosing.clear();
    this.#batches.clear();
  }

  /** A context for parsing lines of this file out of order. */
  newContext(): FormatContext {
    const { time, labels, selfTimed } = this.context;
    const { timezone } = this.#options;
    return {
      ...this.context,
      batch: undefined,
      time: new TimestampParser({ timezone, latestMs: time.latestMs, dateOrders: this.#file.dates }),
      labels: new Set(labels),
      selfTimed: new Set(selfTimed),
    };
  }

  /** The header row of a table. */
  get header(): TableHeader | undefined {
    return this.#lines.header;
  }

  /** The line at an offset that was given with a record, whose own line is `recordLine`. */
  lineAt(offset: number, recordLine: number): number {
    return this.#startLines.get(offset) ?? recordLine;
  }

  /** For a record that the lines of other records interrupt, the offset at which it ends. 0 for any other record. */
  endAt(offset: number): number {
    return this.#ends.get(offset) ?? 0;
  }

  /**
   * Parses lines again, from an offset that was given with a record.
   * @param context from `newContext`
   * @param isOneRecord whether all the lines are known to belong together
   */
  parseAgain(
    lines: readonly string[],
    { offset, line: firstLine }: Start,
    context: FormatContext,
    isOneRecord: boolean,
  ): LogEvent[] {
    const events: LogEvent[] = [];
    this.#restore(context, offset);
    const joiner = createRecordJoiner(context, (event) => void events.push(event), isOneRecord);
    const input = inputOf(this.#file, joiner, this.#options);
    const reader = this.#lines.resume(context, (text, line) =>
      input.push(this.#masked.get(line) ?? text, line),
    );
    for (const [i, text] of lines.entries()) reader.push(input.mask(text), firstLine + i);
    reader.end();
    input.state?.end();
    joiner.end();
    return events;
  }

  /**
   * Parses one element of the batch at an offset again. Undefined if it is no longer there.
   * @param context from `newContext`
   */
  parsePart(
    text: string,
    reader: ElementReader,
    offset: number,
    context: FormatContext,
  ): LogEvent | undefined {
    const element = text.startsWith('"') ? parseJson(text) : parseJsonLine(text, context);
    if (element === undefined) return undefined;
    this.#restore(context, offset);
    const record = reader.read(element, text, context);
    record.raw = text;
    const joiner = createRecordJoiner(context, () => {});
    joiner.pushBatch([record], 0);
    joiner.end();
    return record;
  }

  /** Gives a context what the parsers knew at an offset. */
  #restore(context: FormatContext, offset: number): void {
    const history = this.#history;
    const learned = history[partitionPoint(history.length, (i) => (history[i]?.offset ?? 0) <= offset) - 1];
    context.columns = learned?.columns;
    for (const name of ['labels', 'selfTimed'] as const)
      if (context[name]?.size !== learned?.[name])
        context[name] = new Set([...(this.context[name] ?? [])].slice(0, learned?.[name]));
  }

  #deliver(text: string, line: number): boolean {
    const { columns } = this.context;
    const [labels, selfTimed] = [this.context.labels?.size ?? 0, this.context.selfTimed?.size ?? 0];
    const offset = this.#offsets[line - this.#firstLine] ?? 0;
    if (!this.joiner.isHolding()) this.#lastStart = { offset, line };
    else {
      this.#enclosing.set(line, this.#lastStart);
      this.isTopDown = true;
    }
    const last = this.#history.at(-1);
    const from = (this.#sharedStart ?? this.#lastStart).offset;
    // A block is parsed again with what was known at its start, and with the header that is in it.
    const isNew = (labels !== last?.labels || selfTimed !== last.selfTimed) && from !== last?.offset;
    if (isNew || columns !== last?.columns) this.#history.push({ offset: from, columns, labels, selfTimed });
    if (columns === undefined && text.includes(REDACTED)) this.#masked.set(line, text);
    this.context.batch = this.#batches.get(line);
    this.#batches.delete(line);
    const isOpen = this.#input.push(text, line);
    this.context.batch = undefined;
    return isOpen;
  }

  #offsetOf({ line, rest, own, restLines }: LogEvent): number {
    this.isTopDown ||= rest !== undefined && own === undefined && this.context.columns === undefined;
    const start = this.#sharedStart ?? this.#enclosing.get(line);
    if (start !== undefined) this.#startLines.set(start.offset, start.line);
    const offset = start?.offset ?? this.#offsets[line - this.#firstLine] ?? 0;
    const lastLine = restLines?.at(-1);
    if (lastLine !== undefined)
      this.#ends.set(offset, this.#offsets[lastLine + 1 - this.#firstLine] ?? Number.POSITIVE_INFINITY);
    // Records come in the order of their lines, so no later one starts above this one.
    if (
      this.#sharedStart === undefined &&
      line - this.#firstLine > Math.max(DROPPED_LINES, this.#offsets.length / 2)
    )
      for (const _ of this.#offsets.splice(0, line - this.#firstLine))
        this.#enclosing.delete(this.#firstLine++);
    return offset;
  }
}

/** What the lines of a file pass through before the joiner. That differs for a file of state. */
function inputOf(
  file: LogFile,
  joiner: RecordJoiner,
  { statesAsLines }: PipelineOptions,
): { state: StateRecords | undefined; mask: (text: string) => string; push: LineReceiver } {
  const state = file.state && !statesAsLines ? new StateRecords(file, joiner) : undefined;
  const settings = file.state && statesAsLines ? new SettingLines() : undefined;
  return { state, mask: (text) => settings?.mask(text) ?? text, push: state?.push ?? joiner.push };
}
