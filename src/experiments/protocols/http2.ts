/**
 * Parses HTTP/2 without TLS (RFC 9113), including gRPC, into messages with a line of text ("words") each, and pairs
 * responses with requests by stream. hpack.js decodes the header blocks. A frame is only a header of nine bytes and a
 * payload, and is read here.
 */
import { createRequire } from 'node:module';
import type * as Hpack from 'hpack.js';
import { nowMs } from '../clock.ts';
import { meaningOfChore } from '../events/meaning.ts';
import { Body, bodyWords, httpOutcome, isBinary, partWords } from './body.ts';
import { MAX_MESSAGE_BYTES, type Message, type Progress, type Side } from './dissector.ts';
import { grpcRequestFacts, grpcStatus, readGrpc } from './grpc.ts';
import {
  binaryPartMeaning,
  grpcMeaning,
  httpRequestMeaning,
  httpResponseMeaning,
  partMeaning,
} from './http-meaning.ts';
import { asksForEvents, httpRequestFacts, type RequestFacts, secretIn, shownTarget } from './http-request.ts';
import { Input, type Parser, type Protocol } from './input.ts';
import { learnHeader, veiled } from './secrets.ts';
import { StreamedBody } from './streamed-body.ts';
import { joinWords, wordsOf } from './words.ts';

export const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const FRAME = { data: 0, headers: 1, reset: 3, pushPromise: 5, goAway: 7, continuation: 9 } as const;
const FLAG = { endStream: 1, endHeaders: 4, padded: 8, priority: 0x20 } as const;
const ERRORS = [
  'NO_ERROR PROTOCOL_ERROR INTERNAL_ERROR FLOW_CONTROL_ERROR SETTINGS_TIMEOUT STREAM_CLOSED FRAME_SIZE_ERROR',
  'REFUSED_STREAM CANCEL COMPRESSION_ERROR CONNECT_ERROR ENHANCE_YOUR_CALM INADEQUATE_SECURITY HTTP_1_1_REQUIRED',
].flatMap((names) => names.split(' '));
/** With more open streams than this, the oldest is forgotten. */
const MAX_STREAMS = 512;
const MAX_HEADER_BYTES = 1024 * 1024;
const INITIAL_TABLE_BYTES = 4096;

type Fields = Map<string, string>;

interface Stream {
  client?: Half;
  server?: Half;
  /** The request, until it is answered. */
  request?: Message | undefined;
  /**
   * `isSecret`: the path names a secret, so both sides are masked. `isAnswerSecret`: a payload of the client does, so
   * the answer is masked.
   */
  isSecret: boolean;
  isAnswerSecret?: boolean;
  readonly progress: Progress;
}

/** What one side sends on a stream. */
class Half {
  isEnded = false;
  /** The request or status line, until it is emitted. */
  private head: string;
  /** Set for the client. */
  private readonly facts: RequestFacts | undefined;
  private readonly status: number;
  private readonly encoding: string | undefined;
  /** Set if the body may be streamed. */
  private readonly parts: StreamedBody | undefined;
  private readonly body = new Body();
  private isSkipping = false;
  private isText = false;
  private readonly grpc: Input | undefined;
  private readonly input: Input;
  private readonly stream: Stream;

  constructor(input: Input, stream: Stream, fields: Fields) {
    this.input = input;
    this.stream = stream;
    for (const [name, value] of fields) learnHeader(name, value);
    const [method, type] = [fields.get(':method'), fields.get('content-type') ?? ''];
    const path = wordsOf(Buffer.from(fields.get(':path') ?? fields.get(':authority') ?? '', 'latin1'));
    this.status = Number(fields.get(':status'));
    this.encoding = fields.get('content-encoding');
    if (/^application\/grpc(?:$|[+;])/.test(type) && (method || this.status === 200)) {
      this.grpc = new Input((data) => readGrpc(data, fields.get('grpc-encoding'), this.emit.bind(this)));
      this.head = method ? `gRPC ${path}` : '';
      if (method) this.facts = grpcRequestFacts(path, fields.get('grpc-timeout'));
    } else {
      this.head = method ? `${method} ${shownTarget(path)} HTTP/2` : `HTTP/2 ${this.status}`;
      if (!fields.has('content-length')) this.parts = new StreamedBody(type, this.encoding);
      if (method) this.facts = httpRequestFacts(method, path);
      if (method && asksForEvents(method, fields.get('accept')))
        this.facts = { ...this.facts, wait: 'blocking' };
    }
    if (this.facts) {
      stream.isSecret = this.facts.isSecret === true;
      stream.progress.isSending = !fields.has('content-length');
    } else if (this.parts?.isStream) this.flush();
    else if (this.parts?.mayBeStream) stream.progress.begunMs = nowMs();
  }

