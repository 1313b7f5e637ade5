import { describe, expect, it } from 'vitest';
import { KINDS } from '#experiments/events/kinds';
import { findPoints } from '#experiments/strategies/points';
import { sampleEvent } from '../events/sample-event.ts';

/** Each step is a write, with the facts that differ from those of the main thread. It is answered unless it `overlaps`. */
function setUpIn(steps, services = []) {
  const [events, open] = [[], []];
  const add = (facts) => events[events.push(sampleEvent(events.length + 1, facts, 0)) - 1];
  for (const [i, { overlaps, ...facts }] of steps.entries()) {
    const words = `write file${i}`;
    open.push(add({ from: 'test', to: 'db', thread: 0, connection: i, words, operation: 'write', ...facts }));
    if (!overlaps)
      for (const request of open.splice(0)) add({ from: 'db', to: 'test', words: 'ok', request });
  }
  const run = { events, children: new Set() };
  const { points } = findPoints(run, run, ({ text }) => text, {
    services: new Set(services),
    isNamed: false,
  });
  return points.filter(({ isSetUp }) => isSetUp).map(({ selector }) => selector.on);
}

describe('the steps before anything else runs', () => {
  const alone = [{}, {}, {}, {}];

  it.each([{ thread: 1 }, { from: 'agent' }, { kind: KINDS.program }, { overlaps: true }])(
    'end shortly before %o',
    (next) => expect(setUpIn([...alone, next, {}])).toEqual(['write file0', 'write file1']),
  );

  it('do not exist if nothing else ever shows, or services run', () => {
    expect([setUpIn(alone), setUpIn([...alone, { thread: 1 }], ['db'])]).toEqual([[], []]);
  });
});

describe('no message is dropped', () => {
  function pointsIn(words, nameOf = ({ text }) => text) {
    const events = words.map((one, i) => sampleEvent(i + 1, { from: 'test', to: 'db', words: one }, 0));
    const run = { events, children: new Set() };
    return findPoints(run, run, nameOf, { services: new Set(), isNamed: false });
  }
  const spareIn = ({ points }) => [points.length, points.filter(({ isSpare }) => isSpare).length];

  it('for being the ninth of its kind, or coming after 2,000 others', () => {
    const letters = (i) => String(i).replace(/\d/g, (digit) => 'abcdefghij'[digit]);
    expect(spareIn(pointsIn(Array.from({ length: 11 }, (_, i) => `put row${i}`)))).toEqual([11, 3]);
    expect(spareIn(pointsIn(Array.from({ length: 2_005 }, (_, i) => `put${letters(i)}`)))).toEqual([
      2_005, 5,
    ]);
  });

  it('for having no name', () => {
    const { points, unnamed } = pointsIn(['put row'], () => '');
    expect([points, unnamed]).toMatchObject([[], [{ text: 'put row' }]]);
  });
});

describe('equal messages', () => {
  /** Each step reads the same key, and is answered at once unless it `overlaps`. */
  function countOf(steps) {
    const [events, open] = [[], []];
    const add = (facts) => events[events.push(sampleEvent(events.length + 1, facts, 0)) - 1];
    const decode = (head) => ({ access: 'read', keys: ['vote'], head, form: head });
    for (const { overlaps, words = 'GET vote', ...facts } of steps) {
      open.push(add({ from: 'test', to: 'db', connection: 1, words, operation: 'GET', decode, ...facts }));
      if (!overlaps)
        for (const request of open.splice(0)) add({ from: 'db', to: 'test', words: '1', request });
    }
    const run = { events, children: new Set() };
    const { points } = findPoints(run, run, ({ text }) => text, { services: new Set(), isNamed: false });
    return points.filter(({ selector }) => selector.on === 'GET vote').length;
  }

  it.each([
    ['overlap', [{ overlaps: true }, {}]],
    ['come from two processes', [{}, { from: 'other' }]],
    ['come from two threads', [{ thread: 1 }, { thread: 2 }]],
    ['come from two lines', [{ site: 'a.mjs:1' }, { site: 'a.mjs:2' }]],
    ['come from two open connections', [{}, { connection: 2 }, { words: 'GET other' }]],
  ])('are separate points if they %s', (_, steps) => expect(countOf(steps)).toBe(2));

  it.each([
    ['one connection', [{}, {}, {}]],
    ['a new connection each time', [{}, { connection: 2 }, { connection: 3 }]],
  ])('are one point if they poll over %s', (_, steps) => expect(countOf(steps)).toBe(1));
});
