// What an all-clear needs, and when steady errors are no "No change".
import { describe, expect, it } from 'vitest';
import { TABLE_LIMITS } from '#telemetry/table/table';
import { seeded } from '../metrics/synthetic.ts';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const ALL_CLEAR = /^No (?:incident|failure)/;
const verdictOf = async (files: Record<string, string>, args: object = {}) =>
  (await diagnoseFiles(files, args)).verdict;

describe('a symptom', () => {
  const symptom = 'customers are charged twice';

  it.each([
    [false, 'in 300 records, no errors or warnings'],
    ['WARN page size is deprecated', 'in 310 records, no errors; no new warnings'],
  ] as const)('leaves a run with %s undecided', async (line, counts) => {
    const files = { 'api.log': logOf(300, (s) => [`INFO handled order ${s}`, s % 30 === 0 && line]) };
    expect(await verdictOf(files)).toMatch(ALL_CLEAR);
    expect(await verdictOf(files, { symptom: ' ' })).toMatch(ALL_CLEAR);
    expect(await verdictOf(files, { symptom })).toContain(
      `Undecided: ${counts}. But that does not rule out the symptom. Add the logs`,
    );
  });

  it('leaves calm metrics undecided, which need no levels', async () => {
    const rows = Array.from({ length: 60 }, (_, s) => `${timeAt(s)},${20 + (s % 3)}\n`);
    const files = { 'metrics.csv': `time,api:latency_ms\n${rows.join('')}` };
    expect(await verdictOf(files)).toMatch(ALL_CLEAR);
    expect(await verdictOf(files, { symptom })).toMatch(/^Undecided: in 1 metric series/);
  });
});

describe('a log without levels', () => {
  const orders = (isFailing: boolean, seconds = 300) =>
    logOf(seconds, (s) => [
      `pedido ${s} recibido`,
      isFailing && s > 200 && `no se pudo guardar el pedido ${s}`,
    ]);
  const api = logOf(300, (s) => `INFO handled order ${s}`);

  it('is undecided, and its new lines are shown', async () => {
    const { verdict, page } = await diagnoseFiles({ 'worker.log': orders(true) });
    expect(verdict).toMatch(/^Undecided: .* 399 of the records are in logs without levels .*worker\.log/);
    expect(page).toMatch(/99x.*no se pudo guardar/);
  });

  it('is undecided in spite of a banner with a level', async () => {
    const log = `${timeAt(0)} INFO worker 2.1\n${orders(true)}`;
    expect(await verdictOf({ 'worker.log': log })).toMatch(/^Undecided/);
  });

  it.each([
    [30, ALL_CLEAR],
    [40, /^Undecided/],
  ])('counts from a tenth of all records on: %i beside 300', async (records, verdict) => {
    const worker = logOf(300, (s) => s % 7 === 0 && s < 7 * records && `pedido ${s} recibido`);
    expect(await verdictOf({ 'api.log': api, 'worker.log': worker })).toMatch(verdict);
  });

  it('gets an all-clear for the results of its requests', async () => {
    const log = logOf(300, () => 'method=GET path=/items status=200 duration_ms=4');
    expect(await verdictOf({ 'web.log': log })).toMatch(ALL_CLEAR);
  });

  it('gets an all-clear only if a baseline has all its kinds', async () => {
    const compared = (log: string) =>
      verdictOf(
        { 'now/worker.log': log, 'usual/worker.log': orders(false) },
        { paths: ['now'], baseline_paths: ['usual'] },
      );
    expect(await compared(orders(false))).toMatch(ALL_CLEAR);
    expect(await compared(orders(true, 204))).toMatch(/^Undecided/);
  });
});

describe('a line that is worded as a failure', () => {
  const uploads = (level: string) => ({
    'agent.log': logOf(300, (s) => [
      `${level}received file ${s}`,
      s % 2 === 0 && `upload failed for file ${s}`,
    ]),
  });

  it.each(['', 'INFO '])('counts as an error without a level, among lines with "%s"', async (level) => {
    expect(await verdictOf(uploads(level))).toMatch(/^No change .* 150 errors occur throughout/);
    expect(await verdictOf(uploads(level), { symptom: 'uploads fail' })).toMatch(
      /^agent logged 150 lines like "upload failed/,
    );
  });

  it('counts below a record, without a time of its own', async () => {
    const log = logOf(300, (s) => `INFO received file ${s}${s % 2 ? '' : '\nupload failed: bad checksum'}`);
    expect(await verdictOf({ 'agent.log': log })).not.toMatch(ALL_CLEAR);
  });

  it('does not count for a count of zero', async () => {
    const log = logOf(300, (s) => [`INFO received file ${s}`, s % 9 === 0 && '12 uploaded, 0 failed']);
    expect(await verdictOf({ 'agent.log': log })).toMatch(ALL_CLEAR);
  });
});

