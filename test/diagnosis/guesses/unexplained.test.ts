import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from '../diagnose-logs.ts';
import { every, log4j } from '../write-log.ts';

// The cases are written for this test.

const served = (fromS: number, toS: number, status = 200): string =>
  every(0.5, fromS, toS, `INFO POST /orders/# ${status} 21 - 3.1 ms`);
const works = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'INFO stock of article # read');
const titlesOf = (logs: Logs): string[] => diagnoseLogs(logs).map(({ title }) => title);

describe('server errors beside a convincing fault', () => {
  const withFullDisk = (fromS: number): Logs => ({
    'shop.log': log4j(served(0, 400), served(400, 460, 500), served(460, 600)),
    'archive.log': log4j(
      works(0, 600),
      every(2, fromS, fromS + 40, 'ERROR write failed: No space left on device'),
    ),
  });

  it('are told, and first, where that was at another time', () => {
    const [first, second] = diagnoseLogs(withFullDisk(100));
    expect(first?.title).toBe('requests to shop fail with server errors');
    expect(second?.pattern).toBe('disk-full');
  });
  it('are not told by themselves where it was at theirs', () =>
    expect(diagnoseLogs(withFullDisk(398)).map(({ pattern }) => pattern)).toEqual(['disk-full']));
});

describe('an application that is away for a moment', () => {
  const REFUSED = 'ERROR request to http://catalog:4000 failed: connect ECONNREFUSED catalog:4000';
  const away = (s: number): string => every(0.5, s, s + 5, REFUSED);
  /** It is away at 100 s, and again where `againS` says. */
  const system = (errorsToS: number, againS?: number): Logs => ({
    'catalog.log': log4j(
      works(0, 100),
      ...(againS ? [works(105.5, againS), works(againS + 5.5, 300)] : [works(105.5, 300)]),
    ),
    'gateway.log': log4j(
      every(0.5, 0, 300, 'INFO page # shown'),
      away(100),
      againS ? away(againS) : '',
      every(1, 106, errorsToS, 'ERROR an album has no title'),
    ),
  });

  it('was released and rolled back where errors last until it is away again', () => {
    const found = diagnoseLogs(system(180, 180));
    expect(found[0]).toMatchObject({ pattern: 'faulty-release', culprits: ['catalog'] });
    expect(found.map(({ pattern }) => pattern)).not.toContain('node-crash');
  });
  it('may have come back as something else where they go on', () =>
    expect(titlesOf(system(300))).toContain('errors persist since catalog came back'));
  it('has only been down where they end soon', () =>
    expect(titlesOf(system(115))).not.toContain('errors persist since catalog came back'));
  it('has only been down where there are none', () =>
    expect(diagnoseLogs(system(0, 180)).map(({ pattern }) => pattern)).not.toContain('faulty-release'));
});

describe('calls that time out in reading', () => {
  const patternWith = (callee: string): string | undefined => {
    const caller = log4j(
      every(0.5, 0, 200, 'INFO page # shown'),
      every(
        3,
        100,
        160,
        'ERROR I/O error on GET request for "http://pricing:8080/quote": Read timed out; nested exception is java.net.SocketTimeoutException: Read timed out',
      ),
    );
    return diagnoseLogs({ 'app1.log': caller, 'app2.log': caller, 'pricing.log': log4j(callee) })[0]?.pattern;
  };

  it('are of a slow server where that works on', () =>
    expect(patternWith(works(0, 200))).toBe('latency-spike'));
  it('are not where it is silent meanwhile', () =>
    expect(patternWith(`${works(0, 97)}\n${works(160, 200)}`)).not.toBe('latency-spike'));
});

describe('keys that are taken', () => {
  const moveAt = (error: string) =>
    diagnoseLogs({ 'db.log': log4j(works(0, 200), every(1, 100, 160, `ERROR ${error}`)) })[0]
      ?.recommendations?.[0];

  it('may be those of a counter that is behind', () =>
    expect(moveAt('duplicate key value violates unique constraint "orders_pkey"')).toContain(
      'sequence is behind',
    ));
  it('are not what a message that comes twice is about', () =>
    expect(moveAt('duplicate message #, processed again')).toContain('duplicate side effects'));
});
