import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { HistoryArguments } from '#analysis/histories/arguments';
import { checkText, sequential } from './check-text.ts';

interface Case {
  name: string;
  history: string;
  request?: Partial<HistoryArguments>;
  /** The type of the first anomaly. */
  type?: string;
}

const VALID: Case[] = [
  {
    name: 'reads give the last write',
    history: sequential('0 write 1', '1 read 1', '1 write 2', '0 read 2'),
  },
  {
    name: 'a read concurrent with a write returns the old or the new value',
    history: `${sequential('0 write 1')}
0 :invoke :write 2
1 :invoke :read nil
2 :invoke :read nil
1 :ok :read 1
2 :ok :read 2
0 :ok :write 2`,
  },
  {
    name: 'an indeterminate write takes effect late',
    history: `0 :invoke :write 1
0 :info :write 1
${sequential('1 write 2', '1 read 2', '2 read 1')}`,
  },
  {
    name: 'a failed write had no effect',
    history: `${sequential('0 write 1')}
0 :invoke :write 2
0 :fail :write 2
${sequential('1 read 1')}`,
  },
  { name: 'a cas finds what it expects', history: sequential('0 write 1', '1 cas [1 2]', '0 read 2') },
  {
    name: 'a read of nil is configured to mean an unknown result',
    history: sequential('0 write 1', '1 read nil', '1 read 1'),
    request: { nil_read: 'unknown' },
  },
  {
    name: 'keys are independent',
    history: `${sequential('0 write [a 1]', '1 write [b 2]')}
0 :invoke :read [a nil]
1 :invoke :read [b nil]
0 :ok :read [a 1]
1 :ok :read [b 2]`,
  },
  {
    name: 'pairs hold key and value, and reads begin with the key',
    history: `${sequential('0 put [a 1]', '1 put [b 2]')}
0 :invoke :get a
0 :ok :get 1
1 :invoke :get b
1 :ok :get [b 2]`,
  },
  { name: 'the lock is free again', history: sequential('0 acquire nil', '0 release nil', '1 acquire nil') },
  {
    name: 'a read returns what was appended',
    history: `{:process 0, :type :invoke, :f :append, :key "k", :value "x"}
{:process 0, :type :ok, :f :append, :key "k", :value "x"}
{:process 1, :type :invoke, :f :get, :key "k", :value nil}
{:process 1, :type :ok, :f :get, :key "k", :value "x"}`,
  },
];

const INVALID: Case[] = [
  {
    name: 'a read gives an older value',
    history: sequential('0 write 1', '1 read 1', '0 write 2', '1 read 2', '2 read 1'),
    type: 'stale-read',
  },
  {
    name: 'an acknowledged write is never seen',
    history: sequential('0 write 1', '0 write 2', '1 read 1', '2 read 1'),
    type: 'lost-update',
  },
  {
    name: 'a read gives what only a failed write wrote',
    history: `${sequential('0 write 1')}
0 :invoke :write 2
0 :fail :write 2
${sequential('1 read 2')}`,
    type: 'aborted-read',
  },
  {
    name: 'a read returns a value that was never written',
    history: sequential('0 write 1', '1 read 7'),
    request: { initial_value: 0 },
    type: 'unwritten-read',
  },
  {
    name: 'a read returns a future write',
    history: sequential('0 write 1', '1 read 2', '0 write 2'),
    type: 'future-read',
  },
  {
    name: 'a cas succeeds on another value',
    history: sequential('0 write 1', '1 cas [3 2]', '0 read 2'),
    type: 'not-linearizable',
  },
  {
    name: 'a read of nil means that the value is gone',
    history: sequential('0 write 1', '1 read 1', '1 read nil'),
    type: 'stale-read',
  },
  {
    name: 'reads go back in time during a write',
    history: `${sequential('0 write 1')}\n0 :invoke :write 2\n${sequential('1 read 2', '2 read 1')}`,
    type: 'stale-read',
  },
  {
    name: 'two processes hold the lock',
    history: sequential('0 acquire nil', '1 acquire nil'),
    type: 'double-acquire',
  },
  {
    name: 'one key of many is stale',
    history: ['a', 'b']
      .flatMap((key) => [
        `{"process":0,"type":"invoke","f":"write","key":"${key}","value":1}`,
        `{"process":0,"type":"ok","f":"write","key":"${key}","value":1}`,
        `{"process":1,"type":"invoke","f":"read","key":"${key}","value":null}`,
        `{"process":1,"type":"ok","f":"read","key":"${key}","value":${key === 'a' ? 1 : null}}`,
      ])
      .join('\n'),
    type: 'stale-read',
  },
];

