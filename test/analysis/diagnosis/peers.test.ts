import { describe, expect, it } from 'vitest';
import { call, KIND, query, serve, span, spansOf } from '../requests/table/build-spans.ts';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const ofSpans = (count: number, rootOf: (i: number) => object) =>
  diagnoseFiles({ 'spans.json': spansOf(count, rootOf) });
const filesOf = (names: string[], text: (name: string) => string, ending = 'log') =>
  Object.fromEntries(names.map((name) => [`${name}.${ending}`, text(name)]));

describe('the spans of peers', () => {
  const store = (n: number, ms: number) => span(`store${n}`, 'put', KIND.server, { ms });

  it('state the node that is slow from its first span, with the range of the others', async () => {
    const { verdict, page, suspects, facts } = await ofSpans(160, (i) =>
      store(i % 8, i % 8 === 5 ? 4_000 : 500 + 50 * (i % 8)),
    );
    const row = 'median put: store5 4.2 s; 7 others 520 to 884 ms';
    expect(verdict).toBe(`store5 differs from its peers: ${row}.`);
    expect(page).toContain(`\nPeers\n${row}  spans.json:1\n`);
    expect(facts).toMatchObject([{ topic: 'peers', text: row }]);
    expect(suspects).toMatchObject([{ component: 'store5' }]);
  });

  it('state two slow nodes together', async () => {
    const { page } = await ofSpans(200, (i) => store(i % 10, i % 10 < 2 ? 3_000 : 100));
    expect(page).toMatch(/median put: store1 3\.1 s, store0 3 s; 8 others 100 to 108 ms/);
  });

  it.each([
    [5, 2, 1_000, true],
    [7, 3, 1_000, true],
    [5, 2, 400, false],
    [4, 2, 1_000, false],
  ])('of which there are %i state %i with %i ms against 100: %s', async (nodes, slow, ms, isStated) => {
    const { page } = await ofSpans(30 * nodes, (i) => store(i % nodes, i % nodes < slow ? ms : 100));
    expect(page.includes('\nPeers\n')).toBe(isStated);
  });

  it('compare two versions, by a label or by the names of pods', async () => {
    const version = (i: number) => (i % 4 === 0 ? 'v2' : 'v1');
    const cart = (i: number, resource: object) =>
      serve('cart', '/items', { ms: version(i) === 'v2' ? 900 : 20, resource });
    const byLabel = await ofSpans(120, (i) => cart(i, { 'service.version': version(i) }));
    expect(byLabel.page).toContain('service.version=v2 (cart) 936 ms; service.version=v1 (cart) 21 ms');
    const byName = await ofSpans(120, (i) =>
      cart(i, { 'k8s.pod.name': `cart-${version(i)}-69b7767d-2tm5${'bc'[(i >> 2) % 2]}` }),
    );
    expect(byName.page).toContain('median GET /items: cart-v2 (2 nodes) 936 ms; cart-v1 (2 nodes) 21 ms');
  });

  it('compare the tenants of one operation', async () => {
    const { page } = await ofSpans(120, (i) =>
      serve('cart', '/items', {
        ms: i % 5 ? 20 : 900,
        attributes: { 'app.tenant': i % 5 ? 'small' : 'large' },
      }),
    );
    expect(page).toContain('app.tenant=large (cart) 900 ms; app.tenant=small (cart) 21 ms');
  });

  it('compare the servers that one operation calls, and shares of failures', async () => {
    const read = (i: number, more: object) =>
      serve('api', '/user', {
        parts: [query('api', '', { attributes: { 'server.address': `db-${i % 3}` }, ...more })],
      });
    const slow = await ofSpans(90, (i) => read(i, { ms: i % 3 === 1 ? 700 : 5 }));
    expect(slow.suspects).toMatchObject([{ component: 'db-1' }]);
    const failing = await ofSpans(180, (i) => read(i, { error: i % 6 === 1 ? 'busy' : undefined }));
    expect(failing.page).toMatch(/share of failed .*: db-1 50%; db-0, db-2 0%/);
  });

  it.each([
    [
      'spans that name no replica',
      (i: number) =>
        span(
          'store',
          'put',
          KIND.server,
          i % 4 ? { resource: { 'k8s.pod.name': `store-${i % 4}` } } : { ms: 900 },
        ),
    ],
    ['two nodes', (i: number) => store(i % 2, i % 2 ? 3_000 : 100)],
    ['nodes that all differ', (i: number) => store(i % 6, 100 * 1.7 ** (i % 6))],
    ['a node with two requests', (i: number) => (i % 90 === 7 ? store(9, 3_000) : store(i % 3, 100))],
    [
      'a node that gets more of the large requests',
      (i: number) => store(i % 3, (i / 3) % 10 < (i % 3 ? 4 : 6) ? 3_000 : 30),
    ],
    [
      'different services',
      (i: number) => span(['cart', 'search', 'mail'][i % 3], 'handle', KIND.server, { ms: i % 3 ? 5 : 900 }),
    ],
    [
      'a leader that waits for its followers',
      () =>
        serve('log-1', '/append', {
          ms: 300,
          parts: [2, 3].map((n) => call('log-1', serve(`log-${n}`, '/append'))),
        }),
    ],
  ])('have no row for %s', async (_, rootOf) => {
    expect((await ofSpans(180, rootOf)).page).toMatch(
      /^No failure found[^\n]*\n {2}spans errors[^\n]*\n(?: +\d[^\n]*\n)+Read/,
    );
  });

  it('have no row for a node that is as slow in the baseline', async () => {
    const spans = spansOf(90, (i) => store(i % 3, i % 3 ? 100 : 2_000));
    const { page } = await diagnoseFiles(
      { 'now/spans.json': spans, 'then/spans.json': spans },
      { paths: ['now'], baseline_paths: ['then'] },
    );
    expect(page).not.toContain('Peers');
  });
});

