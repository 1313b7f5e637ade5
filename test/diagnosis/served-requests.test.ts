import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { every, log4j, service } from './write-log.ts';

// Services that log each request with its status and its duration; the cases are written for this test.

function served(fromS: number, toS: number, { status = 200, ms = 30, stepS = 1 } = {}): string {
  const took = (n: number): number => Math.round(ms * (0.8 + (n % 5) / 10));
  return every(
    stepS,
    fromS,
    toS,
    (n) => `info "request completed" "method":"GET","status":${status},"duration_ms":${took(n)}`,
  );
}
type Serving = Parameters<typeof served>[2];

/** An instance for each way in which it serves from 200 to 260 s. */
const instances = (...ways: Serving[]): Logs =>
  Object.fromEntries(
    ways.map((way, i) => [
      `shop-${i + 1}.log`,
      service(`shop-${i + 1}`)(served(0, 200), served(200, 260, way), served(260, 400)),
    ]),
  );
const first = (logs: Logs) => diagnoseLogs(logs)[0];

describe('instances that become slow', () => {
  const slow = { ms: 1_800 };

  it('are so together where none is spared', () =>
    expect(first(instances(slow, slow, slow))?.title).toBe('shop-1, shop-2 and shop-3 became slow together'));
  it('are not where one is', () => expect(first(instances(slow, slow, {}))?.title).not.toContain('together'));
  it('are not where one is far slower than the others', () =>
    expect(first(instances(slow, { ms: 300 }, { ms: 300 }))?.title).not.toContain('together'));
  it('are told with the load that came just then', () => {
    const rush = { ...slow, stepS: 0.1 };
    expect(first(instances(rush, rush))?.title).toMatch(/under 1\d times the normal load$/);
  });
  it('are no finding where only the load grows', () =>
    expect(diagnoseLogs(instances({ stepS: 0.1 }, { stepS: 0.1 }))).toEqual([]));
});

describe('answers with a server error', () => {
  it('are told of the instance that gives them, beside those that do not', () => {
    const found = first(instances({}, { status: 500 }, {}));
    expect(found).toMatchObject({ culprits: ['shop-2'], severity: 'medium' });
    expect(found?.summary).toContain('shop-1 and shop-3 showed no such rise');
  });
  it('are told with the load that came just then', () =>
    expect(first(instances({ status: 503, stepS: 0.1 }))?.title).toContain('times the normal load'));
  it('are no finding where they are few', () =>
    expect(diagnoseLogs(instances({ status: 500, stepS: 10 }, {}))).toEqual([]));
  it("are none where the fault is the caller's", () =>
    expect(diagnoseLogs(instances({ status: 404 }, {}))).toEqual([]));
});

describe('answers with a client error', () => {
  it.each([
    [401, 'tls-auth-failure'],
    [429, 'limit-reached'],
  ])('are a fault of the server that gives %i to its usual callers', (status, pattern) =>
    expect(first(instances({ status }))).toMatchObject({ pattern, culprits: ['shop-1'] }),
  );
  it('are none where they come in a rush, as when passwords are guessed', () =>
    expect(diagnoseLogs(instances({ status: 401, stepS: 0.1 }))).toEqual([]));

  const restartedAt = (s: number, status: number): Logs => ({
    'www.log': service('www')(served(0, 200), served(200, 260, { status }), served(260, 400)),
    'shop.log': log4j(
      every(1, 0, 400, 'INFO order # taken'),
      `${s} INFO received SIGTERM, shutting down`,
      `${s + 1} INFO starting server`,
    ),
  });

  it('are laid at the application whose restart they begin with', () =>
    expect(first(restartedAt(198, 422))).toMatchObject({ pattern: 'faulty-release', culprits: ['shop'] }));
  it('are not where that was long before', () => expect(diagnoseLogs(restartedAt(100, 422))).toEqual([]));
});

describe('the pods of a new release', () => {
  const ERRORS = (fromS: number, toS: number): string =>
    every(3, fromS, toS, 'error "no tax rule for the region"');
  const pod = (name: string, ...blocks: string[]): Logs => ({ [`${name}.log`]: service(name)(...blocks) });
  const old = (name: string, more: string): Logs =>
    pod(`shop-7f9c8d6b5-${name}`, served(0, 200), '200 info "received SIGTERM, shutting down"', more);
  const fresh = (name: string, way: Serving, more: string): Logs =>
    pod(`shop-5d8b7c9f4-${name}`, '195 info "starting server"', served(197, 400, way), more);
  const titleOf = (way: Serving, since = '', before = ''): string | undefined =>
    first({
      ...old('x2k4q', before),
      ...old('b9dwq', before),
      ...fresh('z4d4h', way, since),
      ...fresh('g42p8', way, since),
    })?.title;

  it('are told to be slower than those before', () =>
    expect(titleOf({ ms: 1_500 })).toBe('the new release of shop is slower'));
  it('are not where they take a little longer', () => expect(titleOf({ ms: 70 })).toBeUndefined());
  it('are told with errors that none wrote before', () =>
    expect(titleOf({}, ERRORS(198, 400))).toBe('the new release of shop logs new errors'));
  it('are not where those before wrote them too', () =>
    expect(titleOf({}, ERRORS(198, 400), ERRORS(2, 200))).toBeUndefined());
});
