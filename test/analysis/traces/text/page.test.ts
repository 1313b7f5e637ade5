import { describe, expect, it } from 'vitest';
import { jsonBytes } from '#common/safety/safe-output';
import { diagnoseFiles } from '../../diagnosis/diagnose-files.ts';
import { callTrace } from '../fixtures.ts';

const START_US = 1_700_000_000_000_000;

interface More {
  trace?: string;
  kind?: string;
  tags?: Record<string, string>;
}

/** A Zipkin span. `name` begins with the service, and times are in ms. */
function span(id: number, parent: number, name: string, atMs: number, ms: number, more: More = {}) {
  const [serviceName, ...operation] = name.split(' ');
  return {
    traceId: more.trace ?? 'f1',
    id: `${id}`,
    ...(parent > 0 && { parentId: `${parent}` }),
    name: operation.join(' '),
    kind: more.kind,
    timestamp: START_US + Math.round(atMs * 1000),
    duration: Math.round(ms * 1000),
    localEndpoint: { serviceName },
    tags: more.tags,
  };
}

const failing = (error: string, tags = {}): More => ({ tags: { error, ...tags } });
const times = <Item>(length: number, make: (i: number) => Item): Item[] =>
  Array.from({ length }, (_, i) => make(i));

/** The page with its runs of spaces collapsed, so that only the rows that test the layout depend on it. */
async function pageOf(spans: unknown[], args: object = {}, files: object = {}) {
  const { data, text } = await callTrace({ 'a.json': spans, ...files }, { format: 'text', ...args });
  expect(text).toBe(data.page);
  return { verdict: data.verdict, text, page: text.replace(/ +/g, ' '), bytes: jsonBytes(data) };
}

const ORDER = [
  span(1, 0, 'gateway POST /orders', 0, 1204, failing('', { 'http.status_code': '503' })),
  span(2, 1, 'orders create', 6, 1195, failing('card gateway timed out')),
  ...times(60, (i) => span(10 + i, 2, 'orders SELECT items', 11 + 4 * i, 4)),
  span(3, 2, 'payment POST /charge', 255, 941, failing('card gateway timed out')),
  span(4, 2, 'mail enqueue', 256, 12),
];

