/**
 * What a span means in a run of agents, by OpenTelemetry's GenAI conventions or those of OpenInference.
 *
 * A step is a span that stands for one action of an AI agent, such as a model call or a tool call.
 */

import { asNumber, asString, digestOf, type JsonObject } from '#common/json';
import { forEachAttribute } from '../readers/span-fields.ts';
import type { AgentStep, Span, SpanRecord } from '../span.ts';
import { CLAUDE_CONTENT, CLAUDE_EXECUTION, isClaudeSpan, readClaudeSpan } from './claude-spans.ts';

/** The name of a subagent whose type is not known. */
export const UNNAMED_SUBAGENT = 'subagent';

export const INPUT_TOKENS = 'gen_ai.usage.input_tokens';
export const OUTPUT_TOKENS = 'gen_ai.usage.output_tokens';
export const CACHED_TOKENS = 'gen_ai.usage.cache_read.input_tokens';
/** Set by readers that keep only the start of a call's input and result. */
export const CALL_DIGEST = 'tool.call.digest';
/** Set by readers that know whether a result can still come. */
export const CALL_STATE = 'tool.call.state';

/** The names of each value, the preferred one first. */
const NAMES = {
  operation: ['gen_ai.operation.name', 'openinference.span.kind'],
  agent: ['gen_ai.agent.name', 'agent.name'],
  tool: ['gen_ai.tool.name', 'tool.name'],
  input: ['gen_ai.tool.call.arguments', 'gen_ai.tool.args', 'input.value'],
  result: ['gen_ai.tool.call.result', 'gen_ai.output', 'output.value'],
  inputTokens: [INPUT_TOKENS, 'gen_ai.usage.prompt_tokens', 'llm.token_count.prompt'],
  outputTokens: [OUTPUT_TOKENS, 'gen_ai.usage.completion_tokens', 'llm.token_count.completion'],
  cachedTokens: [CACHED_TOKENS, 'llm.token_count.prompt_details.cache_read'],
} as const;

const MARKERS: ReadonlySet<string> = new Set([...NAMES.operation, ...NAMES.inputTokens, NAMES.tool[0]]);

const ROLES: ReadonlyMap<string, AgentStep['role']> = new Map([
  ['invoke_agent', 'agent'],
  ['agent', 'agent'],
  ['execute_tool', 'tool'],
  ['tool', 'tool'],
  ['handoff', 'handoff'],
  ...['chat', 'text_completion', 'generate_content', 'call_llm', 'llm'].map(
    (name) => [name, 'model'] as const,
  ),
]);

const CONVERSATIONS: ReadonlySet<unknown> = new Set(['transcript', 'rollout', 'mcp-log']);

const CONTENT =
  /^(?:(?:input|output)\.value|gen_ai\.(?:input|output|prompt|completion|system_instructions|tool\.args|tool\.call\.(?:arguments|result))|llm\.(?:input_messages|output_messages|prompts)|retrieval\.documents|tool\.call\.digest)(?:\.|$)/;

/** Whether an attribute holds what an agent read or wrote. */
export function isContentName(name: string): boolean {
  return CONTENT.test(name) || CLAUDE_CONTENT.has(name);
}

/**
 * Reads the step of a span; undefined if it has no part in a run of agents. Adds the token counts to the record under
 * their standard names.
 */
