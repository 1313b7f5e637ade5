import { describe, expect, it } from 'vitest';
import { callTool } from '#app/tools/call-tool';
import { findDifferencesTool } from '#app/tools/find-differences';
import { seededRandom } from '#common/random';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { diagnoseFiles, logOf, timeAt } from '../diagnosis/diagnose-files.ts';

async function call(files, args) {
  return callTool(findDifferencesTool, args, { baseFolder: temporaryFolder(files) } as never);
}

async function compare(files, args: object = { paths: ['failed'], baseline_paths: ['passed'] }) {
  const outcome = await call(files, args);
  if (!outcome.ok) throw outcome.unexpected ?? new Error(outcome.message);
  return outcome.answer.data;
}

/** Runs with some noise. `filesOf` gives each file's lines as pairs of a second and a text. */
function runs(failed: number, passed: number, filesOf, seed = 7) {
  const random = seededRandom(seed);
  const files = {};
  for (let run = 0; run < failed + passed; run++) {
    const isBad = run < failed;
    for (const [name, lines] of Object.entries<[number, string][]>(filesOf(isBad, random, run))) {
      const noise = Array.from({ length: 2 + Math.floor(random() * 6) }, () => [
        random() * 10,
        random() < 0.2 ? 'WARN export failed, retrying' : `DEBUG heap used ${(4 + random()).toFixed(1)} MB`,
      ]);
      files[`${isBad ? 'failed' : 'passed'}/run-${run}/${name}`] = [...lines, ...noise]
        .sort((a, b) => Number(a[0]) - Number(b[0]))
        .map(([second, text]) => `${timeAt(100 * run + Number(second))} ${text}\n`)
        .join('');
    }
  }
  return files;
}

const first = async (...args: Parameters<typeof runs>) => (await compare(runs(...args))).differences?.[0];
const IDS = [11, 12, 13, 14, 15, 16];

