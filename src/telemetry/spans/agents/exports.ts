/**
 * Converts the spans that the OpenAI Agents SDK and Langfuse export to OTLP, the OpenTelemetry format. Langfuse calls a
 * span an observation.
 */

import { asString, isObject, type JsonObject, membersOf } from '#common/json';
import { CACHED_TOKENS, INPUT_TOKENS, OUTPUT_TOKENS, stepToOtlp } from './step.ts';

/** The function that converts a span of either format to OTLP. Undefined for any other object. */
export function agentConverterOf(value: JsonObject): ((span: JsonObject) => JsonObject) | undefined {
  if (value.object === 'trace.span' && isObject(value.span_data)) return fromOpenAi;
  const isObservation =
    ('parentObservationId' in value && 'startTime' in value) ||
    ('parent_observation_id' in value && 'start_time' in value);
  return isObservation ? fromLangfuse : undefined;
}

/** Whether an object is the record with which the OpenAI Agents SDK opens a trace. */
export function isTraceHeader(value: unknown): boolean {
  return isObject(value) && value.object === 'trace' && 'workflow_name' in value;
}

const OPERATIONS: ReadonlyMap<unknown, string> = new Map([
  ['agent', 'invoke_agent'],
  ['function', 'execute_tool'],
  ['tool', 'execute_tool'],
  ['generation', 'chat'],
  ['response', 'chat'],
  ['handoff', 'handoff'],
]);

/** A time without a zone is in UTC. */
function parseMs(value: unknown): number {
  const text = asString(value) ?? '';
  return Date.parse(/(?:Z|[+-]\d\d:?\d\d)$/.test(text) ? text : `${text.replace(' ', 'T')}Z`);
}

function callAttributes(operation: string, { input, output }: JsonObject): JsonObject {
  const text = (value: unknown): unknown =>
    typeof value === 'object' && value !== null ? JSON.stringify(value) : value;
  return operation === 'execute_tool'
    ? { 'gen_ai.tool.call.arguments': text(input), 'gen_ai.tool.call.result': text(output) }
    : {};
}

function fromOpenAi(span: JsonObject): JsonObject {
  const data = membersOf(span.span_data);
  const operation = OPERATIONS.get(data.type) ?? 'step';
  const usage = membersOf(data.usage ?? membersOf(data.data).usage);
  const { message, data: detail } = membersOf(span.error);
  const name = data.name ?? data.model ?? (operation === 'step' ? data.type : undefined);
  return stepToOtlp('openai-agents', {
    traceId: span.trace_id,
    spanId: span.id,
    parentSpanId: span.parent_id,
    operation,
    subject: operation === 'handoff' ? `to ${asString(data.to_agent) ?? 'unknown'}` : asString(name),
    startMs: parseMs(span.started_at),
    endMs: parseMs(span.ended_at),
    error: isObject(span.error) ? (asString(membersOf(detail).error) ?? asString(message) ?? '') : undefined,
    service: 'workflow',
    attributes: {
      ...callAttributes(operation, data),
      [INPUT_TOKENS]: usage.input_tokens ?? usage.prompt_tokens,
      [OUTPUT_TOKENS]: usage.output_tokens ?? usage.completion_tokens,
      [CACHED_TOKENS]: membersOf(usage.input_tokens_details).cached_tokens,
    },
  });
}

/** The API and the UI write names in camel case, and exports to blob storage in snake case. */
function fromLangfuse(span: JsonObject): JsonObject {
  const operation = OPERATIONS.get(asString(span.type)?.toLowerCase()) ?? 'step';
  const details = membersOf(span.usageDetails ?? span.usage_details);
  /** The details are disjoint parts, such as `input` and `input_cached_tokens`. */
  const tokens = (side: string): unknown =>
    Object.entries(details).reduce(
      (sum, [key, count]) => sum + (key.includes(side) ? Number(count) : 0),
      0,
    ) ||
    membersOf(span.usage)[side] ||
    undefined;
  return stepToOtlp('langfuse', {
    traceId: span.traceId ?? span.trace_id,
    spanId: span.id,
    parentSpanId: span.parentObservationId ?? span.parent_observation_id,
    operation,
    subject: asString(operation === 'chat' ? (span.model ?? span.providedModelName ?? span.name) : span.name),
    startMs: parseMs(span.startTime ?? span.start_time),
    endMs: parseMs(
      span.endTime ?? span.end_time ?? (span.type === 'EVENT' && (span.startTime ?? span.start_time)),
    ),
    error: span.level === 'ERROR' ? (asString(span.statusMessage ?? span.status_message) ?? '') : undefined,
    service: asString(span.traceName ?? span.trace_name),
    attributes: {
      ...callAttributes(operation, span),
      [INPUT_TOKENS]: tokens('input'),
      [OUTPUT_TOKENS]: tokens('output'),
      [CACHED_TOKENS]: details.input_cached_tokens ?? details.cache_read_input_tokens,
    },
  });
}

/** The name of the Langfuse trace that encloses some observations. */
export function langfuseTraceName(envelope: JsonObject): string | undefined {
  const trace = membersOf(envelope.trace ?? envelope);
  return 'projectId' in trace || 'htmlPath' in trace ? asString(trace.name) : undefined;
}
