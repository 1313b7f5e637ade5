import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { add, clientsOfStore, counterIn, race, reportOf } from './store.ts';

const both = (operation) => ({ a: operation, b: operation });

/** Takes a lock in the store, and polls for it. */
async function locked(client, work) {
  while (!(await client.set('lock', 'taken', 'NX'))) await sleep(5);
  try {
    await work();
  } finally {
    await client.del('lock');
  }
}

describe('a lost update', () => {
  it('is shown with its order, its lines and a schedule that repeats it', async () => {
    const [one, two] = await clientsOfStore();
    const options = { ...counterIn(one), operations: { ada: () => add(one), 'ben b': () => add(two) } };
    const error = await race(options).catch((thrown) => thrown);
    const { report } = error;
    expect(error.message).toBe(report.text);
    expect(report.text.split('\n')[0]).toBe(
      'No serial order gives this: observed is "1"; one after the other, "2".',
    );
    expect(report.text).toContain("repeated 5 of 5. Again: schedule: 'ada:1 ben-b ada'");
    expect(report.findings).toEqual([
      {
        outcome: { results: { ada: {}, 'ben b': {} }, observed: '1' },
        serial: {
          'ada ben-b': expect.objectContaining({ observed: '2' }),
          'ben-b ada': expect.objectContaining({ observed: '2' }),
        },
        schedule: 'ada:1 ben-b ada',
        repeated: 5,
        repeats: 5,
        sequence: ['ada    get n', 'ben b  get n', 'ben b  set n 1', 'ada    set n 1'].map((start) =>
          expect.stringMatching(new RegExp(`^${start} = .* \\(test/e2e/race/store.ts:\\d+\\)$`)),
        ),
      },
    ]);
    const schedule = 'ada:1 ben-b ada';
    expect(await reportOf({ ...options, schedule })).toMatchObject({ verdict: 'found', tried: 1, total: 1 });
    const fixed = { ada: () => one.incr('n'), 'ben b': () => two.incr('n') };
    expect(await race({ ...options, operations: fixed, schedule })).toMatchObject({
      verdict: 'passed',
      total: 1,
    });
  });

  it.each(['a:0 b a', 'a:0.5 b a'])(
    'is found on one shared connection, where %s pushes what is held through',
    async (schedule) => {
      const [client] = await clientsOfStore(1);
      const { findings } = await reportOf({
        ...counterIn(client),
        operations: both(() => add(client)),
        schedule,
      });
      expect(findings[0]).toMatchObject({ schedule, repeated: 5 });
      expect(findings[0].sequence.join()).not.toContain('is blocked');
    },
  );

  it.each([
    ['a pause of each', 20, 50],
    ['a pause of one', 0, 50],
  ])('is found on one shared connection, in spite of %s', async (_what, ofA, ofB) => {
    const [client] = await clientsOfStore(1);
    const b = async () => {
      await client.get('other');
      await sleep(ofB);
      await client.incr('n');
    };
    const { findings } = await reportOf({
      ...counterIn(client),
      operations: { a: () => add(client, () => ofA && sleep(ofA)), b },
    });
    expect(findings[0]).toMatchObject({ schedule: 'b:0.5 a b', repeated: 5, outcome: { observed: '1' } });
  });

  class Box {
    #n;
    constructor(n) {
      this.#n = n;
    }
    get n() {
      return this.#n;
    }
  }
  it.each([
    ['a private field', (n) => new Box(n)],
    ['search parameters', (n) => new URLSearchParams({ n })],
    ['the body of a response', (n) => Response.json({ n })],
    [
      'an expiry that follows the clock',
      (n) => ({ plan: 'pro', until: new Date(Date.now() + n * 86_400_000) }),
    ],
  ])('is found in %s', async (_what, view) => {
    const [one, two] = await clientsOfStore();
    const options = {
      ...counterIn(one),
      operations: { a: () => add(one), b: () => add(two) },
      observe: async () => view(await one.get('n')),
    };
    expect((await reportOf(options)).verdict).toBe('found');
  });

  it('is found by a check that returns false', async () => {
    const [one, two] = await clientsOfStore();
    const { text } = await reportOf({
      ...counterIn(one),
      operations: { a: () => add(one), b: () => add(two) },
      check: ({ observed }) => observed === '2',
    });
    expect(text).toContain('check fails with "it returned false"');
  });

  it('is found in a cache, by holding a reply', async () => {
    const [one, two] = await clientsOfStore();
    const { findings } = await reportOf({
      setup: () => one.set('n', 'old').then(() => new Map()),
      operations: {
        fill: async (cache) => void cache.set('n', await one.get('n')),
        update: (cache) => two.set('n', 'new').then(() => void cache.delete('n')),
      },
      observe: (cache) => cache.get('n') ?? one.get('n'),
    });
    expect(findings[0]).toMatchObject({ schedule: 'fill:0.5 update fill', outcome: { observed: 'old' } });
    expect(findings[0].sequence.at(-1)).toBe('fill    only now gets the reply to get n');
  });

  it('is found although one operation sleeps first', async () => {
    const [one, two] = await clientsOfStore();
    const operations = { a: () => add(one), b: () => sleep(250).then(() => add(two)) };
    const { verdict } = await reportOf({ ...counterIn(one), operations, schedule: 'a:1 b a' });
    expect(verdict).toBe('found');
  });

  it('is found although the other operation sleeps only when they race', async () => {
    const [one, two] = await clientsOfStore();
    const polite = (client) => async () => {
      if (!(await client.set('busy', '1', 'NX'))) await sleep(600);
      await add(client);
      await client.del('busy');
    };
    const { findings } = await reportOf({
      ...counterIn(one),
      operations: { a: polite(one), b: polite(two) },
      schedule: 'a:2 b a',
    });
    expect(findings[0].sequence).toContain('b  sleeps');
  });

  it('is found in the work that an operation leaves behind', async () => {
    const [one, two] = await clientsOfStore();
    const later = (client) => () => void setTimeout(() => add(client), 30);
    const { findings } = await reportOf({ ...counterIn(one), operations: { a: later(one), b: later(two) } });
    expect(findings[0]).toMatchObject({ schedule: 'a:1 b a', outcome: { observed: '1' } });
  });

  it('is found in a worker that belongs to neither operation', async () => {
    const [one, two, third] = await clientsOfStore(3);
    const { findings } = await reportOf({
      ...counterIn(one),
      async setup() {
        await one.flushdb();
        const job = Promise.withResolvers();
        void job.promise.then(() => add(third));
        return job;
      },
      operations: {
        enqueue: (job) => one.set('job', '1').then(() => job.resolve()),
        bump: () => two.incr('n').then(() => {}),
      },
    });
    expect(findings[0].schedule).toBe('enqueue/background:1 bump enqueue');
  });

  it('may need two switches', async () => {
    const [one, two] = await clientsOfStore();
    const options = {
      setup: () => one.flushdb(),
      operations: {
        a: async () => [await one.incr('n'), await sleep(20), await one.incr('n')],
        b: async () => [await two.incr('n'), await two.incr('n')],
      },
      check: ({ results }) => expect(results.b.value).not.toEqual([2, 4]),
    };
    expect((await reportOf({ ...options, schedule: 'a:1 b a' })).verdict).toBe('passed');
    expect((await reportOf({ ...options, switches: 2 })).findings[0].schedule).toBe('a:1 b:1 a b');
  });
});

