import { describe, expect, it } from 'vitest';
import { ask, at, jsonLines, problemsOf } from './fixtures.ts';

const nanos = (second: number): string => `${Date.parse(at(second))}000000`;

function otlp(...spans: [id: number, parent: number, attributes: object, rest?: object][]): string {
  const list = spans.map(([id, parent, attributes, rest]) => ({
    traceId: 'ab12',
    spanId: `a${id}`,
    parentSpanId: parent ? `a${parent}` : undefined,
    name: `step${id}`,
    startTimeUnixNano: nanos(id),
    endTimeUnixNano: nanos(60 - id),
    attributes: Object.entries(attributes).map(([key, value]) => ({
      key,
      value: { stringValue: `${value}` },
    })),
    ...rest,
  }));
  const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'app' } }] };
  return JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans: list.toReversed() }] }] });
}

describe('OpenTelemetry spans', () => {
  const genAi = (operation: string, rest: object) => ({ 'gen_ai.operation.name': operation, ...rest });
  const agent = genAi('invoke_agent', { 'gen_ai.agent.name': 'planner', 'gen_ai.usage.input_tokens': 30 });
  const tool = genAi('execute_tool', { 'gen_ai.tool.name': 'search' });

  it('take the nearest agent as their service, and count a total only if it has no parts', async () => {
    const text = otlp(
      [1, 0, agent],
      [2, 1, {}],
      [3, 2, genAi('chat', { 'gen_ai.usage.prompt_tokens': 30 })],
      [4, 1, tool],
      [5, 4, genAi('invoke_agent', { 'gen_ai.agent.name': 'reader', 'gen_ai.usage.input_tokens': 7 })],
    );
    const answer = await ask('reconstruct_trace', { 't.json': text }, { trace_id: 'ab12' });
    expect(answer.agents).toMatchObject([
      { agent: 'planner', input_tokens: 30, model_calls: 1, tool_calls: 1 },
      { agent: 'reader', parent: 'planner', input_tokens: 7 },
    ]);
    expect(answer.trace.spans.map(({ service }) => service)).toEqual([
      'planner',
      'app',
      'planner',
      'planner',
      'reader',
    ]);
    const sql =
      "SELECT service, sum(attr(attrs, 'gen_ai.usage.input_tokens')) FROM spans GROUP BY 1 HAVING service != 'app'";
    expect((await ask('query_sql', { 't.json': text }, { sql })).rows).toEqual([
      ['planner', 30],
      ['reader', 7],
    ]);
  });

  it('have no agents without the attributes', async () => {
    expect(
      (await ask('reconstruct_trace', { 't.json': otlp([1, 0, { 'agent.name': 'beat' }]) })).agents,
    ).toBeUndefined();
  });

  it('get the standard names for the tokens of OpenInference', async () => {
    const text = otlp([1, 0, { 'openinference.span.kind': 'LLM', 'llm.token_count.completion': 4 }]);
    const { trace } = await ask('reconstruct_trace', { 't.json': text }, { trace_id: 'ab12' });
    expect(trace.span_details[0].attributes['gen_ai.usage.output_tokens']).toBe('4');
  });

  it('repeat only if input and result are recorded', async () => {
    const calls = (attributes: object) =>
      otlp([1, 0, agent], [2, 1, attributes], [3, 1, attributes], [4, 1, attributes]);
    const recorded = { ...tool, 'input.value': 'q', 'output.value': 'none' };
    expect(await problemsOf(calls(recorded))).toEqual(['repeated planner 3']);
    expect(await problemsOf(calls(tool))).toEqual([]);
  });

  it('lack a result only if their parent ended', async () => {
    const open = { endTimeUnixNano: undefined };
    expect(await problemsOf(otlp([1, 0, agent], [2, 1, tool, open]))).toEqual(['no-result planner 1']);
    expect(await problemsOf(otlp([1, 0, agent, open], [2, 1, tool, open]))).toEqual(['pending planner 1']);
  });

  it("show a tool's error, masked, and draw no finding from it", async () => {
    const text = otlp(
      [1, 0, agent],
      [2, 1, tool, { status: { code: 2, message: 'OutOfMemoryError password=Xk29sLq81mZ' } }],
    );
    const answer = await ask('analyze_logs', { 't.json': text });
    expect(answer.verdict).toContain('1 of 1 call of search failed');
    expect(answer.text).toContain('search failed with "OutOfMemoryError password=[REDACTED]"');
    expect(JSON.stringify(answer)).not.toMatch(/Xk29sLq81mZ|no message/);
    expect(answer.findings ?? []).toEqual([]);
  });

  it.each([
    ['no end', { endTimeUnixNano: undefined }],
    ['the end 0', { endTimeUnixNano: '0' }],
    ['an earlier end', { endTimeUnixNano: nanos(3) }],
    ['another name and no attributes', { endTimeUnixNano: undefined, name: 'call', attributes: [] }],
  ])('count once if they were exported before with %s', async (_, early) => {
    const chat = genAi('chat', { 'gen_ai.usage.input_tokens': 9 });
    const files = { 't.json': otlp([1, 0, agent], [2, 1, chat], [2, 1, genAi('chat', {}), early]) };
    const answer = await ask('reconstruct_trace', files);
    expect(answer.traces).toMatchObject([{ spans: 2 }]);
    expect(answer.agents).toMatchObject([{ model_calls: 1, input_tokens: 9 }]);
  });

  it('are one row in SQL if they were exported at their start too, but two if they only share an id', async () => {
    const rowsWith = async (other: object) => {
      const files = { 't.json': otlp([1, 0, {}], [1, 0, {}, other], [2, 1, tool], [2, 1, tool, other]) };
      return (await ask('query_sql', files, { sql: 'SELECT count(*), count(duration_ms) FROM spans' })).rows;
    };
    expect(await rowsWith({ endTimeUnixNano: undefined })).toEqual([[2, 2]]);
    expect(await rowsWith({ startTimeUnixNano: nanos(9) })).toEqual([[4, 4]]);
  });

  it('may have integers as ids and times', async () => {
    const span = (span_id: number, parent: object | null) => ({
      name: 'call',
      context: { trace_id: 255, span_id },
      parent,
      start_time: Number(nanos(1)),
      end_time: Number(nanos(2)),
      attributes: parent ? tool : agent,
    });
    const text = JSON.stringify({ spans: [span(2, { span_id: 1 }), span(1, null)] });
    const answer = await ask('reconstruct_trace', { 't.json': text }, { trace_id: 'ff' });
    expect(answer.agents).toMatchObject([{ agent: 'planner', tool_calls: 1 }]);
    expect(answer.trace.duration_ms).toBeCloseTo(1000);
  });
});

