/**
 * The queue of writes to a socket or pipe that a fault holds (delays), and of the writes behind them. Each write is a
 * parcel with an answer from dsdebug: `go` sends it, `wait` holds it, and `cut` fails the connection. Parcels leave
 * in order.
 */

import { Buffer } from 'node:buffer';
import type { Writable } from 'node:stream';
import { ANSWERS, type Answer } from '../protocol.ts';
import { atExit } from './exit.ts';
import { apply, type Callable, isCallable } from './wrap.ts';

export type Done = (error?: Error | null) => void;

/** Calls back when certain bytes have been written, at once if they have. */
export type Receipt = (done: Done) => void;

interface Parcel {
  readonly bytes: Buffer;
  answer: Answer;
}

export interface Outbox {
  isEmpty(): boolean;
  isFull(): boolean;
  add(parcel: Parcel): void;
  /** A receipt for all parcels that were added so far. */
  receipt(): Receipt;
  /** Sends the parcels at the front of the queue that no longer wait. */
  pump(): void;
  /** Releases all parcels that wait, and sends them. */
  flush(): void;
}

/** With more bytes queued than this, the program has to wait, as it would for full network buffers. */
export const MAX_QUEUED_BYTES = 4 * 2 ** 20;

/** @param fail destroys the connection. It is called without an error for the answer `cut`. */
export function newOutbox(
  write: (bytes: Buffer, done: Done) => void,
  fail: (error?: Error) => Error,
): Outbox {
  const parcels: Parcel[] = [];
  /** The callbacks that wait for each queued parcel. */
  const followers = new Map<Parcel | undefined, Done[]>();
  let size = 0;
  let isWriting = false;
  let isPumping = false;
  let cancel: (() => void) | undefined;

  function remove(count: number, error?: Error): void {
    const due = parcels.splice(0, count).flatMap((parcel) => {
      const waiting = followers.get(parcel) ?? [];
      followers.delete(parcel);
      size -= parcel.bytes.length;
      return waiting;
    });
    if (parcels.length === 0) cancel?.();
    for (const done of due) done(error);
  }

  /**
   * Sends all parcels that are ready in a single write, because TLS takes one write at a time and an exit leaves time
   * for only one.
   */
  function send(): void {
    const stop = parcels.findIndex(({ answer }) => answer !== ANSWERS.go);
    const ready = parcels.slice(0, stop < 0 ? undefined : stop).map(({ bytes }) => bytes);
    isWriting = true;
    write(ready.length === 1 && ready[0] ? ready[0] : Buffer.concat(ready), (error) => {
      isWriting = false;
      if (error) remove(parcels.length, fail(error));
      else remove(ready.length);
      outbox.pump();
    });
  }

  const outbox: Outbox = {
    isEmpty: () => parcels.length === 0,
    isFull: () => size > MAX_QUEUED_BYTES,
    add(parcel) {
      // Without the hold, the kernel would have these bytes, and deliver them after an exit.
      if (parcels.length === 0) cancel = atExit(outbox.flush);
      parcels.push(parcel);
      followers.set(parcel, []);
      size += parcel.bytes.length;
    },
    receipt() {
      const last = parcels.at(-1);
      return (done) => {
        const waiting = followers.get(last);
        if (waiting) waiting.push(done);
        else done();
      };
    },
    pump() {
      if (isPumping) return;
      isPumping = true;
      try {
        for (let [next] = parcels; next && !isWriting && next.answer !== ANSWERS.wait; [next] = parcels) {
          if (next.answer === ANSWERS.cut) remove(parcels.length, fail());
          else send();
        }
      } finally {
        isPumping = false;
      }
    },
    flush() {
      for (const parcel of parcels) if (parcel.answer === ANSWERS.wait) parcel.answer = ANSWERS.go;
      outbox.pump();
    },
  };
  return outbox;
}

/**
 * Calls `write` or `end` of a stream, and keeps its callback from running before the bytes are written: a program that has
 * been called back may be killed, and must lose nothing. The stream itself goes on, so that later writes keep their
 * places and their source lines.
 */
export function writeWithReceipt(
  stream: Writable,
  write: Callable,
  args: unknown[],
  receipt: () => Receipt,
): unknown {
  const at = args.findLastIndex(isCallable);
  if (at < 0) return apply(write, stream, args);
  const callback = args[at] as Done;
  let own: Receipt | undefined;
  const result = apply(
    write,
    stream,
    args.with(at, (...given: Parameters<Done>) =>
      given[0]
        ? callback(...given)
        : (own ?? receipt())((error) => (error ? callback(error) : callback(...given))),
    ),
  );
  // Otherwise the callback would also wait for what is written later in this tick.
  if (stream.writableLength === 0) own = receipt();
  return result;
}
