/**
 * Reads the body of a Kafka request or response by its layout from `kafka-layouts.ts`, and collects its topics,
 * offsets, records and errors as text. A flexible version of an API has compact lengths and tagged fields.
 */

import { LRUCache } from 'lru-cache';
import { REDACTED } from '#common/safety/secrets/redaction';
import { errorWords, namesSecret } from '../secrets.ts';
import { joinWords } from '../words.ts';
import { oneLine } from './broker-words.ts';
import type { Cursor } from './cursor.ts';
import type { Field } from './kafka-layouts.ts';
import { errorName } from './kafka-names.ts';
import { Records } from './kafka-records.ts';

const MAX_NAME_CHARS = 249;
/** Newer versions name a topic by its UUID, which a client may have learned on another connection. */
const topicNames = new LRUCache<string, string>({ max: 10_000 });

/** What a message says about a partition, or about a whole topic or group. */
export interface Row {
  readonly topic: string;
  readonly partition?: number;
  readonly words: string[];
}

export class Fields {
  /** The groups, transactions and topics that the message names. */
  readonly keys: Set<string> = new Set();
  readonly rows: Row[] = [{ topic: '', words: [] }];
  /** The name of each error, with the first topic that has it. */
  readonly errors: Map<string, string> = new Map();
  acks: number | undefined;
  isSecret: boolean;
  readonly #cursor: Cursor;
  readonly #version: number;
  readonly #isFlexible: boolean;
  readonly #records = new Records();
  #topic = '';
  #isSecretTopic = false;
  /** Metadata gives the error of a topic before its name. */
  #topicError = 0;

  constructor(cursor: Cursor, version: number, isFlexible: boolean, isSecret: boolean = false) {
    this.#cursor = cursor;
    this.#version = version;
    this.#isFlexible = isFlexible;
    this.isSecret = isSecret;
  }

  /** Throws a `RangeError` where the bytes end too soon, and keeps what it has read. */
  read(fields: readonly Field[]): void {
    for (const field of fields)
      if (this.#version >= field.from && this.#version <= field.to) this.#readField(field);
  }

  skipTags(): void {
    for (let count = this.#isFlexible ? this.#cursor.varint() : 0; count > 0; count--) {
      this.#cursor.varint();
      this.#cursor.take(this.#cursor.varint());
    }
  }

  /** The length of a string or an array, and 0 for a null. */
  #length(size: number): number {
    return Math.max(0, this.#isFlexible ? this.#cursor.varint() - 1 : this.#cursor.signed(size));
  }

  #string(): string {
    return oneLine(this.#cursor.text(this.#length(2)));
  }

  #say(words: string): void {
    if (words !== '') this.rows.at(-1)?.words.push(words);
  }

  #enterTopic(topic: string, isSecret: boolean): void {
    if (topic.length > MAX_NAME_CHARS) throw new RangeError('Not the name of a topic');
    this.#topic = topic;
    this.#isSecretTopic = isSecret;
    this.isSecret ||= isSecret;
    this.keys.add(topic);
    this.rows.push({ topic, words: [] });
    this.#noteError(this.#topicError);
  }

  #noteError(code: number): void {
    if (code !== 0) this.errors.getOrInsert(errorName(code), this.#topic);
  }

  #readField({ type, items }: Field): void {
    const cursor = this.#cursor;
    switch (type) {
      case '[':
      case '(': {
        const topic = this.#topic;
        for (let count = this.#length(4); count > 0; count--) {
          this.read(items);
          if (type === '[') this.skipTags();
        }
        this.#topic = topic;
        break;
      }
      case 's':
        cursor.take(this.#length(2));
        break;
      case 'name':
        this.#say(this.#string());
        break;
      case 'group':
      case 'transaction': {
        const name = this.#string();
        this.keys.add(name);
        this.rows.push({ topic: '', words: [name] });
        break;
      }
      case 'topic': {
        const topic = this.#string();
        this.#enterTopic(topic, namesSecret(topic));
        break;
      }
      case 'topicId': {
        const id = cursor.take(16).toString('hex');
        const topic = topicNames.get(id);
        // A topic whose name is not known may hold anything.
        this.#enterTopic(topic ?? id, topic === undefined || namesSecret(topic));
        break;
      }
      case 'newId': {
        const id = cursor.take(16).toString('hex');
        if (this.#topic !== '' && /[^0]/.test(id)) topicNames.set(id, this.#topic);
        break;
      }
      case 'partition':
        this.rows.push({ topic: this.#topic, partition: cursor.signed(4), words: [] });
        break;
      case 'offset':
      case 'generation': {
        const value = cursor.signed(type === 'offset' ? 8 : 4);
        this.#say(value < 0 ? '' : `${type}=${value}`);
        break;
      }
      case 'records':
        this.#say(this.#records.words(cursor.takeUpTo(this.#length(4)), this.#isSecretTopic));
        break;
      case 'error':
        this.#noteError(cursor.signed(2));
        break;
      case 'topicError':
        this.#topicError = cursor.signed(2);
        break;
      case 'message':
        this.#say(errorWords(this.isSecret, this.#string()));
        break;
      case 'acks':
        this.acks = cursor.signed(2);
        break;
      case 'commit':
        this.#say(cursor.unsigned(1) ? 'commit' : 'abort');
        break;
      case 'login':
        this.isSecret = true;
        this.#say(REDACTED);
        break;
      default:
        cursor.take(Number(type));
    }
  }
}

/** `orders [0] offset=5 [1] offset=2`: each topic once, before its partitions. */
export function rowWords(rows: readonly Row[]): string {
  return joinWords(
    rows.flatMap(({ topic, partition, words }, index) => [
      topic === rows[index - 1]?.topic ? '' : topic,
      partition === undefined ? '' : `[${partition}]`,
      joinWords(words),
    ]),
  );
}
