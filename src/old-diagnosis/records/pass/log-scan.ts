import type { Signal } from '../../../catalog/patterns/names.ts';
import type { SignalMatch } from '../../../catalog/signals/signal.ts';
import { increment, sumBy } from '../../../common/counting.ts';
import { ALL_TIME, type Period, spanOf } from '../../../common/interval.ts';
import type { Bucket } from '../../../common/statistics/usual-rate.ts';
import { type FileReport, isProblem, type LogEvent } from '../../../logs/event.ts';
import { hasRest, LazyEvent, type RecordLabel, retain } from '../../../logs/lazy-event.ts';
import { ShapeTable, shapeOfRecord } from '../../../logs/templates/record-shape.ts';
import type { TemplateMiner } from '../../../logs/templates/template-miner.ts';
import type { OmittedRecords, OmittedSink } from '../../read/omitted-records.ts';
import { spread } from '../../summary/histogram.ts';
import type { LineKind } from '../../summary/line-kinds.ts';
import { addRequested, addRequestedShare } from '../../summary/requested-counts.ts';
import {
  countOmitted,
  countRecord,
  firstMsOf,
  mergeKinds,
  mergeSummaries,
  openSeries,
  type Series,
  type StoredRecord,
  type Summary,
  UNTIMED,
} from '../../summary/summary.ts';
import {
  newSampling,
  type Sampling,
  type SignalExcerpt,
  shouldSample,
  trackBursts,
} from '../stores/excerpt-log.ts';
import type { RecordSample } from '../stores/record-sample.ts';
import type { RecordTable, RowShape } from '../table/record-table.ts';
import { endsProcess, matchExcerpt, structuralExcerpt } from './excerpts.ts';
import type { ProgramRoles, RolesByStream } from './programs.ts';
import { type ProjectLines, type ProjectSearch, projectSearch } from './project-search.ts';
import type { ShapeInfo } from './record-template.ts';
import { inferPreviousEnd, RestartTracker } from './restarts.ts';
import type { ScanVocabulary, ShapeCatalog } from './shape-catalog.ts';
import {
  addResource,
  addSignals,
  mergeStreamScans,
  NEEDS_PREVIOUS,
  previousRecord,
  rememberRecord,
  type StreamScan,
  StreamTable,
  statsOf,
} from './stream-scan.ts';
import { type OmittedTemplate, StreamStats } from './stream-stats.ts';
import type { TemplateStats } from './template-stats.ts';

const STABLE_PID_RECORDS = 20;
const MAX_PID_SWITCHES = 2;
const MAX_SHAPES = 100_000;
/** A template gets a `Routine` only after this many records. For a rarer one it is not worth the memory. */
const MIN_ROUTINE_RECORDS = 20;
/** Omitted records with a signal get an excerpt this often, so that a spell of them stays one. */
const OMITTED_EXCERPT_MS = 10_000;
const MAX_OMITTED_EXCERPTS = 8;

/** The counters for the records of one shape and label, cached once such records need only be counted. */
interface Routine {
  readonly source: string;
  readonly stream: StreamScan;
  readonly series: Series;
  readonly stats: TemplateStats;
}

type ScannedShape = ShapeInfo & RowShape & { routines: Map<RecordLabel, Routine> | undefined };

/** Whether a record has another PID than the one before it, in a log where that can mean a restart. */
function mayBeNewProcess(stream: StreamScan, { pid }: LogEvent): boolean {
  if (pid === undefined || pid === stream.previousPid || stream.pidsAreThreads) return false;
  return stream.pidSwitches <= MAX_PID_SWITCHES || stream.pendingNewProcess !== undefined;
}

/**
 * One pass over log records. It fills the table, and collects the templates, signals, statistics and node names of each
 * stream. Scans that share their shapes merge in any order. An indexed record is parsed only if it is the first of its
 * layout or has a phrase.
 */
