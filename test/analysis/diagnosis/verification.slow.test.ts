import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

type Files = Record<string, string>;

async function compare(before: Files, after: Files, args: object = {}) {
  const under = (folder: string, files: Files) =>
    Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]);
  const { verdict, verification, page, context, analysis_id } = await diagnoseFiles(
    Object.fromEntries([...under('before', before), ...under('after', after)]),
    { paths: ['after'], before_paths: ['before'], ...args },
  );
  return {
    verdict,
    page,
    ...verification,
    isProblemAbsent: context.analyses.get(analysis_id)?.isProblemAbsent,
  };
}

describe('an error in a step with an id', () => {
  const PAYMENT = 'ERROR payment failed for order';
  /** An order each second. From second 200, one in `oneIn` has the error. */
  const orders = ({ error = '', oneIn = 2, seconds = 400, file = 'api-7d9f8b6c4d-x2kqp.log' } = {}) => ({
    [file]: logOf(seconds, (s) => [
      `INFO handled order ${s}`,
      error !== '' && s >= 200 && s % oneIn === 0 && `${error} ${s}`,
    ]),
    'mail.log': logOf(seconds, () => 'INFO outbox is empty'),
  });
  const broken = orders({ error: PAYMENT });

  it('is not seen again if the step ran without it, on a pod of another name', async () => {
    const { verdict, page, worse } = await compare(broken, orders({ file: 'api-5c6b7f9d8c-zqvjb.log' }));
    expect(verdict).toMatch(
      /^Not seen again: .*payment failed.* 0 times in 400 steps, before 100 times in 400 steps/,
    );
    expect(verdict).toContain('Its trigger is unknown');
    expect(page).not.toMatch(/confirmed|Verified/);
    expect(worse).toBeUndefined();
  });

  it.each([
    ['still there', 'came 100 times', broken],
    ['still there', 'came 100 times', orders({ error: 'INFO payment failed for order' })],
    [
      'not exercised',
      'a new failure may hide the earlier one',
      orders({ error: 'ERROR could not charge order' }),
    ],
    ['still there', 'came 3 times', orders({ error: PAYMENT, seconds: 205 })],
    ['reduced', 'came 5 times', orders({ error: PAYMENT, oneIn: 40 })],
    ['not exercised', 'ran 150 times, and it takes 206', orders({ seconds: 150 })],
    ['not exercised', 'no log of api', orders({ file: 'stub.log' })],
  ])('is %s: %s', async (outcome, reason, after) => {
    expect(await compare(broken, after)).toMatchObject({ outcome, verdict: expect.stringContaining(reason) });
  });

  it('is not exercised by a burst that is over before the fault would begin', async () => {
    const burst = logOf(30, (s) => Array.from({ length: 20 }, (_, i) => `INFO handled order ${20 * s + i}`));
    const { verdict } = await compare(broken, { ...orders(), 'api-7d9f8b6c4d-x2kqp.log': burst });
    expect(verdict).toMatch(/^Not exercised: the work ran for 29 s/);
  });

  it('passes --fail-on only if it is gone', async () => {
    expect((await compare(broken, orders())).isProblemAbsent).toBe(true);
    expect((await compare(broken, orders({ seconds: 150 }))).isProblemAbsent).toBe(false);
  });

  it('applies "since" to this run alone', async () => {
    const { verdict } = await compare(broken, orders({ seconds: 900 }), { since: timeAt(500) });
    expect(verdict).toMatch(/^Not seen again: .* 0 times in 400 steps, before 100 times/);
  });

  it('lists a new warning as worse', async () => {
    const mail = logOf(400, (s) => ['INFO outbox is empty', s % 50 === 0 && 'WARN template is deprecated']);
    expect(await compare(broken, { ...orders(), 'mail.log': mail })).toMatchObject({
      outcome: 'not seen again',
      worse: [{ what: expect.stringContaining('deprecated'), before: '0 times', after: '8 times' }],
    });
  });

  it('may be a new error that is as rare', async () => {
    const once = (error: string, seconds = 1_500) => ({
      'api.log': logOf(seconds, (s) => [
        s === 300 && error !== '' && `${error} request_id=r${s}x`,
        `INFO request method=POST path=/pay status=200 request_id=r${s}x`,
      ]),
    });
    const before = once('ERROR payment failed', 400);
    expect((await compare(before, once(''))).outcome).toBe('not seen again');
    expect((await compare(before, once('ERROR could not charge'))).verdict).toMatch(
      /^Not exercised: a new failure may hide the earlier one/,
    );
  });

  it('is never gone in a run that was not understood', async () => {
    const { verdict, outcome } = await compare(broken, { ...orders(), 'x.log': 'a b c\n'.repeat(5_000) });
    expect([outcome, verdict]).toEqual(['not exercised', expect.stringMatching(/^Partial result/)]);
  });

  it('cannot be gone if the earlier run had none', async () => {
    expect((await compare(orders(), orders())).verdict).toContain('the earlier run shows no incident');
  });

  it('names the argument if the earlier run cannot be read', async () => {
    await expect(compare({}, orders())).rejects.toThrow(/before_paths/);
  });
});

