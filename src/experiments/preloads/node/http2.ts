/**
 * Diverts the bytes of HTTP/2 client sessions through JavaScript, so that they can be reported and delayed. A
 * session's native part reads and writes the socket's handle directly, so it is given a substitute handle that leads
 * to a link (`link.ts`), the reported form of a connection. The session keeps its real socket, with its addresses,
 * events and lifetime. An origin is the source line that made a request, and a receipt calls back once bytes are
 * really written.
 */

import { Buffer } from 'node:buffer';
import { Duplex } from 'node:stream';
import type { Origin } from '../protocol.ts';
import { findCaller, originOf } from './callers.ts';
import { type Channel, linkOf } from './link.ts';
import { type Receipt, writeWithReceipt } from './outbox.ts';
import { isWatching } from './unwatched.ts';
import { after, apply, type Callable, callThrough, field, isObject, symbolOf, wrap } from './wrap.ts';

/** The handle that Node.js puts over a plain `Duplex`. */
interface JsStream {
  readBuffer(bytes: Buffer): void;
  finishWrite(request: object, status: number): void;
}

type Request = Duplex & { readonly id?: number; readonly pending: boolean };

/** The origin of each open stream of a session, by the stream's id. */
type Origins = Map<number | undefined, Origin>;

const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const FRAME_HEADER_BYTES = 9;
const { nextTick } = process;
const origins = new WeakMap<object, Origins>();
/** For each request, the receipt for the bytes that it has sent so far. */
const receipts = new WeakMap<Origin, Receipt>();
/** The substitute handles. A session's native part does not keep its handle from being garbage collected. */
const handles = new WeakMap<object, JsStream>();

/** Whether the bytes of a client's session pass through a link, or will once the session has connected. */
export function isDiverted(session: unknown): boolean {
  const native = hidden(session, 'kHandle');
  return isObject(native) ? handles.has(native) : linkOf(hidden(session, 'socket')) !== undefined;
}

export function watchHttp2(http2: unknown): void {
  let isHooked = false;
  wrap(http2, 'connect', (connect, self, args) => {
    if (!isHooked && isWatching()) {
      isHooked = true;
      hookSessions(connect);
    }
    return callThrough(connect, self, args);
  });
}

/** Node.js exports none of these classes, so they are taken from a session that is connected to nothing. */
function hookSessions(connect: Callable): void {
  const createConnection = (): Duplex =>
    new Duplex({ read() {}, write: (_bytes, _encoding, done) => done() });
  const sample = connect('http://localhost', { createConnection }) as { destroy(): void };
  const native = hidden(sample, 'kHandle');
  const Handle = field(field(hidden(sample, 'socket'), '_handle'), 'constructor') as new () => JsStream;
  sample.destroy();
  if (!isObject(native) || !Handle) return;
  after(Object.getPrototypeOf(sample), 'request', (stream, session) => {
    if (isObject(session)) noteOrigin(stream as Request, originsOf(session));
  });
  // `consume` is called once the socket is connected, so it is known by then whether the link is reported. If not,
  // the real handle stays.
  wrap(Object.getPrototypeOf(native), 'consume', (consume, self, args) => {
    const session = hidden(self, 'owner_symbol');
    if (!isObject(self) || !isObject(session)) return apply(consume, self, args);
    const channel = linkOf(hidden(session, 'socket'))?.divert((bytes) =>
      handles.get(self)?.readBuffer(bytes),
    );
    if (channel) handles.set(self, attach(new Handle(), channel, originsOf(session)));
    return apply(consume, self, channel ? [handles.get(self)] : args);
  });
}

function attach(handle: JsStream, channel: Channel, known: Origins): JsStream {
  return Object.assign(handle, {
    isClosing: () => false,
    onreadstart: () => channel.setReading(true),
    onreadstop: () => channel.setReading(false),
    /** Discards what arrives after the session has ended. */
    onread() {},
    onwrite(request: object, chunks: Buffer[]): number {
      const parts = byRequest(Buffer.concat(chunks), known);
      // A session learns of a broken connection from its socket, and must not be called back from within its write.
      const sendNext = (error?: Error | null): void => {
        const { done, value } = parts.next();
        if (done || error) nextTick(() => handle.finishWrite(request, 0));
        else
          channel.write(value.bytes, value.origin, (failure) => {
            if (value.origin) receipts.set(value.origin, channel.receipt());
            sendNext(failure);
          });
      };
      sendNext();
      return 0;
    },
  });
}

/**
 * Splits a write, which has whole frames of any number of requests, so that each request is reported with its own
 * source line. A frame's header has its length in the first 3 bytes, and its stream id at offset 5.
 */
function* byRequest(bytes: Buffer, known: Origins): Generator<{ bytes: Buffer; origin: Origin | undefined }> {
  let start = 0;
  let origin: Origin | undefined;
  let at = bytes.toString('latin1', 0, PREFACE.length) === PREFACE ? PREFACE.length : 0;
  for (; at + FRAME_HEADER_BYTES <= bytes.length; at += FRAME_HEADER_BYTES + bytes.readUIntBE(at, 3)) {
    const next = known.get(bytes.readUInt32BE(at + 5)) ?? origin;
    if (origin && next !== origin) {
      yield { bytes: bytes.subarray(start, at), origin };
      start = at;
    }
    origin = next;
  }
  yield { bytes: bytes.subarray(start), origin };
}

function noteOrigin(stream: Request, known: Origins): void {
  const origin = originOf(findCaller() ?? {});
  const note = (): void => void known.set(stream.id, origin);
  if (stream.pending) stream.once('ready', note);
  else note();
  stream.once('close', () => known.delete(stream.id));
  // A session that waited for a held write would also stop reading, so only the program is made to wait.
  const receipt: Receipt = (done) => (receipts.get(origin) ?? ((now) => now()))(done);
  for (const name of ['write', 'end'])
    wrap(stream, name, (real, _self, args) => writeWithReceipt(stream, real, args, () => receipt));
  wrap(stream, 'emit', (emit, _self, args) => {
    if (args[0] !== 'finish') return apply(emit, stream, args);
    receipt(() => apply(emit, stream, args));
    return true;
  });
}

function originsOf(session: object): Origins {
  const known: Origins = origins.get(session) ?? new Map();
  origins.set(session, known);
  return known;
}

function hidden(owner: unknown, description: string): unknown {
  const key = isObject(owner) && symbolOf(owner, description);
  return key ? field(owner, key) : undefined;
}
