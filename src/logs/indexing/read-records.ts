import { setImmediate as nextTurn } from 'node:timers/promises';
import { increment, sumBy } from '../../common/counting.ts';
import { overlap, type Period } from '../../common/interval.ts';
import { errorReason } from '../../common/problems.ts';
import { type LineProblems, lineWarnings, noLineProblems } from '../../input/files/line-decoder.ts';
import { isUnterminated } from '../../input/files/line-splitter.ts';
import type { EventReceiver, FileReport, LogEvent, LogFile } from '../event.ts';
import { oversizedWarnings } from '../formats/envelopes/partial-lines.ts';
import { LazyEvent, labelOf, type RecordLabel } from '../lazy-event.ts';
import { judgeReading, sumDoubts } from '../misreading.ts';
import { readEvents, timestampWarnings, withCorrections } from '../read-events.ts';
import { ShapeTable } from '../templates/record-shape.ts';
import type { Block, FileIndex } from './file-index.ts';
import { IndexedText } from './indexed-text.ts';
import { labelHash } from './line-matcher.ts';
import { IRREGULAR, pidAt, type RecordTable } from './record-table.ts';

export interface ReadRecordsOptions {
  /** IANA zone of times that carry none. It must be the one that the index was built with. */
  timezone?: string | undefined;
  signal?: AbortSignal | undefined;
  /** See `ReadEventsOptions`. A status report has no index. */
  asLines?: boolean | undefined;
  /** Records before this line may be missing or incomplete. */
  fromLine?: number;
  /** Ends a sequential reading that finds no records. The receiver ends any other. */
  deadlineMs?: number | undefined;
  /** Called with the share of the file that was just read or skipped. */
  onShare?: (share: number) => void;
  /** Awaited between the parts of a large file. */
  pace?: (() => Promise<void>) | undefined;
  /** Blocks without a time in one of these may be skipped. Other records are still delivered. */
  windows?: readonly Period[] | undefined;
  /** Whether to deliver the records of a block. */
  wantsBlock?: ((block: Block) => boolean) | undefined;
}

/**
 * Gives the records of a file in order: from its index as `LazyEvent`s, or else by parsing every line. The report of an
 * indexed file covers all its blocks, skipped ones too.
 * @param onEvent gets each record, which is valid only during the call (see `retain`); `false` stops the reading
 */
export async function readRecords(
  file: LogFile,
  index: FileIndex | undefined,
  onEvent: EventReceiver,
  options: ReadRecordsOptions = {},
): Promise<FileReport> {
  const { timezone, signal, onShare, pace, deadlineMs, asLines = false, fromLine = 0 } = options;
  const zone = timezone === undefined ? {} : { timezone };
  if (index === undefined || file.newestFirst === true) {
    const onBytes = (bytes: number): void => onShare?.(bytes / Math.max(1, file.bytes));
    return readEvents(file, onEvent, {
      ...zone,
      ...(signal && { signal }),
      onBytes,
      pace,
      deadlineMs,
      asLines,
      fromLine,
    });
  }
  const reader = new TableReader(index, withCorrections(file, onEvent));
  const { text } = reader;
  const isInWindows = blockFilter(index, options.windows, file.clockAheadMs ?? 0);
  for (const [at, block] of index.blocks.entries()) {
    const isWanted =
      block.firstLine + block.lines >= fromLine && isInWindows(at) && options.wantsBlock?.(block) !== false;
    if (isWanted && !reader.read(block)) break;
    onShare?.(block.bytes / index.text.bytes);
    if (!isWanted && options.wantsBlock === undefined) continue;
    await pace?.();
    await nextTurn();
    signal?.throwIfAborted();
  }
  text.enter(undefined);
  const report = reportOf(file, index, text);
  report.warnings.push(...timestampWarnings(file, file.dates, text.context, zone));
  return judgeReading(file.name, report, sumDoubts(index.blocks.map(({ doubts }) => doubts)));
}

/** Tests blocks by position. Records without a time follow the record before them, which may be in an earlier block. */
function blockFilter(
  { blocks }: FileIndex,
  windows: readonly Period[] | undefined,
  aheadMs: number,
): (at: number) => boolean {
  if (windows === undefined) return () => true;
  const shifted = windows.map(({ startMs, endMs }) => ({
    startMs: startMs + aheadMs,
    endMs: endMs + aheadMs,
  }));
  let previous: Period | undefined;
  const wanted = blocks.map(({ span = previous, startsUntimed }) => {
    const spans = [span, startsUntimed ? previous : span];
    previous = span;
    return spans.some((each) => each === undefined || shifted.some((window) => overlap(window, each)));
  });
  return (at) => wanted[at] === true;
}

