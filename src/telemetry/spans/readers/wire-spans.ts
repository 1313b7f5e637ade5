/**
 * Turns recorded messages between services into spans. A tap is a proxy that logs each message that it forwards, a
 * "message on the wire". A fold is a group of routine messages between replicas, such as heartbeats, or those that an
 * injected partition stopped (table/replica-traffic.ts).
 */

import { maxBy } from '#common/collections';
import { hashText } from '#common/hash';
import { quoteLine } from '#common/safety/quote-line';
import type { LogEvent, LogFile } from '#formats/logs/event';
import { isNoAnswer, type WireMessage, wireMessageOf } from '#formats/logs/parsers/wire';
import { parseTarget } from '#formats/logs/requests/served-request';
import { callerName } from '#formats/logs/requests/wire-replies';
import type { MessageFold } from '../../table/replica-traffic.ts';
import { createSpan, type Span } from '../span.ts';
import type { SpanStore } from '../span-store.ts';

/** Further messages are only counted. */
const MAX_MESSAGES = 500_000;
/** The most messages that are kept for a sequence diagram. No diagram has room for more. */
const MAX_DRAWN = 1_000;
const MAX_WORDS_CHARS = 120;
/** A request is looked for among this many of the messages that wait for a reply, and a parent among as many calls. */
const MAX_CANDIDATES = 256;

const CUT = 'no answer: an injected fault cut the connection';
const HTTP_REQUEST = /^(?:[A-Z]{3,7} \S{1,1000} HTTP\/\d|gRPC \/)/;

/** A request with its reply, or a message that got none. */
interface Call {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly operation: string;
  readonly startUs: number;
  readonly endUs: number;
  readonly isAnswered: boolean;
  readonly isCut: boolean;
  /** Whether the message's text shows that it expects a reply. */
  readonly isRequest: boolean;
  /** The words of a reply that failed. */
  readonly error: string | undefined;
  readonly fold: MessageFold | undefined;
}

export class WireSpans {
  /** The number of all messages. `first` has the earliest ones, with a single message for each fold. */
  count = 0;
  readonly first: (WireMessage & { timeMs: number; fold: MessageFold | undefined })[] = [];
  readonly #drawn = new Set<MessageFold>();
  readonly #calls: Call[] = [];
  /** By file, connection and sender, the messages that nothing has answered. */
  readonly #waiting = new Map<string, Call[]>();

  get dropped(): number {
    return Math.max(0, this.count - MAX_MESSAGES);
  }

