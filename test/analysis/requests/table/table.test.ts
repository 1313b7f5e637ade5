import { describe, expect, it } from 'vitest';
import { diagnoseFiles } from '../../diagnosis/diagnose-files.ts';
import { answerOf } from '../../traces/fixtures.ts';
import { call, KIND, linesOf, query, serve, span, spansOf } from './build-spans.ts';

const analyze = (rootOf, options = {}, files = {}) =>
  diagnoseFiles({ 'spans.json': spansOf(240, rootOf), ...files }, options);
const web = (...parts) => serve('web', '/home', { parts });
const componentsOf = ({ suspects = [] }) => suspects.map(({ component }) => component);

function expectQuiet(answer) {
  expect(answer.suspects).toBeUndefined();
  expect(answer.episodes).toBeUndefined();
  expect((answer.findings ?? []).filter(({ role }) => role === 'root-cause')).toEqual([]);
}

describe('time on the way', () => {
  it('counts against the callee if several callers lose it, in both tools', async () => {
    const rootOf = (i, isLate) => {
      const caller = ['cart', 'search', 'billing'][i % 3];
      return serve(caller, '/', {
        parts: [call(caller, serve('stock', '/levels'), { ms: isLate ? 900 : 1 })],
      });
    };
    const answer = await analyze(rootOf);
    expect(answer.suspects).toMatchObject([
      {
        component: 'stock',
        why: expect.arrayContaining([expect.stringMatching(/spend 9\d\d ms .* in transit/)]),
      },
    ]);
    expect(answer.suspects[0].suffering.toSorted()).toEqual(['billing', 'cart', 'search']);
    expect(answer.findings[0]).toMatchObject({ pattern: 'latency-spike', culprits: ['stock'] });
    expect(answer.verdict).toContain('First suspect: stock');
    const traced = await answerOf({ 'spans.json': spansOf(240, rootOf) }, { paths: ['spans.json'] });
    expect(traced.suspects[0].service).toBe('stock');
  });

  it('counts against the caller if its other calls lose it too', async () => {
    const answer = await analyze((_, isLate) =>
      web(
        span('web', 'send', KIND.producer, {
          parts: [span('mailer', 'process', KIND.consumer, { waitMs: 5 })],
        }),
        ...['stock', 'rates'].map((name) => call('web', serve(name, '/'), { ms: isLate ? 300 : 1 })),
      ),
    );
    expect(componentsOf(answer)[0]).toBe('web');
  });
});

describe('a query', () => {
  const ITEMS = 'SELECT sku FROM items WHERE order_id = $1';

  it('that is slower counts against the database, by its statement', async () => {
    const answer = await analyze((i, isLate) =>
      web(
        query('web', `SELECT * FROM orders WHERE id = ${i}`, { ms: isLate ? 400 : 3 }),
        query('web', ITEMS),
      ),
    );
    expect(answer.suspects[0]).toMatchObject({ component: 'db:5432', suffering: ['web'] });
    expect(answer.suspects[0].why[0]).toContain('SELECT * FROM orders WHERE id = ? requests spend');
  });

  it('that is made more often counts against the caller, and is not called slow', async () => {
    const answer = await analyze((_, isLate) =>
      web(...Array.from({ length: isLate ? 20 : 1 }, () => query('web', ITEMS, { ms: isLate ? 2 : 3 }))),
    );
    expect(answer.suspects).toMatchObject([{ component: 'web' }]);
    expect(answer.suspects[0].why[0]).toContain(`make 20 calls per request (usually 1) of ${ITEMS}`);
    expect(JSON.stringify(answer)).not.toContain('is slow');
  });

  it('that a cache no longer saves counts against the caller', async () => {
    const answer = await analyze((i, isLate) =>
      web(...(isLate || i % 10 === 0 ? [query('web', ITEMS, { ms: 60 })] : [])),
    );
    expect(answer.suspects[0]).toMatchObject({
      component: 'web',
      why: [expect.stringContaining('make 1 call per request (usually 0)')],
    });
  });

  it('that waits for a connection counts against the owner of the pool', async () => {
    const pool = (ms) =>
      span('web', 'pg-pool.connect', KIND.client, { ms, attributes: { 'server.address': 'db' } });
    const answer = await analyze((_, isLate) => web(pool(isLate ? 800 : 0.2), query('web', ITEMS)));
    expect(answer.suspects).toMatchObject([
      { component: 'web', why: [expect.stringContaining('for its own pool')] },
    ]);
    expect(answer.findings[0].pattern).toBe('connection-exhaustion');
  });
});

