// The logs are written for these tests: workers that call a queue by its name.
import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { atSecond, every } from '../write-log.ts';

const NO_NAME = every(4, 58, 80, 'error "call failed" "err":"Temporary failure in name resolution"');
const TIMED_OUT = '50 error "call failed" "err":"timed out"';

const causesOf = (first: string[], second: string[] = []) =>
  diagnoseLogs({ 'worker1.log': app('worker1', ...first), 'worker2.log': app('worker2', ...second) })
    .filter(({ role }) => role === 'root-cause')
    .map(({ pattern, start }) => ({ pattern, start }));
const from = (pattern: string, second: number) => ({
  pattern,
  start: new Date(atSecond(second)).toISOString(),
});

describe('a node that finds no names', () => {
  it('was cut off where its connection had timed out before', () =>
    expect(causesOf([TIMED_OUT, NO_NAME])).toEqual([from('network-partition', 50)]));

  it('has trouble with names alone where nothing came before', () =>
    expect(causesOf([NO_NAME])).toEqual([from('dns-failure', 58)]));

  it('was not cut off where the name server answered', () => {
    const unknown = NO_NAME.replaceAll('Temporary failure in name resolution', 'no such host');
    expect(causesOf([TIMED_OUT, unknown])[0]?.pattern).toBe('dns-failure');
  });

  it('has trouble with names where another finds none either', () =>
    expect(causesOf([TIMED_OUT, NO_NAME], [NO_NAME])[0]?.pattern).toBe('dns-failure'));
});
