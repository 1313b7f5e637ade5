/**
 * The methods (commands) of AMQP 0-9-1 with RabbitMQ's extensions: the layout of their arguments, which method
 * answers which, and whether each reads or writes.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import type { Meaning } from '../../events/meaning.ts';
import { learnLogin } from '../secrets.ts';
import { tableWords } from './amqp-tables.ts';
import { oneLine, pairWords } from './broker-words.ts';
import { type Cursor, readAsFarAsKept } from './cursor.ts';

const CLOSE = 'code:2 text';
const EXCHANGE_BIND = '_:2 destination exchange routing-key nowait:bit _:table';

/**
 * By class id and method id: the name, then the arguments as far as they matter. An argument is a short string,
 * unless its type or its size in bytes follows a colon. `_` is an argument without a useful name. Nothing is shown
 * from a `login` argument on.
 */
const LAYOUTS: Readonly<Record<number, Readonly<Record<number, string>>>> = {
  10: {
    10: 'connection.start',
    11: 'connection.start-ok _:login',
    20: 'connection.secure _:login',
    21: 'connection.secure-ok _:login',
    30: 'connection.tune _:2 _:4 heartbeat:2',
    31: 'connection.tune-ok _:2 _:4 heartbeat:2',
    40: 'connection.open vhost',
    41: 'connection.open-ok',
    50: `connection.close ${CLOSE}`,
    51: 'connection.close-ok',
    60: 'connection.blocked text',
    61: 'connection.unblocked',
    70: 'connection.update-secret _:login',
    71: 'connection.update-secret-ok',
  },
  20: {
    10: 'channel.open',
    11: 'channel.open-ok',
    20: 'channel.flow active:bit',
    21: 'channel.flow-ok active:bit',
    40: `channel.close ${CLOSE}`,
    41: 'channel.close-ok',
  },
  30: { 10: 'access.request', 11: 'access.request-ok' },
  40: {
    10: 'exchange.declare _:2 exchange type passive:bit durable:bit auto-delete:bit internal:bit nowait:bit _:table',
    11: 'exchange.declare-ok',
    20: 'exchange.delete _:2 exchange if-unused:bit nowait:bit',
    21: 'exchange.delete-ok',
    30: `exchange.bind ${EXCHANGE_BIND}`,
    31: 'exchange.bind-ok',
    40: `exchange.unbind ${EXCHANGE_BIND}`,
    51: 'exchange.unbind-ok',
  },
  50: {
    10: 'queue.declare _:2 queue passive:bit durable:bit exclusive:bit auto-delete:bit nowait:bit _:table',
    11: 'queue.declare-ok queue messages:4 consumers:4',
    20: 'queue.bind _:2 queue exchange routing-key nowait:bit _:table',
    21: 'queue.bind-ok',
    30: 'queue.purge _:2 queue nowait:bit',
    31: 'queue.purge-ok messages:4',
    40: 'queue.delete _:2 queue if-unused:bit if-empty:bit nowait:bit',
    41: 'queue.delete-ok messages:4',
    50: 'queue.unbind _:2 queue exchange routing-key _:table',
    51: 'queue.unbind-ok',
  },
  60: {
    10: 'basic.qos _:4 prefetch:2 global:bit',
    11: 'basic.qos-ok',
    20: 'basic.consume _:2 queue consumer no-local:bit no-ack:bit exclusive:bit nowait:bit _:table',
    21: 'basic.consume-ok consumer',
    30: 'basic.cancel consumer nowait:bit',
    31: 'basic.cancel-ok consumer',
    40: 'basic.publish _:2 exchange routing-key mandatory:bit immediate:bit',
    50: `basic.return ${CLOSE} exchange routing-key`,
    60: 'basic.deliver consumer tag:8 redelivered:bit exchange routing-key',
    70: 'basic.get _:2 queue no-ack:bit',
    71: 'basic.get-ok tag:8 redelivered:bit exchange routing-key messages:4',
    72: 'basic.get-empty',
    80: 'basic.ack tag:8 multiple:bit',
    90: 'basic.reject tag:8 requeue:bit',
    100: 'basic.recover-async requeue:bit',
    110: 'basic.recover requeue:bit',
    111: 'basic.recover-ok',
    120: 'basic.nack tag:8 multiple:bit requeue:bit',
  },
  85: { 10: 'confirm.select nowait:bit', 11: 'confirm.select-ok' },
  90: {
    10: 'tx.select',
    11: 'tx.select-ok',
    20: 'tx.commit',
    21: 'tx.commit-ok',
    30: 'tx.rollback',
    31: 'tx.rollback-ok',
  },
};

