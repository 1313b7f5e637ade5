/** Translates the spans that Claude Code exports into the terms of OpenTelemetry's GenAI conventions. */

import { asNumber, asString } from '#common/json';

const PREFIX = 'claude_code.';
const OPERATIONS: Readonly<Record<string, string>> = {
  'claude_code.interaction': 'invoke_agent',
  'claude_code.llm_request': 'chat',
  'claude_code.tool': 'execute_tool',
};

/** The child of a tool's span that says whether the call failed. */
export const CLAUDE_EXECUTION = 'claude_code.tool.execution';
/** The attributes that hold what the agent read or wrote. */
export const CLAUDE_CONTENT: ReadonlySet<string> = new Set([
  'user_prompt',
  'user_system_prompt',
  'system_prompt_preview',
  'new_context',
  'response.model_output',
  'tool_input',
  'full_command',
]);

export function isClaudeSpan(operation: string): boolean {
  return operation.startsWith(PREFIX);
}

/** Claude Code counts the tokens of the cache apart from the other input tokens. */
export function readClaudeSpan(name: string, all: ReadonlyMap<string, unknown>): Record<string, unknown> {
  const operation = OPERATIONS[name] ?? 'step';
  const count = (key: string): number => asNumber(all.get(key)) ?? 0;
  const cachedTokens = count('cache_read_tokens');
  return {
    operation,
    ...(operation === 'invoke_agent' && { agent: 'main' }),
    ...(operation === 'execute_tool' && {
      tool: all.get('tool_name'),
      callee: ['Task', 'Agent'].includes(`${all.get('tool_name')}`)
        ? (asString(all.get('subagent_type')) ?? 'subagent')
        : undefined,
    }),
    ...(operation === 'chat' && {
      inputTokens: count('input_tokens') + count('cache_creation_tokens') + cachedTokens,
      outputTokens: count('output_tokens'),
      cachedTokens,
    }),
  };
}
