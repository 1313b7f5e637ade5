import { describe, expect, it } from 'vitest';
import { RequestLog } from '../../../src/facts/requests/request-log.ts';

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
  return log.facts('shop').map(({ trouble }) => trouble);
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
