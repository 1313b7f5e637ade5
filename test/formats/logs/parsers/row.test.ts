import { describe, expect, it } from 'vitest';
import { createContext } from '#formats/logs/file-context';
import { createLineParser } from '#formats/logs/parsers/dispatch';
import { FORMATS } from '#formats/logs/parsers/registry';
import { compileRow, type FormatRow } from '#formats/logs/parsers/rows/row';

const TIME = '2024-01-15 10:30:45';
const TIME_MS = Date.parse('2024-01-15T10:30:45Z');

type Layout = Partial<FormatRow> & Pick<FormatRow, 'pattern'>;

function parse(layout: Layout, line: string) {
  const format = compileRow({ name: 'test', samples: [{ text: '', message: '' }], ...layout });
  return createLineParser([format])(line, createContext('', 'UTC', Date.parse('2024-06-01')));
}

const ROWS = (FORMATS as readonly object[]).filter((format): format is FormatRow => 'pattern' in format);

it.each(ROWS)('the expressions of $name are sticky and name all their groups', ({ pattern, beforeTime }) => {
  for (const { source, sticky } of beforeTime ? [beforeTime, pattern] : [pattern]) {
    expect(sticky).toBe(true);
    const match = new RegExp(`${source}|`).exec('');
    expect(match).toHaveLength(1 + Object.keys(match?.groups ?? {}).length);
  }
});

// The parser tests the starts of all rows at once, which saves nothing if one of them matches every line.
it.each(ROWS.filter(({ after }) => after === undefined))('$name does not start on a sentence', (row) => {
  const start = row.beforeTime ?? row.pattern;
  expect(new RegExp(start).test('connection was reset by the peer')).toBe(false);
});

describe('a row', () => {
  it('fills the record from its groups, and makes fields of the others', () => {
    const pattern =
      /<(?<time>.+?)> (?<level>\w) (?<node>\S+) (?<component>\w+) (?<pid>\d+) (?<status>\d+) (?<id>\d+) /y;
    expect(parse({ pattern }, `<${TIME}> W db-1 api 812 503 7 slow`)).toEqual({
      line: 0,
      raw: '',
      format: 'test',
      timeMs: TIME_MS,
      level: 'warn',
      node: 'db-1',
      component: 'api',
      pid: 812,
      fields: { status: 503, id: '7' },
      message: 'slow',
    });
    expect(parse({ pattern }, '<yesterday> W db-1 api 812 503 7 slow')).toBeUndefined();
  });

  it('matches around a timestamp', () => {
    const layout = { beforeTime: /(?<node>\w+)@/y, pattern: / (?<component>\w+): /y };
    expect(parse(layout, `db@${TIME} api: up`)).toMatchObject({
      timeMs: TIME_MS,
      node: 'db',
      component: 'api',
      message: 'up',
    });
    expect(parse(layout, 'db@noon api: up')).toBeUndefined();
    expect(parse(layout, `db@${TIME} - api: up`)).toBeUndefined();
  });

  it('has the text after the match as its message if the group for it is unmatched', () => {
    const layout = { pattern: /> (?:"(?<message>.*)")?/y };
    expect(parse(layout, '> "up" 7')).toMatchObject({ message: 'up' });
    expect(parse(layout, '> "up')).toMatchObject({ message: '"up' });
  });

  it('does not match if its group for the level holds another word', () => {
    const pattern = /(?<level>\w+)> /y;
    expect(parse({ pattern }, 'Warning> slow')).toMatchObject({ level: 'warn' });
    expect(parse({ pattern }, 'Orders> slow')).toBeUndefined();
  });

  it.each([
    ['header', 'ERROR boom', 'boom'],
    ['time', `${TIME} boom`, 'ERROR boom'],
    ['time and level', `${TIME} ERROR boom`, `${TIME} boom`],
  ] as const)('is a prefix only before a line with the %s that it needs', (needs, line, nearMiss) => {
    const layout: Layout = { pattern: /(?<node>\w+)> /y, rest: 'line', needs };
    expect(parse(layout, `db> ${line}`)).toMatchObject({ node: 'db' });
    expect(parse(layout, `db> ${nearMiss}`)).toBeUndefined();
  });

  it('composes members from templates, whose groups must exist', () => {
    const pattern = /#(?<rank>\d) /y;
    expect(parse({ pattern, templates: { node: 'rank-{rank}' } }, '#3 up')).toMatchObject({
      node: 'rank-3',
      fields: undefined,
    });
    expect(() => parse({ pattern, templates: { node: '{id}' } }, '')).toThrow('has no group named id');
  });

  it.each([
    ['! [WARN] x', 'fatal'],
    ['E [WARN] x', 'error'],
    ['? [WARN] x', 'warn'],
    ['? x [WARN]', 'debug'],
  ])('takes the level from its map, the usual letters, the message or its default: %s', (line, level) => {
    const pattern = /(?<level>\S) /y;
    expect(
      parse({ pattern, levels: { fatal: '!' }, levelWords: 1, defaultLevel: 'debug' }, line),
    ).toMatchObject({ level });
  });

  it('parses the rest as a line or a header only if told to', () => {
    const pattern = /(?<pid>\d+)> /y;
    const line = `812> ERROR ${TIME} boom`;
    const parsed = { pid: 812, timeMs: TIME_MS, level: 'error', message: 'boom' };
    expect(parse({ pattern, rest: 'line' }, line)).toMatchObject({
      ...parsed,
      own: { raw: `ERROR ${TIME} boom` },
    });
    expect(parse({ pattern, rest: 'header' }, line)).toMatchObject({ ...parsed, own: undefined });
    expect(parse({ pattern }, line)).toMatchObject({ timeMs: undefined, message: `ERROR ${TIME} boom` });
  });
});
