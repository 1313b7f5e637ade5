import type { Excerpt } from '../facts/excerpt.ts';
import { FactCollector } from '../facts/fact-collector.ts';
import { isPlausibleTime, TimeBins } from '../facts/time-bins.ts';
import type { LogEvent } from '../logs/event.ts';
import { HeldText } from '../logs/glimpsed-event.ts';
import { isProblem } from '../logs/is-problem.ts';
import { isRequest } from '../logs/is-request.ts';
import type { Template } from '../templates/template-miner.ts';
import { type IdentityHints, mergeIdentityHints, newIdentityHints } from '../topology/identity-hints.ts';
import type { KnownServer } from '../topology/products.ts';
import { cut, ExcerptLog, type SignalExcerpt } from './excerpt-log.ts';
import { Programs } from './programs.ts';

const HINT_LINES_IN_ALL = 1_500;
const HINT_LINES_OF_LONG = 500;
const RATE_BIN_MS = 1_000;
const RATE_BINS = 512;
/** So many records in a row make a process that may be new the one that writes. */
const SURE_PID = 5;

/** What a pass keeps of one stream: a file, or one of several nodes that share it. */
export interface StreamScan {
  key: string;
  /** File name without rotation suffix. */
  source: string;
  rawNode: string | undefined;
  records: number;
  /** Whether its records are what Kubernetes or Docker says of it. */
  isStatusStream: boolean;
  /** The file its latest record stands in. */
  file: string;
  files: Set<string>;
  hints: IdentityHints;
  /** How many more of its lines are read for names. */
  hintsLeft: number;
  facts: FactCollector;
  /** Which programs wrote its records, where they tell. */
  programs: Programs;
  /** The server among them; known when the pass is over. */
  server: KnownServer | undefined;
  /** The key of the stream in whose log it writes, where it is a further server there. */
  carvedFrom: string | undefined;
  /** The same as `facts` of the bystanders among them, once these are known; `facts` is then of the others. */
  bystanding: FactCollector | undefined;
  excerpts: ExcerptLog;
  /** Records that state each signal, over time; exact where excerpts are a sample. */
  rates: Map<string, TimeBins>;
  /** Kinds of records by format. */
  formats: Map<string, number>;
  /** The kinds of its first records; when they come again, its process has probably started again. */
  firstTemplates: number[];
  /** How often each of them came again, up to a limit. */
  returnsOfFirst: number[];
  /** When the very first of them last came again. */
  begunAnewMs: number | undefined;
  previousFile: string;
  previousLine: number | undefined;
  previousMs: number | undefined;
  previousText: HeldText;
  previousPid: number | undefined;
  /** Kind of the latest record, where neither its level nor its words tell of trouble. */
  previousPlain: number | undefined;
  /** The latest such record of a kind that hardly ever came. */
  lastRare: { kind: number; line: number; timeMs: number } | undefined;
  /** Records in a row that one process wrote. */
  samePid: number;
  /** Whether what looks like ids of processes numbers threads or connections: no process that writes logs has the id 0. */
  numbersThreads: boolean;
  /** Whether its latest process said that it ends. */
  saidEnd: boolean;
  /** The first record of a process that may be a new one; it is, unless the one before writes again soon. */
  perhapsNew: SignalExcerpt | undefined;
  /** How often processes took turns without one having ended: a log that several write at once. */
  pidTurns: number;
}

/** A stream of whom nothing is kept yet. `key`: any name that tells streams apart. */
export function newStreamScan(
  key: string,
  file: string,
  source: string,
  node: string | undefined,
  isLong: boolean,
): StreamScan {
  return {
    key,
    source,
    rawNode: node,
    records: 0,
    isStatusStream: false,
    file,
    files: new Set(),
    hints: newIdentityHints(),
    hintsLeft: isLong ? HINT_LINES_OF_LONG : HINT_LINES_IN_ALL,
    facts: new FactCollector(key, file, isLong),
    programs: new Programs(),
    server: undefined,
    carvedFrom: undefined,
    bystanding: undefined,
    excerpts: new ExcerptLog(),
    rates: new Map(),
    formats: new Map(),
    firstTemplates: [],
    returnsOfFirst: [],
    begunAnewMs: undefined,
    previousFile: file,
    previousLine: undefined,
    previousMs: undefined,
    previousText: new HeldText(),
    previousPid: undefined,
    previousPlain: undefined,
    lastRare: undefined,
    samePid: 0,
    numbersThreads: false,
    saidEnd: false,
    perhapsNew: undefined,
    pidTurns: 0,
  };
}

