import { memoizeWeakly } from '../common/collections.ts';
import { type GroupedIndexes, groupIndexes } from '../common/group-indexes.ts';
import { hashText } from '../common/hash.ts';
import { membersOf, objectsIn } from '../common/json.ts';
import { readStratum } from '../input/captures/stratum.ts';
import type { Attribute, AttributeTable } from '../requests/attributes.ts';
import { assignAgents } from './agents/assign-agents.ts';
import { isContentName } from './agents/step.ts';
import { internAttributes } from './readers/span-fields.ts';
import {
  type AgentStep,
  createSpan,
  normalizeId,
  type ServiceName,
  SPAN_KINDS,
  type Span,
  type SpanDetails,
  type SpanRecord,
  type SpanSink,
  UNKNOWN_SERVICE,
} from './span.ts';

/** Beyond this limit, entire traces are sampled by a hash of their id. */
const MAX_SPANS = 1_000_000;
/** Limit on distinct error messages. */
const MAX_MESSAGES = 5000;
/** An unresolved service is stored as this prefix plus its process key. */
const UNRESOLVED = '\u0000';

const ERROR = 1;
const FOLLOWS = 2;
const SHARED = 4;
const FROM_LOG = 8;
const PARTIAL = 16;

/**
 * Stores the spans of many traces compactly and groups them by trace on demand. Memory is bounded: past `maxSpans`
 * it samples a half, a quarter, ... of the traces, with all spans of each. The requested trace is stored
 * separately and never sampled.
 */
export class SpanStore implements SpanSink {
  /** All spans added, including those dropped by sampling. */
  added = 0;
  /** One in this many traces is stored. */
  sampling = 1;
  /** Spans of the requested trace dropped because of the limit. */
  requestedDropped = 0;
  /** Whether any span is part of a run of agents. */
  hasSteps = false;
  /** Gives the name of the component at the address that a span calls. */
  namePeer: (peer: string) => string = (peer) => peer;
  readonly #requested: Span[] = [];
  readonly #requestedId: string | undefined;
  readonly #maxSpans: number;
  #rows = 0;
  #lastId = '';
  #lastNormalized = '';
  #columns = createColumns(1024);
  #spanIds: string[] = [];
  #parentIds: (string | undefined)[] = [];
  #details: (SpanDetails | undefined)[] = [];
  #steps: (AgentStep | undefined)[] = [];
  readonly #attributes: AttributeTable | undefined;
  #traces = new Interner();
  /** Trace ids as first written, by trace number. */
  #traceNames: string[] = [''];
  readonly #names = new Interner();
  readonly #messages = new Interner();
  /** Where each open part of a document began, in the columns and in the requested trace. */
  readonly #marks: { row: number; requested: number }[] = [];
  #byTrace: GroupedIndexes | undefined;

  /**
   * @param requestedId the normalized id of the requested trace
   * @param attributes if given, spans keep their attributes and their place
   */
  constructor(requestedId?: string, maxSpans = MAX_SPANS, attributes?: AttributeTable) {
    this.#attributes = attributes;
    this.#requestedId = requestedId;
    this.#maxSpans = maxSpans;
  }

  get rows(): number {
    return this.#rows;
  }

  add(span: Span, record?: SpanRecord): void {
    this.added += 1;
    this.hasSteps ||= span.step !== undefined;
    const trace = this.#normalize(span.traceId);
    if (trace === this.#requestedId) {
      if (this.#requested.length < this.#maxSpans) this.#requested.push(span);
      else this.requestedDropped += 1;
      return;
    }
    if (this.sampling > 1 && !isSampled(trace, this.sampling)) return;
    if (this.#rows >= this.#maxSpans) this.#halve();
    if (this.sampling > 1 && !isSampled(trace, this.sampling)) return;
    this.#details[this.#rows] = this.#attributes && record && detailsOf(span, record, this.#attributes);
    this.#push(span, trace);
  }

  /** Caches the last id, because the spans of a trace are usually adjacent. */
  #normalize(traceId: string): string {
    if (traceId !== this.#lastId) {
      this.#lastId = traceId;
      this.#lastNormalized = normalizeId(traceId);
    }
    return this.#lastNormalized;
  }

  #push(span: Span, trace: string): void {
    const row = this.#rows;
    if (row >= this.#columns.trace.length) this.#columns = growColumns(this.#columns);
    const columns = this.#columns;
    const traces = this.#traces.names.length;
    const number = this.#traces.intern(trace);
    if (number === traces) this.#traceNames.push(span.traceId);
    columns.trace[row] = number;
    columns.service[row] = this.#names.intern(
      span.service === '' ? UNRESOLVED + (span.processKey ?? '') : span.service,
    );
    columns.operation[row] = this.#names.intern(span.operation);
    columns.host[row] = this.#names.intern(span.host ?? '');
    columns.peer[row] = this.#names.intern(span.peer ?? '');
    columns.message[row] = this.#messageNumber(span.message);
    columns.kind[row] = SPAN_KINDS.indexOf(span.kind);
    columns.flags[row] =
      (span.error ? ERROR : 0) |
      (span.follows ? FOLLOWS : 0) |
      (span.shared ? SHARED : 0) |
      (span.isPartial ? PARTIAL : 0) |
      (span.fromLog ? FROM_LOG : 0);
    columns.startUs[row] = span.startUs;
    columns.durationUs[row] = span.durationUs;
    this.#spanIds[row] = span.spanId;
    this.#parentIds[row] = span.parentId;
    this.#steps[row] = span.step;
    this.#rows = row + 1;
    this.#byTrace = undefined;
  }

