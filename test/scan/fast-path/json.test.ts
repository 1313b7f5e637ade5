import { describe, expect, it } from 'vitest';
import { at, kept, type ScannedRecord, scanLines } from '../scan-lines.ts';

const COUNT = 13_000;
const json = JSON.stringify;
const pick = <T>(i: number, ...among: T[]): T | undefined => among[i % among.length];
const plain = (i: number) => ({ time: at(i), level: 'info', host: 'db1', msg: `session ${i} opened` });
const serialize = ({ isFast: _, component: __, ...rest }: ScannedRecord) => json(rest);

/** Compares scans with and without the fast path. Returns the share of the last records that took it. */
function fastShare(lineOf: (i: number) => string): number {
  const text = Array.from({ length: COUNT }, (_, i) => lineOf(i));
  const [full, fast] = [scanLines(text, false), scanLines(text, true)];
  expect(fast.events.map(serialize)).toEqual(full.events.map(serialize));
  expect(kept(fast.scan)).toEqual(kept(full.scan));
  expect(fast.scan.miner.templates()).toEqual(full.scan.miner.templates());
  return fast.events.slice(-1000).filter(({ isFast }) => isFast).length / 1000;
}

const FAST: Record<string, (i: number) => unknown> = {
  'levels in digits, processes and streams that take turns': (i) => ({
    level: pick(i, 30, 40, 50),
    time: Date.parse(at(i)),
    pid: i % 7,
    hostname: `db${i % 5}`,
    msg: 'job ran',
  }),
  'several layouts that begin alike': (i) => ({
    ...plain(i),
    note: pick<unknown>(i, undefined, '', 'a', -1.5, null, true, [1, 'b'], {}),
  }),
  'escapes and letters of several bytes': (i) => ({
    ...plain(i),
    msg: pick(i, 'größe "7"\\', 'a\nconnection refused', '\u0007'),
  }),
  'an error that appears late in a member': (i) => ({
    ...plain(i),
    err: { text: i < 12_000 ? 'none' : 'no space left on device' },
  }),
  'an error that appears late among attributes': (i) => ({
    ...plain(i),
    attr: { error: { errmsg: i < 12_000 ? 'connection refused' : 'no route to host' } },
  }),
  'a count that stops being 0': (i) => ({ ...plain(i), deadlocks: i < 12_000 ? 0 : 3 }),
  'nested durations that rise and ids that come twice': (i) => ({
    ...plain(i),
    orderId: `o-${i < 12_000 ? i : i - (i % 2)}`,
    http: { durationMs: (i < 12_000 ? 10 : 900) + (i % 7) },
  }),
  'times of several lengths': (i) => ({
    ...plain(i),
    time: at(i).replace('.000', pick(i, '', '.5', '.25') ?? ''),
  }),
  'the times of MongoDB': (i) => ({
    t: { $date: at(i) },
    s: pick(i, 'I', 'W'),
    c: 'NETWORK',
    msg: 'Connection ended',
  }),
};

const NOT_ENOUGH: Record<string, (i: number) => unknown> = {
  'an envelope': (i) => ({ log: `${json(plain(i))}\n`, stream: 'stdout', time: at(i) }),
  'a level inside the message': (i) => ({ time: at(i), msg: pick(i, 'ERROR: lost', 'found') }),
  'a stream inside the message': (i) => ({
    level: 'info',
    ts: at(i),
    logger: 'raft',
    msg: `85e911e1606da1d${i % 3} voted`,
  }),
  'a time in two members': (i) => ({ ...plain(i), date: at(i).slice(0, 10), time: at(i).slice(11, 19) }),
  'a message in colours': (i) => ({ ...plain(i), msg: '\u001b[31mconnection refused\u001b[0m' }),
  'a record without a time': (i) => ({ ...plain(i), time: undefined }),
  'a record without a message': (i) => ({ ...plain(i), msg: undefined, method: 'GET', path: '/' }),
};

const ODD: Record<string, (line: string) => string> = {
  'is cut off': (line) => line.slice(0, -6),
  'ends in a backslash': (line) => `${line.slice(0, -2)}\\`,
  'is followed by a stack': (line) => `${line}\n    at open (session.c:40)`,
  'goes on behind its object': (line) => `${line} trailing`,
  'has colours in it': (line) => line.replace('db1', '\u001b[31mdb1\u001b[0m'),
  'has no time where the others have': (line) => line.replace(/\d{4}-[^"]+/, 'never'),
};

describe('the JSON fast path', { timeout: 30_000 }, () => {
  it.each(Object.entries(FAST))('agrees with the full parser on %s', (_, recordOf) => {
    expect(fastShare((i) => json(recordOf(i)))).toBeGreaterThan(0.9);
  });

  it.each(Object.entries(NOT_ENOUGH))('is not used for %s', (_, recordOf) => {
    expect(fastShare((i) => json(recordOf(i)))).toBe(0);
  });

  it.each(Object.entries(ODD))('falls back to the full parser if a line %s', (_, spoil) => {
    expect(fastShare((i) => (i % 20 === 9 ? spoil(json(plain(i))) : json(plain(i))))).toBeGreaterThan(0.8);
  });
});
