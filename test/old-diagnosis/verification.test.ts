import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../src/index.ts';
import { runCommand } from '../app/run-command.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';
import { every, log4j } from '../synthetic/write-log.ts';

const browsing = every(1, 0.2, 600, 'INFO listed the shelf #');

/** A run whose checkouts fail from the fifth minute on, one in `oneIn`. */
function run({ pod = 'api-7d9f8b6c4d-x2kqp', oneIn = 0, checkouts = 300, more = '' } = {}) {
  const lines = Array.from({ length: checkouts }, (_, i) => {
    const at = 1 + (i * 598) / checkouts;
    const isBad = oneIn > 0 && at > 300 && i % oneIn === 0;
    return `${at} INFO checkout began for cart ${i}\n${at + 0.01} ${isBad ? `ERROR ledger rejects posting ${i} from ${pod}` : `INFO posting ${i} was booked`}`;
  });
  return { [`${pod}.log`]: log4j(browsing, ...lines, more) };
}

/** An access log in which the requests of one route are bad from the fifth minute on. */
function requests({ status = 200, ms = 20, orders = 1 } = {}) {
  const line = (path: string, own: number, took: number) => `INFO GET ${path} ${own} in ${took}ms`;
  return {
    'web.log': log4j(
      every(1, 0.3, 600, (n) => line('/books', 200, 15 + (n % 9))),
      every(orders, 0.6, 600, (n) =>
        n * orders > 300 ? line('/orders', status, ms + (n % 7)) : line('/orders', 200, 20 + (n % 7)),
      ),
    ),
  };
}

const compare = (before: Record<string, string>, after: Record<string, string>) =>
  analyzeLogs({ paths: [temporaryFolder(after)], before_paths: [temporaryFolder(before)] });

describe('an error in logs', () => {
  const broken = run({ oneIn: 2 });
  const pod = 'api-5c6b7f9d8c-zqvjb';

  it('is gone if its step ran without it, and the next call stores the fix', async () => {
    const { verdict, verification, next_steps, analysis_id } = await compare(broken, run({ pod }));
    expect(verification).toEqual({
      outcome: 'gone',
      rows: [expect.objectContaining({ before: expect.stringMatching(/^74 times/) })],
    });
    expect(verdict).toMatch(
      /^Gone: "ledger rejects.*: 0 times in \d+ steps, before 74 times.* Nothing got worse\.$/,
    );
    expect(next_steps[0]).toMatchObject({
      tool: 'memory_create',
      arguments: { content: expect.stringContaining('before 74 times'), links: [{ to: analysis_id }] },
    });
  });

  it('is still there on another pod', async () => {
    const { verdict, next_steps = [] } = await compare(broken, run({ pod, oneIn: 2 }));
    expect(verdict).toMatch(/^Still there: .*: 74 times in .*, before 74 times/);
    expect(next_steps.map(({ tool }) => tool)).not.toContain('memory_create');
  });

  it('is reduced if it is far rarer', async () => {
    expect((await compare(broken, run({ pod, oneIn: 30 }))).verification.outcome).toBe('reduced');
  });

  it('is not exercised if only other work ran', async () => {
    expect((await compare(broken, run({ checkouts: 2 }))).verdict).toMatch(
      /^Not exercised: .* It would take \d+ steps to tell/,
    );
  });

  it('is still there at another level', async () => {
    const quiet = Object.fromEntries(
      Object.entries(broken).map(([name, text]) => [name, text.replaceAll('ERROR', 'INFO')]),
    );
    expect((await compare(broken, quiet)).verification.outcome).toBe('still there');
  });

  it('is not exercised if its work begins and never ends', async () => {
    const hung = Object.fromEntries(
      Object.entries(run()).map(([name, text]) => [name, text.replace(/^.*was booked\n/gm, '')]),
    );
    expect((await compare(broken, hung)).verification.outcome).toBe('not exercised');
  });

  it('is not exercised by other software', async () => {
    const other = { 'mail.log': log4j(every(1, 0, 600, 'INFO delivered a letter')) };
    expect((await compare(broken, other)).verification.outcome).toBe('not exercised');
  });

  it('is followed by what got worse', async () => {
    const { verdict, verification } = await compare(
      broken,
      run({ more: every(2, 100.5, 200, 'ERROR the shelf has no label') }),
    );
    expect(verification).toMatchObject({
      outcome: 'gone',
      worse: [{ what: expect.stringContaining('no label'), before: 'never', after: '50 times' }],
    });
    expect(verdict).toContain('Worse: ');
  });

  it('is looked for if it occurred throughout', async () => {
    const steady = run({ more: every(10, 3.5, 600, 'ERROR the shelf has no label') });
    expect((await compare(steady, run())).verification.outcome).toBe('gone');
    expect((await compare(steady, steady)).verification.outcome).toBe('still there');
  });

  it('cannot be gone if the earlier run had none', async () => {
    expect((await compare(run(), run())).verdict).toMatch(
      /^Not exercised: the earlier run shows no incident/,
    );
  });
});

describe('a cause whose effects crowd at the end', () => {
  const tickets = (claimsOf: (ticket: number) => number) => {
    const agents = [0, 1, 2].map((agent) =>
      Array.from({ length: 96 }, (_, i) =>
        (agent + i) % 3 < claimsOf(i)
          ? ['claimed ticket', 'sent reply', 'completed ticket'].map(
              (step, n) => `${i + n * 0.3 + agent * 0.01} INFO ${step} ticket=T-${100 + i}`,
            )
          : [],
      ).flat(),
    );
    return Object.fromEntries(agents.map((lines, i) => [`agent-${i + 1}.log`, log4j(...lines)]));
  };

  it('is measured by the cause', async () => {
    const broken = tickets((i) => (i >= 88 ? 3 : 1 + Number(i % 8 === 0)));
    const { episodes } = await analyzeLogs({ paths: [temporaryFolder(broken)] });
    expect(episodes[0].summary).toMatch(/grew to 9 lines/);
    const fixed = tickets(() => 1);
    expect((await compare(broken, fixed)).verdict).toMatch(/^Gone: evidence of task-double-claim/);
  });
});

