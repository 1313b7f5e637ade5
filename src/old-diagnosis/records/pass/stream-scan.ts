import type { Signal } from '../../../catalog/patterns/names.ts';
import { increment } from '../../../common/counting.ts';
import { isProblem, type LogEvent, type Resource } from '../../../logs/event.ts';
import { HeldRecord } from '../../../logs/lazy-event.ts';
import { isRequest } from '../../../logs/requests/served-request.ts';
import { type IdentityHints, mergeIdentityHints, newIdentityHints } from '../../../system/identity-hints.ts';
import type { KnownServer } from '../../../system/products.ts';
import { type Excerpt, excerptOf } from '../../read/excerpt.ts';
import type { LineKind } from '../../summary/line-kinds.ts';
import { type RequestedCounts, requestedCounts } from '../../summary/requested-counts.ts';
import type { Series } from '../../summary/summary.ts';
import { type ExcerptBudget, ExcerptLog, type SignalExcerpt } from '../stores/excerpt-log.ts';
import type { RecordTable } from '../table/record-table.ts';
import { newStreamNames, type StreamNames } from './name-search.ts';
import { Programs } from './programs.ts';
import type { ShapeInfo } from './record-template.ts';
import { StreamStats } from './stream-stats.ts';

/** This many consecutive records confirm a pending new process. */
const CONFIRM_PID_RECORDS = 5;

/** The scan's result for one log stream: a file, or one of several nodes that share a file. */
export interface StreamScan {
  key: string;
  /** File name without rotation suffix. */
  source: string;
  rawNode: string | undefined;
  /** The services and machines that its records name. A pod may move to another machine. */
  resources: Resource[];
  /** The number of its records, including the context of the requested time. */
  records: number;
  requested: RequestedCounts;
  /** A cache of its series in the summary. */
  series: Map<LineKind, Series>;
  /** The file of its latest record. */
  file: string;
  files: Set<string>;
  hints: IdentityHints;
  nameSearch: StreamNames;
  stats: StreamStats;
  /** The programs that wrote its records, if the log names them. */
  programs: Programs;
  /** The main server among them. Set when the pass is over. */
  server: KnownServer | undefined;
  /** For an extra server in a shared log: the key of that log's stream. */
  parentKey: string | undefined;
  /** The statistics of co-located processes, once the roles are known. `stats` then excludes them. */
  colocatedStats: StreamStats | undefined;
  excerpts: ExcerptLog;
  /** The signals that its records have matched so far. */
  signals: Set<Signal>;
  /** The number of shapes by format. */
  formats: Map<string, number>;
  /** The templates of its first records. Their recurrence suggests a restart. */
  firstTemplates: number[];
  /** How often each of them recurred, up to a limit. */
  recurrences: number[];
  /** When the very first of them last recurred. */
  lastRecurrenceMs: number | undefined;
  previousFile: string;
  previousLine: number | undefined;
  previousMs: number | undefined;
  previousText: HeldRecord;
  previousPid: number | undefined;
  /** The latest record's template, if it matches no signal and is below warning level. */
  previousInfoTemplate: number | undefined;
  /** The latest such record with a rare template. */
  lastRare: { templateId: number; line: number; timeMs: number } | undefined;
  /** Consecutive records with the same PID. */
  samePidCount: number;
  /** Whether the PIDs really number threads or connections. PID 0 shows this, because no process that logs has it. */
  pidsAreThreads: boolean;
  /** Whether the latest process logged its exit. */
  loggedExit: boolean;
  /** The first record of a possibly new process. It is discarded if the previous process logs again soon. */
  pendingNewProcess: SignalExcerpt | undefined;
  /** PID changes without an exit. Many of them mean that several processes share the log. */
  pidSwitches: number;
}

