/**
 * Groups the lines of a log into records, such as a message with its stack trace. The open record is the
 * latest one, which may still get lines. A header is the start of a record, with its time and level. An
 * envelope is what a collector such as Docker puts around each line. A line in an envelope is "wrapped", and
 * is "bare" if it has no header of its own. A batch is a line that holds many records, and a block is a JSON
 * object printed on several lines.
 */
import { codeAt, isSpace, trimEnd } from '#common/chars';
import { increment } from '#common/counting';
import { type EventReceiver, isProblem, type LogEvent, lineNumberAt } from '../../event.ts';
import { addDoubts, type Doubts, sumDoubts } from '../../misreading.ts';
import { isFrame } from '../../stack-trace.ts';
import { CI, isAppended, noteRunnerLine } from '../ci.ts';
import { readTrace } from '../crash.ts';
import { readHeading } from '../envelopes/origin.ts';
import { PartialLines } from '../envelopes/partial-lines.ts';
import { isContinuation } from '../envelopes/unwrap.ts';
import { type FormatContext, skip } from '../format.ts';
import { readLine } from '../registry.ts';
import type { TableHeader } from '../tables/columns.ts';
import { recordOfRow } from '../tables/exports.ts';
import { recordOfW3cRow } from '../tables/w3c.ts';
import { stripEscapes } from '../text/escapes.ts';
import { namesException } from '../traces/grammar.ts';
import { TraceJoiner } from '../traces/joiner.ts';
import { isJsonBody, mayBeJsonBody, postgresDetail } from './attachments.ts';
import { expectsMore, Interleaving, MAX_WAIT_LINES, writerOf } from './interleaving.ts';
import {
  extendBlock,
  firstElementLine,
  type JsonBlock,
  openingIndent,
  opensDocument,
  readBlock,
} from './json-block.ts';
import {
  appendLine,
  continuesCrashReport,
  endsBeforeTrace,
  finishRecord,
  isSameStream,
  mayTakeLine,
  numberLines,
  repeatsLastLine,
  takesLine,
} from './open-record.ts';
import { hasPrintedSpan } from './printed-span.ts';
import { headerlessRecord, isUnfinished, startsRecord } from './record-starts.ts';

/** A record with this many lines takes only obvious continuation lines. */
const MAX_REST = 200;
/** A collector stamps the lines of one write within this time. */
export const SAME_WRITE_MS = 100;
/** A record's own stack trace follows within this time, even if envelopes have whole seconds. */
const MAX_TRACE_DELAY_MS = 1_000;

/** Turns the lines of a file into records, in order. */
export interface RecordJoiner {
  /** Takes the next line; false when the receiver wants no more. */
  push(text: string, line: number): boolean;
  /**
   * Emits the open record. False if the next line, for which `readAlone` has a record, may still belong to it.
   * @param isNextBare whether that line has no header of its own inside its envelope
   */
  endsHere(isNextBare: boolean, nextLine: () => string): boolean;
  /** Takes the records of a batch that were read from a line. */
  pushBatch(records: LogEvent[], line: number): void;
  /** Emits a complete record that was parsed elsewhere. */
  add(event: LogEvent): void;
  /** Whether lines are held back, so that the next one cannot be parsed without them. */
  isHolding(): boolean;
  /** Whether a line may continue a record that is further up than the line before it. */
  isInterleaved(): boolean;
  /** Emits the last record. Lines of another part of the file may follow. */
  end(): void;
  /** Number of records without a known header. */
  unparsed: number;
  events: number;
  doubts: Doubts;
  /** Lines by format. */
  formats: Map<string, number>;
  /** First lines of the records whose partial lines exceeded the size limit. */
  oversized: readonly number[];
}

/**
 * Joins lines into records. A line with a known header starts a record, and other lines continue it.
 * @param followsHeader whether to read the lines as if one with a known header had come before them
 */
