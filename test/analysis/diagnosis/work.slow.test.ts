import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

type Lines = Parameters<typeof logOf>[1];

/** A log of 100 s whose node is alive throughout. */
const log = (linesAt: Lines) =>
  logOf(100, (s) => [linesAt(s), s % 3 === 0 && 'tick'].flat().map((line) => line && `INFO ${line}`));
const json = (recordsAt: (second: number) => object | false) =>
  Array.from({ length: 100 }, (_, s) => [s, recordsAt(s)] as const)
    .flatMap(([s, record]) =>
      record ? `${JSON.stringify({ time: timeAt(s), level: 'info', ...record })}\n` : [],
    )
    .join('');
const within = (s: number, from: number, to: number) => s >= from && s < to;

async function pageOf(files: Record<string, string>) {
  return (await diagnoseFiles(files)).page;
}

async function expectQuiet(files: Record<string, string>) {
  expect(await pageOf(files)).not.toMatch(/^Work/m);
}

describe('ids that stop', () => {
  const shop = log((s) => `placed order=${s}`);
  const mail = (isSent: (order: number) => boolean) =>
    log((s) => s > 0 && isSent(s - 1) && `receipt mailed order=${s - 1}`);

  it('counts those that never reach the last step, apart from those at the end of the logs', async () => {
    const page = await pageOf({ 'shop.log': shop, 'mail.log': mail((order) => !within(order, 50, 60)) });
    expect(page).toMatch(
      /^10 of 100 orders stopped from 08:00:50 to 08:00:59 and never got to a line like "receipt mailed order=0"/,
    );
    expect(page).toContain(
      'e.g. order 50 ends with "placed order=50" (1 more ended otherwise or may be under way)',
    );
  });

  it('says nothing if the log of the last step ends early', () =>
    expectQuiet({ 'shop.log': shop, 'mail.log': mail(() => true).split(timeAt(60))[0] ?? '' }));

  it('says nothing of a step that a third of the ids never take', () =>
    expectQuiet({ 'shop.log': shop, 'mail.log': mail((order) => order % 3 > 0) }));

  it('says nothing of ids with another ending', () =>
    expectQuiet({
      'shop.log': log((s) => [`placed order=${s}`, within(s, 50, 60) && `customer withdrew order=${s}`]),
      'mail.log': mail((order) => !within(order, 50, 60)),
    }));

  it('says nothing of a queue that is still being served', () =>
    expectQuiet({
      'shop.log': shop,
      'mail.log': log((s) => s % 2 === 1 && `receipt mailed order=${s >> 1}`),
    }));
});

describe('ids that repeat a step', () => {
  const billing = (again: (s: number) => string | false) => ({
    'billing.log': log((s) => [`fetching order=${s}`, `charged order=${s} cents=${s * 7}`, again(s)]),
  });

  it('finds a double charge', async () => {
    const page = await pageOf(billing((s) => [41, 71].includes(s) && `charged order=${s - 1} cents=5`));
    expect(page).toMatch(
      /^2 of 100 orders went through the same step more than once .* "charged order=40 cents=5"/,
    );
    expect(page).toContain('e.g. order 40, 1 s apart');
  });

  it('says nothing of a repeated step without an effect', () =>
    expectQuiet(billing((s) => [41, 71].includes(s) && `fetching order=${s - 1}`)));

  it('says nothing of a line that is written twice', () =>
    expectQuiet(billing((s) => s === 41 && `charged order=${s} cents=${s * 7}`)));

  const desk = (line: (s: number) => string) => ({
    'desk.log': log((s) => [
      `new ticket T-${s}`,
      line(s).replace('#', String(s)),
      s !== 50 && `replied to ticket T-${s}`,
      s > 50 && line(s).replace('#', '50'),
    ]),
  });

  it('finds a loop', async () => {
    expect(await pageOf(desk(() => 'looking at ticket T-#'))).toMatch(
      /1 of 100 tickets went round in a loop .* T-50 has 50 lines like "looking at ticket T-50"/,
    );
  });

  it('says nothing of a long job that goes from part to part', () =>
    expectQuiet(desk((s) => `looking at ticket T-# part ${s}`)));
});

