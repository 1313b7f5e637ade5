/**
 * Turns the methods (commands) of an AMQP connection into messages, and pairs replies with requests. For that it
 * follows each channel's calls, publisher confirms, consumers and deliveries, in maps of bounded size called ledgers.
 * The words of a message are its printable text on one line, which logs show and by which faults select it.
 */

import { type Decode, meaningOfChore } from '../../events/meaning.ts';
import type { Message, Side } from '../dissector.ts';
import type { Input } from '../input.ts';
import { errorWords, isReplyAddress, namesSecret, noteReplyAddress, veiled } from '../secrets.ts';
import { joinWords } from '../words.ts';
import { accessOf, answers, isSynchronous, type Method } from './amqp-methods.ts';
import { brokerDecoder } from './broker-words.ts';
import { Allowance, Ledger } from './ledger.ts';

const MAX_CHANNELS = 8192;
const MAX_KEYS_OF_TRANSACTION = 10;
/** Reply codes from 300 on are errors. A normal close has 200. */
const FIRST_ERROR_CODE = 300;
const SETTLEMENTS = new Set(['basic.ack', 'basic.nack', 'basic.reject']);

/** The queue that deliveries come from, and whether the client must acknowledge them. */
interface Source {
  readonly queue: string;
  readonly isAcknowledged: boolean;
}

interface Call {
  readonly message: Message;
  readonly source: Source;
}

interface Description {
  readonly words: string;
  readonly keys: readonly string[];
  readonly isSecret: boolean;
  readonly decode: Decode;
}

class Channel {
  readonly calls: Ledger<Message, Call>;
  /** Publishes by their number, which starts at 1 after `confirm.select`. */
  readonly unconfirmed: Ledger<number, Message>;
  readonly consumers: Ledger<string, Source>;
  /** The queue of each delivery that is not settled, by its tag. */
  readonly deliveries: Ledger<number, string>;
  published: number | undefined;
  /** An empty name stands for the queue that was declared last. */
  lastQueue = '';
  transaction: Set<string> | undefined;
  /** Set once the server has closed the channel, and ignores requests that were already on their way. */
  isClosed = false;

  constructor(allowance: Allowance) {
    this.calls = new Ledger(allowance);
    this.unconfirmed = new Ledger(allowance);
    this.consumers = new Ledger(allowance);
    this.deliveries = new Ledger(allowance);
  }

  /** @returns the requests that had no answer */
  close(): Message[] {
    this.isClosed = true;
    this.consumers.takeWhile();
    this.deliveries.takeWhile();
    return [...this.unconfirmed.takeWhile(), ...this.calls.takeWhile().map(({ message }) => message)];
  }
}

/**
 * Removes and returns the entries that an ack or a nack settles. With `multiple` these are all up to its tag, and the
 * tag 0 stands for all.
 */
function settle<Value>(ledger: Ledger<number, Value>, { numbers: { tag = 0, multiple } }: Method): Value[] {
  if (multiple) return ledger.takeWhile((key) => tag === 0 || key <= tag);
  const value = ledger.take(tag);
  return value === undefined ? [] : [value];
}

function outcomeOf({ name, numbers: { code = 0 } }: Method, side: Side): Message['outcome'] {
  if (name === 'basic.return') return 'rejected';
  return code >= FIRST_ERROR_CODE || (name === 'basic.nack' && side === 'server') ? 'failed' : undefined;
}

/** @param queues the queues that the method concerns, which for most methods follow from the channel's state */
function describe(method: Method, queues: readonly string[], content: string): Description {
  const { name, texts, numbers, details } = method;
  const {
    destination = '',
    exchange = '',
    'routing-key': routingKey = '',
    'reply-to': replyTo,
    text,
  } = texts;
  const keys = [...queues, destination, exchange, routingKey].filter(Boolean);
  const isSecret = keys.some((key) => namesSecret(key) || isReplyAddress(key));
  if (isSecret) noteReplyAddress(replyTo);
  const isDelivery = numbers.redelivered !== undefined;
  const names = isDelivery ? queues : keys;
  const isRouted = isDelivery && (exchange !== '' || routingKey !== queues[0]);
  const words = joinWords([
    name,
    ...(name === 'basic.get-ok' ? [] : names),
    numbers.code?.toString(),
    text && errorWords(isSecret, text),
    numbers.redelivered ? 'redelivered' : '',
    veiled(isSecret, content),
    ...details,
    isRouted ? joinWords(['via', exchange, routingKey]) : '',
  ]);
  return { words, keys, isSecret, decode: brokerDecoder(accessOf(method), name, names, keys) };
}

export class AmqpSession {
  readonly #allowance = new Allowance();
  readonly #channels = new Map<number, Channel>();

  onHeader(input: Input): void {
    const message = input.emit('AMQP 0-9-1', { operation: 'AMQP', decode: meaningOfChore });
    this.#channel(0).calls.set(message, { message, source: { queue: '', isAcknowledged: false } }, '');
  }

