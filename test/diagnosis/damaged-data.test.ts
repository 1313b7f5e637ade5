import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { checkpoints, postgresStart } from './everyday-logs.ts';
import { every, log4j, postgres } from './write-log.ts';

const causesOf = (log: string) =>
  diagnoseLogs({ 'db1.log': log }).filter(({ role }) => role === 'root-cause');
const database = (lines: string) => causesOf(postgres(1)(postgresStart, checkpoints, lines));
const WORK = every(2, 0, 120, 'INFO Rolled new log segment at offset #');

describe('stored data that is damaged', () => {
  it('is reported from one error on, and not as mended', () => {
    expect(database('60 ERROR:  invalid page in block 100 of relation base/5/16384')).toMatchObject([
      { pattern: 'data-corruption', culprits: ['db1'], end_unconfirmed: true },
    ]);
  });

  it('is the reason of a crash loop, in one finding', () => {
    const starts = [40, 45, 50, 55].map(
      (second) => `${second} LOG:  starting PostgreSQL 15.8 on x86_64-pc-linux-gnu
        ${second + 0.1} PANIC:  could not locate a valid checkpoint record`,
    );
    expect(causesOf(postgres(1)(postgresStart, ...starts))).toMatchObject([
      { pattern: 'crash-loop', title: 'db1 crashes on every start: its stored data is corrupt' },
    ]);
  });

  it('is a consequence where a full disk came first', () => {
    const log = log4j(
      WORK,
      every(2, 50, 60, 'ERROR No space left on device'),
      '62 WARN Block 3d56 is corrupted',
    );
    expect(causesOf(log).map(({ pattern }) => pattern)).toEqual(['disk-full']);
  });

  it.each([
    'INFO Found corrupted data in the cache, fetching it again',
    'ERROR interface eth0: checksum mismatch',
    'WARN Found a corrupted index file after an unclean shutdown, rebuilding it',
  ])('is not meant by %s', (line) => {
    expect(causesOf(log4j(WORK, every(5, 60, 80, line)))).toEqual([]);
  });
});
