import { describe, expect, it } from 'vitest';
import { ask } from '../../../../telemetry/spans/agents/fixtures.ts';

const count = async (text: string): Promise<number> => (await ask('query_logs', { 'a.json': text })).total;

describe.each([undefined, 2])('JSON with the indent %s', (indent) => {
  it.each([
    [[]],
    [{ took: 1, timed_out: false, hits: { total: { value: 0 }, hits: [] } }],
    [{ status: 'success', data: { resultType: 'streams', result: [] } }],
    [{ value: [] }],
    [{ logEvents: [], nextToken: 'a' }],
    [{ events: [], searchedLogStreams: [] }],
  ])('has no records if it is the empty export %j', async (value) => {
    expect(await count(`${JSON.stringify(value, null, indent)}\n`)).toBe(0);
  });

  it.each([
    { status: 'error', error: 'query timed out', data: [] },
    { time: '2026-03-01T09:00:00Z', rows: [] },
    { code: 500, tags: [] },
  ])('is a record if it says something beside an empty list: %j', async (value) => {
    expect(await count(`${JSON.stringify(value, null, indent)}\n`)).toBe(1);
  });
});

it('keeps an empty list that a program printed', async () => {
  expect(await count('[]\nloaded 0 jobs\n')).toBe(2);
});