describe('failing runs against passing ones', () => {
  it('differ in a line', async () => {
    const answer = await compare(
      runs(4, 20, (isBad) => ({ 'api.log': isBad ? [[3, 'INFO cache evicted']] : [] })),
    );
    expect(answer).toMatchObject({ unit: 'folder', groups: { bad: 4, good: 20 } });
    expect(answer.differences).toEqual([
      {
        what: 'api logs a line like this',
        bad: '4 of 4',
        good: '0 of 20',
        text: 'cache evicted',
        file: expect.stringMatching(/^failed\/run-\d\/api\.log$/),
        line: expect.any(Number),
      },
    ]);
  });

  it('differ in a value, with 3 failures in 40 runs', async () => {
    const row = await first(3, 37, (isBad) => ({
      'db.log': [[3, `INFO update done rows=${isBad ? 0 : 1}`]],
    }));
    expect(row).toMatchObject({
      what: 'db logs a line like this with rows=0',
      bad: '3 of 3',
      good: '0 of 37',
    });
  });

  it('differ in the size of a number', async () => {
    const row = await first(8, 22, (isBad, random) => ({
      'api.log': IDS.map((id) => [
        id - 10,
        `INFO rendered in ${isBad && id === 13 ? 70 : Math.floor(20 + 30 * random())} ms`,
      ]),
    }));
    expect(row?.what).toBe('the highest "rendered in" in the lines like this from api is 70 ms or more');
    expect(row?.good).toMatch(/^0 of 22 \(median \d+ ms\)$/);
  });

  it('differ in an id that is logged twice', async () => {
    const row = await first(5, 20, (isBad, _, run) => ({
      'api.log': IDS.map((id) => [
        id - 10,
        `INFO charged order=${100 * run + (isBad && id === 15 ? 14 : id)}`,
      ]),
    }));
    expect(row?.what).toBe('api logs two lines like this with the same "order"');
  });

  it('differ in the order of two lines in two files', async () => {
    const row = await first(6, 20, (isBad) => ({
      'api.log': [[isBad ? 4 : 6, 'INFO snapshot taken']],
      'db.log': [[5, 'INFO settings committed']],
    }));
    expect(row?.what).toBe('api logs the first line before db logs the second line, by their timestamps');
    expect(row?.text).toMatch(/^snapshot taken \| settings committed \(failed\/run-\d\/db\.log:\d+\)$/);
  });

  it('differ in that order for one id of many', async () => {
    const row = await first(6, 20, (isBad, _, run) => ({
      'api.log': IDS.map((id) => [id - 10, `INFO committed order=${id}`]),
      'worker.log': IDS.map((id) => [
        id - 10 + (isBad && id === 12 + (run % 3) ? -0.1 : 0.1),
        `INFO picked up order=${id}`,
      ]),
    }));
    expect(row?.what).toBe(
      'worker logs the first line before api logs the second line, for the same "order", by their timestamps',
    );
    expect(row?.text).toMatch(/^picked up order=(\d+) \| committed order=\1 /);
  });

  it('have one row for the report of a test, after the cause', async () => {
    const files = runs(4, 20, (isBad) => ({ 'api.log': [[3, `INFO mode=${isBad ? 'lax' : 'strict'}`]] }));
    for (const name of Object.keys(files))
      files[name.replace('api', 'test')] = name.startsWith('failed')
        ? 'collecting\nFAILURES\ndef test_order():\nE AssertionError: wrong total\nshort summary\n'
        : 'collecting\n';
    const { differences = [] } = await compare(files);
    expect(differences[0]?.text).toBe('mode=lax');
    expect(differences.filter(({ file }) => file.endsWith('test.log')).map(({ text }) => text)).toEqual([
      'E AssertionError: wrong total',
    ]);
  });

  it('seldom differ if they are dealt at random, and say what would have been found', async () => {
    const answers = [];
    for (let seed = 1; seed <= 20; seed++)
      answers.push(
        await compare(
          runs(
            6,
            20,
            (_, random) => ({ 'a.log': [[9 * random(), 'INFO one']], 'b.log': [[5, 'INFO two']] }),
            seed,
          ),
        ),
      );
    const quiet = answers.filter(({ differences }) => differences === undefined);
    expect(quiet.length).toBeGreaterThanOrEqual(18);
    expect(quiet[0]?.verdict).toMatch(
      /^Nothing separates 6 bad runs and 20 good ones\. .* in [3-6] of the 6 bad runs/,
    );
  });

  it('are compared directly if one group has two', async () => {
    const { verdict } = await compare(
      runs(2, 9, (isBad) => ({ 'api.log': isBad ? [[3, 'INFO cache evicted']] : [] })),
    );
    expect(verdict).toMatch(/cache evicted.*too few runs for a test/);
  });

  it('may be one file each, and equal', async () => {
    const files = Object.fromEntries(
      Array.from({ length: 24 }, (_, i) => [
        `${i < 4 ? 'failed' : 'passed'}/ci-${i}.log`,
        `${timeAt(0)} INFO rows=${Number(i >= 4)}\n`,
      ]),
    );
    expect(await compare(files)).toMatchObject({
      unit: 'file',
      differences: [{ bad: '4 of 4', good: '0 of 20' }],
    });
  });

  it('differ in a metric', async () => {
    const files = runs(5, 15, () => ({ 'api.log': [] }));
    for (const [i, name] of Object.keys(files).entries())
      files[name.replace('api.log', 'metrics.csv')] =
        `time,queue_depth\n${IDS.map((id) => `${timeAt(id)},${(i < 5 ? 90 : 3) + (id % 3)}\n`).join('')}`;
    expect((await compare(files)).differences?.[0]).toMatchObject({
      what: expect.stringContaining('queue_depth'),
      bad: '5 of 5 (median 91)',
    });
  });

  it('show no secret', async () => {
    const answer = await compare(
      runs(4, 20, (isBad) => ({
        'api.log': [[3, `INFO login password=${isBad ? 'hunter2x9' : 'tr0ub4dor'}`]],
      })),
    );
    expect(JSON.stringify(answer)).not.toMatch(/hunter2|tr0ub4/);
  });
});

describe('two periods', () => {
  const period = (tookMs, more = (_: number): string | false => false, poolSize = 10) =>
    logOf(600, (second) => [
      second === 0 && `INFO starting pool_size=${poolSize} mode=fast port=${4000 + tookMs}`,
      `INFO batch stored took=${tookMs + (second % 7)}ms`,
      more(second),
    ]);
  const against = (now, then) =>
    compare({ 'now.log': now, 'then.log': then }, { paths: ['now.log'], baseline_paths: ['then.log'] });

  it('differ in a size, a line and a setting, with the figures of the whole periods', async () => {
    const { unit, differences } = await against(
      period(200, (second) => second % 10 === 0 && 'WARN pool is full', 2),
      period(20),
    );
    expect(unit).toBe('time');
    expect(differences).toMatchObject([
      { text: 'pool is full', bad: '60 times in 9 min 59 s', good: '0 times in 9 min 59 s' },
      { what: 'the median "took" in the lines like this', bad: '203 ms', good: '23 ms' },
      { what: 'untested: "pool_size" in the lines like this', bad: '2', good: '10' },
    ]);
  });

  it('do not differ in a small drift or a port', async () => {
    const { verdict, differences } = await against(period(26), period(20));
    expect(differences).toBeUndefined();
    expect(verdict).toMatch(/^Nothing separates the two periods/);
  });
});

