import { describe, expect, it } from 'vitest';
import { readRecords } from '../../../src/logs/indexing/read-records.ts';
import { getField } from '../../../src/logs/lazy-event.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { at, compareReadings, indexFolder, logOf } from './compare-readings.ts';

const COUNT = 600;
const LATE = 500;
const json = JSON.stringify;
const pick = <T>(i: number, ...among: T[]): T | undefined => among[i % among.length];
const plain = (i: number) => ({ time: at(i), level: 'info', host: 'db1', msg: `session ${i} opened` });

async function matchedShare(lineOf: (i: number) => string): Promise<number> {
  return (await compareReadings(logOf(COUNT, lineOf))).matchedShare;
}

const MATCHED: Record<string, (i: number) => unknown> = {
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
    err: { text: i < LATE ? 'none' : 'no space left on device' },
  }),
  'an error that appears late among attributes': (i) => ({
    ...plain(i),
    attr: { error: { errmsg: i < LATE ? 'connection refused' : 'no route to host' } },
  }),
  'a count that stops being 0': (i) => ({ ...plain(i), deadlocks: i < LATE ? 0 : 3 }),
  'nested durations that rise and ids that come twice': (i) => ({
    ...plain(i),
    orderId: `o-${i < LATE ? i : i - (i % 2)}`,
    http: { durationMs: (i < LATE ? 10 : 900) + (i % 7) },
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

const PARSED: Record<string, (i: number) => unknown> = {
  'an envelope': (i) => ({ log: `${json(plain(i))}\n`, stream: 'stdout', time: at(i) }),
  'a level inside the message': (i) => ({ time: at(i), msg: pick(i, 'ERROR: lost', 'found') }),
  'a stream inside the message': (i) => ({
    level: 'info',
    ts: at(i),
    logger: 'raft',
    msg: `85e911e1606da1d${i % 3} voted`,
  }),
  'a time in two members': (i) => ({ ...plain(i), date: at(i).slice(0, 10), time: at(i).slice(11, 19) }),
  'a message in colors': (i) => ({ ...plain(i), msg: '\u001b[31mconnection refused\u001b[0m' }),
  'a record without a time': (i) => ({ ...plain(i), time: undefined }),
  'a record without a message': (i) => ({ ...plain(i), msg: undefined, method: 'GET', path: '/' }),
};

const ODD: Record<string, (line: string) => string> = {
  'is cut off': (line) => line.slice(0, -6),
  'ends in a backslash': (line) => `${line.slice(0, -2)}\\`,
  'is followed by a stack': (line) => `${line}\n    at open (session.c:40)`,
  'goes on behind its object': (line) => `${line} trailing`,
  'has colors in it': (line) => line.replace('db1', '\u001b[31mdb1\u001b[0m'),
  'has no time where the others have': (line) => line.replace(/\d{4}-[^"]+/, 'never'),
};

describe('lines of JSON', () => {
  it.each(Object.entries(MATCHED))('skip the parsers with %s', async (_, recordOf) => {
    expect(await matchedShare((i) => json(recordOf(i)))).toBeGreaterThan(0.85);
  });

  it.each(Object.entries(PARSED))('are parsed with %s', async (_, recordOf) => {
    expect(await matchedShare((i) => json(recordOf(i)))).toBe(0);
  });

  it.each(Object.entries(ODD))('are parsed where one %s', async (_, spoil) => {
    const lineOf = (i: number): string => (i % 20 === 9 ? spoil(json(plain(i))) : json(plain(i)));
    expect(await matchedShare(lineOf)).toBeGreaterThan(0.8);
  });

  it.each(Object.entries(MATCHED))('give single fields without parsing with %s', async (_, recordOf) => {
    const text = logOf(50, (i) => json(recordOf(i + LATE - 25)));
    const { file, index } = await indexFolder(temporaryFolder({ 'a.log': text }));
    const paths = [
      ['msg'],
      ['pid'],
      ['absent'],
      ['err', 'text'],
      ['attr', 'error', 'errmsg'],
      ['http', 'durationMs'],
    ];
    const fieldsWith = async (known: typeof index): Promise<unknown[]> => {
      const found: unknown[] = [];
      await readRecords(file, known, (event) => {
        found.push(paths.map(([key = '', sub, last]) => getField(event, key, sub, last)));
      });
      return found;
    };
    expect(await fieldsWith(index)).toEqual(await fieldsWith(undefined));
  });
});
