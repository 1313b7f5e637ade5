import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { maskedIn, patternsOf } from '#experiments/race/masks';
import { ignoring, snapshot } from '#experiments/race/outcome';
import { differencesOf } from '#experiments/race/pattern';
import { formatSchedule, parseSchedule } from '#experiments/race/schedule';

const id = randomUUID;

function compare(samples, observed) {
  const [pattern] = patternsOf([samples.map((one) => ({ observed: one }))]);
  return {
    masked: maskedIn([pattern]),
    paths: differencesOf(pattern, { observed }).map(({ path }) => path.join('.')),
  };
}

describe('the pattern of equal runs', () => {
  it('masks the order of rows, and still sees a row that differs', () => {
    const rows = (...counts) => counts.map((n) => ({ id: id(), n }));
    const samples = [rows(1, 2, 3), rows(3, 1, 2)];
    expect(compare(samples, rows(2, 3, 1))).toEqual({
      masked: ['the order of observed', 'observed.*.id'],
      paths: [],
    });
    expect(compare(samples, rows(2, 2, 1)).paths).toEqual(['observed']);
  });

  it('masks only the words of a text that vary', () => {
    const samples = [`job ${id()} took 12 ms: done`, `job ${id()} took 9 ms: done`];
    expect(compare(samples, `job ${id()} took 70 ms: done`).paths).toEqual([]);
    expect(compare(samples, `job ${id()} took 70 ms: lost`).paths).toEqual(['observed']);
  });

  it('masks keys that are ids', () => {
    const byId = (...owners) => Object.fromEntries(owners.map((owner) => [id(), owner]));
    const samples = [byId('ada', 'ben'), byId('ada', 'ben')];
    expect(compare(samples, byId('ada', 'ben')).paths).toEqual([]);
    expect(compare(samples, byId('ada')).paths).toEqual(['observed']);
  });

  it('tells a missing value from a masked one', () => {
    expect(compare([{ owner: id() }, { owner: id() }], { owner: null }).paths).toEqual(['observed.owner']);
    expect(compare([{ owner: id() }, { owner: id() }], {}).paths).toEqual(['observed.owner']);
  });

  it('sees one number given out twice, but lets two times be equal', () => {
    const samples = [
      [{ id: 1 }, { id: 2 }],
      [{ id: 5 }, { id: 6 }],
    ];
    expect(compare(samples, [{ id: 9 }, { id: 12 }]).paths).toEqual([]);
    expect(compare(samples, [{ id: 9 }, { id: 9 }]).paths).toEqual(['observed.1.id']);
    const at = (...seconds) => seconds.map((second) => `2027-01-10T07:00:0${second}Z`);
    expect(compare([at(1, 2), at(3, 4)], at(5, 5)).paths).toEqual([]);
  });

  it('follows an id at the end of a path or a key', () => {
    const carts = (one, other = one) => [`/a/carts/${one}`, `cart:${other}`];
    const samples = [carts(id()), carts(id())];
    expect(compare(samples, carts(id())).paths).toEqual([]);
    expect(compare(samples, carts(id(), id())).paths).toEqual(['observed.1']);
  });

  it('masks a duration in both orders if it varies in one', () => {
    const [, steady] = patternsOf([
      [{ ms: 2 }, { ms: 1 }],
      [{ ms: 1 }, { ms: 1 }],
    ]);
    expect(differencesOf(steady, { ms: 150 })).toEqual([]);
  });
});

describe('an outcome', () => {
  it('is copied as plain data', () => {
    const value = {
      at: new Date(0),
      map: new Map([['k', 1n]]),
      set: new Set([NaN]),
      error: new RangeError('no'),
      reply: new Response('', { status: 409 }),
      bytes: Buffer.from('hi'),
      skip() {},
    };
    expect(snapshot(Object.assign(value, { self: value }), 'it')).toEqual({
      at: '1970-01-01T00:00:00.000Z',
      map: { k: '1' },
      set: ['NaN'],
      error: 'RangeError: no',
      reply: { status: 409 },
      bytes: 'hi',
      self: '(circular)',
    });
  });

  it('is refused if it is too large', () => {
    const wide = Array.from({ length: 40 }).reduce((inner) => [inner, inner], 0);
    expect(() => snapshot(wide, 'The result of a')).toThrow('The result of a is too large to compare');
  });

  it.each([
    ['observed.*.id', { results: { a: { value: { id: 1 } } }, observed: [{ 'a.b': 3 }] }],
    ['observed[0].a.b', { results: { a: { value: { id: 1 } } }, observed: [{ id: 2 }] }],
    ['results.*.id', { results: { a: { value: {} } }, observed: [{ id: 2, 'a.b': 3 }] }],
  ])('loses %s', (path, rest) => {
    expect(
      ignoring([path])({ results: { a: { value: { id: 1 } } }, observed: [{ id: 2, 'a.b': 3 }] }),
    ).toEqual(rest);
  });
});

describe('a schedule', () => {
  it.each([
    'ada & ben',
    'ben:0 ada ben',
    'ada:1.5 ben ada',
    'ada/background:2 ben ada',
    'ben:1 ada:2 ben ada',
  ])('%s is read as it is printed', (text) => {
    expect(formatSchedule(parseSchedule(` ${text} `, ['ada', 'ben']))).toBe(text);
  });

  it.each(['', 'ada ben', 'ada:1', 'ada:1 ada ben', 'ada:-1 ben ada', 'ada ben:1 ada'])(
    '"%s" is refused',
    (text) => {
      expect(() => parseSchedule(text, ['ada', 'ben'])).toThrow('is no schedule of ada and ben');
    },
  );
});
