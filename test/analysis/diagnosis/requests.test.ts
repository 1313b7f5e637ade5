import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const request = (status: number, more = '', path = '/orders', ms = 12) =>
  `INFO request method=GET path=${path} status=${status} duration_ms=${ms} ${more}`.trim();
const pageOf = async (files: Record<string, string>, args = {}) => (await diagnoseFiles(files, args)).page;
const verdictOf = async (files: Record<string, string>) => (await pageOf(files)).split('\n')[0];
const access = (seconds: number, at: (second: number) => [path: string, status: number]) =>
  Array.from({ length: seconds }, (_, second) => {
    const [path, status] = at(second);
    const time = `03/Nov/2026:${timeAt(second).slice(11, 19)} +0000`;
    return `10.0.0.1 - - [${time}] "GET ${path} HTTP/1.1" ${status} 512 "-" "curl/8"\n`;
  }).join('');

describe('request lines', () => {
  const outage = logOf(300, (s) => request(s >= 200 && s < 240 ? 500 : 200));

  it('counts the failures of a route before, during and after', async () => {
    const page = await pageOf({ 'api.log': outage });
    expect(page).toMatch(
      /^GET \/orders on api failed 40 of 40 times from 08:03:20 to 08:03:59 \(before: 0 of 200\)/,
    );
    expect(page).toContain('(status 500; before: 0 of 200; after: 0 of 60)  api.log:201');
  });

  it('needs no onset, but more than a rare failure', async () => {
    const steady = (every: number) => ({
      'web.log': access(1000, (s) => [`/orders/${s}`, s % every === 7 ? 500 : 200]),
    });
    expect(await verdictOf(steady(10))).toContain(
      'GET /orders/* on web failed 100 of 1,000 times from 08:00:00 to 08:16:39',
    );
    expect(await pageOf(steady(250))).not.toContain('on web failed');
  });

  it('takes failures for no incident if the baseline has as many', async () => {
    const failing = (every: number) => logOf(400, (s) => request(s % every === 3 ? 500 : 200));
    const against = (every: number) =>
      pageOf(
        { 'now/api-1.log': failing(8), 'then/api-2.log': failing(every) },
        { paths: ['now'], baseline_paths: ['then'] },
      );
    expect(await against(10)).toMatch(/^No (?:failure|incident).*baseline: 40 of 400/s);
    expect(await against(200)).toMatch(/^GET \/orders on api-1 failed 50 of 400 times.*baseline: 2 of 400/);
  });

  it('counts a gRPC call that names no service with the others of its method', async () => {
    const log = logOf(400, (s) =>
      s % 10 === 3
        ? 'level=error msg="finished unary call" grpc.code=Unknown grpc.method=Render'
        : 'level=info msg="finished unary call" grpc.code=OK grpc.method=Render grpc.service=repo.Repo',
    ).replace(/^\S+/gm, 'time=$&');
    expect(await pageOf({ 'repo.log': log })).toContain('POST /Repo/Render on repo failed 40 of 400 times');
  });

  it('reads JSON records with the same members alike, in the unit of each', async () => {
    const records = (at: (second: number) => object) =>
      Array.from({ length: 300 }, (_, s) =>
        JSON.stringify({ time: timeAt(s), level: 'info', method: 'GET', status: 200, ...at(s) }),
      ).join('\n');
    const slow = records((s) => ({
      msg: s % 2 ? 'served from disk' : 'served',
      path: '/orders',
      latency: s < 240 ? '12ms' : '3s',
    }));
    expect(await verdictOf({ 'api.log': slow })).toMatch(/60 of 60 .*median 3 s, usually 12 ms/);
    const pathAsMessage = records((s) => {
      const path = s % 2 ? '/cart' : '/orders';
      return { msg: path, path, status: s % 2 && s >= 200 ? 500 : 200 };
    });
    expect(await verdictOf({ 'api.log': pathAsMessage })).toMatch(/^GET \/cart on api failed 50 of 50/);
  });

  it('names the upstream that rejects everything, but not rejections that all share', async () => {
    const gateway = (isRejected: (second: number) => boolean) => ({
      'gateway.log': logOf(
        120,
        (s) =>
          `INFO POST /orders status=${isRejected(s) ? 401 : 201} upstream=api-${1 + (s % 2)} duration_ms=9`,
      ),
    });
    expect(await verdictOf(gateway((s) => s % 2 === 1))).toMatch(
      /60 of 60 with upstream=api-2, 0 of 60 others/,
    );
    expect(await pageOf(gateway((s) => s % 7 === 1))).not.toContain('was rejected');
  });

  it('takes paths that are not found for no failure', async () => {
    const page = await pageOf({
      'web.log': access(200, (s) => (s % 3 ? [`/probe-${s}.php`, 404] : ['/', 200])),
    });
    expect(page).not.toContain('rejected');
  });

  it('names the tenant whose requests fail', async () => {
    const tenants = ['acme', 'globex', 'initech', 'umbra'];
    const log = logOf(800, (s) => request(s >= 400 && s % 4 === 0 ? 500 : 200, `tenant=${tenants[s % 4]}`));
    expect(await pageOf({ 'api.log': log })).toContain('100 of 100 with tenant=acme, 0 of 300 others');
  });

  it('tells slowness, but not a handful of slow requests', async () => {
    const slow = (isSlow: (second: number) => boolean) => ({
      'api.log': logOf(400, (s) => request(200, '', '/orders', isSlow(s) ? 2000 : 20)),
    });
    expect(await verdictOf(slow((s) => s >= 300))).toMatch(
      /^GET \/orders on api took over \d+ ms in 100 of 100 cases .*median 2 s, usually 20 ms/,
    );
    expect(await verdictOf(slow((s) => s >= 300 && s < 306))).toMatch(/^No failure/);
  });

  it('puts errors before a small slowness', async () => {
    const log = logOf(400, (s) => [
      request(200, '', '/catalog', s >= 200 ? 200 : 20),
      request(s >= 300 && s % 5 === 0 ? 500 : 200),
    ]);
    expect(await verdictOf({ 'api.log': log })).toMatch(/^GET \/orders on api failed 20 of 100 times/);
  });

  it('counts a request once that a node logs twice, and those of two replicas apart', async () => {
    const twin = access(300, (s) => ['/orders', s >= 200 && s < 240 ? 500 : 200]).split('\n');
    const both = logOf(300, (s) => [request(s >= 200 && s < 240 ? 500 : 200), `INFO ${twin[s]}`]);
    expect(await verdictOf({ 'api.log': both })).toContain('failed 40 of 40 times');
    expect(await verdictOf({ 'api-1.log': outage, 'api-2.log': outage.replaceAll('=12', '=13') })).toContain(
      'on api failed 80 of 80 times',
    );
  });

  it('counts exactly where only a sample is tested and the paths are too many to read', async () => {
    const log = access(30_000, (s) => [`/orders/${s}`, s >= 15_001 && s < 24_000 && s % 2 === 1 ? 503 : 200]);
    expect(await verdictOf({ 'web.log': log })).toContain(
      'on web failed 4,500 of 8,999 times from 12:10:01 to 14:39:59 (before: 0 of 15,001)',
    );
  });

  it('tells answers that became empty, but not ones that are empty now and then', async () => {
    const search = (isEmpty: (second: number) => boolean) => ({
      'catalog.log': logOf(300, (s) => `INFO search finished results=${isEmpty(s) ? 0 : 20 + (s % 5)}`),
    });
    expect(await verdictOf(search((s) => s >= 200))).toMatch(/100 of 100 .* results=0/);
    expect(await verdictOf(search((s) => s % 10 === 0))).toMatch(/^No failure/);
  });
});