describe('the operation of a plain error', () => {
  /** Tiles each second, and what `work` logs every third. */
  const log = (work: (second: number) => (string | false)[]) => ({
    'app.log': logOf(600, (s) => ['INFO tile served', ...(s % 3 === 0 ? work(s) : [])]),
  });
  const error = (s: number, more = '') => s >= 300 && `ERROR checksum mismatch${more}`;
  const request = (s: number) => `INFO request method=POST path=/import status=200 request_id=r${s}x`;

  it.each([
    [
      'a request id',
      (s: number) => [error(s, ` request_id=r${s}x`), request(s)],
      (s: number) => [request(s)],
    ],
    ['its neighbor', (s: number) => ['INFO sync began', error(s)], () => ['INFO sync began']],
    [
      'the line that it displaces',
      (s: number) => [error(s) || 'INFO checksum ok'],
      () => ['INFO checksum ok'],
    ],
  ])('is known by %s', async (name, broken, fixed) => {
    // Other work fills the log, so that a neighbor is no accident.
    const busy = (work: (s: number) => (string | false)[]) => log((s) => [...work(s), 'INFO cache swept']);
    const build = name === 'its neighbor' ? log : busy;
    const before = name === 'the line that it displaces' ? log(broken) : build(broken);
    expect((await compare(before, build(fixed))).outcome).toBe('not seen again');
    expect(
      (
        await compare(
          before,
          build(() => []),
        )
      ).outcome,
    ).toBe('not exercised');
  });

  it('is not guessed from the other work', async () => {
    const { verdict } = await compare(
      log((s) => [error(s)]),
      log(() => []),
    );
    expect(verdict).toMatch(/^Not exercised: the logs do not tell which operation failed/);
  });
});

