/**
 * Names MQTT's reason codes, classifies them as failures or rejections, and reads the properties of MQTT 5 packets.
 */

import { wordsOf } from '../words.ts';
import { oneLine, pairWords } from './broker-words.ts';
import { Cursor, readAsFarAsKept } from './cursor.ts';

export const FIRST_ERROR = 0x80;
const NOTES: Readonly<Record<number, string>> = {
  4: 'with will message',
  16: 'no matching subscribers',
  17: 'no subscription existed',
};
/** The names of the reason codes from `FIRST_ERROR` on. */
const ERRORS = (
  'unspecified error,malformed packet,protocol error,implementation specific error,unsupported protocol version,' +
  'client identifier not valid,bad user name or password,not authorized,server unavailable,server busy,banned,' +
  'server shutting down,bad authentication method,keep alive timeout,session taken over,topic filter invalid,' +
  'topic name invalid,packet identifier in use,packet identifier not found,receive maximum exceeded,' +
  'topic alias invalid,packet too large,message rate too high,quota exceeded,administrative action,' +
  'payload format invalid,retain not supported,QoS not supported,use another server,server moved,' +
  'shared subscriptions not supported,connection rate exceeded,maximum connect time,' +
  'subscription identifiers not supported,wildcard subscriptions not supported'
).split(',');
/** For each return code of a CONNACK before version 5, the matching reason code of version 5. */
const OLD_REFUSALS = [0, 0x84, 0x85, 0x88, 0x86, 0x87];
/** These codes count as rejections and not failures, since a client then tries an older version or another server. */
const RETRIES = new Set([0x84, 0x9c, 0x9d]);

const PROPERTY = { responseTopic: 8, subscription: 11, reason: 31, alias: 35, user: 38 };
/** The sizes of the properties that are numbers. The others have a length of two bytes before them. */
const NUMBER_BYTES = new Map([
  ...[1, 23, 25, 36, 37, 40, 41, 42].map((id) => [id, 1] as const),
  ...[19, 33, 34, 35].map((id) => [id, 2] as const),
  ...[2, 17, 24, 39].map((id) => [id, 4] as const),
]);

export function fromOldRefusal(code: number): number {
  return OLD_REFUSALS[code] ?? FIRST_ERROR;
}

export function reasonWords(code: number): string {
  return code === 0 ? '' : (NOTES[code] ?? ERRORS[code - FIRST_ERROR] ?? `reason ${code}`);
}

export function outcomeOfReasons(codes: readonly number[]): 'failed' | 'rejected' | undefined {
  const errors = codes.filter((code) => code >= FIRST_ERROR);
  if (errors.length === 0) return undefined;
  return errors.every((code) => RETRIES.has(code)) ? 'rejected' : 'failed';
}

export interface Properties {
  readonly words: string[];
  alias?: number;
  replyTo?: string;
  reason?: string;
}

export function readString(cursor: Cursor): string {
  return oneLine(cursor.text(cursor.unsigned(2)));
}

export function readProperties(packet: Cursor): Properties {
  const cursor = new Cursor(packet.takeUpTo(packet.varint()));
  const properties: Properties = { words: [] };
  readAsFarAsKept(() => {
    while (cursor.left > 0) {
      const id = cursor.varint();
      if (id === PROPERTY.alias) properties.alias = cursor.unsigned(2);
      else if (id === PROPERTY.reason) properties.reason = readString(cursor);
      else if (id === PROPERTY.subscription) cursor.varint();
      else if (id === PROPERTY.responseTopic) {
        properties.replyTo = readString(cursor);
        properties.words.push(pairWords('reply-to', properties.replyTo));
      } else if (id === PROPERTY.user)
        properties.words.push(pairWords(readString(cursor), wordsOf(cursor.take(cursor.unsigned(2)))));
      else cursor.take(NUMBER_BYTES.get(id) ?? cursor.unsigned(2));
    }
  });
  return properties;
}
