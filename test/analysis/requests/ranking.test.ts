import { describe, expect, it } from 'vitest';
import { rankSuspects } from '#analysis/requests/suspects';
import { SystemMap } from '#telemetry/system/map';

const END_MS = 600_000;
const PERIOD = { startMs: 300_000, endMs: undefined };

const row = (component, more) => ({
  component,
  service: component,
  measure: 'errors',
  scope: 'own',
  harm: 0.8,
  period: PERIOD,
  why: component,
  file: 'f',
  line: 1,
  ...more,
});
const slow = (component, before, during, more = {}) =>
  row(component, { measure: 'time', scope: 'inclusive', times: { before, during }, ...more });
const short = (component) => row(component, { measure: 'saturation', scope: 'contributing', harm: 0.6 });

function rank(rows, { calls = [], hosts = {}, episode } = {}) {
  const map = new SystemMap();
  for (const [name, host] of Object.entries(hosts))
    map.add({ name: `${name}-0`, kind: 'instance', service: name, host });
  for (const [caller, callee] of calls) map.addCall(caller, callee);
  return rankSuspects(rows, map, { endMs: END_MS, episode });
}
const namesOf = (suspects) => suspects.map(({ component }) => component);
const CHAIN = [
  ['web', 'cart'],
  ['cart', 'db'],
];

describe('a latency', () => {
  it('goes to the deepest callee that adds as much, and the others only suffer', () => {
    const suspects = rank([slow('web', 50, 900), slow('cart', 20, 850), slow('db', 5, 800)], {
      calls: CHAIN,
    });
    expect(suspects).toMatchObject([{ component: 'db', suffering: ['web', 'cart'] }]);
  });

  it.each([
    ['adds little', slow('db', 5, 25, { harm: 0.5 })],
    ['begins later', slow('db', 5, 800, { period: { startMs: 400_000, endMs: undefined } })],
    [
      'is slow only in its tail',
      slow('db', 5, 800, { harm: 0.5, times: { before: 5, during: 800, share: 0.02 } }),
    ],
  ])('stays with the caller if the callee %s', (_, callee) => {
    expect(namesOf(rank([slow('cart', 20, 850), callee], { calls: CHAIN }))[0]).toBe('cart');
  });

  it('goes to a much faster service where calls are unknown', () => {
    expect(namesOf(rank([slow('cart', 40, 900, { harm: 0.9 }), slow('db', 5, 400)]))).toEqual(['db']);
    expect(namesOf(rank([slow('cart', 6, 900, { harm: 0.9 }), slow('db', 5, 400)]))).toEqual(['cart', 'db']);
  });

  it('goes to a callee that is short of a resource', () => {
    expect(namesOf(rank([slow('cart', 20, 850), short('db')], { calls: CHAIN }))).toEqual(['db']);
  });

  it('stays with services that call each other', () => {
    const calls = [
      ['a', 'b'],
      ['b', 'a'],
    ];
    expect(rank([slow('a', 5, 800), slow('b', 50, 800)], { calls })).toHaveLength(2);
  });
});

it('counts a busy resource only beside harm', () => {
  const busy = (name) => row(name, { measure: 'resource', scope: 'contributing', harm: 0.5 });
  const [first, second] = rank([row('a', { harm: 0.3 }), busy('a'), busy('b')]);
  expect(first).toMatchObject({ component: 'a', reasons: [{ measure: 'resource' }, { measure: 'errors' }] });
  expect(second.score).toBeLessThan(0.15);
});

it('prefers what goes on, unless an earlier episode is asked about', () => {
  const episode = { startMs: 10_000, endMs: 40_000 };
  const rows = [row('old', { harm: 1, period: episode }), row('new', { harm: 0.6 })];
  expect(namesOf(rank(rows))).toEqual(['new', 'old']);
  expect(namesOf(rank(rows, { episode }))).toEqual(['old', 'new']);
});

it('lets a broken object explain those that suffer from it', () => {
  const object = row('kubelet on oak', { measure: 'state', harm: 1, suffering: ['cart'] });
  expect(namesOf(rank([row('cart'), object]))).toEqual(['kubelet on oak']);
});

describe('a host', () => {
  const rows = ['a', 'b', 'c'].map((name) => row(name));
  const elsewhere = Object.fromEntries([...'defghi'].map((name) => [name, 'elm']));

  it('is first if it runs all abnormal services and few others', () => {
    const [first] = rank(rows, { hosts: { a: 'oak', b: 'oak', c: 'oak', ...elsewhere } });
    expect(first).toMatchObject({ component: 'oak', suffering: ['a', 'b', 'c'] });
  });

  it('is no suspect if it runs nearly everything, or only some of them', () => {
    expect(namesOf(rank(rows, { hosts: { a: 'oak', b: 'oak', c: 'oak', d: 'elm' } }))).not.toContain('oak');
    expect(namesOf(rank(rows, { hosts: { a: 'oak', b: 'oak', c: 'elm', ...elsewhere } }))).not.toContain(
      'oak',
    );
  });
});
