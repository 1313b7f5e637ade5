import { describe, expect, it } from 'vitest';
import { isTranscriptHead } from '#telemetry/spans/agents/transcript-head';
import { agentFacts, ask, at, jsonLines, problemsOf, SESSION, Transcript } from './fixtures.ts';

const start = (): Transcript => new Transcript().prompt('Find the fault');
const TASK = { subagent_type: 'scout', prompt: 'List the queues' };
const TREE = [
  { agent: 'main', depth: 0, model_calls: 2, tool_calls: 1, input_tokens: 200, output_tokens: 10 },
  { agent: 'scout', parent: 'main', depth: 1, model_calls: 2, tool_calls: 1, input_tokens: 200 },
];

function delegation(
  thread: Record<string, unknown>,
  toolUseResult: object,
  prompt = TASK.prompt,
): Transcript {
  const session = start().use('toolu_task', 'Task', TASK);
  session.thread = thread;
  session.prompt(prompt, { parentUuid: null }).call('Bash', { command: 'ls' }, 'a b').say('Two');
  session.thread = {};
  return session.result('toolu_task', 'Two', false, { toolUseResult }).say('Done');
}

describe('the tree of agents', () => {
  it('links a sidechain by its prompt', async () => {
    const answer = await ask('reconstruct_trace', { 's.jsonl': delegation({ isSidechain: true }, {}).text });
    expect(answer.agents).toMatchObject(TREE);
    expect(answer.warnings).toBeUndefined();
  });

  it('links a file of its own by the id of the agent, and ignores the totals in the result', async () => {
    const totals = { agentId: 'a1', usage: { input_tokens: 9000, output_tokens: 9000 } };
    const { records } = delegation({ isSidechain: true, agentId: 'a1' }, totals, 'Other words');
    const main = { [`${SESSION}.jsonl`]: jsonLines(records.filter((one) => !one.isSidechain)) };
    const files = {
      ...main,
      [`${SESSION}/subagents/agent-a1.jsonl`]: jsonLines(records.filter((one) => one.isSidechain)),
    };
    const answer = await ask('reconstruct_trace', files, { trace_id: SESSION });
    const sql = "SELECT service, sum(attr(attrs, 'gen_ai.usage.output_tokens')) FROM spans GROUP BY 1";
    expect((await ask('query_sql', files, { sql })).rows).toEqual([
      ['main', 10],
      ['scout', 10],
    ]);
    expect(answer.agents).toMatchObject(TREE);
    expect(answer.trace.spans).toContainEqual(
      expect.objectContaining({ service: 'scout', span_id: 'agent-a1', parent_span_id: 'toolu_task' }),
    );
    expect((await ask('reconstruct_trace', main)).warnings).toEqual([expect.stringContaining('1 subagent')]);
  });

  it('is read from a stream without times', async () => {
    const { records } = delegation({ parent_tool_use_id: 'toolu_task' }, {});
    const session_id = SESSION;
    const stream = jsonLines([
      { type: 'system', subtype: 'init', session_id },
      ...records.map(({ type, message, parent_tool_use_id = null }) => ({
        type,
        message,
        parent_tool_use_id,
        session_id,
      })),
      {
        type: 'result',
        subtype: 'error_max_turns',
        session_id,
        usage: { input_tokens: 20, output_tokens: 70 },
      },
    ]);
    expect((await ask('analyze_logs', { 'out.jsonl': stream })).verdict).toContain('error_max_turns');
    const answer = await ask('reconstruct_trace', { 'out.jsonl': stream });
    expect(answer.agents).toMatchObject([{ ...TREE[0], output_tokens: 70 }, TREE[1]]);
    expect(answer.agent_problems).toMatchObject([
      { type: 'failed', summary: expect.stringContaining('error_max_turns') },
    ]);
  });

  it('counts a message on several lines once', async () => {
    const session = start().say('Looking', 'm1', 2).use('t1', 'Read', {}, 'm1', 40).result('t1', 'ok');
    expect((await ask('reconstruct_trace', { 's.jsonl': session.text })).agents).toMatchObject([
      { model_calls: 1, input_tokens: 100, cached_tokens: 90, output_tokens: 40 },
    ]);
  });
});

