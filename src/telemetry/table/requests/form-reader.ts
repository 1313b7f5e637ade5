/**
 * Reads the requests that the rows of one form log. A record is parsed only if its values have not been seen. A plan
 * says which slots hold the status, the target (method and path) and the duration. A family is the JSON forms with the
 * same members, which can share a plan.
 *
 * The table (table.ts) has a row for each log record. A form is a group of records that differ only in their variable
 * parts, called slots: `17` in `job 17 failed`.
 */

import { memoize } from '#common/collections';
import { increment } from '#common/counting';
import { holdsMethod } from '#formats/logs/parsers/json/content';
import { findLayout } from '#formats/logs/requests/access-logs';
import { createRequestReader } from '#formats/logs/requests/request-reader';
import { ANY, withoutIds } from '#formats/logs/requests/routes';
import { parseTarget, type ServedRequest } from '#formats/logs/requests/served-request';
import { createFieldReader } from '#formats/logs/requests/structured-logs';
import { Hash, HashMap } from '../hashing.ts';
import type { RowRecord } from '../row-record.ts';
import { replaceWords } from '../scan/line-words.ts';
import { hasWordSlots, type Slot } from '../table.ts';
import type { TableAccess } from '../table-access.ts';
import { valuesOfWords, variableWordsOf } from '../variable-words.ts';

/** What many requests have in common: all but their duration and the ids in their target. */
export interface Exchange
  extends Pick<ServedRequest, 'status' | 'target' | 'service' | 'upstream' | 'caller' | 'outcome'> {
  /** Whether it has a target that was not read, because its form has too many. */
  readonly isTargetUnread: boolean;
}

type Read = (record: RowRecord) => ServedRequest | undefined;

/** How the rows of a form give their request without being parsed. */
interface Plan {
  /** What the positions refer to. */
  readonly slots: readonly Slot[];
  /** By the values at the positions. Null for values that make no request. */
  readonly known: HashMap<Exchange | null>;
  /** The values that determine the exchange, with and without its target. */
  readonly positions: readonly number[];
  readonly untargeted: readonly number[];
  /** Undefined if the form has no duration. */
  readonly duration: { position: number; unitMs: number } | undefined;
}

