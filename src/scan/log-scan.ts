import { FactCollector } from '../facts/fact-collector.ts';
import { LONG_LOG_BYTES } from '../facts/fields/column-set.ts';
import type { FileReport, LogEvent } from '../logs/event.ts';
import type { FastPathParser } from '../logs/fast-path.ts';
import { createRequestReader } from '../logs/requests/request-reader.ts';
import { parseStackTrace } from '../logs/stack-trace.ts';
import { isOrchestratorFormat } from '../logs/states/status-report.ts';
import type { Rule } from '../signals/phrase-index.ts';
import type { SignalMatcher } from '../signals/signal-matcher.ts';
import { type KeptTokens, keepTokens, shapeOf } from '../templates/shape.ts';
import { TemplateMiner } from '../templates/template-miner.ts';
import type { SignalExcerpt } from './excerpt-log.ts';
import { newSampling, type Sampling, shouldSample, trackBursts } from './excerpt-log.ts';
import {
  CRASH_REPORT,
  endsProcess,
  FIRST_LINES,
  FIRST_LINES_AGAIN,
  matchExcerpt,
  NEW_PROCESS,
  signalsExit,
  structuralExcerpt,
} from './excerpts.ts';
import { FastPath } from './fast-path/fast-path.ts';
import { NameSearch, newShapeNames } from './name-search.ts';
import type { RolesByStream } from './programs.ts';
import { ShapeTable, shapeOfRecord } from './record-shape.ts';
import type { ShapeInfo } from './record-template.ts';
import { type TemplateOrigin, templateInput, templateOrigin } from './record-template.ts';
import { inferPreviousEnd, RestartTracker } from './restarts.ts';
import {
  countSignals,
  factCollectors,
  mergeStreamScans,
  NEEDS_PREVIOUS,
  previousRecord,
  rememberRecord,
  type StreamScan,
  StreamTable,
} from './stream-scan.ts';
import { countRecord, VariantTable } from './variants.ts';

const STABLE_PID_RECORDS = 20;
const MAX_PID_SWITCHES = 2;
const MAX_SHAPES = 100_000;
const MAX_VARIANTS_PER_SHAPE = 256;

/** The catalog's phrases, compiled once and shared by all scans. */
export interface ScanVocabulary {
  matcher: SignalMatcher;
  kept: KeptTokens;
}

export function prepareVocabulary(matcher: SignalMatcher): ScanVocabulary {
  return { matcher, kept: keepTokens(matcher.significantTokens) };
}

/**
 * One pass over log records. It mines templates, matches signals once per shape, and collects facts and node names
 * per stream. Memory is bounded for any log length, and scans of parts merge in any order.
 */
export class LogScan {
  readonly miner = new TemplateMiner();
  readonly #streams: StreamTable;
  readonly streams: ReadonlyMap<string, StreamScan>;
  readonly variants = new VariantTable();
  readonly origins = new Map<number, TemplateOrigin>();
  /** Files that are sorted newest first. Their records arrive from the last line to the first. */
  readonly reversedFiles = new Set<string>();
  /** The lines and records of each file, regardless of the requested time range. */
  readonly lengths = new Map<string, Pick<FileReport, 'lines' | 'events' | 'endsMidLine'>>();
  readonly vocabulary: ScanVocabulary;
  readonly #isLong: boolean;
  #shapes = new ShapeTable<ShapeInfo>();
  #fastPath: FastPath<ShapeInfo> | undefined;
  /** The current source. `#clockMs` is its latest timestamp. */
  #source = '';
  #clockMs: number | undefined;
  /** The stream of the previous record. */
  #last: StreamScan | undefined;
  #records = 0;
  readonly #samplings = new Map<number, Sampling>();
  readonly #names = new NameSearch();
  readonly #restarts = new RestartTracker();

  readonly #roles: RolesByStream;

  /**
   * @param bytes the input size, if known. The numbers of a long log are sampled.
   * @param roles the program roles that an earlier pass found.
   */
  constructor(vocabulary: ScanVocabulary, bytes = 0, roles: RolesByStream = new Map()) {
    this.#roles = roles;
    this.vocabulary = vocabulary;
    this.#isLong = bytes >= LONG_LOG_BYTES;
    this.#streams = new StreamTable(this.#isLong);
    this.streams = this.#streams.byKey;
  }

  /** Whether the limit on streams merged some nodes. */
  get hasTooManyStreams(): boolean {
    return this.#streams.isFull;
  }