describe('bad requests', () => {
  it('are counted for their operation', async () => {
    expect((await compare(requests({ status: 500 }), requests())).verdict).toMatch(
      /^Gone: web GET \/orders: 0 of 600 failed, before 300 of 300 failed\./,
    );
  });

  it('are not exercised by another route', async () => {
    expect((await compare(requests({ status: 500 }), requests({ orders: 600 }))).verdict).toMatch(
      /^Not exercised: .* 3 requests to tell/,
    );
  });

  it('may be slow ones', async () => {
    const slow = requests({ ms: 2_000 });
    expect((await compare(slow, requests())).verdict).toMatch(/^Gone: web GET \/orders: 0 of 600 took over/);
    expect((await compare(slow, requests({ ms: 1_500 }))).verification.outcome).toBe('still there');
  });

  it('that are slow instead of failing are worse', async () => {
    const { verification } = await compare(requests({ status: 500 }), requests({ ms: 3_000 }));
    expect(verification.worse).toContainEqual(
      expect.objectContaining({ what: 'web GET /orders', after: expect.stringContaining('p95 3 s') }),
    );
  });
});

describe('spans that fail throughout', () => {
  /** Two operations in turn. @param fails whether the checkout with some number does */
  const spans = (fails: (n: number) => boolean, { status = 200, name = 'POST /checkout' } = {}) => {
    const span = (n: number, own: string, code: number) => ({
      traceId: (2 * n + own.length).toString(16).padStart(30, 'a') + own.length.toString(16).padStart(2, '0'),
      spanId: 'b'.repeat(16),
      name: own,
      kind: 2,
      startTimeUnixNano: `${1_790_000_000 + n}000000000`,
      endTimeUnixNano: `${1_790_000_000 + n}020000000`,
      attributes: [{ key: 'http.response.status_code', value: { intValue: code } }],
      status: code >= 500 ? { code: 2, message: 'pool exhausted' } : {},
    });
    const all = Array.from({ length: 240 }, (_, n) => [
      span(n, 'GET /items', 200),
      span(n, name, fails(n) ? 500 : status),
    ]).flat();
    const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'shop' } }] };
    return { 'traces.json': JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans: all }] }] }) };
  };
  const never = () => false;

  it.each([
    ['gone', spans(never)],
    ['still there', spans((n) => n > 120 && n % 3 > 0)],
    ['not exercised', spans(never, { name: 'GET /help' })],
    ['not exercised', spans(never, { status: 401 })],
  ])('are %s', async (outcome, after) => {
    expect(
      (
        await compare(
          spans((n) => n % 3 > 0),
          after,
        )
      ).verification.outcome,
    ).toBe(outcome);
  });
});

describe('a broken object', () => {
  const pods = (name: string, state: object) => ({
    'pods.json': JSON.stringify({
      apiVersion: 'v1',
      kind: 'List',
      items: [
        {
          apiVersion: 'v1',
          kind: 'Pod',
          metadata: { name, namespace: 'shop' },
          spec: { containers: [{ name: 'app', image: 'orders:2' }] },
          status: {
            phase: 'running' in state ? 'Running' : 'Pending',
            containerStatuses: [{ name: 'app', ready: 'running' in state, restartCount: 0, state }],
          },
        },
      ],
    }),
  });
  const waiting = { waiting: { reason: 'ImagePullBackOff', message: 'Back-off pulling image "orders:2"' } };
  const broken = pods('orders-7d9f8b6c4d-x2kqp', waiting);

  it.each([
    ['gone', pods('orders-5c6b7f9d8c-zqvjb', { running: {} })],
    ['still there', pods('orders-5c6b7f9d8c-zqvjb', waiting)],
    ['not exercised', run()],
  ])('is %s', async (outcome, after) => {
    expect((await compare(broken, after)).verification.outcome).toBe(outcome);
  });
});

describe('--fail-on with --before', () => {
  const statusOf = async (after: Record<string, string>, ...flags: string[]) =>
    (
      await runCommand([
        'analyze',
        temporaryFolder(after),
        '--before',
        temporaryFolder(run({ oneIn: 2 })),
        ...flags,
      ])
    ).status;

  it('passes only a fault that is gone without a new finding of that severity', async () => {
    const worse = run({ more: every(1, 100.5, 600, 'ERROR the shelf has no label') });
    expect(await statusOf(run(), '--fail-on', 'high')).toBe(0);
    expect(await statusOf(run({ checkouts: 2 }), '--fail-on', 'critical')).toBe(1);
    expect(await statusOf(run({ checkouts: 2 }))).toBe(0);
    expect(await statusOf(worse, '--fail-on', 'high')).toBe(1);
    expect(await statusOf(worse, '--fail-on', 'critical')).toBe(0);
  });

  it('names the flag if its run has no records', async () => {
    const { status, stderr } = await runCommand([
      'analyze',
      temporaryFolder(run()),
      '--before',
      temporaryFolder({ 'a.log': '' }),
    ]);
    expect([status, stderr]).toEqual([2, expect.stringMatching(/--before: /)]);
  });
});
