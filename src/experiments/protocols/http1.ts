/**
 * Parses HTTP/1.1 (RFC 9112) into messages with a line of text ("words") each, pairs responses with requests, and
 * follows upgrades to WebSocket and HTTP/2. http-parser-js and llhttp are not used: they refuse methods that they do
 * not know, and would need as much code again for the starts of messages, the limit of their size and streamed
 * bodies.
 */
import { nowMs } from '../clock.ts';
import { Body, bodyWords, httpOutcome, isBinary, partWords } from './body.ts';
import { MqttTunnel } from './brokers/mqtt-tunnel.ts';
import type { Message, Progress, Side } from './dissector.ts';
import { binaryPartMeaning, httpRequestMeaning, httpResponseMeaning, partMeaning } from './http-meaning.ts';
import { asksForEvents, httpRequestFacts, type RequestFacts, secretIn, shownTarget } from './http-request.ts';
import { http2 } from './http2.ts';
import { type Input, LINE_FEED, type Parser, type Protocol } from './input.ts';
import { learnHeader, veiled } from './secrets.ts';
import { StreamedBody } from './streamed-body.ts';
import { Unanswered } from './unanswered.ts';
import { readWebSocket } from './websocket.ts';
import { joinWords, wordsOf } from './words.ts';

export const REQUEST_LINE = /^([A-Z][A-Z_-]*) ([^ ]+) HTTP\/1\.[01]$/;
const STATUS_LINE = /^HTTP\/1\.[01] (\d{3})/;
/** The header fields that matter to framing and wording. */
const FIELD = /^(content-(?:length|type|encoding)|transfer-encoding|accept|expect|upgrade):/;

type Fields = Map<string, string>;

/** Reads header or trailer fields, up to the empty line. */
function* readFields(input: Input, fields: Fields): Parser {
  for (let line = yield* input.line(); line.length > 0; line = yield* input.line()) {
    const written = line.toString('latin1');
    const [text, colon] = [written.toLowerCase(), written.indexOf(':')];
    if (colon > 0) learnHeader(text.slice(0, colon), written.slice(colon + 1));
    const name = FIELD.exec(text)?.[1];
    if (name) fields.set(name, text.slice(name.length + 1).trim());
  }
}

/** The length of a body, or `otherwise` if the head gives none. */
function framingOf(fields: Fields, otherwise: number): number | 'chunked' {
  const coding = fields.get('transfer-encoding');
  if (coding !== undefined) return coding.endsWith('chunked') ? 'chunked' : Infinity;
  const length = fields.get('content-length');
  if (length === undefined) return otherwise;
  if (!/^\d{1,15}$/.test(length)) throw new Error('Content-Length is not a number');
  return Number(length);
}

/** One request or response. A body that is streamed gives further messages after the first. */
class Transfer {
  readonly fields: Fields = new Map();
  /** The request or status line, until it is emitted. */
  head = '';
  isSecret = false;
  isRequest = false;
  /** For a request, its first message. */
  request: Message | undefined;
  private readonly body = new Body();
  private readonly input: Input;
  private readonly emitHead: (words: string) => void;

  constructor(input: Input, emitHead: (words: string) => void) {
    this.input = input;
    this.emitHead = emitHead;
    input.begin(this.complete);
  }

  /** Ends the current message, and opens another when more of the body arrives. */
  *split(): Parser {
    this.input.finish();
    yield* this.input.next();
    this.input.begin(this.complete);
  }

  /** @param progress that of the exchange to which the body belongs, which is updated here */
  *readBody(framing: number | 'chunked', side: Side, progress: Progress | undefined): Parser {
    if (framing === 'chunked' || framing === Infinity) {
      const type = this.fields.get('content-type');
      const parts = new StreamedBody(type, this.fields.get('content-encoding'));
      if (progress && side === 'client') progress.isSending = true;
      else if (progress && parts.mayBeStream && framing === 'chunked') progress.begunMs = nowMs();
      if (framing === 'chunked') yield* this.readChunks(parts, side);
      else if (parts.isStream && !this.fields.has('content-encoding'))
        yield* this.readLines(type?.includes('event-stream') === true);
      else this.body.add(yield* this.input.payload(framing));
      if (progress && side === 'client') progress.isSending = false;
    } else if (framing > 0) this.body.add(yield* this.input.payload(framing));
    this.input.finish();
  }

  /** The head is one message with the first chunk, unless its type says that a stream of events follows. */
  private *readChunks(parts: StreamedBody, side: Side): Parser {
    const { input } = this;
    if (parts.isStream && side === 'server') yield* this.split();
    for (;;) {
      const digits = /^[\da-f]{1,13}/i.exec((yield* input.line()).toString('latin1'));
      if (!digits) throw new Error('A chunk has no size');
      const size = Number.parseInt(digits[0], 16);
      if (size === 0) return yield* readFields(input, new Map());
      const bytes = yield* input.payload(size - 1);
      this.body.add(bytes);
      parts.add(bytes);
      if (bytes.length < size - 1) parts.skip();
      // Even in a message that is too long, the last byte tells whether a line ends.
      const last = yield* input.bytes(1);
      if (input.isInMessage) this.body.add(last);
      parts.add(last);
      if ((yield* input.line()).length > 0) throw new Error('A chunk is longer than its size');
      if (parts.endChunk()) yield* this.split();
    }
  }

