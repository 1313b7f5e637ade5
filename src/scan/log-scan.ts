import { FactCollector } from '../facts/fact-collector.ts';
import { LONG_LOG_BYTES } from '../facts/thinning.ts';
import type { FileReport, LogEvent } from '../logs/event.ts';
import type { LineGlimpser } from '../logs/line-glimpser.ts';
import { requestReaderOf } from '../logs/requests/request-reader.ts';
import { stackTraceOf } from '../logs/stack-trace.ts';
import { isSaidOfNode } from '../logs/states/status-report.ts';
import type { Rule } from '../signals/phrase-index.ts';
import type { SignalMatcher } from '../signals/signal-matcher.ts';
import { type KeptTokens, keepTokens, shapeOf } from '../templates/shape.ts';
import { TemplateMiner } from '../templates/template-miner.ts';
import { Beginnings } from './beginnings.ts';
import { Glimpses } from './glimpses/glimpses.ts';
import { KindTable } from './kind-table.ts';
import { kindText } from './kind-text.ts';
import type { LineKind } from './line-kind.ts';
import type { Companies } from './programs.ts';
import { readNames } from './read-names.ts';
import { shapeOfRecord } from './record-shape.ts';
import type { SignalSighting } from './sighting-log.ts';
import {
  AFTER_SILENCE,
  allFactsOf,
  countSignals,
  mergeSpeakerScans,
  previousOf,
  rememberRecord,
  type SpeakerScan,
} from './speaker-scan.ts';
import { SpeakerTable } from './speaker-table.ts';
import { isNextSighted, newTally, noteTime, type Tally } from './tally.ts';
import { type TemplateOrigin, templateOrigin } from './template-origin.ts';
import {
  CRASH_REPORT,
  endsProcess,
  FIRST_LINES,
  FIRST_LINES_AGAIN,
  NEW_PROCESS,
  tellEnd,
  unwordedSighting,
} from './unworded-sighting.ts';
import { countRecord, VariantTable } from './variants.ts';
import { wordedSighting } from './worded-sighting.ts';
import { wordsBefore } from './words-before.ts';

/** So many lines of a kind are read for names at each speaker, or fewer: one that names nothing new counts as several. */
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
 * One pass over records: mines templates, finds signals once per kind of line, collects facts and names per speaker.
 * Memory is bounded however long the log; scans of parts merge in any order.
 */
export class LogScan {
  readonly miner = new TemplateMiner();
  readonly #speakers: SpeakerTable;
  readonly speakers: ReadonlyMap<string, SpeakerScan>;
  readonly variants = new VariantTable();
  readonly origins = new Map<number, TemplateOrigin>();
  /** Names of the files that stand newest first: their records come from the last line to the first. */
  readonly turnedFiles = new Set<string>();
  /** How many lines and records each file holds, whatever time was asked for. */
  readonly lengths = new Map<string, Pick<FileReport, 'lines' | 'events' | 'endsMidLine'>>();
  readonly vocabulary: ScanVocabulary;
  readonly #isLong: boolean;
  #kinds = new KindTable<LineKind>();
  #glimpses: Glimpses<LineKind> | undefined;
  /** The source read at present, and the latest time that a record of it bore. */
  #source = '';
  #clockMs: number | undefined;
  /** Who wrote the record before. */
  #last: SpeakerScan | undefined;
  #records = 0;
  readonly #tallies = new Map<number, Tally>();
  readonly #beginnings = new Beginnings();

  readonly #companies: Companies;

  /**
   * `bytes`: how much there is to read, where it is known; of a long log a sample of the numbers is enough. `companies`: as
   * an earlier pass has found them.
   */
  constructor(vocabulary: ScanVocabulary, bytes = 0, companies: Companies = new Map()) {
    this.#companies = companies;
    this.vocabulary = vocabulary;
    this.#isLong = bytes >= LONG_LOG_BYTES;
    this.#speakers = new SpeakerTable(this.#isLong);
    this.speakers = this.#speakers.byKey;
  }

