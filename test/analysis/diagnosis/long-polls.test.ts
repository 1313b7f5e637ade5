import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

/** Requests that take 12 ms for 200 seconds, and then 30 s. */
const msAt = (second: number): number => (second < 200 ? 12 : 30_000) + (second % 5);

function spans(route: string, query: string): string {
  const attributes = Object.entries({ 'http.route': route, 'url.query': query }).map(
    ([key, stringValue]) => ({
      key,
      value: { stringValue },
    }),
  );
  const list = Array.from({ length: 300 }, (_, second) => ({
    traceId: `a${second}`,
    spanId: 'b1',
    name: 'GET',
    kind: 2,
    attributes,
    startTimeUnixNano: `${Date.parse(timeAt(second))}000000`,
    endTimeUnixNano: `${Date.parse(timeAt(second)) + msAt(second)}000000`,
  }));
  const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'api' } }] };
  return JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans: list }] }] });
}

describe('a request that stays open on purpose', () => {
  it.each([
    ['/events/poll', 200, false],
    ['/v1/long-poll/orders', 200, false],
    ['/chat', 101, false],
    ['/polls/results', 200, true],
  ])('%s with the status %i is slow in a log: %s', async (path, status, isSlow) => {
    const log = logOf(
      300,
      (s) => `INFO request method=GET path=${path} status=${status} duration_ms=${msAt(s)}`,
    );
    const { page } = await diagnoseFiles({ 'api.log': log });
    expect(/took over|was slow/.test(page)).toBe(isSlow);
  });

  it.each([
    ['/events/poll', 'page=1', false],
    ['/pods', 'limit=5&watch=true', false],
    ['/pods', 'watch=false', true],
  ])('%s?%s is slow in spans: %s', async (route, query, isSlow) => {
    const { verdict } = await diagnoseFiles({ 'spans.json': spans(route, query) });
    expect(verdict).toMatch(isSlow ? /took over|was slow/ : /^No failure/);
  });
});
