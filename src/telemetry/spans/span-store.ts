/**
 * Holds the spans of an input in memory, grouped by trace. The requested trace is the one that the caller asked for by
 * id. A normalized id is one in the spelling of `normalizeId`. The peer of a span is the service or address that it
 * calls.
 */

import { memoize, memoizeWeakly } from '#common/collections';
import { hashText } from '#common/hash';
import { membersOf, objectsIn } from '#common/json';
import { readStratum } from '#formats/captures/stratum';
import type { AttributeTable } from '../requests/attributes.ts';
import { assignAgents } from './agents/assign-agents.ts';
import { isContentName } from './agents/step.ts';
import { internAttributes } from './readers/span-fields.ts';
import {
  normalizeId,
  type ServiceName,
  type Span,
  type SpanDetails,
  type SpanRecord,
  type SpanSink,
  UNKNOWN_SERVICE,
} from './span.ts';

/** Beyond this limit, entire traces are sampled by a hash of their id. */
export const MAX_SPANS = 1_000_000;
/** Limits on the error messages outside the requested trace. */
const MAX_MESSAGES = 5000;
const MAX_MESSAGE_CHARS = 300;
const NOT_KEPT = '(message not kept, since there are too many different ones)';

/**
 * Stores spans by trace. Memory is bounded: past `maxSpans` it samples a half, a quarter, ... of the traces, with all
 * spans of each. The requested trace is stored separately and never sampled.
 */
export class SpanStore implements SpanSink {
  /** All spans added, including those dropped by sampling. */
  added = 0;
  /** The spans that are stored, without those of the requested trace. */
  rows = 0;
  /** One in this many traces is stored. */
  sampling = 1;
  /** Spans of the requested trace dropped because of the limit. */
  requestedDropped = 0;
  /** Whether any span is part of a run of agents. */
  hasSteps = false;
  /** Gives the name of the component at the address that a span calls. */
  namePeer: (peer: string) => string = (peer) => peer;
  readonly attributes: AttributeTable | undefined;
  #requested: Span[] = [];
  readonly #requestedId: string | undefined;
  readonly #maxSpans: number;
  /** By normalized id. */
  readonly #traces = new Map<string, Span[]>();
  /** The same lists by trace number, less one. */
  #numbered: Span[][] = [];
  /** One copy of each name and message, which all spans share. */
  readonly #names = new Map<string, string>();
  readonly #messages = new Map<string, string>();
  /** The traces of which a link or a part of a message was dropped. */
  readonly #abridged = new Set<string>();
  /** The spans whose service an enclosing object may still name. */
  readonly #unnamed: Span[] = [];

  /**
   * @param requestedId the normalized id of the requested trace
   * @param attributes if given, spans keep their attributes and their place
   */
  constructor(requestedId?: string, maxSpans = MAX_SPANS, attributes?: AttributeTable) {
    this.attributes = attributes;
    this.#requestedId = requestedId;
    this.#maxSpans = maxSpans;
  }