describe('the requests that "where" selects', () => {
  const TENANTS = ['acme', 'globex', 'initech'];
  const lines = (slowTenant) =>
    Array.from({ length: 900 }, (_, i) => {
      const [url, tenant] = [i % 2 ? '/orders' : '/health', TENANTS[i % 3]];
      const responseTime = url === '/orders' && tenant === slowTenant ? 1500 + i : 20 + (i % 11);
      const record = {
        time: timeAt(i),
        level: 'info',
        msg: 'request completed',
        req: { method: 'GET', url },
        tenant,
      };
      return `${JSON.stringify({ ...record, res: { statusCode: 200 }, responseTime })}\n`;
    }).join('');
  const slow = { paths: ['.'], where: ['duration_ms>1000'] };

  it('have a route, and within it a value', async () => {
    const { groups, differences } = await compare({ 'api.log': lines('globex') }, slow);
    expect(groups).toEqual({ bad: 150, good: 750 });
    expect(differences).toMatchObject([
      { what: 'the request is GET /orders', bad: '150 of 150', good: '300 of 750' },
      {
        what: 'api logs a request GET /orders with tenant=globex',
        bad: '150 of 150',
        good: '0 of 300',
        text: expect.stringContaining('globex'),
      },
    ]);
  });

  it('have the other lines with their id', async () => {
    const log = logOf(300, (second) => [
      second % 10 === 0 && `INFO session not found request_id=a${second}f`,
      `INFO POST /orders status=${second % 10 === 0 ? 401 : 201} duration_ms=12 request_id=a${second}f`,
    ]);
    const { differences } = await compare({ 'api.log': log }, { paths: ['.'], where: ['status=401'] });
    expect(differences).toMatchObject([
      { text: expect.stringMatching(/^session not found/), bad: '30 of 30', good: '0 of 270' },
    ]);
  });

  it('may be traces, in which one span takes the time', async () => {
    const traces = Array.from({ length: 120 }, (_, i) => {
      const [traceId, timestamp, waitUs] = [
        `${i + 1}a`.padStart(16, 'b'),
        1.79e15 + 1e7 * i,
        i % 6 ? 2_000 + i : 2e6 + i,
      ];
      const span = (id, name, duration, parentId) => ({
        traceId,
        id,
        parentId,
        name,
        timestamp,
        duration,
        localEndpoint: { serviceName: 'api' },
      });
      return [
        span('a1', 'get /orders', waitUs + 3_000 + (i % 7) * 100, undefined),
        span('a2', 'query', waitUs, 'a1'),
      ];
    });
    const { groups, differences } = await compare({ 'spans.json': JSON.stringify(traces.flat()) }, slow);
    expect(groups).toEqual({ bad: 20, good: 100 });
    expect(differences?.map(({ what }) => what)).toEqual([
      expect.stringMatching(/"own time" in the spans query from api/),
    ]);
  });

  it.each([
    [{ where: ['duration_ms>1000'] }, /selects none of 900 requests/],
    [{ where: ['status=200'] }, /selects all 900 requests/],
    [{ where: ['tennant=acme'] }, /no request has.*did you mean 'tenant'/],
    [{ baseline_paths: ['api.log'] }, /In both "paths" and "baseline_paths"/],
    [{ baseline_paths: ['none.log'] }, /"baseline_paths": No such file/],
    [{}, /Give either/],
    [{ where: ['status=200'], unit: 'time' }, /goes with "where"/],
  ])('are refused with %j', async (args, message) => {
    expect(await call({ 'api.log': lines('nobody') }, { paths: ['.'], ...args })).toMatchObject({
      ok: false,
      message: expect.stringMatching(message),
    });
  });
});

