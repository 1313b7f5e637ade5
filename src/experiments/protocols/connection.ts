/**
 * Turns the messages of one connection into events of the journal, the run's list of events, whether a proxy or a
 * preload sees the bytes. It links each reply to its request, and notes how the requests end that never get a reply.
 * The dissector is what splits the bytes into messages.
 */

import { nowMs } from '../clock.ts';
import { type Actor, awaitsReply, type Event, type EventFacts } from '../events/event.ts';
import type { Fate, Gate, Journal } from '../events/journal.ts';
import { KINDS } from '../events/kinds.ts';
import { dissect } from './dissect.ts';
import type { Dissector, Message, Progress, Side } from './dissector.ts';
import { Outages } from './outages.ts';

const MAX_REQUESTS = 512;
/** A client that hangs up sooner did not wait for an answer. */
const MIN_WAIT_MS = 100;
/** A client that states no deadline, and cancels after this long without any answer, is taken to have given up. */
const PATIENCE_MS = 1_000;
/** A client's clock starts before its request is seen, so this part of a deadline counts as all of it. */
const DEADLINE_SHARE = 0.8;

/** A request, and how far its answer has got. */
interface Exchange {
  readonly request: Event;
  readonly deadlineMs: number | undefined;
  readonly progress: Progress;
  /** Set once the exchange turns out to be a stream, so that its duration is not reported as latency. */
  isLong?: boolean;
  wasHeld?: boolean;
}

/** What the connections of one source share. */
export interface Network {
  readonly journal: Journal;
  readonly outages: Outages;
  /** The servers that have answered a request. */
  readonly answering: Set<string>;
  /** Set once the processes are being stopped. A request that stays unanswered then says nothing. */
  isEnding: boolean;
}

export function newNetwork(journal: Journal): Network {
  return { journal, outages: new Outages(), answering: new Set(), isEnding: false };
}

export class Connection {
  readonly dissector: Dissector;
  readonly names: Readonly<Record<Side, string>>;
  readonly actor: Actor;
  readonly #network: Network;
  readonly #exchanges = new WeakMap<Message, Exchange>();
  /** The exchanges whose request was delivered, and whose reply was not. */
  readonly #open = new Set<Exchange>();

  /** @param isUnderway whether the connection was already open, so that its login was not seen */
  constructor(network: Network, names: Connection['names'], isUnderway = false) {
    this.dissector = dissect(isUnderway);
    this.#network = network;
    this.names = names;
    this.actor = network.journal.newActor(names.client);
  }

  beginOutage(): () => void {
    return this.#network.outages.begin(this.names);
  }

  /** Holds the directions of a new connection until its client may connect to its server again. */
  waitForOutage(gates: readonly Gate[]): void {
    const { outages } = this.#network;
    if (outages.has(this.names)) for (const gate of gates) outages.whenOver(this.names, gate.hold());
  }

