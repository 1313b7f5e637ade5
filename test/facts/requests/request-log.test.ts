import { describe, expect, it } from 'vitest';
import { RequestLog, RouteTracks } from '../../../src/facts/requests/request-log.ts';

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
/** Names without digits, each other than the rest. */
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
  it('is one for the many names of things, beyond the first few', () => {
    const routes = routesOf(names(500).map((name) => `GET /wiki/${name}/history`));
    expect(routes).toHaveLength(25);
    expect(routes).toContain('GET /wiki/*/history');
  });
  it('is none where it was only ever rejected', () => expect(routesOf(['GET /wp-admin'], 404)).toEqual([]));
  it('is not followed where other services have taken all room', () => {
    const room = { branches: 2 };
    expect(routesOf(['GET /carts'], 200, room)).toEqual(['GET /carts']);
    expect(routesOf(['GET /books'], 200, room)).toEqual([]);
  });
  it('is followed for a bounded number', () => {
    const targets = names(20).flatMap((a) =>
      names(20).flatMap((b) => names(20).map((c) => `GET /${a}/${b}/${c}`)),
    );
    expect(routesOf(targets).length).toBeLessThanOrEqual(256);
  });
});

const BEGIN_MS = Date.parse('2026-11-20T10:00:00Z');

/** The troubles in 900 requests, one a second. */
function troublesOf(statusOf: (n: number) => number): string[] {
  const log = new RequestLog();
  const rest = {
    service: undefined,
    upstream: undefined,
    failure: undefined,
    durationMs: 5,
    isLoggedAtEnd: true,
  };
  for (let n = 0; n < 900; n++)
    log.add(
      { ...rest, status: statusOf(n) },
      { line: n + 1, timeMs: BEGIN_MS + n * 1_000, raw: 'GET /' },
      'shop.log',
    );
  return log.facts('shop').map(({ problem }) => problem);
}

describe('rejected requests beside server errors', () => {
  const mixed = (n: number): number => [200, 400, 200, 500][n % 4] ?? 200;

  it('are no trouble of a time where both come all the time', () => {
    expect(troublesOf(mixed)).toEqual([]);
  });
  it('are one where they begin', () => {
    expect(troublesOf((n) => (n < 600 && mixed(n) === 400 ? 200 : mixed(n)))).toEqual(['rejected']);
  });
});
