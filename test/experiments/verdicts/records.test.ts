// A manifest does not store the kind of an event, and only a line of output is treated as one.
import { expect, it } from 'vitest';
import { describeMiss } from '#experiments/verdicts/missed-fault';
import { lackOfRival } from '#experiments/verdicts/same-rival';

it.each([
  [{ access: 'none' }, true],
  [{ access: 'read' }, false],
  [{ access: 'write' }, false],
  [{ access: 'none', to: 'db' }, false],
])('a record with %o is a line: %s', async (facts, isLine) => {
  const recordOf = (from: string) => ({ from, text: 'use n', head: 'use n', keys: ['n'], ...facts });
  const pauseAt = (from: string) => ({
    action: 'pause',
    on: 'use',
    fired: true,
    hit: [from],
    message: recordOf(from),
  });
  const fault = { ...pauseAt('ada'), rivals: [recordOf('ben')] };
  const old = { fault, firings: [fault], runs: [], messages: [], roles: new Map(), matches: () => true };
  const run = { faults: [pauseAt('cy')], messages: { listed: [], isComplete: true } };
  expect((await describeMiss(old, [run])).includes('at a line of ada')).toBe(isLine);
  expect(lackOfRival(old, pauseAt('ada'), run) === undefined).toBe(isLine);
});
