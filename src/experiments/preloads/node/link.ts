/**
 * A link is one client socket of the watched program. Its bytes are reported in both directions, and delivered in
 * order once the core has answered. The core is the part of dsdebug that gets the reports of a watched program and
 * decides on faults. The answer `go` delivers the bytes, `wait` holds them, `cut` resets the connection, and `last`
 * delivers them and then ends the connection. Held writes queue in the outbox, and held reads in the inbox.
 */

import { Buffer } from 'node:buffer';
import { Socket } from 'node:net';
import timers from 'node:timers';
import { ANSWERS, type Answer, type Origin } from '../protocol.ts';
import { type Caller, findCaller, originOf } from './callers.ts';
import { noteCut } from './connecting.ts';
import { ask, askOrWait, isOpen, nextNumber } from './gate.ts';
import { type Done, MAX_QUEUED_BYTES, type Receipt, writeWithReceipt } from './outbox.ts';
import { NO_BYTES, newSender, restartIdleTime } from './sender.ts';
import { chunksOf, reportBytes } from './sent-bytes.ts';
import { currentTask, inTask } from './tasks.ts';
import { keepChanges } from './undo.ts';
import { apply, type Callable, callThrough, field, isCallable, isObject, symbolOf, wrap } from './wrap.ts';

interface Link {
  readonly caller: Caller;
  readonly path: string | undefined;
  /** The number of the raced operation that wrote last. Incoming bytes are attributed to that operation. */
  task(): number | undefined;
  /** Stops reporting this link, as when a TLS socket takes over the connection. */
  handOver(): void;
  /** From now on `read` gets the bytes in place of the socket's stream. Undefined if the link is not reported. */
  divert(read: (bytes: Buffer) => void): Channel | undefined;
}

/** The connection of a socket, for code that bypasses the socket's stream, such as an HTTP/2 session. */
export interface Channel {
  /** `done` is called when the channel can take more, which may be before the bytes are written. */
  write(bytes: Buffer, origin: Origin | undefined, done: Done): void;
  receipt(): Receipt;
  /** Returns a status of libuv. */
  setReading(isReading: boolean): number;
}

interface Arrival {
  readonly push: Callable;
  readonly args: unknown[];
  readonly task: number | undefined;
  answer: Answer;
}

/** The replacements for the methods of a socket. A socket that connects again gets new ones. */
type Hooks = Record<
  (typeof HOOKED)[number] | 'onread' | 'onactivity',
  (real: Callable, args: unknown[]) => unknown
>;

const HOOKED = ['write', '_writeGeneric', 'end', '_final', '_destroy', 'push'] as const;
const { setImmediate } = timers;
const { nextTick } = process;
const links = new WeakMap<object, Link & { readonly hooks: Hooks }>();
let reportsEnds = false;

/** From now on the end of a client's stream is reported too, and can be late. */
export function watchEnds(): void {
  reportsEnds = true;
}

export function linkOf(socket: unknown): Link | undefined {
  return isObject(socket) ? links.get(socket) : undefined;
}

/**
 * @param earlier set for a socket that is open already. `input` is where replies arrive: for a child's stdin, its
 * stdout.
 */