  add(bytes: Buffer): void {
    this.parts?.add(bytes);
    if (this.grpc) this.grpc.feed(bytes, []);
    else if (!this.isSkipping) {
      this.body.add(bytes);
      this.isSkipping = this.body.size >= MAX_MESSAGE_BYTES;
      if (this.isSkipping) this.flush();
    }
  }

  /** A frame is to a streamed body what a chunk is in HTTP/1.1. */
  endFrame(): void {
    if (!this.parts?.endChunk()) return;
    this.flush();
    this.isSkipping = false;
  }

  end(trailers?: Fields): void {
    this.isEnded = true;
    if (this.facts) this.stream.progress.isSending = false;
    const code = trailers?.get('grpc-status');
    if (code !== undefined && this.grpc) {
      const isSecret = this.stream.isSecret || this.stream.isAnswerSecret === true;
      const { words, outcome } = grpcStatus(code, trailers?.get('grpc-message'), isSecret);
      answer(this.input, this.stream, words, outcome);
    } else this.flush();
  }

  flush(): void {
    const bytes = this.body.take();
    this.isText = !isBinary(bytes);
    const body = (this.head ? bodyWords : partWords)(bytes, this.encoding);
    const named = this.facts && secretIn(body);
    this.emit(veiled(named === 'value', body), named !== undefined);
  }

  /** @param namesSecret whether the body names a secret. Its own values are then masked already. */
  private emit(body: string, namesSecret = false): void {
    const { head, input, facts, stream } = this;
    const words = joinWords([head, veiled(stream.isSecret || (!facts && stream.isAnswerSecret), body)]);
    this.head = '';
    if (facts && namesSecret) stream.isAnswerSecret = true;
    const decode = this.grpc ? grpcMeaning : httpRequestMeaning;
    if (head && facts) stream.request = input.emit(words, { ...facts, progress: stream.progress, decode });
    else if (head) answer(input, stream, words, httpOutcome(this.status));
    else if (words)
      input.emit(words, { continues: stream.request, decode: this.isText ? partMeaning : binaryPartMeaning });
  }
}

function answer(input: Input, stream: Stream, words: string, outcome: Message['outcome']): void {
  const decode = words.startsWith('HTTP/2 ') ? httpResponseMeaning : meaningOfChore;
  input.emit(words, { request: stream.request, outcome, decode });
  stream.request = undefined;
}

/** Decodes the header blocks of one side, in their order. */
function headerDecoder(): (block: Buffer) => Fields {
  const hpack: typeof Hpack = createRequire(import.meta.url)('hpack.js');
  const decompressor = hpack.decompressor.create({ table: { maxSize: MAX_HEADER_BYTES } });
  decompressor.updateTableSize(INITIAL_TABLE_BYTES);
  return (block) => {
    const fields: Fields = new Map();
    decompressor.write(block);
    decompressor.execute();
    for (let field = decompressor.read(); field; field = decompressor.read())
      fields.set(field.name, field.value);
    return fields;
  };
}

interface Frame {
  readonly length: number;
  readonly type: number;
  readonly flags: number;
  readonly id: number;
}

function* readFrameHeader(input: Input): Parser<Frame> {
  const bytes = yield* input.bytes(9);
  const id = bytes.readUInt32BE(5) & 0x7fffffff;
  return { length: bytes.readUIntBE(0, 3), type: bytes.readUInt8(3), flags: bytes.readUInt8(4), id };
}