describe('the OpenAI Agents SDK', () => {
  function run(turns: number, work: (i: number) => object): string {
    const span = (id: string, parent_id: string | null, second: number, span_data: object) => ({
      ...{ object: 'trace.span', id, trace_id: 'trace_1', parent_id, span_data, error: null },
      ...{ started_at: at(second), ended_at: at(second + 1) },
    });
    const spans = Array.from({ length: turns }, (_, i) => [
      span(`span_a${i}`, null, 3 * i, { type: 'agent', name: 'desk' }),
      span(`span_w${i}`, `span_a${i}`, 3 * i, work(i)),
      span(`span_h${i}`, `span_a${i}`, 3 * i + 1, { type: 'handoff', to_agent: 'desk' }),
    ]);
    return jsonLines([{ object: 'trace', id: 'trace_1', workflow_name: 'Help' }, ...spans.flat()]);
  }
  const think = () => ({ type: 'generation', usage: { input_tokens: 8, output_tokens: 2 } });

  it('gives tokens by agent', async () => {
    const answer = await ask('reconstruct_trace', { 't.jsonl': run(2, think) });
    expect(answer.agents).toMatchObject([{ agent: 'desk', runs: 2, input_tokens: 16, output_tokens: 4 }]);
    expect(answer.warnings).toBeUndefined();
  });

  it('shows handoffs in a loop, unless there is work between them', async () => {
    expect(await problemsOf(run(4, think))).toEqual(['repeated desk 4']);
    expect(
      await problemsOf(run(4, (i) => ({ type: 'function', name: 'f', input: `${i}`, output: 'ok' }))),
    ).toEqual([]);
  });
});

describe('Langfuse', () => {
  const common = {
    traceId: 'cd34',
    startTime: at(1),
    endTime: at(2),
    level: 'DEFAULT',
    parentObservationId: 'o1',
  };
  const observations = [
    { ...common, id: 'o1', type: 'AGENT', name: 'helper', parentObservationId: null },
    {
      ...common,
      id: 'o2',
      type: 'GENERATION',
      usageDetails: { input: 5, input_cached_tokens: 20, output: 3, total: 28 },
    },
    { ...common, id: 'o3', type: 'TOOL', name: 'fetch', level: 'ERROR', statusMessage: 'gone' },
  ];

  it.each([
    ['a download', JSON.stringify({ trace: { name: 'chat', observations }, observations }, null, 2)],
    ['a page of the API', JSON.stringify({ data: observations, meta: {} })],
    ['JSON lines', jsonLines(observations)],
    ['a list', JSON.stringify(observations)],
  ])('is read from %s', async (_, text) => {
    expect((await ask('analyze_logs', { 't.json': text })).summary).toMatchObject({ spans: 3, events: 0 });
    const answer = await ask('reconstruct_trace', { 't.json': text });
    expect(answer.agents).toMatchObject([{ agent: 'helper', input_tokens: 25, output_tokens: 3 }]);
    expect(answer.agent_problems).toMatchObject([{ type: 'failing-tool' }]);
  });

  it('leaves a log with other observations a log', async () => {
    const text = jsonLines([
      { time: at(1), level: 'info', msg: 'measured', observations: [{ id: 1, startTime: at(1) }] },
    ]);
    expect((await ask('analyze_logs', { 'app.log': text })).summary.events).toBe(1);
  });
});

it('query_logs searches the text of an export of the OpenAI Agents SDK', async () => {
  const span = (name: string) => ({
    object: 'trace.span',
    id: `span_${name}`,
    trace_id: 'trace_1',
    started_at: at(1),
    ended_at: at(2),
    span_data: { type: 'agent', name },
  });
  const files = { 't.jsonl': jsonLines([span('planner'), span('reader')]) };
  expect((await ask('query_logs', files, { text: 'planner' })).total).toBe(1);
});
