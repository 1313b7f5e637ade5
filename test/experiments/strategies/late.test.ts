// Failures that need only a delay, on simulated systems: scattered runs, shrinking, and the margin.
import { describe, expect, it } from 'vitest';
import { renderJunit } from '#experiments/answers/junit';
import { renderAnswer } from '#experiments/answers/search-text';
import { searchSimulated } from './simulation.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

/** A test of `count` steps, each on a line of its own. `judge` gets how late each was. */
const steps =
  (count, judge, more = (_line) => ({})) =>
  (world) => {
    const late = [0];
    function* test() {
      for (let line = 1; line <= count; line++)
        late.push((yield { step: 'Event.set', kind: 'thread', at: `app.py:${line}`, ...more(line) }).ms - 1);
    }
    return { test, verdict: () => judge(late, world) };
  };
const lateAt = (line, ms, text = 'not listed') => steps(30, (late) => late[line] >= ms && text);
const total = (late) => late.reduce((a, b) => a + b);

describe('the margin', () => {
  it.each([1, 7, 46, 540, 990].flatMap((ms) => [1, 4].map((slots) => [ms, slots])))(
    'of %i ms is found to within a factor of 1.5, with %i runs at a time',
    async (ms, slots) => {
      const answer = await searchSimulated(lateAt(17, ms), { slots });
      const [{ margin_ms: margin, faults, failed, late }] = answer.failures;
      expect([margin >= ms, margin <= 1.5 * ms + 1]).toEqual([true, true]);
      expect([faults, failed]).toMatchObject([[{ on: 'Event.set', at: 'app.py:17' }], '4 of 4']);
      expect(faults[0].ms).toBeGreaterThanOrEqual(Math.max(100, 1.5 * margin));
      expect(late).toBe(`It fails if test is ${margin} ms late after Event.set (app.py:17)`);
    },
  );

  it('makes a failure intolerant from --margin on, unless it is named', async () => {
    const scenario = steps(3, (late) => late[2] >= 1_500 && 'the lease ran out');
    const [usual, wide, named] = [
      await searchSimulated(steps(1, (late) => late[1] >= 1_500 && 'the lease ran out')),
      await searchSimulated(scenario, { marginMs: 5_000 }),
      await searchSimulated(scenario, { failsWith: 'ran out' }),
    ];
    expect(usual).toMatchObject({ outcome: 'nothing found', intolerant: [{ failure: 'the lease ran out' }] });
    for (const { margin_ms: ms } of [usual.intolerant[0], wide.failures[0], named.failures[0]])
      expect([ms >= 1_500, ms <= 2_250]).toEqual([true, true]);
  });

  it.each([
    [290, 'found'],
    [310, 'nothing found'],
  ])('of a time-out of 600 ms counts under half of that: %i ms give %s', async (ms, outcome) => {
    const answer = await searchSimulated(lateAt(5, ms, 'timed out after 600 ms'));
    expect([answer.outcome, answer.intolerant.length]).toEqual([outcome, Number(outcome !== 'found')]);
  });

  it.each(seeds(5))(
    'of a short hang is not hidden by the time-out of long delays, with seed %i',
    async (seed) => {
      const scenario = steps(
        60,
        (late) => (late[41] >= 5 || total(late) >= 1_000) && 'timed out after 1000 ms',
      );
      const { failures, intolerant } = await searchSimulated(scenario, { seed });
      expect([failures, intolerant]).toMatchObject([[{ faults: [{ at: 'app.py:41' }] }], []]);
    },
  );

  it('of delays that only add up is that of one', async () => {
    const scenario = steps(30, (late) => total(late) >= 1_100 && 'too slow');
    expect((await searchSimulated(scenario, { failsWith: 'too slow' })).failures).toMatchObject([
      { faults: [{ action: 'hold' }], failed: '4 of 4' },
    ]);
  });
});