export class LogScan implements OmittedSink {
  readonly miner: TemplateMiner;
  readonly #streams: StreamTable;
  readonly streams: ReadonlyMap<string, StreamScan>;
  readonly summary: Summary = { series: new Map(), isFull: false };
  /** Files that are sorted newest first. Their records arrive from the last line to the first. */
  readonly reversedFiles = new Set<string>();
  /** The lines and records of each file, regardless of the requested time range. */
  readonly lengths = new Map<string, Pick<FileReport, 'lines' | 'events' | 'endsMidLine'>>();
  readonly projectLines: ProjectLines[] = [];
  readonly vocabulary: ScanVocabulary;
  /** Shared by all scans with the same shapes. */
  readonly table: RecordTable;
  readonly #catalog: ShapeCatalog;
  readonly #stride: number;
  #shapes = new ShapeTable<ScannedShape>();
  /** The current source. `#clockMs` is its latest timestamp. */
  #source = '';
  #clockMs: number | undefined;
  /** The stream of the previous record. */
  #last: StreamScan | undefined;
  /** The current record is from a period of which a reduced log has only some. */
  #isSample = false;
  readonly #samplings = new Map<number, Sampling>();
  readonly #restarts = new RestartTracker();
  readonly #roles: RolesByStream;
  readonly #bounds: Period;
  readonly #searchProject: ProjectSearch | undefined;

  /**
   * @param stride see `stridesFor`
   * @param roles the program roles that an earlier pass found.
   * @param bounds the requested time. Records outside it are its context.
   */
  constructor(catalog: ShapeCatalog, stride = 1, roles: RolesByStream = new Map(), bounds = ALL_TIME) {
    this.#bounds = bounds;
    this.#roles = roles;
    this.#catalog = catalog;
    this.vocabulary = catalog.vocabulary;
    this.miner = catalog.miner;
    this.table = catalog.table;
    const { project = [] } = catalog.vocabulary;
    this.#searchProject = project.length > 0 ? projectSearch(project, bounds, this.projectLines) : undefined;
    this.#stride = stride;
    this.#streams = new StreamTable(stride, catalog);
    this.streams = this.#streams.byKey;
  }

  /** Whether the limit on streams merged some nodes. */
  get hasTooManyStreams(): boolean {
    return this.#streams.isFull;
  }

  /** The first sample at or after a time, or else the last record. Without a time, the first record. */
  sampleFrom({ samples, last }: Series, fromMs = UNTIMED): RecordSample {
    return this.#catalog.records.sample(samples.records.find(({ atMs }) => atMs >= fromMs) ?? last);
  }

  /** The last sample at or before a time, or else the first record. */
  sampleBefore(series: Series, toMs: number): RecordSample {
    const record = [...series.samples.records, series.last].findLast(({ atMs }) => atMs <= toMs);
    return record ? this.#catalog.records.sample(record) : this.sampleFrom(series);
  }

  /** The line kind of a record of the table. */
  kindOf(event: LogEvent): LineKind | undefined {
    const shape = this.#shapeOf(event);
    const known = this.#shapes.get(shape)?.known ?? this.#catalog.describe(shape, retain(event));
    return this.#catalog.kinds.of(event, known);
  }