describe('correct code passes', () => {
  it.each([1, 2])('with a lock that is polled, on %i connections', async (count) => {
    const [one, two = one] = await clientsOfStore(count);
    const operations = { a: () => locked(one, () => add(one)), b: () => locked(two, () => add(two)) };
    const report = await race({ ...counterIn(one), operations });
    expect(report.text).toMatch(/^Passed: all 18 orders of a and b .*\nIn \d+ of them, one had to wait/);
    expect(report.tried).toBe(report.total);
  });

  it('with a lock in memory whose time-out only a hold would reach', async () => {
    const [one, two] = await clientsOfStore();
    let last = Promise.resolve();
    const inTurn = (client) => () => {
      const [before, own] = [last, Promise.withResolvers()];
      last = before.then(() => own.promise);
      return new Promise((resolve, reject) => {
        const timer = setTimeout(() => reject(new Error('timed out')), 1_500);
        before.then(() => resolve(clearTimeout(timer)));
      })
        .then(() => add(client))
        .finally(own.resolve);
    };
    const report = await race({
      ...counterIn(one),
      operations: { a: inTurn(one), b: inTurn(two) },
      schedule: 'a:1 b a',
    });
    expect(report.verdict).toBe('passed');
  });

  it('with ids and times, which are masked and listed', async () => {
    const [one, two] = await clientsOfStore();
    const create = (client) => async () => {
      await client.set('id', randomUUID(), 'NX');
      return { id: await client.get('id'), at: performance.now() };
    };
    const report = await race({ setup: () => one.flushdb(), operations: { a: create(one), b: create(two) } });
    expect(report.masked).toEqual([
      'results.a.value.id',
      'results.a.value.at',
      'results.b.value.id',
      'results.b.value.at',
    ]);
    expect(report.text).toContain('Masked, since it varies between equal serial runs: results.a.value.id');
  });
});

