// "Nothing found" means that the search finished, on simulated systems.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { commandLines } from '#experiments/answers/command-lines';
import { KINDS } from '#experiments/events/kinds';
import { NO_SYSTEM } from '#experiments/system/spec';
import { searchSimulated } from './simulation.ts';

/** A writer fills some rows. If `racyAt` is one of them, a late reader needs it to be there. */
const rows =
  ({ count = 3, racyAt = -1, spoil = (_world) => undefined } = {}) =>
  (world) => {
    let isStale = false;
    world.data.clear();
    function* writer() {
      for (let i = 0; i < count; i++) yield `SET row:${i}:x 1`;
    }
    function* reader() {
      yield 100;
      yield 'GET title';
      // It waits for the rows before it, so that only one delay makes it fail.
      if (racyAt > 0 && !(yield `GET row:${racyAt - 1}:x`).value) return;
      if (racyAt >= 0) isStale = !(yield `GET row:${racyAt}:x`).value;
    }
    return { writer, reader, verdict: () => (isStale ? 'stale row' : spoil(world)) };
  };

/** Whether a run held a request, and nothing passed any other hold of that run. */
function heldAlone({ events, firings }, text) {
  const own = firings.find(({ event }) => events[event - 1].isUnasked && events[event - 1].text === text);
  const wasPassed = ({ event, endMs }) =>
    events.slice(event).some((one) => one.isUnasked && one.timeMs <= endMs);
  return own !== undefined && !own.hasGivenWay && !firings.some((other) => other !== own && wasPassed(other));
}

describe('nothing found', () => {
  it('implies that every request was held unmasked and that no run failed, over any budgets, signals and resumptions', async () => {
    const outcomes = new Set();
    const part = fc.record({ maxRuns: fc.integer({ min: 1, max: 60 }), signalAt: fc.nat(80) });
    const cases = fc.record({
      count: fc.integer({ min: 1, max: 14 }),
      racyAt: fc.oneof(fc.constant(-1), fc.nat(13)),
      failsAt: fc.oneof(fc.constant(0), fc.nat(40)),
      failsWith: fc.constantFrom(undefined, 'stale row'),
      seed: fc.nat(1_000),
      parts: fc.array(part, { minLength: 1, maxLength: 4 }),
    });
    const property = fc.asyncProperty(cases, async ({ count, racyAt: at, failsAt, parts, ...options }) => {
      const racyAt = at < count ? at : -1;
      const scenario = rows({ count, racyAt, spoil: ({ disk }) => disk.runs === failsAt && 'unlucky' });
      let after: Awaited<ReturnType<typeof searchSimulated>> | undefined;
      for (const one of parts) {
        after = await searchSimulated(scenario, { ...options, ...one, after });
        const { outcome, verdict, all, points, failures, unconfirmed, runs } = after;
        const failed = all.filter(({ failure }) => failure);
        outcomes.add(outcome);
        expect([runs, verdict.startsWith('Inconclusive')]).toEqual([all.length, outcome === 'inconclusive']);
        const told = new Set([...failures, ...unconfirmed].map(({ failure }) => failure));
        expect(told).toEqual(new Set(failed.map(({ failure }) => failure.line)));
        for (const { failure, folder } of unconfirmed)
          expect(failed.find((run) => run.folder.path === folder).failure.line).toBe(failure);
        if (outcome !== 'nothing found') continue;
        const requests = all[0].events.filter(({ isUnasked }) => isUnasked).map(({ text }) => text);
        expect(requests.filter((text) => !all.some((run) => heldAlone(run, text)))).toEqual([]);
        expect([racyAt, failed, points]).toEqual([
          -1,
          [],
          { tried: count + 1, total: count + 1, untried: [] },
        ]);
        return;
      }
    });
    await fc.assert(property, { numRuns: 100, seed: 1 });
    expect(outcomes).toEqual(new Set(['found', 'nothing found', 'inconclusive', undefined]));
  });

  it('is not the answer to a race at the twelfth message of a kind', async () => {
    expect((await searchSimulated(rows({ count: 14, racyAt: 11 }))).failures).toMatchObject([
      { failure: 'stale row' },
    ]);
  });

  it.each([
    [
      'more messages than a run keeps',
      () => ({ overflowed: new Set([KINDS.message]) }),
      'inconclusive',
      /20,000/,
    ],
    ['an unseen connection', () => ({ unseen: [{ from: 'go', port: 80 }] }), 'inconclusive', /port 80/],
    [
      'a lost preload',
      () => ({ unseen: [{ from: 'job', variable: 'PYTHONPATH' }] }),
      undefined,
      /^No all-clear/,
    ],
    [
      'a point at which no fault fires',
      ({ firings }) => ({ firings: firings.filter(({ fault }) => fault.on !== 'GET title') }),
      'inconclusive',
      /at 3 of 4 points/,
    ],
  ])('is not the answer to %s', async (_, alter, outcome, verdict) => {
    const answer = await searchSimulated(rows(), { alter });
    expect([answer.outcome, answer.verdict]).toEqual([outcome, expect.stringMatching(verdict)]);
  });

  it('needs every run, and one that has passed while it looked for unseen connections', async () => {
    const { runs, outcome } = await searchSimulated(rows());
    const interrupted = await searchSimulated(rows(), { signalAt: runs });
    const short = await searchSimulated(rows(), { maxRuns: runs - 1 });
    expect([outcome, interrupted.outcome, short.outcome]).toEqual([
      'nothing found',
      undefined,
      'inconclusive',
    ]);
    expect(await searchSimulated(rows({ spoil: ({ isWatched }) => isWatched && 'too slow' }))).toMatchObject({
      outcome: 'inconclusive',
      verdict: expect.stringContaining('no run that passed has looked'),
      unconfirmed: [{ failure: 'too slow', faults: [], folder: 'run-2' }],
    });
  });

  it('allows another failure than the named one only if nearly any delay causes it', async () => {
    const impatient = (isUrgent) => () => {
      let isLate = false;
      function* api() {
        for (const command of ['GET rate:eur', 'GET tax:de', 'SET quote:1 5', 'GET user:1'])
          if ((yield command).ms > 300 && isUrgent(command)) isLate = true;
      }
      return { api, verdict: () => isLate && 'no answer in time' };
    };
    const search = (isUrgent) => searchSimulated(impatient(isUrgent), { failsWith: 'sold twice' });
    const late = [{ failure: 'no answer in time' }];
    expect(await search(() => true)).toMatchObject({ outcome: 'nothing found', intolerant: late });
    expect(await search((command) => command === 'GET tax:de')).toMatchObject({
      outcome: 'inconclusive',
      unconfirmed: late,
    });
  });
});