describe('bad requests', () => {
  const requests = (ending: (second: number) => string | false) => ({
    'api.log': logOf(600, (s) => [
      'INFO request method=GET path=/tiles status=200 duration_ms=10',
      s % 3 === 0 && ending(s) && `INFO request method=POST path=/import ${ending(s)}`,
    ]),
  });
  const OK = 'status=200 duration_ms=30';
  const failing = requests((s) => (s >= 300 ? 'status=500 duration_ms=30' : OK));
  const slow = requests((s) => (s >= 300 ? 'status=200 duration_ms=4000' : OK));

  it('are counted for their route', async () => {
    const { verdict, rows } = await compare(
      failing,
      requests(() => OK),
    );
    expect(verdict).toMatch(/^Not seen again: POST \/import failed 0 of 200 times, before 100 of 200\. /);
    expect(rows).toEqual([{ what: 'POST /import failed', before: '100 of 200', after: '0 of 200' }]);
  });

  it('are not exercised by another route', async () => {
    expect(
      (
        await compare(
          failing,
          requests(() => false),
        )
      ).verdict,
    ).toMatch(/^Not exercised: this run has no POST/);
  });

  it('are not gone if they are rejected or slow instead', async () => {
    expect(
      (
        await compare(
          failing,
          requests(() => 'status=401 duration_ms=1'),
        )
      ).outcome,
    ).not.toMatch(/gone|not seen again/);
    expect((await compare(failing, slow)).verdict).toMatch(/^Still there: POST \/import took over 300 ms/);
  });

  it.each([
    ['still there', 'abandoned by its client', (s: number) => (s % 2 ? 'status=499 duration_ms=30' : OK)],
    ['still there', 'was rejected', (s: number) => (s % 2 ? 'status=429 duration_ms=30' : OK)],
    ['still there', 'took over', () => 'status=200 duration_ms=9000'],
    ['reduced', 'abandoned by its client', (s: number) => (s % 60 ? OK : 'status=499 duration_ms=30')],
    ['not seen again', 'failed 0 of 200', (s: number) => (s === 90 ? 'status=499 duration_ms=30' : OK)],
    ['not seen again', 'failed 0 of 200', () => 'status=200 duration_ms=90'],
  ])('are %s if they end in another way: %s', async (outcome, reason, ending) => {
    expect(await compare(failing, requests(ending))).toMatchObject({
      outcome,
      verdict: expect.stringContaining(reason),
    });
  });

  it('are not fixed if the client now gives up on the slow ones', async () => {
    const after = requests((s) => (s % 2 ? 'status=499 duration_ms=100' : OK));
    expect((await compare(slow, after)).outcome).toBe('still there');
  });

  it.each([
    ['not seen again', 'ERROR could not refresh the list of countries', 1],
    ['not seen again', 'ERROR TypeError: cannot read properties of undefined', 1],
    ['not seen again', 'ERROR mail to the admin bounced', 2],
    ['not exercised', 'ERROR mail to the admin bounced', 30],
    ['not exercised', 'FATAL the ledger is lost', 1],
  ])('are %s beside "%s", %i times', async (outcome, error, times) => {
    const errors = logOf(600, (s) => s >= 400 && s < 400 + times && error);
    const lines = (requests(() => OK)['api.log'] + errors).split('\n').filter(Boolean).sort();
    expect(await compare(failing, { 'api.log': `${lines.join('\n')}\n` })).toMatchObject({
      outcome,
      worse: [{ before: '0 times' }],
    });
  });

  it('may be slow ones', async () => {
    expect(
      (
        await compare(
          slow,
          requests(() => OK),
        )
      ).outcome,
    ).toBe('not seen again');
    expect((await compare(slow, slow)).outcome).toBe('still there');
  });
});

describe('spans that fail throughout', () => {
  const spans = (statusOf: (n: number) => number, name = 'POST /checkout') => {
    const span = (n: number, own: string, status: number) => ({
      traceId: `${n.toString(16).padStart(30, 'a')}${own.length.toString(16).padStart(2, '0')}`,
      spanId: 'b'.repeat(16),
      name: own,
      kind: 2,
      startTimeUnixNano: `${1_790_000_000 + n}000000000`,
      endTimeUnixNano: `${1_790_000_000 + n}020000000`,
      attributes: [{ key: 'http.response.status_code', value: { intValue: status } }],
      status: status >= 500 ? { code: 2, message: 'pool exhausted' } : {},
    });
    const all = Array.from({ length: 240 }, (_, n) => [
      span(n, 'GET /items', 200),
      span(n, name, statusOf(n)),
    ]);
    const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'shop' } }] };
    return {
      'traces.json': JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans: all.flat() }] }] }),
    };
  };
  const broken = spans((n) => (n % 3 > 0 ? 500 : 200));

  it.each([
    ['not seen again', spans(() => 200)],
    ['still there', broken],
    ['not exercised', spans(() => 200, 'GET /help')],
  ])('are %s', async (outcome, after) => {
    expect((await compare(broken, after)).outcome).toBe(outcome);
  });
});

