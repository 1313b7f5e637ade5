import { describe, expect, it } from 'vitest';
import { isTranscriptHead } from '#telemetry/spans/agents/transcript-head';
import { agentFacts, ask, at, jsonLines, problemsOf, SESSION } from './fixtures.ts';

type Line = [type: string, payload: object];

const event = (type: string, more = {}): Line => ['event_msg', { type, ...more }];
const item = (type: string, more = {}): Line => ['response_item', { type, ...more }];
const PROMPT = [item('message', { role: 'user' }), event('user_message')];
const ANSWER = item('message', { role: 'assistant' });
const use = (id: string, cmd = id): Line =>
  item('function_call', { name: 'shell', call_id: id, arguments: JSON.stringify({ cmd }) });
const call = (id: string, output: unknown, cmd = id): Line[] => [
  use(id, cmd),
  item('function_call_output', { call_id: id, output }),
];
const tokens = (total: number): Line =>
  event('token_count', {
    info: {
      total_token_usage: { input_tokens: total },
      last_token_usage: { input_tokens: 100, cached_input_tokens: 60, output_tokens: 5 },
    },
  });

function rollout(...lines: Line[]): string {
  const meta: Line = ['session_meta', { id: SESSION, instructions: 'Be brief. '.repeat(20_000) }];
  return jsonLines(
    [meta, ...PROMPT, ...lines].map(([type, payload], i) => ({ timestamp: at(i), type, payload })),
  );
}

describe('a rollout', () => {
  it.each([
    ['once the steps that a fork copied', 'a', { runs: 2, model_calls: 4, tool_calls: 2 }],
    ['the steps of two sessions that are alike', 'c', { runs: 3, model_calls: 6, tool_calls: 3 }],
  ])('counts %s', async (_, id, expected) => {
    const second = rollout(...call(id, 'ok', 'ls'), ANSWER, ...PROMPT, ...call('b', 'ok'), ANSWER);
    const files = {
      'a.jsonl': rollout(...call('a', 'ok', 'ls'), ANSWER),
      'b.jsonl': second.replace(SESSION, 'other'),
    };
    expect((await ask('reconstruct_trace', files)).agents).toMatchObject([expected]);
  });

  it('gives runs, calls and tokens, each once', async () => {
    const text = rollout(
      ...call('a', 'ok'),
      tokens(100),
      tokens(100),
      ANSWER,
      tokens(200),
      ...PROMPT,
      ANSWER,
    );
    const { agents, traces } = await ask('reconstruct_trace', { 'r.jsonl': text });
    expect(traces).toMatchObject([{ trace_id: SESSION }]);
    expect(agents).toMatchObject([
      { runs: 2, model_calls: 3, tool_calls: 1, input_tokens: 200, cached_tokens: 120 },
    ]);
  });

  it('gives no finding for what the agent read, with or without envelopes', async () => {
    const lines = ['a', 'b', 'c'].flatMap((id) => call(id, 'java.io.IOException: No space left on device'));
    const early = jsonLines([
      { id: SESSION, timestamp: at(0), instructions: null },
      ...lines.map(([, one]) => one),
    ]);
    for (const text of [rollout(...lines), early]) {
      const answer = await ask('analyze_logs', { 'r.jsonl': text });
      expect([answer.verdict, answer.findings]).toEqual([
        expect.stringMatching(/^No failure found/),
        undefined,
      ]);
      expect(agentFacts(answer)).toContain('3 tool calls');
    }
  });

  const timed = (id: string, code: number, seconds = 1): Line[] =>
    call(
      id,
      `Wall time: ${seconds} seconds\nProcess exited with code ${code}\nOutput:\nExit code: 7`,
      'make',
    );
  const retry = event('stream_error', { message: 'stream disconnected' });

  it.each<[string, Line[], string[]]>([
    [
      'an exit code in JSON',
      call('a', '{"output":"no","metadata":{"exit_code":2}}'),
      ['failing-tool main 1'],
    ],
    ['an exit code in a header', timed('a', 1), ['failing-tool main 1']],
    ['an exit code only in the output', timed('a', 0), []],
    ['calls that differ in timing', [1, 2, 3].flatMap((n) => timed(`c${n}`, 0, n)), ['repeated main 3']],
    ['an open call', [use('a')], ['pending main 1']],
    ['a call open at the end of its turn', [use('a'), event('turn_aborted')], ['no-result main 1']],
    ['an interrupted turn', [ANSWER, event('turn_aborted')], []],
    ['an error', [event('error', { message: 'usage limit' }), event('task_complete')], ['failed main 1']],
    ['retries at the end', [retry, retry], ['failed main 1']],
    ['retries with an answer', [retry, ANSWER], []],
  ])('with %s', async (_name, lines, problems) => {
    expect(await problemsOf(rollout(...lines))).toEqual(problems);
  });

  it('is not a log that has types and payloads, or quotes one', () => {
    expect(isTranscriptHead(jsonLines([{ timestamp: at(0), type: 'order', payload: {} }]))).toBe(false);
    expect(isTranscriptHead(jsonLines([{ id: SESSION, timestamp: at(0), instructions: 'Ring' }]))).toBe(
      false,
    );
    expect(isTranscriptHead(`${at(0)} INFO read ${rollout()}`)).toBe(false);
  });
});

describe('the events of codex exec', () => {
  const read = {
    id: 'i1',
    type: 'command_execution',
    command: 'cat old.log',
    status: 'completed',
    exit_code: 0,
  };
  const run = (end: object): string =>
    jsonLines([
      { type: 'thread.started', thread_id: SESSION },
      { type: 'turn.started' },
      {
        type: 'item.completed',
        item: { ...read, aggregated_output: 'ERROR java.lang.OutOfMemoryError: Java heap space' },
      },
      {
        type: 'item.completed',
        item: { id: 'i2', type: 'agent_message', text: 'The disk was full: ENOSPC' },
      },
      end,
    ]);

  it('give a run, and no finding for what it read', async () => {
    const text = run({ type: 'turn.completed', usage: { input_tokens: 90, output_tokens: 4 } });
    const answer = await ask('analyze_logs', { 'r.jsonl': text });
    expect(answer.findings).toBeUndefined();
    expect(agentFacts(answer)).toBe('1 agent made 1 tool call and used 94 tokens');
  });

  it('show a failed turn', async () => {
    const text = run({ type: 'turn.failed', error: { message: 'quota exceeded' } });
    expect((await ask('analyze_logs', { 'r.jsonl': text })).verdict).toContain('quota exceeded');
  });
});