  /** @param content the text of the method's body and properties */
  onMethod(input: Input, side: Side, number: number, method: Method, content: string = ''): void {
    if (method.name === 'channel.open') this.#forget(number);
    if (side === 'client') this.#fromClient(input, this.#channel(number), method, content);
    else this.#fromServer(input, this.#channel(number), method, content);
    if (method.name === 'channel.close-ok') this.#forget(number);
  }

  #channel(number: number): Channel {
    if (this.#channels.size > MAX_CHANNELS) throw new Error('Too many channels');
    return this.#channels.getOrInsertComputed(number, () => new Channel(this.#allowance));
  }

  #forget(number: number): void {
    this.#channels.get(number)?.close();
    this.#channels.delete(number);
  }

  /** @returns the requests that had no answer */
  #closeAll(): Message[] {
    const requests = [...this.#channels.values()].flatMap((channel) => channel.close());
    for (const number of this.#channels.keys()) if (number !== 0) this.#channels.delete(number);
    return requests;
  }

  #fromClient(input: Input, channel: Channel, method: Method, content: string): void {
    const { name, texts, numbers } = method;
    let queue = texts.queue === '' && name !== 'queue.declare' ? channel.lastQueue : (texts.queue ?? '');
    if (name === 'basic.cancel') queue = channel.consumers.get(texts.consumer ?? '')?.queue ?? '';
    const queues = SETTLEMENTS.has(name) ? [...new Set(settle(channel.deliveries, method))] : [queue];
    let { words, keys, isSecret, decode } = describe(method, queues.filter(Boolean), content);
    const { transaction } = channel;
    if (transaction && (name === 'tx.commit' || name === 'tx.rollback')) {
      decode = brokerDecoder('write', name, [], [...transaction]);
      transaction.clear();
    } else if (transaction && (name === 'basic.publish' || SETTLEMENTS.has(name)))
      for (const key of keys) if (transaction.size < MAX_KEYS_OF_TRANSACTION) transaction.add(key);

    const sequence = name === 'basic.publish' && channel.published !== undefined ? ++channel.published : 0;
    const isHeard = !channel.isClosed && !this.#channels.get(0)?.isClosed;
    const isAwaited = (sequence > 0 || isSynchronous(method)) && isHeard && channel.calls.hasRoom;
    const operation = isAwaited ? name : undefined;
    const message = input.emit(words, { isSecret, decode, operation, outcome: outcomeOf(method, 'client') });
    const source = { queue, isAcknowledged: !numbers['no-ack'] };
    if (isAwaited && sequence > 0) channel.unconfirmed.set(sequence, message, words);
    else if (isAwaited) channel.calls.set(message, { message, source }, words);

    if (name === 'confirm.select') channel.published ??= 0;
    else if (name === 'tx.select') channel.transaction ??= new Set();
    else if (name === 'queue.declare') channel.lastQueue = queue;
    else if (name === 'basic.consume' && texts.consumer) channel.consumers.set(texts.consumer, source, words);
    else if (name === 'basic.cancel' && numbers.nowait) channel.consumers.take(texts.consumer ?? '');
  }

  #fromServer(input: Input, channel: Channel, method: Method, content: string): void {
    const { name, texts, numbers } = method;
    const { consumer = '' } = texts;
    const [call] = channel.calls.takeWhile(
      ({ operation = '' }, _, taken) => taken === 0 && answers(name, operation),
    );
    let requests = call ? [call.message] : [];
    if (SETTLEMENTS.has(name)) requests = settle(channel.unconfirmed, method);
    else if (name === 'channel.close') requests = channel.close();
    else if (name === 'connection.close') requests = this.#closeAll();

    const source = name === 'basic.get-ok' ? call?.source : channel.consumers.get(consumer);
    const queue = texts.queue ?? source?.queue ?? '';
    const { words, decode } = describe(method, queue ? [queue] : [], content);
    const outcome = outcomeOf(method, 'server');
    // One frame may answer several requests, and is then a reply to each.
    for (const request of requests.length > 0 ? requests : [undefined])
      input.emit(words, { request, outcome, decode });
    // A client may close in an orderly way before its publishes are confirmed, which is no failure.
    if (name.endsWith('.close-ok'))
      for (const request of name === 'channel.close-ok' ? channel.close() : this.#closeAll())
        input.emit(`${name} without an answer`, { request, decode });

    if (name === 'queue.declare-ok') channel.lastQueue = queue;
    else if (name === 'basic.consume-ok' && call)
      channel.consumers.set(consumer, call.source, call.source.queue);
    else if (name === 'basic.cancel' || name === 'basic.cancel-ok') channel.consumers.take(consumer);
    else if (source?.isAcknowledged && numbers.tag) channel.deliveries.set(numbers.tag, queue, '');
  }
}