export function createRecordJoiner(
  context: FormatContext,
  onEvent: EventReceiver,
  followsHeader = false,
): RecordJoiner {
  let current: LogEvent | undefined;
  let headersKnown = followsHeader;
  /** The open record has no header except its envelope. */
  let isBare = false;
  /** The open record is in an envelope, so its further lines are too. */
  let isInEnvelope = false;
  /** The envelope time of the open record's last line. */
  let lastMs: number | undefined;
  /** The latest line that had no escapes, so that it is not searched twice. */
  let lastPlain = '';
  let stopped = false;
  let block: JsonBlock | undefined;
  let traces = new TraceJoiner(finish);
  const writers = new Interleaving();
  const partials = new PartialLines(pushComplete);

  const joiner: RecordJoiner = {
    push,
    endsHere,
    pushBatch: (records, line) => void pushFound(records, '', line),
    add,
    isHolding,
    isInterleaved: () => writers.hasSeveralWriters,
    end,
    unparsed: 0,
    events: 0,
    doubts: sumDoubts([]),
    formats: new Map(),
    oversized: partials.oversized,
  };
  return joiner;

  function push(raw: string, line: number): boolean {
    return partials.take(raw, line) ? !stopped : pushComplete(raw, line);
  }

  function pushComplete(raw: string, line: number): boolean {
    const plain = stripEscapes(raw);
    if (plain === raw) lastPlain = raw;
    const text = trimEnd(plain);
    if (context.columns !== undefined) return pushRow(context.columns, text, raw, line);
    if (block !== undefined) return pushToBlock(block, text, raw);
    const indent = openingIndent(text);
    const isFirst = line === 1 && current === undefined && joiner.events === 0;
    if (indent < 0 && !(isFirst && opensDocument(text))) return pushText(text, raw, line);
    block = { indent, firstLine: line, lines: [raw], chars: 0 };
    return true;
  }

  function pushText(text: string, raw: string, line: number): boolean {
    if (text === '') return pushBlank(raw, line);
    // The brackets around a list of JSON records.
    if ((text === '[' || text === ']') && (current === undefined || (current.fields ?? current.envelope)))
      return !stopped;
    if (readHeading(text, context)) {
      flush();
      return !stopped;
    }
    if (current !== undefined && !isInEnvelope && (takesLine(current, text) || isJsonBody(current, text)))
      return append(raw, line);
    context.continues = context.isBare = false;
    context.envelopeMs = undefined;
    context.isInReport = current?.format === 'crash' && current.own !== undefined;
    noteRunnerLine(text, context);
    const found = readLine(text, context);
    return found === undefined ? pushUnknown(text, raw, line) : pushFound(found, raw, line);
  }

  /** A row may span several lines. The first one starts the record. */
  function pushRow(header: TableHeader, text: string, raw: string, line: number): boolean {
    context.continues = context.isBare = false;
    const [first = raw, ...rest] = raw.split('\n');
    const found = (header.kind === 'w3c' ? recordOfW3cRow : recordOfRow)(text, header, context);
    const messageLines =
      found && context.messageLines?.length === rest.length ? context.messageLines : undefined;
    const isOpen =
      found === undefined
        ? pushText(trimEnd(stripEscapes(first)), first, line)
        : pushFound(found, first, line);
    for (const [index, each] of rest.entries()) append(each, line + 1 + index, messageLines?.[index]);
    return isOpen;
  }

  function pushFound(found: LogEvent | LogEvent[], raw: string, line: number): boolean {
    if (!Array.isArray(found) && found.own?.raw === '' && context.columns === undefined) return !stopped;
    switchWriter(found, raw, line);
    const laterMs = Math.abs((context.envelopeMs ?? 0) - (lastMs ?? context.envelopeMs ?? 0));
    lastMs = context.envelopeMs;
    if (current !== undefined && !Array.isArray(found)) {
      found.raw = raw;
      found.line = line;
      const isSameProcess = current.format === found.format && current.pid === found.pid;
      const detail = isSameProcess && isSameStream(found, current) ? postgresDetail(found) : undefined;
      if (detail !== undefined) return append(raw, line, detail);
      const isNextLine = line === lineNumberAt(current, current.rest?.length ?? 0) + 1;
      if (isAppended(raw) && isNextLine) return append(raw, line, found.own?.raw);
      const trace = traces.join(current, found);
      if (trace !== undefined) {
        current = trace;
        return !stopped;
      }
      if (continues(current, found, laterMs)) return append(raw, line, found.own?.raw);
    }
    headersKnown = true;
    context.isHeaderless = false;
    if (Array.isArray(found)) flush();
    else close(found);
    isBare = context.isBare === true;
    if (!Array.isArray(found)) {
      if (isBare && readTrace(found.own?.raw ?? '')) [found.format, found.level] = ['crash', 'error'];
      return begin(found, raw, line);
    }
    const inOrder = isNewestFirst(found) ? found.toReversed() : found;
    for (const event of inOrder) {
      flush();
      begin(event, event.raw || raw, context.isDocument === true ? joiner.events + 1 : line);
    }
    return !stopped;
  }

  /** Lets the open record wait if a line is another writer's, and takes up the record of that writer. */
  function switchWriter(found: LogEvent | LogEvent[], raw: string, line: number): void {
    if (Array.isArray(found) || found.own === undefined || found.node === undefined) return;
    if (context.isReversed || context.json === 'document' || context.isDocument) return;
    writers.note(writerOf(found));
    if (current?.node === undefined || !isInEnvelope) flushWaiting();
    else if (writerOf(current) !== writerOf(found)) {
      writers.wait({ event: current, traces, isBare, lastMs, line });
      const resumed = writers.resume(found, raw, line);
      [current, traces] = [resumed?.event, resumed?.traces ?? new TraceJoiner(finish)];
      if (resumed === undefined) return;
      ({ isBare, lastMs } = resumed);
      numberLines(resumed.event);
    } else writers.closeBefore(line - MAX_WAIT_LINES);
  }

  /** Whether a wrapped line continues the open record. `laterMs` is the time since the record's last line. */
  function continues(open: LogEvent, found: LogEvent, laterMs: number): boolean {
    if (!isSameStream(found, open)) return false;
    const text = found.own?.raw;
    if (text === undefined) return context.continues;
    if (readTrace(text) && (laterMs > MAX_TRACE_DELAY_MS || endsBeforeTrace(open, text))) return false;
    const isConsole = found.format === CI || found.isWrapped === true;
    if (isConsole && isBare && !isProblem(open.level) && readTrace(text)) return false;
    const isFull = open.rest !== undefined && open.rest.length >= MAX_REST;
    if ((context.continues || !isFull) && takesLine(open, text)) return true;
    if (startsRecord(open, text, isBare)) return false;
    if (context.continues && isSpace(codeAt(text, 0))) return takesIndented(open, text, laterMs);
    if (context.continues || isFull) return context.continues && isContinuation(text);
    if (!isBare && laterMs <= MAX_TRACE_DELAY_MS && isJsonBody(open, text)) return true;
    if (context.isBare !== true || repeatsLastLine(open, text)) return false;
    if (open.format === 'access-log' || (found.pid ?? open.pid) !== open.pid) return false;
    if (continuesCrashReport(open, text)) return laterMs <= MAX_TRACE_DELAY_MS;
    if (isBare || mayBeJsonBody(open)) return false;
    // The lines of a CI job come from many programs and in bursts, so there only an exception joins by its
    // time.
    return laterMs <= SAME_WRITE_MS && (found.format !== CI || namesException(text));
  }

  /** A wrapped line has its own time or label, so its indentation alone does not make it part of the open record. */
  function takesIndented(open: LogEvent, text: string, laterMs: number): boolean {
    if (isFrame(text) || isFrame(open.own?.rest?.at(-1) ?? '')) return true;
    const hasHeader = !isBare && (isInEnvelope || open.level !== undefined);
    return laterMs <= MAX_TRACE_DELAY_MS && (hasHeader || isProblem(open.level) || isUnfinished(open));
  }

  /** Collects a pretty-printed JSON object. If it is not a record, its lines are processed as text. */
  function pushToBlock(open: JsonBlock, text: string, raw: string): boolean {
    return extendBlock(open, text, raw) ? !stopped : closeBlock(open);
  }

  /** A truncated or oversized document may still have complete objects inside. */
  function closeBlock(open: JsonBlock): boolean {
    block = undefined;
    if (hasPrintedSpan(stripEscapes(open.lines.join('\n')))) {
      skip('spans', context);
      return !stopped;
    }
    const found = readBlock(open, context, (event) => pushFound(event, event.raw, event.line));
    if (found === 'records') return !stopped;
    const list = found === 'invalid' && current === undefined ? firstElementLine(open) : 0;
    for (const [index, raw] of open.lines.entries()) {
      if (index < list) continue;
      if (found === 'invalid' && index > 0) pushComplete(raw, open.firstLine + index);
      else pushText(trimEnd(raw), raw, open.firstLine + index);
    }
    return !stopped;
  }

  function begin(event: LogEvent, raw: string, line: number): boolean {
    event.line = line;
    event.raw = raw;
    isInEnvelope = event.own !== undefined;
    const plain = isInEnvelope || raw === lastPlain ? raw : stripEscapes(raw);
    if (plain !== raw) event.own = { raw: plain, rest: undefined, lacksFields: false };
    if (context.heading !== undefined) event.origin ??= context.heading;
    current = event;
    release();
    return !stopped;
  }

  function pushBlank(raw: string, line: number): boolean {
    if (current?.format === 'journald-export') flush();
    else if (current?.rest !== undefined || current?.format === 'crash') append(raw, line);
    return !stopped;
  }

  function append(raw: string, line: number, own?: string): boolean {
    if (current !== undefined) appendLine(current, raw, line, own);
    return true;
  }

  function pushUnknown(text: string, raw: string, line: number): boolean {
    const full = current?.rest !== undefined && current.rest.length >= MAX_REST;
    const trace = readTrace(text);
    const joins =
      current !== undefined &&
      !(trace !== undefined && endsBeforeTrace(current, text)) &&
      !startsRecord(current, text, current.format === 'unknown') &&
      (isSpace(codeAt(text, 0)) ||
        isContinuation(text) ||
        (headersKnown && !full && !repeatsLastLine(current, stripEscapes(raw))) ||
        current.format === 'crash');
    if (joins) return append(raw, line);
    // An exception below a record that is less severe than a warning takes that record's time, to sort beside
    // it. Further exceptions may be from any later time, so they get none.
    const isBelowRoutine = current?.level !== undefined && !isProblem(current.level);
    const timeMs = isBelowRoutine && (trace || namesException(text)) ? current?.timeMs : undefined;
    flush();
    if (trace !== undefined) return begin(Object.assign(trace, { timeMs }), raw, line);
    joiner.unparsed++;
    context.isHeaderless = !headersKnown;
    return begin(headerlessRecord(text, timeMs), raw, line);
  }

  function isHolding(): boolean {
    return block !== undefined || partials.isOpen;
  }

  function endsHere(isNextBare: boolean, nextLine: () => string): boolean {
    if (isHolding()) return false;
    if (current === undefined) return true;
    if (writers.hasSeveralWriters && (expectsMore(current) || writers.expectsMore)) return false;
    if (traces.isOpen || mayTakeLine(current, nextLine)) return false;
    // Any line without a header joins a crash report.
    if (context.isHeaderless === true && current.format === 'crash') return false;
    if (isNextBare && (current.rest !== undefined || !(isBare || mayBeJsonBody(current)))) return false;
    flush();
    return true;
  }

  /** Ends the open records of all writers. */
  function flush(): void {
    close();
    flushWaiting();
    release();
  }

  function flushWaiting(): void {
    writers.closeBefore(Number.POSITIVE_INFINITY);
  }

  /** Ends the open record; `next` is the one that starts now. */
  function close(next?: LogEvent): void {
    if (next?.own === undefined || next.node === undefined) flushWaiting();
    if (current === undefined) return;
    const event = current;
    current = undefined;
    traces.close(event, next);
  }

  function finish(event: LogEvent): void {
    finishRecord(event, context);
    if (writers.hasSeveralWriters) writers.hold(event);
    else add(event);
  }

  /** Emits records in the order of their first lines. */
  function release(): void {
    if (!writers.hasSeveralWriters) return;
    const openLine = current === undefined ? Number.POSITIVE_INFINITY : traces.firstLine(current);
    for (const event of writers.release(openLine)) add(event);
  }

  function add(event: LogEvent): void {
    joiner.events++;
    addDoubts(event, joiner.doubts);
    increment(joiner.formats, event.format, 1 + (event.rest?.length ?? 0));
    if (!stopped && onEvent(event) === false) stopped = true;
  }

  function end(): void {
    partials.flush();
    while (block !== undefined) closeBlock(block);
    flush();
  }
}

/** Whether the records of one line are sorted newest first, as log stores return them. */
function isNewestFirst(found: readonly LogEvent[]): boolean {
  return (found[0]?.timeMs ?? 0) > (found.at(-1)?.timeMs ?? Number.POSITIVE_INFINITY);
}
