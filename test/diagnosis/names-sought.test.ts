import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { every, log4j } from './write-log.ts';

const fails = (name: string, from = 50): string =>
  every(
    2,
    from,
    80,
    `ERROR could not translate host name "${name}" to address: Temporary failure in name resolution`,
  );
const calm = every(2, 0, 120, 'INFO served a customer');
const titleWith = (...blocks: string[]): string | undefined =>
  diagnoseLogs({ 'shop.log': log4j(calm, ...blocks), 'db1.log': log4j(calm), 'db2.log': log4j(calm) })[0]
    ?.title;

describe('lookups that fail on one node', () => {
  it('are told with the name where it is one alone', () =>
    expect(titleWith(fails('db1'))).toBe('shop cannot resolve db1'));

  it('are told with the name as it was sought', () =>
    expect(titleWith(fails('db1.internal'))).toBe('shop cannot resolve db1.internal'));

  it('are not told with the name of the server that was asked', () => {
    const asks = every(2, 50, 80, 'WARN lookup of member#.example.org on 10.0.0.3 answered with NXDOMAIN');
    const logs = {
      'shop.log': log4j(calm, asks),
      'auth1.log': log4j('0 INFO listening on 10.0.0.3:53', calm),
    };
    expect(diagnoseLogs(logs)[0]?.title).toBe('shop cannot resolve names');
  });

  it('are told without one where several fail', () =>
    expect(titleWith(fails('db1'), fails('db2', 51))).toBe('shop cannot resolve names'));
});
