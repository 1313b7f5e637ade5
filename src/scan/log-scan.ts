import { FactCollector } from '../facts/fact-collector.ts';
import { LONG_LOG_BYTES } from '../facts/thinning.ts';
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
import { isNextSighted, newTally, noteTime, type Tally } from './excerpt-log.ts';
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
import { Glimpses } from './fast-path/fast-path.ts';
import type { RolesByStream } from './programs.ts';
import { ShapeTable, shapeOfRecord } from './record-shape.ts';
import type { ShapeInfo } from './record-template.ts';
import { type TemplateOrigin, templateInput, templateOrigin } from './record-template.ts';
import { Beginnings, inferPreviousEnd } from './restarts.ts';
import {
  AFTER_SILENCE,
  countSignals,
  factCollectors,
  mergeStreamScans,
  previousOf,
  readNames,
  rememberRecord,
  type StreamScan,
  StreamTable,
} from './stream-scan.ts';
import { countRecord, VariantTable } from './variants.ts';

/** So many lines of a kind are read for names at each stream, or fewer: one that names nothing new counts as several. */
const HINT_LINES = 20;
const NOTHING_NEW = 7;
const STABLE_PID = 20;
const MAX_PID_TURNS = 2;
const MAX_KINDS = 100_000;
const MAX_VARIANTS_OF_KIND = 256;

/** The words of a vocabulary made ready for a pass; made once, shared by all scans. */
export interface ScanVocabulary {
  matcher: SignalMatcher;
  kept: KeptTokens;
}

export function prepareVocabulary(matcher: SignalMatcher): ScanVocabulary {
  return { matcher, kept: keepTokens(matcher.significantTokens) };
}

/**
 * One pass over records: mines templates, finds signals once per kind of line, collects facts and names per stream.
 * Memory is bounded however long the log; scans of parts merge in any order.
 */
export class LogScan {
  readonly miner = new TemplateMiner();
  readonly #streams: StreamTable;
  readonly streams: ReadonlyMap<string, StreamScan>;
  readonly variants = new VariantTable();
  readonly origins = new Map<number, TemplateOrigin>();
  /** Names of the files that stand newest first: their records come from the last line to the first. */
  readonly reversedFiles = new Set<string>();
  /** How many lines and records each file holds, whatever time was asked for. */
  readonly lengths = new Map<string, Pick<FileReport, 'lines' | 'events' | 'endsMidLine'>>();
  readonly vocabulary: ScanVocabulary;
  readonly #isLong: boolean;
  #kinds = new ShapeTable<ShapeInfo>();
  #glimpses: Glimpses<ShapeInfo> | undefined;
  /** The source read at present, and the latest time that a record of it bore. */
  #source = '';
  #clockMs: number | undefined;
  /** Who wrote the record before. */
  #last: StreamScan | undefined;
  #records = 0;
  readonly #tallies = new Map<number, Tally>();
  readonly #beginnings = new Beginnings();

  readonly #companies: RolesByStream;

  /**
   * `bytes`: how much there is to read, where it is known; of a long log a sample of the numbers is enough. `companies`: as
   * an earlier pass has found them.
   */
  constructor(vocabulary: ScanVocabulary, bytes = 0, companies: RolesByStream = new Map()) {
    this.#companies = companies;
    this.vocabulary = vocabulary;
    this.#isLong = bytes >= LONG_LOG_BYTES;
    this.#streams = new StreamTable(this.#isLong);
    this.streams = this.#streams.byKey;
  }

