// Logs that tell their times to the second, or not at all: the order of lines is all that parts their records.

import { describe, expect, it } from 'vitest';
import { diagnoseLogs, modelOf } from './diagnose-logs.ts';
import { every, mysql, skewed } from './write-log.ts';

const work = (fromS: number, toS: number): string => every(1, fromS, toS, '[Note] request # done');
const start = (s: number): string => `${s} [Note] starting server`;
const firstOf = (logs: Record<string, string>): string | undefined =>
  diagnoseLogs(logs).map(({ pattern, culprits }) => `${pattern} ${culprits}`)[0];

describe('what comes in one second', () => {
  const stopped = (...last: string[]) =>
    firstOf({
      'mill.log': mysql(start(0), work(1, 50), ...last.map((text) => `50 ${text}`), start(70), work(71, 120)),
    });
  const GOODBYE = '[Note] Received signal SIGTERM, shutting down';
  const KILLED = '[Note] Worker process 15 was killed by signal 15';

  it('is a planned stop where the goodbye stands first', () => {
    expect(stopped(GOODBYE, KILLED)).toBeUndefined();
  });
  it('is a crash where the goodbye stands last', () => {
    expect(stopped(KILLED, GOODBYE)).toBe('node-crash mill');
  });
  it('is a failing disk where a node stops for it', () => {
    const failed = '[ERROR] write /data/7.seg: input/output error';
    expect(stopped(failed, failed, GOODBYE)).toBe('disk-failure mill');
  });
  it('is the full disk of the server where it and its client name each other', () => {
    const full = (words: string): string => every(2, 50, 70, `[ERROR] ${words}: No space left on device`);
    const logs = {
      'store1.log': mysql(work(0, 120), full('cannot write for loader1')),
      'loader1.log': mysql(work(0, 120), full('cannot save to store1: HTTP 500')),
    };
    expect(diagnoseLogs(logs).flatMap(({ culprits }) => culprits)).toEqual(['store1']);
  });
});

it('reports lost updates in a log without times, and tells no time', () => {
  const update = (n: number): string => `INFO stock reserved sku=a qtyBefore=${n} qtyAfter=${n - 1}\n`;
  const text = Array.from({ length: 120 }, (_, i) => update(500 - i).repeat(i > 60 && i < 80 ? 2 : 1));
  const [first] = diagnoseLogs({ 'stock.log': text.join('') });
  expect([first?.pattern, first?.start]).toEqual(['lost-update', undefined]);
});

it('tells no end of a clock that stepped back and was not put right', () => {
  const [first] = diagnoseLogs({ 'mill.log': mysql(work(0, 100), skewed(-47, work(100, 200))) });
  expect([first?.pattern, first?.end]).toEqual(['clock-skew', null]);
});

describe('a first line that comes again in the second of a goodbye', () => {
  const AGAIN = '50 [Note] cache_version=7 keys=3';
  const GOODBYE = '50 [Note] Received signal SIGTERM, shutting down';
  const livesOf = (...lines: string[]): number | undefined => {
    const log = mysql(
      '0 [Note] Worker for print_card\n0 [Note] cache_version=7 keys=3',
      every(7, 7, 50, '[Note] card # taken'),
      ...lines,
      every(1, 51, 90, '[Note] no such function'),
    );
    return [...modelOf({ 'mill.log': log }).lives.values()][0]?.length;
  };

  it('begins a new life where it stands behind it', () => expect(livesOf(GOODBYE, AGAIN)).toBe(2));
  it('begins none where it stands before it', () => expect(livesOf(AGAIN, GOODBYE)).toBe(1));
});
