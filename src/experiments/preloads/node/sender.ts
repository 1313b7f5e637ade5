/**
 * The writing side of a socket or a pipe, whose writes and end a fault can delay. Each is reported to dsdebug, which
 * answers `go`, `wait` (hold it) or `cut` (reset the connection). Held writes queue in order as parcels in the
 * outbox.
 */

import { Buffer } from 'node:buffer';
import type { Socket } from 'node:net';
import { ANSWERS } from '../protocol.ts';
import { noteCut } from './connecting.ts';
import { type Done, newOutbox, type Outbox } from './outbox.ts';
import { systemError } from './outcomes.ts';
import { chunksOf } from './sent-bytes.ts';
import type { Asking } from './steps.ts';
import { apply, type Callable, field, isCallable } from './wrap.ts';

/** `write`, `end` and `destroy` take the place of the socket's `_writeGeneric`, `_final` and `_destroy`. */
interface Sender {
  readonly outbox: Outbox;
  write(real: Callable, args: unknown[], asking: Asking): unknown;
  end(real: Callable, args: unknown[]): unknown;
  destroy(real: Callable, args: unknown[]): unknown;
  /** Reports the end of a socket that is being destroyed, for a caller that needs this done before `destroy`. */
  close(): void;
  /** Destroys the socket. Without a cause its connection is reset. */
  fail(syscall: string, cause?: Error): Error;
}

export const NO_BYTES = Buffer.alloc(0);

/** @param askToEnd is used once, before the other side is told that no more will come */
export function newSender(socket: Socket, askToEnd: Asking): Sender {
  /** The socket or, after it was destroyed, the copy from `detach` that keeps its connection. */
  let carrier = socket;
  let hasEnded = false;
  const outbox = newOutbox(
    (bytes, done) => {
      if (bytes.length === 0) return done();
      // This write must not restart the idle timeout, which has run since the program wrote.
      const timeless: Socket = Object.create(carrier, { _unrefTimer: { value() {} } });
      // An error after the peer has ended is ignored: a slow network would have taken these bytes, and the reset
      // would never be read.
      const written: Done = (error) => done(socket.readableEnded && socket.remotePort ? undefined : error);
      apply(Object.getPrototypeOf(socket)._writeGeneric, timeless, [false, bytes, 'buffer', written]);
    },
    (error) => fail('write', error),
  );

  function fail(syscall: string, cause?: Error): Error {
    const error = cause ?? systemError('ECONNRESET', syscall, `${syscall} ECONNRESET`);
    const canReset = isCallable(field(field(carrier, '_handle'), 'reset')) && !socket.writableEnded;
    if (cause === undefined && canReset) Reflect.set(carrier, 'resetAndClosing', true);
    if (cause === undefined) noteCut();
    hasEnded = true;
    if (carrier === socket) socket.destroy(error);
    return error;
  }

  /** Reports the end of the stream, and returns whether it is held. A held end is a parcel without bytes. */
  function holdsEnd(): boolean {
    if (hasEnded || !field(socket, '_handle')) return false;
    hasEnded = true;
    const answer = askToEnd((late) => {
      parcel.answer = late;
      outbox.pump();
    });
    const parcel = { bytes: NO_BYTES, answer };
    if (answer === ANSWERS.wait) outbox.add(parcel);
    return answer === ANSWERS.wait;
  }

  function close(): void {
    if (!field(socket, 'resetAndClosing')) holdsEnd();
  }

  return {
    outbox,
    close,
    fail,

    write(real, args, asking) {
      const answer = asking((late) => {
        parcel.answer = late;
        outbox.pump();
      });
      if (outbox.isEmpty() && answer === ANSWERS.go) return apply(real, socket, args);
      const done = args[3] as Done;
      if (outbox.isEmpty() && answer === ANSWERS.cut) return done(fail('write'));
      // The bytes are copied, since the program may fill its buffer again.
      const parcel = { bytes: Buffer.concat(chunksOf(args)), answer };
      // Node.js keeps a write here until the connection is made.
      Object.assign(socket, { _pendingData: null, _pendingEncoding: '' });
      restartIdleTime(socket);
      outbox.add(parcel);
      // Like a callback, `drain` says that the bytes have left.
      if (outbox.isFull() || socket.writableNeedDrain) outbox.receipt()(done);
      else done();
      return outbox.pump();
    },

    end(real, args) {
      // Node.js calls `_final` again once the connection is made.
      if (socket.connecting) return apply(real, socket, args);
      const [done, written] = [args[0] as Done, outbox.receipt()];
      if (!holdsEnd()) return written((error) => (error ? done(error) : apply(real, carrier, args)));
      // Only the other side waits for the end, as on a slow network.
      outbox.receipt()((error) => error || apply(real, carrier, [() => {}]));
      return written(done);
    },

    destroy(real, args) {
      close();
      if (!outbox.isEmpty() && !field(socket, 'resetAndClosing')) {
        const heir = detach(socket);
        carrier = heir;
        outbox.receipt()(() => apply(real, heir, [null, () => {}]));
      }
      return apply(real, socket, args);
    },
  };
}

export function restartIdleTime(socket: Socket): void {
  apply(Reflect.get(socket, '_unrefTimer'), socket, []);
}

/**
 * Moves the connection of a socket that is being destroyed to a silent copy. So a request that is held still arrives
 * after its sender has given up, as it does on a slow network.
 */
function detach(socket: Socket): Socket {
  const heir: Socket = Object.create(socket, { emit: { value: () => false } });
  // Node.js takes bytes that arrive for a destroyed socket for the number of an error.
  const handle = field(socket, '_handle');
  const readStop = field(handle, 'readStop');
  if (isCallable(readStop)) apply(readStop, handle, []);
  for (const name of ['_handle', 'ssl'].filter((each) => each in socket)) {
    Reflect.set(heir, name, field(socket, name));
    Reflect.set(socket, name, null);
  }
  return heir;
}