  /** A stream without chunks has a message in each line, or for server-sent events up to each empty line. */
  private *readLines(areEvents: boolean): Parser {
    for (;;) {
      yield* this.split();
      let line: Buffer;
      do {
        line = yield* this.input.line(true);
        if (this.input.isInMessage) this.body.add(Buffer.concat([line, Buffer.of(LINE_FEED)]));
      } while (areEvents && line.length > 0);
    }
  }

  private readonly complete = (): void => {
    const [bytes, encoding] = [this.body.take(), this.fields.get('content-encoding')];
    const body = (this.head ? bodyWords : partWords)(bytes, encoding);
    const named = this.isRequest ? secretIn(body) : undefined;
    const words = veiled(this.isSecret || named === 'value', body);
    if (this.head) this.emitHead(joinWords([this.head, words]));
    else if (words)
      this.input.emit(words, {
        continues: this.request,
        decode: isBinary(bytes) ? binaryPartMeaning : partMeaning,
      });
    if (named && this.request) this.request.isSecret = true;
    this.head = '';
  };
}

export function http1(): Protocol {
  const unanswered = new Unanswered<{ message: Message }>();
  /** Whether the server has answered a request that is still arriving. */
  let isAnsweredEarly = false;
  /** The request that is arriving, until its first message. */
  let arriving: RequestFacts | undefined;
  let upgraded: ((side: Side, input: Input) => Parser) | undefined;

  function* readRequest(input: Input): Parser {
    const progress: Progress = { isSending: false };
    const transfer = new Transfer(input, (words) => {
      const message = input.emit(words, { ...arriving, progress, decode: httpRequestMeaning });
      transfer.request = message;
      if (!isAnsweredEarly) unanswered.add({ message });
      isAnsweredEarly = false;
      arriving = undefined;
    });
    const line = yield* input.line();
    if (line.length === 0) return input.finish();
    transfer.head = wordsOf(line);
    const [, method, target] = REQUEST_LINE.exec(transfer.head) ?? [];
    if (!method || !target) throw new Error('Not a request line');
    arriving = httpRequestFacts(method, target);
    transfer.isRequest = true;
    transfer.isSecret = arriving.isSecret === true;
    if (transfer.isSecret) transfer.head = transfer.head.replace(target, () => shownTarget(target));
    yield* readFields(input, transfer.fields);
    if (arriving && asksForEvents(method, transfer.fields.get('accept')))
      arriving = { ...arriving, wait: 'blocking' };
    const framing = framingOf(transfer.fields, 0);
    if (framing !== 0 && transfer.fields.get('expect') === '100-continue') yield* transfer.split();
    yield* transfer.readBody(framing, 'client', progress);
  }

  function* readResponse(input: Input): Parser {
    let request: Message | undefined;
    let status = 0;
    const transfer = new Transfer(input, (words) =>
      input.emit(words, { request, outcome: httpOutcome(status), decode: httpResponseMeaning }),
    );
    transfer.head = wordsOf(yield* input.line());
    status = Number(STATUS_LINE.exec(transfer.head)?.[1]);
    if (!status) throw new Error('Not a status line');
    if (status >= 200 || status === 101) {
      isAnsweredEarly = unanswered.isEmpty && arriving !== undefined;
      request = unanswered.take()?.message;
      transfer.isSecret = (request ?? arriving)?.isSecret === true;
    }
    yield* readFields(input, transfer.fields);
    if (status === 101 || (status >= 200 && status < 300 && request?.words.startsWith('CONNECT ')))
      upgraded = upgradeTo(transfer.fields.get('upgrade'), transfer.isSecret);
    const isEmpty = status < 200 || status === 204 || status === 304 || request?.words.startsWith('HEAD ');
    yield* transfer.readBody(
      isEmpty || upgraded ? 0 : framingOf(transfer.fields, Infinity),
      'server',
      request?.progress,
    );
  }

  function* readAll(side: Side, input: Input, readOne: (input: Input) => Parser): Parser {
    for (;;) {
      yield* input.next();
      if (upgraded) return yield* upgraded(side, input);
      yield* readOne(input);
    }
  }

  return {
    client: (input) => readAll('client', input, readRequest),
    server: (input) => readAll('server', input, readResponse),
  };
}

function upgradeTo(name: string | undefined, isSecret: boolean): (side: Side, input: Input) => Parser {
  const protocol = name === 'h2c' ? http2(isSecret) : undefined;
  const tunnel = new MqttTunnel();
  return (side, input) => {
    if (protocol) return protocol[side](input);
    if (name === 'websocket') return readWebSocket(input, side, tunnel, isSecret);
    throw new Error('The connection has become a tunnel');
  };
}
