import { expect, it } from 'vitest';
import { OperationTable } from '#analysis/requests/operations';
import { AttributeTable } from '#telemetry/requests/attributes';

function nameOf(name, values, { callee, status = 200, table = new AttributeTable() } = {}) {
  const attributes = Object.entries(values).flatMap(([key, value]) => table.intern(key, value) ?? []);
  return new OperationTable().ofSpan('shop', name, { attributes, callee, status }).name;
}

it.each([
  ['GET', { 'http.route': '/books/:id', 'url.path': '/books/7' }, undefined, 'GET /books/:id'],
  ['HTTP GET', { 'http.target': '/books/7?lang=en' }, undefined, 'GET /books/*'],
  [
    'POST',
    { 'url.full': 'https://u:pw@pay.example/v1/charges/81?key=x' },
    'pay.example',
    'POST pay.example/v1/charges/*',
  ],
  ['HTTP GET', {}, 'stock', 'GET stock'],
  ['GET /books/7', { 'url.path': '/other' }, undefined, 'GET /books/*'],
  ['load cart', { 'url.path': '/cart' }, 'cart', 'load cart'],
])('names the HTTP span %s with %j', (name, values, callee, expected) => {
  expect(nameOf(name, values, { callee })).toBe(expected);
});

it.each([
  [
    'pg.query:SELECT',
    "SELECT a FROM t2\n  WHERE b = 'x''y' AND c = 4.5",
    'SELECT a FROM t2 WHERE b = ?? AND c = ?',
  ],
  [
    'SELECT',
    '/* trace=7 */ SELECT a FROM t WHERE b = $1 AND c IN (1, 2, 3)',
    'SELECT a FROM t WHERE b = $1 AND c IN (…)',
  ],
  ['db.query', 'DELETE FROM t', 'db.query DELETE FROM t'],
  ['get', 'get product:4', 'get product:*'],
  ['set', 'set 8f3a secret', 'set'],
  ['search.query', 'POST /products/_search', 'search.query'],
])('names the call %s by its statement %j', (name, statement, expected) => {
  expect(nameOf(name, { 'db.statement': statement })).toBe(expected);
});

it('makes no route of a path that was not found', () => {
  expect(nameOf('GET', { 'url.path': '/wp-login.php' }, { status: 404 })).toBe('GET');
});

it('keeps the name when there are more paths than the table holds', () => {
  const table = new AttributeTable();
  for (let i = 0; i < 12_000; i++) table.intern('url.path', `/books/${i}`);
  expect(nameOf('GET', { 'url.path': '/books/12001' }, { table })).toBe('GET /books/*');
});
