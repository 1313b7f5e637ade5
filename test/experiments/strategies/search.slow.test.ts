// The search and its verdicts, on simulated systems.
import { describe, expect, it } from 'vitest';
import { searchSimulated } from './simulation.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
const SOLD_TWICE = 'the seat was sold twice';

function* monitor() {
  for (let i = 0; i < 8; i++) {
    yield 'SET heartbeat 1';
    yield 'GET health';
    yield 90;
  }
}

/** Two buyers check a seat and then take it. `spoil` may fail the run for another reason. */
const shop =
  ({ isRacy = true, spoil = (_world) => undefined } = {}) =>
  (world) => {
    let sales = 0;
    world.data.delete('seat:7');
    const buyer = (name, delay) =>
      function* () {
        yield delay;
        yield `GET cart:${name}`;
        if (isRacy ? (yield 'GET seat:7').value : (yield 'INCR seat:7').value > 1) return;
        if (isRacy) yield `SET seat:7 ${name}`;
        yield `SET receipt:${name} 7`;
        sales++;
      };
    const verdict = () => (sales > 1 ? SOLD_TWICE : spoil(world));
    return { ann: buyer('ann', 0), bob: buyer('bob', 200), monitor, verdict };
  };

const correct = (spoil) => shop({ isRacy: false, spoil });

/** Fails if one of some commands takes over 300 ms. */
const impatient = (isUrgent) => () => {
  let isLate = false;
  function* api() {
    for (const command of ['GET rate:eur', 'GET tax:de', 'SET quote:1 5', 'GET user:1'])
      if ((yield command).ms > 300 && isUrgent(command)) isLate = true;
  }
  return { api, monitor, verdict: () => isLate && 'no answer in time' };
};

