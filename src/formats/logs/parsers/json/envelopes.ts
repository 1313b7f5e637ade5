/**
 * Separates a JSON log record from its envelope, which is what a collector or an export put around it, such
 * as Docker's `{"log": ...}`. A shipper is a collector such as Filebeat. `Members` are an object's time,
 * level, message and similar members (`members.ts`).
 */
import { isObject, type JsonObject, membersOf } from '#common/json';
import { isProblem, type LogEvent } from '../../event.ts';
import { isErrorName, withoutMetadata } from '../../fields/attributes.ts';
import { unwrap } from '../envelopes/unwrap.ts';
import { createEvent, type EventParts, type FormatContext } from '../format.ts';
import { LEVELS } from '../text/levels.ts';
import { declaredInstance, onHost } from './instance.ts';
import { findMembers, HEADER, isLogLine, isVagueLevel, type Member, type Members } from './members.ts';
import { isLabel, levelOfMembers, partsOfEnvelope, recordOfMembers } from './record.ts';

/**
 * The record in a parsed object.
 * @param text the message, if no member holds one
 * @param shared the members of the objects around a list of records
 */
export function recordOfObject(
  object: JsonObject,
  text: string,
  context: FormatContext,
  members: Members = findMembers(object),
  shared?: JsonObject,
): LogEvent {
  const inner = nestedRecord(object, members);
  if (inner !== undefined) {
    const innerText = JSON.stringify(inner);
    const record = readRecord(inner, innerText, context, findMembers(inner), { ...shared, ...object });
    record.own ??= { raw: innerText, rest: undefined, lacksFields: false };
    return record;
  }
  return readRecord(object, text, context, members, shared);
}

function readRecord(
  object: JsonObject,
  text: string,
  context: FormatContext,
  members: Members,
  shared: JsonObject | undefined,
): LogEvent {
  const line = members.message?.value ?? (object.log === '' ? '' : undefined);
  const format = envelopeFormat(object, members);
  if (typeof line === 'string' && (format !== undefined || HEADER.test(line))) {
    const outer =
      shared === undefined
        ? partsOfEnvelope(object, context, members)
        : partsOfEnvelope({ ...shared, ...object }, context);
    if (format !== undefined) return unwrapMember(line, format, outer, attributesIn(object, line), context);
    if (!hasOwnLevel(members))
      return unwrapMember(line, 'beats-json', outer, attributesIn(object, line), context);
    if (
      !line.startsWith('{') ||
      (outer.resource?.host !== undefined && isLogLine(line) && !('pid' in object))
    )
      return recordOfBody(line, 'json', outer, attributesIn(object, line), context);
  }
  const record = recordOfMembers(object, text, context, members);
  if (shared === undefined) return record;
  const outer = partsOfEnvelope(shared, context);
  record.envelope = shared;
  record.timeMs ??= outer.timeMs;
  // In the results of a log store, a host or a pod is always the writer.
  const writer = (members.host ?? members.pod) ? declaredInstance(members, object) : record;
  const { node, resource } = writer.node === undefined ? outer : writer;
  [record.node, record.resource] = [node, resource];
  return record;
}

/** Whether a logger gave an object a level. Its message is then not a line that a collector picked up. */
export function hasOwnLevel({ level }: Members): boolean {
  return level !== undefined && !isVagueLevel(level);
}

/**
 * Finds a nested object that a logger wrote, with a level and a message of its own. An error object does not
 * count, and neither does an object inside a more severe warning or error: both are details of the outer
 * record.
 */
function loggedRecord(object: JsonObject, members: Members, depth: number = 1): JsonObject | undefined {
  const outer = isOwn(object, members.level) ? levelOfMembers(members, object) : undefined;
  for (const key in object) {
    const value = object[key];
    if (!isObject(value) || isErrorName(key)) continue;
    const inner = findMembers(value);
    const { message, level } = inner;
    const innerLevel = isOwn(value, level) && hasOwnLevel(inner) ? levelOfMembers(inner, value) : undefined;
    const isLogged =
      innerLevel !== undefined && isOwn(value, message) && MESSAGE_KEY.test(message?.name ?? '');
    if (!isLogged) {
      const deeper = depth < MAX_RECORD_DEPTH ? loggedRecord(value, inner, depth + 1) : undefined;
      if (deeper === undefined || isProblem(outer)) continue;
      return deeper;
    }
    const isOuterWorse = isProblem(outer) && LEVELS.indexOf(outer ?? innerLevel) > LEVELS.indexOf(innerLevel);
    if (!isOuterWorse) return value;
  }
  return undefined;
}

const MAX_RECORD_DEPTH = 3;
const MESSAGE_KEY = /message$|^msg$/;

function isOwn(object: JsonObject, member: Member | undefined): boolean {
  return member !== undefined && object[member.key] === member.value;
}

/** The member that is the whole record, as wrappers and search results have it: `record`, `_source`, `attributes`. */
export function nestedRecord(object: JsonObject, members: Members): JsonObject | undefined {
  const { time, level, message } = members;
  const logged = isOwn(object, message) || isOwn(object, level) ? loggedRecord(object, members) : undefined;
  if (logged !== undefined) return logged;
  if (
    isOwn(object, message) ||
    (level !== undefined && isOwn(object, level) && !isVagueLevel(level)) ||
    (isOwn(object, time) && message !== undefined)
  )
    return undefined;
  for (const key in object) {
    const value = object[key];
    if (!isObject(value)) continue;
    const inner = findMembers(value);
    const isRecord = inner.message !== undefined && (inner.time ?? (time && inner.level)) !== undefined;
    if (isRecord && !isLabel(inner)) return value;
  }
  return isObject(object._source) ? object._source : loggedRecord(object, members);
}