describe('a masked id', () => {
  it('must still be the same where it was', async () => {
    const [one, two] = await clientsOfStore();
    const create = (client) => async () => {
      const id = (await client.get('id')) ?? randomUUID();
      await client.set('id', id);
      return id;
    };
    const { text } = await reportOf({
      setup: () => one.flushdb(),
      operations: { a: create(one), b: create(two) },
    });
    expect(text).toContain(
      'results.b.value has another id than results.a.value; one after the other, they are the same.',
    );
  });
});

describe('a rejection', () => {
  const careful =
    (client, error, leavesTrace = false) =>
    async () => {
      if (leavesTrace) await client.incr('n');
      if (!(await client.set('lock', '1', 'NX'))) throw error;
      if (!leavesTrace) await add(client);
      await client.del('lock');
    };
  const optionsFor = async (error, leavesTrace) => {
    const [one, two] = await clientsOfStore();
    return {
      ...counterIn(one),
      operations: { a: careful(one, error, leavesTrace), b: careful(two, error, leavesTrace) },
    };
  };

  it('is reported with the option that accepts it, also beside a check', async () => {
    const options = await optionsFor(new Error('busy with job 17'));
    const hint = "add allow: (error) => error.message.includes('busy with job')";
    expect((await reportOf(options)).text).toContain(hint);
    expect((await reportOf({ ...options, check() {} })).text).toContain(hint);
    const { text } = await race({ ...options, allow: (error) => error.message.includes('busy with job') });
    expect(text).toContain('Refused without a trace: "busy with job 17"');
  });

  it('passes by default if it is a serialization failure', async () => {
    const cause = Object.assign(new Error('try again'), { code: '40001' });
    expect((await race(await optionsFor(new Error('query failed', { cause })))).verdict).toBe('passed');
  });

  it.each([
    [
      new Error('Failed query: x', { cause: Object.assign(new Error('taken'), { code: '23505' }) }),
      "(error) => error.cause?.code === '23505'",
    ],
    [{ retryInMs: 5 }, "(error) => 'retryInMs' in error"],
    ['busy now', "(error) => String(error).includes('busy now')"],
  ])('%j is told from others by the option', async (error, option) => {
    expect((await reportOf(await optionsFor(error))).text).toContain(`add allow: ${option}`);
  });

  it('of both operations in every order can be raced if it is allowed', async () => {
    const [one, two] = await clientsOfStore();
    const refuse = (client) => () => client.get('n').then(() => Promise.reject(new Error('over the limit')));
    const options = { ...counterIn(one), operations: { a: refuse(one), b: refuse(two) } };
    await expect(race(options)).rejects.toThrow('If both are meant to refuse, allow that error.');
    expect((await race({ ...options, allow: ({ message }) => message === 'over the limit' })).verdict).toBe(
      'passed',
    );
  });

  it('does not pass if it left a trace', async () => {
    const { text } = await reportOf(
      await optionsFor(Object.assign(new Error('locked'), { code: 'ELOCKED' }), true),
    );
    expect(text).toMatch(
      /^A refusal has left a trace: b fails with "locked", but observed is "2"; without it, "1"\./,
    );
  });
});

describe('code that is right without being serializable', () => {
  it('gets the check or the paths to paste', async () => {
    const [one, two] = await clientsOfStore();
    const bump = (client) => () => client.incr('n').then(() => client.get('n'));
    const options = { ...counterIn(one), operations: { a: bump(one), b: bump(two) } };
    expect((await reportOf(options)).text).toContain(
      'add check: ({ observed }) => assert.deepEqual(observed, "2")',
    );
    expect((await race({ ...options, check: ({ observed }) => expect(observed).toBe('2') })).verdict).toBe(
      'passed',
    );
    expect((await reportOf({ ...options, observe: undefined })).text).toContain(
      "add ignore: ['results.*.value']",
    );
    expect((await race({ ...options, ignore: ['results.*.value'] })).verdict).toBe('passed');
  });
});