describe('a race', () => {
  it.each(seeds(10))('is found as an order of two events, with seed %i', async (seed) => {
    const { failures, runs } = await searchSimulated(shop(), { seed, failsWith: 'sold twice' });
    expect(failures).toMatchObject([
      { faults: [{ until: 'GET seat:7', ms: 2000 }], failed: '4 of 4', without: '0 of 4', overtaken: true },
    ]);
    expect(failures[0].sequence.join('\n')).toMatch(
      /held\].*bob -> db #2: GET seat:7.*1 message overtook it/s,
    );
    expect(failures[0].sequence.join()).not.toMatch(/heartbeat|health/);
    expect(runs).toBeLessThan(20);
  });

  it('is named by the write, also if a late reply to the read has shown it', async () => {
    for (const seed of seeds(20))
      expect((await searchSimulated(shop(), { seed, failsWith: 'sold twice' })).failures[0].order).toMatch(
        /^hold ann's SET seat:7/,
      );
  });

  it('is proved by runs that all start on new services, in no fixed order', async () => {
    const proofs = [];
    for (const seed of seeds(10)) proofs.push((await searchSimulated(shop(), { seed })).found[0]);
    expect(
      proofs.flatMap(({ trials, controls }) => [...trials, ...controls]).map(({ uses }) => uses),
    ).toEqual(Array(80).fill(0));
    const orders = proofs.map(({ trials, controls }) =>
      trials.map(({ number }, i) => number < controls[i].number),
    );
    expect(new Set(orders.map(String)).size).toBeGreaterThan(3);
  });

  it('that needs used services is proved after one plain run each', async () => {
    const scenario = (world) => shop({ isRacy: world.uses > 1 })(world);
    const { found, failures } = await searchSimulated(scenario, { failsWith: 'sold twice' });
    expect([...found[0].trials, ...found[0].controls].map(({ uses }) => uses)).toEqual(Array(8).fill(1));
    expect([failures[0].command, failures[0].sequence.at(-1)]).toEqual([
      'record',
      expect.stringContaining('without --fresh'),
    ]);
  });

  it('is found although the test also fails by itself, with the stronger proof', async () => {
    const scenario = shop({ spoil: ({ disk }) => disk.runs % 4 === 1 && SOLD_TWICE });
    const [{ under, without }] = (await searchSimulated(scenario, { failsWith: 'sold twice' })).found;
    expect([under.failed, under.runs >= 7, without.runs]).toEqual([under.runs, true, under.runs]);
  });

  it.each(seeds(5))(
    'of one of two readers names that reader, whichever comes first, with seed %i',
    async (seed) => {
      const scenario = ({ random }) => {
        let isLate = false;
        const reader = (isUrgent) =>
          function* () {
            for (let round = 0; round < 4; round++) {
              yield 100 + 20 * random();
              if ((yield 'INCR turn').ms > 200 && isUrgent && round === 1) isLate = true;
            }
          };
        return { a: reader(true), b: reader(false), verdict: () => isLate && 'a was late' };
      };
      expect((await searchSimulated(scenario, { seed, failsWith: 'a was late' })).failures).toMatchObject([
        { faults: [{ on: 'INCR turn', from: 'a', nth: 2 }], failed: '4 of 4' },
      ]);
    },
  );

  it.each([200, 400, 900])(
    'between two tasks of one process is found if they are %i ms apart',
    async (gapMs) => {
      const scenario = ({ data }) => {
        let wins = 0;
        data.clear();
        const task = (delay) =>
          function* () {
            yield delay;
            if ((yield 'GET claim').value) return;
            yield 'SET claim 1';
            wins++;
          };
        return { 'app#1': task(0), 'app#2': task(gapMs), verdict: () => wins > 1 && 'twice' };
      };
      expect((await searchSimulated(scenario, { failsWith: 'twice' })).failures).toMatchObject([
        { failed: '4 of 4' },
      ]);
    },
  );

  it('is also held for the last write of the other side, and not only for its first read', async () => {
    const scenario = ({ data }) => {
      data.set('session', 'in');
      function* update() {
        if ((yield 'GET session').value === 'in') yield 'SET session in';
      }
      function* signOut() {
        yield 100;
        yield 'GET session';
        yield 20;
        yield 'SET session out';
      }
      return { update, signOut, verdict: () => data.get('session') === 'in' && 'still logged in' };
    };
    const isOrder = ({ faults }) => faults.some(({ until }) => until);
    // Only holds with an order count, since nearly any long one would do.
    const alter = (run) => (isOrder(run) ? {} : { failure: undefined });
    const { failures, all } = await searchSimulated(scenario, { failsWith: 'logged in', alter });
    expect(all.filter(isOrder).findIndex(({ failure }) => failure)).toBeLessThan(2);
    expect(failures[0].order).toMatch(/until signOut's SET session out$/);
  });

  it('is not reported once it is fixed', async () => {
    expect(await searchSimulated(correct())).toMatchObject({
      verdict: expect.stringMatching(/^No failure found/),
      outcome: 'nothing found',
      failures: [],
      unconfirmed: [],
      isVoid: false,
    });
  });
});

describe('a test that fails by chance', () => {
  it.each([
    [0.5, undefined],
    [0.5, 'unlucky'],
    [0.2, undefined],
    [0.7, undefined],
  ])('at a rate of %f has a fault blamed in at most 2 of 60 searches (%s)', async (rate, failsWith) => {
    const scenario = correct(({ random }) => random() < rate && 'unlucky');
    let blamed = 0;
    for (const seed of seeds(60)) {
      try {
        const { failures, intolerant } = await searchSimulated(scenario, { seed, failsWith, maxRuns: 150 });
        if (failures.length + intolerant.length > 0) blamed++;
      } catch (error) {
        expect(error.reason).toBe('always fails');
      }
    }
    expect(blamed).toBeLessThanOrEqual(2);
  });

  it('loses a weak proof when the failure later comes by itself', async () => {
    // After the proof, another failure is followed up, and its controls fail like the race.
    const { runs } = await searchSimulated(shop(), { failsWith: 'sold twice' });
    const spoil = ({ disk, isPlain }) => disk.runs > runs && (isPlain ? SOLD_TWICE : 'timed out');
    const early = await searchSimulated(shop({ spoil }), { maxRuns: runs });
    const late = await searchSimulated(shop({ spoil }), { maxRuns: runs + 24 });
    const isFound = ({ failures }) => failures.some(({ failure }) => failure === SOLD_TWICE);
    expect([isFound(early), isFound(late)]).toEqual([true, false]);
    expect(late.unconfirmed.map(({ failure }) => failure)).toContain(SOLD_TWICE);
  });
});

