/**
 * Parses MQTT 3.1, 3.1.1 and 5 into messages with a line of text each, masks secrets, and pairs acknowledgments with
 * their packets. mqtt-packet is not used: it keeps whole packets and gives no offsets.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { meaningOfChore } from '../../events/meaning.ts';
import type { Message, Side } from '../dissector.ts';
import type { Input, Parser, Protocol } from '../input.ts';
import { errorWords, isReplyAddress, learnLogin, namesSecret, noteReplyAddress, veiled } from '../secrets.ts';
import { joinWords, wordsOf } from '../words.ts';
import { brokerDecoder } from './broker-words.ts';
import { Cursor, readAsFarAsKept } from './cursor.ts';
import { Allowance, Ledger } from './ledger.ts';
import {
  FIRST_ERROR,
  fromOldRefusal,
  outcomeOfReasons,
  type Properties,
  readProperties,
  readString,
  reasonWords,
} from './mqtt-codes.ts';

const TYPES = (
  ' CONNECT CONNACK PUBLISH PUBACK PUBREC PUBREL PUBCOMP SUBSCRIBE SUBACK UNSUBSCRIBE UNSUBACK PINGREQ PINGRESP ' +
  'DISCONNECT AUTH'
).split(' ');
const CONNECT_FLAG = { will: 0x04, password: 0x40, user: 0x80 } as const;
const VERSIONS: Readonly<Record<number, string>> = { 3: '3.1', 4: '3.1.1', 5: '5' };
/** Stand-ins for the packet id of requests that have none. Pings count down from `ping`. */
const ID = { login: -1, ping: -2 };
const MAX_REASONS = 100;
/** The limit on a text that is sent once but may be shown in many messages, such as the topic behind an alias. */
const MAX_REPEATED_CHARS = 1_000;
const CHORE = { decode: meaningOfChore };
const LOGIN = { ...CHORE, isSecret: true };

/** What one end of a connection has sent. Each end numbers its packets and its aliases by itself. */
interface Sender {
  readonly requests: Ledger<number, { readonly message: Message; readonly topic: string }>;
  /** The topics of the messages of QoS 2 that were received and not yet released. */
  readonly unreleased: Ledger<number, string>;
  readonly aliases: Ledger<number, string>;
}

interface Packet {
  readonly input: Input;
  readonly type: string;
  readonly flags: number;
  readonly cursor: Cursor;
  readonly sender: Sender;
  readonly receiver: Sender;
}

/** Whether bytes begin with CONNECT: its type, a length of one to four bytes, and the name of the protocol. */
export function isMqttConnect(bytes: Buffer): boolean {
  return bytes[0] === 0x10 && /MQTT|MQIsdp/.test(bytes.toString('latin1', 4, 13));
}

/** Whether bytes are the start of CONNECT, up to the name of the protocol. */
export function mayBeMqttConnect(bytes: Buffer): boolean {
  if (bytes[0] !== 0x10) return false;
  const nameAt = bytes.findIndex((byte, index) => index > 0 && byte < 0x80) + 1 || bytes.length;
  const name = bytes.toString('latin1', nameAt, nameAt + 8);
  return nameAt <= 5 && ['\0\x04MQTT', '\0\x06MQIsdp'].some((each) => each.startsWith(name));
}

/**
 * The levels of a topic filter before its first wildcard, such as `a/b` for `a/b/+/c`. That key overlaps those of all
 * topics below it.
 */
function keyOfFilter(filter: string): string {
  const levels = filter.split('/').slice(filter.startsWith('$share/') ? 2 : 0);
  const wildcard = levels.findIndex((level) => level === '+' || level === '#');
  return levels.slice(0, wildcard < 0 ? undefined : wildcard).join('/');
}

