import { describe, expect, it } from 'vitest';
import { Routes } from '#formats/logs/requests/routes';

function routesOf(targets: readonly string[], status = 200): string[] {
  const routes = new Routes();
  return [...new Set(targets.flatMap((target) => routes.routeOf({ target, status }) ?? []))];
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
  it('is unknown if it was always rejected', () => expect(routesOf(['GET /wp-admin'], 404)).toEqual([]));
  it('is one of a limited number', () => {
    const targets = names(20).flatMap((a) =>
      names(20).flatMap((b) => names(20).map((c) => `GET /${a}/${b}/${c}`)),
    );
    expect(routesOf(targets).length).toBeLessThanOrEqual(256);
  });
});
