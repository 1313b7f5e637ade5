/** Recognizes ids by their form, and reads from a record only what following them needs. */

import { append, memoize } from '../../../common/collections.ts';
import { detach } from '../../../common/shorten.ts';
import type { Level, LogEvent } from '../../../logs/event.ts';
import { isIdName, isTopologyName } from '../../../logs/fields/names.ts';
import { hasRest, LazyEvent, parseAt, type RecordSource, retain } from '../../../logs/lazy-event.ts';
import { shapeOf } from '../../../logs/templates/shape.ts';
import { copyRecord, type KeptRecord } from '../../facts/fields/values.ts';
import { type Statement, statementOf } from '../../scan/statements/statement.ts';
import type { Vocabulary } from '../../scan/statements/vocabulary.ts';
import { isNumeric, type Source } from '../coordination/records.ts';

/** What records say apart from their ids. Those that say the same share one object. */
export interface RecordKind {
  readonly templateId: number;
  readonly level: Level | undefined;
  readonly events: Statement['events'];
  /** The values that may name a stage of the work, such as a queue. */
  readonly parts: ReadonlyMap<string, string>;
}

/** A record of one id. */
export interface IdRecord {
  readonly kind: RecordKind;
  /** What the record calls the id. */
  readonly idName: string;
  readonly stream: string;
  /** The worker or logger that it names. */
  readonly writer: string | undefined;
  readonly timeMs: number;
  readonly file: string;
  readonly line: number;
  readonly record: KeptRecord;
}

const MAX_ID_CHARS = 64;
const RANDOM_ID = /^[\da-f][\da-f-]{6,62}[\da-f]$|^[\dA-Z]{20,32}$/i;
/** `TKT-7`, `job_17`, `req-9f3c1a`. */
const PREFIXED_ID = /^([a-z]{1,24}(?:[-_:][a-z]{1,24}){0,3}[-_]|[a-z]{1,24}(?=\d{1,20}$))[\da-z_-]{1,48}$/i;

/** What the ids of one sort have in common: a prefix, a length, or for plain numbers their name. */
function formOf(name: string, value: string, vocabulary: Vocabulary): string | undefined {
  if (value.length > MAX_ID_CHARS || !/\d/.test(value) || vocabulary.means(name, 'worker')) return undefined;
  if (/^\d+$/.test(value)) {
    const isId = (vocabulary.means(name, 'id', 'task') || isIdName(name)) && !isTopologyName(name);
    if (!isId || vocabulary.means(name, 'attempt', 'position')) return undefined;
    return `#${vocabulary.wordsOf(name).findLast((word) => word !== 'id') ?? 'id'}`;
  }
  if (isNumeric(value)) return undefined;
  return RANDOM_ID.test(value) ? `?${value.length}` : PREFIXED_ID.exec(value)?.[1];
}

interface NamedId {
  readonly form: string;
  readonly id: string;
  readonly name: string;
}

/** The values of a statement that have the form of an id. */
export function idsIn({ values }: Statement, vocabulary: Vocabulary): NamedId[] {
  const ids: NamedId[] = [];
  for (const [name, id] of values) {
    const form = formOf(name, id, vocabulary);
    if (form !== undefined) ids.push({ form, id, name });
  }
  return ids;
}

/** What the records of one id in lines of one layout have in common. */
interface Origin extends Pick<IdRecord, 'kind' | 'idName' | 'stream' | 'file'> {
  readonly source: RecordSource;
}

/** A record in an indexed file. There may be a million, so it holds little more than its place. */
class IndexedIdRecord implements IdRecord {
  readonly writer: string | undefined;
  readonly timeMs: number;
  readonly line: number;
  readonly #origin: Origin;
  readonly #start: number;
  readonly #end: number;

  constructor(origin: Origin, { start, end, line, timeMs = 0 }: LazyEvent, writer: string | undefined) {
    this.writer = writer;
    this.timeMs = timeMs;
    this.line = line;
    this.#origin = origin;
    this.#start = start;
    this.#end = end;
  }