/** Creates an empty stream. `key` is any unique name. */
function newStreamScan(
  key: string,
  file: string,
  source: string,
  node: string | undefined,
  stats: StreamStats,
): StreamScan {
  return {
    key,
    source,
    rawNode: node,
    resources: [],
    records: 0,
    requested: requestedCounts(),
    series: new Map(),
    file,
    files: new Set(),
    hints: newIdentityHints(),
    nameSearch: newStreamNames(),
    stats,
    programs: new Programs(),
    server: undefined,
    parentKey: undefined,
    colocatedStats: undefined,
    excerpts: new ExcerptLog(),
    signals: new Set(),
    formats: new Map(),
    firstTemplates: [],
    recurrences: [],
    lastRecurrenceMs: undefined,
    previousFile: file,
    previousLine: undefined,
    previousMs: undefined,
    previousText: new HeldRecord(),
    previousPid: undefined,
    previousInfoTemplate: undefined,
    lastRare: undefined,
    samePidCount: 0,
    pidsAreThreads: false,
    loggedExit: false,
    pendingNewProcess: undefined,
    pidSwitches: 0,
  };
}

/** Merges two scans of one stream. */
export function mergeStreamScans(ours: StreamScan | undefined, theirs: StreamScan): StreamScan {
  if (!ours) {
    [theirs.server] = theirs.programs.servers.values();
    return theirs;
  }
  ours.records += theirs.records;
  ours.requested = requestedCounts(ours, theirs);
  for (const resource of theirs.resources) addResource(ours, resource);
  for (const file of theirs.files) ours.files.add(file);
  for (const [format, n] of theirs.formats) increment(ours.formats, format, n);
  mergeIdentityHints(ours.hints, theirs.hints);
  ours.stats.merge(theirs.stats);
  if (ours.colocatedStats && theirs.colocatedStats) ours.colocatedStats.merge(theirs.colocatedStats);
  ours.colocatedStats ??= theirs.colocatedStats;
  ours.excerpts.merge(theirs.excerpts);
  return ours;
}

const MAX_RESOURCES = 16;

export function addResource({ resources }: StreamScan, resource: Resource): void {
  for (const { service, host } of resources)
    if (service === resource.service && host === resource.host) return;
  if (resources.length < MAX_RESOURCES) resources.push(resource);
}

/** The statistics of a stream's service and of its co-located processes. */
export function statsOf({ stats, colocatedStats }: StreamScan): StreamStats[] {
  return colocatedStats === undefined ? [stats] : [stats, colocatedStats];
}