describe('the page', () => {
  const replica = (settings) =>
    logOf(300, (second) => (second === 0 ? `INFO starting ${settings}` : `INFO tick ${second}`));

  it('shows a setting in which one replica differs, but not its port or id', async () => {
    const files = (database) => ({
      'api-1.log': replica('port=4001 id=a1 sessions=redis://cache:6379/0'),
      'api-2.log': replica(`port=4002 id=b2 sessions=redis://cache:6379/${database}`),
      'api-3.log': replica('port=4003 id=c3 sessions=redis://cache:6379/0'),
    });
    expect((await diagnoseFiles(files(3))).page).toContain(
      'Differences\napi-2 logged sessions=redis://cache:6379/3, but api-1, api-3 sessions=redis://cache:6379/0  api-2.log:1\n',
    );
    expect((await diagnoseFiles(files(0))).page).not.toContain('Differences');
  });

  it('shows what the failed requests share', async () => {
    const log = logOf(600, (second) => {
      const isBad = second > 200 && second % 3 === 0;
      return [
        isBad && `INFO using the fallback store request_id=a${second}f`,
        `INFO POST /orders status=${isBad ? 500 : 201} duration_ms=12 request_id=a${second}f`,
      ];
    });
    expect((await diagnoseFiles({ 'api.log': log })).page).toMatch(
      /^Differences\nfailed requests 133 of 133, others 0 of \d+: .*fallback store/m,
    );
  });

  it('shows a line that the baseline had', async () => {
    const log = (hasLease) =>
      logOf(600, (second) => [`INFO tick ${second}`, hasLease && second % 5 === 0 && 'INFO lease renewed']);
    const { page } = await diagnoseFiles(
      { 'now/api.log': log(false), 'then/api.log': log(true) },
      { paths: ['now'], baseline_paths: ['then'] },
    );
    expect(page).toMatch(
      /^here 0 times in .*, in the baseline 120 times in .*lease renewed {2}\.\.\/then\/api\.log:\d+$/m,
    );
  });
});

describe('plain output without times', () => {
  it('keeps a cause apart from the report that follows a common line', async () => {
    const files = Object.fromEntries(
      Array.from({ length: 16 }, (_, i) =>
        i < 5
          ? [`failed/run-${i}/test.log`, 'cache is cold\nlease granted\nAssertionError: totals differ\n']
          : [`passed/run-${i}/test.log`, 'lease granted\n'],
      ),
    );
    expect((await compare(files)).differences?.map(({ text }) => text)).toEqual([
      'cache is cold',
      'AssertionError: totals differ',
    ]);
  });
});

describe('a few requests', () => {
  const request = (second, fields) =>
    `${JSON.stringify({ time: timeAt(second), level: 'info', msg: 'request', method: 'POST', path: '/orders', status: 200, duration_ms: 20 + (second % 9), ...fields })}\n`;
  const log = (fieldsAt) =>
    Array.from({ length: 900 }, (_, second) => request(second, fieldsAt(second))).join('');

  it.each([{ status: 500 }, { duration_ms: 2500 }])(
    'with %j and one tenant are no all-clear',
    async (bad) => {
      const { verdict } = await diagnoseFiles({
        'api.log': log((i) => (i % 30 ? { tenant: 'globex' } : { tenant: 'acme', ...bad })),
      });
      expect(verdict).toContain('tenant=acme');
    },
  );

  it.each([
    ['its replica serves none', { 'api-2.log': `${timeAt(0)} INFO ready\n` }, 'not exercised'],
    [
      'it only redirects',
      { 'api-1.log': log(() => ({ status: 302 })), 'api-2.log': log(() => ({ status: 302 })) },
      'not exercised',
    ],
    ['its replica serves them', { 'api-2.log': log(() => ({ status: 201 })) }, 'not seen again'],
  ])('that failed are judged after a fix where %s', async (_, after, outcome) => {
    const { verification, verdict } = await diagnoseFiles(
      {
        'old/api-1.log': log(() => ({})),
        'old/api-2.log': log((i) => ({ status: i > 300 && i % 2 ? 500 : 200 })),
        'new/api-1.log': log(() => ({})),
        ...Object.fromEntries(Object.entries(after).map(([name, text]) => [`new/${name}`, text])),
      },
      { paths: ['new'], before_paths: ['old'] },
    );
    expect(verification?.outcome, verdict).toBe(outcome);
  });
});