describe('calls', () => {
  const open = (): Transcript => start().use('t1', 'Bash', { command: 'make' }, 'm1');
  const thrice = (step: (session: Transcript, i: number) => Transcript): Transcript =>
    [0, 1, 2].reduce(step, start());
  const poll = (session: Transcript): Transcript => session.call('Bash', { command: 'status' }, 'waiting');

  it.each([
    ['a call that the run went past', open().say('Moving on'), ['no-result main 1']],
    ['a call before the next answered prompt', open().prompt('Hello?').say('Yes'), ['no-result main 1']],
    ['a call at the end', open(), ['pending main 1']],
    ['a call before a queued prompt', open().prompt('Also this'), ['pending main 1']],
    ['a slower parallel call', open().use('t2', 'Read', {}, 'm1').result('t2', 'ok'), ['pending main 1']],
    ['an answered call', open().result('t1', 'ok').say('Built'), []],
    ['a failed call', open().result('t1', 'exit 2', true), ['failing-tool main 1']],
    ['the same call three times', thrice(poll), ['repeated main 3']],
    ['polling until the result changes', thrice(poll).call('Bash', { command: 'status' }, 'done'), []],
    [
      'polling with pauses',
      thrice((s) => poll(poll(s).call('Bash', { command: 'sleep 5' }, ''))).call(
        'Bash',
        { command: 'status' },
        'done',
      ),
      [],
    ],
    ['polling that is given up', thrice(poll).call('Bash', { command: 'ls' }, 'done'), ['repeated main 3']],
    ['the same call twice', poll(poll(start())), []],
    [
      'two calls in turn',
      poll(thrice((s) => poll(s).call('Read', {}, 'same'))),
      ['repeated main 3', 'repeated main 3'],
    ],
    ['results that differ late', thrice((s, i) => s.call('Bash', {}, `${'x '.repeat(5000)}${i}`)), []],
    ['inputs that differ', thrice((s, i) => s.call('Bash', { i }, 'ok')), []],
    ['edits in between', thrice((s, i) => poll(s).call('Edit', { i }, 'ok')), []],
    ['prompts in between', thrice((s) => poll(s).prompt('Again')), []],
  ])('%s', async (_, session, expected) => {
    expect(await problemsOf(session.text)).toEqual(expected);
  });

  it('accept a last line that is still being written, but not a damaged one before it', async () => {
    const cut = `${open().text}{"parentUuid":"u2","isSide`;
    const answer = await ask('analyze_logs', { 's.jsonl': cut });
    expect(answer.verdict).toMatch(/^No failure/);
    expect(agentFacts(answer)).toContain('no result yet');
    expect(answer.warnings).toBeUndefined();
    expect((await ask('analyze_logs', { 's.jsonl': `${cut}\n` })).verdict).toMatch(/^Partial/);
  });

  it('show the input of a repeated call in the trace, however short it was', async () => {
    const session = thrice(poll).add('assistant', { content: [] }, { timestamp: at(900) });
    const { trace } = await ask('reconstruct_trace', { 's.jsonl': session.text }, { trace_id: SESSION });
    expect(JSON.stringify(trace.span_details)).toContain('status');
  });

  it('make no agent a suspect', async () => {
    const sessions = [0, 1, 2, 3, 4, 5].map((n) => {
      const session = start();
      for (let i = 0; i < 20; i++) session.call('Bash', { i }, 'exit 1', true);
      return [`${n}.jsonl`, session.text.replaceAll(SESSION, `session-${n}`)];
    });
    expect((await ask('reconstruct_trace', Object.fromEntries(sessions))).suspects).toBeUndefined();
  });

  it('show their input and error in the trace, without secrets', async () => {
    const session = start().call('Bash', { command: 'login password=hunter2abc' }, 'denied', true);
    const { text } = await ask('reconstruct_trace', { 's.jsonl': session.text }, { trace_id: SESSION });
    expect(text).toMatch(/login password=\[REDACTED\]/);
    expect(text).toContain('denied');
  });
});