describe('linearizable objects', () => {
  it.each(VALID)('are valid when $name', async ({ history, request }) => {
    expect(await checkText(history, request)).toMatchObject({ verdict: 'valid', anomalies: [] });
  });

  it.each(INVALID)('are invalid when $name', async ({ history, request, type }) => {
    const answer = await checkText(history, request);
    expect(answer.verdict).toBe('invalid');
    expect(answer.anomalies?.[0]?.type).toBe(type);
    expect(answer.summary).not.toBe('');
  });

  it('yield a minimal counterexample with a timeline', async () => {
    const history = sequential('0 write 1', '1 read 1', '1 cas [1 3]', '0 write 2', '1 read 2', '2 read 1');
    const answer = await checkText(history);
    expect(answer.smallest_counterexample).toEqual([
      { line: 7, end_line: 8, process: '0', operation: 'write 2' },
      { line: 11, end_line: 12, process: '2', operation: 'read -> 1' },
    ]);
    expect(answer.visualization).toBe(
      ['process 0  | write 2 |', 'process 2             | read -> 1 <!> |'].join('\n'),
    );
  });
});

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

function formatValue(steps: readonly Step[]): string {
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

describe('the linearizability search', () => {
  it('agrees with brute force, and its counterexample is itself invalid', async () => {
    const verdicts = new Set<string>();
    await fc.assert(
      fc.asyncProperty(histories, async (steps) => {
        const text = formatValue(steps);
        const answer = await checkText(text, { model: 'cas-register', initial_value: null });
        expect(answer.verdict).toBe(hasOrder(steps, null) ? 'valid' : 'invalid');
        verdicts.add(answer.verdict);
        if (answer.smallest_counterexample === undefined) return;
        const lines = new Set(
          answer.smallest_counterexample.flatMap(({ line, end_line }) => [line, end_line]),
        );
        const part = text.split('\n').filter((_line, i) => lines.has(i + 1));
        const again = await checkText(part.join('\n'), { model: 'cas-register', initial_value: null });
        expect(again.verdict).toBe('invalid');
      }),
      { numRuns: 300 },
    );
    expect([...verdicts].sort()).toEqual(['invalid', 'valid']);
  });

  it.each([
    ['0 read 99', 'invalid'],
    ['0 read 40', 'valid'],
  ])('does not try every subset of 40 writes that crashed: %s', async (last, verdict) => {
    const crashed = Array.from({ length: 40 }, (_, i) => `${i + 1} :invoke :write ${i + 1}`);
    const text = [...crashed, sequential('0 write 99', '0 write 0', last)].join('\n');
    expect((await checkText(text, { max_memory_mb: 16 })).verdict).toBe(verdict);
  });

  it.each([
    ['0 read 9', 'invalid'],
    ['0 read 1', 'valid'],
  ])(
    'does not try every choice of the crashed steps that explain earlier reads: %s',
    async (last, verdict) => {
      // Each read of a pair's value is explained by its write, or by its compare-and-set.
      const values = Array.from({ length: 30 }, (_, i) => 100 + i);
      const crashed = values.flatMap((v) => [`${v} :invoke :write ${v}`, `${v + 100} :invoke :cas [1 ${v}]`]);
      const steps = values.flatMap((v) => ['0 write 1', `0 read ${v}`]);
      const text = [...crashed, sequential('0 write 9', ...steps, '0 write 1', last)].join('\n');
      expect((await checkText(text, { max_memory_mb: 64 })).verdict).toBe(verdict);
    },
  );
});
