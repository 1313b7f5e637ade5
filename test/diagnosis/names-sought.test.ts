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

  it('are told without one where several fail', () =>
    expect(titleWith(fails('db1'), fails('db2', 51))).toBe('shop cannot resolve names'));
});
