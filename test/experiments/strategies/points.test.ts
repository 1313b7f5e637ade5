import { describe, expect, it } from 'vitest';
import { Event } from '#experiments/events/event';
import { findPoints } from '#experiments/strategies/points';

/** Each step is a write, with the facts that differ from those of the main thread. It is answered unless it `overlaps`. */
function setUpIn(steps, services = []) {
  const [events, open] = [[], []];
  const add = (facts) => events[events.push(new Event(events.length + 1, facts, 0)) - 1];
  for (const [i, { overlaps, ...facts }] of steps.entries()) {
    const words = `write file${i}`;
    open.push(add({ from: 'test', to: 'db', thread: 0, connection: i, words, operation: 'write', ...facts }));
    if (!overlaps)
      for (const request of open.splice(0)) add({ from: 'db', to: 'test', words: 'ok', request });
  }
  const run = { events, children: new Set() };
  const points = findPoints(run, run, ({ text }) => text, { services: new Set(services), isNamed: false });
  return points.filter(({ isSetUp }) => isSetUp).map(({ selector }) => selector.on);
}

describe('the steps before anything else runs', () => {
  const alone = [{}, {}, {}, {}];

  it.each([{ thread: 1 }, { from: 'agent' }, { operation: 'run' }, { overlaps: true }])(
    'end shortly before %o',
    (next) => expect(setUpIn([...alone, next, {}])).toEqual(['write file0', 'write file1']),
  );

  it('do not exist if nothing else ever shows, or services run', () => {
    expect([setUpIn(alone), setUpIn([...alone, { thread: 1 }], ['db'])]).toEqual([[], []]);
  });
});