  /**
   * A copy, as if the same spans had been stored with other arguments. Changes to the copy do not affect this store.
   * Undefined if this store has dropped something that the copy would hold.
   */
  copyFor(requestedId: string | undefined, maxSpans: number): SpanStore | undefined {
    const isWhole = this.sampling === 1 && this.added <= maxSpans;
    const isSame = requestedId === this.#requestedId && maxSpans === this.#maxSpans;
    const hasRequested = requestedId === undefined || !this.#abridged.has(requestedId);
    if (!isSame && !(isWhole && this.#requestedId === undefined && hasRequested)) return undefined;
    const copy = new SpanStore(requestedId, maxSpans, this.attributes);
    const { added, sampling, requestedDropped, hasSteps } = this;
    Object.assign(copy, { added, sampling, requestedDropped, hasSteps });
    copy.#requested = [...this.#requested];
    for (const [id, spans] of this.#traces)
      if (id === requestedId) copy.#requested = spans.map((span) => ({ ...span, details: undefined }));
      else {
        copy.#traces.set(id, [...spans]);
        copy.rows += spans.length;
      }
    copy.#numbered = [...copy.#traces.values()];
    for (const message of this.#messages.keys()) intern(copy.#messages, message);
    for (const id of this.#abridged) copy.#abridged.add(id);
    return copy;
  }

  /** Takes over a span, and modifies it. */
  add(span: Span, record?: SpanRecord): void {
    this.added += 1;
    this.hasSteps ||= span.step !== undefined;
    const id = normalizeId(span.traceId);
    if (id !== this.#requestedId) {
      // The limit keeps `sampling` within the 32-bit operations of `isSampled`.
      while (this.rows >= this.#maxSpans && this.sampling < 2 ** 30) this.#halve();
      if (this.sampling > 1 && !isSampled(id, this.sampling)) return;
      this.#keep(span, id);
      span.details = this.attributes && record && detailsOf(span, record, this.attributes);
    } else if (this.#requested.length < this.#maxSpans) this.#requested.push(span);
    else this.requestedDropped += 1;
    if (span.service === '') this.#unnamed.push(span);
  }

  #keep(span: Span, id: string): void {
    const trace = this.#traces.get(id) ?? [];
    if (trace.push(span) === 1) {
      this.#traces.set(id, trace);
      this.#numbered.push(trace);
    }
    this.rows += 1;
    span.traceId = trace[0]?.traceId ?? id;
    span.service = intern(this.#names, span.service);
    span.operation = intern(this.#names, span.operation);
    span.host &&= intern(this.#names, span.host);
    span.peer &&= intern(this.#names, span.peer);
    const message = span.message ? this.#internMessage(span.message.slice(0, MAX_MESSAGE_CHARS)) : undefined;
    if (span.links !== undefined || message !== span.message) this.#abridged.add(id);
    // The first trace may be the only one, which is shown without being asked for.
    if (trace !== this.#numbered[0]) span.links = undefined;
    span.message = message;
  }

  /**
   * Once there are `MAX_MESSAGES` messages, they mostly differ in ids, so further ones get `*` for each word with a
   * digit. At twice that number, new messages are not kept.
   */
  #internMessage(message: string): string {
    const { size } = this.#messages;
    if (size < MAX_MESSAGES || this.#messages.has(message)) return intern(this.#messages, message);
    const general = message.replace(/\S+/g, (word) => (/\d/.test(word) ? '*' : word));
    return size < 2 * MAX_MESSAGES || this.#messages.has(general)
      ? intern(this.#messages, general)
      : NOT_KEPT;
  }

  /** Halves the sampling rate. */
  #halve(): void {
    this.sampling *= 2;
    for (const [id, spans] of this.#traces) {
      if (isSampled(id, this.sampling)) continue;
      this.#traces.delete(id);
      this.#abridged.delete(id);
      this.rows -= spans.length;
    }
    this.#numbered = [...this.#traces.values()];
  }

  readonly #resourceOf = memoizeWeakly(({ attributes }: ServiceName) =>
    this.attributes ? internAttributes(this.attributes, [attributes], true) : [],
  );

  open(): number {
    return this.#unnamed.length;
  }

  close(mark: number, resolveService: (processKey: string | undefined) => ServiceName | undefined): void {
    const ownerOf = memoize(resolveService);
    for (const span of this.#unnamed.splice(mark)) {
      const owner = ownerOf(span.processKey);
      if (owner === undefined) {
        this.#unnamed.push(span);
        continue;
      }
      span.service = owner.service;
      span.host = owner.host ?? span.host;
      span.processKey = undefined;
      span.details &&= { ...span.details, resource: this.#resourceOf(owner) };
    }
  }

  /** The spans of the requested trace, which has no trace number. */
  requestedSpans(): Span[] {
    return this.#named(this.#requested);
  }

  /** Whether there are spans with a normalized trace id. */
  hasTrace(id: string): boolean {
    return id === this.#requestedId ? this.#requested.length > 0 : this.#traces.has(id);
  }

  /** All spans as they were read, which costs less than `getSpans`. Some may lack a service. */
  *storedSpans(): Generator<Readonly<Span>> {
    for (const spans of this.#numbered) yield* spans;
  }

  /** From 1, in input order. */
  traceNumbers(): number[] {
    return this.#numbered.map((_, i) => i + 1);
  }

  /** The first and the last start of a span, if any has one. */
  period(): { startMs: number; endMs: number }[] {
    let [startMs, endMs] = [Infinity, -Infinity];
    for (const spans of this.#numbered)
      for (const { startUs } of spans) {
        if (!Number.isFinite(startUs)) continue;
        startMs = Math.min(startMs, startUs / 1000);
        endMs = Math.max(endMs, startUs / 1000);
      }
    return startMs <= endMs ? [{ startMs, endMs }] : [];
  }

  /** The ids of the stored traces, as first written. */
  traceIds(): string[] {
    return this.#numbered.flatMap(([first]) => first?.traceId ?? []);
  }

  /** The spans of a trace, in input order. */
  getSpans(trace: number): Span[] {
    return this.#named(this.#numbered[trace - 1] ?? []);
  }

  /** Copies of the spans of a trace, with the names of their services, peers and agents. */
  #named(spans: readonly Span[]): Span[] {
    return assignAgents(
      spans.map((span) => ({
        ...span,
        service: span.service || UNKNOWN_SERVICE,
        peer: span.peer ? this.namePeer(span.peer) : undefined,
      })),
    );
  }
}

/** The copy of a text that is in a pool. */
function intern(pool: Map<string, string>, text: string): string {
  const known = pool.get(text);
  if (known === undefined) pool.set(text, text);
  return known ?? text;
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