it('counts the time in a queue against the consumer', async () => {
  const answer = await analyze((_, isLate) => {
    const consumer = span('mailer', 'process mails', KIND.consumer, { waitMs: isLate ? 8_000 : 5 });
    return web(span('web', 'send mails', KIND.producer, { parts: [consumer] }));
  });
  expect(answer.suspects[0]).toMatchObject({
    component: 'mailer',
    why: [expect.stringContaining('wait 8 s in their queue')],
  });
});

describe('client errors', () => {
  const answering = (statusOf) => (i, isLate) =>
    web(call('web', serve('pay', '/charge', { status: statusOf(i, isLate) })));

  it('are no failures, however the SDK marks them', async () => {
    const answer = await analyze(answering((i) => [404, 402][i % 9] ?? 200));
    expectQuiet(answer);
  });

  it('are told by status if they rise', async () => {
    const answer = await analyze(
      answering((i, isLate) => (i % 9 === 0 ? 404 : isLate ? ([409, 402][i % 4] ?? 200) : 200)),
    );
    for (const status of ['402', '409']) expect(answer.page).toContain(status);
  });
});

describe('groups', () => {
  const pod = (name, i, node = 'oak') => ({ 'k8s.pod.name': `${name}-${i}`, 'k8s.node.name': node });

  it('name the replica that fails alone, and not its port or process', async () => {
    const answer = await analyze((i, isLate) => {
      const isBad = isLate && i % 3 === 1;
      const attributes = { 'network.peer.port': 40_000 + (i % 3) };
      const resource = { 'process.pid': 70 + (i % 3), ...pod('stock', i % 3) };
      return web(
        call(
          'web',
          serve('stock', '/', { attributes, resource, ...(isBad && { status: 500, error: 'boom' }) }),
        ),
      );
    });
    expect(componentsOf(answer)).toEqual(['stock-1']);
    expect(JSON.stringify([answer.suspects, answer.changes])).not.toMatch(/pid|port/);
  });

  it('name the host under the replicas that are slow', async () => {
    const answer = await analyze((i, isLate) => {
      const node = i % 6 < 2 ? 'elm' : 'oak';
      return web(
        call(
          'web',
          serve('stock', '/', {
            resource: pod('stock', i % 6, node),
            ms: isLate && node === 'elm' ? 700 : 3,
          }),
        ),
      );
    });
    expect(componentsOf(answer)).toEqual(['elm']);
  });

  it('name the replica that missed a change, when requests are rejected elsewhere', async () => {
    const rootOf = (i, isLate) => {
      const replica = (i >> 1) % 2;
      const attributes = { 'app.prices': isLate && replica === 0 ? 42 : 41 };
      const quote = serve('prices', '/', {
        attributes,
        resource: { 'service.instance.id': `prices-${replica}` },
      });
      return web(
        call('web', i % 2 ? quote : serve('orders', '/', { status: isLate && i % 4 === 0 ? 409 : 200 })),
      );
    };
    const log = (loads) => linesOf(240, (i) => ({ msg: loads.includes(i) ? 'price list loaded' : 'quoted' }));
    const answer = await analyze(rootOf, {}, { 'prices-0.log': log([0, 119]), 'prices-1.log': log([0]) });
    expect(answer.suspects[0].component).toBe('prices-1');
    expect(answer.suspects[0].why.join()).toMatch(/price list loaded|app.prices=41/);
  });

  it('name a replica that is always slower', async () => {
    const slow = await analyze((i) =>
      serve('stock', '/', { resource: pod('stock', i % 3), ms: i % 3 === 1 ? 300 : 5 }),
    );
    expect(componentsOf(slow)).toEqual(['stock-1']);
  });

  it('blame the host of several slow services', async () => {
    const answer = await analyze((i, isLate) => {
      const [name, replica] = [['stock', 'rates', 'users'][i % 3], Math.floor(i / 3) % 3];
      const resource = pod(name, replica, ['elm', 'oak', 'ash'][replica]);
      return serve(name, '/', { resource, ms: isLate && replica === 0 ? 700 : 3 });
    });
    expect([answer.suspects[0].component, answer.findings[0].culprits]).toEqual(['elm', ['elm']]);
  });

  it('do not suspect a replica that differs while nothing suffers', async () => {
    const answer = await analyze(
      (i, isLate) =>
        serve('prices', '/', {
          attributes: { 'app.prices': isLate && i % 2 ? 42 : 41 },
          resource: pod('prices', i % 2),
        }),
      { symptom: 'Is anything wrong?' },
    );
    expectQuiet(answer);
  });

  const tenantOf = (i) => ['acme', 'hooli', 'umbra', 'initech'][i % 4];
  const resultsOf = (i, isLate) => (isLate && tenantOf(i) === 'acme' ? 0 : 10 + (i % 7));

  it.each([
    [
      'spans',
      {
        'a.json': spansOf(240, (i, isLate) =>
          serve('search', '/', { attributes: { tenant: tenantOf(i), results: resultsOf(i, isLate) } }),
        ),
      },
    ],
    [
      'logs',
      {
        'search.log': linesOf(240, (i, isLate) => ({
          msg: 'search finished',
          tenant: tenantOf(i),
          results: resultsOf(i, isLate),
        })),
      },
    ],
  ])('show answers that collapse for one tenant, in %s', async (_, files) => {
    const { facts } = await diagnoseFiles(files);
    expect(facts[0].text).toMatch(
      /search .*succeed with results=0 \(usually 1\d\).* only where tenant=acme$/,
    );
  });
});

