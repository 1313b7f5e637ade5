import type { ServerResponse } from 'node:http';
import { afterEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { ClickHouseClient, identifier, literal } from '#sources/kinds/clickhouse/client';
import { selectorConditions } from '#sources/kinds/clickhouse/selector';
import { serve, sourceContext } from './harness.ts';

describe('selectors', () => {
  const sqlOf = (selector: string) => selectorConditions(selector, (column) => `<${column}>`).join(' AND ');

  it.each([
    ['', ''],
    ['a=1', "(<a> = '1')"],
    [' a = 1 , b!=2 ', "(<a> = '1') AND NOT (<b> = '2')"],
    ['a=1 AND b=2 a=3', "(<a> = '1' OR <a> = '3') AND (<b> = '2')"],
    [`m['k.l']="x, y"`, "(<m.k.l> = 'x, y')"],
    ["a=''", "(<a> = '')"],
    ['a=*5%_*', "(<a> LIKE '%5\\\\%\\\\_%')"],
    ['a=2\\*3', "(<a> = '2*3')"],
    ['a=😀', "(<a> = '😀')"],
    [`a="' OR 1 --"`, "(<a> = '\\x27 OR 1 --')"],
  ])('reads %j', (selector, sql) => {
    expect(sqlOf(selector)).toBe(sql);
  });

  it.each([
    'cart',
    'a=',
    '=1',
    "a='open",
    'a=1 OR b=2',
    'a==1',
    'a=~"x"',
    'a>=1',
    'a<=1',
    "a=1'; DROP TABLE t",
    '{a="b"}',
  ])('rejects %j', (selector) => {
    expect(() => sqlOf(selector)).toThrow(/Expected column=value/);
  });

  it('escapes quotes, backslashes and control characters', () => {
    expect(literal("\\'\n\0")).toBe("'\\\\\\x27\\x0a\\x00'");
    expect(identifier('a`b')).toBe('`a\\x60b`');
  });
});

describe('answers', () => {
  let server: Awaited<ReturnType<typeof serve>> | undefined;
  afterEach(() => server?.close());

  async function query(answer: (response: ServerResponse) => unknown, settings: object = { readonly: '0' }) {
    server = await serve(({ body }, response) => {
      const rows = Object.entries(settings).map(([name, value]) => `${JSON.stringify({ name, value })}\n`);
      if (body.includes('system.settings')) response.end(rows.join(''));
      else answer(response);
    });
    const config = { name: 'test', kind: 'clickhouse', address: server.url, options: {} };
    return new ClickHouseClient(config, sourceContext()).all('SELECT a', z.object({ a: z.string() }));
  }

  const ROW = '{"a":"1"}\n';
  const EXCEPTION = 'Code: 241. DB::Exception: Memory limit exceeded';

  it.each([
    ['as text', `${ROW}${EXCEPTION}\n`],
    ['in the middle of a row', `${ROW}{"a":"${EXCEPTION}`],
    ['as JSON', `${ROW}{"exception": "${EXCEPTION}"}\n`],
    ['between markers', `${ROW}\r\n__exception__\r\nabc\r\n${EXCEPTION}\n48 abc\r\n__exception__\r\n`],
  ])('finds an exception %s', async (_name, body) => {
    await expect(query((response) => response.end(body))).rejects.toThrow(/during the query: Code: 241/);
  });

  it.each([
    [`${ROW}${EXCEPTION}\n`, /Code: 241/],
    [ROW, /broke off/],
  ])('fails if the connection ends after %j', async (body, message) => {
    await expect(query((response) => response.write(body, () => response.socket?.end()))).rejects.toThrow(
      message,
    );
  });

  it.each(['{"a":"1"', '<html>Sign in</html>\n', '{"b":1}\n'])('does not take %j for rows', async (body) => {
    await expect(query((response) => response.end(body))).rejects.toThrow(/not the rows/);
  });

  it('takes a row that quotes an exception, or is split within a character, for a row', async () => {
    const bytes = Buffer.from(`{"a":"é ${EXCEPTION}"}\n`);
    const rows = await query((response) =>
      response.write(bytes.subarray(0, 7), () => response.end(bytes.subarray(7))),
    );
    expect(rows).toEqual([{ a: `é ${EXCEPTION}` }]);
  });

  it.each([
    [{ readonly: '1', limit: '0' }, ''],
    [{ readonly: '2', limit: '10' }, '?limit=0&skip_unavailable_shards=0'],
    [
      { readonly: '0', group_by_overflow_mode: 'any' },
      '?group_by_overflow_mode=throw&skip_unavailable_shards=0&readonly=2',
    ],
  ])('overrides what it may of the settings %j', async (settings, search) => {
    await query((response) => response.end(ROW), settings);
    expect(server?.requests.at(-1)?.url.search).toBe(search);
  });
});