describe('spans', () => {
  /** Each second, gateway calls stock. */
  const traces = (fails: (second: number) => boolean) =>
    JSON.stringify(
      Array.from({ length: 200 }, (_, second) => {
        const id = (n: number) => (second * 4 + n).toString(16).padStart(16, '0');
        const span = (n: number, serviceName: string, name: string, kind: string) => ({
          traceId: id(1),
          id: id(n),
          ...(n > 1 && { parentId: id(n - 1) }),
          name,
          kind,
          timestamp: Date.parse(timeAt(second)) * 1000 + n * 100,
          duration: 9000 - n * 1000,
          localEndpoint: { serviceName },
          tags: fails(second) ? { error: 'out of connections' } : {},
        });
        return [
          span(1, 'gateway', 'GET /cart', 'SERVER'),
          span(2, 'gateway', 'GET /stock', 'CLIENT'),
          span(3, 'stock', 'GET /stock', 'SERVER'),
        ];
      }).flat(),
    );

  it('counts failures where they arise', async () => {
    const files = { 'spans.json': traces((s) => s >= 150) };
    const verdict = await verdictOf(files);
    expect(verdict).toMatch(
      /^GET \/stock on stock failed 50 of 50 times from 08:02:30 to 08:03:19 \(before: 0 of 150\)/,
    );
    expect(await verdictOf({ 'spans.json': traces(() => false) })).toMatch(/^No failure found in 600 spans/);
  });

  it('takes steady failures for an incident unless the baseline has them too', async () => {
    const files = {
      'now/spans.json': traces((s) => s % 8 === 3),
      'then/spans.json': traces((s) => s % 8 === 5),
    };
    expect(await pageOf(files, { paths: ['now'] })).toContain('failed 25 of 200 times');
    expect(await pageOf(files, { paths: ['now'], baseline_paths: ['then'] })).toMatch(/^No incident/);
  });

  it('tells a tool of an agent that fails, and else what the agent did', async () => {
    const run = (error: object) => ({
      'spans.json': JSON.stringify(
        [
          {
            id: 'a1',
            name: 'invoke_agent planner',
            tags: { 'gen_ai.operation.name': 'invoke_agent', 'gen_ai.agent.name': 'planner' },
          },
          {
            id: 'b2',
            parentId: 'a1',
            name: 'execute_tool search',
            tags: { 'gen_ai.operation.name': 'execute_tool', 'gen_ai.tool.name': 'search', ...error },
          },
        ].map((span) => ({
          traceId: 'ab'.repeat(8),
          timestamp: Date.parse(timeAt(0)) * 1000,
          duration: 5000,
          localEndpoint: { serviceName: 'planner' },
          ...span,
        })),
      ),
    });
    expect(await verdictOf(run({ error: 'quota' }))).toContain('1 of 1 call of search failed');
    expect(await pageOf(run({}))).toMatch(/^No failure.*1 agent made 1 tool call/s);
  });
});
