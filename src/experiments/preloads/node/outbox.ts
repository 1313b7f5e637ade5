/** The writes of a link that are held, or queue behind one that is. To the program they are on their way. */

import type { Buffer } from 'node:buffer';
import { ANSWERS, type Answer } from '../protocol.ts';

export type Done = (error?: Error | null) => void;

export interface Parcel {
  readonly bytes: Buffer;
  answer: Answer;
  /** Set if the program still waits for this write. */
  done?: Done;
}

export interface Outbox {
  isEmpty(): boolean;
  add(parcel: Parcel, done: Done): void;
  /** Sends what has been answered. */
  pump(): void;
  /** Sends all, whatever the answers. */
  flush(): void;
  whenEmpty(action: () => void): void;
}

/** Beyond this the program is made to wait, as by the buffers of a network. */
export const MAX_QUEUED_BYTES = 4 * 2 ** 20;

/** A process that exits has been told that these were sent, so they are. */
const filled = new Set<Outbox>();
const flushAll = (): void => {
  for (const outbox of filled) outbox.flush();
};

/** @param fail gets no error if the link is to be cut */
export function newOutbox(
  write: (bytes: Buffer, done: Done) => void,
  fail: (error?: Error) => Error,
): Outbox {
  const parcels: Parcel[] = [];
  const actions: (() => void)[] = [];
  let size = 0;
  let isWriting = false;
  let isPumping = false;

  function abandon(cause?: Error): void {
    const error = fail(cause);
    for (const { done } of parcels.splice(0)) done?.(error);
  }

  /** One at a time, which TLS demands. */
  function send(parcel: Parcel): void {
    isWriting = true;
    write(parcel.bytes, (error) => {
      isWriting = false;
      if (error) abandon(error);
      else {
        size -= parcel.bytes.length;
        parcels.shift();
        parcel.done?.();
      }
      outbox.pump();
    });
  }

  const outbox: Outbox = {
    isEmpty: () => parcels.length === 0,
    add(parcel, done) {
      if (filled.size === 0) process.on('exit', flushAll);
      filled.add(outbox);
      parcels.push(parcel);
      size += parcel.bytes.length;
      if (size > MAX_QUEUED_BYTES) parcel.done = done;
      else done();
      outbox.pump();
    },
    pump() {
      if (isPumping) return;
      isPumping = true;
      try {
        for (let [next] = parcels; next && !isWriting && next.answer !== ANSWERS.wait; [next] = parcels) {
          if (next.answer === ANSWERS.cut) abandon();
          else send(next);
        }
      } finally {
        isPumping = false;
      }
      if (parcels.length > 0) return;
      if (filled.delete(outbox) && filled.size === 0) process.off('exit', flushAll);
      for (const action of actions.splice(0)) action();
    },
    flush() {
      for (const parcel of parcels) if (parcel.answer === ANSWERS.wait) parcel.answer = ANSWERS.go;
      outbox.pump();
    },
    whenEmpty: (action) => void actions.push(action),
  };
  return outbox;
}