describe('the command that repeats a failure', () => {
  it.each([true, false])(
    'has the time limit of the search if the run hung until then: %s',
    async (isHang) => {
      const alter = ({ failure }, { timeoutMs }) => (failure && isHang ? { commandMs: timeoutMs } : {});
      const [{ faults, conditions }] = (
        await searchSimulated(rows({ racyAt: 1 }), {
          failsWith: 'stale',
          alter,
        })
      ).proofs;
      const wording = { options: [], operands: [], failsWith: undefined, cwd: '/', isInCwd: true };
      const line = commandLines(NO_SYSTEM, 'out', wording).commandOf(faults, conditions);
      expect(/ --timeout 1[5-7] /.test(line)).toBe(isHang);
    },
  );
});

describe('a resumed search', () => {
  const faulted = ({ all }) => all.filter(({ faults }) => faults.length > 0).length;

  it('lists what is untried, and finishes in steps of one attempt without repeating any', async () => {
    const scenario = rows({ count: 12 });
    let after = await searchSimulated(scenario, { maxRuns: 3 });
    expect([after.points.untried.length, after.resume_command]).toEqual([5, 'resume']);
    for (let i = 0; i < 200 && after.outcome === 'inconclusive'; i++)
      after = await searchSimulated(scenario, { maxRuns: 3, after });
    expect([after.outcome, after.resume_command]).toEqual(['nothing found', undefined]);
    expect(faulted(after)).toBeLessThanOrEqual(1.2 * faulted(await searchSimulated(scenario)));
  });

  it('proves an unconfirmed failure first, and does not prove it again', async () => {
    const scenario = rows({ racyAt: 1 });
    const seenAt = (await searchSimulated(scenario)).all.find(({ failure }) => failure).number;
    const first = await searchSimulated(scenario, { maxRuns: seenAt });
    const second = await searchSimulated(scenario, { after: first, maxRuns: 25 });
    expect([first.unconfirmed.length, second.all[seenAt + 2].faults]).toEqual([
      1,
      first.unconfirmed[0].faults,
    ]);
    const third = await searchSimulated(scenario, { after: second });
    expect(third).toMatchObject({ outcome: 'found', found: [], failures: second.failures, unconfirmed: [] });
  });
});
