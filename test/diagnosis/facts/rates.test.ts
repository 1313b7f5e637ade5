import { describe, expect, it } from 'vitest';
import { every, factsOf, record } from './record.ts';

const work = (seconds: number, i: number) => record(seconds, `request ${i} done`);
const failure = (seconds: number, i: number) => record(seconds, `attempt ${i} rejected`);

function inOrder<T extends { timeMs: number | undefined }>(events: T[]): T[] {
  return events.sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0));
}

describe('bursts', () => {
  it('reports a template that surges', () => {
    const events = inOrder([...every(0.5, 0, 100, work), ...every(0.02, 50, 60, failure)]);
    const [fact, ...others] = factsOf('burst', events);
    expect(others).toEqual([]);
    expect(fact?.count).toBe(500);
    expect(fact?.excerpts.length).toBeGreaterThan(0);
  });

  it('reports a regular template at many times its rate', () => {
    const events = inOrder([...every(0.5, 0, 100, work), ...every(0.05, 50, 60, work)]);
    expect(factsOf('burst', events)[0]?.usualPerMinute).toBeCloseTo(120, -1);
  });

  it('ignores startup, single batches and a log that has only errors', () => {
    expect(factsOf('burst', inOrder([...every(0.5, 0, 100, work), ...every(0.01, 0, 3, failure)]))).toEqual(
      [],
    );
    expect(
      factsOf('burst', inOrder([...every(0.5, 0, 100, work), ...every(0.01, 50, 50.4, failure)])),
    ).toEqual([]);
    expect(factsOf('burst', every(0.02, 0, 20, failure))).toEqual([]);
  });

  it('ignores a steady rate', () => {
    expect(factsOf('burst', every(0.2, 0, 100, work))).toEqual([]);
  });
});

describe('rate drops', () => {
  const heartbeat = (seconds: number, i: number) => record(seconds, `still alive ${i}`);

  it('reports a steady template that stops while its stream keeps logging', () => {
    const events = inOrder([
      ...every(0.25, 0, 50, work),
      ...every(0.25, 70, 100, work),
      ...every(1, 0, 100, heartbeat),
    ]);
    const [fact, ...others] = factsOf('rate-drop', events);
    expect(others).toEqual([]);
    expect(fact?.count).toBe(0);
    expect(fact?.expected).toBeCloseTo(80, -1);
  });

  it('ignores a silence of the entire stream', () => {
    expect(factsOf('rate-drop', [...every(0.25, 0, 50, work), ...every(0.25, 70, 100, work)])).toEqual([]);
  });

  it('ignores a template that was never steady', () => {
    const events = inOrder([...every(1, 0, 100, heartbeat), ...[3, 9, 40, 41, 88].map(work)]);
    expect(factsOf('rate-drop', events)).toEqual([]);
  });
});
