/**
 * What the parsers of AMQP, Kafka and MQTT share: showing names and values as text, and the meaning of a message. A
 * meaning says whether a message reads or writes, and which topics or queues (its keys). Its head is the start of the
 * text, by which a fault can select the message in another run.
 */

import { type Decode, type Meaning, withoutDigits } from '../../events/meaning.ts';
import { namesSecret, veiled } from '../secrets.ts';
import { joinWords } from '../words.ts';

const MAX_NAMES_IN_HEAD = 3;
/**
 * Where the part of a name begins that differs in each run: in a queue that RabbitMQ has named, a UUID, or a long
 * number.
 */
const RANDOM_PART = /(?<=amq\.gen-|amq\.rabbitmq\.reply-to\.).|(?=[a-f]{0,7}\d)[\da-f]{8}/i;

/**
 * @param names the topics, queues or exchanges that follow the verb in the words
 * @param keys the data that the message touches, if that differs from `names`
 */
export function brokerDecoder(
  access: Meaning['access'],
  verb: string,
  names: readonly string[],
  keys: readonly string[] = names,
): Decode {
  return (text) => {
    const named = joinWords([verb, ...(access === 'none' ? [] : names.slice(0, MAX_NAMES_IN_HEAD))]);
    const head = named.slice(0, RANDOM_PART.exec(named)?.index).trimEnd();
    return {
      access,
      keys: access === 'none' ? [] : [...new Set(keys)].filter(Boolean),
      head: text.includes(head) ? head : verb,
      form: withoutDigits(head),
    };
  };
}

/** A header or a property, masked if it is named like a secret. */
export function pairWords(name: string, value: string): string {
  return value === '' ? '' : `${name}=${veiled(namesSecret(name), value)}`;
}

/** A name or a text on one line. */
export function oneLine(text: string): string {
  return text.replace(/[\p{Cc} ]+/gu, ' ').trim();
}