describe('scattered delays', () => {
  it('reach one of 30 points within a median of three runs with faults', async () => {
    const firsts = [];
    for (const seed of seeds(21)) {
      const { all } = await searchSimulated(lateAt(17, 40), { seed, failsWith: 'not listed' });
      firsts.push(all.find(({ failure }) => failure).number - 2);
    }
    expect(firsts.sort((a, b) => a - b)[10]).toBeLessThanOrEqual(3);
  });

  it.each(seeds(5))('are shrunk to the two that are both needed, with seed %i', async (seed) => {
    const scenario = steps(9, (late) => late[2] >= 10 && late[7] >= 10 && 'both late');
    const { failures, outcome } = await searchSimulated(scenario, { seed, failsWith: 'both late' });
    const lines = failures.flatMap(({ faults }) => faults.map(({ at }) => at).sort());
    expect(lines).toEqual(outcome === 'found' ? ['app.py:2', 'app.py:7'] : []);
  });

  it('rule no point out, since they can cancel each other', async () => {
    const { points, verdict } = await searchSimulated(
      steps(30, () => false),
      { maxRuns: 6 },
    );
    expect([points.tried, verdict]).toEqual([
      0,
      expect.stringMatching(/at 0 of 30 points, and scattered delays at \d+/),
    ]);
  });

  it('come to imports last', async () => {
    const scenario = steps(
      48,
      () => false,
      (line) => ({ isLoading: line <= 41 }),
    );
    const { all, outcome } = await searchSimulated(scenario);
    const lines = all.flatMap(({ faults }) => faults).map(({ at }) => Number(at.split(':')[1]));
    const before = lines.slice(
      0,
      lines.findIndex((line) => line <= 41),
    );
    expect([new Set(before).size, outcome]).toEqual([7, 'nothing found']);
  });

  it.each([
    ['setInterval', 'setTimeout'],
    ['time.sleep', 'interval tick'],
  ])('prefer the step beside a sleep, which a fix is likelier to keep: %s, %s', async (...names) => {
    const scenario = steps(
      2,
      (late) => total(late) >= 200 && 'too few beats',
      (line) => ({ kind: 'timer', step: names[line - 1] }),
    );
    for (const seed of seeds(6))
      expect((await searchSimulated(scenario, { seed })).failures).toMatchObject([
        { faults: [{ on: expect.stringMatching(/nterval/) }] },
      ]);
  });
});

describe('a test that also fails by itself', () => {
  it.each([0.1, 0.4, 0.7])(
    'at a rate of %f mostly has its late step found, and never another',
    async (rate) => {
      const lines = [];
      for (const seed of seeds(10)) {
        const scenario = steps(12, (late, { random }) => (late[5] >= 30 || random() < rate) && 'not listed');
        const { failures } = await searchSimulated(scenario, { seed, failsWith: 'not listed' });
        lines.push(...failures.map(({ faults }) => faults.some(({ at }) => at === 'app.py:5')));
      }
      expect([lines.length >= 9, lines.includes(false)]).toEqual([true, false]);
    },
  );
});

describe('runs side by side', () => {
  it('that break each other are not held against the test', async () => {
    const scenario = steps(12, (_, { isBeside }) => isBeside && 'address in use');
    expect(await searchSimulated(scenario, { mostSlots: 4 })).toMatchObject({
      outcome: 'nothing found',
      unconfirmed: [],
      verdict: expect.stringContaining('Runs failed beside others with "address in use", and passed alone'),
    });
  });

  it('prove nothing that needs both a delay and another run', async () => {
    const scenario = steps(12, (late, { isBeside }) => isBeside && late[4] > 0 && 'leaked');
    expect((await searchSimulated(scenario, { mostSlots: 4 })).failures).toEqual([]);
  });

  it('find what also fails alone', async () => {
    const { failures, verdict } = await searchSimulated(lateAt(4, 30), { mostSlots: 4 });
    expect([failures.length, verdict.includes('beside')]).toEqual([1, false]);
  });
});

describe('the time of a search', () => {
  it.each([2_000, 5_000, 9_000, 14_000])('includes the proof, to within one run: %i ms', async (maxMs) => {
    const { all, outcome, unconfirmed } = await searchSimulated(lateAt(17, 300), { maxMs });
    expect(all.at(-2).endedMs).toBeLessThanOrEqual(maxMs);
    expect(outcome === 'found' || unconfirmed.length > 0).toBe(all.some(({ failure }) => failure));
  });
});

describe('the answer', () => {
  it('does not list the many faults of a scattered run', async () => {
    const answer = await searchSimulated(
      steps(60, (late) => total(late) > 0 && 'late'),
      { maxRuns: 3 },
    );
    expect(answer.unconfirmed[0].faults.length + answer.unconfirmed[0].more_faults).toBe(
      answer.all[2].faults.length,
    );
    expect(renderAnswer(answer)).toMatch(
      /Not confirmed: "late" came in 1 of 1 runs under \d\d faults, such as run-3\nUntried/,
    );
  });

  it('is JUnit XML in which the text of a failure stays text', async () => {
    const xml = renderJunit(await searchSimulated(lateAt(3, 10, 'got <a b="c"> & \u0007')));
    expect(xml).toMatch(/<testsuite name="dsdebug provoke" tests="1" failures="1" errors="0" skipped="0"/);
    expect(xml).toMatch(
      /<testcase [^<>]*name="got &[^<>"]*"><failure message="It fails if test is \d+ ms late/,
    );
    expect(xml).not.toContain('\u0007');
  });
});
