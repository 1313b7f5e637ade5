/**
 * Forwards one direction of a connection through a tap, which is a proxy in front of a service. The bytes are split
 * into protocol messages, and each is reported to the journal, the run's list of events. An injected fault can then
 * hold the message or cut the connection. Bytes may be delayed, but are never changed or reordered.
 */

import type { Socket } from 'node:net';
import type { Event } from '../events/event.ts';
import type { Gate, Journal } from '../events/journal.ts';
import type { Connection } from '../protocols/connection.ts';
import { MAX_MESSAGE_BYTES, type Message, type Side } from '../protocols/dissector.ts';

/** Reading from the sender pauses while more bytes than this are queued. */
const MAX_QUEUED_BYTES = 256 * 1024;
/** While faults are armed, the start of a message waits this long for its rest, so that a fault can hold all of it. */
const LINGER_MS = 20;
const NO_BYTES = Buffer.alloc(0);

/** What the two flows of a connection share. */
export interface Link {
  readonly connection: Connection;
  readonly sockets: Readonly<Record<Side, Socket>>;
  readonly journal: Journal;
  readonly isBetweenReplicas: boolean;
  /** Set if a partition has closed the connection. */
  isReset?: boolean;
  /** What a partition does to bytes that go this way, if anything. */
  blockOf(from: string, to: string): 'hold' | 'reset' | undefined;
}

/** Bytes, which may complete a message, or the way in which the sender ended. */
type Item = Piece | 'end' | 'reset';
type Piece = { bytes: Buffer; event?: Event; message?: Message; hadTurn?: boolean; stalls?: number };

export class Flow implements Gate {
  readonly #side: Side;
  readonly #from: string;
  readonly #to: string;
  readonly #link: Link;
  readonly #source: Socket;
  readonly #target: Socket;
  #queue: Item[] = [];
  #queuedBytes = 0;
  #holds = 0;
  /** How often the queue has had to wait. A message was held if this count has grown since the message arrived. */
  #stalls = 0;
  /** The bytes of an incomplete message, and the timer that gives up waiting for the rest. */
  #start: Buffer[] = [];
  #startBytes = 0;
  #timer: NodeJS.Timeout | undefined;
  #mayLinger = true;
  /** Set once a cut has chosen the last message. */
  #isClosing = false;

  constructor(link: Link, side: Side) {
    const other = side === 'client' ? 'server' : 'client';
    this.#from = link.connection.names[side];
    this.#to = link.connection.names[other];
    this.#link = link;
    this.#side = side;
    this.#source = link.sockets[side];
    this.#target = link.sockets[other];
    this.#source.on('data', (chunk: Buffer) => this.#receive(chunk));
    this.#source.on('end', () => this.#finish('end'));
    this.#source.on('close', (hadError) => hadError && this.#finish('reset'));
    this.#target.on('drain', () => this.pump());
    this.#target.on('close', () => this.pump());
    this.#source.resume();
  }

  hold(): () => void {
    this.#holds++;
    return () => {
      this.#holds--;
      this.pump();
    };
  }

  beginOutage(): () => void {
    return this.#link.connection.beginOutage();
  }

