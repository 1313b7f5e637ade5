import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { startServer, textOf } from '../../../app/start-server.ts';
import { temporaryFolder } from '../../../formats/files/temporary-folder.ts';

export const SESSION = '0b6f3c1e-52aa-4c7e-9d11-7e5a0c9f2b44';
export const at = (second: number): string => new Date(Date.UTC(2026, 2, 1, 9, 0, second)).toISOString();
export const jsonLines = (records: readonly unknown[]): string =>
  records.map((record) => `${JSON.stringify(record)}\n`).join('');

/** Writes the records of one session. Each takes a second. */
export class Transcript {
  readonly records: Record<string, unknown>[] = [];
  /** The members that say which agent writes the next records. */
  thread: Record<string, unknown> = {};
  #count = 0;

  add(type: string, message: object, rest: object = {}): this {
    const n = ++this.#count;
    const ids = {
      parentUuid: n > 1 ? `u${n - 1}` : null,
      isSidechain: false,
      sessionId: SESSION,
      ...this.thread,
    };
    this.records.push({
      ...ids,
      type,
      message: { role: type, ...message },
      uuid: `u${n}`,
      timestamp: at(n),
      ...rest,
    });
    return this;
  }

  prompt(content: string, rest: object = {}): this {
    return this.add('user', { content }, rest);
  }

  say(text: string, id = `msg${this.#count}`, output = 5): this {
    return this.#block({ type: 'text', text }, id, output);
  }

  use(id: string, name: string, input: object, messageId = `msg${this.#count}`, output = 5): this {
    return this.#block({ type: 'tool_use', id, name, input }, messageId, output);
  }

  result(id: string, content: string, isError = false, rest: object = {}): this {
    return this.add(
      'user',
      { content: [{ type: 'tool_result', tool_use_id: id, content, is_error: isError }] },
      rest,
    );
  }

  call(name: string, input: object, content: string, isError = false): this {
    const id = `toolu_${this.#count}`;
    return this.use(id, name, input).result(id, content, isError);
  }

  #block(block: object, id: string, output: number): this {
    const usage = { input_tokens: 10, cache_read_input_tokens: 90, output_tokens: output };
    return this.add('assistant', { id, model: 'model-a', content: [block], usage });
  }

  get text(): string {
    return jsonLines(this.records);
  }
}

/** Calls a tool over MCP on a folder with these files. */
export async function ask(tool: string, files: Record<string, string>, args: object = {}) {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const result = await (await startServer(folder)).call(tool, {
    paths: [folder],
    ...(['analyze_logs', 'reconstruct_trace'].includes(tool) && { format: 'fields' }),
    ...args,
  });
  expect(result.isError, textOf(result)).not.toBe(true);
  return { ...result.structuredContent, text: textOf(result) };
}

export async function problemsOf(text: string, name = 'run.jsonl'): Promise<string[]> {
  const { agent_problems = [] } = await ask('reconstruct_trace', { [name]: text });
  return agent_problems.map(({ type, agent, count }) => `${type} ${agent} ${count}`);
}

/** What an analysis says about agents, one statement a line. */
export const agentFacts = ({ facts = [] }: { facts?: { topic: string; text: string }[] }): string =>
  facts.flatMap(({ topic, text }) => (topic === 'agents' ? text : [])).join('\n');
