import { describe, expect, it } from 'vitest';
import { ask, jsonLines } from '../../telemetry/spans/agents/fixtures.ts';

const nanos = (ms: number): string => `${Date.UTC(2026, 2, 1) + ms}000000`;
const span = (id: number, parent: number, startMs: number, endMs: number, attributes = {}, rest = {}) => ({
  traceId: 'a'.repeat(32),
  spanId: String(id).padStart(16, 'b'),
  ...(parent > 0 && { parentSpanId: String(parent).padStart(16, 'b') }),
  name: 'Carts/Get',
  startTimeUnixNano: nanos(startMs),
  endTimeUnixNano: nanos(endMs),
  attributes: Object.entries(attributes).map(([key, stringValue]) => ({ key, value: { stringValue } })),
  ...rest,
});
const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'app' } }] };
const files = (spans: object[]) => ({
  'traces.jsonl': jsonLines([{ resourceSpans: [{ resource, scopeSpans: [{ spans }] }] }]),
});
const query = async (spans: object[], sql: string): Promise<unknown> =>
  (await ask('query_sql', files(spans), { sql })).rows;

describe('the status of an RPC', () => {
  it.each([
    ['rpc.response.status_code', 'UNAVAILABLE', /failed/],
    ['rpc.status_code', 'NOT_FOUND', /rejected/],
    ['rpc.connect_rpc.error_code', 'deadline_exceeded', /failed/],
    ['rpc.response.status_code', '14', /^No failure/],
  ])('is read from %s=%s', async (name, value, verdict) => {
    const spans = Array.from({ length: 150 }, (_, i) => {
      const trace = { kind: 2, traceId: String(i).padStart(32, 'a') };
      return span(1, 0, i * 1000, i * 1000 + 20, { [name]: i < 100 ? 'OK' : value }, trace);
    });
    expect((await ask('analyze_logs', files(spans))).verdict).toMatch(verdict);
  });
});

describe('a span that is exported twice', () => {
  const first = span(1, 0, 0, 20);

  it.each([
    ['is one', first, 1],
    ['is one if its start is rounded up', { ...first, startTimeUnixNano: `${nanos(0).slice(0, -4)}1000` }, 1],
    ['is not another with its id', span(1, 0, 50, 70), 2],
  ])('%s', async (_, second, count) => {
    const spans = [first, second, second];
    expect((await ask('analyze_logs', files(spans))).verdict).toContain(`${count} span`);
    expect((await ask('reconstruct_trace', files(spans))).summary.spans).toBe(count);
    expect(await query(spans, 'SELECT count(*) FROM spans')).toEqual([[count]]);
  });
});

describe('the tokens of a response', () => {
  const usage = (operation: string, id: string) => ({
    'gen_ai.operation.name': operation,
    'gen_ai.usage.input_tokens': '100',
    'gen_ai.response.id': id,
  });
  const run = span(2, 1, 10, 90, { ...usage('invoke_agent', 'r1'), 'gen_ai.agent.name': 'Weather' });
  const chat = (id: number, startMs: number, response: string) =>
    span(id, 1, startMs, startMs + 10, usage('chat', response));

  it.each([
    ['once for a run and the call beside it', [run, chat(3, 20, 'r1')], { Weather: 100 }],
    ['for the run with its earlier calls', [run, chat(3, 20, 'r0'), chat(4, 40, 'r1')], { Weather: 200 }],
    ['apart for another response', [run, chat(3, 20, 'r2')], { Weather: 100, app: 100 }],
    ['once for two records of a call', [chat(3, 20, 'r1'), chat(4, 20, 'r1')], { app: 100 }],
    ['for each call that gets the same id', [chat(3, 20, 'r1'), chat(4, 40, 'r1')], { app: 200 }],
  ])('count %s', async (_, steps, tokens) => {
    const spans = [span(1, 0, 0, 100), ...steps];
    const { agents } = await ask('reconstruct_trace', files(spans));
    expect(Object.fromEntries(agents.map((row) => [row.agent, row.input_tokens]))).toEqual(tokens);
    const sql = `SELECT service, sum(attr(attrs, 'gen_ai.usage.input_tokens')) AS n FROM spans GROUP BY 1 HAVING n > 0`;
    expect(await query(spans, sql)).toEqual(Object.entries(tokens));
  });
});
