import { groupBy } from '../common/collections.ts';
import { increment, sumBy } from '../common/counting.ts';
import { counted } from '../common/plural.ts';
import type { RunContext } from '../common/run-context.ts';
import type { LogFile } from '../logs/event.ts';
import type { FoundFiles } from '../logs/find-files.ts';
import { hasPrintedSpan } from '../logs/formats/records/printed-span.ts';
import { readEvents } from '../logs/read-events.ts';
import type { TemplateMiner } from '../logs/templates/template-miner.ts';
import { findPartialLists } from './agents/langfuse-pages.ts';
import { Conversations } from './agents/read-conversations.ts';
import { JsonClocks } from './causality/json-clocks.ts';
import { LogMessages } from './readers/log-messages.ts';
import { LogRecords } from './readers/log-records.ts';
import { buildLogSpans } from './readers/log-spans.ts';
import { readJsonSpans, readSpan, type SpanFileReport } from './readers/read-json-spans.ts';
import { detectSpanLayout, isSpanLine, type SpanLayout } from './readers/span-layout.ts';
import { WireSpans } from './readers/wire-spans.ts';
import type { SpanRecord } from './span.ts';
import { SpanStore } from './span-store.ts';

/** The spans of the input files, and the log records with trace ids. */
export interface LoadedTraces {
  root: string;
  files: LogFile[];
  /** The files that held spans. */
  spanFiles: ({ file: LogFile; layout: SpanLayout } & Pick<
    SpanFileReport,
    'isDamaged' | 'hasMetrics' | 'pages'
  >)[];
  /** The spans built from transcripts and MCP logs. No single place in a file has their attributes. */
  assembled: SpanRecord[];
  store: SpanStore;
  logs: LogRecords;
  wire: WireSpans;
  /** Messages found in log records, if requested. */
  messages: LogMessages | undefined;
  /** Vector clocks found in structured log records, if requested. */
  clocks: JsonClocks | undefined;
  /** Span counts by format. `log` stands for spans built from log lines. */
  formats: Map<string, number>;
  /** The number of traces whose call structure was inferred from log lines. */
  inferredTraces: number;
  warnings: string[];
  /** Those of the warnings that name a log without trace ids. */
  untraced: string[];
  /** Files not read completely before the deadline. */
  unread: LogFile[];
}

interface LoadOptions {
  /** The template miner of another load, so that template ids are comparable. */
  miner?: TemplateMiner;
  /** Pair the sends and receives found in log records. */
  followMessages?: boolean;
  /** Collect the vector clocks of structured log records. */
  collectClocks?: boolean;
  /** The time zone of timestamps that have none. */
  timezone?: string | undefined;
  /** Files that another reader handles. */
  skip?: ReadonlySet<string>;
  /** Where to put the spans, in place of a store without attributes. */
  store?: SpanStore;
  /** Leave log records to another reader. */
  onlySpans?: boolean;
}

/** Reads the spans of all files, detecting the format of each. An unreadable file causes a warning. */
export async function loadTraces(
  found: Pick<FoundFiles, 'root' | 'files' | 'warnings'>,
  context: RunContext,
  options: LoadOptions = {},
): Promise<LoadedTraces> {
  const { root, files } = found;
  const { store = new SpanStore() } = options;
  const loaded: LoadedTraces = {
    root,
    files,
    spanFiles: [],
    assembled: [],
    store,
    logs: new LogRecords(options.miner),
    wire: new WireSpans(),
    messages: options.followMessages === true ? new LogMessages() : undefined,
    clocks: options.collectClocks === true ? new JsonClocks() : undefined,
    formats: new Map(),
    inferredTraces: 0,
    warnings: [...found.warnings],
    untraced: [],
    unread: [],
  };
  const totalBytes = sumBy(files, (file) => file.bytes);
  const deadlineMs = context.deadlineMs ?? Number.POSITIVE_INFINITY;
  let stopped = false;
  /** Latches, so that `stopped` is true exactly if a reader was told to stop. */
  const shouldStop = (): boolean => {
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
    shouldStop,
    deadlineMs,
    conversations: new Conversations(),
    ...(options.timezone !== undefined && { timezone: options.timezone }),
  };
  for (const [index, file] of files.entries()) {
    context.signal?.throwIfAborted();
    if (options.skip?.has(file.name) === true || file.bytes === 0) continue;
    if (!shouldStop()) await (options.onlySpans ? readOnlySpans : readSpansOrLog)(file, loaded, reading);
    if (stopped) {
      loaded.unread = files.slice(index);
      break;
    }
  }
  for (const [part, warning] of findPartialLists(loaded.spanFiles)) {
    part.isDamaged = true;
    loaded.warnings.push(`${part.file.name}: ${warning}`);
  }
  const { records, warnings } = reading.conversations.finish();
  loaded.assembled = records;
  loaded.warnings.push(...warnings);
  for (const record of records) {
    const found = readSpan(record);
    if (found !== undefined) store.add(found.span, record);
  }
  // Beside messages on the wire, logs without trace ids are the rule.
  if (loaded.wire.count > 0)
    loaded.warnings = loaded.warnings.filter((text) => !loaded.untraced.includes(text));
  addWireSpans(loaded);
  addLogSpans(loaded);
  return loaded;
}

