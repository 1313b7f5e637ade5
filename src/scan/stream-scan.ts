import type { Excerpt } from '../facts/excerpt.ts';
import { FactCollector } from '../facts/fact-collector.ts';
import { thrownIn } from '../facts/thrown-in.ts';
import { isPlausibleTime, TimeBins } from '../facts/time-bins.ts';
import type { LogEvent } from '../logs/event.ts';
import { isProblem } from '../logs/event.ts';
import { LazyLine } from '../logs/fast-path.ts';
import { isRequest } from '../logs/requests/served-request.ts';
import type { Template } from '../templates/template-miner.ts';
import {
  type IdentityHints,
  mergeIdentityHints,
  newIdentityHints,
  readIdentityHints,
} from '../topology/identity-hints.ts';
import type { KnownServer } from '../topology/products.ts';
import { ExcerptLog, MAX_SIGNAL_TEXT, type SignalExcerpt, truncateLine } from './excerpt-log.ts';
import { isSystemProgram, Programs } from './programs.ts';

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
  colocatedFacts: FactCollector | undefined;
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
  previousText: LazyLine;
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
    colocatedFacts: undefined,
    excerpts: new ExcerptLog(),
    rates: new Map(),
    formats: new Map(),
    firstTemplates: [],
    returnsOfFirst: [],
    begunAnewMs: undefined,
    previousFile: file,
    previousLine: undefined,
    previousMs: undefined,
    previousText: new LazyLine(),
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
  if (ours.colocatedFacts && theirs.colocatedFacts) ours.colocatedFacts.merge(theirs.colocatedFacts);
  ours.colocatedFacts ??= theirs.colocatedFacts;
  ours.excerpts.merge(theirs.excerpts, idOf);
  for (const [signal, bins] of theirs.rates) {
    const known = ours.rates.get(signal);
    if (known) known.merge(bins);
    else ours.rates.set(signal, bins);
  }
  return ours;
}

/** What all records of a stream show, whoever wrote them. */
export function factCollectors({ facts, colocatedFacts }: StreamScan): FactCollector[] {
  return colocatedFacts === undefined ? [facts] : [facts, colocatedFacts];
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
    text: truncateLine(stream.previousText.text),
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

const BANNER_LINES = 20;

/**
 * Reads a record for names of nodes; returns whether its first line names anything new. The further lines are read where
 * it tells of no trouble: a banner with the addresses of its process. Of a stack trace only the line of its error is.
 */
export function readNames(hints: IdentityHints, event: LogEvent): boolean {
  const { raw, rest } = event.own ?? event;
  const { level, timeMs } = event;
  // The port of an exporter or of sshd does not make its machine a server.
  const into = isSystemProgram(event.program) ? { ...hints, ports: new Set<number>() } : hints;
  const tellsNew = readIdentityHints(into, raw.slice(0, MAX_SIGNAL_TEXT), timeMs);
  const further =
    level === undefined || level === 'info' ? rest?.slice(0, BANNER_LINES) : [thrownIn({ rest })];
  for (const line of further ?? [])
    if (line !== undefined && line.length <= MAX_SIGNAL_TEXT) readIdentityHints(hints, line, timeMs);
  return tellsNew;
}

/** Further nodes of a file, and further logs that were gathered into it, are taken for the file itself. */
const MAX_STREAMS = 2_000;

/** The streams of a pass. Those of one file take turns, so that the last file's are found without making a key. */
export class StreamTable {
  readonly byKey = new Map<string, StreamScan>();
  #last: StreamScan | undefined;
  /** Streams of the file at hand, by node. */
  readonly #ofNode = new Map<string | undefined, StreamScan>();
  readonly #isLong: boolean;

  /** `isLong`: whether a sample of the records is enough to learn what their numbers do. */
  constructor(isLong: boolean) {
    this.#isLong = isLong;
  }

  /** Finds or makes the stream of a file's record that names `node`. `source`: the file's name without rotation suffix. */
  of(file: string, source: string, node: string | undefined): StreamScan {
    const last = this.#last;
    if (last !== undefined && last.source === source && last.file === file) {
      if (last.rawNode === node) return last;
    } else this.#ofNode.clear();
    const stream = this.#ofNode.get(node) ?? this.#open(file, source, node);
    this.#last = stream;
    return stream;
  }

  /** Finds or makes the stream of a further server in the log of another. */
  carve({ key: from, file, source, rawNode }: StreamScan, server: string): StreamScan {
    const key = substreamKey(from, server);
    const stream = this.byKey.get(key) ?? newStreamScan(key, file, source, rawNode, this.#isLong);
    if (stream.carvedFrom === undefined) this.byKey.set(key, stream);
    stream.carvedFrom = from;
    return turnTo(stream, file);
  }

  /** The stream, if it has written in the file at hand. */
  find(file: string, source: string, node: string | undefined): StreamScan | undefined {
    const last = this.#last;
    if (last === undefined || last.source !== source || last.file !== file) return undefined;
    return last.rawNode === node ? last : this.#ofNode.get(node);
  }

  /** Puts a stream in the place of the one with its key. */
  put(stream: StreamScan): void {
    this.byKey.set(stream.key, stream);
    this.#last = undefined;
    this.#ofNode.clear();
  }

  #open(file: string, source: string, node: string | undefined): StreamScan {
    const key = node === undefined ? source : `${source}\0${node}`;
    let stream = this.byKey.get(key);
    if (stream === undefined && key !== file && this.byKey.size >= MAX_STREAMS)
      return this.#open(file, node === undefined ? file : source, undefined);
    if (stream === undefined) {
      stream = newStreamScan(key, file, source, node, this.#isLong);
      this.byKey.set(key, stream);
    }
    this.#ofNode.set(stream.rawNode, stream);
    return turnTo(stream, file);
  }
}

/** The key of a further server in the log of a stream: `syslog#etcd`, and behind it what the records call their node. */
export function substreamKey(key: string, server: string): string {
  const at = key.indexOf('\0');
  return at < 0 ? `${key}#${server}` : `${key.slice(0, at)}#${server}${key.slice(at)}`;
}

function turnTo(stream: StreamScan, file: string): StreamScan {
  stream.file = file;
  stream.facts.turnTo(file);
  stream.files.add(file);
  return stream;
}