/** Joins what two scans kept of one stream; `idOf` gives the ids of templates in the joined scan. */
export function mergeStreamScans(
  ours: StreamScan | undefined,
  theirs: StreamScan,
  idOf: (templateId: number) => number,
): StreamScan {
  if (!ours) {
    const excerpts = new ExcerptLog();
    excerpts.merge(theirs.excerpts, idOf);
    const [server] = theirs.programs.servers.values();
    return { ...theirs, server, excerpts, firstTemplates: theirs.firstTemplates.map(idOf) };
  }
  ours.records += theirs.records;
  for (const file of theirs.files) ours.files.add(file);
  for (const [format, n] of theirs.formats) ours.formats.set(format, (ours.formats.get(format) ?? 0) + n);
  mergeIdentityHints(ours.hints, theirs.hints);
  ours.facts.merge(theirs.facts);
  if (ours.bystanding && theirs.bystanding) ours.bystanding.merge(theirs.bystanding);
  ours.bystanding ??= theirs.bystanding;
  ours.excerpts.merge(theirs.excerpts, idOf);
  for (const [signal, bins] of theirs.rates) {
    const known = ours.rates.get(signal);
    if (known) known.merge(bins);
    else ours.rates.set(signal, bins);
  }
  return ours;
}

/** What all records of a stream show, whoever wrote them. */
export function allFactsOf({ facts, bystanding }: StreamScan): FactCollector[] {
  return bystanding === undefined ? [facts] : [facts, bystanding];
}

/** Signals for which the record before them matters: how long the log was silent before. */
export const AFTER_SILENCE = new Set([
  'process-started',
  'process-ready',
  'panic',
  'unclean-shutdown-recovery',
  'pause-noted',
  'gc-pause',
  'heartbeat-late',
  'claim-lost',
  'time-jump',
  'clock-set-back',
  'connection-reset',
  'peer-unreachable',
  'leader-lost',
  'higher-term-seen',
]);

/** The latest record of a stream, or of its file where one of the two has no name: both may be one. `last`: who wrote the file's. */
export function previousOf(of: StreamScan, last: StreamScan | undefined): Excerpt | undefined {
  const isOne = last?.source === of.source && (of.rawNode === undefined || last.rawNode === undefined);
  const stream = isOne ? last : of;
  if (stream.previousLine === undefined) return undefined;
  return {
    file: stream.previousFile,
    line: stream.previousLine,
    timeMs: stream.previousMs,
    text: cut(stream.previousText.text),
  };
}

/** Counts a record of the stream that states signals. */
export function countSignals(
  stream: StreamScan,
  timeMs: number | undefined,
  signals: readonly string[],
): void {
  if (timeMs === undefined || !isPlausibleTime(timeMs)) return;
  for (const signal of signals) {
    let bins = stream.rates.get(signal);
    if (!bins) {
      bins = new TimeBins(RATE_BIN_MS, RATE_BINS);
      stream.rates.set(signal, bins);
    }
    bins.add(timeMs);
  }
}

interface RecordKind {
  template: Template;
  signals: readonly string[];
  ends: boolean;
}

/** Of a kind that came more often in all logs, a record is no last word. */
const RARE = 20;

/** Keeps of a record what the next one of its stream is compared with. `kind`: what it says, `ends` that its process ends. */
export function rememberRecord(stream: StreamScan, event: LogEvent, kind: RecordKind): void {
  const { template, signals, ends } = kind;
  const isPlain = signals.length === 0 && !isProblem(event.level);
  stream.previousPlain = isPlain ? template.id : undefined;
  // What a scanner asks for is rare too, and no goodbye.
  if (isPlain && template.count <= RARE && event.timeMs !== undefined && !isRequest({ text: event.raw }))
    stream.lastRare = { kind: template.id, line: event.line, timeMs: event.timeMs };
  stream.previousFile = stream.file;
  stream.previousLine = event.line;
  stream.previousMs = event.timeMs;
  stream.previousText.hold(event);
  if (event.pid === undefined) return;
  if (event.pid === 0) stream.numbersThreads = true;
  stream.samePid = event.pid === stream.previousPid ? stream.samePid + 1 : 1;
  stream.previousPid = event.pid;
  if (ends) stream.saidEnd = true;
  if (stream.perhapsNew !== undefined && stream.samePid >= SURE_PID) {
    stream.excerpts.add(stream.perhapsNew);
    stream.perhapsNew = undefined;
  }
}
