import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { HistoryArguments } from '#analysis/histories/arguments';
import { checkText } from './check-text.ts';

/**
 * Sequential transactions. `ax1 ry` appends 1 to x and reads y as empty, and `!` marks a failure. Each has its own
 * process unless one is given, as in `7:ax1`.
 */
function transactions(...all: string[]): string {
  return all.map((text, process) => lines(text, process).join('\n')).join('\n');
}

/** The same, but all concurrent. */
function atOnce(...all: string[]): string {
  const pairs = all.map(lines);
  return [...pairs.map(([call]) => call), ...pairs.map(([, end]) => end)].join('\n');
}

function lines(text: string, place: number): [string, string] {
  const [, process = place + 100, mark, rest = ''] = /^(?:(\d):)?(!?)(.*)$/.exec(text) ?? [];
  const parts = rest.split(' ').map((part) => {
    const [, f = '', key, text = ''] = /^([arw])([a-z])(.*)$/.exec(part) ?? [];
    const list = text.split('-').filter(Boolean).map(Number);
    return { f: f === 'a' ? 'append' : f, key, value: text.includes('-') ? list : (list[0] ?? null) };
  });
  const row = (type: string, known: boolean) =>
    JSON.stringify({
      process,
      type,
      f: 'txn',
      value: parts.map(({ f, key, value }) => [f, key, f === 'r' && !known ? null : value]),
    });
  return [row('invoke', false), row(mark === '!' ? 'fail' : 'ok', true)];
}

interface Case {
  name: string;
  history: string;
  types?: string[];
  request?: Partial<HistoryArguments>;
}

const VALID: Case[] = [
  { name: 'each sees what came before', history: transactions('ax1', 'rx1- ax2', 'rx1-2 ay1', 'ry1-') },
  { name: 'concurrent ones see each other in one order', history: atOnce('ax1 ay1', 'rx1- ry1-', 'rx ry') },
  {
    name: 'write skew is allowed by snapshot isolation',
    history: atOnce('rx ay1', 'ry ax1'),
    request: { consistency_models: ['snapshot-isolation'] },
  },
  {
    name: 'a read is stale but real-time order is not required',
    history: transactions('ax1', 'ax2', 'rx1-', 'rx1-2'),
    request: { consistency_models: ['serializable'] },
  },
  {
    name: 'only other anomalies are looked for',
    history: transactions('!ax1', 'rx1- ay1', 'ry1-'),
    request: { anomalies: ['G0'] },
  },
  { name: 'registers are read as they were written', history: transactions('wx1', 'rx1 wx2', 'rx2') },
  {
    name: 'linearizable keys advance in real-time order',
    history: transactions('wx1', 'rx1', 'wx2', 'rx2'),
    request: { linearizable_keys: true },
  },
];

const INVALID: Case[] = [
  {
    name: 'writes are ordered differently on two keys',
    history: atOnce('ax1 ay1', 'ax2 ay2', 'rx1-2 ry2-1'),
    types: ['G0'],
  },
  { name: 'a failed append is read', history: transactions('!ax1', 'rx1- ay1', 'ry1-'), types: ['G1a'] },
  { name: 'half of a transaction is read', history: atOnce('ax1 ax2', 'rx1-', 'rx1-2'), types: ['G1b'] },
  { name: 'two transactions read each other', history: atOnce('ax1 ry1-', 'ay1 rx1-'), types: ['G1c'] },
  {
    name: 'a transaction sees one write of another and misses the other',
    history: atOnce('ax1 ay1', 'rx1- ry'),
    types: ['G-single-item'],
  },
  {
    name: 'two transactions each miss the write of the other',
    history: atOnce('rx ay1', 'ry ax1'),
    types: ['G2-item'],
  },
  {
    name: 'readers see two writes in different orders',
    history: atOnce('ax1', 'ay1', 'rx1- ry', 'rx ry1-'),
    request: { consistency_models: ['snapshot-isolation'] },
    types: ['G-nonadjacent-item'],
  },
  {
    name: 'a completed write is missed',
    history: transactions('ax1', 'ax2', 'rx1-', 'rx1-2'),
    types: ['G-single-item-realtime'],
  },
  {
    name: 'two transactions update the same version',
    history: atOnce('rx ax1', 'rx ax2'),
    types: ['lost-update'],
  },
  { name: 'lists disagree', history: atOnce('ax1', 'ax2', 'rx1-', 'rx2-'), types: ['incompatible-order'] },
  { name: 'an element is there twice', history: transactions('ax1', 'rx1-1'), types: ['duplicate-elements'] },
  {
    name: 'a transaction forgets its own append',
    history: transactions('ax1', 'ax2 rx1-', 'rx1-2'),
    types: ['internal'],
  },
  {
    name: 'a transaction reads what it appends later',
    history: transactions('rx1- ax1', 'rx1-'),
    types: ['future-read'],
  },
  {
    name: 'an append builds on a failed one',
    history: transactions('!ax1', 'ax2', 'ry', 'rx1-2'),
    types: ['dirty-update'],
  },
  {
    name: 'a register has what a failed write wrote',
    history: transactions('!wx1', 'rx1 wy1', 'ry1'),
    types: ['G1a'],
  },
  {
    name: 'a register that should be linearizable goes back',
    history: transactions('wx1', 'wx2', 'rx2', 'rx1'),
    request: { linearizable_keys: true },
    types: ['cyclic-versions'],
  },
  {
    name: 'a client sees a register go back',
    history: transactions('7:wx1', '7:wx2', '7:rx1'),
    request: { sequential_keys: true },
    types: ['cyclic-versions'],
  },
];