export function watchLink(
  socket: Socket,
  caller: Caller,
  path: string | undefined,
  earlier?: { readonly input: Socket },
): void {
  const input = earlier?.input ?? socket;
  if (!links.has(socket)) hook(socket);
  if (input !== socket && !links.has(input)) hookAs(input, 'push', 'push');
  const link = nextNumber();
  const inbox: Arrival[] = [];
  let state: 'new' | 'reported' | 'ignored' = 'new';
  let isConnected = earlier !== undefined;
  let task = currentTask();
  let queuedBytes = 0;
  let reader: ((bytes: Buffer) => void) | undefined;
  let isReading = true;
  /** The code that called `end`. */
  let ender: Caller | undefined;
  const sender = newSender(socket, (later) => {
    if (!reportsEnds || state !== 'reported') return ANSWERS.go;
    return askOrWait({ type: 'send', link, base64: '', ...originOf(ender ?? findCaller() ?? {}) }, (late) =>
      later(dropAfter(late)),
    );
  });
  const { outbox, fail } = sender;

  function isReported(): boolean {
    if (state === 'new' && !socket.connecting) state = announce() ? 'reported' : 'ignored';
    return state === 'reported' && isOpen();
  }

  function announce(): boolean {
    const { remoteAddress: host, remotePort: port, localPort } = socket;
    const address = path === undefined ? host && port && { host, port } : { path };
    if (!address) return false;
    const known = { ...(localPort !== undefined && { localPort }), ...(earlier && { isUnderway: true }) };
    return ask({ type: 'connect', link, address, ...known, ...originOf(caller) }) !== ANSWERS.ignore;
  }

  /** Turns `last` into `go`. Once the bytes are delivered, both ends see the end of the stream. */
  function dropAfter(answer: Answer): Answer {
    if (answer !== ANSWERS.last) return answer;
    noteCut();
    const drop = (error?: Error | null): void => {
      if (error || socket.destroyed) return;
      apply(Object.getPrototypeOf(socket)._final, socket, [() => {}]);
      input.push(null);
      input.read(0);
    };
    setImmediate(() => outbox.receipt()(drop));
    return ANSWERS.go;
  }

  function give({ push, args, task: owner }: Arrival): unknown {
    const [chunk] = args;
    if (reader === undefined || !Buffer.isBuffer(chunk)) return inTask(owner, () => apply(push, input, args));
    reader(chunk);
    // The stream asks for more only after a push.
    return apply(push, socket, [NO_BYTES]);
  }

  function deliver(): void {
    for (let [next] = inbox; next && isReading && next.answer !== ANSWERS.wait; [next] = inbox) {
      inbox.shift();
      restartIdleTime(socket);
      if (next.answer === ANSWERS.cut) fail('read');
      else give(next);
      // As Node.js does, so that the end is emitted without a reader.
      if (next.args[0] === null) input.read(0);
    }
    if (inbox.length === 0) queuedBytes = 0;
  }

  const hooks: Hooks = {
    write: (real, args) => writeWithReceipt(socket, real, args, outbox.receipt),

    _writeGeneric(real, args) {
      const isOnWire = !socket.connecting && field(socket, '_handle');
      if (!isOnWire || (!isReported() && outbox.isEmpty())) return apply(real, socket, args);
      // Only a channel passes a fifth argument.
      const origin = (args[4] as Origin | undefined) ?? originOf(findCaller() ?? {});
      task = origin.thread;
      return sender.write(real, args, (later) =>
        dropAfter(reportBytes(link, chunksOf(args), origin, (late) => later(dropAfter(late)))),
      );
    },

    end(real, args) {
      if (reportsEnds && state !== 'ignored') ender ??= findCaller();
      return callThrough(real, socket, args);
    },

    _final(real, args) {
      if (reportsEnds) isReported();
      return sender.end(real, args);
    },

    push(real, args) {
      const [chunk] = args;
      const arrival: Arrival = { push: real, args, task, answer: ANSWERS.go };
      const base64 = Buffer.isBuffer(chunk) ? chunk.toString('base64') : '';
      if ((base64 !== '' || chunk === null) && isReported())
        arrival.answer = askOrWait({ type: 'receive', link, base64 }, (late) => {
          arrival.answer = dropAfter(late);
          deliver();
        });
      arrival.answer = dropAfter(arrival.answer);
      if (inbox.length === 0 && arrival.answer === ANSWERS.go) return give(arrival);
      inbox.push(arrival);
      if (Buffer.isBuffer(chunk)) queuedBytes += chunk.length;
      deliver();
      return queuedBytes <= MAX_QUEUED_BYTES;
    },

    /** Node.js calls this just before `push`, to restart the socket's timeout. Held bytes must not restart it. */
    onactivity(real, args) {
      if (!socket.timeout || !isReported()) return apply(real, socket, args);
      return nextTick(() => inbox.length === 0 && !socket.destroyed && restartIdleTime(socket));
    },

    /** With the `onread` option, the next read overwrites the program's buffer, so a hold blocks the whole thread. */
    onread(real, args) {
      const [size, view] = args as [number, Uint8Array];
      const base64 = (): string => Buffer.from(view.buffer, view.byteOffset, size).toString('base64');
      const isCut =
        isReported() && dropAfter(ask({ type: 'receive', link, base64: base64() })) === ANSWERS.cut;
      return isCut ? void fail('read') : inTask(task, () => apply(real, socket, args));
    },

    _destroy(real, args) {
      const isByServer = /^(?:ECONNRESET|EPIPE)$/.test(String(field(args[0], 'code')));
      const wasReported = isConnected ? isReported() : state === 'reported';
      if (input === socket) inbox.length = 0;
      // A connection that is broken has no end to wait for.
      if (isByServer) state = 'ignored';
      sender.close();
      state = 'ignored';
      if (wasReported) ask({ type: 'close', link, isByServer });
      return sender.destroy(real, args);
    },
  };

  function handOver(): void {
    outbox.flush();
    if (state === 'reported') ask({ type: 'close', link });
    state = 'ignored';
  }

  function divert(read: (bytes: Buffer) => void): Channel | undefined {
    // With `onread` the bytes would go to the program.
    if (field(socket, symbolOf(socket, 'kBufferCb') ?? '')) handOver();
    if (!isReported()) return undefined;
    reader = read;
    keepChanges(socket);
    return {
      write: (bytes, origin, done) =>
        apply(Reflect.get(socket, '_writeGeneric'), socket, [false, bytes, 'buffer', done, origin ?? {}]),
      receipt: outbox.receipt,
      setReading(isWanted) {
        isReading = isWanted;
        if (isWanted && inbox.length > 0) setImmediate(deliver);
        const handle = field(socket, '_handle');
        const change = field(handle, isWanted ? 'readStart' : 'readStop');
        return isCallable(change) ? Number(apply(change, handle, [])) : 0;
      },
    };
  }

  for (const end of [socket, input])
    links.set(end, { caller, path, hooks, handOver, divert, task: () => task });
  if (earlier) return;
  // A link is announced to the core with its first bytes. A silent link is announced once it is clear that TLS did
  // not take it over.
  socket.prependOnceListener('encrypted' in socket ? 'secureConnect' : 'connect', () => {
    isConnected = true;
    setImmediate(isReported).unref();
  });
}

/** Only this socket is touched, so those of servers and of standard output cost nothing. */
function hook(socket: Socket): void {
  for (const name of HOOKED) hookAs(socket, name, name);
  const onread = symbolOf(socket, 'kBufferCb');
  if (onread) hookAs(socket, onread, 'onread');
  const onactivity = symbolOf(Socket.prototype, 'kUpdateTimer');
  if (onactivity) hookAs(socket, onactivity, 'onactivity');
}

function hookAs(socket: Socket, key: PropertyKey, name: keyof Hooks): void {
  wrap(socket, key, (real, _self, args) => links.get(socket)?.hooks[name](real, args));
}
