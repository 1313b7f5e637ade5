/**
 * Splits a connection into the frames of AMQP 0-9-1, the protocol of RabbitMQ. A method (command) with its content
 * header and body is one message.
 * amqplib's codec is not used: it is not exported, and needs whole frames.
 */

import { meaningOfChore } from '../../events/meaning.ts';
import { Body, bodyWords } from '../body.ts';
import { MAX_MESSAGE_BYTES, type Side } from '../dissector.ts';
import type { Input, Parser, Protocol } from '../input.ts';
import { joinWords } from '../words.ts';
import { type Method, readMethod } from './amqp-methods.ts';
import { AmqpSession } from './amqp-session.ts';
import { type Properties, readProperties } from './amqp-tables.ts';
import { Cursor } from './cursor.ts';

export const AMQP_HEADER_BYTES = 8;
const HEADER = Buffer.from('AMQP\0\0\x09\x01', 'latin1');
const FRAME = { method: 1, header: 2, body: 3, heartbeat: 8, end: 0xce };
const WITH_CONTENT = new Set(['basic.publish', 'basic.return', 'basic.deliver', 'basic.get-ok']);
/** The content encodings that are decompressed. Clients also put character sets into that property. */
const COMPRESSIONS = new Set(['gzip', 'deflate', 'br', 'zstd']);
/**
 * The frames of several channels may interleave. Once this many `messages` are incomplete, only `keptBytes` are kept
 * of each further one.
 */
const CROWD = { messages: 32, keptBytes: 512 };
const MAX_OPEN_MESSAGES = 4096;

interface Content {
  readonly method: Method;
  readonly body: Body;
  readonly keptBytes: number;
  properties?: Properties;
  size?: number;
}

/** Whether the bytes are the header of AMQP 0-9-1, or its start. */
export function isAmqpHeader(bytes: Buffer): boolean {
  return bytes.subarray(0, AMQP_HEADER_BYTES).equals(HEADER.subarray(0, bytes.length));
}

function contentWords({ body, properties }: Content): string {
  const { encoding = '', words } = properties ?? {};
  return joinWords([bodyWords(body.take(), COMPRESSIONS.has(encoding) ? encoding : undefined), words]);
}

function* readFrames(input: Input, side: Side, session: AmqpSession): Parser {
  const contents = new Map<number, Content>();
  let lastChannel = 0;

  function onFrame(type: number, channel: number, bytes: Buffer): void {
    const content = contents.get(channel);
    const cursor = new Cursor(bytes);
    if (type === FRAME.heartbeat) input.emit('heartbeat', { decode: meaningOfChore });
    else if (type === FRAME.method) {
      const method = readMethod(cursor);
      const keptBytes = contents.size < CROWD.messages ? MAX_MESSAGE_BYTES : CROWD.keptBytes;
      contents.delete(channel);
      if (!WITH_CONTENT.has(method.name)) session.onMethod(input, side, channel, method);
      else if (contents.size < MAX_OPEN_MESSAGES)
        contents.set(channel, { method, body: new Body(), keptBytes });
      else throw new Error('Too many messages are open');
    } else if (content) {
      if (type === FRAME.body) content.body.add(bytes);
      else {
        cursor.take(4);
        content.size = cursor.unsigned(8);
        content.properties = readProperties(cursor);
      }
      if (content.body.size < Math.min(content.size ?? Infinity, content.keptBytes)) return;
      contents.delete(channel);
      const { method, properties: { replyTo = '' } = {} } = content;
      const texts = { ...method.texts, 'reply-to': replyTo };
      session.onMethod(input, side, channel, { ...method, texts }, contentWords(content));
    }
  }

  for (;;) {
    const type = yield* input.next();
    if (type !== FRAME.heartbeat && (type < FRAME.method || type > FRAME.body))
      throw new Error('Not a frame');
    input.begin(() => undefined);
    const header = yield* input.bytes(7);
    const [channel, size] = [header.readUInt16BE(1), header.readUInt32BE(3)];
    const content = type === FRAME.method ? undefined : contents.get(channel);
    if (content && channel === lastChannel) input.resume();
    lastChannel = channel;
    const room = content ? content.keptBytes - content.body.size : MAX_MESSAGE_BYTES;
    const isWhole = size <= room;
    const bytes = yield* input.bytes(size + 1, isWhole ? size + 1 : room);
    if (isWhole && bytes[size] !== FRAME.end) throw new Error('A frame has no end');
    onFrame(type, channel, bytes.subarray(0, size));
    if (contents.size === 0) input.finish();
  }
}

export function amqp(): Protocol {
  const session = new AmqpSession();
  return {
    hidesUnparsed: true,
    *client(input) {
      yield* input.bytes(AMQP_HEADER_BYTES);
      session.onHeader(input);
      yield* readFrames(input, 'client', session);
    },
    server: (input) => readFrames(input, 'server', session),
  };
}
