import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkText } from './check-text.ts';

interface Step {
  f: 'enqueue' | 'dequeue' | 'drain';
  value: number | null | number[];
  start: number;
  /** Infinity if the outcome is unknown. */
  end: number;
}

function hasOrder(steps: readonly Step[], queue: readonly number[]): boolean {
  if (steps.every(({ end }) => end === Infinity)) return true;
  return steps.some((step) => {
    const others = steps.filter((other) => other !== step);
    if (others.some(({ end }) => end < step.start)) return false;
    if (step.f === 'enqueue') return hasOrder(others, [...queue, Number(step.value)]);
    if (step.f === 'drain') return String(step.value) === String(queue) && hasOrder(others, []);
    return (step.end === Infinity || step.value === (queue[0] ?? null)) && hasOrder(others, queue.slice(1));
  });
}

function textOf(steps: readonly Step[]): string {
  return steps
    .flatMap(({ f, value, start, end }, process) => [
      { at: start, record: { process, type: 'invoke', f, value: f === 'enqueue' ? value : null } },
      ...(end === Infinity ? [] : [{ at: end, record: { process, type: 'ok', f, value } }]),
    ])
    .sort((a, b) => a.at - b.at)
    .map(({ record }) => JSON.stringify(record))
    .join('\n');
}

/** The steps of a correct queue, of which some are then moved in time or lose their result. */
const histories = fc
  .tuple(
    fc.array(fc.tuple(fc.boolean(), fc.nat(5), fc.nat(5), fc.nat(5), fc.nat(24)), {
      minLength: 2,
      maxLength: 9,
    }),
    fc.nat(5),
  )
  .map(([choices, ending]): Step[] => {
    const queue: number[] = [];
    const steps = choices.map(([isEnqueue, before, after, fate, shift], i): Step => {
      const at = (shift < 9 ? shift : i) * 2 + i / 100;
      if (isEnqueue) queue.push(i);
      const value = isEnqueue ? i : (queue.shift() ?? null);
      const end = fate === 0 && i > 0 ? Infinity : at + after + 0.5;
      return { f: isEnqueue ? 'enqueue' : 'dequeue', value, start: at - before, end };
    });
    const value = queue.filter((_, i) => i !== ending);
    return ending > 3 ? steps : [...steps, { f: 'drain', value, start: 100, end: 101 }];
  });

describe('a queue with distinct elements', () => {
  it('is judged as by brute force', async () => {
    await fc.assert(
      fc.asyncProperty(histories, async (steps) => {
        const { verdict } = await checkText(textOf(steps), { model: 'queue' });
        expect(verdict).toBe(hasOrder(steps, []) ? 'valid' : 'invalid');
      }),
      { numRuns: 500 },
    );
  });

  it.each([
    [(n: number) => n ^ 1, 'valid', undefined],
    [(n: number) => (n === 190 || n === 192 ? 382 - n : n), 'invalid', 'out-of-order'],
    [(n: number) => Math.min(n, 198), 'invalid', 'delivered-twice'],
  ])('is decided though 100 pairs of concurrent enqueues wait in it: %#', async (valueAt, verdict, type) => {
    const steps = Array.from({ length: 200 }, (_, n): Step[] => [
      { f: 'enqueue', value: n, start: 2 * (n >> 1), end: 2 * (n >> 1) + 1 },
      { f: 'dequeue', value: valueAt(n), start: 1000 + n, end: 1000.5 + n },
    ]).flat();
    const answer = await checkText(textOf(steps), { max_memory_mb: 16 });
    expect([answer.verdict, answer.anomalies?.[0]?.type]).toEqual([verdict, type]);
  });
});