  #shapeOf(event: LogEvent): number {
    return event instanceof LazyEvent ? event.shape : shapeOfRecord(event, this.vocabulary.kept);
  }

  recordOf(record: StoredRecord): LogEvent {
    return this.#catalog.records.parse(record);
  }

  /** Adds the next record of a file. `source` is the file name without its rotation suffix. */
  add(file: string, source: string, event: LogEvent): void {
    if (source !== this.#source) {
      this.#source = source;
      this.#clockMs = undefined;
    }
    if (event.timeMs !== undefined) this.#clockMs = event.timeMs;
    if (event instanceof LazyEvent && this.#addRoutine(file, source, event)) return;
    const { program } = event;
    const writer = this.#streams.of(file, source, event.node);
    const roles = program === undefined ? undefined : this.#roles.get(writer.key);
    const stream = this.#streamOf(writer, roles, program);
    stream.records++;
    this.#searchProject?.(file, stream.key, event);
    if (event.resource !== undefined) addResource(stream, event.resource);
    addRequested(stream.requested, this.#bounds, event, this.#clockMs);
    const info = this.#infoFor(stream, event);
    const { template, signals, nameSearch } = info.known;
    info.sampling.records++;
    this.miner.count(template);
    const record = this.#catalog.records.store(file, event, stream.records, this.#clockMs);
    const series = this.#seriesOf(stream, event, info, record);
    if (series !== undefined) countRecord(series, record);
    const { names } = this.#catalog;
    if (names.wants(nameSearch, stream.nameSearch))
      names.read(nameSearch, stream.nameSearch, event, stream.hints);
    if (program !== undefined) stream.programs.add(program, event, signals);
    if (program !== undefined && stream.programs.isColocated(roles, program)) {
      stream.colocatedStats ??= new StreamStats(stream.key, file, this.#stride, this.table);
      stream.colocatedStats.switchFile(file);
      stream.colocatedStats.add(event, template.id, info);
      this.#addSignals(stream, event, info);
    } else this.#addServiceRecord(stream, event, info);
    if (event instanceof LazyEvent && series && this.#isRoutine(stream, event, info)) {
      const stats = stream.stats.templates.get(template.id);
      info.routines ??= new Map();
      if (stats !== undefined) info.routines.set(event.label, { source, stream, series, stats });
    }
  }

  /** Whether later records with this shape and label need only be counted. */
  #isRoutine(stream: StreamScan, event: LazyEvent, { known, sampling }: ShapeInfo): boolean {
    return (
      known.signals.length === 0 &&
      sampling.records > MIN_ROUTINE_RECORDS &&
      !(known.hasTraceField || hasRest(event) || isProblem(event.level) || endsProcess(event)) &&
      event.program === undefined &&
      !this.#restarts.watches(stream, known.template.id) &&
      !this.#catalog.names.wants(known.nameSearch, stream.nameSearch)
    );
  }

  /** Counts an indexed record from its time, shape and label if it has a `Routine`. Returns whether it did. */
  #addRoutine(file: string, source: string, event: LazyEvent): boolean {
    const info = this.#shapes.get(event.shape);
    const routine = info?.routines?.get(event.label);
    if (info === undefined || routine === undefined || routine.source !== source || this.#isSample)
      return false;
    const { stream, series, stats } = routine;
    if (stream.file !== file || mayBeNewProcess(stream, event)) return false;
    const { template } = info.known;
    this.#searchProject?.(file, stream.key, event);
    addRequested(stream.requested, this.#bounds, event, this.#clockMs);
    info.sampling.records++;
    this.miner.count(template);
    countRecord(series, this.#catalog.records.store(file, event, ++stream.records, this.#clockMs));
    stream.stats.addRoutine(event, stats, info);
    rememberRecord(stream, event, info);
    this.#last = stream;
    return true;
  }

  #streamOf(writer: StreamScan, roles: ProgramRoles | undefined, program: string | undefined): StreamScan {
    const extraServer = roles?.extraServers.get(program ?? '');
    return extraServer === undefined ? writer : this.#streams.substream(writer, extraServer.name);
  }

  /** Adds the records that a reduced log omits in one period to all counts and rates. */
  addOmitted(file: string, source: string, all: readonly OmittedRecords[]): void {
    const periods = new Map<StreamStats, { all: Bucket[]; templates: OmittedTemplate[] }>();
    for (const omitted of all) {
      const { like, startMs, endMs, count } = omitted;
      const writer = this.#streams.of(file, source, like.node);
      const roles = this.#roles.get(writer.key);
      const stream = this.#streamOf(writer, roles, like.program);
      const isColocated = like.program !== undefined && stream.programs.isColocated(roles, like.program);
      const stats = (isColocated && stream.colocatedStats) || stream.stats;
      const period = periods.get(stats) ?? { all: [], templates: [] };
      periods.set(stats, period);
      period.all.push(omitted);
      stream.records += count;
      addRequestedShare(stream.requested, this.#bounds, omitted, omitted.isMixed ? undefined : like.level);
      if (omitted.isMixed) continue;
      const info = this.#infoFor(stream, like);
      period.templates.push({ startMs, endMs, count, templateId: info.known.template.id, level: like.level });
      this.#countOmitted(stream, omitted, info);
    }
    for (const [stats, { all: own, templates }] of periods)
      stats.addOmitted({ ...spanOf(own), count: sumBy(own, ({ count }) => count) }, templates);
  }

  #countOmitted(stream: StreamScan, omitted: OmittedRecords, info: ShapeInfo): void {
    const { like, count } = omitted;
    info.sampling.records += count;
    this.miner.count(info.known.template, count);
    const record = this.#catalog.records.store(stream.file, like, stream.records, like.timeMs);
    const series = this.#seriesOf(stream, like, info, record);
    if (series !== undefined) countOmitted(series, omitted);
    for (const signal of info.known.signals) stream.signals.add(signal);
    for (const match of this.#matchesOf(like, info)) {
      const excerpt = matchExcerpt(match, stream, like, info, undefined, undefined);
      spread(omitted, OMITTED_EXCERPT_MS, MAX_OMITTED_EXCERPTS, (middleMs, weight) => {
        const timeMs = Math.round(middleMs);
        const place = { timeMs, placedMs: timeMs, previousEnd: undefined, pid: undefined };
        stream.excerpts.add({ ...excerpt, ...place, weight, isThinned: true });
      });
    }
  }

  expect(isAfterOmitted: boolean, isSample: boolean): void {
    this.#isSample = isSample;
    if (!isAfterOmitted) return;
    for (const stream of this.streams.values()) {
      for (const facts of statsOf(stream)) facts.interrupt();
      stream.previousLine = undefined;
      stream.previousMs = undefined;
    }
  }

  /** Like `add`, but collects only what `programRoles` needs. */
  addProgram(file: string, source: string, event: LogEvent): void {
    const { program } = event;
    if (program === undefined) return;
    const stream = this.#streams.of(file, source, event.node);
    stream.programs.add(program, event, this.#infoFor(stream, event).known.signals);
  }

  /** The roles of the programs in the streams that have several. With them, another scan keeps those apart. */
  programRoles(): RolesByStream {
    const roles = new Map<string, ProgramRoles>();
    for (const [key, { programs }] of this.streams) {
      const own = programs.roles();
      if (own) roles.set(key, own);
    }
    return roles;
  }

  #seriesOf(stream: StreamScan, event: LogEvent, info: ShapeInfo, record: StoredRecord): Series | undefined {
    const kind = this.#catalog.kinds.of(event, info.known);
    let series = kind && stream.series.get(kind);
    if (kind === undefined) this.summary.isFull = true;
    else if (series === undefined) {
      series = openSeries(this.summary, stream.key, kind, record, this.#bounds);
      stream.series.set(kind, series);
    }
    return series;
  }

  /** Adds a record of the stream's own service, as opposed to a co-located process. */
  #addServiceRecord(stream: StreamScan, event: LogEvent, info: ScannedShape): void {
    const { known } = info;
    // A sample favors rare records, so its share of failed requests is too high.
    stream.stats.add(event, known.template.id, this.#isSample ? { shape: info.shape } : info, this.#isSample);
    this.#watchForRestart(stream, event, info);
    if (hasRest(event) ? known.isCrashReport : endsProcess(event))
      stream.excerpts.add(this.#structuralExcerpt('crash-report', stream, event, info));
    if (mayBeNewProcess(stream, event)) this.#changeProcess(stream, event, info);
    this.#addSignals(stream, event, info);
    rememberRecord(stream, event, info);
    this.#last = stream;
  }

  #addSignals(stream: StreamScan, event: LogEvent, info: ShapeInfo): void {
    if (info.known.signals.length === 0) return;
    // The nodes of a file share a template's sampling, which could skip all records of one of them.
    const isFirst = addSignals(stream, info.known.signals);
    if (event.timeMs !== undefined) trackBursts(info.sampling, event.timeMs);
    if (isFirst || shouldSample(info.sampling)) this.#addExcerpts(stream, event, info);
    info.sampling.matched++;
  }

  /**
   * Takes over the results of a scan with the same shapes.
   * @param isCut whether its log was not read to the end
   */
  merge(other: LogScan, isCut = false): void {
    this.#streams.isFull ||= other.#streams.isFull;
    mergeSummaries(this.summary, other.summary);
    for (const lines of other.projectLines) this.projectLines.push(lines);
    for (const theirs of other.streams.values()) {
      theirs.stats.activity.isCut = isCut;
      this.#streams.put(mergeStreamScans(this.streams.get(theirs.key), theirs));
    }
  }

  /** Merges the line kinds. Call it once, after all records and merges. */
  finish(): void {
    const series = [...this.summary.series.values()].sort((a, b) => firstMsOf(a) - firstMsOf(b));
    const logged = series.map(({ kind }) => kind);
    mergeKinds(
      this.summary,
      this.#catalog.kinds.merge(logged, (id) => this.miner.resolve(id)),
    );
  }

  /** Takes its records out of the shared counts and excerpts, when another scan replaces it. Its rows stay unused. */
  discard(): void {
    for (const [id, { records }] of this.#samplings) this.miner.count({ id }, -records);
    for (const stream of this.streams.values()) stream.excerpts.replace([]);
  }

  #infoFor(stream: StreamScan, event: LogEvent): ScannedShape {
    const shape = this.#shapeOf(event);
    return this.#shapes.get(shape) ?? this.#learn(shape, stream, retain(event));
  }

  #learn(shape: number, stream: StreamScan, event: LogEvent): ScannedShape {
    const known = this.#catalog.describe(shape, event);
    const { template } = known;
    increment(stream.formats, event.format);
    let sampling = this.#samplings.get(template.id);
    if (!sampling) {
      sampling = newSampling(this.#stride);
      this.#samplings.set(template.id, sampling);
    }
    const info: ScannedShape = {
      known,
      sampling,
      shape,
      readRequest: known.readRequest,
      routines: undefined,
    };
    if (this.#shapes.size >= MAX_SHAPES) this.#shapes = new ShapeTable();
    this.#shapes.add(shape, info);
    return info;
  }

  /** Records the templates that open a log, and their recurrences. */
  #watchForRestart(stream: StreamScan, event: LogEvent, info: ShapeInfo): void {
    if (this.#restarts.addFirstLine(stream, event, info.known.template.id)) {
      stream.excerpts.add(this.#structuralExcerpt('first-lines', stream, event, info));
      return;
    }
    const first = this.#restarts.countRecurrence(stream, info.known.template.id);
    if (first === undefined) return;
    const previousEnd = first === 0 ? inferPreviousEnd(stream, event.timeMs) : undefined;
    if (first === 0) stream.lastRecurrenceMs = event.timeMs;
    stream.excerpts.add({
      ...this.#structuralExcerpt('first-lines-again', stream, event, info),
      previousEnd,
    });
  }

  /**
   * Handles a change of PID. The process is new if the previous one logged its exit, or if the previous one was
   * the only writer for a long time and does not write again.
   */
  #changeProcess(stream: StreamScan, event: LogEvent, info: ShapeInfo): void {
    const isKnownPid = event.pid !== undefined && this.#restarts.isKnownPid(stream, event.pid);
    if (stream.pendingNewProcess !== undefined) {
      const isBack = event.pid === stream.pendingNewProcess.previousPid;
      stream.pendingNewProcess = undefined;
      if (isBack) return;
    }
    if (stream.previousPid === undefined || isKnownPid) return;
    const wasSoleWriter = stream.samePidCount >= STABLE_PID_RECORDS;
    if (!wasSoleWriter && !stream.loggedExit) stream.pidSwitches++;
    if (stream.pidSwitches > MAX_PID_SWITCHES) return;
    // PostgreSQL has one process per session, and each reports the server's shutdown to its client.
    if (
      event.format.startsWith('postgres') &&
      (!stream.loggedExit || info.known.signals.includes('server-answer'))
    )
      return;
    if (stream.loggedExit) stream.excerpts.add(this.#structuralExcerpt('new-process', stream, event, info));
    else if (wasSoleWriter)
      stream.pendingNewProcess = this.#structuralExcerpt('new-process', stream, event, info);
    stream.loggedExit = false;
  }

  #structuralExcerpt(signal: Signal, stream: StreamScan, event: LogEvent, info: ShapeInfo): SignalExcerpt {
    const previous = previousRecord(stream, this.#last);
    return structuralExcerpt(signal, stream, event, info.known.template.id, this.#clockMs, previous);
  }

  #matchesOf(event: LogEvent, { known: { plain, capturing } }: ShapeInfo): readonly SignalMatch[] {
    if (capturing.length === 0) return plain;
    return [...plain, ...this.vocabulary.matcher.rematch(retain(event), capturing)];
  }

  #addExcerpts(stream: StreamScan, event: LogEvent, info: ShapeInfo): void {
    for (const match of this.#matchesOf(event, info)) {
      const previous = NEEDS_PREVIOUS.has(match.signal) ? previousRecord(stream, this.#last) : undefined;
      stream.excerpts.add(matchExcerpt(match, stream, event, info, this.#clockMs, previous));
    }
  }
}