/** The format of the records in an envelope, by the key that holds their text. */
const LINE_KEYS = new Map([
  ['log', 'container-json'],
  ['textpayload', 'gcp-json'],
  ['_raw', 'splunk-json'],
]);
/** Members that a shipper adds to a line: Filebeat, Vector, Fluent Bit, stern. */
const SHIPPER_KEYS = ['beat', 'source_type', '_p', 'kubernetes', 'containerName'];

/** Undefined if the object is not known to be an envelope. */
function envelopeFormat(object: JsonObject, members: Members): string | undefined {
  const key = members.message?.name ?? 'log';
  if (key === 'msg' && object.jsonPayload === undefined) return undefined;
  if (key === 'log' && 'time' in object && 'stream' in object) return 'docker-json';
  if (LINE_KEYS.has(key)) return LINE_KEYS.get(key);
  if (members.time?.name === '__realtime_timestamp') return 'journald-json';
  if ('jsonPayload' in object) return 'gcp-json';
  if (key === 'line' && members.time !== undefined) return 'loki-json';
  if (key === 'body' && Object.keys(object).some((name) => ATTRIBUTES.test(name))) return 'otlp-json';
  if (hasOwnLevel(members) || 'logger_name' in object) return undefined;
  if (key === '@message' || 'ingestionTime' in object) return 'cloudwatch';
  const isShipped =
    'ephemeral_id' in membersOf(object.agent) ||
    'type' in membersOf(object.input ?? object.agent) ||
    members.pod?.key === 'tags' ||
    SHIPPER_KEYS.some((name) => name in object);
  return isShipped ? 'beats-json' : undefined;
}

/** The objects in which an envelope keeps what the program logged besides its message. Tables flatten them. */
const ATTRIBUTES = /^(?:(?:log_?)?attributes|json_?payload)(?:\.|$)/i;

/** The members of an envelope that the program logged with a line: its attributes and its error. */
export function attributesIn(envelope: JsonObject, line: string): JsonObject | undefined {
  const found: [string, unknown][] = [];
  for (const key in envelope) {
    const value = envelope[key];
    const prefix = ATTRIBUTES.exec(key)?.[0];
    if (prefix === key) for (const member of Object.entries(membersOf(value))) found.push(member);
    else if (prefix !== undefined || isErrorName(key)) found.push([key.slice(prefix?.length ?? 0), value]);
  }
  return found.length === 0 ? undefined : Object.fromEntries(found.filter(([, value]) => value !== line));
}

/** The record in a collected line. Its own time and level win, and the envelope supplies what it lacks. */
export function unwrapMember(
  line: string,
  format: string,
  outer: EventParts,
  attributes: JsonObject | undefined,
  context: FormatContext,
): LogEvent {
  const { node, resource } = outer;
  // A shipper may know only the machine, and the record its service.
  const lacksService = resource !== undefined && resource.service === undefined && node === resource.host;
  const record = unwrap(line, format, outer, context);
  const service = lacksService
    ? (record.fields?.['service.name'] ?? membersOf(record.fields?.service).name)
    : undefined;
  if (resource !== undefined && typeof service === 'string')
    [record.node, record.resource] = [onHost(service, node), { ...resource, service }];
  if (attributes === undefined || context.continues) return record;
  if (record.fields === undefined && context.isTimedByEnvelope === true)
    return withAttributes(record, attributes);
  // The attributes of a complete line repeat what a collector parsed out of it. Only an error adds to it.
  const errors = Object.entries(attributes).filter(
    ([key]) => isErrorName(key) && record.fields?.[key] === undefined,
  );
  if (errors.length === 0) return record;
  return withAttributes(record, { ...record.fields, ...Object.fromEntries(errors) });
}

/** A record that has a time and a level of its own, and whose body may be a message or a whole line. */
export function recordOfBody(
  body: string,
  format: string,
  outer: EventParts,
  attributes: JsonObject | undefined,
  context: FormatContext,
): LogEvent {
  if (outer.level !== undefined && !HEADER.test(body)) {
    const record = createEvent(format, body, outer);
    record.envelope = outer.fields;
    record.fields = undefined;
    record.own = { raw: body, rest: undefined, lacksFields: true };
    return withAttributes(record, attributes ?? {});
  }
  const record = unwrapMember(body, format, outer, attributes, context);
  record.timeMs = outer.timeMs ?? record.timeMs;
  // Collectors forward all output at level info.
  if (outer.level !== 'info' || !isProblem(record.level)) record.level = outer.level ?? record.level;
  return record;
}

/** Makes a message and its attributes the line that a JSON logger would have written, so that both are analyzed alike. */
function withAttributes(record: LogEvent, attributes: JsonObject): LogEvent {
  const fields = withoutMetadata(attributes);
  if (fields === undefined) return record;
  record.fields = fields;
  record.own = { raw: lineWithFields(record.message, fields), rest: undefined, lacksFields: false };
  return record;
}

/** The line that a JSON logger would have written for a message and its attributes. */
export function lineWithFields(message: string, fields: JsonObject): string {
  const hasMessage = Object.values(fields).includes(message);
  return JSON.stringify(
    hasMessage ? fields : { ['message' in fields ? 'msg' : 'message']: message, ...fields },
  );
}