describe('the lines of peers', () => {
  const nodes = ['db-1', 'db-2', 'db-3'];
  const logging = (line: (isOdd: boolean, second: number) => string) =>
    diagnoseFiles(
      filesOf(nodes, (name) => logOf(120, (s) => `INFO ${line(name === 'db-3', s)} seq=${name}-${s}`)),
    );

  it('state a duration, which leads a verdict without errors', async () => {
    const { verdict, page, suspects } = await logging(
      (isOdd, s) => `wal synced fsync=${isOdd ? 410 : 3 + (s % 2)}ms`,
    );
    expect(verdict).toMatch(/^No error stands out, but db-3 differs from its peers/);
    expect(page).toMatch(
      /\nPeers\nmedian fsync: db-3 410 ms; db-1, db-2 3 ms, in lines like .* db-3.log:1\n/,
    );
    expect(suspects).toBeUndefined();
  });

  it('state a backlog', async () => {
    const { page } = await logging((isOdd, s) => `apply loop queue=${(isOdd ? 9_000 : 4) + (s % 3)}`);
    expect(page).toContain('median queue: db-3 9001; db-1, db-2 5');
  });

  it.each([
    ['a port', (isOdd: boolean) => `listening port=${isOdd ? 27017 : 80}`],
    ['an uptime', (isOdd: boolean, s: number) => `alive uptime=${(isOdd ? 90_000 : 50) + s}s`],
    ['a few milliseconds', (isOdd: boolean) => `wal synced fsync=${isOdd ? 9 : 1}ms`],
  ])('have no row for %s', async (_, line) => {
    expect((await logging(line)).page).not.toContain('Peers');
  });

  it('compare requests route by route', async () => {
    const request = (path: string, ms: number) =>
      `INFO request method=GET path=${path} status=200 duration_ms=${ms}`;
    const serving = (line: (isOdd: boolean, second: number) => string) =>
      diagnoseFiles(
        filesOf(['api-1', 'api-2', 'api-3'], (name) =>
          logOf(120, (s) => `${line(name === 'api-2', s)} id=${name}-${s}`),
        ),
      );
    const slow = await serving((isOdd) => request('/cart', isOdd ? 800 : 12));
    expect(slow.verdict).toBe(
      'api-2 differs from its peers: median GET /cart: api-2 800 ms; api-1, api-3 12 ms.',
    );
    const unlike = await serving((isOdd, s) =>
      s % 10 < (isOdd ? 9 : 1) ? request('/export', 800) : request('/cart', 12),
    );
    expect(unlike.page).not.toContain('Peers');
  });

  it('compare the upstreams and the versions in request lines', async () => {
    const lines = (more: (second: number) => string) =>
      logOf(
        180,
        (s) => `INFO request method=GET path=/cart status=200 duration_ms=${s % 3 ? 12 : 800} ${more(s)}`,
      );
    const proxied = await diagnoseFiles({ 'proxy.log': lines((s) => `upstream=10.0.0.${1 + (s % 3)}:80`) });
    expect(proxied.page).toContain('median GET /cart: 10.0.0.1:80 800 ms; 10.0.0.2:80, 10.0.0.3:80 12 ms');
    const released = await diagnoseFiles({
      'cart.log': lines((s) => `version=${s % 3 ? '1.4.0' : '1.5.0'}`),
    });
    expect(released.page).toContain('version=1.5.0 (cart) 800 ms; version=1.4.0 (cart) 12 ms');
  });
});

