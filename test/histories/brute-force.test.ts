import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkText } from './check-text.ts';

const RUNS = 300;

interface Step {
  process: number;
  f: 'read' | 'write' | 'cas';
  value: number | null | [number, number];
  calledAt: number;
  /** `Infinity` if it never completed. */
  endedAt: number;
}

/** Up to seven operations of three clients on one register, with random results and completions. */
const histories = fc
  .array(
    fc.record({
      process: fc.nat(2),
      f: fc.constantFrom('read', 'write', 'cas'),
      a: fc.integer({ min: 0, max: 2 }),
      b: fc.integer({ min: 1, max: 2 }),
      gap: fc.nat(3),
      length: fc.nat(5),
      ends: fc.integer({ min: 0, max: 5 }),
    }),
    { minLength: 2, maxLength: 7 },
  )
  .map((drafts) => {
    const steps: Step[] = [];
    const free = new Map<number, number>();
    for (const [i, { process, f, a, b, gap, length, ends }] of drafts.entries()) {
      // A client whose operation never completes is replaced by one with a new process number.
      const client =
        [0, 3, 6, 9].map((more) => process + more).find((name) => free.get(name) !== Infinity) ?? 12 + i;
      const calledAt = (free.get(client) ?? 0) + gap + (i + 1) / 100;
      const endedAt = ends === 0 ? Infinity : calledAt + length + 0.5 + i / 1000;
      free.set(client, endedAt);
      const value = f === 'cas' ? ([a, b] as [number, number]) : f === 'write' ? b : a === 0 ? null : a;
      steps.push({ process: client, f, value, calledAt, endedAt });
    }
    return steps;
  });

/** Tries every order. */
function hasOrder(steps: readonly Step[], state: number | null): boolean {
  const waiting = steps.filter(({ endedAt }) => endedAt !== Infinity);
  if (waiting.length === 0) return true;
  const firstEnd = Math.min(...waiting.map(({ endedAt }) => endedAt));
  return steps.some((step) => {
    if (step.calledAt > firstEnd) return false;
    const { f, value } = step;
    if (f === 'read' && step.endedAt !== Infinity && value !== state) return false;
    if (Array.isArray(value) && value[0] !== state) return false;
    const next = Array.isArray(value) ? value[1] : f === 'write' ? value : state;
    return hasOrder(
      steps.filter((other) => other !== step),
      next,
    );
  });
}

function textOf(steps: readonly Step[]): string {
  const events = steps.flatMap((step) => [
    { at: step.calledAt, type: 'invoke', step },
    ...(step.endedAt === Infinity ? [] : [{ at: step.endedAt, type: 'ok', step }]),
  ]);
  return events
    .sort((a, b) => a.at - b.at)
    .map(({ type, step: { process, f, value } }) =>
      JSON.stringify({ process, type, f, value: f === 'read' && type === 'invoke' ? null : value }),
    )
    .join('\n');
}

describe('the search for an order', () => {
  it('agrees with trying every order, and its counterexample has none either', async () => {
    const verdicts = new Set<string>();
    await fc.assert(
      fc.asyncProperty(histories, async (steps) => {
        const text = textOf(steps);
        const answer = await checkText(text, { model: 'cas-register', initialValue: null });
        expect(answer.verdict).toBe(hasOrder(steps, null) ? 'valid' : 'invalid');
        verdicts.add(answer.verdict);
        if (answer.smallest_counterexample === undefined) return;
        const lines = new Set(
          answer.smallest_counterexample.flatMap(({ line, end_line }) => [line, end_line]),
        );
        const part = text.split('\n').filter((_line, i) => lines.has(i + 1));
        const again = await checkText(part.join('\n'), { model: 'cas-register', initialValue: null });
        expect(again.verdict).toBe('invalid');
      }),
      { numRuns: RUNS },
    );
    expect([...verdicts].sort()).toEqual(['invalid', 'valid']);
  });
});