describe('the timing of ids', () => {
  const mailedAfter = (delayOf: (order: number) => number) => ({
    'shop.log': log((s) => within(s, 5, 80) && `placed order=${s}`),
    'mail.log': log((s) =>
      Array.from({ length: 75 }, (_, i) => i + 5).map(
        (order) => order + delayOf(order) === s && `receipt mailed order=${order}`,
      ),
    ),
  });

  it('states a period of late ids, which is no incident', async () => {
    const page = await pageOf(mailedAfter((order) => (within(order, 50, 60) ? 15 : 1)));
    expect(page).toMatch(/^No incident.*Unusual: /);
    expect(page).toContain('10 of 75 orders took over 5 s');
  });

  it('states a period in which two steps change places', async () => {
    const page = await pageOf(mailedAfter((order) => (within(order, 50, 60) ? -3 : 1)));
    expect(page).toContain('"receipt mailed order=50" is stamped 3 s before "placed order=50"');
  });

  it('says nothing of a slow id now and then', () =>
    expectQuiet(mailedAfter((order) => (order % 25 === 0 ? 15 : 1))));
});

describe('a member that takes no part', () => {
  const panel = (votes: (s: number) => string | false) => ({
    'chair.log': log((s) => `opened ticket T-${s}`),
    'voter-1.log': log((s) => s > 0 && `vote cast on ticket T-${s - 1}`),
    'voter-2.log': log((s) => [s === 0 && 'ready', s > 0 && `vote cast on ticket T-${s - 1}`]),
    'voter-3.log': log((s) => (s > 0 ? votes(s - 1) : 'here')),
  });

  it('is named', async () => {
    const page = await pageOf(panel((n) => n < 60 && `vote cast on ticket T-${n}`));
    expect(page).toMatch(/^voter-3 took no part in 38 tickets/);
  });

  it('is not one that answers in other words', () =>
    expectQuiet(panel((n) => (n < 60 ? `vote cast on ticket T-${n}` : `abstaining from ticket T-${n}`))));
});

describe('tasks with two owners', () => {
  /** Each task takes 2 s. The second worker also has the given lines for task 40 of the first. */
  const workers = (extra: Record<number, string>) => {
    const own = (parity: number, s: number) =>
      s % 2 === parity ? [s > 1 && `completed task-${s - 2}`, `claimed task-${s}`] : [];
    return {
      'worker-1.log': log((s) => own(0, s)),
      'worker-2.log': log((s) => [...own(1, s), s in extra && `${extra[s]} task-40`]),
    };
  };

  it('names both, and does not also tell that the task was finished twice', async () => {
    const page = await pageOf(workers({ 41: 'claimed', 43: 'completed' }));
    expect(page).toMatch(/^1 of 100 tasks was taken by two workers with no release in between/);
    expect(page).toContain('task-40 by worker-1, and 1 s later by worker-2');
    expect(page).not.toContain('more than once');
  });

  it('does not need the second to finish', async () => {
    expect(await pageOf(workers({ 41: 'claimed' }))).toMatch(/^1 of 100 tasks was taken by two workers/);
  });

  const claims = (second: number, between: string | false = false) => ({
    'worker-1.log': log((s) => [s % 2 === 0 && `claimed task-${s}`, s === 41 && between]),
    'worker-2.log': log((s) => [s % 2 === 1 && `claimed task-${s}`, s === second && 'claimed task-40']),
  });

  it('states a much later claim, which may be a takeover and is no incident', async () => {
    const page = await pageOf(claims(80));
    expect(page).toMatch(/^No incident.*Unusual: /);
    expect(page).toContain('task-40 by worker-1, and 40 s later by worker-2');
  });

  it.each(['released', 'lease expired for', 'retrying'])('says nothing after "%s"', (words) =>
    expectQuiet(claims(42, `${words} task-40`)),
  );

  it('says nothing if each worker numbers its own tasks', () =>
    expectQuiet({
      'worker-1.log': log((s) => `claimed task=${s}`),
      'worker-2.log': log((s) => s > 0 && `claimed task=${s - 1}`),
    }));

  it('says nothing if the second gives way', () => expectQuiet(workers({ 41: 'claimed', 42: 'abandoning' })));

  it('says nothing if the first had finished', () =>
    expectQuiet(workers({ 45: 'claimed', 47: 'completed' })));
});

