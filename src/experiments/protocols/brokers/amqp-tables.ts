/**
 * Reads AMQP's field tables, with RabbitMQ's types, and the properties of a message. Both become one line of text
 * ("words"), in which values named like secrets are masked.
 */

import { joinWords, wordsOf } from '../words.ts';
import { oneLine, pairWords } from './broker-words.ts';
import { Cursor, readAsFarAsKept } from './cursor.ts';

const MAX_DEPTH = 8;
const SIGNED_BYTES: Readonly<Record<string, number>> = { b: 1, s: 2, I: 4 };
const UNSIGNED_BYTES: Readonly<Record<string, number>> = { B: 1, u: 2, i: 4, T: 8 };
/** The names of the properties in the order of their flags, from the highest bit. */
const PROPERTIES = (
  'content-type content-encoding headers delivery-mode priority correlation-id reply-to expiration message-id ' +
  'timestamp type user-id app-id'
).split(' ');
const NUMBER_BYTES: Readonly<Record<string, number>> = { 'delivery-mode': 1, priority: 1, timestamp: 8 };
const SHOWN = new Set(['priority', 'correlation-id', 'reply-to', 'expiration', 'message-id', 'type']);

export function tableWords(cursor: Cursor, depth: number = 0): string {
  return listWords(cursor, depth, (fields) =>
    pairWords(oneLine(fields.text(fields.unsigned(1))), valueWords(fields, depth)),
  );
}

function listWords(cursor: Cursor, depth: number, readItem: (items: Cursor) => string): string {
  const items = new Cursor(cursor.takeUpTo(cursor.unsigned(4)));
  const words: string[] = [];
  readAsFarAsKept(() => {
    while (items.left > 0 && depth < MAX_DEPTH) words.push(readItem(items));
  });
  return joinWords(words);
}

function valueWords(cursor: Cursor, depth: number): string {
  const type = cursor.text(1);
  switch (type) {
    case 'S':
    case 'x':
      return wordsOf(cursor.takeUpTo(cursor.unsigned(4)));
    case 'F':
      return `{${tableWords(cursor, depth + 1)}}`;
    case 'A':
      return `[${listWords(cursor, depth + 1, (items) => valueWords(items, depth + 1))}]`;
    case 't':
      return String(cursor.unsigned(1) !== 0);
    case 'l':
    case 'L':
      return String(cursor.take(8).readBigInt64BE());
    case 'f':
      return String(cursor.take(4).readFloatBE());
    case 'd':
      return String(cursor.take(8).readDoubleBE());
    case 'D': {
      const scale = 10 ** cursor.unsigned(1);
      return String(cursor.unsigned(4) / scale);
    }
    case 'V':
      return 'null';
  }
  const [signed, unsigned] = [SIGNED_BYTES[type], UNSIGNED_BYTES[type]];
  if (signed) return String(cursor.signed(signed));
  if (unsigned) return String(cursor.unsigned(unsigned));
  throw new RangeError('Not a type of a field');
}

export interface Properties {
  replyTo?: string;
  words: string;
  encoding?: string;
}

export function readProperties(cursor: Cursor): Properties {
  const flags = cursor.unsigned(2);
  const properties: Properties = { words: '' };
  const words: string[] = [];
  readAsFarAsKept(() => {
    for (const [index, name] of PROPERTIES.entries()) {
      if ((flags & (0x8000 >> index)) === 0) continue;
      if (name === 'headers') {
        words.push(tableWords(cursor));
        continue;
      }
      const size = NUMBER_BYTES[name];
      const value = size ? String(cursor.unsigned(size)) : oneLine(cursor.text(cursor.unsigned(1)));
      if (name === 'reply-to') properties.replyTo = value;
      if (name === 'content-encoding') properties.encoding = value;
      if (SHOWN.has(name)) words.push(pairWords(name, value));
    }
  });
  properties.words = joinWords(words);
  return properties;
}