/** Reads a header block from the payload of a frame and those that continue it. */
function* readBlock(input: Input, first: Frame): Parser<Buffer> {
  const parts: Buffer[] = [];
  let size = 0;
  for (let frame = first; ; frame = yield* readFrameHeader(input)) {
    size += 9 + frame.length;
    if (size > MAX_HEADER_BYTES || (frame !== first && frame.type !== FRAME.continuation))
      throw new Error('A header block does not end');
    let bytes = yield* input.bytes(frame.length);
    if (frame === first) {
      if (frame.flags & FLAG.padded) bytes = bytes.subarray(1, bytes.length - bytes.readUInt8());
      if (frame.type === FRAME.pushPromise) bytes = bytes.subarray(4);
      else if (frame.flags & FLAG.priority) bytes = bytes.subarray(5);
    }
    parts.push(Buffer.from(bytes));
    if (frame.flags & FLAG.endHeaders) return Buffer.concat(parts);
  }
}

function* readData(input: Input, frame: Frame, half: Half | undefined): Parser {
  const isPadded = (frame.flags & FLAG.padded) !== 0;
  const padding = isPadded ? (yield* input.bytes(1)).readUInt8() : 0;
  for (let missing = frame.length - padding - Number(isPadded); missing > 0;) {
    const bytes = yield* input.some(missing);
    half?.add(bytes);
    missing -= bytes.length;
  }
  yield* input.bytes(padding);
  if (frame.flags & FLAG.endStream) half?.end();
  else half?.endFrame();
}

/** @param isSecret whether the request that upgraded the connection names a secret */
export function http2(isSecret = false): Protocol {
  const streams = new Map<number, Stream>();
  /** Whether a secret was asked for on a stream that is forgotten. Its answer may still come. */
  let hasLostSecret = isSecret;

  function forget(id: number): void {
    const stream = streams.get(id);
    if (stream?.isSecret || stream?.isAnswerSecret) hasLostSecret = true;
    streams.delete(id);
  }

  function onHeaders(side: Side, input: Input, frame: Frame, fields: Fields): void {
    if (fields.get(':status')?.startsWith('1')) {
      input.emit(`HTTP/2 ${Number(fields.get(':status'))}`);
      return;
    }
    const stream = streams.get(frame.id) ?? { isSecret: hasLostSecret, progress: { isSending: false } };
    if (fields.has(':method') || fields.has(':status')) {
      stream[side] ??= new Half(input, stream, fields);
      streams.set(frame.id, stream);
      if (streams.size > MAX_STREAMS) forget(streams.keys().next().value ?? 0);
    }
    if (frame.flags & FLAG.endStream) stream[side]?.end(fields);
  }

  function onReset(side: Side, input: Input, id: number, code: number): void {
    const stream = streams.get(id);
    stream?.[side]?.flush();
    forget(id);
    if (stream?.server?.isEnded !== false && code === 0 && !stream?.request) return;
    const words = `RST_STREAM ${ERRORS[code] ?? code}`;
    if (side === 'server' && stream?.request) answer(input, stream, words, 'failed');
    else input.emit(words, { cancels: stream?.request, decode: meaningOfChore });
  }

  function* read(side: Side, input: Input): Parser {
    const decode = headerDecoder();
    if (side === 'client' && (yield* input.bytes(PREFACE.length)).toString('latin1') !== PREFACE)
      throw new Error('Not the preface of HTTP/2');
    for (let lastId = 0; ;) {
      yield* input.next();
      input.begin(() => undefined);
      const frame = yield* readFrameHeader(input);
      // Streams interleave, so a message begins with the latest run of frames of its stream.
      if (frame.id > 0 && frame.id === lastId) input.resume();
      lastId = frame.id;
      const stream = streams.get(frame.id);
      if (frame.type === FRAME.data) yield* readData(input, frame, stream?.[side]);
      else if (frame.type === FRAME.headers)
        onHeaders(side, input, frame, decode(yield* readBlock(input, frame)));
      else if (frame.type === FRAME.pushPromise) decode(yield* readBlock(input, frame));
      else {
        const bytes = yield* input.payload(frame.length);
        if (frame.type === FRAME.reset) onReset(side, input, frame.id, bytes.readUInt32BE());
        if (frame.type === FRAME.goAway)
          input.emit(joinWords(['GOAWAY', ERRORS[bytes.readUInt32BE(4)], wordsOf(bytes.subarray(8))]), {
            decode: meaningOfChore,
          });
      }
      input.finish();
      if (stream?.server?.isEnded && stream.client?.isEnded !== false) streams.delete(frame.id);
    }
  }

  return { client: (input) => read('client', input), server: (input) => read('server', input) };
}