describe('a metric that rose', () => {
  const metrics = (latencyAt: (second: number) => number, name = 'api:latency_ms') => ({
    'metrics.csv': [
      `time,${name}`,
      ...Array.from({ length: 300 }, (_, s) => `${timeAt(s)},${latencyAt(s) + (s % 7)}`),
    ].join('\n'),
  });
  const broken = metrics((s) => (s < 200 ? 20 : 2_000));

  it.each([
    ['not seen again', metrics(() => 20)],
    ['still there', metrics(() => 2_000)],
    ['not exercised', metrics(() => 20, 'api:queue_depth')],
  ])('is %s', async (outcome, after) => {
    expect((await compare(broken, after)).outcome).toBe(outcome);
  });
});

describe('a node that was lost', () => {
  const cluster = (names: string[], isLost = false, seconds = 300) =>
    Object.fromEntries(
      names.map((name) => [
        `${name}.log`,
        logOf(seconds, (s) => [
          `INFO applied entries count=${s * Number(name.at(-1))}`,
          isLost &&
            name !== 'db-3' &&
            s >= 200 &&
            s < 240 &&
            'WARN peer db-3 is unreachable: heartbeat timed out',
        ]),
      ]),
    );
  const ALL = ['db-1', 'db-2', 'db-3'];

  it.each([
    ['not seen again', cluster(ALL)],
    ['still there', cluster(ALL, true)],
    ['not exercised', cluster(['db-1', 'db-2'])],
    ['not exercised', cluster(ALL, false, 150)],
  ])('is %s', async (outcome, after) => {
    expect((await compare(cluster(ALL, true), after)).outcome).toBe(outcome);
  });

  it('is not still there if other lines report the loss of a node', async () => {
    const reworded = Object.entries(cluster(ALL, true)).map(([name, text]) => [
      name,
      text.replaceAll('peer db-3 is unreachable: heartbeat timed out', 'dial db-3: connection refused'),
    ]);
    const { verdict } = await compare(cluster(ALL, true), Object.fromEntries(reworded));
    expect(verdict).toMatch(/^Not exercised: a new failure may hide the earlier one: .*refused/);
  });
});

describe('orders that never end', () => {
  const orders = (isShipped: (second: number) => boolean, disturbance = '') => ({
    'shop.log': logOf(400, (s) => [
      s === 200 && disturbance,
      `INFO order received order_id=o-${s}`,
      isShipped(s) && `INFO order shipped order_id=o-${s}`,
    ]),
  });
  const broken = orders((s) => s < 200 || s > 260);

  it.each([
    ['not seen again', orders(() => true)],
    ['still there', broken],
    ['not exercised', orders(() => false)],
  ])('are %s', async (outcome, after) => {
    expect((await compare(broken, after)).outcome).toBe(outcome);
  });

  it.each(['WARN lost lease token=2', 'ERROR peer db-3 is unreachable'])(
    'need their trigger again: %s',
    async (line) => {
      const before = orders((s) => s < 200 || s > 260, line);
      expect(
        (
          await compare(
            before,
            orders(() => true, line),
          )
        ).outcome,
      ).toBe('gone');
      expect(
        (
          await compare(
            before,
            orders(() => true),
          )
        ).verdict,
      ).toMatch(/^Not exercised: the earlier logs show a lost/);
    },
  );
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

  it.each([
    ['not seen again', pods('orders-5c6b7f9d8c-zqvjb', { running: {} })],
    ['still there', pods('orders-5c6b7f9d8c-zqvjb', waiting)],
    ['not exercised', pods('search-5c6b7f9d8c-zqvjb', { running: {} })],
  ])('is %s', async (outcome, after) => {
    expect((await compare(pods('orders-7d9f8b6c4d-x2kqp', waiting), after)).outcome).toBe(outcome);
  });
});

describe('a hang in a dump', () => {
  const dump = (fixture: string, name = 'orders.txt') => ({
    [name]: readFileSync(
      new URL(`../../telemetry/system/dumps/fixtures/${fixture}`, import.meta.url),
      'utf8',
    ),
  });

  it.each([
    ['not seen again', dump('java-idle.txt')],
    ['still there', dump('java-held.txt')],
    ['not exercised', dump('java-idle.txt', 'search.txt')],
  ])('is %s', async (outcome, after) => {
    expect((await compare(dump('java-held.txt'), after)).outcome).toBe(outcome);
  });
});