describe('a statement that requests no longer log', () => {
  const rootOf = (version) => (_, isLate) =>
    web(call('web', serve('prices', '/', { resource: { 'service.version': isLate ? version : '1' } })));
  const ids = (i) => ({ trace_id: `${i + 1}`.padStart(32, 'a'), span_id: '3'.padStart(16, 'b') });
  const files = {
    'prices.log':
      linesOf(240, (i) => ({ msg: 'looking up', ...ids(i) })) +
      linesOf(240, (i, isLate) => !isLate && { msg: 'discount applied', ...ids(i) }),
  };

  it('makes its service a suspect', async () => {
    const answer = await analyze(rootOf('1'), { symptom: 'Totals are too high' }, files);
    expect(answer.suspects[0]).toMatchObject({ component: 'prices', file: 'prices.log' });
    expect(answer.suspects[0].why[0]).toMatch(/do not log "discount applied/);
  });

  it('is no reason after a release', async () => {
    expect((await analyze(rootOf('2'), { symptom: 'Totals are too high' }, files)).suspects).toBeUndefined();
  });
});

describe('a healthy system is quiet', () => {
  it('with steady errors, which the verdict counts', async () => {
    const answer = await analyze(
      (i) =>
        web(
          call('web', serve('mail', '/send', i % 8 === 0 ? { status: 503, error: 'mailbox is busy' } : {})),
        ),
      { symptom: 'We see "mailbox is busy"' },
    );
    expectQuiet(answer);
    expect(answer.verdict).toContain('60 spans failed');
  });

  it('while a cache warms up', async () => {
    const isMiss = (i) => (i * 7) % 10 < 10 * Math.exp(-i / 25);
    expectQuiet(
      await analyze((i) => web(...(isMiss(i) ? [query('web', 'SELECT 1 FROM items', { ms: 40 })] : []))),
    );
  });

  it('if the last spans of a callee were not exported yet', async () => {
    const answer = await analyze((i) => web(call('web', serve('stock', '/'), i > 232 ? { parts: [] } : {})), {
      symptom: 'Anything?',
    });
    expectQuiet(answer);
  });
});
