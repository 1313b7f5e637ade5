import type { LogFile } from '../logs/event.ts';
import type { FoundFiles } from '../logs/files/find-files.ts';
import { counted } from '../logs/plural.ts';
import { readEvents } from '../logs/read-events.ts';
import { groupBy } from '../statistics/collections.ts';
import type { TemplateMiner } from '../templates/template-miner.ts';
import { JsonClocks } from './causality/json-clocks.ts';
import { isSpanLine } from './readers/json-documents.ts';
import { LogMessages } from './readers/log-messages.ts';
import { LogRecords } from './readers/log-records.ts';
import { spansOfRecords } from './readers/log-spans.ts';
import { readJsonSpans, type SpanFileReport } from './readers/read-json-spans.ts';
import { detectSpanLayout, type SpanLayout } from './readers/span-layout.ts';
import { normalId, type Span } from './span.ts';
import { SpanStore } from './span-store.ts';

/** What surrounds a run: where relative paths start, what may be read, how to stop it and tell progress. */
export interface TraceContext {
  baseFolder: string;
  mayRead?: (realPath: string) => boolean;
  signal?: AbortSignal;
  onProgress?: (doneBytes: number, totalBytes: number) => void;
  /** `performance.now()` value past which the run stops and answers with what it has. */
  deadlineMs?: number;
}

/** The spans of some files, and the log records that carry their ids. */
export interface LoadedTraces {
  root: string;
  files: LogFile[];
  store: SpanStore;
  logs: LogRecords;
  /** Messages that log records tell of, where they are asked for. */
  messages: LogMessages | undefined;
  /** Vector clocks of structured log records, where they are asked for. */
  clocks: JsonClocks | undefined;
  /** Spans read by format; `log` for those put together from log lines. */
  formats: Map<string, number>;
  /** Whether who called whom was inferred from the order of log lines, for some traces. */
  guessedTraces: number;
  warnings: string[];
  /** Files that the time budget left unread, or read in part. */
  unread: LogFile[];
}

export interface LoadOptions {
  /** Id of the trace to keep whole, in its normal form. */
  wanted?: string;
  /** Kinds of messages that another load has found, so that both can be compared. */
  miner?: TemplateMiner;
  /** Whether messages are followed that records tell of. */
  followMessages?: boolean;
  /** Whether the vector clocks of structured log records are collected. */
  collectClocks?: boolean;
  /** Zone of logs that name none. */
  timezone?: string;
  /** Files that are read in another way. */
  skip?: ReadonlySet<string>;
}

/** Reads the spans of files, each by its own format. One that cannot be read is a warning. */
export async function loadTraces(
  found: FoundFiles,
  context: TraceContext,
  options: LoadOptions = {},
): Promise<LoadedTraces> {
  const { root, files } = found;
  const store = new SpanStore(options.wanted);
  const loaded: LoadedTraces = {
    root,
    files,
    store,
    logs: new LogRecords(options.miner),
    messages: options.followMessages === true ? new LogMessages() : undefined,
    clocks: options.collectClocks === true ? new JsonClocks() : undefined,
    formats: new Map(),
    guessedTraces: 0,
    warnings: [...found.warnings],
    unread: [],
  };
  const totalBytes = files.reduce((sum, file) => sum + file.bytes, 0);
  const deadlineMs = context.deadlineMs ?? Number.POSITIVE_INFINITY;
  let stopped = false;
  /** Whoever asks and hears that it is late stops reading. */
  const isLate = (): boolean => {
    stopped ||= performance.now() > deadlineMs;
    return stopped;
  };
  let doneBytes = 0;
  const reading = {
    ...(context.signal && { signal: context.signal }),
    onBytes: (bytes: number) => {
      doneBytes += bytes;
      context.onProgress?.(doneBytes, totalBytes);
    },
    isLate,
    ...(options.timezone !== undefined && { timezone: options.timezone }),
  };
  for (const [index, file] of files.entries()) {
    context.signal?.throwIfAborted();
    if (options.skip?.has(file.name) === true || file.bytes === 0) continue;
    if (!isLate()) await readOne(file, loaded, reading);
    if (stopped) {
      loaded.unread = files.slice(index);
      break;
    }
  }
  addLogSpans(loaded);
  return loaded;
}

