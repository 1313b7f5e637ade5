/** One step of an actor, such as a message, a call on a file or a line of output, or the reply to one. */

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
  /** The process that has the thread, or that opened the connection. */
  readonly process: string;
  /** No other actor of the system has it. `wire.log` has it after `#`. */
  readonly number: number;
  /** Also the one that uses a connection, if that is known. */
  readonly thread?: number | undefined;
}

/** What its source knows of an event. */
export interface EventFacts {
  readonly kind: EventKind;
  readonly actor: Actor;
  /** Set for a call during which its thread goes on. It takes the place of the actor's number, which a reply shares. */
  readonly call?: number | undefined;
  readonly from: string;
  /** The receiver, or what it acts on: `files`, a database or a program. */
  readonly to?: string | undefined;
  /** Whether its sender is the end that accepted the connection. */
  readonly isFromServer?: boolean | undefined;
  /** Whether both ends are replicas of a cluster. */
  readonly isBetweenReplicas?: boolean | undefined;
  /** Not masked yet. */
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
  /** The line of source code that caused it, such as `agent.mjs:14`. It is a library's if the project has none. */
  readonly site?: string | undefined;
  /** The lines of the libraries between the project's code and the operation, the innermost first. */
  readonly libraries?: readonly string[] | undefined;
  /** The test that was running. */
  readonly test?: { readonly runner: string; readonly name: string } | undefined;
  /** Set if a preload has reported it, and has not found a line of the project's code. */
  readonly isInLibrary?: boolean | undefined;
  /** Set if it came while a module was imported. */
  readonly isLoading?: boolean | undefined;
  /** Set if no fault may fire at it: a delay could cost its user a file, or would block the thread of the core. */
  readonly isUnsafe?: boolean | undefined;
  /** Set for a step that starts a timer which may be a time-out: how long that runs. */
  readonly timerMs?: number | undefined;
  /** Set if its source leaves out some rounds of a loop: its number among the steps of its name and line in its process. */
  readonly nth?: number | undefined;
  /** Such a source counts the matches of a fault itself, and waits only at the right one. Undefined for a fault that it does not count. */
  isDueFor?(fault: Selector): boolean | undefined;
  /** Set for a call that others can see half done. Does that half while the call is held, as `writeFile` empties its file. */
  readonly doFirstHalf?: (() => void) | undefined;
}

/** Masking and decoding wait until they are asked for, since most messages are only forwarded and logged. */
class Wording {
  readonly #words: string;
  readonly #decode: Decode;
  readonly #secrets = runSecrets();
  #text: string | undefined;
  /** That of the known secrets when the text was masked. */
  #version = 0;
  #meaning: Meaning | undefined;

  constructor({ words, decode = meaningOfWords }: EventFacts) {
    this.#words = words;
    this.#decode = decode;
  }

  /** All its words, masked. A value that turns out to be a secret later is masked from then on. */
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

/** It never changes. What a fault did to it is told when it departs. */
export type Event = EventFacts &
  Pick<Wording, 'text' | 'meaning'> & { readonly number: number; readonly timeMs: number };

/** @param number from 1, in the order in which the events of a system came */
export function newEvent(number: number, facts: EventFacts, timeMs: number = nowMs()): Event {
  return Object.freeze(Object.assign(new Wording(facts), facts, { number, timeMs }));
}

/** Whether it can be held and answers no other: a request, a call, or what a server pushes. */
export function isUnasked({ kind, request }: Event): boolean {
  return kind.canBeHeld && request === undefined;
}

/** Whether it moves no data, but acts on what others use too, as a step of a goroutine does. Its order can matter. */
export function isSharedStep({ kind, meaning }: Event): boolean {
  return kind.timing !== undefined && meaning.access !== 'none';
}

/** Whether a later step is the one that a goroutine takes after the operation of another. */
export function isEndOf(step: Event, later: Event): boolean {
  const isNamed = later.meaning.head === AFTER + step.meaning.head;
  return isNamed && later.number > step.number && later.site === step.site && isInSeries(step, later);
}

/** Whether it is not complete until a reply has come. */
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

/** Whether they also go the same way, so that the later cannot pass the earlier. */
export function isSameDirection(a: Event, b: Event): boolean {
  return isInSeries(a, b) && !a.isFromServer === !b.isFromServer;
}

/** The reply to each request that has one. */
export function repliesIn(events: readonly Event[]): Map<Event, Event> {
  return new Map(events.flatMap((event) => (event.request ? [[event.request, event] as const] : [])));
}