describe('a failure below the error level', () => {
  const agent = (line: string) => logOf(200, (s) => `${s % 2 ? line : 'INFO upload done'} file=${s}`);

  it.each(['INFO upload failed', 'WARN upload failed', 'INFO could not store', 'INFO sync timed out'])(
    'counts "%s", and gives no all-clear',
    async (line) => {
      for (const args of [{}, { symptom: 'upload failed' }])
        expect(await verdictOf({ 'agent.log': agent(line) }, args)).toContain(
          `Undecided: in 200 records, 100 lines below the error level report a failure, like "${line.slice(5)} file=1"`,
        );
    },
  );

  it('counts a single line of a short log', async () => {
    const log = logOf(3, (s) => `INFO ${['start', 'backup failed: permission denied', 'exit'][s]}`);
    expect(await verdictOf({ 'cron.log': log })).toMatch(/^Undecided: in 3 records, 1 line .*"backup failed/);
  });

  it('is minor if it is rare', async () => {
    const log = logOf(200, (s) => (s % 50 === 7 ? 'INFO read from socket failed' : `INFO served ${s}`));
    expect(await verdictOf({ 'pool.log': log })).toMatch(ALL_CLEAR);
  });

  it('counts milder words only if they fit the symptom, and quotes those first', async () => {
    const files = { 'agent.log': agent('INFO client disconnected') };
    expect(await verdictOf(files)).toMatch(ALL_CLEAR);
    const other = { 'mail.log': logOf(200, (s) => `INFO delivery ${s % 9 ? 'failed' : 'done'}`) };
    expect(await verdictOf({ ...files, ...other }, { symptom: 'clients get disconnected' })).toMatch(
      /277 lines .* 100 like "client disconnected/,
    );
  });

  it.each(['INFO 12 sent, 0 failed', 'INFO user asked: "why has my upload failed"'])(
    'does not count %s',
    async (line) => expect(await verdictOf({ 'agent.log': agent(line) })).toMatch(ALL_CLEAR),
  );

  it('does not count lines that the baseline has', async () => {
    const log = agent('INFO upload failed');
    const args = { paths: ['now'], baseline_paths: ['usual'] };
    expect(await verdictOf({ 'now/agent.log': log, 'usual/agent.log': log }, args)).toMatch(ALL_CLEAR);
  });
});

it('counts the steady errors of a partial result', async () => {
  const log = logOf(900, (s) => (s % 20 ? `INFO served ${s}` : 'ERROR cache is cold'));
  const limited = { tableLimits: { ...TABLE_LIMITS, rows: 500 } };
  const { verdict } = await diagnoseFiles({ 'api.log': log, 'db.log': log }, {}, limited);
  expect(verdict).toMatch(/^Partial result: .* that could be read, \d+ errors occur throughout/);
});

describe('a user who begins to fail', () => {
  const NAMES = ['ann', 'bob', 'cy', 'dee', 'eve'];
  const payments = (seconds: number, users: readonly string[], failing: (s: number) => number) =>
    logOf(seconds, (s) =>
      s % 10 ? `INFO payment ok user=${users[s % 5]}` : `ERROR payment declined user=${users[failing(s)]}`,
    );
  const others = (s: number) => (s / 10) % 4;
  const compared = (now: string, usual: string) =>
    verdictOf({ 'now/pay.log': now, 'usual/pay.log': usual }, { paths: ['now'], baseline_paths: ['usual'] });

  it.each([[NAMES], [NAMES.map((_, i) => `100${i}`)]])(
    'is named among %s at the same rate',
    async (users) => {
      const log = payments(1_200, users, (s) => (s < 600 ? others(s) : 4));
      expect(await verdictOf({ 'pay.log': log })).toMatch(
        new RegExp(`^One value has begun to fail: "${users[4]}" is in 60 lines .* 0 of the 60 before`),
      );
      const usual = payments(600, users, others);
      const now = payments(600, users, () => 4);
      expect(await compared(now, usual)).toMatch(new RegExp(`^(?!No ).*declined user=${users[4]}`));
      expect(await compared(usual, usual)).toMatch(ALL_CLEAR);
    },
  );

  it('is named for 15 errors among those of ever different users', async () => {
    const log = logOf(1_200, (s) => [
      s % 20 ? 'INFO tick' : `ERROR payment declined user=${2_000 + s}`,
      s > 600 && s % 40 === 5 && 'ERROR payment declined user=1005',
    ]);
    expect(await verdictOf({ 'pay.log': log })).toMatch(/^One value .*"1005" is in 15 lines/);
  });

  it('is not a process id or a pod that differs from the baseline', async () => {
    const log = (id: number) =>
      logOf(900, (s) => (s % 10 ? 'INFO tick' : `ERROR no cache in process ${id} on pod-${id + (s % 3)}`));
    expect(await compared(log(700), log(300))).toMatch(ALL_CLEAR);
  });
});

describe('an error that keeps its rate', () => {
  const letters = (n: number) => [...String(n + 1_000)].map((digit) => 'bcdfghklmn'[Number(digit)]).join('a');
  /** One error a second for any of `users`, and another for the value that `further` gives. */
  const gateway = (
    users: number,
    lineOf: (user: number) => string,
    further: (s: number) => number | false,
  ) => {
    const { uniform } = seeded(1);
    return {
      'gateway.log': logOf(2_000, (s) => {
        const user = further(s);
        return ['INFO tick', lineOf(Math.floor(uniform() * users)), user !== false && lineOf(user)];
      }),
    };
  };
  const late = (user: number) => (s: number) => s >= 1_500 && s % 5 === 0 && user;
  const byId = (user: number) => `ERROR no session for u-${user}`;

  it.each([
    [letters(700), 600, (user: number) => `ERROR no session for ${letters(user)} on the gateway`],
    [letters(700), 40, (user: number) => `ERROR no session for ${letters(user)} on the gateway`],
    ['u-700', 600, byId],
    ['700', 600, (user: number) => `ERROR no session for account ${user}`],
    ['db-700', 2, (user: number) => `ERROR no session on db-${user}`],
    [letters(700), 600, (user: number) => `{"level":"error","msg":"no session","user":"${letters(user)}"}`],
  ])('names %s, which begins to fail among %i others', async (value, users, lineOf) => {
    expect(await verdictOf(gateway(users, lineOf, late(700)))).toMatch(
      new RegExp(
        `^One value has begun to fail: "${value}" is in 100 lines .* from 08:25:00 .* 0 of the 1,501`,
      ),
    );
    expect(await verdictOf(gateway(users, lineOf, () => false))).toMatch(/^No change/);
  });

  it('names a value that failed now and then before', async () => {
    expect(await verdictOf(gateway(200, byId, late(7)))).toMatch(/^One value .*"u-7" .* in [1-9]\d? of the/);
  });

  it('is no change if one user fails all the time', async () => {
    expect(await verdictOf(gateway(600, byId, (s) => s % 5 === 0 && 700))).toMatch(/^No change/);
  });

  it('is no change if each user in turn fails for a while', async () => {
    expect(await verdictOf(gateway(600, byId, (s) => 700 + Math.floor(s / 50)))).toMatch(/^No change/);
  });

  it('is no change if a value only takes the place of another', async () => {
    const log = logOf(2_000, (s) => ['INFO tick', `ERROR no session in shard-${s < 1_500 ? 1 : 2}`]);
    expect(await verdictOf({ 'gateway.log': log })).toMatch(/^No change/);
  });
});

it('gives no all-clear for metrics with a spike in their first points', async () => {
  const verdictAt = (at: number) => {
    const rows = Array.from(
      { length: 96 },
      (_, i) => `${timeAt(12 * i)},${[at, at + 1].includes(i) ? 1300 : 2}\n`,
    );
    return verdictOf({ 'stats.csv': `time,agent:cpu_percent\n${rows.join('')}` });
  };
  for (const at of [0, 2, 50]) expect(await verdictAt(at)).toMatch(/agent.*1,?300/);
});