  /** Records that a message has arrived. @param known facts that only the message's source can tell */
  arrive(side: Side, message: Message, known?: Partial<EventFacts>): Event {
    const {
      words,
      operation,
      request,
      continues,
      cancels,
      deadlineMs,
      progress = { isSending: false },
    } = message;
    const isFromServer = side === 'server';
    const subject = request ?? cancels ?? continues;
    const exchange = subject && this.#exchanges.get(subject);
    if (exchange) follow(exchange, isFromServer, continues !== undefined);
    const event = this.#network.journal.arrive({
      kind: KINDS.message,
      actor: this.actor,
      from: this.names[side],
      to: this.names[isFromServer ? 'client' : 'server'],
      isFromServer,
      words,
      operation,
      wait: request && exchange?.isLong ? 'blocking' : message.wait,
      request: request && exchange?.request,
      outcome: message.outcome,
      decode: message.decode,
      ...known,
    });
    if (request === undefined) this.#exchanges.set(message, { request: event, deadlineMs, progress });
    return event;
  }

  /** Records that a message was delivered, or lost to a cut connection. */
  depart(event: Event, message: Message, fate?: Fate): void {
    const { journal, answering } = this.#network;
    const exchange = this.#exchanges.get(message.request ?? message.cancels ?? message);
    journal.depart(event, fate);
    if (event.request) answering.add(this.names.server);
    if (exchange === undefined || (fate === 'cut' && !event.request)) return;
    if (exchange.request === event) {
      exchange.wasHeld = fate === 'held';
      if (awaitsReply(event) && this.#open.size < MAX_REQUESTS) this.#open.add(exchange);
    } else if (this.#open.delete(exchange) && !event.request) {
      const patienceMs = exchange.deadlineMs === undefined ? PATIENCE_MS : Infinity;
      const hasGivenUp = isGivenUp(exchange, event.timeMs, exchange.wasHeld ? MIN_WAIT_MS : patienceMs);
      this.#noteEnd(exchange, hasGivenUp, `${event.from} canceled the request`);
    }
  }

  /** Ends the requests that are still open. */
  close(closer: Side | 'partition'): void {
    for (const exchange of this.#open) {
      const { request } = exchange;
      if (request.wait === 'presumed' && !this.#network.answering.has(this.names.server)) continue;
      // A broker also asks its clients, for acknowledgments.
      const isByAsker = closer === (request.isFromServer ? 'server' : 'client');
      const hasFailed = !isByAsker || isGivenUp(exchange, nowMs(), MIN_WAIT_MS);
      const cause = closer === 'partition' ? 'an injected partition reset' : `${this.names[closer]} closed`;
      if (hasFailed || isStream(exchange)) this.#noteEnd(exchange, hasFailed, `${cause} the connection`);
    }
    this.#open.clear();
  }

  /** Adds a note in place of the reply, in the name of the end that was asked. */
  #noteEnd(exchange: Exchange, hasFailed: boolean, cause: string): void {
    const [{ request }, { journal, isEnding }] = [exchange, this.#network];
    if (isEnding) return;
    const note = journal.arrive({
      kind: request.kind,
      actor: request.actor,
      from: request.to ?? '',
      to: request.from,
      isFromServer: !request.isFromServer,
      words: `${hasFailed ? 'no answer' : 'no longer awaited'}: ${cause}`,
      wait: exchange.isLong || isStream(exchange) ? 'blocking' : undefined,
      request,
      outcome: hasFailed ? 'failed' : 'canceled',
    });
    journal.depart(note);
  }
}

/**
 * Marks an exchange as long if its answer has several parts, or the parts from either side are `MIN_WAIT_MS` apart.
 */
function follow(exchange: Exchange, isFromServer: boolean, isPart: boolean): void {
  const [{ progress, request }, timeMs] = [exchange, nowMs()];
  const sinceMs = isFromServer ? progress.begunMs : isPart ? request.timeMs : undefined;
  exchange.isLong ||= sinceMs !== undefined && ((isPart && isFromServer) || timeMs - sinceMs >= MIN_WAIT_MS);
  if (isPart && isFromServer) progress.begunMs ??= timeMs;
}

/** Whether an exchange blocks or streams, so that its client may leave at any time without a failure. */
function isStream({ request, progress }: Exchange): boolean {
  return request.wait === 'blocking' || progress.isSending || progress.begunMs !== undefined;
}

/**
 * Whether a client that leaves at `timeMs` has timed out: its deadline has nearly passed, or it has waited
 * `patienceMs` for a plain reply.
 */
function isGivenUp(exchange: Exchange, timeMs: number, patienceMs: number): boolean {
  const waitedMs = timeMs - exchange.request.timeMs;
  const isLate = waitedMs >= (exchange.deadlineMs ?? Infinity) * DEADLINE_SHARE;
  return isLate || (!isStream(exchange) && waitedMs >= patienceMs);
}