  get kind(): RecordKind {
    return this.#origin.kind;
  }

  get idName(): string {
    return this.#origin.idName;
  }

  get stream(): string {
    return this.#origin.stream;
  }

  get file(): string {
    return this.#origin.file;
  }

  get record(): KeptRecord {
    const { source, file } = this.#origin;
    const { line, timeMs } = this;
    return copyRecord(parseAt({ source, start: this.#start, end: this.#end, line, timeMs }), file);
  }
}

/** Takes a value from a line. */
type Locator = (line: string) => string | undefined;

/** Where the ids and the writer are in the lines that differ only in words with digits. */
interface Layout {
  readonly ids: readonly { form: string; origin: Origin; locate: Locator }[];
  readonly locateWriter: Locator;
}

const MAX_LAYOUTS = 20_000;

/** Collects the records of the ids of some forms. */
export class IdCollector {
  /** By form and id. */
  readonly ids: ReadonlyMap<string, Map<string, IdRecord[]>>;
  /** The time of the earliest record that was left out because too many had to be parsed. */
  missingFromMs = Number.POSITIVE_INFINITY;
  readonly #formsByTemplate = new Map<number, Set<string>>();
  readonly #vocabulary: Vocabulary;
  readonly #kinds = new Map<string, RecordKind>();
  readonly #layouts = memoize((_source: Source) =>
    memoize((_text: RecordSource) => new Map<number, Layout>()),
  );
  readonly #shared = memoize((writer: string | undefined) => writer && detach(writer));
  #layoutCount = 0;
  #parsesLeft: number;

  /**
   * @param forms each with the records in which it is looked for
   * @param maxParsed the most records that `add` parses
   */
  constructor(
    forms: readonly { name: string; sources: readonly Source[] }[],
    vocabulary: Vocabulary,
    maxParsed = Number.POSITIVE_INFINITY,
  ) {
    this.ids = new Map(forms.map(({ name }) => [name, new Map()]));
    for (const { name, sources } of forms)
      for (const { templateId } of sources)
        this.#formsByTemplate.set(templateId, (this.#formsByTemplate.get(templateId) ?? new Set()).add(name));
    this.#vocabulary = vocabulary;
    this.#parsesLeft = maxParsed;
  }

  addKept(record: KeptRecord, source: Source): void {
    const { ids, kind, writer } = this.#read(record, source);
    const { stream } = source;
    const { file, event } = record;
    const { line, timeMs = 0 } = event;
    for (const { form, id, name: idName } of ids)
      this.#add(form, id, { kind, idName, stream, writer, timeMs, file, line, record });
  }

  /** Adds a record that is read again. Only the first line of each layout is parsed and split into words. */
  add(event: LogEvent, file: string, source: Source): void {
    if ((event.timeMs ?? 0) >= this.missingFromMs) return;
    if (!(event instanceof LazyEvent)) {
      if (this.#mayParse(event)) this.addKept(copyRecord(event, file), source);
      return;
    }
    const { raw } = event;
    const layouts = this.#layouts(source)(event.source);
    const shape = shapeOf(raw);
    const layout = hasRest(event) ? undefined : layouts.get(shape);
    if ((layout !== undefined && this.#addLocated(event, layout)) || !this.#mayParse(event)) return;
    const { ids, kind, writer } = this.#read(copyRecord(retain(event), file), source);
    const located = ids.map(({ form, id, name: idName }) => {
      const origin = { kind, idName, stream: source.stream, file, source: event.source };
      this.#add(form, id, new IndexedIdRecord(origin, event, writer));
      return { form, origin, locate: locatorOf(raw, id) };
    });
    const locateWriter = writer !== undefined && /\d/.test(writer) ? locatorOf(raw, writer) : () => writer;
    const known = located.flatMap(({ locate, ...id }) => (locate ? { ...id, locate } : []));
    const isClear = known.length > 0 && known.length === ids.length && !hasRest(event);
    if (isClear && locateWriter && !layout && this.#layoutCount++ < MAX_LAYOUTS)
      layouts.set(shape, { ids: known, locateWriter });
  }

  #mayParse({ timeMs = 0 }: LogEvent): boolean {
    if (this.#parsesLeft-- <= 0) this.missingFromMs = timeMs;
    return this.#parsesLeft >= 0;
  }

  /** False if the line does not have ids of the expected forms in their places. */
  #addLocated(event: LazyEvent, { ids, locateWriter }: Layout): boolean {
    const { raw } = event;
    const values = ids.map(({ locate }) => locate(raw) ?? '');
    if (ids.some(({ form, origin }, i) => formOf(origin.idName, values[i] ?? '', this.#vocabulary) !== form))
      return false;
    const writer = this.#shared(locateWriter(raw));
    for (const [i, { form, origin }] of ids.entries())
      this.#add(form, values[i] ?? '', new IndexedIdRecord(origin, event, writer));
    return true;
  }

  #add(form: string, id: string, record: IdRecord): void {
    const byId = this.ids.get(form);
    if (byId !== undefined) append(byId, byId.has(id) ? id : detach(id), record);
  }

  #read(record: KeptRecord, source: Source): Pick<IdRecord, 'kind' | 'writer'> & { ids: NamedId[] } {
    const vocabulary = this.#vocabulary;
    const statement = statementOf(record, vocabulary);
    const { events, values } = statement;
    const { templateId } = source;
    const { level } = source.stats;
    const { fields, component } = record.event;
    const parts: [string, string][] = [];
    let worker: string | undefined;
    for (const [name, value] of values) {
      if (vocabulary.means(name, 'part') && !/\d/.test(value)) parts.push([name, value]);
      if (vocabulary.means(name, 'worker') && fields?.[name] && !vocabulary.means(name, 'unrelated'))
        worker ??= value;
    }
    const key = `${templateId} ${level} ${[...events].join()} ${parts.join()}`;
    const kind = this.#kinds.get(key) ?? { templateId, level, events, parts: new Map(parts) };
    this.#kinds.set(key, kind);
    const forms = this.#formsByTemplate.get(templateId);
    const ids = idsIn(statement, vocabulary).filter(({ form }) => forms?.has(form));
    return { ids, kind, writer: this.#shared(worker ?? component) };
  }
}

const MAX_ANCHOR_CHARS = 24;
const WORD_CHAR = /[\w-]/;

/**
 * Finds the place of a value in other lines of the same layout: after the text that precedes it, which has no digits
 * and so is the same in all. Undefined unless the line has the value exactly once.
 */
function locatorOf(line: string, value: string): Locator | undefined {
  const places = placesOf(line, value).filter(
    (at) => !WORD_CHAR.test(line[at - 1] ?? '') && !WORD_CHAR.test(line[at + value.length] ?? ''),
  );
  const [at] = places;
  if (at === undefined || places.length > 1) return undefined;
  let from = at;
  while (from > 0 && at - from < MAX_ANCHOR_CHARS && !/\d/.test(line[from - 1] ?? '')) from--;
  // The rest of a word with digits varies too.
  if (/\d/.test(line[from - 1] ?? '')) while (from < at && /[\w.-]/.test(line[from] ?? '')) from++;
  const anchor = detach(line.slice(from, at));
  const earlier = anchor === '' ? 0 : placesOf(line, anchor).indexOf(from);
  const ending = line[at + value.length];
  return (other) => {
    let start = other.indexOf(anchor);
    for (let i = 0; i < earlier && start >= 0; i++) start = other.indexOf(anchor, start + 1);
    if (start < 0) return undefined;
    start += anchor.length;
    const end = ending === undefined ? -1 : other.indexOf(ending, start);
    return other.slice(start, end < 0 ? other.length : end);
  };
}

function placesOf(text: string, part: string): number[] {
  const places: number[] = [];
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) places.push(at);
  return places;
}