  /** Returns whether the record is a message on the wire. */
  add(event: LogEvent, file: LogFile, fold?: MessageFold): boolean {
    const message = wireMessageOf(event);
    if (message === undefined || event.timeMs === undefined) return false;
    if (++this.count > MAX_MESSAGES) return true;
    if (this.first.length < MAX_DRAWN && !(fold && this.#drawn.has(fold)))
      this.first.push({ ...message, timeMs: event.timeMs, fold });
    if (fold) this.#drawn.add(fold);
    const { from, to, connection, words, outcome, operation, duration_ms, held_ms = 0, fault } = message;
    const isAnswered = outcome !== undefined;
    const [sender, receiver] = isAnswered ? [to, from] : [from, to];
    const endUs = Math.round(event.timeMs * 1000);
    const call: Call = {
      id:
        (hashText(file.name) >>> 0).toString(16).padStart(8, '0') + event.line.toString(16).padStart(8, '0'),
      from: callerName(sender),
      to: callerName(receiver),
      operation: operation ?? parseTarget(words) ?? words.slice(0, MAX_WORDS_CHARS).split(' ', 1).join(),
      startUs: endUs - Math.round((duration_ms ?? held_ms) * 1000),
      endUs,
      isAnswered,
      isCut: fault === 'cut',
      isRequest: HTTP_REQUEST.test(words),
      error: outcome === 'failed' ? quoteLine(words, MAX_WORDS_CHARS) : undefined,
      fold,
    };
    const key = `${file.name}\n${connection}\n${sender}`;
    if (isAnswered) {
      const request = takeRequest(this.#waiting.get(key) ?? [], call);
      const isLost = request?.isCut === true && isNoAnswer(message);
      // The time of a request that waits by design is not spent on work, so only its end is a span.
      const timed = message.blocking ? { ...call, startUs: endUs - Math.round(held_ms * 1000) } : call;
      this.#calls.push(isLost ? { ...timed, isAnswered: false, isCut: true, error: CUT } : timed);
    } else this.#waiting.getOrInsert(key, []).push(call);
    return true;
  }

  /**
   * Adds the spans to a store, without the calls that its exported spans tell of, and without the folded ones.
   * @returns the numbers of spans that were added, and of calls that were left out for each reason
   */
  addTo(store: SpanStore): { spans: number; traced: number; folded: number } {
    if (this.count === 0) return { spans: 0, traced: 0, folded: 0 };
    // An operation that is answered at other times expects a reply too.
    const keyOf = ({ to, operation }: Call): string => `${to}\n${operation.toUpperCase()}`;
    const answered = new Set(this.#calls.map(keyOf));
    const waiting = [...this.#waiting.values()].flat();
    const all = this.#calls.concat(
      waiting.map((call) => (answered.has(keyOf(call)) ? { ...call, isRequest: true } : call)),
    );
    // An operation with failures keeps its folded calls, or else all of its calls would seem to fail.
    const failing = new Set(all.filter(({ error, fold }) => error !== undefined && !fold).map(keyOf));
    const unfolded = all.filter(
      (call) => !call.fold || (!call.fold.isPartitioned && failing.has(keyOf(call))),
    );
    const isTraced = tracedTest(store, unfolded);
    const calls = unfolded.filter((call) => !isTraced(call));
    calls.sort((a, b) => a.startUs - b.startUs || b.endUs - a.endUs);
    const before = store.added;
    const serving = new Map<string, { call: Call; traceId: string }[]>();
    for (const call of calls) {
      // A call belongs to the request that its sender was serving, if that was only one.
      const open = (serving.get(call.from) ?? []).filter((other) => other.call.endUs >= call.startUs);
      serving.set(call.from, open.slice(-MAX_CANDIDATES));
      const parent = open.length === 1 ? open.find((other) => other.call.endUs >= call.endUs) : undefined;
      const traceId = parent?.traceId ?? call.id;
      if (call.isAnswered) serving.getOrInsert(call.to, []).push({ call, traceId });
      for (const span of spansOf(call, traceId, parent && `${parent.call.id}2`)) store.add(span);
    }
    return {
      spans: store.added - before,
      traced: unfolded.length - calls.length,
      folded: all.length - unfolded.length,
    };
  }
}

/** Removes the request of a reply: the message that was sent nearest to the start of the call, if possible with its operation. */
function takeRequest(waiting: Call[], { startUs, operation }: Call): Call | undefined {
  const recent = waiting.slice(-MAX_CANDIDATES);
  const alike = recent.filter((message) => message.operation.toUpperCase() === operation.toUpperCase());
  const request = maxBy(alike.length > 0 ? alike : recent, (message) => -Math.abs(message.startUs - startUs));
  if (request) waiting.splice(waiting.lastIndexOf(request), 1);
  return request;
}

/** A call is taken to be exported if its sender traces its calls, or its receiver its requests. */
function tracedTest(store: SpanStore, calls: readonly Call[]): (call: Call) => boolean {
  const [clients, servers] = [new Set<string>(), new Set<string>()];
  const note = (spans: readonly Span[]): void => {
    for (const { kind, service } of spans)
      if (kind === 'client' || kind === 'server') (kind === 'client' ? clients : servers).add(service);
  };
  note(store.requestedSpans());
  for (const trace of store.traceNumbers()) note(store.getSpans(trace));
  const isTraced = ({ from, to }: Call): boolean => clients.has(from) || servers.has(to);
  // If the spans name their services differently, any call may be among them.
  return clients.size + servers.size > 0 && !calls.some(isTraced) ? () => true : isTraced;
}

/** The sender's span, and the receiver's unless the message was cut on its way there or is a request without a reply. */
function spansOf(call: Call, traceId: string, parentId: string | undefined): Span[] {
  const { id, from, to, operation, startUs, endUs, isAnswered, isCut, isRequest, error } = call;
  // An injected cut is an error only where a request is known to have failed because of it.
  const outcome = { error: error !== undefined, message: error };
  const common = { ...outcome, operation, startUs, durationUs: endUs - startUs, fromLog: true };
  const sent = createSpan(traceId, `${id}1`, {
    ...common,
    parentId,
    service: from,
    peer: to,
    kind: isAnswered || isCut || isRequest ? 'client' : 'producer',
  });
  const received = createSpan(traceId, `${id}2`, {
    ...common,
    parentId: sent.spanId,
    service: to,
    kind: isAnswered ? 'server' : 'consumer',
  });
  return (isCut || isRequest) && !isAnswered ? [sent] : [sent, received];
}
