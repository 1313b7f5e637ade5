import { describe, expect, it } from 'vitest';
import { ask, at, jsonLines, problemsOf, Transcript } from './fixtures.ts';

const start = (): Transcript =>
  new Transcript().prompt('Run the tests').call('Bash', { command: 'make' }, 'ok');
const verdictOf = async (text: string): Promise<string> =>
  (await ask('analyze_logs', { 's.jsonl': text })).verdict;
const stream = (...records: object[]): string =>
  jsonLines([{ type: 'system', subtype: 'init' }, ...records].map((one) => ({ ...one, session_id: 's' })));

describe('retries', () => {
  const retry = (
    session: Transcript,
    error: object = { status: 529, error: { error: { message: 'Overloaded' } } },
  ) => session.add('system', {}, { subtype: 'api_error', error });
  const RETRY = { type: 'system', subtype: 'api_retry', error_status: 429, error: 'rate_limit' };

  it('are a failure at the end of a run', async () => {
    expect(await verdictOf(retry(retry(start())).text)).toMatch(/^main: .*2 attempts .*HTTP 529 Overloaded/);
    expect(await verdictOf(retry(start(), { cause: { code: 'ECONNRESET' } }).text)).toContain('ECONNRESET');
    expect(await problemsOf(stream(RETRY, RETRY))).toEqual(['failed main 1']);
  });

  it('are none if the model answers, also to a subagent', async () => {
    expect(await verdictOf(retry(start()).say('Done').text)).toMatch(/^No failure found/);
    const answer = { type: 'assistant', parent_tool_use_id: 't', message: { id: 'm', content: [] } };
    expect(await problemsOf(stream(RETRY, answer))).toEqual([]);
  });
});

describe('a background task', () => {
  const notice = (status: string): string =>
    `<task-notification>\n<task-id>b1</task-id>\n<status>${status}</status>\n<summary>exit code 2</summary>\n</task-notification>`;

  it.each([
    ['failed', ['failed main 1']],
    ['completed', []],
    ['stopped', []],
  ])('with the status %s gives %j', async (status, problems) => {
    const record = {
      type: 'system',
      subtype: 'task_notification',
      task_id: 'b1',
      status,
      summary: 'exit code 2',
    };
    expect(await problemsOf(stream({ type: 'result', subtype: 'success' }, record))).toEqual(problems);
    const session = start().add('queue-operation', {}, { content: notice(status) });
    expect(await problemsOf(session.prompt(notice(status)).say('Seen').text)).toEqual(problems);
  });

  it('is in the verdict, unless the agent only read of it', async () => {
    expect(await verdictOf(start().prompt(notice('failed')).text)).toMatch(/^main: a background task failed/);
    expect(await verdictOf(start().call('Read', {}, notice('failed')).text)).toMatch(/^No failure found/);
  });
});

describe('spans', () => {
  const span = (id: number, parent: number, name: string, attributes: object, status = {}) => ({
    traceId: 'a'.repeat(32),
    spanId: `${id}`.padStart(16, '0'),
    ...(parent > 0 && { parentSpanId: `${parent}`.padStart(16, '0') }),
    name,
    startTimeUnixNano: `${Date.parse(at(id))}000000`,
    endTimeUnixNano: `${Date.parse(at(60 - id))}000000`,
    attributes,
    status,
  });
  const usage = { input_tokens: 10, cache_read_tokens: 80, cache_creation_tokens: 10, output_tokens: 5 };
  const run = (prefix: string): string =>
    jsonLines([
      span(1, 0, `${prefix}.interaction`, { user_prompt: 'No space left on device' }),
      span(2, 1, `${prefix}.llm_request`, usage),
      span(3, 1, `${prefix}.tool`, { tool_name: 'Agent', subagent_type: 'scout' }),
      span(4, 3, `${prefix}.tool.execution`, {}),
      span(5, 4, `${prefix}.llm_request`, usage),
      span(6, 3, `${prefix}.tool`, { tool_name: 'Bash' }),
      span(7, 6, `${prefix}.tool.execution`, {}, { code: 2, message: 'ShellError' }),
    ]);

  it('of Claude Code give agents, tokens and failing tools', async () => {
    const answer = await ask('reconstruct_trace', { 's.jsonl': run('claude_code') });
    const work = { model_calls: 1, tool_calls: 1, input_tokens: 100, cached_tokens: 80, output_tokens: 5 };
    expect(answer.agents[0]).toMatchObject({ agent: 'main', ...work });
    expect(answer.agents[1]).toMatchObject({ agent: 'scout', parent: 'main', ...work });
    expect(answer.agents).toHaveLength(2);
    expect(answer.agent_problems).toMatchObject([
      { type: 'failing-tool', agent: 'scout', result: 'ShellError' },
    ]);
    expect(await verdictOf(run('claude_code'))).not.toContain('space');
  });

  it('of another program with the same attributes give none', async () => {
    expect((await ask('reconstruct_trace', { 's.jsonl': run('shop') })).agents).toBeUndefined();
  });

  it.each([
    [[1, 1, 1], ['repeated planner 3']],
    [[1, 2, 3], []],
  ])('with the objects %j as arguments give %j', async (orders, problems) => {
    const calls = orders.map((order, i) =>
      span(i + 2, 1, 'execute_tool find', [
        { key: 'gen_ai.tool.name', value: { stringValue: 'find' } },
        {
          key: 'gen_ai.tool.call.arguments',
          value: { kvlistValue: { values: [{ key: 'order', value: { intValue: order } }] } },
        },
        { key: 'gen_ai.tool.call.result', value: { arrayValue: {} } },
      ]),
    );
    const root = span(1, 0, 'invoke_agent planner', { 'gen_ai.operation.name': 'invoke_agent' });
    expect(await problemsOf(jsonLines([root, ...calls]))).toEqual(problems);
  });
});