describe('transactions', () => {
  it.each(VALID)('are valid when $name', async ({ history, request }) => {
    expect(await checkText(history, request)).toMatchObject({ verdict: 'valid', anomalies: [] });
  });

  it.each(INVALID)('are invalid when $name', async ({ history, request, types = [] }) => {
    const { verdict, anomalies = [] } = await checkText(history, request);
    expect(verdict).toBe('invalid');
    expect(anomalies.map(({ type }) => type)).toEqual(expect.arrayContaining(types));
  });
});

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
  const log = (process: number, type: string, value: Part[]): void => {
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
      log(one.process, one.fails ? 'fail' : 'ok', answer);
      if (!one.fails) transactions.push(answer);
    }
  };
  for (const [time, { process, parts, delay, fails }] of plan.entries()) {
    finish(time);
    if (waiting.some((other) => other.process === process)) continue;
    const asked = parts.map(
      ({ reads, key }): Part => [reads ? 'r' : write, KEYS[key] ?? '', reads ? null : ++last],
    );
    log(process, 'invoke', asked);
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

describe('transactions of a serial store', () => {
  it.each(['append', 'w'] as const)('are never reported as invalid (%s)', async (write) => {
    await fc.assert(
      fc.asyncProperty(drafts, async (plan) => {
        const { lines } = run(plan, write);
        const request =
          write === 'w' ? { linearizable_keys: true, sequential_keys: true, wfr_keys: true } : {};
        const model = write === 'w' ? 'rw-register' : 'list-append';
        const answer = await checkText(lines.join('\n'), { ...request, model });
        expect(answer.verdict, answer.summary).not.toBe('invalid');
      }),
      { numRuns: RUNS },
    );
  });

  it('are reported as invalid exactly if no serial order explains them', async () => {
    let violations = 0;
    await fc.assert(
      fc.asyncProperty(drafts, fc.nat(), fc.nat(), async (plan, which, length) => {
        const { lines } = run(plan.slice(0, 9), 'append');
        const rows = lines.map((line): { type: string; value: Part[] } => JSON.parse(line));
        // One read loses the end of a list, as if a lagging replica had served it.
        const reads = rows.flatMap(({ type, value }) =>
          type === 'ok' ? value.filter(([f]) => f === 'r') : [],
        );
        const read = reads[which % Math.max(reads.length, 1)];
        if (read !== undefined && Array.isArray(read[2]))
          read[2] = read[2].slice(0, length % (read[2].length + 1));
        const text = rows.map((row) => JSON.stringify(row)).join('\n');
        const request = { model: 'list-append', consistency_models: ['serializable'] } as const;
        const { verdict, summary } = await checkText(text, request);
        const committed = rows.flatMap(({ type, value }) => (type === 'ok' ? [value] : []));
        const serializable = isSerializable(committed, new Map());
        if (verdict === 'invalid') expect(serializable, summary).toBe(false);
        if (!serializable) violations += 1;
        if (!serializable) expect(verdict, text).toBe('invalid');
      }),
      { numRuns: RUNS * 3 },
    );
    expect(violations).toBeGreaterThan(10);
  });
});