/** Signals whose excerpts keep the previous record, because the gap before them matters. */
export const NEEDS_PREVIOUS: ReadonlySet<Signal> = new Set([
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

/**
 * The latest record of a stream. `last` wrote the file's latest record, which is used instead if either of the two
 * streams is unnamed: they may be the same node.
 */
export function previousRecord(of: StreamScan, last: StreamScan | undefined): Excerpt | undefined {
  const isSameWriter = last?.source === of.source && (of.rawNode === undefined || last.rawNode === undefined);
  const stream = isSameWriter ? last : of;
  if (stream.previousLine === undefined) return undefined;
  return excerptOf(stream.previousFile, stream.previousText.at(stream.previousLine, stream.previousMs));
}

/** Notes the signals of a record, and returns whether it is the stream's first with one of them. */
export function addSignals(stream: StreamScan, signals: readonly Signal[]): boolean {
  const known = stream.signals.size;
  for (const signal of signals) stream.signals.add(signal);
  return stream.signals.size > known;
}

/** A template that occurs more often in its log is not a shutdown line. */
const MAX_RARE_COUNT = 20;

/** Stores what the stream's next record is compared with. */
export function rememberRecord(stream: StreamScan, event: LogEvent, { known, sampling }: ShapeInfo): void {
  const { template, signals, ends } = known;
  const isPlain = signals.length === 0 && !isProblem(event.level);
  stream.previousInfoTemplate = isPlain ? template.id : undefined;
  // A scanner's requests are rare too, but are not shutdown lines.
  if (
    isPlain &&
    sampling.records <= MAX_RARE_COUNT &&
    event.timeMs !== undefined &&
    !isRequest({ text: event.raw })
  )
    stream.lastRare = { templateId: template.id, line: event.line, timeMs: event.timeMs };
  stream.previousFile = stream.file;
  stream.previousLine = event.line;
  stream.previousMs = event.timeMs;
  stream.previousText.hold(event);
  if (event.pid === undefined) return;
  if (event.pid === 0) stream.pidsAreThreads = true;
  stream.samePidCount = event.pid === stream.previousPid ? stream.samePidCount + 1 : 1;
  stream.previousPid = event.pid;
  if (ends) stream.loggedExit = true;
  if (stream.pendingNewProcess !== undefined && stream.samePidCount >= CONFIRM_PID_RECORDS) {
    stream.excerpts.add(stream.pendingNewProcess);
    stream.pendingNewProcess = undefined;
  }
}

/** Past this limit, further nodes and aggregated logs of a file are attributed to the file itself. */
export const MAX_STREAMS = 2_000;

/** What all streams share. */
interface Shared {
  readonly excerpts: ExcerptBudget;
  readonly table: RecordTable;
}

/** The streams of a scan. Those of the current file are cached, so that most lookups build no key. */
export class StreamTable {
  readonly byKey = new Map<string, StreamScan>();
  /** Whether a node got no stream of its own. */
  isFull = false;
  #last: StreamScan | undefined;
  /** The streams of the current file, by node. */
  readonly #byNode = new Map<string | undefined, StreamScan>();
  readonly #shared: Shared;
  readonly #stride: number;

  /** @param stride see `stridesFor` */
  constructor(stride: number, shared: Shared) {
    this.#shared = shared;
    this.#stride = stride;
  }

  /** Finds or creates the stream of a node in a file. `source` is the file name without its rotation suffix. */
  of(file: string, source: string, node: string | undefined): StreamScan {
    const last = this.#last;
    if (last !== undefined && last.source === source && last.file === file) {
      if (last.rawNode === node) return last;
    } else this.#byNode.clear();
    const stream = this.#byNode.get(node) ?? this.#open(file, source, node);
    this.#last = stream;
    return stream;
  }

  /** Finds or creates the stream of an extra server in another stream's log. */
  substream({ key: from, file, source, rawNode }: StreamScan, server: string): StreamScan {
    const key = substreamKey(from, server);
    const stream = this.byKey.get(key) ?? this.#create(key, file, source, rawNode);
    if (stream.parentKey === undefined) this.#store(stream);
    stream.parentKey = from;
    return turnTo(stream, file);
  }

  /** Adds a stream, replacing the one with the same key. */
  put(stream: StreamScan): void {
    this.#store(stream);
    this.#last = undefined;
    this.#byNode.clear();
  }

  #create(key: string, file: string, source: string, node: string | undefined): StreamScan {
    return newStreamScan(
      key,
      file,
      source,
      node,
      new StreamStats(key, file, this.#stride, this.#shared.table),
    );
  }

  #store(stream: StreamScan): void {
    this.byKey.set(stream.key, stream);
    this.#shared.excerpts.include(stream.excerpts);
  }

  #open(file: string, source: string, node: string | undefined): StreamScan {
    const key = node === undefined ? source : `${source}\0${node}`;
    let stream = this.byKey.get(key);
    if (stream === undefined && key !== file && this.byKey.size >= MAX_STREAMS) {
      this.isFull = true;
      return this.#open(file, node === undefined ? file : source, undefined);
    }
    if (stream === undefined) {
      stream = this.#create(key, file, source, node);
      this.#store(stream);
    }
    this.#byNode.set(stream.rawNode, stream);
    return turnTo(stream, file);
  }
}

/** The key of an extra server in a stream's log: `syslog#etcd`, followed by the node name if there is one. */
function substreamKey(key: string, server: string): string {
  const at = key.indexOf('\0');
  return at < 0 ? `${key}#${server}` : `${key.slice(0, at)}#${server}${key.slice(at)}`;
}

function turnTo(stream: StreamScan, file: string): StreamScan {
  stream.file = file;
  stream.stats.switchFile(file);
  stream.files.add(file);
  return stream;
}