export function readStep(span: Span, { value, file, line }: SpanRecord): AgentStep | undefined {
  const list = value.attributes ?? value.tags;
  const isClaude = isClaudeSpan(span.operation);
  let isStep = isClaude;
  forEachAttribute(list, (key) => {
    isStep ||= MARKERS.has(key);
  });
  if (!isStep) return undefined;
  const all = new Map<string, unknown>();
  forEachAttribute(list, (key, found) => all.set(key, found));
  const claudeFields = isClaude ? readClaudeSpan(span.operation, all) : {};
  const get = (name: keyof typeof NAMES): unknown =>
    claudeFields[name] ??
    NAMES[name].map((key) => all.get(key)).find((found) => found !== undefined && found !== null);
  const [inputTokens, outputTokens] = [asNumber(get('inputTokens')), asNumber(get('outputTokens'))];
  if (inputTokens !== undefined && !all.has(INPUT_TOKENS)) addAttribute(list, INPUT_TOKENS, inputTokens);
  if (outputTokens !== undefined && !all.has(OUTPUT_TOKENS)) addAttribute(list, OUTPUT_TOKENS, outputTokens);
  const operation = asString(get('operation'))?.toLowerCase();
  const implied = get('tool') === undefined ? 'model' : 'tool';
  const role = operation === undefined ? implied : (ROLES.get(operation) ?? 'other');
  const name = span.operation.replace(/^(?:invoke_agent|execute_tool) /, '');
  const [input, result] = [get('input'), span.error ? (span.message ?? get('result')) : get('result')];
  const isComparable = role === 'tool' && input !== undefined && result !== undefined;
  const state = all.get(CALL_STATE);
  return {
    role,
    agent: asString(get('agent')) ?? (role === 'agent' ? name : undefined),
    name: asString(get('tool')) ?? name,
    digest: asString(all.get(CALL_DIGEST)) ?? (isComparable ? digestOf([input, result]) : undefined),
    inputDigest: role === 'tool' && input !== undefined ? digestOf([input]) : undefined,
    state: state === 'pending' || state === 'unanswered' ? state : undefined,
    inputTokens: inputTokens ?? 0,
    outputTokens: outputTokens ?? 0,
    cachedTokens: asNumber(get('cachedTokens')) ?? 0,
    responseId: asString(all.get('gen_ai.response.id')),
    isConversation: CONVERSATIONS.has(value.format),
    ...(isClaude && {
      callee: asString(claudeFields.callee),
      isExecution: span.operation === CLAUDE_EXECUTION,
    }),
    file,
    line,
  };
}

function addAttribute(list: unknown, key: string, value: number): void {
  if (Array.isArray(list)) list.push({ key, value });
  else Object.assign(list ?? {}, { [key]: value });
}

/** A step of a format that is not OpenTelemetry's. */
export interface StepParts {
  traceId: unknown;
  spanId: unknown;
  parentSpanId?: unknown;
  /** A value of `gen_ai.operation.name`. */
  operation: string;
  /** The agent, tool or model. */
  subject?: string | undefined;
  /** NaN if unknown. */
  startMs: number;
  endMs: number;
  error?: string | undefined;
  /** For a step outside any agent. */
  service?: string | undefined;
  attributes?: JsonObject;
}

const SUBJECTS: Readonly<Record<string, string>> = {
  invoke_agent: NAMES.agent[0],
  execute_tool: NAMES.tool[0],
  chat: 'gen_ai.request.model',
};

/** The step as an OTLP span that follows the GenAI conventions and names the format that it came from. */
export function stepToOtlp(format: string, parts: StepParts): JsonObject {
  const { traceId, spanId, parentSpanId, operation, subject, error, service } = parts;
  const nanos = (ms: number): string | undefined => (ms > 0 ? `${Math.round(ms * 1000)}000` : undefined);
  const key = SUBJECTS[operation];
  const attributes = { [NAMES.operation[0]]: operation, ...(key && { [key]: subject }), ...parts.attributes };
  return {
    format,
    traceId,
    spanId,
    parentSpanId,
    name: operation === 'step' ? subject : `${operation} ${subject ?? ''}`.trim(),
    startTimeUnixNano: nanos(parts.startMs),
    endTimeUnixNano: nanos(parts.endMs),
    // 2 is OTLP's status code for an error.
    status: error === undefined ? {} : { code: 2, message: error },
    attributes: Object.fromEntries(Object.entries(attributes).filter(([, found]) => (found ?? '') !== '')),
    resource: { attributes: { 'service.name': service } },
  };
}
