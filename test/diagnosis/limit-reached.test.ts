// Counts that have come to their limit; the errors are those of the software, the lines about them are written for the tests.
import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { app } from './everyday-logs.ts';
import { every } from './write-log.ts';

const said = (text: string): string => `error ${JSON.stringify(text)}`;
const first = (block: string) => diagnoseLogs({ 'store.log': app('store', block) })[0];
const repeated = (text: string) => first(every(2, 60, 90, said(text)));

describe('a fixed limit', () => {
  it.each([
    [
      'database is not accepting commands to avoid wraparound data loss in database "shop"',
      'store is running out of transaction ids',
      'pg_replication_slots',
    ],
    [
      'failed to allocate for range 0: no IP addresses available in range set',
      'store has no addresses left to allocate',
      'reserved',
    ],
    [
      'Limit of total fields [1000] has been exceeded',
      'a fixed limit was reached on store',
      'restart frees nothing',
    ],
    ['the maximum of topics is reached', 'a fixed limit was reached on store', 'restart frees nothing'],
  ])('is told with what to do where a server repeats "%s"', (text, title, advice) => {
    const finding = first(every(2, 60, 120, said(text)));
    expect(finding).toMatchObject({ pattern: 'limit-reached', culprits: ['store'], title });
    expect(finding?.recommendations?.[0]).toContain(advice);
  });

  it('is told with what to look at, and not how to end it, where it is over', () => {
    const { recommendations } =
      repeated('database "shop" must be vacuumed within 3000190 transactions') ?? {};
    expect(recommendations?.[0]).toContain('age(datfrozenxid)');
  });

  it('is that of its server where a client passes it on', () => {
    expect(repeated('pq: nextval: reached maximum value of sequence "orders_id_seq"')).toMatchObject({
      culprits: [],
      title: 'an id sequence at a server that store calls is exhausted',
    });
  });

  it('is nothing where somebody meets it once', () => {
    expect(first(`60 ${said('Limit of total fields [1000] has been exceeded')}`)).toBeUndefined();
  });

  it('is nothing where room is made by itself', () => {
    expect(
      first(every(2, 60, 90, 'info "max number of series reached, evicting the oldest"')),
    ).toBeUndefined();
  });

  it.each([
    'rate limit exceeded',
    'queue limit reached',
    'sorry, too many clients already',
    'write /data/wal: disk quota exceeded',
    "Duplicate entry '88213' for key 'PRIMARY'",
  ])('is not what "%s" tells of', (text) => {
    expect(repeated(text)?.pattern).not.toBe('limit-reached');
  });
});