  /** Takes in the next record of a file. `source`: the file's name without rotation suffix. */
  add(file: string, source: string, event: LogEvent): void {
    if (source !== this.#source) {
      this.#source = source;
      this.#clockMs = undefined;
    }
    if (event.timeMs !== undefined) this.#clockMs = event.timeMs;
    const { program } = event;
    const writer = this.#speakers.of(file, source, event.node);
    const company = program === undefined ? undefined : this.#companies.get(writer.key);
    const further = company?.further.get(program ?? '');
    const speaker = further === undefined ? writer : this.#speakers.carve(writer, further.name);
    if (speaker.records++ === 0) speaker.isSpokenFor = event.node !== undefined && isSaidOfNode(event.format);
    this.#records++;
    const kind = this.#kindOf(file, speaker, event);
    this.#countVariant(speaker, event, kind);
    const hintsLeft = hintsLeftOf(kind, speaker);
    if (hintsLeft > 0) {
      const tellsNew = readNames(speaker.hints, event);
      kind.hintsLeft.set(speaker, hintsLeft - (tellsNew ? 1 : NOTHING_NEW));
      speaker.hintsLeft--;
    }
    if (program !== undefined) speaker.programs.add(program, event, kind.signals);
    if (program !== undefined && speaker.programs.standsByIn(company, program)) {
      speaker.bystanding ??= new FactCollector(speaker.key, file, this.#isLong);
      speaker.bystanding.turnTo(file);
      speaker.bystanding.add(withOwnFields(event), kind.template.id);
      this.#state(speaker, event, kind);
    } else this.#follow(file, speaker, event, kind);
  }

  #countVariant(speaker: SpeakerScan, event: LogEvent, kind: LineKind): void {
    const { variants, template, signals } = kind;
    const key = kind.hasTraceField
      ? `${event.level} ${shapeOf(stackTraceOf(event)?.cause ?? '')}`
      : event.level;
    let variant = variants.get(key);
    if (variant === undefined && !variants.has(key)) {
      variant = this.variants.of(event, template.id, template.text, signals);
      if (variants.size < MAX_VARIANTS_OF_KIND) variants.set(key, variant);
    }
    if (variant !== undefined) countRecord(variant, speaker, event, this.#clockMs);
  }

  /** Takes in a record as one of the speaker's life. */
  #follow(file: string, speaker: SpeakerScan, event: LogEvent, kind: LineKind): void {
    speaker.facts.add(withOwnFields(event), kind.template.id);
    const request = kind.readRequest?.(event);
    if (request !== undefined) speaker.facts.requests.add(request, event, file);
    this.#watchForRestart(speaker, event, kind);
    if (endsProcess(event)) speaker.sightings.add(this.#unworded(CRASH_REPORT, speaker, event, kind));
    if (event.pid !== undefined && event.pid !== speaker.previousPid && !speaker.numbersThreads)
      this.#changeProcess(speaker, event, kind);
    this.#state(speaker, event, kind);
    rememberRecord(speaker, event, kind);
    this.#last = speaker;
  }

  /** Takes in the signals of a record. */
  #state(speaker: SpeakerScan, event: LogEvent, kind: LineKind): void {
    if (kind.signals.length === 0) return;
    countSignals(speaker, event.timeMs, kind.signals);
    if (event.timeMs !== undefined) noteTime(kind.tally, event.timeMs);
    if (isNextSighted(kind.tally)) this.#sight(speaker, event, kind);
    kind.tally.sighted++;
  }