/** Finding a plan takes three parses for each value of a line, which pays only for a form with more rows than this. */
const MIN_PLANNED_ROWS = 32;
/** Every layout of a request has one of these words. The test saves parsing a record of most other forms. */
const REQUEST_WORDS =
  /GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS|HTTP|[sS]tatus(?:_?[cC]ode)?(?:=|\\?")|grpc|(?:Completed|Sent|Chunked|<--) \d| ms: /;

/** What the readers of one table share. */
interface Shared {
  readonly access: TableAccess;
  /** How many more records may be parsed for their target alone. */
  targets: number;
  /** If words are slots, the values of those that a target has had in full. Only they can be part of a route. */
  readonly words: Set<number> | undefined;
}

/** The most records of a table that are parsed only for their target. Ids can make nearly every path distinct. */
const MAX_TARGETS = 5_000;

/**
 * Returns a function that gives the reader for the form of a row, or undefined if that logs no request. JSON records
 * with the same members are read alike whatever their message, so that thousands of forms may need only one plan.
 */
export function createFormOpener(access: TableAccess): (row: number) => FormReader | undefined {
  const { table } = access.loaded;
  const shared: Shared = {
    access,
    targets: MAX_TARGETS,
    words: table.forms.some(hasWordSlots) ? new Set() : undefined,
  };
  const counts = table.occurrences('form');
  const membersOf = memoize((slots: readonly Slot[]) =>
    slots.flatMap(({ member, isNumber }) => (member === undefined ? [] : `${member} ${isNumber}`)).join('\n'),
  );
  const families = table.forms.map(({ isScanned, isPlainJson, slots }) =>
    isScanned && isPlainJson ? membersOf(slots) : undefined,
  );
  const sizes = new Map<string | undefined, number>();
  for (const [form, family] of families.entries()) increment(sizes, family, counts[form] ?? 0);
  /** The reader of each family's first form, or false if its members have no word of a request. */
  const models = new Map<string | undefined, FormReader | false>();
  return (first) => {
    const { id, isScanned, isOverflow, message, members } = table.formOf(first);
    const family = families[id];
    const model = models.get(family);
    if (isOverflow || (model === false && !members && !REQUEST_WORDS.test(message))) return undefined;
    const row = access.sampleOf(first);
    const adapted = model ? model.adaptedTo(row) : undefined;
    if (adapted !== undefined) return adapted;
    const hasWords =
      !isScanned || (model === false && !members) || REQUEST_WORDS.test(access.reader.firstLine(row));
    const isModel = family !== undefined && model === undefined && hasWords && isInSlots(access, row);
    const rows = isModel ? sizes.get(family) : counts[id];
    const reader = hasWords ? FormReader.open(shared, row, rows ?? 0) : undefined;
    if (isModel && reader) models.set(family, reader);
    if (!hasWords && family !== undefined && model === undefined) models.set(family, false);
    return reader;
  };
}

/** False if a record's method or path is a fixed part of its form, as when a logger repeats the path as the message. */
function isInSlots(access: TableAccess, row: number): boolean {
  const { slots, message } = access.loaded.table.formOf(row);
  const variable = new Set(slots.map(({ member }) => member));
  const isOfRequest = (value: unknown): boolean =>
    holdsMethod(value) ||
    (typeof value === 'string' && (value === message ? value.startsWith('/') : value.includes('/')));
  return [...access.record(row).writtenFields()].every(
    ([name, value]) => variable.has(name) || !isOfRequest(value),
  );
}

export class FormReader {
  /** Equal for forms that one logger wrote in the same layout. */
  readonly layout: unknown;
  /** The duration of the row that was read last. NaN if that row has none. */
  durationMs = Number.NaN;
  readonly #shared: Shared;
  readonly #read: Read;
  readonly #plan: Plan | undefined;
  /** The positions of the words that only the target depends on. */
  readonly #pathWords: readonly number[];
  readonly #hash = new Hash();

  /** @param rows how many rows a plan would serve */
  static open(shared: Shared, row: number, rows: number): FormReader | undefined {
    const record = shared.access.record(row);
    const read = readerFor(record);
    if (read?.(record) === undefined) return undefined;
    const plan = rows > MIN_PLANNED_ROWS ? planFor(shared.access, row, read) : undefined;
    return new FormReader(shared, read, findLayout(record.event.raw), plan);
  }

  private constructor(shared: Shared, read: Read, layout: unknown, plan: Plan | undefined) {
    this.layout = layout;
    this.#shared = shared;
    this.#read = read;
    this.#plan = plan;
    this.#pathWords =
      plan?.positions.filter((at) => plan.slots[at]?.word && !plan.untargeted.includes(at)) ?? [];
  }

  /** A reader with the same plan for another form with the same members. Undefined if the plan does not hold there. */
  adaptedTo(row: number): FormReader | undefined {
    const { access } = this.#shared;
    const knownPlan = this.#plan;
    if (knownPlan === undefined || this.layout !== undefined) return undefined;
    const { slots } = access.loaded.table.formOf(row);
    const move = (position: number): number => {
      const name = knownPlan.slots[position]?.member;
      return name === undefined ? -1 : slots.findIndex(({ member }) => member === name);
    };
    const plan: Plan = {
      slots,
      known: knownPlan.known,
      positions: knownPlan.positions.map(move),
      untargeted: knownPlan.untargeted.map(move),
      duration: knownPlan.duration && { ...knownPlan.duration, position: move(knownPlan.duration.position) },
    };
    if ([...plan.positions, ...plan.untargeted, plan.duration?.position].includes(-1)) return undefined;
    // The unit of `"12ms"` is part of the form.
    if (plan.duration && !hasDuration(access, row, this.#read, plan.duration)) return undefined;
    return new FormReader(this.#shared, this.#read, undefined, plan);
  }

  /** Also sets `durationMs`. Rows with the same values mostly get the same object. */
  exchangeOf(row: number): Exchange | undefined {
    const plan = this.#plan;
    if (plan === undefined) return this.#parse(row, false);
    const { positions, untargeted, duration, known } = plan;
    let exchange = known.get(this.#keyOf(row, 0, positions));
    if (exchange === undefined) {
      const isTargetUnread = positions.length > untargeted.length && this.#shared.targets-- <= 0;
      if (isTargetUnread) exchange = known.get(this.#keyOf(row, 1, untargeted));
      if (exchange === undefined) exchange = known.add(this.#hash, this.#parse(row, isTargetUnread) ?? null);
    }
    this.durationMs = duration
      ? this.#shared.access.loaded.table.valueAt(row, duration.position) * duration.unitMs
      : Number.NaN;
    return exchange ?? undefined;
  }

  #keyOf(row: number, seed: number, positions: readonly number[]): Hash {
    const hash = this.#hash.start(seed);
    const { access, words } = this.#shared;
    for (const position of positions) {
      const value = access.loaded.table.valueAt(row, position);
      hash.addNumber(this.#pathWords.includes(position) && !words?.has(value) ? 0 : value);
    }
    return hash;
  }

  /** The target of a row, with `*` for the variable words that no earlier target has had. */
  #targetOf(row: number, written: string): string {
    const { access, words } = this.#shared;
    if (words === undefined) return withoutIds(written);
    const unknown =
      this.#pathWords.length === 0
        ? []
        : variableWordsOf(access, row).filter(({ value }) => !words.has(value));
    const target = withoutIds(
      replaceWords(
        written,
        unknown.map(({ text }) => text),
        ANY,
      ),
    );
    for (const value of valuesOfWords(access, target).values()) words.add(value);
    return target;
  }

  #parse(row: number, isTargetUnread: boolean): Exchange | undefined {
    const request = this.#read(this.#shared.access.record(row));
    if (request === undefined) return undefined;
    const { status, target, service, upstream, caller, outcome, durationMs = Number.NaN } = request;
    this.durationMs = durationMs;
    return {
      status,
      service,
      upstream,
      caller,
      outcome,
      isTargetUnread,
      target: isTargetUnread ? undefined : target && this.#targetOf(row, target),
    };
  }
}

function readerFor(first: RowRecord): Read | undefined {
  const ofEvent = createRequestReader(first.event);
  if (ofEvent !== undefined) return ({ event }) => ofEvent(event);
  const ofPairs = first.event.message.includes('status=') ? createFieldReader(pairsOf(first)) : undefined;
  return ofPairs && ((record) => ofPairs({ message: record.event.message, fields: pairsOf(record) }));
}

/** The `key=value` pairs of a message. Its method and path may stand before them: `GET /orders status=200`. */
function pairsOf(record: RowRecord): Record<string, unknown> {
  const request = parseTarget(record.event.message);
  return { ...Object.fromEntries(record.writtenFields()), ...(request && { request }) };
}

/** Whether a plan gives a row the duration that parsing it does. */
function hasDuration(access: TableAccess, row: number, read: Read, duration: Plan['duration']): boolean {
  const planned = duration && access.loaded.table.valueAt(row, duration.position) * duration.unitMs;
  return planned?.toPrecision(9) === read(access.record(row))?.durationMs?.toPrecision(9);
}

/** Undefined if the values of a row do not determine its request in a simple way. */
function planFor(access: TableAccess, row: number, read: Read): Plan | undefined {
  const dependenciesOf = (derive: (request: ServedRequest) => unknown) =>
    access.dependencies(row, (record) => {
      const request = read(record);
      return request && derive(request);
    });
  const answer = ({ status, service, upstream, caller }: ServedRequest): string =>
    `${status} ${service} ${upstream} ${caller}`;
  const untargeted = dependenciesOf(answer);
  const whole =
    untargeted && dependenciesOf((request) => `${answer(request)} ${withoutIds(request.target ?? '')}`);
  // A change that spoils the whole request, such as one to `HTTP/1.1`, says nothing about the duration.
  const timed =
    whole &&
    dependenciesOf(({ durationMs }) => durationMs ?? null)?.filter(
      ({ probed }) => probed?.result !== undefined,
    );
  if (untargeted === undefined || whole === undefined || timed === undefined) return undefined;
  const { position = 0, probed } = timed[0] ?? {};
  const duration = probed && {
    position,
    unitMs: Number((Number(probed.result) / probed.value).toPrecision(12)),
  };
  if (!hasDuration(access, row, read, duration)) return undefined;
  return {
    slots: access.loaded.table.formOf(row).slots,
    known: new HashMap(),
    positions: whole.map((dependency) => dependency.position),
    untargeted: untargeted.map((dependency) => dependency.position),
    duration,
  };
}
