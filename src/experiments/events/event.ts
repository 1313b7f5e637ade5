/**
 * Defines the event, the unit that recordings list and that faults act on. An event is one step of an actor (a
 * connection or a thread), such as a message, a file operation or a line of output, or the reply to such a step.
 */

import type { Selector } from '#common/fault';
import { nowMs } from '../clock.ts';
import { AFTER, type EventKind } from './kinds.ts';
import { type Decode, type Meaning, meaningOfWords } from './meaning.ts';
import { runSecrets } from './run-secrets.ts';

/**
 * How a request waits, if not for a prompt reply.
 * - `blocking`: by design, as a watch or a pop from an empty queue does. Its time is no latency, and its client may leave.
 * - `optional`: it may get no reply, as a quiet command or a goodbye. Either side may hang up.
 * - `presumed`: its protocol is not known to have replies. One is expected only of a server that has given others.
 */
export type Wait = 'blocking' | 'optional' | 'presumed';

/** A connection or a thread, whose steps have an order. A reply has the actor of its request. */
export interface Actor {
  /** The process that owns the thread, or that opened the connection. */
  readonly process: string;
  /** Unique within the system. `wire.log` shows the number after `#`. */
  readonly number: number;
  /** The thread. For a connection, the thread that uses the connection, if that is known. */
  readonly thread?: number | undefined;
}

/** What a source, such as a tap or a preload, knows of an event. */
export interface EventFacts {
  readonly kind: EventKind;
  readonly actor: Actor;
  /** The number of an asynchronous call, which replaces the actor's number. The call's reply has the same number. */
  readonly call?: number | undefined;
  readonly from: string;
  /** The receiver, or what the event acts on: `files`, a database or a program. */
  readonly to?: string | undefined;
  /** Whether its sender is the end that accepted the connection. */
  readonly isFromServer?: boolean | undefined;
  /** Whether both ends are replicas of a cluster. */
  readonly isBetweenReplicas?: boolean | undefined;
  /** The event's text, before secrets are masked. */
  readonly words: string;
  /** Set for a request that awaits a reply: what it asks for, such as `HSET` or `PUT /tasks/lint`. */
  readonly operation?: string | undefined;
  /** A reply is `blocking` if its exchange has turned out to be a stream. */
  readonly wait?: Wait | undefined;
  /** Set for a reply: the event that it answers. */
  readonly request?: Event | undefined;
  /** `canceled` is for the note that the asker stopped waiting, as it may. */
  readonly outcome?: 'failed' | 'rejected' | 'canceled' | undefined;
  readonly decode?: Decode | undefined;
  /** The source line that caused the event, such as `agent.mjs:14`. A library's line, if no project line was found. */
  readonly site?: string | undefined;
  /** The lines of the libraries between the project's code and the operation, the innermost first. */
  readonly libraries?: readonly string[] | undefined;
  /** The test that was running. */
  readonly test?: { readonly runner: string; readonly name: string } | undefined;
  /** Set if a preload reported the event without finding a line of the project's code. */
  readonly isInLibrary?: boolean | undefined;
  /** Set if the event came while a module was being imported. */
  readonly isLoading?: boolean | undefined;
  /**
   * Set if no fault may fire here: a delay could damage a user's file, or would block the thread of `dsdebug` itself.
   */
  readonly isUnsafe?: boolean | undefined;
  /** For a step that starts a timer which may be a time-out: the timer's duration. */
  readonly timerMs?: number | undefined;
  /** Set if the source leaves out some rounds of a loop: which round this is, by name and line within the process. */
  readonly nth?: number | undefined;
  /**
   * Whether a fault is due at this event, for a source that leaves out rounds and so counts a fault's matches itself.
   * Returns undefined for a fault that the source does not count.
   */
  isDueFor?(fault: Selector): boolean | undefined;
  /**
   * Set for a call that others can see half done. Performs that half during a hold, as `writeFile` empties its file.
   */
  readonly doFirstHalf?: (() => void) | undefined;
}

/** An event's text and meaning. Both are computed on first use, since most messages are only forwarded and logged. */
class Wording {
  readonly #words: string;
  readonly #decode: Decode;
  readonly #secrets = runSecrets();
  #text: string | undefined;
  /** The version of the known secrets when the text was last masked. */
  #version = 0;
  #meaning: Meaning | undefined;

  constructor({ words, decode = meaningOfWords }: EventFacts) {
    this.#words = words;
    this.#decode = decode;
  }

  /** The event's words, masked. A value that later turns out to be a secret is masked from then on. */
  get text(): string {
    if (this.#text !== undefined && this.#version === this.#secrets.version) return this.#text;
    const text = this.#text === undefined ? this.#secrets.mask(this.#words) : this.#secrets.hide(this.#text);
    if (text !== this.#text) this.#meaning = undefined;
    [this.#text, this.#version] = [text, this.#secrets.version];
    return text;
  }

  get meaning(): Meaning {
    const { text } = this;
    this.#meaning ??= this.#decode(text);
    return this.#meaning;
  }
}

/** An event never changes. What a fault did to it is passed to the journal's watchers when the event departs. */
export type Event = EventFacts &
  Pick<Wording, 'text' | 'meaning'> & { readonly number: number; readonly timeMs: number };

/** @param number from 1, in the order in which the events of a system came */
export function newEvent(number: number, facts: EventFacts, timeMs: number = nowMs()): Event {
  return Object.freeze(Object.assign(new Wording(facts), facts, { number, timeMs }));
}

/** Whether an event can be held and is not a reply: a request, a call, or a message that a server pushes. */
export function isUnasked({ kind, request }: Event): boolean {
  return kind.canBeHeld && request === undefined;
}

/**
 * Whether an event moves no data but acts on something shared, as a goroutine's lock does, so that its order matters.
 */
export function isSharedStep({ kind, meaning }: Event): boolean {
  return kind.timing !== undefined && meaning.access !== 'none';
}

/** Whether `later` is the step that follows the operation of `step`, as `after select` follows `select`. */
export function isEndOf(step: Event, later: Event): boolean {
  const isNamed = later.meaning.head === AFTER + step.meaning.head;
  return isNamed && later.number > step.number && later.site === step.site && isInSeries(step, later);
}

/** Whether an event is incomplete until its reply has come. */
export function awaitsReply({ operation, wait }: Event): boolean {
  return operation !== undefined && wait !== 'optional';
}

/** `worker -> db #3`, or the writer of a line. */
export function routeOf({ from, to, actor, call = actor.number }: Event): string {
  return to === undefined ? from : `${from} -> ${to} #${call}`;
}

/** Whether one actor takes both steps in turn, so that they cannot race. */
export function isInSeries(a: Event, b: Event): boolean {
  return (a.call ?? a.actor.number) === (b.call ?? b.actor.number);
}

/** Whether two events are in series and go the same way, so that the later event cannot pass the earlier. */
export function isSameDirection(a: Event, b: Event): boolean {
  return isInSeries(a, b) && !a.isFromServer === !b.isFromServer;
}

/** The reply to each request that has one. */
export function repliesIn(events: readonly Event[]): Map<Event, Event> {
  return new Map(events.flatMap((event) => (event.request ? [[event.request, event] as const] : [])));
}