  /** Takes in the next record of a file. `source`: the file's name without rotation suffix. */
  add(file: string, source: string, event: LogEvent): void {
    if (source !== this.#source) {
      this.#source = source;
      this.#clockMs = undefined;
    }
    if (event.timeMs !== undefined) this.#clockMs = event.timeMs;
    const { program } = event;
    const writer = this.#streams.of(file, source, event.node);
    const company = program === undefined ? undefined : this.#companies.get(writer.key);
    const further = company?.extraServers.get(program ?? '');
    const stream = further === undefined ? writer : this.#streams.carve(writer, further.name);
    if (stream.records++ === 0)
      stream.isStatusStream = event.node !== undefined && isOrchestratorFormat(event.format);
    this.#records++;
    const kind = this.#kindOf(file, stream, event);
    this.#countVariant(stream, event, kind);
    const hintsLeft = hintsLeftOf(kind, stream);
    if (hintsLeft > 0) {
      const tellsNew = readNames(stream.hints, event);
      kind.hintsLeft.set(stream, hintsLeft - (tellsNew ? 1 : NOTHING_NEW));
      stream.hintsLeft--;
    }
    if (program !== undefined) stream.programs.add(program, event, kind.signals);
    if (program !== undefined && stream.programs.isColocated(company, program)) {
      stream.colocatedFacts ??= new FactCollector(stream.key, file, this.#isLong);
      stream.colocatedFacts.turnTo(file);
      stream.colocatedFacts.add(withOwnFields(event), kind.template.id);
      this.#state(stream, event, kind);
    } else this.#follow(file, stream, event, kind);
  }

  #countVariant(stream: StreamScan, event: LogEvent, kind: ShapeInfo): void {
    const { variants, template, signals } = kind;
    const key = kind.hasTraceField
      ? `${event.level} ${shapeOf(parseStackTrace(event)?.cause ?? '')}`
      : event.level;
    let variant = variants.get(key);
    if (variant === undefined && !variants.has(key)) {
      variant = this.variants.of(event, template.id, template.text, signals);
      if (variants.size < MAX_VARIANTS_OF_KIND) variants.set(key, variant);
    }
    if (variant !== undefined) countRecord(variant, stream, event, this.#clockMs);
  }

  /** Takes in a record as one of the stream's life. */
  #follow(file: string, stream: StreamScan, event: LogEvent, kind: ShapeInfo): void {
    stream.facts.add(withOwnFields(event), kind.template.id);
    const request = kind.readRequest?.(event);
    if (request !== undefined) stream.facts.requests.add(request, event, file);
    this.#watchForRestart(stream, event, kind);
    if (endsProcess(event)) stream.excerpts.add(this.#unworded(CRASH_REPORT, stream, event, kind));
    if (event.pid !== undefined && event.pid !== stream.previousPid && !stream.numbersThreads)
      this.#changeProcess(stream, event, kind);
    this.#state(stream, event, kind);
    rememberRecord(stream, event, kind);
    this.#last = stream;
  }

  /** Takes in the signals of a record. */
  #state(stream: StreamScan, event: LogEvent, kind: ShapeInfo): void {
    if (kind.signals.length === 0) return;
    countSignals(stream, event.timeMs, kind.signals);
    if (event.timeMs !== undefined) noteTime(kind.tally, event.timeMs);
    if (isNextSighted(kind.tally)) this.#sight(stream, event, kind);
    kind.tally.sighted++;
  }

