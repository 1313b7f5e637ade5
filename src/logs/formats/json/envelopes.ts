import { isObject, type JsonObject } from '../../../common/json.ts';
import type { LogEvent } from '../../event.ts';
import { unwrap } from '../envelopes/unwrap.ts';
import { type FormatContext, setRawJson } from '../format.ts';
import { isAmbiguousNode } from './keys.ts';
import { findMembers, type Member, type Members } from './members.ts';
import { recordsOfOtlp } from './otlp.ts';
import { isTargetHost, levelOfMembers, recordOfMembers, timeOfValue } from './record.ts';

/** The record or records in a parsed object. `text` is the message if no member holds one. */
export function recordOfObject(
  object: JsonObject,
  text: string,
  context: FormatContext,
): LogEvent | LogEvent[] {
  return readJsonEnvelope(object, context) ?? recordOfMembers(object, text, context);
}

/**
 * Reads an object that wraps other records: container logs, Loki, CloudWatch, OTLP, shippers. Undefined for a
 * plain record.
 */
function readJsonEnvelope(object: JsonObject, context: FormatContext): LogEvent | LogEvent[] | undefined {
  if (isObject(object.resourceLogs) || Array.isArray(object.resourceLogs))
    return recordsOfOtlp(object, context);
  if (typeof object.log === 'string' && object.message === undefined && object.msg === undefined)
    return unwrapMember(
      object,
      object.log,
      'time' in object && 'stream' in object ? 'docker-json' : 'container-json',
      context,
    );
  if (typeof object.line === 'string' && isObject(object.labels))
    return unwrapMember(object, object.line, 'loki-json', context);
  if (typeof object.textPayload === 'string')
    return unwrapMember(object, object.textPayload, 'gcp-json', context);
  if (Array.isArray(object.streams)) return lokiStreams(object.streams, context);
  if (isObject(object.data) && Array.isArray(object.data.result))
    return lokiStreams(object.data.result, context);
  const events = object.logEvents ?? object.events;
  if (Array.isArray(events) && events.length > 0 && events.every(hasMessage))
    return cloudWatch(object, events, context);
  if (Array.isArray(object.Records) && object.Records.length > 0 && object.Records.every(isObject))
    return object.Records.map((record) =>
      setRawJson(recordOfMembers(record, JSON.stringify(record), context), record),
    );
  if (typeof object.MESSAGE === 'string' && '__REALTIME_TIMESTAMP' in object)
    return unwrapMember(object, object.MESSAGE, 'journald-json', context);
  if (hasMessage(object) && 'ingestionTime' in object) return cloudWatch({}, [object], context)[0];
  if (typeof object.message === 'string')
    return isShipped(object, object.message)
      ? unwrapMember(object, object.message, 'beats-json', context)
      : undefined;
  return readExport(object, context);
}

/** Reads search results: Elasticsearch and OpenSearch hits, Splunk results and Datadog events. */
function readExport(object: JsonObject, context: FormatContext): LogEvent | LogEvent[] | undefined {
  const { _source: source, result, content, hits } = object;
  if (isObject(source)) return recordOfObject(source, JSON.stringify(source), context);
  if (isObject(result) && typeof result._raw === 'string')
    return unwrapMember(result, result._raw, 'splunk-json', context);
  if (isObject(content) && typeof content.message === 'string' && 'timestamp' in content)
    return recordOfObject(content, content.message, context);
  if (!isObject(hits) || !Array.isArray(hits.hits)) return undefined;
  return hits.hits
    .filter(isObject)
    .flatMap((hit) => setRawJson(recordOfObject(hit, JSON.stringify(hit), context), hit));
}

/** A JSON record or a timestamp at the start of a message. */
const HEADER = /^(?:\{"|\[?\d{4}-\d\d-\d\d[T ]\d)/;

/**
 * Whether a shipper (Filebeat, Vector, Fluent Bit) wrapped a line: it added source fields, or the line has
 * its own header.
 */
function isShipped(object: JsonObject, message: string): boolean {
  if ('log.level' in object || 'level' in object || 'severity' in object || 'logger_name' in object)
    return false;
  return (
    'agent' in object ||
    'beat' in object ||
    'input' in object ||
    'source_type' in object ||
    '_p' in object ||
    'kubernetes' in object ||
    HEADER.test(message)
  );
}

const hasMessage = (value: unknown): value is JsonObject =>
  isObject(value) && typeof value.message === 'string';

/** The record inside an envelope. The envelope supplies the fields that it lacks. */
function unwrapMember(object: JsonObject, inner: string, format: string, context: FormatContext): LogEvent {
  const outer = recordOfMembers(object, inner, context);
  const record = unwrap(inner, format, { ...outer, level: outer.level }, context);
  if (record.fields !== undefined && record.fields !== object)
    record.fields = mergeEnvelope(record.fields, object, inner);
  return record;
}

/**
 * The members of a record, followed by the other members of its envelope, such as a service or a trace ID.
 */
function mergeEnvelope(members: JsonObject, envelope: JsonObject, inner: string): JsonObject {
  const all = { ...members };
  for (const key in envelope) if (!(key in all) && envelope[key] !== inner) all[key] = envelope[key];
  return all;
}

function cloudWatch(object: JsonObject, events: JsonObject[], context: FormatContext): LogEvent[] {
  return events.map((event) => {
    const stream = event.logStreamName ?? object.logStream ?? object.logStreamName;
    const message = typeof event.message === 'string' ? event.message : '';
    const node = typeof stream === 'string' ? stream : undefined;
    const parts = { timeMs: timeOfValue(event.timestamp, context), node, fields: event };
    return setRawJson(unwrap(message, 'cloudwatch', parts, context), event);
  });
}

function lokiStreams(streams: unknown[], context: FormatContext): LogEvent[] | undefined {
  const events: LogEvent[] = [];
  for (const stream of streams) {
    if (!isObject(stream) || !isObject(stream.stream) || !Array.isArray(stream.values)) return undefined;
    const outer = recordOfMembers(stream.stream, '', context);
    for (const pair of stream.values) {
      if (!Array.isArray(pair) || typeof pair[1] !== 'string') continue;
      const timeMs = timeOfValue(pair[0], context);
      const parts = { timeMs, node: outer.node, level: outer.level, fields: stream.stream };
      events.push(setRawJson(unwrap(pair[1], 'loki-json', parts, context), pair));
    }
  }
  return events.length > 0 ? events : undefined;
}

/** The members that a record was built from. `labels` determine its level, node and format. */
export interface HeadMembers extends Pick<Members, 'time' | 'message' | 'pid'> {
  labels: Member[];
}

/**
 * For the index. Undefined for an envelope, a time in two members, or a level or node that comes from the
 * message.
 */
export function findHeadMembers(object: unknown, context: FormatContext): HeadMembers | undefined {
  if (!isObject(object) || ('date' in object && 'time' in object)) return undefined;
  if (readJsonEnvelope(object, { ...context }) !== undefined) return undefined;
  const members = findMembers(object);
  const { time, message, pid, level, node, service, component } = members;
  if (typeof message?.value !== 'string' || levelOfMembers(members, object) === undefined) return undefined;
  const namesNode = node !== undefined && !isAmbiguousNode(node.key) && !isTargetHost(node, object);
  if (!namesNode && component?.value === 'raft') return undefined;
  const labels = namesNode ? [level, node] : [level, node, service, component];
  return { time, message, pid, labels: labels.filter((label) => label !== undefined) };
}
