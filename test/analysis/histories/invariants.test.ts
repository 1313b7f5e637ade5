import { describe, expect, it } from 'vitest';
import type { HistoryArguments } from '#analysis/histories/arguments';
import { checkText, sequential } from './check-text.ts';

interface Case {
  name: string;
  history: string;
  request?: Partial<HistoryArguments>;
  type?: string;
}

const ADDED = sequential('0 add 1', '0 add 2');
const FORK = `${sequential('0 txn [[:w 1 1]]', '0 txn [[:w 2 1]]')}\n`;

const VALID: Case[] = [
  { name: 'accounts keep their total', history: sequential('0 read {a 5 b 5}', '1 read {a 2 b 8}') },
  {
    name: 'negative balances are allowed',
    history: sequential('0 read {a 5 b 5}', '1 read {a -2 b 12}'),
    request: { allow_negative: true },
  },
  {
    name: 'a counter is read concurrently with an increment',
    history: `${ADDED}\n2 :invoke :add 5\n${sequential('1 read 3', '1 read 8')}`,
    request: { model: 'counter' },
  },
  {
    name: 'a counter goes down',
    history: sequential('0 add 5', '0 add -2', '1 read 3'),
    request: { model: 'counter' },
  },
  { name: 'a set holds what was added', history: `${ADDED}\n${sequential('1 read #{1 2}')}` },
  {
    name: 'set-full shows an element late',
    history: `${ADDED}\n${sequential('1 read #{1}', '1 read #{1 2}')}`,
    request: { model: 'set-full' },
  },
  { name: 'a set shrinks by what is removed', history: sequential('0 add 1', '0 remove 1', '1 read #{}') },
  {
    name: 'a queue keeps its order',
    history: sequential('0 enqueue 1', '0 enqueue 2', '1 dequeue 1', '1 dequeue 2'),
  },
  {
    name: 'registers are read together as they were written together',
    history: sequential('0 txn [[:write :x 1] [:write :y 2]]', '1 txn [[:read :x 1] [:read :y 2]]'),
  },
  {
    name: 'reads see writes in one order',
    history: `${FORK}${sequential('1 txn [[:r 1 1] [:r 2 nil]]', '2 txn [[:r 1 1] [:r 2 1]]')}`,
    request: { model: 'long-fork' },
  },
];

const INVALID: Case[] = [
  {
    name: 'money is created',
    history: sequential('0 read {a 5 b 5}', '1 read {a 5 b 5}', '1 read {a 5 b 6}'),
    type: 'wrong-total',
  },
  {
    name: 'a balance is negative',
    history: sequential('0 read {a 5 b 5}', '1 read {a -2 b 12}'),
    type: 'negative-value',
  },
  {
    name: 'the total is not the one given',
    history: sequential('0 read {a 5 b 5}'),
    request: { initial_value: 11 },
    type: 'wrong-total',
  },
  {
    name: 'additions are lost',
    history: `${ADDED}\n${sequential('1 read 2')}`,
    request: { model: 'counter' },
    type: 'lost-update',
  },
  {
    name: 'additions count twice',
    history: `${ADDED}\n${sequential('1 read 5')}`,
    request: { model: 'counter' },
    type: 'counted-twice',
  },
  { name: 'an element is lost', history: `${ADDED}\n${sequential('1 read #{1}')}`, type: 'lost-update' },
  {
    name: 'an element is missing for a while',
    history: `${ADDED}\n${sequential('1 read #{1}', '1 read #{1 2}')}`,
    type: 'stale-read',
  },
  {
    name: 'an element was never added',
    history: `${ADDED}\n${sequential('1 read #{1 2 3}')}`,
    type: 'unwritten-read',
  },
  {
    name: 'two reads of a set disagree',
    history: `0 :invoke :add 1\n1 :invoke :add 2\n2 :invoke :read nil\n3 :invoke :read nil
2 :ok :read #{1}\n3 :ok :read #{2}`,
    type: 'long-fork',
  },
  {
    name: 'set-full loses an element',
    history: `${ADDED}\n${sequential('1 read [1 2]', '1 read [1]')}`,
    request: { model: 'set-full' },
    type: 'lost-update',
  },
  {
    name: 'a removed element comes back',
    history: sequential('0 add 1', '0 remove 1', '1 read #{1}'),
    type: 'stale-read',
  },
  {
    name: 'a queue delivers out of order',
    history: sequential('0 enqueue 1', '0 enqueue 2', '1 dequeue 2'),
    type: 'out-of-order',
  },
  {
    name: 'a queue delivers an element twice',
    history: sequential('0 enqueue 1', '1 dequeue 1', '2 dequeue 1'),
    type: 'delivered-twice',
  },
  {
    name: 'half of a write to two registers is read',
    history: sequential('0 txn [[:write :x 1] [:write :y 2]]', '1 txn [[:read :x 1] [:read :y 3]]'),
    type: 'not-linearizable',
  },
  {
    name: 'two reads see two writes in different orders',
    history: `${FORK}${sequential('1 txn [[:r 1 1] [:r 2 nil]]', '2 txn [[:r 1 nil] [:r 2 1]]')}`,
    request: { model: 'long-fork' },
    type: 'long-fork',
  },
];

describe('invariants and collection models', () => {
  it.each(VALID)('report valid when $name', async ({ history, request }) => {
    expect(await checkText(history, request)).toMatchObject({ verdict: 'valid', anomalies: [] });
  });

  it.each(INVALID)('report invalid when $name', async ({ history, request, type }) => {
    const { verdict, anomalies = [] } = await checkText(history, request);
    expect(verdict).toBe('invalid');
    expect(anomalies[0]?.type).toBe(type);
  });

  it('return unknown for an unread set, and warn about an unread counter', async () => {
    expect(await checkText(ADDED, { model: 'set' })).toMatchObject({ verdict: 'unknown' });
    expect(await checkText(ADDED, { model: 'counter' })).toMatchObject({
      verdict: 'valid',
      warnings: [expect.stringContaining('nothing could be checked')],
    });
  });
});