  /** Adds the next record of a file. `source` is the file name without its rotation suffix. */
  add(file: string, source: string, event: LogEvent): void {
    if (source !== this.#source) {
      this.#source = source;
      this.#clockMs = undefined;
    }
    if (event.timeMs !== undefined) this.#clockMs = event.timeMs;
    const { program } = event;
    const writer = this.#streams.of(file, source, event.node);
    const roles = program === undefined ? undefined : this.#roles.get(writer.key);
    const extraServer = roles?.extraServers.get(program ?? '');
    const stream = extraServer === undefined ? writer : this.#streams.substream(writer, extraServer.name);
    if (stream.records++ === 0)
      stream.isStatusStream = event.node !== undefined && isOrchestratorFormat(event.format);
    this.#records++;
    const info = this.#infoFor(file, stream, event);
    this.#countVariant(stream, event, info);
    if (this.#names.wants(info.nameSearch, stream.nameSearch))
      this.#names.read(info.nameSearch, stream.nameSearch, event, stream.hints);
    if (program !== undefined) stream.programs.add(program, event, info.signals);
    if (program !== undefined && stream.programs.isColocated(roles, program)) {
      stream.colocatedFacts ??= new FactCollector(stream.key, file, this.#isLong);
      stream.colocatedFacts.switchFile(file);
      stream.colocatedFacts.add(withOwnFields(event), info.template.id);
      this.#addSignals(stream, event, info);
    } else this.#addServiceRecord(file, stream, event, info);
  }

  #countVariant(stream: StreamScan, event: LogEvent, info: ShapeInfo): void {
    const { variants, template, signals } = info;
    const key = info.hasTraceField
      ? `${event.level} ${shapeOf(parseStackTrace(event)?.cause ?? '')}`
      : event.level;
    let variant = variants.get(key);
    if (variant === undefined && !variants.has(key)) {
      variant = this.variants.of(event, template.id, template.text, signals);
      if (variants.size < MAX_VARIANTS_PER_SHAPE) variants.set(key, variant);
    }
    if (variant !== undefined) countRecord(variant, stream, event, this.#clockMs);
  }

  /** Adds a record of the stream's own service, as opposed to a co-located process. */
  #addServiceRecord(file: string, stream: StreamScan, event: LogEvent, info: ShapeInfo): void {
    stream.facts.add(withOwnFields(event), info.template.id);
    const request = info.readRequest?.(event);
    if (request !== undefined) stream.facts.requests.add(request, event, file);
    this.#watchForRestart(stream, event, info);
    if (endsProcess(event)) stream.excerpts.add(this.#structuralExcerpt(CRASH_REPORT, stream, event, info));
    if (event.pid !== undefined && event.pid !== stream.previousPid && !stream.pidsAreThreads)
      this.#changeProcess(stream, event, info);
    this.#addSignals(stream, event, info);
    rememberRecord(stream, event, info);
    this.#last = stream;
  }

  #addSignals(stream: StreamScan, event: LogEvent, info: ShapeInfo): void {
    if (info.signals.length === 0) return;
    countSignals(stream, event.timeMs, info.signals);
    if (event.timeMs !== undefined) trackBursts(info.sampling, event.timeMs);
    if (shouldSample(info.sampling)) this.#addExcerpts(stream, event, info);
    info.sampling.matched++;
  }

  /** Creates the fast path for one file. `file` and `source` must be those passed to `add`. */
  fastPathFor(file: string, source: string): FastPathParser {
    this.#fastPath = new FastPath(this.vocabulary.kept, (info, node) => {
      const stream = this.#streams.find(file, source, node);
      return stream?.facts.skipsNext(info.template.id) === true;
    });
    return this.#fastPath;
  }

  /** Merges another scan into this one. */
  merge(other: LogScan): void {
    const ids = this.miner.merge(other.miner);
    const idOf = (id: number): number => ids.get(id) ?? id;
    for (const [id, origin] of other.origins) this.#addOrigin(idOf(id), origin);
    this.variants.merge(other.variants, idOf);
    this.#streams.isFull ||= other.#streams.isFull;
    for (const file of other.reversedFiles) this.reversedFiles.add(file);
    for (const theirs of other.streams.values()) {
      for (const facts of factCollectors(theirs)) facts.remap(idOf);
      this.#streams.put(mergeStreamScans(this.streams.get(theirs.key), theirs, idOf));
    }
  }

  #infoFor(file: string, stream: StreamScan, event: LogEvent): ShapeInfo {
    const fastPath = this.#fastPath;
    let info = fastPath?.infoFor(event);
    if (info !== undefined) {
      this.miner.count(info.template);
      return info;
    }
    const shape = fastPath?.shapeOf(event) ?? shapeOfRecord(event, this.vocabulary.kept);
    info = this.#shapes.get(shape);
    if (info === undefined) info = this.#learn(shape, file, stream, event);
    else this.miner.count(info.template);
    fastPath?.learn(event, info);
    return info;
  }

  #learn(shape: number, file: string, stream: StreamScan, event: LogEvent): ShapeInfo {
    const template = this.miner.add(templateInput(event));
    const { matcher } = this.vocabulary;
    const found: Rule[] = [];
    const matches = matcher.match(event, found);
    const signals = matches.map((match) => match.signal);
    const capturing = uniqueRules(
      found,
      (signal) => matcher.capturing.has(signal) && signals.includes(signal),
    );
    const plain = matches.filter((match) => !matcher.capturing.has(match.signal));
    stream.formats.set(event.format, (stream.formats.get(event.format) ?? 0) + 1);
    let sampling = this.#samplings.get(template.id);
    if (!sampling) {
      sampling = newSampling(this.#records, this.#isLong);
      this.#samplings.set(template.id, sampling);
    }
    const ends = signalsExit(signals);
    const readRequest = createRequestReader(event);
    const info: ShapeInfo = {
      template,
      signals,
      capturing,
      plain,
      nameSearch: newShapeNames(),
      ends,
      sampling,
      readRequest,
      variants: new Map(),
      hasTraceField: event.rest === undefined && parseStackTrace(event) !== undefined,
    };
    if (this.#shapes.size >= MAX_SHAPES) this.#shapes = new ShapeTable();
    this.#shapes.add(shape, info);
    this.#addOrigin(template.id, templateOrigin(file, event));
    return info;
  }

  #addOrigin(id: number, origin: TemplateOrigin): void {
    const known = this.origins.get(id);
    if (!known || (origin.timeMs ?? Number.POSITIVE_INFINITY) < (known.timeMs ?? Number.POSITIVE_INFINITY))
      this.origins.set(id, origin);
  }

  /** Records the templates that open a log, and their recurrences. */
  #watchForRestart(stream: StreamScan, event: LogEvent, info: ShapeInfo): void {
    if (this.#restarts.addFirstLine(stream, event, info.template.id)) {
      stream.excerpts.add(this.#structuralExcerpt(FIRST_LINES, stream, event, info));
      return;
    }
    const first = this.#restarts.countRecurrence(stream, info.template.id);
    if (first === undefined) return;
    const previousEnd = first === 0 ? inferPreviousEnd(stream, event.timeMs) : undefined;
    if (first === 0) stream.lastRecurrenceMs = event.timeMs;
    stream.excerpts.add({ ...this.#structuralExcerpt(FIRST_LINES_AGAIN, stream, event, info), previousEnd });
  }

  /**
   * Handles a change of PID. The process is new if the previous one logged its exit, or if the previous one was
   * the only writer for a long time and does not write again.
   */
  #changeProcess(stream: StreamScan, event: LogEvent, info: ShapeInfo): void {
    if (stream.pidSwitches > MAX_PID_SWITCHES && stream.pendingNewProcess === undefined) return;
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
    if (event.format.startsWith('postgres') && (!stream.loggedExit || info.signals.includes('server-answer')))
      return;
    if (stream.loggedExit) stream.excerpts.add(this.#structuralExcerpt(NEW_PROCESS, stream, event, info));
    else if (wasSoleWriter)
      stream.pendingNewProcess = this.#structuralExcerpt(NEW_PROCESS, stream, event, info);
    stream.loggedExit = false;
  }

  #structuralExcerpt(signal: string, stream: StreamScan, event: LogEvent, info: ShapeInfo): SignalExcerpt {
    const previous = previousRecord(stream, this.#last);
    return structuralExcerpt(signal, stream, event, info.template.id, this.#clockMs, previous);
  }

  #addExcerpts(stream: StreamScan, event: LogEvent, info: ShapeInfo): void {
    const { plain, capturing } = info;
    const matches =
      capturing.length === 0 ? plain : [...plain, ...this.vocabulary.matcher.rematch(event, capturing)];
    for (const match of matches) {
      const previous = NEEDS_PREVIOUS.has(match.signal) ? previousRecord(stream, this.#last) : undefined;
      stream.excerpts.add(matchExcerpt(match, stream, event, info, this.#clockMs, previous));
    }
  }
}

function withOwnFields(event: LogEvent): LogEvent {
  return event.own?.lacksFields ? { ...event, fields: undefined } : event;
}

function uniqueRules(found: readonly Rule[], wanted: (signal: string) => boolean): readonly Rule[] {
  return found.length === 0 ? found : [...new Set(found.filter(({ signal }) => wanted(signal)))];
}