const METHODS = new Map(
  Object.entries(LAYOUTS).flatMap(([classId, methods]) =>
    Object.entries(methods).map(([methodId, layout]) => {
      const [name = '', ...fields] = layout.split(' ');
      const id = Number(classId) * 0x10000 + Number(methodId);
      return [id, { name, fields: fields.map((field) => field.split(':')) }] as const;
    }),
  ),
);
const NAMES = new Set(METHODS.values().map(({ name }) => name));
/**
 * `amqp-session.ts` shows these arguments at fixed places in a message's text, or not at all. The others follow as
 * details.
 */
const PLACED = new Set('_ queue destination exchange routing-key consumer code text redelivered'.split(' '));
const CHORE = /^(?:connection|channel|access|confirm)\.|^basic\.qos|^tx\.select/;

export interface Method {
  readonly name: string;
  readonly texts: Record<string, string>;
  /** Bits are 0 or 1. */
  readonly numbers: Record<string, number>;
  readonly details: string[];
}

const PLAIN = '\x05PLAIN';

/** The mechanism PLAIN is followed by a length, and then by a zero, the user, a zero and the password. */
function loginWords(cursor: Cursor): string {
  const plain = cursor.takeUpTo();
  const at = plain.indexOf(PLAIN) + PLAIN.length;
  if (at >= PLAIN.length && at + 4 <= plain.length) {
    const [, user = '', password = ''] = plain
      .toString('utf8', at + 4, at + 4 + plain.readUInt32BE(at))
      .split('\0');
    learnLogin(user, password);
  }
  return REDACTED;
}

export function readMethod(cursor: Cursor): Method {
  const layout = METHODS.get(cursor.unsigned(4));
  if (!layout) throw new Error('Not a method of AMQP 0-9-1');
  const method: Method = { name: layout.name, texts: {}, numbers: {}, details: [] };
  const { texts, numbers, details } = method;
  /**
   * Adjacent bit arguments share a byte. A marker bit is set above the byte, so the value 1 means that the byte is
   * used up.
   */
  let bits = 1;
  for (const [field = '', type] of layout.fields) {
    let detail = '';
    if (type === 'login') details.push(loginWords(cursor));
    else if (type === 'table') readAsFarAsKept(() => details.push(tableWords(cursor)));
    else if (type === 'bit') {
      if (bits === 1) bits = cursor.unsigned(1) | 0x100;
      numbers[field] = bits & 1;
      if (bits & 1) detail = field;
      bits >>= 1;
    } else if (type === undefined) {
      texts[field] = oneLine(cursor.text(cursor.unsigned(1)));
      detail = pairWords(field, texts[field]);
    } else {
      numbers[field] = cursor.unsigned(Number(type));
      detail = `${field}=${numbers[field]}`;
    }
    if (!PLACED.has(field)) details.push(detail);
  }
  return method;
}

/** Whether a client waits for the server's answer to a method. */
export function isSynchronous({ name, numbers }: Method): boolean {
  return isLoginStep(name) || (NAMES.has(`${name}-ok`) && !numbers.nowait);
}

export function answers(reply: string, request: string): boolean {
  if (reply === 'connection.start') return request === 'AMQP';
  if (reply === 'connection.tune' || reply === 'connection.secure') return isLoginStep(request);
  return reply === `${request}-ok` || reply === `${request}-empty`;
}

function isLoginStep(name: string): boolean {
  return name === 'connection.start-ok' || name === 'connection.secure-ok';
}

export function accessOf({ name, numbers }: Method): Meaning['access'] {
  if (CHORE.test(name)) return 'none';
  return numbers.passive || name === 'basic.consume' ? 'read' : 'write';
}
