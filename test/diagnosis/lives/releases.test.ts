import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs, modelOf } from '../diagnose-logs.ts';
import { every, log4j } from '../write-log.ts';

// The cases are written for this test.

const WORKS = every(1, 1, 300, 'INFO order # taken');
const GOODBYE = 'INFO received SIGTERM, shutting down';

describe('the version of a start', () => {
  const versionOf = (first: string, second: string) => {
    const log = log4j(
      `0 INFO starting server ${first}`,
      WORKS,
      `100.2 ${GOODBYE}`,
      `100.6 INFO starting server ${second}`,
    );
    return [...modelOf({ 'shop.log': log }).lives.values()][0]?.[1]?.newVersion;
  };

  it.each([
    ['1.8.0', '1.9.0', '1.8.0', '1.9.0'],
    ['v2.3 on Java 17.0.9', 'v2.4 on Java 17.0.9', '2.3', '2.4'],
    ['commit=3fa9c01', 'commit=77b0e2d', '3fa9c01', '77b0e2d'],
  ])('is new from %s to %s', (first, second, from, to) =>
    expect(versionOf(first, second)).toEqual({ from, to }),
  );
  it.each([
    ['1.8.0', '1.8.0'],
    ['at 10.0.0.5:80', 'at 10.0.0.6:80'],
    ['after 3.245 seconds', 'after 2.871 seconds'],
    ['on 2026.11.20', 'on 2026.11.21'],
  ])('is not from %s to %s', (first, second) => expect(versionOf(first, second)).toBeUndefined());
});

describe('a process that ends without a word', () => {
  const endingOf = (version: string, backS: number) => {
    const log = log4j(
      '0 INFO starting server 1.8.0',
      every(1, 1, 100, 'INFO order # taken'),
      `${backS} INFO starting server ${version}`,
      every(1, backS + 1, 300, 'INFO order # taken'),
    );
    return [...modelOf({ 'shop.log': log }).lives.values()][0]?.[0]?.ending;
  };

  it('was stopped where it is back at once as another version', () =>
    expect(endingOf('1.9.0', 106)).toBe('orderly'));
  it('was not where it is the same', () => expect(endingOf('1.8.0', 106)).toBe('unclean'));
  it('was not where the other comes minutes later', () => expect(endingOf('1.9.0', 220)).toBe('unclean'));
});

describe('what a caller suffers from', () => {
  /** Two instances of a wallet are restarted in turn from `atS` on; the gateway has its errors from 104 s on. */
  function system(error: string, version: string, atS = 100): Logs {
    const wallet = (s: number): string =>
      log4j(
        '0 INFO starting server 1.8.0',
        WORKS,
        `${s}.2 ${GOODBYE}`,
        `${s}.6 INFO starting server ${version}`,
      );
    const errors = every(2, 104, 200, `ERROR ${error}`);
    return {
      'wallet1.log': wallet(atS),
      'wallet2.log': wallet(atS + 12),
      'www.log': log4j(every(1, 0, 300, 'INFO page # shown'), errors),
    };
  }
  const UNKNOWN_METHOD = 'rpc error: code = Unimplemented desc = unknown method TopUp for service Wallet';
  const UNKNOWN_WORDS = 'the balance has no currency';

  it.each([UNKNOWN_METHOD, UNKNOWN_WORDS])('is laid at the new version that it came with: %s', (error) => {
    const [found] = diagnoseLogs(system(error, '1.9.0'));
    expect(found).toMatchObject({ pattern: 'version-skew', culprits: ['wallet1', 'wallet2'] });
    expect(found?.summary).toContain('from version 1.8.0 to 1.9.0');
  });
  it('is not laid at a restart that brought no other version, which is only named', () => {
    const [found] = diagnoseLogs(system(UNKNOWN_METHOD, '1.8.0'));
    expect(found?.culprits).toEqual(['www']);
    expect(found?.summary).toContain('a planned restart of wallet1 and wallet2');
  });
  it('is not laid at a release long before', () =>
    expect(diagnoseLogs(system(UNKNOWN_METHOD, '1.9.0', 40))[0]?.culprits).toEqual(['www']));
  it('is no finding in unknown words after a mere restart', () =>
    expect(diagnoseLogs(system(UNKNOWN_WORDS, '1.8.0'))).toEqual([]));
});
