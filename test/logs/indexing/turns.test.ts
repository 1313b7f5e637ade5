import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { inTurns, type Pace } from '../../../src/logs/indexing/turns.ts';

/** The number of steps of each task. */
const sizes = fc.array(fc.integer({ min: 0, max: 100 }), { maxLength: 6 });

/** Runs tasks of some sizes, and returns the task of each step in order. `wait` is awaited inside each step. */
async function stepsOf(
  all: readonly number[],
  wait: (step: number) => Promise<void> | undefined,
): Promise<number[]> {
  const steps: number[] = [];
  const results = await inTurns([...all.entries()], async ([task, size], pace) => {
    for (let step = 0; step < size; step++) {
      await pace(step / size);
      const count = steps.push(task);
      await wait(count);
      expect(steps).toHaveLength(count);
    }
    return size;
  });
  expect(results).toEqual(all);
  return steps;
}

describe('inTurns', () => {
  it('runs one task at a time, in an order that does not depend on their waits', async () => {
    await fc.assert(
      fc.asyncProperty(sizes, async (all) => {
        const slow = await stepsOf(all, (step) => (step % 7 === 0 ? new Promise(setImmediate) : undefined));
        expect(slow).toEqual(await stepsOf(all, () => undefined));
      }),
      { numRuns: 30 },
    );
  });

  it('starts no step while another task is more than a round behind', async () => {
    await fc.assert(
      fc.asyncProperty(sizes, async (all) => {
        const done = all.map(() => 0);
        for (const task of await stepsOf(all, () => undefined)) {
          const shares = all.map((size, i) => (size === 0 ? 1 : (done[i] ?? 0) / size));
          expect((shares[task] ?? 0) - Math.min(...shares)).toBeLessThanOrEqual(1 / 32);
          done[task] = (done[task] ?? 0) + 1;
        }
        expect(done).toEqual(all);
      }),
      { numRuns: 30 },
    );
  });

  it('finishes tasks that report any share', async () => {
    const task = async (share: number, pace: Pace): Promise<number> => pace(share).then(() => share);
    const shares = [1, 7, -1, Number.NaN];
    expect(await inTurns(shares, task)).toEqual(shares);
  });

  it('throws the first error after the other tasks have ended', async () => {
    const ended: string[] = [];
    const run = inTurns(['a', 'b', 'c'], async (name, pace) => {
      try {
        await pace(0);
        if (name === 'b') throw new Error('b failed');
        await pace(0.5);
        throw new Error(`${name} went on`);
      } finally {
        ended.push(name);
      }
    });
    await expect(run).rejects.toThrow('b failed');
    expect(ended.sort()).toEqual(['a', 'b', 'c']);
  });
});
