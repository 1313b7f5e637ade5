import { loadCatalog } from '../../../catalog/patterns/load-catalog.ts';
import type { ProjectPattern } from '../../../catalog/project/project-pattern.ts';
import type { Rule } from '../../../catalog/signals/phrase-index.ts';
import { SignalMatcher } from '../../../catalog/signals/signal-matcher.ts';
import { distinct } from '../../../common/collections.ts';
import { isProblem, type LogEvent } from '../../../logs/event.ts';
import { createRequestReader } from '../../../logs/requests/request-reader.ts';
import { parseStackTrace } from '../../../logs/stack-trace.ts';
import { mix, ShapeTable } from '../../../logs/templates/record-shape.ts';
import { type KeptTokens, keepTokens } from '../../../logs/templates/shape.ts';
import { TemplateMiner } from '../../../logs/templates/template-miner.ts';
import { LineKinds } from '../../summary/line-kinds.ts';
import { ExcerptBudget } from '../stores/excerpt-log.ts';
import { RecordStore } from '../stores/record-sample.ts';
import { RecordTable } from '../table/record-table.ts';
import { endsProcess, signalsExit } from './excerpts.ts';
import { NameSearch, newShapeNames } from './name-search.ts';
import { type KnownShape, templateInput } from './record-template.ts';

const MAX_SHAPES = 100_000;

/** The catalog's phrases, compiled once and shared by all scans. */
export interface ScanVocabulary {
  matcher: SignalMatcher;
  kept: KeptTokens;
  /** The peers that expected lines name. */
  peers?: readonly string[];
  /** The project's own patterns. They do not change a shape, which the index caches for all projects. */
  project?: readonly ProjectPattern[];
}

export function prepareVocabulary(matcher: SignalMatcher): ScanVocabulary {
  return { matcher, kept: keepTokens(matcher.significantTokens) };
}

let cachedVocabulary: ScanVocabulary | undefined;

/** The vocabulary of the shipped catalog. */
export function standardVocabulary(): ScanVocabulary {
  cachedVocabulary ??= prepareVocabulary(new SignalMatcher(loadCatalog()));
  return cachedVocabulary;
}

/** The shapes and templates of all logs of a pass. A shape is mined and matched once, however many logs have it. */
export class ShapeCatalog {
  readonly vocabulary: ScanVocabulary;
  readonly miner = new TemplateMiner();
  readonly kinds: LineKinds;
  readonly records = new RecordStore();
  /** What all logs share. */
  readonly names = new NameSearch();
  readonly excerpts = new ExcerptBudget();
  readonly table: RecordTable;
  #shapes = new ShapeTable<KnownShape>();

  constructor(vocabulary: ScanVocabulary, table: RecordTable = new RecordTable()) {
    this.table = table;
    this.vocabulary = vocabulary;
    this.kinds = new LineKinds(vocabulary.peers);
  }

  /** What holds for all records with the shape of this fully parsed one. The record is not counted. */
  describe(shape: number, event: LogEvent): KnownShape {
    const key = mix(shape, layoutOf(event), isProblem(event.level) ? 1 : 0);
    let known = this.#shapes.get(key);
    if (known === undefined) {
      known = this.#learn(event);
      if (this.#shapes.size >= MAX_SHAPES) this.#shapes = new ShapeTable();
      this.#shapes.add(key, known);
    }
    return known;
  }

  #learn(event: LogEvent): KnownShape {
    const template = this.miner.add(templateInput(event));
    this.miner.count(template, -1);
    const { matcher } = this.vocabulary;
    const found: Rule[] = [];
    const matches = matcher.match(event, found);
    const signals = matches.map((match) => match.signal);
    const capturing = distinct(
      found.filter(({ signal }) => matcher.capturing.has(signal) && signals.includes(signal)),
    );
    return {
      template,
      signals,
      capturing,
      plain: matches.filter(({ signal }) => !capturing.some((rule) => rule.signal === signal)),
      nameSearch: newShapeNames(),
      ends: signalsExit(signals),
      isCrashReport: event.rest !== undefined && endsProcess(event),
      readRequest: createRequestReader(event),
      hasTraceField: event.rest === undefined && parseStackTrace(event) !== undefined,
      kinds: new Map(),
    };
  }
}

/** A hash of the keys of a structured record. A shape omits them, but they decide how a request is read. */
function layoutOf({ fields }: LogEvent): number {
  let hash = 0;
  for (const key in fields) hash = (Math.imul(hash, 31) + key.length * 256 + key.charCodeAt(0)) | 0;
  return hash >>> 0;
}
