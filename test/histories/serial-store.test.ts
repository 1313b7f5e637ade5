import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkText } from './check-text.ts';

const RUNS = 150;
const KEYS = ['x', 'y', 'z'];

interface Draft {
  process: number;
  parts: { reads: boolean; key: number }[];
  /** How many steps of the plan pass before it takes effect. */
  delay: number;
  fails: boolean;
}

const drafts = fc.array(
  fc.record({
    process: fc.nat(4),
    parts: fc.array(fc.record({ reads: fc.boolean(), key: fc.nat(2) }), { minLength: 1, maxLength: 4 }),
    delay: fc.nat(3),
    fails: fc.integer({ min: 0, max: 9 }).map((chance) => chance === 0),
  }),
  { minLength: 1, maxLength: 25 },
);

type Part = [string, string, unknown];

/** Simulates a serial store that executes each transaction between its invocation and its completion. */
function run(plan: readonly Draft[], write: 'append' | 'w'): { lines: string[]; transactions: Part[][] } {
  const state = new Map<string, number[]>();
  const waiting: { due: number; process: number; asked: Part[]; fails: boolean }[] = [];
  const lines: string[] = [];
  const transactions: Part[][] = [];
  let last = 0;
  const say = (process: number, type: string, value: Part[]): void => {
    lines.push(JSON.stringify({ process, type, f: 'txn', value }));
  };
  const finish = (due: number): void => {
    for (const one of waiting.filter((candidate) => candidate.due <= due)) {
      waiting.splice(waiting.indexOf(one), 1);
      const answer = one.asked.map(([f, key, value]): Part => {
        const list = state.get(key) ?? [];
        if (f === 'r') return [f, key, write === 'w' ? (list.at(-1) ?? null) : list];
        if (!one.fails) state.set(key, [...list, Number(value)]);
        return [f, key, value];
      });
      say(one.process, one.fails ? 'fail' : 'ok', answer);
      if (!one.fails) transactions.push(answer);
    }
  };
  for (const [time, { process, parts, delay, fails }] of plan.entries()) {
    finish(time);
    if (waiting.some((other) => other.process === process)) continue;
    const asked = parts.map(
      ({ reads, key }): Part => [reads ? 'r' : write, KEYS[key] ?? '', reads ? null : ++last],
    );
    say(process, 'invoke', asked);
    waiting.push({ due: time + delay, process, asked, fails });
  }
  finish(Infinity);
  return { lines, transactions };
}

/** Whether some serial order of the transactions gives these results. */
function isSerializable(
  transactions: readonly Part[][],
  state: ReadonlyMap<string, readonly unknown[]>,
): boolean {
  return (
    transactions.length === 0 ||
    transactions.some((transaction) => {
      const next = new Map(state);
      for (const [f, key, value] of transaction) {
        const list = next.get(key) ?? [];
        if (f === 'append') next.set(key, [...list, value]);
        else if (JSON.stringify(list) !== JSON.stringify(value)) return false;
      }
      return isSerializable(
        transactions.filter((other) => other !== transaction),
        next,
      );
    })
  );
}

describe('transactions of a store that does one after the other', () => {
  it.each(['append', 'w'] as const)('are never called broken (%s)', async (write) => {
    await fc.assert(
      fc.asyncProperty(drafts, async (plan) => {
        const { lines } = run(plan, write);
        const request = write === 'w' ? { linearizableKeys: true, sequentialKeys: true, wfrKeys: true } : {};
        const model = write === 'w' ? 'rw-register' : 'list-append';
        const answer = await checkText(lines.join('\n'), { ...request, model });
        expect(answer.verdict, answer.summary).not.toBe('invalid');
      }),
      { numRuns: RUNS },
    );
  });

  it('are called broken only where no order gives their answers', async () => {
    let broken = 0;
    await fc.assert(
      fc.asyncProperty(drafts, fc.nat(), fc.nat(), async (plan, which, cut) => {
        const { lines } = run(plan.slice(0, 9), 'append');
        const rows = lines.map((line): { type: string; value: Part[] } => JSON.parse(line));
        // One read loses the end of a list, as if a lagging replica had served it.
        const reads = rows.flatMap(({ type, value }) =>
          type === 'ok' ? value.filter(([f]) => f === 'r') : [],
        );
        const read = reads[which % Math.max(reads.length, 1)];
        if (read !== undefined && Array.isArray(read[2]))
          read[2] = read[2].slice(0, cut % (read[2].length + 1));
        const text = rows.map((row) => JSON.stringify(row)).join('\n');
        const request = { model: 'list-append', consistencyModels: ['serializable'] } as const;
        const { verdict, summary } = await checkText(text, request);
        const committed = rows.flatMap(({ type, value }) => (type === 'ok' ? [value] : []));
        const serializable = isSerializable(committed, new Map());
        if (verdict === 'invalid') expect(serializable, summary).toBe(false);
        if (!serializable) broken += 1;
        if (!serializable) expect(verdict, text).toBe('invalid');
      }),
      { numRuns: RUNS * 3 },
    );
    expect(broken).toBeGreaterThan(10);
  });
});