  /** What spares reading wholly what `add` would pass over. `file`, `source`: as `add` will be given them. */
  glimpserOf(file: string, source: string): LineGlimpser {
    this.#glimpses = new Glimpses(this.vocabulary.kept, (kind, node) => {
      const speaker = this.#speakers.find(file, source, node);
      return speaker?.facts.passesOverNext(kind.template.id) === true;
    });
    return this.#glimpses;
  }

  /** Takes in what another scan kept. */
  merge(other: LogScan): void {
    const ids = this.miner.merge(other.miner);
    const idOf = (id: number): number => ids.get(id) ?? id;
    for (const [id, origin] of other.origins) this.#addOrigin(idOf(id), origin);
    this.variants.merge(other.variants, idOf);
    for (const file of other.turnedFiles) this.turnedFiles.add(file);
    for (const theirs of other.speakers.values()) {
      for (const facts of allFactsOf(theirs)) facts.remap(idOf);
      this.#speakers.put(mergeSpeakerScans(this.speakers.get(theirs.key), theirs, idOf));
    }
  }

  #kindOf(file: string, speaker: SpeakerScan, event: LogEvent): LineKind {
    const glimpses = this.#glimpses;
    let kind = glimpses?.kindOf(event);
    if (kind !== undefined) {
      this.miner.count(kind.template);
      return kind;
    }
    const shape = glimpses?.shapeOf(event) ?? shapeOfRecord(event, this.vocabulary.kept);
    kind = this.#kinds.get(shape);
    if (kind === undefined) kind = this.#learn(shape, file, speaker, event);
    else this.miner.count(kind.template);
    glimpses?.learn(event, kind);
    return kind;
  }

  #learn(shape: number, file: string, speaker: SpeakerScan, event: LogEvent): LineKind {
    const template = this.miner.add(kindText(event));
    const { matcher } = this.vocabulary;
    const found: Rule[] = [];
    const matches = matcher.match(event, found);
    const signals = matches.map((match) => match.signal);
    const capturing = rulesOf(found, (signal) => matcher.capturing.has(signal) && signals.includes(signal));
    const plain = matches.filter((match) => !matcher.capturing.has(match.signal));
    speaker.formats.set(event.format, (speaker.formats.get(event.format) ?? 0) + 1);
    let tally = this.#tallies.get(template.id);
    if (!tally) {
      tally = newTally(this.#records, this.#isLong);
      this.#tallies.set(template.id, tally);
    }
    const ends = tellEnd(signals);
    const readRequest = requestReaderOf(event);
    const kind: LineKind = {
      template,
      signals,
      capturing,
      plain,
      hintsLeft: new Map(),
      ends,
      tally,
      readRequest,
      variants: new Map(),
      hasTraceField: event.rest === undefined && stackTraceOf(event) !== undefined,
    };
    if (this.#kinds.size >= MAX_KINDS) this.#kinds = new KindTable();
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
  #watchForRestart(speaker: SpeakerScan, event: LogEvent, kind: LineKind): void {
    if (this.#beginnings.takeFirst(speaker, event, kind.template.id)) {
      speaker.sightings.add(this.#unworded(FIRST_LINES, speaker, event, kind));
      return;
    }
    const first = this.#beginnings.takeReturn(speaker, kind.template.id);
    if (first === undefined) return;
    const before = first === 0 ? wordsBefore(speaker, event.timeMs) : undefined;
    if (first === 0) speaker.begunAnewMs = event.timeMs;
    speaker.sightings.add({ ...this.#unworded(FIRST_LINES_AGAIN, speaker, event, kind), before });
  }

  /** Another process writes on: a new one, where the one before said that it ends, or had written alone for long and does not come back. */
  #changeProcess(speaker: SpeakerScan, event: LogEvent, kind: LineKind): void {
    if (speaker.pidTurns > MAX_PID_TURNS && speaker.perhapsNew === undefined) return;
    const hasWritten = event.pid !== undefined && this.#beginnings.hasWritten(speaker, event.pid);
    if (speaker.perhapsNew !== undefined) {
      const isBack = event.pid === speaker.perhapsNew.previousPid;
      speaker.perhapsNew = undefined;
      if (isBack) return;
    }
    if (speaker.previousPid === undefined || hasWritten) return;
    const alone = speaker.samePid >= STABLE_PID;
    if (!alone && !speaker.saidEnd) speaker.pidTurns++;
    if (speaker.pidTurns > MAX_PID_TURNS) return;
    // PostgreSQL has a process for each session, and each tells its client of the server's end.
    if (event.format.startsWith('postgres') && (!speaker.saidEnd || kind.signals.includes('server-answer')))
      return;
    if (speaker.saidEnd) speaker.sightings.add(this.#unworded(NEW_PROCESS, speaker, event, kind));
    else if (alone) speaker.perhapsNew = this.#unworded(NEW_PROCESS, speaker, event, kind);
    speaker.saidEnd = false;
  }

  #unworded(signal: string, speaker: SpeakerScan, event: LogEvent, kind: LineKind): SignalSighting {
    const previous = previousOf(speaker, this.#last);
    return unwordedSighting(signal, speaker, event, kind.template.id, this.#clockMs, previous);
  }

  #sight(speaker: SpeakerScan, event: LogEvent, kind: LineKind): void {
    const { plain, capturing } = kind;
    const matches =
      capturing.length === 0 ? plain : [...plain, ...this.vocabulary.matcher.rematch(event, capturing)];
    for (const match of matches) {
      const previous = AFTER_SILENCE.has(match.signal) ? previousOf(speaker, this.#last) : undefined;
      speaker.sightings.add(wordedSighting(match, speaker, event, kind, this.#clockMs, previous));
    }
  }
}

function withOwnFields(event: LogEvent): LogEvent {
  return event.own?.lacksFields ? { ...event, fields: undefined } : event;
}

/** How many more lines of a kind by a speaker are read for names. */
function hintsLeftOf(kind: LineKind, speaker: SpeakerScan): number {
  return speaker.hintsLeft > 0 ? (kind.hintsLeft.get(speaker) ?? HINT_LINES) : 0;
}

/** The phrases of some signals, each once. */
function rulesOf(found: readonly Rule[], wanted: (signal: string) => boolean): readonly Rule[] {
  return found.length === 0 ? found : [...new Set(found.filter(({ signal }) => wanted(signal)))];
}
