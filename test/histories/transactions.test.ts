import { describe, expect, it } from 'vitest';
import type { HistoryRequest } from '../../src/histories/request.ts';
import { checkText } from './check-text.ts';

/**
 * Sequential transactions. `ax1 ry` appends 1 to x and reads y as empty, and `!` marks a failure. Each has its own
 * process unless one is given, as in `7:ax1`.
 */
function transactions(...all: string[]): string {
  return all.map((text, process) => lines(text, process).join('\n')).join('\n');
}

/** The same, but all concurrent. */
function atOnce(...all: string[]): string {
  const pairs = all.map(lines);
  return [...pairs.map(([call]) => call), ...pairs.map(([, end]) => end)].join('\n');
}

function lines(text: string, place: number): [string, string] {
  const [, process = place + 100, mark, rest = ''] = /^(?:(\d):)?(!?)(.*)$/.exec(text) ?? [];
  const parts = rest.split(' ').map((part) => {
    const [, f = '', key, text = ''] = /^([arw])([a-z])(.*)$/.exec(part) ?? [];
    const list = text.split('-').filter(Boolean).map(Number);
    return { f: f === 'a' ? 'append' : f, key, value: text.includes('-') ? list : (list[0] ?? null) };
  });
  const row = (type: string, known: boolean) =>
    JSON.stringify({
      process,
      type,
      f: 'txn',
      value: parts.map(({ f, key, value }) => [f, key, f === 'r' && !known ? null : value]),
    });
  return [row('invoke', false), row(mark === '!' ? 'fail' : 'ok', true)];
}

interface Case {
  name: string;
  history: string;
  types?: string[];
  request?: Partial<HistoryRequest>;
}

const VALID: Case[] = [
  { name: 'each sees what came before', history: transactions('ax1', 'rx1- ax2', 'rx1-2 ay1', 'ry1-') },
  { name: 'concurrent ones see each other in one order', history: atOnce('ax1 ay1', 'rx1- ry1-', 'rx ry') },
  {
    name: 'write skew is allowed by snapshot isolation',
    history: atOnce('rx ay1', 'ry ax1'),
    request: { consistencyModels: ['snapshot-isolation'] },
  },
  {
    name: 'a stale read is no matter where time does not count',
    history: transactions('ax1', 'ax2', 'rx1-', 'rx1-2'),
    request: { consistencyModels: ['serializable'] },
  },
  {
    name: 'only other anomalies are looked for',
    history: transactions('!ax1', 'rx1- ay1', 'ry1-'),
    request: { anomalies: ['G0'] },
  },
  { name: 'registers are read as they were written', history: transactions('wx1', 'rx1 wx2', 'rx2') },
  {
    name: 'keys move on as they are said to',
    history: transactions('wx1', 'rx1', 'wx2', 'rx2'),
    request: { linearizableKeys: true },
  },
];

const INVALID: Case[] = [
  { name: 'writes overtake each other', history: atOnce('ax1 ay1', 'ax2 ay2', 'rx1-2 ry2-1'), types: ['G0'] },
  { name: 'a failed append is read', history: transactions('!ax1', 'rx1- ay1', 'ry1-'), types: ['G1a'] },
  { name: 'half of a transaction is read', history: atOnce('ax1 ax2', 'rx1-', 'rx1-2'), types: ['G1b'] },
  { name: 'two read what the other writes', history: atOnce('ax1 ry1-', 'ay1 rx1-'), types: ['G1c'] },
  {
    name: 'a transaction sees one write of another and misses the other',
    history: atOnce('ax1 ay1', 'rx1- ry'),
    types: ['G-single-item'],
  },
  { name: 'two each miss what the other wrote', history: atOnce('rx ay1', 'ry ax1'), types: ['G2-item'] },
  {
    name: 'readers see two writes in different orders',
    history: atOnce('ax1', 'ay1', 'rx1- ry', 'rx ry1-'),
    request: { consistencyModels: ['snapshot-isolation'] },
    types: ['G-nonadjacent-item'],
  },
  {
    name: 'a completed write is missed',
    history: transactions('ax1', 'ax2', 'rx1-', 'rx1-2'),
    types: ['G-single-item-realtime'],
  },
  { name: 'two update from the same state', history: atOnce('rx ax1', 'rx ax2'), types: ['lost-update'] },
  { name: 'lists disagree', history: atOnce('ax1', 'ax2', 'rx1-', 'rx2-'), types: ['incompatible-order'] },
  { name: 'an element is there twice', history: transactions('ax1', 'rx1-1'), types: ['duplicate-elements'] },
  {
    name: 'a transaction forgets its own append',
    history: transactions('ax1', 'ax2 rx1-', 'rx1-2'),
    types: ['internal'],
  },
  {
    name: 'a transaction reads what it appends later',
    history: transactions('rx1- ax1', 'rx1-'),
    types: ['future-read'],
  },
  {
    name: 'a list grows on a failed append',
    history: transactions('!ax1', 'ax2', 'ry', 'rx1-2'),
    types: ['dirty-update'],
  },
  {
    name: 'a register has what a failed write wrote',
    history: transactions('!wx1', 'rx1 wy1', 'ry1'),
    types: ['G1a'],
  },
  {
    name: 'a register that should be linearizable goes back',
    history: transactions('wx1', 'wx2', 'rx2', 'rx1'),
    request: { linearizableKeys: true },
    types: ['cyclic-versions'],
  },
  {
    name: 'a client sees a register go back',
    history: transactions('7:wx1', '7:wx2', '7:rx1'),
    request: { sequentialKeys: true },
    types: ['cyclic-versions'],
  },
];

describe('transactions', () => {
  it.each(VALID)('are sound where $name', async ({ history, request }) => {
    expect(await checkText(history, request)).toMatchObject({ verdict: 'valid', anomalies: [] });
  });

  it.each(INVALID)('are broken where $name', async ({ history, request, types = [] }) => {
    const { verdict, anomalies = [] } = await checkText(history, request);
    expect(verdict).toBe('invalid');
    expect(anomalies.map(({ type }) => type)).toEqual(expect.arrayContaining(types));
  });
});