/** Turns the rows of a file's tables into records. */
class TableReader {
  readonly text: IndexedText;
  readonly #index: FileIndex;
  readonly #onEvent: EventReceiver;
  /** The index holds only the hash of a label. Its first row is parsed to get the names. */
  readonly #labels = new ShapeTable<RecordLabel>();
  #event: LazyEvent | undefined;

  constructor(index: FileIndex, onEvent: EventReceiver) {
    this.text = new IndexedText(index);
    this.#index = index;
    this.#onEvent = onEvent;
  }

  /** False if the receiver wants no more, or the file cannot be read any further. */
  read(block: Block): boolean {
    let table: RecordTable;
    try {
      table = this.#index.table(block);
    } catch (error) {
      this.text.problem ??= `could not be read completely: ${errorReason(error)}`;
      return false;
    }
    this.text.enter(block);
    return this.#readRows(block, table);
  }

  #readRows({ offset, firstLine }: Block, table: RecordTable): boolean {
    const { rows, starts, lines, times, shapes, labels, shapeHashes, labelHashes } = table;
    const known = Array.from(labelHashes, (hash, i) =>
      i === IRREGULAR ? undefined : this.#labels.get(hash),
    );
    const { text } = this;
    for (let row = 0; row < rows && text.problem === undefined; row++) {
      const start = offset + (starts[row] ?? 0);
      const end = offset + (starts[row + 1] ?? 0);
      const line = firstLine + (lines[row] ?? 0);
      const timeMs = times[row] ?? Number.NaN;
      const position = labels[row] ?? IRREGULAR;
      const label = known[position];
      if (label === undefined) {
        const events = text.parseAll(start, end, line);
        const [first] = events;
        if (first !== undefined && !Number.isNaN(timeMs)) first.timeMs = timeMs;
        if (first !== undefined) known[position] = this.#learn(first, labelHashes[position]);
        for (const event of events) if (this.#onEvent(event) === false) return false;
        continue;
      }
      this.#event ??= new LazyEvent(text, label);
      const event = this.#event;
      event.moveTo(start, end, line, label);
      event.timeMs = Number.isNaN(timeMs) ? undefined : timeMs;
      event.pid = pidAt(table, row);
      event.shape = shapeHashes[shapes[row] ?? 0] ?? 0;
      if (this.#onEvent(event) === false) return false;
    }
    return text.problem === undefined;
  }

  /** Undefined for an irregular row, and for a record that is parsed differently out of sequence. */
  #learn(event: LogEvent, hash: number | undefined): RecordLabel | undefined {
    if (labelHash(event) !== hash) return undefined;
    const label = labelOf(event);
    this.#labels.add(hash, label);
    return label;
  }
}

/** Enough of the end of a file to see whether its last line is finished. */
const LAST_BYTES = 256;

function reportOf({ name }: LogFile, index: FileIndex, text: IndexedText): FileReport {
  const { blocks, end } = index;
  const formats = new Map<string, number>();
  const problems = noLineProblems();
  const { time } = text.context;
  for (const block of blocks) {
    for (const [format, lines] of Object.entries(block.formats)) increment(formats, format, lines);
    for (const [kind, { count, first }] of Object.entries(block.problems)) {
      const total = problems[kind as keyof LineProblems];
      if (total.count === 0) total.first = block.firstLine + first - 1;
      total.count += count;
    }
    time.sawZoneless ||= block.sawZoneless;
    time.sawYearless ||= block.sawYearless;
  }
  const sum = (key: 'lines' | 'events' | 'unparsed'): number => sumBy(blocks, (block) => block[key]);
  const ending = text.textBetween(Math.max(0, end - LAST_BYTES), end);
  const problem = text.problem ?? index.text.problem;
  const oversized = blocks.flatMap((block) => block.oversized.map((line) => block.firstLine + line - 1));
  return {
    lines: sum('lines'),
    bytes: end,
    events: sum('events'),
    endsMidLine:
      problem === undefined &&
      isUnterminated(ending.slice(ending.lastIndexOf('\n') + 1).replaceAll('\0', '')),
    ...((problem !== undefined || problems.truncatedJson.count > 0) && { isIncomplete: true }),
    unparsed: sum('unparsed'),
    formats,
    warnings: [
      ...(problem === undefined ? [] : [`${name} ${problem}`]),
      ...lineWarnings(name, problems),
      ...oversizedWarnings(name, oversized),
    ],
  };
}
