import { describe, expect, it } from 'vitest';
import { answerOf } from './load-files.ts';

const timestamp = 1_700_000_000_000_000;
const part = (service: string | undefined, members: object): object => ({
  traceId: 'ab',
  id: '1',
  ...(service !== undefined && { localEndpoint: { serviceName: service } }),
  ...members,
});
const whole = (service: string, members: object = {}): object =>
  part(service, { name: 'get', kind: 'CLIENT', timestamp, duration: 9000, ...members });
const LATE_ERROR = { tags: { error: 'refused' } };
const SHARED = { kind: 'SERVER', shared: true, timestamp: timestamp + 1000, duration: 5000 };

async function rowsOf(spans: object[]): Promise<string[] | undefined> {
  const { trace } = await answerOf({ 'a.json': spans }, { traceId: 'ab' });
  return trace?.spans.map((row) => `${row.service} ${row.kind} ${row.duration_ms} ${row.status}`);
}

describe('Zipkin records with one id', () => {
  it.each([
    ['a late tag', [whole('web'), part('web', LATE_ERROR)], ['web client 9 error']],
    ['a late tag without an endpoint', [whole('web'), part(undefined, LATE_ERROR)], ['web client 9 error']],
    [
      'a flushed start and a duration',
      [part('web', { name: 'get', kind: 'CLIENT', timestamp }), part('web', { duration: 9000 })],
      ['web client 9 ok'],
    ],
    ['a copy with an error', [whole('web'), whole('web', LATE_ERROR)], ['web client 9 error']],
    [
      "a late tag for the server's side",
      [whole('web'), whole('db', SHARED), part('db', LATE_ERROR)],
      ['web client 9 ok', 'db server 5 error'],
    ],
    [
      'a late tag for a service that called itself',
      [whole('web'), whole('web', SHARED), part('web', { ...LATE_ERROR, shared: true })],
      ['web client 9 ok', 'web server 5 error'],
    ],
  ])('are merged in either order: %s', async (_name, spans, rows) => {
    expect(await rowsOf(spans)).toEqual(rows);
    expect(await rowsOf([...spans].reverse())).toEqual(rows);
  });

  it.each([
    ['another service', part('db', LATE_ERROR)],
    ['another start', part('web', { timestamp: timestamp + 5 })],
    ['the other side of the call', part('web', { shared: true })],
  ])('stay apart with %s', async (_name, other) => {
    expect(await rowsOf([whole('web'), other])).toHaveLength(2);
  });

  it('count as one span, also across files', async () => {
    const answer = await answerOf({ 'a.json': [whole('web')], 'b.json': [part('web', LATE_ERROR)] });
    expect(answer.summary).toMatchObject({ spans: 1, formats: [{ format: 'zipkin', spans: 1 }] });
    expect(answer.traces).toMatchObject([{ spans: 1, errors: 1 }]);
    expect(answer.warnings).toBeUndefined();
  });
});