describe('progress and versions', () => {
  const jobs = (name: string, at55: object) => ({
    'jobs.log': json((s) => ({
      msg: 'update',
      jobId: `j-${Math.floor(s / 10)}`,
      [name]: 10 * (s % 10) + 10,
      ...(s === 55 && at55),
    })),
  });

  it('finds progress that goes back', async () => {
    const page = await pageOf(jobs('progress', { progress: 20 }));
    expect(page).toMatch(/^The progress of 1 of 10 jobs went backwards/);
    expect(page).toContain('j-5 fell from 50 to 20');
  });

  it('says nothing of a gauge', () => expectQuiet(jobs('memoryPercent', { memoryPercent: 20 })));

  it('says nothing of a new start', () => expectQuiet(jobs('progress', { progress: 0 })));

  const edit = (s: number) => `Saved PAGE-${s % 5}: title -> draft${s} (rev ${1 + Math.floor(s / 5)})`;
  const editors = (...rival: string[]) => ({
    'ann.log': log(edit),
    'ben.log': log((s) => rival[s - 52] ?? false),
  });
  const conflict = 'Saved PAGE-1: title -> other7 (rev 11)';

  it('finds two writes of one version', async () => {
    expect(await pageOf(editors(conflict))).toContain(
      'both produced rev 11 of PAGE-1 at 08:00:52; they are 1 s apart on ann and ben',
    );
  });

  it('says nothing if one is rolled back', () => expectQuiet(editors(conflict, 'transaction rolled back')));

  it('says nothing if both store the same change', () => expectQuiet(editors(edit(51))));

  const stock = (isStale: (s: number) => boolean) => {
    let left = 500;
    const reserve = (s: number) => {
      if (isStale(s)) left++;
      return { msg: 'reserved', orderId: `o-${s}`, sku: 'sku-1', qtyBefore: left, qtyAfter: --left };
    };
    return { 'stock.log': json(reserve) };
  };

  it('finds two updates from the same value', async () => {
    const page = await pageOf(stock((s) => s === 50 || s === 60));
    expect(page).toMatch(/^Two different writes started from the same qtyBefore at least 2 times/);
  });

  it('says nothing if each continues from the last', () => expectQuiet(stock(() => false)));
});

describe('replicas', () => {
  const replicas = (linesAt: (s: number, isThird: boolean) => string) =>
    Object.fromEntries(
      [1, 2, 3].map((n) => [
        `db-${n}.log`,
        log((s) => [s === 0 && `shelf ${n} ready`, s % 5 === 0 && linesAt(s, n === 3)]),
      ]),
    );

  it('finds different hashes at one version, and names the odd replica', async () => {
    const { page, findings } = await diagnoseFiles(
      replicas((s, isThird) => `synced version=${s} state_hash=${isThird && s >= 80 ? 'ff' : 'aa'}${s}e`),
    );
    expect(page).toContain('disagreed on the state_hash of 4 of 20 shared versions, from 08:01:20');
    expect(findings?.[0]?.culprits).toEqual(['db-3']);
  });

  it('says nothing of a replica that lags', () =>
    expectQuiet(
      replicas((s, isThird) => {
        const version = isThird ? Math.min(s, 60) : s;
        return `synced version=${version} state_hash=aa${version}e`;
      }),
    ));

  it('finds hashes that settle apart', async () => {
    const page = await pageOf(
      replicas((s, isThird) => `summary state_hash=${isThird && s >= 60 ? 'f1f' : 'a1a'}`),
    );
    expect(page).toContain(
      'db-3 had drifted away from db-1 and db-2 by 08:01:00, and ended with state_hash f1f',
    );
  });

  it('says nothing if they agree again', () =>
    expectQuiet(
      replicas((s, isThird) => `summary state_hash=${isThird && within(s, 40, 70) ? 'f1f' : 'a1a'}`),
    ));

  it('finds a count that one replica no longer shares', async () => {
    const page = await pageOf(replicas((s, isThird) => `holding ${isThird ? Math.min(s, 40) : s} cards`));
    expect(page).toContain('ended with 40 cards against their 95');
  });

  it('says nothing of a count that starts again', () =>
    expectQuiet(replicas((s, isThird) => `holding ${isThird ? s % 60 : s} cards`)));
});

describe('logs with very many wordings', () => {
  const wordOf = (n: number) =>
    [...n.toString(26)].map((digit) => String.fromCharCode(97 + parseInt(digit, 26))).join('');
  // Lines that differ only in a word would share one wording.
  const marksOf = (n: number) => [...n.toString(4)].map((digit) => ',;!?'[Number(digit)]).join('');
  const pageWith = (routineLines: number) =>
    pageOf({
      'app.log': log((s) => [
        ...Array.from(
          { length: 60 },
          (_, i) => `looked up the entry named ${wordOf(60 * s + i)}${marksOf(60 * s + i)} for job=${i}`,
        ),
        ...Array.from({ length: routineLines }, () => 'polling'),
      ]),
    });

  it('make the result partial if most records go unchecked', async () => {
    expect(await pageWith(0)).toMatch(/^Partial result: ids and replicas were not checked in \d+ records/);
  });

  it('get a note if fewer do', async () => {
    const page = await pageWith(200);
    expect(page).toMatch(/^No (?:failure|incident)/);
    expect(page).toContain('A limit was reached: ids and replicas were not checked');
  });
});