  /** What spares reading wholly what `add` would pass over. `file`, `source`: as `add` will be given them. */
  fastPathFor(file: string, source: string): FastPathParser {
    this.#glimpses = new Glimpses(this.vocabulary.kept, (kind, node) => {
      const stream = this.#streams.find(file, source, node);
      return stream?.facts.passesOverNext(kind.template.id) === true;
    });
    return this.#glimpses;
  }

  /** Takes in what another scan kept. */
  merge(other: LogScan): void {
    const ids = this.miner.merge(other.miner);
    const idOf = (id: number): number => ids.get(id) ?? id;
    for (const [id, origin] of other.origins) this.#addOrigin(idOf(id), origin);
    this.variants.merge(other.variants, idOf);
    for (const file of other.reversedFiles) this.reversedFiles.add(file);
    for (const theirs of other.streams.values()) {
      for (const facts of factCollectors(theirs)) facts.remap(idOf);
      this.#streams.put(mergeStreamScans(this.streams.get(theirs.key), theirs, idOf));
    }
  }

  #kindOf(file: string, stream: StreamScan, event: LogEvent): ShapeInfo {
    const glimpses = this.#glimpses;
    let kind = glimpses?.kindOf(event);
    if (kind !== undefined) {
      this.miner.count(kind.template);
      return kind;
    }
    const shape = glimpses?.shapeOf(event) ?? shapeOfRecord(event, this.vocabulary.kept);
    kind = this.#kinds.get(shape);
    if (kind === undefined) kind = this.#learn(shape, file, stream, event);
    else this.miner.count(kind.template);
    glimpses?.learn(event, kind);
    return kind;
  }

  #learn(shape: number, file: string, stream: StreamScan, event: LogEvent): ShapeInfo {
    const template = this.miner.add(templateInput(event));
    const { matcher } = this.vocabulary;
    const found: Rule[] = [];
    const matches = matcher.match(event, found);
    const signals = matches.map((match) => match.signal);
    const capturing = rulesOf(found, (signal) => matcher.capturing.has(signal) && signals.includes(signal));
    const plain = matches.filter((match) => !matcher.capturing.has(match.signal));
    stream.formats.set(event.format, (stream.formats.get(event.format) ?? 0) + 1);
    let tally = this.#tallies.get(template.id);
    if (!tally) {
      tally = newTally(this.#records, this.#isLong);
      this.#tallies.set(template.id, tally);
    }
    const ends = signalsExit(signals);
    const readRequest = createRequestReader(event);
    const kind: ShapeInfo = {
      template,
      signals,
      capturing,
      plain,
      hintsLeft: new Map(),
      ends,
      tally,
      readRequest,
      variants: new Map(),
      hasTraceField: event.rest === undefined && parseStackTrace(event) !== undefined,
    };
    if (this.#kinds.size >= MAX_KINDS) this.#kinds = new ShapeTable();
    this.#kinds.add(shape, kind);
    this.#addOrigin(template.id, templateOrigin(file, event));
    return kind;
  }

  #addOrigin(id: number, origin: TemplateOrigin): void {
    const known = this.origins.get(id);
    if (!known || (origin.timeMs ?? Number.POSITIVE_INFINITY) < (known.timeMs ?? Number.POSITIVE_INFINITY))
      this.origins.set(id, origin);
  }

  /** Notes the kinds of a log's first records, and where they come again. */
  #watchForRestart(stream: StreamScan, event: LogEvent, kind: ShapeInfo): void {
    if (this.#beginnings.takeFirst(stream, event, kind.template.id)) {
      stream.excerpts.add(this.#unworded(FIRST_LINES, stream, event, kind));
      return;
    }
    const first = this.#beginnings.takeReturn(stream, kind.template.id);
    if (first === undefined) return;
    const before = first === 0 ? inferPreviousEnd(stream, event.timeMs) : undefined;
    if (first === 0) stream.begunAnewMs = event.timeMs;
    stream.excerpts.add({ ...this.#unworded(FIRST_LINES_AGAIN, stream, event, kind), previousEnd: before });
  }

  /** Another process writes on: a new one, where the one before said that it ends, or had written alone for long and does not come back. */
  #changeProcess(stream: StreamScan, event: LogEvent, kind: ShapeInfo): void {
    if (stream.pidTurns > MAX_PID_TURNS && stream.perhapsNew === undefined) return;
    const hasWritten = event.pid !== undefined && this.#beginnings.hasWritten(stream, event.pid);
    if (stream.perhapsNew !== undefined) {
      const isBack = event.pid === stream.perhapsNew.previousPid;
      stream.perhapsNew = undefined;
      if (isBack) return;
    }
    if (stream.previousPid === undefined || hasWritten) return;
    const alone = stream.samePid >= STABLE_PID;
    if (!alone && !stream.saidEnd) stream.pidTurns++;
    if (stream.pidTurns > MAX_PID_TURNS) return;
    // PostgreSQL has a process for each session, and each tells its client of the server's end.
    if (event.format.startsWith('postgres') && (!stream.saidEnd || kind.signals.includes('server-answer')))
      return;
    if (stream.saidEnd) stream.excerpts.add(this.#unworded(NEW_PROCESS, stream, event, kind));
    else if (alone) stream.perhapsNew = this.#unworded(NEW_PROCESS, stream, event, kind);
    stream.saidEnd = false;
  }

  #unworded(signal: string, stream: StreamScan, event: LogEvent, kind: ShapeInfo): SignalExcerpt {
    const previous = previousOf(stream, this.#last);
    return structuralExcerpt(signal, stream, event, kind.template.id, this.#clockMs, previous);
  }

  #sight(stream: StreamScan, event: LogEvent, kind: ShapeInfo): void {
    const { plain, capturing } = kind;
    const matches =
      capturing.length === 0 ? plain : [...plain, ...this.vocabulary.matcher.rematch(event, capturing)];
    for (const match of matches) {
      const previous = AFTER_SILENCE.has(match.signal) ? previousOf(stream, this.#last) : undefined;
      stream.excerpts.add(matchExcerpt(match, stream, event, kind, this.#clockMs, previous));
    }
  }
}

function withOwnFields(event: LogEvent): LogEvent {
  return event.own?.lacksFields ? { ...event, fields: undefined } : event;
}

/** How many more lines of a kind by a stream are read for names. */
function hintsLeftOf(kind: ShapeInfo, stream: StreamScan): number {
  return stream.hintsLeft > 0 ? (kind.hintsLeft.get(stream) ?? HINT_LINES) : 0;
}

/** The phrases of some signals, each once. */
function rulesOf(found: readonly Rule[], wanted: (signal: string) => boolean): readonly Rule[] {
  return found.length === 0 ? found : [...new Set(found.filter(({ signal }) => wanted(signal)))];
}
