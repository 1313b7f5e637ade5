import { describe, expect, it } from 'vitest';
import { diagnose } from '../../../src/diagnosis/diagnose.ts';
import { caseOf, type Logs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

// Written for this test: a store that tells no address dies at 50 s, and a shop misses it by that address alone.

const START = 'info "starting server"';
const works = (from: number, to: number): string => every(1, from, to, 'info "job done"');
const LOGS: Logs = {
  'store.log': service('store')(`0 ${START}`, works(1, 50), `80 ${START}`, works(81, 120)),
  'shop.log': service('shop')(
    `0 ${START}`,
    works(1, 120),
    every(2, 51, 79, 'error "connect to 10.0.0.9:6000: connection refused"'),
  ),
};

describe('an address that was found to be that of a node', () => {
  it('is that node when the case is diagnosed again', () => {
    const input = caseOf(LOGS);
    const told = (): string[] =>
      diagnose([input]).ranked.map(({ hypothesis }) => `${hypothesis.title}, ${hypothesis.support} records`);
    const first = told();
    expect(first).toEqual([expect.stringContaining('store crashed')]);
    expect(told()).toEqual(first);
  });
});