describe('the page of one trace', () => {
  it.each([{}, { trace_id: 'f1' }])('has the verdict and the folded tree: %j', async (args) => {
    const { verdict, text } = await pageOf(ORDER, args);
    expect(verdict).toBe(
      'gateway POST /orders took 1,204 ms and failed with 503. The error began in payment POST /charge: "card gateway timed out". 78% of the critical path is in payment POST /charge.',
    );
    expect(text.split('\n').slice(2, 7)).toEqual([
      '*      0  1,204      9  gateway POST /orders  error 503',
      '*      6  1,195     14    orders create  error',
      '*     11    240    240      60x orders SELECT items (4 ms each, one after another)',
      '*    255    941    941      payment POST /charge  error: card gateway timed out',
      '     256     12     12      mail enqueue',
    ]);
    expect(text).not.toContain('Left out');
  });

  it('shows 23 different spans in 2.5 KB', async () => {
    const spans = times(23, (i) =>
      span(i + 1, Math.ceil(i / 3), `service-${i % 5} handle step ${i}`, i, 100 - 3 * i),
    );
    const { page, bytes } = await pageOf(spans);
    for (const i of spans.keys()) expect(page).toContain(`handle step ${i}\n`);
    expect(bytes).toBeLessThan(2500);
  });

  const root = span(1, 0, 'api GET /feed', 0, 1000);

  it.each([
    ['one after another', (i: number) => Math.floor(1 + i * 0.45), 0.4],
    ['in parallel', (i: number) => 1 + i * 0.01, 40],
  ])('says that repeats ran %s', async (order, startOf, ms) => {
    const { page } = await pageOf([root, ...times(200, (i) => span(i + 2, 1, 'api get', startOf(i), ms))]);
    expect(page).toContain(`200x api get (${ms} ms each, ${order})`);
  });

  it('gives no order that the precision of the times hides', async () => {
    const { page } = await pageOf([root, ...times(10, (i) => span(i + 2, 1, 'api get', 3, 0.05))]);
    expect(page).toContain('10x api get (0.05 ms each)');
  });

  it('keeps a slow repeat and a failed one apart, and folds what lies below the others', async () => {
    const calls = times(12, (i) => [
      span(100 + i, 1, 'api load', 10 * i, i === 11 ? 800 : 5, i === 4 ? failing('refused') : {}),
      span(200 + i, 100 + i, 'db read', 10 * i + 1, 2),
    ]);
    const { page } = await pageOf([root, ...calls.flat()]);
    expect(page).toContain('10x api load (5 ms each, one after another)\n* 1 20 20 10x db read (2 ms each)');
    expect(page).toContain('* 40 5 3 api load error: refused');
    expect(page).toContain('* 110 800 798 api load\n');
  });

  it.each([{}, { trace_id: 'f1' }])('tells statements of one span name apart: %j', async (args) => {
    const query = (i: number) => ({
      tags: { 'db.statement': i === 0 ? 'SELECT id FROM orders' : `SELECT sku FROM items WHERE id = ${i}` },
    });
    const { page } = await pageOf(
      [root, ...times(6, (i) => span(i + 2, 1, 'api SELECT', 5 * i, 3, query(i)))],
      args,
    );
    expect(page).toContain(' api SELECT id FROM orders\n');
    expect(page).toContain(' 5x api SELECT sku FROM items WHERE id = ');
  });

  it.each([
    ['no error', [root, span(2, 1, 'db read', 1, 5)], 'took 1,000 ms. No span is marked as failed.'],
    [
      'an error that the root survived',
      [root, span(2, 1, 'db read', 1, 5, failing('locked'))],
      'took 1,000 ms. 1 of 2 spans failed. The error began in db read: "locked".',
    ],
    [
      'a call that failed after the root had given up',
      [{ ...root, ...failing('deadline') }, span(2, 1, 'db read', 1, 5000, failing('canceled'))],
      'Its error: "deadline". Also failed: db read.',
    ],
    [
      'a server that ended its span after its answer',
      [
        { ...root, ...failing('', { 'http.status_code': '500' }) },
        span(2, 1, 'db read', 1, 1020, failing('locked', { 'http.status_code': '500' })),
      ],
      'The error began in db read: "locked".',
    ],
    [
      'a span that may be a child',
      [root, span(2, 0, 'db read', 1, 990)],
      'failed. 2 spans have no parent in the trace.',
    ],
    [
      'two errors',
      [
        { ...root, ...failing('down') },
        span(2, 1, 'cache get', 1, 5, failing('miss')),
        span(3, 1, 'db read', 10, 985, failing('locked')),
      ],
      'The error began in db read: "locked". Also failed: cache get.',
    ],
    [
      'a missing root',
      [span(2, 1, 'db read', 1, 5), span(3, 1, 'db write', 7, 5)],
      'The root span is missing',
    ],
    ['a root that never ended', [{ ...root, duration: undefined }], 'api GET /feed has no duration.'],
  ])('has a verdict for %s', async (_, spans, words) => {
    expect((await pageOf(spans)).verdict).toContain(words);
  });

  const order = (error: string, ms = 500) =>
    span(1, 0, 'gw POST /orders', 0, ms, { ...failing(error), kind: 'SERVER' });
  const miss = (atMs: number, ms = 3, error = 'cache miss') =>
    span(2, 1, 'cache GET', atMs, ms, failing(error));
  const select = (atMs: number, ms: number) => span(3, 1, 'db SELECT', atMs, ms);

  it.each([
    ['a long call', [order('out of stock'), miss(1), select(10, 400)]],
    ['a short call', [order('out of stock', 9), miss(1), select(5, 3)]],
    ['a call after a slow failure', [order('out of stock'), miss(1, 440), select(450, 40)]],
    ['a call in parallel', [order('out of stock'), miss(1), select(2, 490)]],
    ['work of its own', [order('out of stock'), miss(1)]],
  ])('gives the error of a root that went on with %s', async (_, spans) => {
    expect((await pageOf(spans)).verdict).toContain('Its error: "out of stock". Also failed: cache GET.');
    const { verdict, suspects = [], page } = await diagnoseFiles({ 'a.json': JSON.stringify(spans) });
    expect(verdict).toMatch(/^POST \/orders on gw failed .*"out of stock"/);
    expect(suspects[0]?.component).toBe('gw');
    expect(page).toContain('cache miss');
    expect(page).not.toMatch(/affects gw|passed up|significant|traced requests/);
  });

  it.each([
    ['repeats its message', [order('lookup: cache miss'), miss(1), select(10, 400)]],
    ['ends with it', [order('out of stock'), select(1, 400), miss(490)]],
    ['has only a status, and cleans up', [order('Internal Server Error', 9), miss(1), select(5, 3)]],
    ['ends with it by its own clock', [order('out of stock'), miss(-2000, 490)]],
    ['is the call that it answers', [{ ...order('out of stock'), kind: 'CLIENT' }, miss(1)]],
  ])('says that an error began in a child if the root %s', async (_, spans) => {
    expect((await pageOf(spans)).verdict).toContain('The error began in cache GET: "cache miss".');
  });

  it('blames no early child for a root without a message, or for a span in between', async () => {
    const silent = await pageOf([order(''), miss(1), select(10, 400)]);
    expect(silent.verdict).toContain('and failed. Also failed: cache GET.');
    const top = span(9, 0, 'edge POST', 0, 501, failing(''));
    const nested = await pageOf([top, { ...order('out of stock'), parentId: '9' }, miss(1)]);
    expect(nested.verdict).toContain('began in gw POST /orders: "out of stock". Also failed: cache GET.');
  });

  it('says what a share is of if the trace outlasts its root', async () => {
    const { verdict } = await pageOf([
      span(1, 0, 'gw POST /orders', 0, 50),
      span(2, 1, 'gw publish', 10, 3, { kind: 'PRODUCER' }),
      span(3, 2, 'worker process', 900, 4000, { kind: 'CONSUMER' }),
    ]);
    expect(verdict).toMatch(/lasts 4,900 ms\. .* 94% of the top span's 50 ms is self time of gw/);
  });

  it('leaves out the attributes that the row or any span has, unless a size is given', async () => {
    const tags = {
      'http.method': 'GET',
      'http.route': '/feed',
      'url.scheme': 'http',
      'network.peer.address': '10.0.0.7',
      'url.full': 'http://api/feed?page=2',
      list: 'feed',
    };
    const { page } = await pageOf([{ ...root, tags }]);
    expect(page).toContain(': network.peer.address=10.0.0.7, url.full=http://api/feed?page=2, list=feed\n');
    expect(page).toContain('Left out: 1 attribute or event.');
    const larger = await pageOf([{ ...root, tags }], { max_bytes: 16_000 });
    expect(larger.page).toContain('http.method=GET, http.route=/feed, url.scheme=http');
  });

  it('shows the log lines of the trace, and masks the secrets of attributes', async () => {
    const line = {
      time: '2023-11-14T22:13:20.5Z',
      level: 'error',
      service: 'api',
      msg: 'no feed',
      trace_id: 'f1',
    };
    const { page } = await pageOf(
      [{ ...root, tags: { password: 'hunter2abc', tenant: 'acme' } }],
      {},
      { 'api.log': `${JSON.stringify(line)}\n` },
    );
    expect(page).toMatch(/^22:13:20\.500 error api: no feed api\.log:1$/m);
    expect(page).toContain('password=[REDACTED], tenant=acme');
  });

  it.each([
    ['wide', (_: number) => 1],
    ['deep', (i: number) => i],
  ])('counts every span of a %s trace that it leaves out, and keeps the error', async (_, parentOf) => {
    const spans = times(3000, (i) =>
      span(
        i + 1,
        i && parentOf(i),
        `s${i % 40} step ${i}`,
        i / 10,
        1000 - i / 5,
        i === 2500 ? failing('full') : {},
      ),
    );
    for (const max_bytes of [2000, undefined, 40_000]) {
      const { page, bytes } = await pageOf(spans, { max_bytes });
      expect(bytes).toBeLessThanOrEqual(max_bytes ?? 8000);
      const shown = page.match(/^[* ] ?\d.* step \d+/gm)?.length ?? 0;
      const gaps = [...page.matchAll(/… (\d+) span/g)].reduce((all, [, count]) => all + Number(count), 0);
      expect(shown + gaps).toBe(3000);
      expect(page).toMatch(new RegExp(`Left out: ${gaps} spans.*reconstruct_trace \\{`));
      expect(page).toContain('step 2500 error: full');
    }
  });

  it('states a proved skew, and gives the adjusted start beside the recorded one', async () => {
    const call = [
      span(1, 0, 'web get', 500, 100, { kind: 'CLIENT' }),
      span(2, 1, 'db read', 10, 80, { kind: 'SERVER' }),
    ];
    const { page } = await pageOf(call, { adjust_clock_skew: true });
    expect(page).toContain(' 0 80 80 db read (adjusted start 500)');
    expect(page).toMatch(/^Clocks\ndb is at least \d+ ms behind web \(1 call\)$/m);
    expect((await pageOf(ORDER)).page).not.toContain('Clocks');
  });

  it('draws a diagram that was asked for, but the tree only once', async () => {
    expect((await pageOf(ORDER, { visualize: 'sequence' })).text).toContain('```mermaid\nsequenceDiagram');
    expect((await pageOf(ORDER, { visualize: 'tree' })).text).toBe((await pageOf(ORDER)).text);
  });
});

/** Every tenth request fails in the database, and the eighth is slow. */
const REQUESTS = times(40, (i) => {
  const [ms, more] = [
    i === 7 ? 900 : 20,
    { trace: `a${i}`, ...(i % 10 === 9 && failing(`lock ${i} is held`)) },
  ];
  return [span(1, 0, 'web GET /cart', 1000 * i, ms + 2, more), span(2, 1, 'db read', 1000 * i + 1, ms, more)];
}).flat();

describe('the page of several traces', () => {
  const TABLE = ' 40 4 22 ms 22 ms 902 ms 2 ms web GET /cart\n 40 4 20 ms 20 ms 900 ms 20 ms db read\n';

  it('has the failed and the slowest traces, the errors and the operations', async () => {
    const { verdict, page } = await pageOf(REQUESTS);
    expect(verdict).toMatch(
      /^4 of 40 traces have failed spans\. .* db read: "lock 9 is held" \(4 spans\)\. The slowest trace, web GET \/cart, lasts 902 ms \(median 22 ms\)\./,
    );
    expect([...page.matchAll(/ (a\d+) 22:/g)].map(([, id]) => id)).toEqual(['a9', 'a19', 'a29', 'a39', 'a7']);
    expect(page).toContain(TABLE);
    expect(page).not.toContain('further traces');
  });

  it('counts only failed and slow traces as left out, and lists none if all are alike', async () => {
    expect((await pageOf(REQUESTS, { limit: 3 })).page).toContain('further traces (raise "limit"): 2.');
    const { page } = await pageOf(REQUESTS.slice(0, 10));
    expect(page).not.toContain('Failed and slow');
    expect(page).toContain('\nTrace a0\n');
  });

  it('lists the slowest trace although others are more anomalous', async () => {
    const job = span(1, 0, 'worker export', 0, 60_000, { trace: 'b1' });
    expect((await pageOf([...REQUESTS, job], { limit: 3 })).page).toContain(' 1 0 60,000 - b1 ');
  });

  it('compares the operations with those of a baseline', async () => {
    const files = { 'then.json': REQUESTS.slice(0, 10) };
    const { page } = await pageOf(REQUESTS, { paths: ['a.json'], baseline_paths: ['then.json'] }, files);
    expect(page).toContain('db read (baseline: median 20 ms, 0 of 5 failed)');
  });

  it.each([2000, 3000, 5000])('fits %d bytes', async (max_bytes) => {
    const many = times(300, (i) =>
      span(1, 0, `é${i} ${'é'.repeat(200)}`, i, 5, { trace: `c${i}`, ...failing('é'.repeat(400)) }),
    );
    const { page, bytes } = await pageOf(many, { max_bytes, analyze_flow: true });
    expect(bytes).toBeLessThanOrEqual(max_bytes);
    expect(page).toMatch(/Left out: .*\d+ operations/);
  });

  it('shares its table with analyze_logs', async () => {
    const { page = '' } = await diagnoseFiles({ 'a.json': JSON.stringify(REQUESTS) }, { format: 'text' });
    expect(page.replace(/ +/g, ' ')).toContain(TABLE);
  });

  it('has only the time in question in the table of analyze_logs', async () => {
    const since = new Date(START_US / 1000 + 30_000).toISOString();
    const { page = '' } = await diagnoseFiles(
      { 'a.json': JSON.stringify(REQUESTS) },
      { format: 'text', since },
    );
    expect(page.replace(/ +/g, ' ')).toContain(' 10 1 20 ms 20 ms 20 ms 20 ms db read');
  });
});

describe('the page of a log with vector clocks', () => {
  const ask = async (log: string) => (await callTrace({ 'a.log': log }, { format: 'text' })).text;

  it('gives the causal order', async () => {
    const page = await ask('a {"a":1}\nstart\nb {"a":1, "b":1}\ngot it\n');
    expect(page).toMatch(
      /^2 events with vector clocks of 2 hosts\. No clock that was read breaks the rules\./,
    );
    expect(page).toContain('2 events, 1 message, 0 concurrent pairs');
  });

  it.each([
    [[1, 2, 1, 2], true],
    [[1, 1, 2], false],
    [[2, 1, 3], false],
    [[1, 3, 2], false],
  ])('says whether the counters %j may be of several executions', async (counters, isSeveral) => {
    const page = await ask(counters.map((counter) => `a {"a":${counter}}\nstep\n`).join(''));
    expect(/^.*again at 1 on line 5, .* several executions.*"execution_delimiter"/.test(page)).toBe(
      isSeveral,
    );
    expect(page.includes('execution_delimiter')).toBe(isSeveral);
  });

  it('leads with a violation', async () => {
    const page = await ask('b {"b":1}\nsend\na {"a":1, "b":1}\ngot it\na {"a":2}\nforgot\n');
    expect(page).toMatch(/^.* break their rules, as in line 5: the clock of a went backward/);
  });
});

describe('the facts that both pages state', () => {
  const analyzed = async (spans: unknown[]): Promise<string> =>
    (await diagnoseFiles({ 'a.json': JSON.stringify(spans) })).page.replace(/ +/g, ' ');
  const request = (i: number, ms: number, more: More = {}) =>
    span(1, 0, 'web post', 1000 * i, ms, { ...more, trace: `a${i}` });

  it.each([
    [{ status: '504', outcome: 'SERVER_ERROR' }, 'failed with 504'],
    [{ outcome: 'SERVER_ERROR' }, 'and failed'],
    [{ status: '200', outcome: 'SUCCESS', exception: 'none' }, 'No span is marked as failed'],
    [{ status: '504', outcome: 'shipped' }, 'No span is marked as failed'],
  ])("follow Micrometer's tags: %j", async (tags, words) => {
    const spans = [request(0, 5, { tags })];
    expect((await pageOf(spans)).verdict).toContain(words);
    expect((await analyzed(spans)).startsWith('No failure')).toBe(words.startsWith('No'));
  });

  it.each([
    [[3, 13, 89, 127], 51],
    [[80, 600], 340],
    [[3, 13, 89], 13],
  ])('have the median of %j', async (durations, ms) => {
    const spans = durations.map((duration, i) => request(i, duration));
    for (const page of [(await pageOf(spans)).page, await analyzed(spans)])
      expect(page).toContain(`${durations.length} 0 ${ms} ms`);
  });

  it('have one self time for a span that overlaps its sibling', async () => {
    const spans = [
      span(1, 0, 'web get', 0, 100),
      span(2, 1, 'web outer', 5, 90),
      span(3, 1, 'web inner', 6, 88),
      span(4, 3, 'web query', 7, 80),
    ];
    expect((await pageOf(spans)).page).toContain('5 90 90 web outer');
    expect(await analyzed(spans)).toContain('90 ms 90 ms 90 ms 90 ms web outer');
  });

  it('count no agent as a service', async () => {
    const tags = { 'gen_ai.operation.name': 'invoke_agent', 'gen_ai.agent.name': 'planner' };
    const { page } = await pageOf([span(1, 0, 'web get', 0, 9), span(2, 1, 'web plan', 1, 5, { tags })]);
    expect(page).toContain('2 spans of 2 services or agents');
  });

  it.each([
    [6, 6],
    [12, 9],
  ])('list %i failed traces before slow ones', async (failed, listed) => {
    const { page } = await pageOf([
      ...times(failed, (i) => request(i, 1, failing('boom'))),
      ...times(30, (i) => request(20 + i, 1)),
      ...times(12, (i) => request(60 + i, 900 + i)),
    ]);
    expect(page.match(/^ 1 1 1 1 a/gm)).toHaveLength(listed);
    expect(page).toContain('Left out: further traces (raise "limit"): ');
  });
});
