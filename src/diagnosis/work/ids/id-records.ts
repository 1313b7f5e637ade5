/** Recognizes ids by their form, and reads from a record only what following them needs. */

import { memoize } from '../../../common/collections.ts';
import { detach } from '../../../common/shorten.ts';
import type { LogEvent } from '../../../logs/event.ts';
import { isIdName, isTopologyName } from '../../../logs/fields/names.ts';
import { hasRest, LazyEvent, type RecordSource, retain } from '../../../logs/lazy-event.ts';
import { shapeOf } from '../../../logs/templates/shape.ts';
import { readStatement, type Statement, statementOf } from '../../records/statements/statement.ts';
import type { Vocabulary } from '../../records/statements/vocabulary.ts';
import { IdTable, type Origin, type RecordKind } from '../../records/stores/id-table.ts';
import { copyRecord, type KeptRecord } from '../../records/stores/kept-record.ts';
import type { Source } from '../../records/stores/sources.ts';
import { isNumeric } from '../entries.ts';

const MAX_ID_CHARS = 64;
const RANDOM_ID = /^[\da-f][\da-f-]{6,62}[\da-f]$|^[\dA-Z]{20,32}$/i;
/** The form of a random id is this mark and its length. */
const RANDOM_FORM = '?';
/** `TKT-7`, `job_17`, `req-9f3c1a`. */
const PREFIXED_ID = /^([a-z]{1,24}(?:[-_:][a-z]{1,24}){0,3}[-_]|[a-z]{1,24}(?=\d{1,20}$))[\da-z_-]{1,48}$/i;

/** The form of an id: its prefix, its length if it is random, or its name if it is a number. Undefined for a non-id. */
function formOf(name: string, value: string, vocabulary: Vocabulary): string | undefined {
  if (value.length > MAX_ID_CHARS || !/\d/.test(value) || vocabulary.means(name, 'worker')) return undefined;
  if (/^\d+$/.test(value)) {
    const isId = (vocabulary.means(name, 'id', 'task') || isIdName(name)) && !isTopologyName(name);
    if (!isId || vocabulary.means(name, 'attempt', 'position')) return undefined;
    return `#${vocabulary.wordsOf(name).findLast((word) => word !== 'id') ?? 'id'}`;
  }
  if (isNumeric(value)) return undefined;
  return RANDOM_ID.test(value) ? `${RANDOM_FORM}${value.length}` : PREFIXED_ID.exec(value)?.[1];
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

/** Takes a value from a line. */
type Locator = (line: string) => string | undefined;

/** The number of an origin in the table. */
type OriginOf = (writer: string | undefined) => number;

/** Where the ids and the writer are in the lines that differ only in words with digits. */
interface Layout {
  readonly ids: readonly (NamedId & { locate: Locator; originOf: OriginOf })[];
  readonly locateWriter: Locator;
}

const MAX_LAYOUTS = 20_000;

/** Collects the records of the ids of some forms. */
export class IdCollector {
  readonly table = new IdTable();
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
    for (const { name, sources } of forms)
      for (const { templateId } of sources)
        this.#formsByTemplate.set(templateId, (this.#formsByTemplate.get(templateId) ?? new Set()).add(name));
    this.#vocabulary = vocabulary;
    this.#parsesLeft = maxParsed;
  }

  addKept(record: KeptRecord, source: Source, statement = statementOf(record, this.#vocabulary)): void {
    const { ids, kind, writer } = this.#read(statement, record.event, source);
    const { stream } = source;
    const { file, event } = record;
    for (const { form, id, name: idName } of ids)
      this.table.add(
        id,
        this.table.addOrigin({ form, kind, idName, stream, writer, file, source: record }),
        event,
      );
  }

  /** Adds a record that is read again. Only the first line of each layout is parsed and split into words. */
  add(event: LogEvent, file: string, source: Source): void {
    if ((event.timeMs ?? 0) >= this.missingFromMs) return;
    if (!(event instanceof LazyEvent)) {
      const record = this.#mayParse(event) && copyRecord(event, file);
      if (record) this.addKept(record, source, readStatement(record.event, this.#vocabulary));
      return;
    }
    const { raw } = event;
    const layouts = this.#layouts(source)(event.source);
    const shape = shapeOf(raw);
    const layout = hasRest(event) ? undefined : layouts.get(shape);
    if ((layout !== undefined && this.#addLocated(event, layout)) || !this.#mayParse(event)) return;
    const parsed = copyRecord(retain(event), file).event;
    const { ids, kind, writer } = this.#read(readStatement(parsed, this.#vocabulary), parsed, source);
    const located = ids.map((one) => {
      const shared = {
        form: one.form,
        kind,
        idName: one.name,
        stream: source.stream,
        file,
        source: event.source,
      };
      const originOf = memoize((own: Origin['writer']) => this.table.addOrigin({ ...shared, writer: own }));
      this.table.add(one.id, originOf(writer), event);
      return { ...one, originOf, locate: locatorOf(raw, one.id) };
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

  /** Adds a line's ids from their places in a layout. False if it does not have ids of the expected forms there. */
  #addLocated(event: LazyEvent, { ids, locateWriter }: Layout): boolean {
    const { raw } = event;
    const values = ids.map(({ locate }) => locate(raw) ?? '');
    // A random id needs no closer look if it has the usual length.
    const hasForm = ({ form, name, id }: NamedId, value = ''): boolean =>
      form.startsWith(RANDOM_FORM)
        ? value.length === id.length
        : formOf(name, value, this.#vocabulary) === form;
    if (!ids.every((one, i) => hasForm(one, values[i]))) return false;
    const writer = this.#shared(locateWriter(raw));
    for (const [i, { originOf }] of ids.entries()) this.table.add(values[i] ?? '', originOf(writer), event);
    return true;
  }

  #read(
    statement: Statement,
    { fields, component }: KeptRecord['event'],
    source: Source,
  ): Pick<Origin, 'kind' | 'writer'> & { ids: NamedId[] } {
    const vocabulary = this.#vocabulary;
    const { events, values } = statement;
    const { templateId } = source;
    const { level } = source.stats;
    const parts: [string, string][] = [];
    let worker: string | undefined;
    for (const [name, value] of values) {
      if (vocabulary.means(name, 'part') && !/\d/.test(value)) parts.push([name, value]);
      if (vocabulary.means(name, 'worker') && fields?.[name] && !vocabulary.means(name, 'unrelated'))
        worker ??= value;
    }
    const key = `${templateId} ${level} ${[...events].join()} ${parts.join()}`;
    const kind = this.#kinds.get(key) ?? {
      hash: hashOf(key),
      templateId,
      level,
      events,
      parts: new Map(parts),
    };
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

/** A 32-bit FNV-1a hash. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}