export function mqtt(): Protocol {
  const allowance = new Allowance();
  const newSender = (): Sender => ({
    requests: new Ledger(allowance),
    unreleased: new Ledger(allowance),
    aliases: new Ledger(allowance),
  });
  const senders = { client: newSender(), server: newSender() };
  const pings = { sent: 0, answered: 0 };
  let version = 0;
  /** After a DISCONNECT, no answer is due. */
  let isOver = false;

  function propertiesIn(cursor: Cursor): Properties {
    return version === 5 && cursor.left > 0 ? readProperties(cursor) : { words: [] };
  }

  function ask(
    { input, type, sender }: Packet,
    id: number,
    words: string,
    facts: Partial<Message>,
    topic = '',
  ): void {
    // A packet that is sent again still has only one answer.
    const isAwaited = !isOver && sender.requests.hasRoom && !sender.requests.get(id);
    const message = input.emit(words, { ...facts, operation: isAwaited ? type : undefined });
    if (isAwaited) sender.requests.set(id, { message, topic }, words);
  }

  function answer(
    packet: Packet,
    request: Message | undefined,
    codes: number[],
    { reason }: Properties,
    note = '',
  ): void {
    const { input, type } = packet;
    const isGrant = (code: number): boolean => type === 'SUBACK' && code < FIRST_ERROR;
    const reasons = codes.map((code) => (isGrant(code) ? `qos=${code}` : reasonWords(code)));
    const detail = reason && errorWords(request?.isSecret, reason.slice(0, MAX_REPEATED_CHARS));
    const words = joinWords([type, reasons.filter(Boolean).join(', '), note, detail]);
    input.emit(words, { request, outcome: outcomeOfReasons(codes), decode: meaningOfChore });
  }

  function onPublish(packet: Packet): void {
    const { input, type, flags, cursor, sender } = packet;
    const qos = (flags >> 1) & 3;
    if (qos === 3) throw new Error('Not a quality of service');
    const named = readString(cursor);
    const id = qos > 0 ? cursor.unsigned(2) : undefined;
    const { alias, replyTo, words: properties } = propertiesIn(cursor);
    if (alias !== undefined && named) sender.aliases.set(alias, named.slice(0, MAX_REPEATED_CHARS), named);
    const topic = named || (sender.aliases.get(alias ?? 0) ?? '');
    // An alias that is not known may stand for any topic.
    const isSecret = topic === '' || namesSecret(topic) || isReplyAddress(topic);
    if (isSecret) noteReplyAddress(replyTo);
    const words = joinWords([
      type,
      topic || `alias=${alias ?? 0}`,
      flags & 8 ? 'dup' : '',
      veiled(isSecret, joinWords([wordsOf(cursor.takeUpTo()) || (isSecret ? '' : '(empty)'), ...properties])),
      qos > 0 ? `qos=${qos}` : '',
      flags & 1 ? 'retain' : '',
    ]);
    const facts = { isSecret, decode: brokerDecoder('write', type, [topic]) };
    if (id === undefined) input.emit(words, facts);
    else ask(packet, id, words, facts, topic);
  }

  function onSubscription(packet: Packet): void {
    const { type, cursor } = packet;
    const id = cursor.unsigned(2);
    propertiesIn(cursor);
    const filters: string[] = [];
    readAsFarAsKept(() => {
      while (cursor.left > 0) {
        filters.push(readString(cursor));
        if (type === 'SUBSCRIBE') cursor.take(1);
      }
    });
    const decode = brokerDecoder('read', type, filters, filters.map(keyOfFilter));
    const isSecret = filters.some((filter) => namesSecret(filter));
    ask(packet, id, joinWords([type, ...filters]), { isSecret, decode });
  }

  function onAcknowledgment(packet: Packet): void {
    const { type, cursor, receiver } = packet;
    const id = cursor.unsigned(2);
    const { message, topic = '' } = receiver.requests.take(id) ?? {};
    if (type.endsWith('SUBACK')) {
      const properties = propertiesIn(cursor);
      answer(packet, message, [...cursor.takeUpTo(MAX_REASONS)], properties);
      return;
    }
    const [code = 0] = cursor.takeUpTo(1);
    if (type === 'PUBREC' && code < FIRST_ERROR) receiver.unreleased.set(id, topic, topic);
    answer(packet, message, [code], propertiesIn(cursor));
  }

  function onDisconnect(packet: Packet): void {
    const { cursor, receiver } = packet;
    const [code = 0] = cursor.takeUpTo(1);
    const properties = propertiesIn(cursor);
    isOver = true;
    // DISCONNECT is the only answer that the open requests of the other end get.
    const requests = receiver.requests.takeWhile().map(({ message }) => message);
    if (requests.length === 0) answer(packet, undefined, [code], properties);
    for (const request of requests)
      answer(packet, request, [code], properties, code < FIRST_ERROR ? 'without an acknowledgment' : '');
  }

  /** Reads the rest of a CONNECT. Its client id, will, user and password each come with their length. */
  function learnCredentials(cursor: Cursor): void {
    const flags = cursor.unsigned(1);
    cursor.take(2);
    const text = (): string => cursor.take(cursor.unsigned(2)).toString();
    propertiesIn(cursor);
    text();
    if (flags & CONNECT_FLAG.will) {
      propertiesIn(cursor);
      text();
      text();
    }
    const user = flags & CONNECT_FLAG.user ? text() : '';
    if (flags & CONNECT_FLAG.password) learnLogin(user, text());
  }

  function onConnect(packet: Packet): void {
    readString(packet.cursor);
    // A bridge sets the highest bit.
    version = packet.cursor.unsigned(1) & 0x7f;
    readAsFarAsKept(() => learnCredentials(packet.cursor));
    ask(packet, ID.login, joinWords(['CONNECT MQTT', VERSIONS[version], REDACTED]), LOGIN);
  }

  function onAuth(packet: Packet): void {
    const { input, sender, receiver } = packet;
    if (sender === senders.client) ask(packet, ID.login, `AUTH ${REDACTED}`, LOGIN);
    else input.emit(`AUTH ${REDACTED}`, { ...CHORE, request: receiver.requests.take(ID.login)?.message });
  }

  function onConnack(packet: Packet): void {
    const { cursor, receiver } = packet;
    const session = cursor.unsigned(1) & 1 ? 'session present' : '';
    const sent = cursor.unsigned(1);
    const code = sent < FIRST_ERROR ? fromOldRefusal(sent) : sent;
    answer(packet, receiver.requests.take(ID.login)?.message, [code], propertiesIn(cursor), session);
  }

  function onRelease(packet: Packet): void {
    const { type, cursor, sender } = packet;
    const id = cursor.unsigned(2);
    const topic = sender.unreleased.take(id) ?? '';
    ask(packet, id, joinWords([type, topic]), { decode: brokerDecoder('write', type, [topic]) });
  }

  function onPingResponse({ input, type, receiver }: Packet): void {
    const id = pings.answered < pings.sent ? ID.ping - pings.answered++ : ID.ping;
    input.emit(type, { ...CHORE, request: receiver.requests.take(id)?.message });
  }

  /** The handler of each type of packet. All other packets are acknowledgments. */
  const handlers: Readonly<Record<string, (packet: Packet) => void>> = {
    CONNECT: onConnect,
    AUTH: onAuth,
    CONNACK: onConnack,
    PUBLISH: onPublish,
    PUBREL: onRelease,
    SUBSCRIBE: onSubscription,
    UNSUBSCRIBE: onSubscription,
    PINGREQ: (packet) => ask(packet, ID.ping - pings.sent++, packet.type, CHORE),
    PINGRESP: onPingResponse,
    DISCONNECT: onDisconnect,
  };

  function* read(input: Input, side: Side): Parser {
    const [sender, receiver] = [senders[side], senders[side === 'client' ? 'server' : 'client']];
    for (;;) {
      const first = yield* input.next();
      const type = TYPES[first >> 4];
      // Without CONNECT, the version is not known.
      if (!type || (version === 0 && type !== 'CONNECT')) throw new Error('Not a packet of MQTT');
      input.begin(() => undefined);
      yield* input.bytes(1);
      let length = 0;
      for (let shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
        if (shift > 21) throw new Error('A length is too long');
        byte = (yield* input.bytes(1)).readUInt8();
        length += (byte & 0x7f) << shift;
      }
      const cursor = new Cursor(yield* input.payload(length));
      input.finish();
      (handlers[type] ?? onAcknowledgment)({ input, type, flags: first & 0x0f, cursor, sender, receiver });
    }
  }

  return {
    hidesUnparsed: true,
    client: (input) => read(input, 'client'),
    server: (input) => read(input, 'server'),
  };
}
