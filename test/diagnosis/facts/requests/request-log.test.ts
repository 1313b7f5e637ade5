import { describe, expect, it } from 'vitest';
import { RequestLog, RouteTracks } from '../../../../src/diagnosis/facts/requests/request-log.ts';
import { record } from '../record.ts';

const SERVED = {
  service: undefined,
  upstream: undefined,
  failure: undefined,
  durationMs: 1,
  isLoggedAtEnd: true,
};

function routesOf(targets: readonly string[], status = 200, room = { branches: 2_000 }): string[] {
  const routes = new RouteTracks(room);
  for (const target of targets) routes.trackOf({ ...SERVED, target, status });
  return [...routes.tracks.keys()];
}
/** Names without digits, all different. */
const names = (count: number): string[] =>
  Array.from({ length: count }, (_, i) =>
    String(i).replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit))),
  );

describe('the route of a request', () => {
  it.each([
    ['GET /', 'GET /'],
    ['GET /books/32/', 'GET /books/*'],
    ['POST /api/v2/carts/7f3a-11/items', 'POST /api/v2/carts/*/items'],
    ['GET /users/:id', 'GET /users/:id'],
    ['GET /reset/kQwXyZabcDEFghiJKLmnoPQRstu', 'GET /reset/*'],
    ['GET /mail/ann@example.org', 'GET /mail/*'],
  ])('of %s is %s', (target, route) => expect(routesOf([target])).toEqual([route]));

  it('differs by method', () => expect(routesOf(['GET /carts', 'POST /carts'])).toHaveLength(2));
  it('has a wildcard for entity names after the first few', () => {
    const routes = routesOf(names(500).map((name) => `GET /wiki/${name}/history`));
    expect(routes).toHaveLength(25);
    expect(routes).toContain('GET /wiki/*/history');
  });
  it('is not tracked if it was always rejected', () => expect(routesOf(['GET /wp-admin'], 404)).toEqual([]));
  it('is not tracked if other services have used up the budget', () => {
    const room = { branches: 2 };
    expect(routesOf(['GET /carts'], 200, room)).toEqual(['GET /carts']);
    expect(routesOf(['GET /books'], 200, room)).toEqual([]);
  });
  it('is tracked up to a limit', () => {
    const targets = names(20).flatMap((a) =>
      names(20).flatMap((b) => names(20).map((c) => `GET /${a}/${b}/${c}`)),
    );
    expect(routesOf(targets).length).toBeLessThanOrEqual(256);
  });
});

/** The problems in 900 requests, one a second. */
function problemsIn(statusOf: (n: number) => number): string[] {
  const log = new RequestLog();
  const rest = {
    service: undefined,
    upstream: undefined,
    failure: undefined,
    durationMs: 5,
    isLoggedAtEnd: true,
  };
  for (let n = 0; n < 900; n++)
    log.offer(() => ({ ...rest, status: statusOf(n) }), record(n, 'GET /'), 'shop.log');
  return log.facts('shop').map(({ problem }) => problem);
}

describe('rejected requests beside server errors', () => {
  const mixed = (n: number): number => [200, 400, 200, 500][n % 4] ?? 200;

  it('are not reported if both occur throughout', () => {
    expect(problemsIn(mixed)).toEqual([]);
  });
  it('are reported if they start partway through', () => {
    expect(problemsIn((n) => (n < 600 && mixed(n) === 400 ? 200 : mixed(n)))).toEqual(['rejected']);
  });
});

describe('a sample of the requests', () => {
  it('estimates the failures of one of the servers that a proxy takes in turn', () => {
    const log = new RequestLog(8);
    let read = 0;
    for (let n = 0; n < 80_000; n++) {
      const fails = n % 4 === 1 && n >= 40_000 && n < 48_000;
      const request = { ...SERVED, service: 'shop', upstream: `web-${n % 4}`, status: fails ? 500 : 200 };
      const reader = () => {
        read++;
        return request;
      };
      log.offer(reader, record(n / 100, 'GET /'), 'proxy.log');
    }
    const [fact, ...others] = log.facts('proxy');
    expect(others).toEqual([]);
    expect(fact).toMatchObject({ problem: 'error', servers: ['web-1'] });
    expect(fact?.count).toBeGreaterThan(1_700);
    expect(fact?.count).toBeLessThan(2_300);
    expect(read).toBeLessThan(16_000);
  });
});