describe('the series of peers', () => {
  const table = (columns: string, rowsAt: (minute: number) => string[]) =>
    [
      `time,${columns}`,
      ...Array.from({ length: 30 }, (_, m) => rowsAt(m).map((row) => `${timeAt(60 * m)},${row}`)).flat(),
    ].join('\n');
  const workers = (count: number, levelAt: (n: number, minute: number) => number, metric: string) =>
    diagnoseFiles({
      'metrics.csv': table(`node,${metric}`, (m) =>
        Array.from({ length: count }, (_, n) => `worker-${n},${levelAt(n, m)}`),
      ),
    });

  it('state a straggler among peers that agree closely', async () => {
    const { page, suspects } = await workers(
      8,
      (n, m) => (n === 6 ? 360 : 200 + n) + (m % 3),
      'step_duration_ms',
    );
    expect(page).toMatch(/\nPeers\nmedian step_duration_ms: worker-6 361( ms)?; 7 others 201 to 208/);
    expect(suspects).toMatchObject([{ component: 'worker-6' }]);
  });

  it.each([
    ['pod', ['cart-v1-685f9dd56f-8qtwm', 'cart-v1-685f9dd56f-gfnpl', 'cart-v2-69b7767d-2tm5h']],
    ['service,version', ['cart,v1', 'cart,v2']],
  ])('state the success rates of two versions, by %s', async (columns, owners) => {
    const { verdict } = await diagnoseFiles({
      'metrics.csv': table(`${columns},success_rate`, (m) =>
        owners.map((owner) => `${owner},${(owner.includes('v2') ? 80 : 99.8) + (m % 2) / 10}`),
      ),
    });
    expect(verdict).toMatch(/^cart\S* differs from its peers: median success_rate: \S*v2.* 80; \S*v1.* 99.8/);
  });

  it.each([
    ['a total of errors that does not grow', 4, (n: number) => (n === 1 ? 500 : 0), 'crc_errors'],
    [
      'a stage of a pipeline',
      16,
      (n: number, m: number) => (n < 4 ? 900 : 200) + (m % 3),
      'step_duration_ms',
    ],
    ['a modest use of a limit', 3, (n: number, m: number) => (n ? 4 : 25) + (m % 2), 'cpu_percent'],
  ])('have no row for %s', async (_, count, levelAt, metric) => {
    const { page, suspects } = await workers(count, levelAt, metric);
    expect(page).not.toContain('Peers');
    expect(suspects).toBeUndefined();
  });
});