interface Reading {
  signal?: AbortSignal;
  onBytes: (bytes: number) => void;
  isLate: () => boolean;
  timezone?: string;
}

/** Reads a file as spans, as a log, or as both. Each reader reports whether it met content for the other. */
async function readOne(file: LogFile, loaded: LoadedTraces, reading: Reading): Promise<void> {
  const rereading = { ...reading, onBytes: () => {} };
  const layout = await detectSpanLayout(file, reading.signal);
  if (layout !== undefined) {
    const { spans, hasLogs, hasSpanLists, warnings } = await readSpans(file, layout, loaded, reading);
    if (spans > 0 || (hasSpanLists && !hasLogs)) {
      loaded.warnings.push(...warnings);
      if (spans === 0) loaded.warnings.push(`${file.name}: contains no spans`);
      else if (hasLogs) await readLog(file, loaded, rereading, true);
      return;
    }
  }
  const log = await readLog(file, loaded, layout === undefined ? reading : rereading, false);
  const inLog = log.hasSpans ? await readSpans(file, 'in-log', loaded, rereading) : undefined;
  loaded.warnings.push(...(inLog?.warnings ?? log.whyEmpty));
}

async function readSpans(
  file: LogFile,
  layout: SpanLayout,
  loaded: LoadedTraces,
  reading: Reading,
): Promise<SpanFileReport> {
  const report = await readJsonSpans(file, layout, loaded.store, reading);
  for (const [format, spans] of report.formats)
    loaded.formats.set(format, (loaded.formats.get(format) ?? 0) + spans);
  return report;
}

/** @param amongSpans whether the file is a span export, in which text without a time is a piece of that export */
async function readLog(
  file: LogFile,
  loaded: LoadedTraces,
  reading: Reading,
  amongSpans: boolean,
): Promise<{ hasSpans: boolean; whyEmpty: string[] }> {
  let events = 0;
  let used = 0;
  let hasSpans = false;
  let invalid = 0;
  const report = await readEvents(
    file,
    (event) => {
      events += 1;
      // The log reader appends a line of invalid JSON to the record before it.
      if (event.rest !== undefined && event.raw.startsWith('{"'))
        invalid += event.rest.filter((line) => line.startsWith('{"')).length;
      if (isSpanLine(event)) hasSpans = true;
      else if (!amongSpans || event.timeMs !== undefined) {
        if (loaded.logs.add(event, file)) used += 1;
        loaded.messages?.add(event, file);
        loaded.clocks?.add(event, file);
      }
      return (events & 1023) === 0 && reading.isLate() ? false : undefined;
    },
    reading,
  );
  loaded.warnings.push(...report.warnings);
  if (invalid > 0 && !amongSpans)
    loaded.warnings.push(
      `${file.name}: ${counted(invalid, 'line is', 'lines are')} not valid JSON (skipped)`,
    );
  used += loaded.clocks?.endFile(file) ?? 0;
  const isEmpty = used === 0 && events > 0;
  return {
    hasSpans,
    whyEmpty: isEmpty ? [`${file.name}: no trace id in ${counted(events, 'record')}`] : [],
  };
}

/** Traces that only logs tell of become spans; those that an export holds keep its spans alone. */
function addLogSpans(loaded: LoadedTraces): void {
  const { store, logs } = loaded;
  const exported = new Set([...store.traceIds(), ...store.keptIds()].map(normalId));
  const ofLogsAlone = logs.records.filter(({ traceId }) => !exported.has(traceId));
  const byTrace = groupBy(ofLogsAlone, ({ traceId }) => traceId);
  let spans = 0;
  for (const records of byTrace.values()) {
    const found: { spans: Span[]; guessed: boolean } = spansOfRecords(records);
    if (found.guessed) loaded.guessedTraces += 1;
    for (const span of found.spans) store.add(span);
    spans += found.spans.length;
  }
  if (spans > 0) loaded.formats.set('log', spans);
}
