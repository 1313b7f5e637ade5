/** One thing that a process does to something shared: a message, a reply, or a line of output. */

import type { Action } from '#common/fault';
import { nowMs } from '../clock.ts';
import { type Decode, type Meaning, meaningOfLine, meaningOfWords } from './meaning.ts';
import { runSecrets } from './run-secrets.ts';

/**
 * How a request waits, if not for a prompt reply.
 * - `blocking`: by design, as a watch or a pop from an empty queue does. Its time is no latency, and its client may leave.
 * - `optional`: it may get no reply, as a quiet command or a goodbye. Either side may hang up.
 * - `presumed`: its protocol is not known to have replies. One is expected only of a server that has given others.
 */
export type Wait = 'blocking' | 'optional' | 'presumed';

/** What its source knows of an event. */
export interface EventFacts {
  readonly from: string;
  /** The receiver, and the number of the connection. A line of output has neither. */
  readonly to?: string | undefined;
  readonly connection?: number | undefined;
  /** Whether its sender is the end that accepted the connection. */
  readonly isFromServer?: boolean | undefined;
  /** Whether both ends are replicas of a cluster. */
  readonly isBetweenReplicas?: boolean | undefined;
  /** Not masked yet. */
  readonly words: string;
  /** Set for a request that awaits a reply: what it asks for, such as `HSET` or `PUT /tasks/lint`. */
  readonly operation?: string | undefined;
  readonly wait?: Wait | undefined;
  /** Set for a reply: the event that it answers. */
  readonly request?: Event | undefined;
  /** `canceled` is for a tap's note that the asker stopped waiting, as it may. */
  readonly outcome?: 'failed' | 'rejected' | 'canceled' | undefined;
  readonly decode?: Decode | undefined;
  /** The line of source code that caused it, such as `agent.mjs:14`. */
  readonly site?: string | undefined;
  /** The line of a library that made it on behalf of `site`. */
  readonly via?: string | undefined;
  /** Tells the threads of its sender apart. */
  readonly thread?: number | undefined;
  /** The test that was running. */
  readonly test?:
    | {
        readonly runner: string;
        readonly name: string;
        /** The `NODE_OPTIONS=…` or `PYTHONPATH=…` that the command gave the runner. */
        readonly assignment?: string | undefined;
        /** The runner's working folder, and its Python. */
        readonly folder?: string | undefined;
        readonly interpreter?: string | undefined;
      }
    | undefined;
  /** Set if a preload has reported it, and has not found a line of the project's code. */
  readonly isInLibrary?: boolean | undefined;
  /** Set for an operation on a file, a database file or a program, and for its outcome. */
  readonly isLocal?: boolean | undefined;
  /** Set for the note of a connection to another machine. No fault can hit it. */
  readonly isOutside?: boolean | undefined;
  /** Set if a delay here could cost its user a file, so that no fault may fire at it. */
  readonly isUnsafe?: boolean | undefined;
}

/** Masking and decoding wait until they are asked for, since most messages are only forwarded and logged. */
export class Event {
  /** From 1, in the order in which the events of a system came. */
  readonly number: number;
  readonly from: string;
  readonly to: string | undefined;
  readonly connection: number | undefined;
  readonly isFromServer: boolean;
  readonly isBetweenReplicas: boolean;
  readonly words: string;
  readonly operation: string | undefined;
  readonly request: Event | undefined;
  readonly outcome: EventFacts['outcome'];
  readonly site: string | undefined;
  readonly via: string | undefined;
  readonly thread: number | undefined;
  readonly test: EventFacts['test'];
  readonly isInLibrary: boolean;
  readonly isLocal: boolean;
  readonly isOutside: boolean;
  readonly isUnsafe: boolean;
  readonly timeMs: number;
  /** A request may turn out to be `blocking` later, when it has become a stream. */
  wait: Wait | undefined;
  /** When it was delivered or dropped. */
  leftMs: number | undefined;
  /** Set if a fault delayed or dropped it. */
  fate: 'held' | 'cut' | undefined;
  /** That of the first fault that fired at it as a message. */
  action: Action | undefined;
  /** For a line in which a replica tells of leaders or of its own role, the part that does. */
  ofRoles: string | undefined;
  readonly #decode: Decode;
  readonly #secrets = runSecrets();
  #text: string | undefined;
  /** That of the known secrets when the text was masked. */
  #version = 0;
  #meaning: Meaning | undefined;

  constructor(number: number, facts: EventFacts, timeMs: number = nowMs()) {
    this.number = number;
    this.from = facts.from;
    this.to = facts.to;
    this.connection = facts.connection;
    this.isFromServer = facts.isFromServer ?? false;
    this.isBetweenReplicas = facts.isBetweenReplicas ?? false;
    this.words = facts.words;
    this.operation = facts.operation;
    this.wait = facts.wait;
    this.request = facts.request;
    this.outcome = facts.outcome;
    this.site = facts.site;
    this.via = facts.via;
    this.thread = facts.thread;
    this.test = facts.test;
    this.isInLibrary = facts.isInLibrary ?? false;
    this.isLocal = facts.isLocal ?? false;
    this.isOutside = facts.isOutside ?? false;
    this.isUnsafe = facts.isUnsafe ?? false;
    this.timeMs = timeMs;
    this.#decode = facts.decode ?? (facts.to === undefined ? meaningOfLine : meaningOfWords);
  }

  /** All its words, masked. A value that turns out to be a secret later is masked from then on. */
  get text(): string {
    if (this.#text !== undefined && this.#version === this.#secrets.version) return this.#text;
    const text = this.#text === undefined ? this.#secrets.mask(this.words) : this.#secrets.hide(this.#text);
    if (text !== this.#text) this.#meaning = undefined;
    [this.#text, this.#version] = [text, this.#secrets.version];
    return text;
  }

  get meaning(): Meaning {
    const { text } = this;
    this.#meaning ??= this.#decode(text);
    return this.#meaning;
  }

  get isLine(): boolean {
    return this.to === undefined;
  }

  /** Whether it is a message that answers no other: a request, or what a server pushes. */
  get isUnasked(): boolean {
    return this.to !== undefined && this.request === undefined;
  }

  /** Whether it is not complete until a reply has come. */
  get awaitsReply(): boolean {
    return this.operation !== undefined && this.wait !== 'optional';
  }

  /** `worker -> db #3`, or the writer of a line. */
  get route(): string {
    return this.isLine ? this.from : `${this.from} -> ${this.to} #${this.connection}`;
  }
}

/** Whether two messages go the same way on one connection, so that the later cannot pass the earlier. */
export function isSameDirection(a: Event, b: Event): boolean {
  return a.connection !== undefined && a.connection === b.connection && a.isFromServer === b.isFromServer;
}

/** The reply to each request that has one. */
export function repliesIn(events: readonly Event[]): Map<Event, Event> {
  return new Map(events.flatMap((event) => (event.request ? [[event.request, event] as const] : [])));
}