describe('a test that leaves something behind', () => {
  it('in its services is said to fail the second time, and gets new ones', async () => {
    const { verdict, failures, all } = await searchSimulated(correct(({ uses }) => uses > 1 && 'ann exists'));
    expect(verdict).toMatch(
      /^Inconclusive.*passes on new services and fails the second time, with "ann exists"/,
    );
    expect([failures, all.slice(6).filter(({ uses }) => uses > 0)]).toEqual([[], []]);
  });

  it('still has its race found, with a command that restarts the services', async () => {
    const { failures } = await searchSimulated(shop({ spoil: ({ uses }) => uses > 1 && 'ann exists' }));
    expect(failures).toMatchObject([{ failure: SOLD_TWICE, command: 'record --fresh' }]);
  });

  it.each([3, 4, 5])('with which use %i of its services fails has no fault blamed', async (use) => {
    for (const seed of seeds(10)) {
      const { failures, intolerant } = await searchSimulated(
        correct(({ uses }) => uses >= use && 'pool is full'),
        { seed },
      );
      expect([failures, intolerant]).toEqual([[], []]);
    }
  });

  it('on the disk ends the search without an all-clear', async () => {
    expect(await searchSimulated(correct(({ disk }) => disk.runs > 2 && 'the spool is full'))).toMatchObject({
      verdict: expect.stringContaining('passed at first, and has now failed 12 times in a row'),
      failures: [],
      intolerant: [],
      isVoid: true,
    });
  });
});

describe('a time-out', () => {
  it('of one call keeps its duration, and no unrelated message is named as its cause', async () => {
    const [found] = (await searchSimulated(impatient((command) => command === 'GET rate:eur'))).failures;
    expect(found).toMatchObject({ overtaken: false, faults: [{ on: 'GET rate:eur' }] });
    expect([found.margin_ms >= 300, found.margin_ms <= 450]).toEqual([true, true]);
    expect(found.faults[0].until).toBeUndefined();
    expect(found.sequence.at(-1)).toContain('the delay itself causes the failure');
    expect(found.sequence.join()).not.toMatch(/heartbeat|health|; \d+ messages? overtook/);
  });

  it('of every call is listed apart, after a plain run has passed', async () => {
    const { failures, intolerant, all } = await searchSimulated(() => {
      const { monitor: _, ...rest } = impatient(() => true)();
      return rest;
    });
    expect([failures, intolerant]).toMatchObject([[], [{ action: 'hold', failure: 'no answer in time' }]]);
    expect(all.slice(2).some(({ faults, failure }) => faults.length === 0 && !failure)).toBe(true);
  });
});

describe('the answer', () => {
  it('shows a failure that came once as unconfirmed, with its run', async () => {
    const scenario = correct(({ disk }) => disk.runs === 3 && 'stale read');
    expect(await searchSimulated(scenario, { failsWith: 'stale read' })).toMatchObject({
      verdict: expect.stringMatching(/^Inconclusive.*A failure was seen, but nothing was confirmed/),
      failures: [],
      unconfirmed: [{ failure: 'stale read', folder: 'run-3', faults: expect.any(Array) }],
    });
  });

  it('gives no all-clear if no message passed a tap', async () => {
    expect(await searchSimulated(() => ({}))).toMatchObject({
      verdict: expect.stringMatching(/^Nothing was injected.*connect to the tap's port \(6379 for db\)/),
      isVoid: true,
    });
  });
});