  cut(isAfter = false): void {
    if (isAfter) {
      this.#isClosing = true;
      return;
    }
    // What was delivered before this message must still go out.
    while (this.#target.writableCorked) this.#target.uncork();
    this.#source.destroy();
    this.#target.destroy();
  }

  /** Closes both ends for a partition. */
  reset(): void {
    this.#link.isReset = true;
    this.cut();
  }

  /** Delivers queued items until one has to wait. */
  pump(): void {
    const [queue, target] = [this.#queue, this.#target];
    let done = 0;
    target.cork();
    for (const item of queue) {
      if (target.destroyed || this.#isClosing || !this.#deliver(item)) break;
      done++;
    }
    target.uncork();
    if (target.destroyed || this.#isClosing) [this.#queue, this.#queuedBytes] = [[], 0];
    else queue.splice(0, done);
    const isFull = this.#queuedBytes > MAX_QUEUED_BYTES || target.writableNeedDrain;
    if (isFull) this.#source.pause();
    else this.#source.resume();
  }

  /** @returns whether the item has left the queue */
  #deliver(item: Item): boolean {
    const block = this.#link.blockOf(this.#from, this.#to);
    if (this.#holds > 0 || block === 'hold') {
      this.#stalls++;
      return false;
    }
    if (typeof item === 'string') {
      this.#close(item);
      return true;
    }
    const { bytes, event, message, hadTurn, stalls } = item;
    if (block === 'reset') this.reset();
    else if (event && !hadTurn) {
      item.hadTurn = true;
      this.#link.journal.turn(event, this);
      if (!this.#target.destroyed && !this.#isClosing && this.#holds > 0) return this.#deliver(item);
    }
    const delivered = this.#isClosing ? 'last' : stalls === this.#stalls ? undefined : 'held';
    const fate = this.#target.destroyed ? 'cut' : delivered;
    this.#queuedBytes -= bytes.length;
    if (!this.#target.destroyed && bytes.length > 0) this.#target.write(bytes);
    if (fate === 'last') {
      this.#source.destroy();
      this.#target.destroySoon();
    }
    if (event && message) this.#link.connection.depart(event, message, fate);
    return true;
  }

  /** An end leaves the other direction open. A reset follows the bytes that are still to be written. */
  #close(how: 'end' | 'reset'): void {
    const target = this.#target;
    if (how === 'end') target.end();
    else if (target.writableLength > 0 || target.writableEnded) target.end(() => target.destroy());
    else target.resetAndDestroy();
  }

  #receive(chunk: Buffer): void {
    const messages = this.#link.connection.dissector.read(this.#side, chunk);
    if (messages.length === 0 && this.#shouldLinger(chunk)) {
      this.#start.push(chunk);
      this.#startBytes += chunk.length;
      this.#timer ??= setTimeout(() => this.#stopLingering(), LINGER_MS);
      return;
    }
    this.#mayLinger = messages.length > 0 || (this.#mayLinger && this.#start.length === 0);
    this.#enqueue(chunk, messages);
    this.pump();
  }

  #shouldLinger({ length }: Buffer): boolean {
    const isSmall = this.#startBytes + length < MAX_MESSAGE_BYTES;
    const { journal, connection } = this.#link;
    return this.#mayLinger && isSmall && journal.isGated && connection.dissector.isInMessage(this.#side);
  }

  #stopLingering(): void {
    this.#mayLinger = false;
    this.#enqueue(NO_BYTES, []);
    this.pump();
  }

  #finish(how: 'end' | 'reset'): void {
    this.#enqueue(NO_BYTES, how === 'end' ? this.#link.connection.dissector.end(this.#side) : []);
    this.#queue.push(how);
    this.pump();
  }

  /** Queues a chunk, after the bytes that lingered, in one piece for each message. */
  #enqueue(chunk: Buffer, messages: readonly Message[]): void {
    const { connection, isBetweenReplicas } = this.#link;
    const offset = this.#startBytes;
    const all = offset > 0 ? Buffer.concat([...this.#start, chunk]) : chunk;
    clearTimeout(this.#timer);
    [this.#start, this.#startBytes, this.#timer] = [[], 0, undefined];
    const startOf = (message: Message | undefined): number =>
      message === undefined ? all.length : message.start && message.start + offset;
    let at = startOf(messages[0]);
    if (at > 0) this.#queue.push({ bytes: all.subarray(0, at) });
    for (const [i, message] of messages.entries()) {
      const end = Math.max(at, startOf(messages[i + 1]));
      const event = connection.arrive(this.#side, message, { isBetweenReplicas });
      this.#queue.push({ bytes: all.subarray(at, end), event, message, stalls: this.#stalls });
      at = end;
    }
    this.#queuedBytes += all.length;
  }
}