  #messageNumber(message: string | undefined): number {
    if (message === undefined) return 0;
    const short = message.slice(0, 300);
    if (this.#messages.names.length >= MAX_MESSAGES && this.#messages.find(short) === undefined) return 0;
    return this.#messages.intern(short);
  }

  readonly #resourceOf = memoizeWeakly(({ attributes }: ServiceName) =>
    this.#attributes ? internAttributes(this.#attributes, [attributes], true) : [],
  );

  open(): number {
    return this.#marks.push({ row: this.#rows, requested: this.#requested.length }) - 1;
  }

  close(mark: number, resolveService: (processKey: string | undefined) => ServiceName | undefined): void {
    const from = this.#marks[mark];
    this.#marks.length = Math.min(this.#marks.length, mark);
    if (from === undefined) return;
    for (let i = from.requested; i < this.#requested.length; i++) {
      const span = this.#requested[i];
      const found = span?.service === '' ? resolveService(span.processKey) : undefined;
      if (span === undefined || found === undefined) continue;
      this.#requested[i] = {
        ...span,
        service: found.service,
        host: found.host ?? span.host,
        processKey: undefined,
      };
    }
    const { service, host } = this.#columns;
    const found = new Map<number, { service: number; host: number; resource: Attribute[] } | undefined>();
    for (let row = from.row; row < this.#rows; row++) {
      const number = service[row] ?? 0;
      const name = this.#names.lookup(number);
      if (!name.startsWith(UNRESOLVED)) continue;
      if (!found.has(number)) {
        const given = resolveService(name === UNRESOLVED ? undefined : name.slice(1));
        found.set(
          number,
          given && {
            service: this.#names.intern(given.service),
            host: this.#names.intern(given.host ?? ''),
            resource: this.#resourceOf(given),
          },
        );
      }
      const resolved = found.get(number);
      if (resolved === undefined) continue;
      service[row] = resolved.service;
      if (resolved.host !== 0) host[row] = resolved.host;
      const details = this.#details[row];
      if (details !== undefined) this.#details[row] = { ...details, resource: resolved.resource };
    }
  }

  /** The spans of the requested trace, which has no trace number. */
  requestedSpans(): Span[] {
    return assignAgents(
      this.#requested.map((span) => ({
        ...span,
        service: span.service || UNKNOWN_SERVICE,
        peer: span.peer && this.namePeer(span.peer),
      })),
    );
  }

  /** The id of the requested trace, if it was found. */
  requestedIds(): string[] {
    return this.#requested.slice(0, 1).map(({ traceId }) => traceId);
  }

  traceNumbers(): number[] {
    const { starts } = this.#rowsByTrace();
    const numbers: number[] = [];
    for (let trace = 1; trace < this.#traces.names.length; trace++)
      if ((starts[trace + 1] ?? 0) > (starts[trace] ?? 0)) numbers.push(trace);
    return numbers;
  }

  /** The first and the last start of a span, if any has one. */
  period(): { startMs: number; endMs: number }[] {
    const starts = this.#columns.startUs.subarray(0, this.#rows).filter(Number.isFinite).sort();
    return starts.length > 0
      ? [{ startMs: (starts[0] ?? 0) / 1000, endMs: (starts.at(-1) ?? 0) / 1000 }]
      : [];
  }

  /** The ids of the stored traces, as first written. */
  traceIds(): string[] {
    return this.#traceNames.slice(1);
  }

  /** The spans of a trace, in input order. */
  getSpans(trace: number): Span[] {
    const { members, starts } = this.#rowsByTrace();
    const rows = members.subarray(starts[trace] ?? 0, starts[trace + 1] ?? 0);
    return assignAgents(Array.from(rows, (row) => this.#span(row)));
  }

  #span(row: number): Span {
    const columns = this.#columns;
    const flags = columns.flags[row] ?? 0;
    const service = this.#names.lookup(columns.service[row] ?? 0);
    const message = columns.message[row] ?? 0;
    const peer = this.#names.lookup(columns.peer[row] ?? 0);
    return createSpan(this.#traceNames[columns.trace[row] ?? 0] ?? '', this.#spanIds[row] ?? '', {
      parentId: this.#parentIds[row],
      service: service === '' || service.startsWith(UNRESOLVED) ? UNKNOWN_SERVICE : service,
      operation: this.#names.lookup(columns.operation[row] ?? 0),
      host: this.#names.lookup(columns.host[row] ?? 0) || undefined,
      peer: peer === '' ? undefined : this.namePeer(peer),
      message: message === 0 ? undefined : this.#messages.lookup(message),
      kind: SPAN_KINDS[columns.kind[row] ?? 0] ?? 'internal',
      follows: (flags & FOLLOWS) !== 0,
      error: (flags & ERROR) !== 0,
      shared: (flags & SHARED) !== 0,
      isPartial: (flags & PARTIAL) !== 0,
      fromLog: (flags & FROM_LOG) !== 0,
      details: this.#details[row],
      step: this.#steps[row],
      startUs: columns.startUs[row] ?? Number.NaN,
      durationUs: columns.durationUs[row] ?? Number.NaN,
    });
  }

  #rowsByTrace(): GroupedIndexes {
    this.#byTrace ??= groupIndexes(this.#columns.trace.subarray(0, this.#rows), this.#traces.names.length);
    return this.#byTrace;
  }

  /** Halves the sampling rate until there is room. */
  #halve(): void {
    while (this.#rows >= this.#maxSpans) {
      this.sampling *= 2;
      if (this.sampling > 2 ** 30) break;
      this.#drop();
    }
  }

  #drop(): void {
    const columns = this.#columns;
    const stays = this.#traces.names.map((id) => isSampled(id, this.sampling));
    const traces = new Interner();
    const names = [''];
    const renumbered = this.#traces.names.map((id, i) => {
      if (i === 0 || stays[i] !== true) return 0;
      names.push(this.#traceNames[i] ?? '');
      return traces.intern(id);
    });
    let to = 0;
    let mark = 0;
    for (let row = 0; row < this.#rows; row++) {
      for (; mark < this.#marks.length && (this.#marks[mark]?.row ?? 0) <= row; mark++)
        this.#marks[mark] = { row: to, requested: this.#marks[mark]?.requested ?? 0 };
      const trace = renumbered[columns.trace[row] ?? 0] ?? 0;
      if (trace === 0) continue;
      for (const column of Object.values(columns)) column.copyWithin(to, row, row + 1);
      columns.trace[to] = trace;
      this.#spanIds[to] = this.#spanIds[row] ?? '';
      this.#parentIds[to] = this.#parentIds[row];
      this.#details[to] = this.#details[row];
      this.#steps[to] = this.#steps[row];
      to += 1;
    }
    for (; mark < this.#marks.length; mark++)
      this.#marks[mark] = { row: to, requested: this.#marks[mark]?.requested ?? 0 };
    this.#rows = to;
    this.#spanIds.length = to;
    this.#parentIds.length = to;
    this.#details.length = to;
    this.#steps.length = to;
    this.#traces = traces;
    this.#traceNames = names;
    this.#byTrace = undefined;
  }
}