describe('what an agent read', () => {
  const log = Array.from(
    { length: 30 },
    (_, i) => `${at(i)} ERROR java.lang.OutOfMemoryError: Java heap space; db-1:5432 connection refused`,
  ).join('\n');
  const session = new Transcript().prompt(log.repeat(400)).say(log);
  for (let i = 0; i < 40; i++) session.call('Bash', { command: `tail ${i}.log` }, log, i > 20);

  it('is no evidence', async () => {
    const answer = await ask('analyze_logs', {
      [`${SESSION}.jsonl`]: session.text,
      [`${SESSION}/tool-results/toolu_3.txt`]: log,
      [`${SESSION}/subagents/workflows/wf_1/journal.jsonl`]: jsonLines([{ type: 'result', result: log }]),
      [`${SESSION}/subagents/agent-a1.meta.json`]: '{"agentType":"scout","description":"connection refused"}',
    });
    expect(answer.verdict).toBe('main: 19 of 40 calls of Bash failed.');
    expect(answer.findings ?? []).toEqual([]);
    expect(answer.changes).toBeUndefined();
    expect(agentFacts(answer)).toMatch(/Bash failed, the first with "\S+ ERROR java.lang.OutOfMemoryError/);
  });

  it('is evidence in a log beside the transcript', async () => {
    const answer = await ask('analyze_logs', { 's.jsonl': session.text, 'tool-results/app.log': log });
    expect(answer.changes).toMatchObject([{ file: 'tool-results/app.log', count: 30 }]);
  });

  it('can be searched', async () => {
    expect((await ask('query_logs', { 's.jsonl': session.text }, { text: 'tail 7.log' })).total).toBe(1);
  });
});

describe('isTranscriptHead', () => {
  it.each([
    [true, start().text],
    [true, start().text.slice(0, 60)],
    [true, jsonLines([{ type: 'summary', summary: 'Queues', leafUuid: 'u9' }])],
    [false, jsonLines([{ type: 'user', sessionId: 's1', message: 'logged in' }])],
    [false, jsonLines([{ type: 'system', session_id: 's1', level: 'error' }])],
    [false, `${at(0)} INFO started\n${at(1)} INFO the agent wrote:\n${start().text}`],
  ])('is %s for %s', (expected, head) => {
    expect(isTranscriptHead(head)).toBe(expected);
  });
});

describe('a forked session', () => {
  const work = (): Transcript =>
    start().call('Read', { path: 'a' }, 'text').call('Bash', {}, 'exit 2', true).say('Done');
  const asFork = ({ records }: Transcript): string =>
    jsonLines(records.map((record) => ({ ...record, sessionId: 'fork', uuid: `new-${record.uuid}` })));

  it('counts only what it added to its parent', async () => {
    const fork = work().prompt('Go on').call('Read', { path: 'b' }, 'more').say('Done again');
    const files = { 'a-fork.jsonl': asFork(fork), 'parent.jsonl': work().text };
    const answer = await ask('reconstruct_trace', files);
    expect(answer.agents).toMatchObject([{ runs: 2, model_calls: 5, tool_calls: 3, input_tokens: 500 }]);
    expect(answer.agent_problems).toMatchObject([{ count: 1, trace_id: SESSION }]);
    const sql = "SELECT sum(attr(attrs, 'gen_ai.usage.input_tokens')) FROM spans";
    expect((await ask('query_sql', files, { sql })).rows).toEqual([[500]]);
  });

  it('leaves the subagents with the parent', async () => {
    const parent = delegation({ isSidechain: true }, {});
    const fork = new Transcript();
    fork.records.push(...parent.records.filter(({ isSidechain }) => !isSidechain));
    const answer = await ask('reconstruct_trace', { 'a.jsonl': asFork(fork), 'b.jsonl': parent.text });
    expect(answer.agents).toMatchObject(TREE);
    expect(answer.warnings).toBeUndefined();
  });

  it('is not one that has the same ids for other calls', async () => {
    const other = start().call('Read', { path: 'c' }, 'text');
    const answer = await ask('reconstruct_trace', { 'a.jsonl': asFork(other), 'b.jsonl': work().text });
    expect(answer.agents).toMatchObject([{ runs: 2, tool_calls: 3 }]);
  });
});