/** How the spans among the lines of a log may be written. */
const INNER_LAYOUTS = ['printed', 'in-log', 'mcp-log'] as const;

interface SpanReadOptions {
  conversations: Conversations;
  signal?: AbortSignal;
  onBytes: (bytes: number) => void;
  shouldStop: () => boolean;
  deadlineMs: number;
  timezone?: string;
}

/** Reads a file as spans, as a log, or as both. Each reader reports whether it met content for the other. */
async function readSpansOrLog(file: LogFile, loaded: LoadedTraces, reading: SpanReadOptions): Promise<void> {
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
  for (const inner of log.hasSpans ? INNER_LAYOUTS : []) {
    const { spans, warnings } = await readSpans(file, inner, loaded, rereading);
    loaded.warnings.push(...warnings);
    if (spans > 0) return;
  }
  loaded.warnings.push(...log.whyEmpty);
  loaded.untraced.push(...log.whyEmpty);
}

async function readOnlySpans(file: LogFile, loaded: LoadedTraces, reading: SpanReadOptions): Promise<void> {
  const layout = await detectSpanLayout(file, reading.signal);
  for (const tried of layout === undefined ? INNER_LAYOUTS : [layout]) {
    const { spans, warnings } = await readSpans(file, tried, loaded, reading);
    loaded.warnings.push(...warnings);
    if (spans > 0) return;
  }
}

async function readSpans(
  file: LogFile,
  layout: SpanLayout,
  loaded: LoadedTraces,
  reading: SpanReadOptions,
): Promise<SpanFileReport> {
  const report =
    layout === 'transcript' || layout === 'mcp-log'
      ? await reading.conversations.read(file, layout, reading)
      : await readJsonSpans(file, layout, loaded.store, reading);
  if (report.spans > 0 || report.isRead) loaded.spanFiles.push({ ...report, file, layout });
  for (const [format, spans] of report.formats) increment(loaded.formats, format, spans);
  return report;
}

/** @param amongSpans the file is a span export, so lines without a timestamp are fragments of that export */
async function readLog(
  file: LogFile,
  loaded: LoadedTraces,
  reading: SpanReadOptions,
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
      // Inside an envelope, a printed span continues the record before it.
      hasSpans ||= event.own?.rest !== undefined && hasPrintedSpan(event.own.rest.join('\n'));
      if (loaded.wire.add(event, file)) used += 1;
      else if (isSpanLine(event)) hasSpans = true;
      else if (!amongSpans || event.timeMs !== undefined) {
        if (loaded.logs.add(event, file)) used += 1;
        loaded.messages?.add(event, file);
        loaded.clocks?.add(event, file);
      }
      return (events & 1023) === 0 && reading.shouldStop() ? false : undefined;
    },
    reading,
  );
  // Records that the deadline ended the reading, if it did.
  if (report.isIncomplete) reading.shouldStop();
  loaded.warnings.push(...report.warnings);
  if (invalid > 0 && !amongSpans)
    loaded.warnings.push(
      `${file.name}: ${counted(invalid, 'line is', 'lines are')} not valid JSON (skipped)`,
    );
  used += loaded.clocks?.endFile(file) ?? 0;
  const isEmpty = used === 0 && events > 0;
  return {
    hasSpans: hasSpans || report.skipped?.has('spans') === true,
    whyEmpty: isEmpty ? [`${file.name}: no trace id in ${counted(events, 'record')}`] : [],
  };
}

function addWireSpans({ wire, store, formats, warnings }: LoadedTraces): void {
  const { spans, traced } = wire.addTo(store);
  if (spans > 0) formats.set('wire', spans);
  if (traced > 0)
    warnings.push(
      `${counted(traced, 'call')} on the wire left out, since the services export their own spans`,
    );
  if (wire.dropped > 0) warnings.push(`the last ${counted(wire.dropped, 'message')} on the wire left out`);
}

/** Builds spans for the traces that appear only in logs. A trace with exported spans keeps just those. */
function addLogSpans(loaded: LoadedTraces): void {
  const { store, logs } = loaded;
  const logOnly = logs.records.filter(({ traceId }) => !store.hasTrace(traceId));
  const byTrace = groupBy(logOnly, ({ traceId }) => traceId);
  let spans = 0;
  for (const records of byTrace.values()) {
    const found = buildLogSpans(records);
    if (found.inferred) loaded.inferredTraces += 1;
    for (const span of found.spans) store.add(span);
    spans += found.spans.length;
  }
  if (spans > 0) loaded.formats.set('log', spans);
}