function detailsOf({ step }: Span, { file, line, value }: SpanRecord, table: AttributeTable): SpanDetails {
  const exceptions = objectsIn(value.events).flatMap(({ name, attributes }) =>
    name === 'exception' ? [attributes] : [],
  );
  const resources = [membersOf(value.resource).attributes, membersOf(value.process).tags];
  const attributes = internAttributes(table, [value.attributes, value.tags, value.tag, ...exceptions], false);
  return {
    file,
    line,
    attributes: step ? attributes.filter(({ name }) => !isContentName(name)) : attributes,
    resource: internAttributes(table, resources, true),
    stratum: readStratum(value),
  };
}

/** Selects one in `sampling` traces by an FNV-1a hash of the id, so the result does not depend on input order. */
function isSampled(trace: string, sampling: number): boolean {
  return ((hashText(trace) >>> 4) & (sampling - 1)) === 0;
}

/** Columnar storage with one row per span. */
type Columns = ReturnType<typeof createColumns>;

function createColumns(size: number) {
  return {
    trace: new Int32Array(size),
    service: new Int32Array(size),
    operation: new Int32Array(size),
    host: new Int32Array(size),
    peer: new Int32Array(size),
    message: new Int32Array(size),
    kind: new Uint8Array(size),
    flags: new Uint8Array(size),
    startUs: new Float64Array(size),
    durationUs: new Float64Array(size),
  };
}

/** A copy with twice the capacity. */
function growColumns(columns: Columns): Columns {
  const larger = createColumns(columns.trace.length * 2);
  const old = Object.values(columns);
  for (const [i, column] of Object.values(larger).entries()) column.set(old[i] ?? []);
  return larger;
}

/** Interns strings as consecutive ids. 0 is the empty string. */
export class Interner {
  readonly names: string[] = [''];
  readonly #ids = new Map<string, number>([['', 0]]);

  intern(name: string): number {
    const known = this.#ids.get(name);
    if (known !== undefined) return known;
    const number = this.names.length;
    this.names.push(name);
    this.#ids.set(name, number);
    return number;
  }

  lookup(number: number): string {
    return this.names[number] ?? '';
  }

  /** Looks up a string without interning it. */
  find(name: string): number | undefined {
    return this.#ids.get(name);
  }
}
