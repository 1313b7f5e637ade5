import { describe, expect, it } from 'vitest';
import { call, KIND, linesOf, query, serve, span, spansOf } from '../requests/table/build-spans.ts';
import { diagnoseFiles } from './diagnose-files.ts';

const shop = (orders: object = {}, more: object = {}) =>
  serve('web', '/cart', { parts: [call('web', serve('orders', '/items', orders))], ...more });
const withQuery = (error?: string, more: object = {}) =>
  shop({ parts: [query('orders', 'SELECT 1 FROM items', { error })], ...more });
const diagnose = (count: number, rootOf: (i: number, isLate: boolean) => object, files = {}) =>
  diagnoseFiles({ 'spans.json': spansOf(count, rootOf), ...files });
const sectionOf = (page: string, title: string) =>
  page
    .split(new RegExp(`^${title}.*\n`, 'm'))[1]
    ?.split(/^[A-Z][a-z]+(?: [a-z]+)*(?: \(.*)?$|^Read |^ +spans errors/m)[0] ?? '';

describe('a span with an error', () => {
  it('has a row and leads the verdict, although it is one of a thousand and its request succeeds', async () => {
    const { page, verdict, facts, suspects } = await diagnose(250, (i) =>
      withQuery(i === 100 ? 'could not extend file' : undefined),
    );
    expect(verdict).toBe(
      'SELECT ? FROM items to db:5432 on orders failed at 14:01:40 with "could not extend file".',
    );
    const row = '14:01:40 error orders SELECT ? FROM items to db:5432: could not extend file';
    expect(page).toContain(`\n${row}  spans.json:1\n`);
    expect(facts).toMatchObject([{ topic: 'spans', text: row, file: 'spans.json', line: 1 }]);
    expect(suspects).toBeUndefined();
  });

  it('comes before slowness, which is still told', async () => {
    const { page, verdict } = await diagnose(200, (i, isLate) =>
      withQuery(i === 20 ? 'checksum mismatch' : undefined, { ms: isLate ? 2_000 : 3 }),
    );
    expect(verdict).toMatch(/^SELECT .*"checksum mismatch"\. GET \/items on orders was slow/);
    expect(page.indexOf('\nFailed spans')).toBeLessThan(page.indexOf('\nRequests'));
  });

  it('is one row if it is passed up, and a further one where it is worded anew', async () => {
    const failing = (error: string) => (i: number) =>
      i === 30
        ? shop(
            {
              status: 500,
              error: 'query failed: deadlock',
              parts: [query('orders', 'BEGIN', { error: 'deadlock' })],
            },
            { status: 502, error },
          )
        : withQuery();
    const passed = sectionOf((await diagnose(60, failing('Bad Gateway'))).page, 'Failed spans');
    expect(passed.trim().split('\n')).toEqual([
      expect.stringMatching(/: deadlock \(passed up to web; 1 of 60 traced requests failed with it\)/),
    ]);
    expect((await diagnose(60, failing('call failed'))).page).not.toContain('call failed');
    const reworded = sectionOf((await diagnose(60, failing('cart 17 was lost'))).page, 'Failed spans');
    expect(reworded).toMatch(/: deadlock .*\n.* error web GET \/cart: cart 17 was lost/);
  });

  it('is counted with those that differ in numbers, and says whose address it names', async () => {
    const store = (n: number, error?: string) =>
      span(`store${n}`, 'put', KIND.server, {
        error,
        resource: { 'host.name': `store${n}`, 'host.ip': `10.1.0.${n}` },
      });
    const { page } = await diagnose(90, (i) =>
      store(i % 3, i === 40 || i === 42 ? `block ${i} refused by 10.1.0.2:7000` : undefined),
    );
    expect(page).toContain(
      '14:00:40-14:00:42 2x error store1, store0 put: block 40 refused by 10.1.0.2:7000 (10.1.0.2 is store2;',
    );
  });

  it('has no row if a log line of its service says the same', async () => {
    const withLog = async (msg: string) => {
      const log = linesOf(200, (i) => (i === 100 ? { level: 'error', msg } : { msg: 'tick' }));
      const spans = (i: number) => withQuery(i === 100 ? 'lock 12 not available' : undefined);
      return (await diagnose(200, spans, { 'orders.log': log })).page;
    };
    expect(await withLog('query failed: lock 12 not available')).not.toContain('Failed spans');
    expect(await withLog('cache is cold')).toContain('db:5432: lock 12 not available');
  });

  it('is no error with a status of 4xx', async () => {
    const { page } = await diagnose(60, (i) => shop(i === 30 ? { status: 404, error: 'no such item' } : {}));
    expect(page).toMatch(/^No failure found/);
  });

  it('is no incident if it is absorbed all the time, or is in the baseline', async () => {
    const spans = (at: (i: number) => boolean) => spansOf(200, (i) => withQuery(at(i) ? 'reset' : undefined));
    const steady = await diagnoseFiles({ 'spans.json': spans((i) => i % 40 === 5) });
    expect(steady.page).toMatch(/^No change .*5 spans failed, such as with "reset".* 5x error orders/s);
    const usual = await diagnoseFiles(
      { 'now/spans.json': spans((i) => i === 90), 'then/spans.json': spans((i) => i === 7) },
      { paths: ['now'], baseline_paths: ['then'] },
    );
    expect(usual.page).toMatch(/^No incident.*\(also in the baseline\) error orders/s);
  });
});

describe('a node without spans', () => {
  const toShard = (n: number, more: object = {}) =>
    serve('web', '/cart', { parts: [call('web', serve(`shard-${n}`, '/get'), more)] });

  it('has a row if it stops while its peers go on', async () => {
    const { page, suspects } = await diagnose(240, (i) => toShard(i % (i < 120 ? 3 : 2)));
    expect(page).toContain('shard-2 has 40 spans, the last at 14:01:59; 2 peers have 60 after it');
    expect(suspects).toBeUndefined();
  });

  it('is the suspect if its last span failed', async () => {
    const { suspects } = await diagnose(240, (i) =>
      i === 2
        ? serve('web', '/cart', { parts: [call('web', serve('shard-2', '/get', { error: 'bad disk' }))] })
        : toShard(i % 2),
    );
    expect(suspects).toMatchObject([{ component: 'shard-2' }]);
  });

  it('has a row if it is called and never reports, unlike its peers', async () => {
    const { page } = await diagnose(90, (i) => toShard(i % 3, i % 3 === 2 ? { parts: [] } : {}));
    expect(page).toContain(
      'shard-2 has no spans, and 30 spans name it as the peer from 14:00:02 to 14:01:29 (none failed)',
    );
  });

  it('is the suspect if only the errors of others name it', async () => {
    const send = (more: object) => span('writer', 'send', KIND.internal, more);
    const { verdict, suspects } = await diagnose(200, (i) =>
      span('writer', 'upload', KIND.internal, {
        parts: [
          ...(i % 20 === 3 ? [send({ error: `no route to${i % 40 === 3 ? ' ' : ''}10.2.0.9:7000` })] : []),
          send({ parts: [span(`store${i % 4}`, 'put', KIND.internal)] }),
        ],
      }),
    );
    expect(verdict).toContain('10.2.0.9:7000 has no spans, and 10 failed spans name it');
    expect(suspects?.[0]?.component).toBe('10.2.0.9:7000');
  });

  it('is no news for an outside server that only failed calls name', async () => {
    const { page } = await diagnose(120, (_, isLate) =>
      span(
        'mailer',
        'send',
        KIND.client,
        isLate ? { error: 'refused', attributes: { 'server.address': 'smtp' } } : {},
      ),
    );
    expect(page).toContain('error mailer send to smtp: refused');
    expect(page).not.toContain('has no spans');
  });

  it.each([
    ['a database', () => withQuery()],
    ['a replica that another replaces', (i: number) => toShard(i < 120 ? i % 3 : 1 + (i % 3))],
    [
      'spans that name no replica',
      (i: number) =>
        serve('api', '/a', i % 3 || i > 90 ? { resource: { 'k8s.pod.name': `api-${i % 2}` } } : {}),
    ],
    ['a job that ends', (i: number) => (i < 40 && i % 2 ? span('migrate', 'step', KIND.internal) : shop())],
  ])('is no news for %s', async (_, rootOf) => {
    expect((await diagnose(240, rootOf)).page).toMatch(/^No failure found[^\n]*\n +spans errors/);
  });
});

describe('the row of a failed span', () => {
  const failing = (more: object) => (i: number) => serve('api', '/a', i === 9 ? more : {});

  it.each([
    [{ error: 'tenant_7', attributes: { 'exception.type': 'KeyError' } }, 'GET /a: KeyError: tenant_7'],
    [
      { error: 'IOException: full', attributes: { 'exception.type': 'java.io.IOException' } },
      'GET /a: IOException: full',
    ],
    [{ error: '', attributes: { 'rpc.grpc.status_code': 15 } }, 'GET /a: gRPC status 15'],
    [
      { parts: [query('api', '', { error: 'sealed', attributes: { 'network.peer.address': '10.2.3.4' } })] },
      'to 10.2.3.4: sealed',
    ],
    [
      { parts: [call('api', serve('shelf', '/b'), { name: 'lookup', error: 'bad checksum' })] },
      'lookup to shelf: bad checksum',
    ],
  ])('has its type, status or peer: %j', async (more, row) => {
    expect(sectionOf((await diagnose(30, failing(more))).page, 'Failed spans')).toContain(row);
  });

  it.each([{ status: 404 }, { attributes: { 'grpc.status_code': 'NOT_FOUND' } }])(
    'is a count for the rejection %j',
    async (more) => {
      const { verdict } = await diagnose(30, failing({ error: 'missing', ...more }));
      expect(verdict).toBe('No failure found in 30 spans. 1 span has a 4xx status or its gRPC equal.');
    },
  );

  it('blames no single peer if the calls to all of them fail', async () => {
    const { suspects = [], page } = await diagnose(200, (i, isLate) =>
      query('api', '', {
        error: isLate ? 'reset' : undefined,
        attributes: { 'server.address': `db${i % 4}` },
      }),
    );
    expect(suspects.map(({ component }) => component)).toEqual(['api']);
    expect(page).toContain('100 of 100 api pg.query:SELECT requests fail calling db0, db1, db2 and 1 more');
  });
});

describe('nodes whose spans end', () => {
  it.each([4, 5])('each have a row if two of %i stop together', async (nodes) => {
    const { page } = await diagnose(600, (i, isLate) =>
      span(`kv${isLate ? 2 + (i % (nodes - 2)) : i % nodes}`, 'get', KIND.server),
    );
    expect(sectionOf(page, 'Nodes').match(/^kv\d/gm)?.sort()).toEqual(['kv0', 'kv1']);
  });

  it('make no call slow that takes as long as before', async () => {
    const { verdict, page } = await diagnose(400, (i, isLate) => {
      const shelf = serve(`shelf-${i % 4}`, '/b', { ms: 400 });
      return call('api', shelf, { name: 'lookup', ...(isLate && i % 4 === 3 && { parts: [], ms: 401 }) });
    });
    expect(verdict).toMatch(/^No incident in [\d,]+ spans\. Unusual: shelf-3 has 50 spans/);
    expect(page).not.toMatch(/slow|spend/);
  });

  it('include one that hangs in a span', async () => {
    const steps = (rank: number) =>
      Array.from({ length: rank === 2 ? 15 : 30 }, (_, i) => ({
        ph: rank === 2 && i === 14 ? 'B' : 'X',
        ...(!(rank === 2 && i === 14) && { dur: 400_000 }),
        name: 'allreduce',
        pid: 1,
        tid: 1,
        ts: 1.79e15 + i * 500_000,
      }));
    const { verdict } = await diagnoseFiles(
      Object.fromEntries([0, 1, 2, 3].map((rank) => [`rank${rank}.json`, JSON.stringify(steps(rank))])),
    );
    expect(verdict).toContain('rank2 has 15 spans, the last at 14:13:27 (allreduce, which never ended)');
  });
});