describe('a race is incomplete', () => {
  it('if an operation has no step', async () => {
    const [one] = await clientsOfStore(1);
    const { verdict, text } = await reportOf({
      ...counterIn(one),
      operations: { a: () => add(one), b: () => 7 },
    });
    expect(verdict).toBe('incomplete');
    expect(text).toContain('b has no step that could be held');
    expect(text).toContain('dsdebug race');
  });

  it('if a stop is not reached', async () => {
    const [one, two] = await clientsOfStore();
    let runs = 0;
    const shrinking = async () => {
      if (++runs <= 4) await one.get('warm');
      await one.incr('n');
    };
    const { verdict, text } = await reportOf({
      ...counterIn(one),
      operations: { a: shrinking, b: () => two.incr('n').then(() => {}) },
    });
    expect(verdict).toBe('incomplete');
    expect(text).toMatch(/The stop of 'a:1 b a'.* was not reached/);
  });

  it.each([
    [
      'a count',
      (n) => ({ name: 'x', total: Number(n) }),
      'observed.total grows from one serial run to the next (2, then 6)',
    ],
    ['a list', (n) => Array(Number(n)).fill(0), 'observed differs between equal serial runs'],
    ['all of the state', () => Math.random(), 'observed varies as a whole'],
  ])('if the set-up does not reset %s', async (_what, view, words) => {
    const [one, two] = await clientsOfStore();
    const operations = { a: () => add(one), b: () => add(two) };
    const { verdict, text } = await reportOf({ operations, observe: async () => view(await one.get('n')) });
    expect([verdict, text]).toEqual(['incomplete', expect.stringContaining(words)]);
  });

  it.each([
    ['rejects', () => Promise.reject(new Error('timed out'))],
    ['falls back', () => 'fallback'],
  ])('if an operation %s only because the hold outlasts its time-out', async (_what, onTimeout) => {
    const [one, two] = await clientsOfStore();
    const a = () => Promise.race([one.get('n'), sleep(1_000, undefined, { ref: false }).then(onTimeout)]);
    const b = () => sleep(1_200).then(() => two.get('other'));
    const { verdict, text } = await reportOf({ operations: { a, b }, schedule: 'a:0 b a' });
    expect([verdict, text]).toEqual([
      'incomplete',
      expect.stringMatching(/fails alike under its hold of \d+ ms alone/),
    ]);
  });

  it('if observe returns nothing', async () => {
    const [one, two] = await clientsOfStore();
    const { verdict, text } = await reportOf({
      setup: () => one.flushdb(),
      operations: { a: () => add(one), b: () => add(two) },
      observe: async () => void (await one.get('n')),
    });
    expect([verdict, text]).toEqual(['incomplete', expect.stringContaining('observe gave undefined')]);
  });

  it('if a failure never comes again', async () => {
    const [one, two] = await clientsOfStore();
    let runs = 0;
    const check = () => expect(++runs).not.toBe(7);
    const { verdict, text } = await reportOf({
      ...counterIn(one),
      operations: { a: () => one.incr('n'), b: () => two.incr('n') },
      check,
    });
    expect([verdict, text]).toEqual(['incomplete', expect.stringContaining('in none of 5 repeats')]);
  });

  it('if the budget ends, and it is torn down', async () => {
    const [one] = await clientsOfStore(1);
    let open = 0;
    const operations = { a: () => add(one), b: () => new Promise(() => {}) };
    const { verdict, text } = await reportOf({
      setup: () => open++,
      teardown: () => open--,
      operations,
      budgetMs: 300,
    });
    expect([verdict, open]).toEqual(['incomplete', 0]);
    expect(text).toContain('The time ran out during the serial orders. Raise budgetMs');
  });
});

describe('a mistake in the call', () => {
  const operations = both(() => {});
  it.each([
    [{}, 'The option operations of race must be an object with two functions'],
    [{ operations: { a() {} } }, 'two functions'],
    [{ operations: { a: Promise.resolve(), b: Promise.resolve() } }, 'two functions'],
    [{ operations, before() {} }, 'race has no option "before"'],
    [{ operations, switches: 3 }, 'must be 1 or 2'],
    [{ operations, schedule: 'a:1 c a' }, 'is no schedule of a and b'],
    [{ operations, ignore: ['*.id'] }, 'a path begins with results or observed'],
    [{ operations: { a() {}, b: (state) => state.x } }, 'b fails even with no race: TypeError'],
    [
      { operations, check: () => Promise.reject(new Error('no')) },
      'check fails even with no race, after a and then b: no',
    ],
    [{ operations, observe: () => Promise.reject(new Error('no')) }, 'observe fails even with no race'],
    [{ operations, setup: () => Promise.reject(new Error('no database')) }, 'no database'],
    [{ operations, observe: () => ({ n: Promise.resolve(1) }) }, 'The result of observe has a promise in it'],
    [{ operations, setup: () => race({ operations }) }, 'cannot be called from within another race'],
  ])('is refused: %#', async (options, words) => {
    await expect(race(options)).rejects.toThrow(words);
  });
});
