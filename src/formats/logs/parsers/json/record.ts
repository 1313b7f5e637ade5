/**
 * Builds a log record from a parsed JSON object, table row or logfmt line, and converts the times and levels
 * of different loggers. `Members` are the object's time, level, message and similar members (`members.ts`).
 * An envelope is what a collector puts around a record.
 */
import { codeAt, OPEN_BRACKET, SPACE } from '#common/chars';
import { asNumber, isObject, type JsonObject } from '#common/json';
import type { Level, LogEvent } from '../../event.ts';
import { epochTextToMs, epochToMs } from '../../times/epoch.ts';
import { createEvent, type EventParts, type FormatContext } from '../format.ts';
import { levelOfMessage, levelOfNumber, levelOfOtelNumber, levelOfWord } from '../text/levels.ts';
import { countWords, proseIn, requestIn } from './content.ts';
import { declaredInstance, isStream, ownInstance } from './instance.ts';
import { CONTENT_RANK, findMembers, type Member, type Members, nestedTime, textOf } from './members.ts';

/** Builds a record from the members of an object. `text` is the message if no member holds one. */
export function recordOfMembers(
  object: JsonObject,
  text: string,
  context: FormatContext,
  members: Members = findMembers(object),
): LogEvent {
  const message = findMessage(members, object, text);
  const { node, resource } = ownInstance(members, object, context);
  // A nested time counts only in a file that is all JSON. Among text lines, an object without its own time is
  // more likely data that a program printed.
  const time = members.time ?? (context.json && nestedTime(object));
  return createEvent(detectDialect(members, object), message, {
    timeMs: findTime(time, object, context),
    level: levelOfMembers(members, object) ?? levelOfMessage(message) ?? levelOfKey(members),
    node: node ?? (members.component?.value === 'raft' ? raftMember(message) : undefined),
    resource,
    component: textOf(members.component),
    pid: parsePid(members.pid?.value),
    fields: object,
  });
}

/** What an envelope, a table's other columns or a stream's labels say about the record that they go with. */
export function partsOfEnvelope(
  object: JsonObject,
  context: FormatContext,
  members: Members = findMembers(object),
): EventParts {
  const { node, resource } = declaredInstance(members, object);
  return {
    timeMs: findTime(members.time, object, context),
    level: levelOfMembers(members, object),
    node,
    isStream: isStream(members.node) && node === textOf(members.node),
    resource,
    component: textOf(members.component),
    pid: parsePid(members.pid?.value),
    fields: object,
  };
}

const ERROR_KEY = /^(?:err(?:or)?|errormessage|exception)$/;
const NO_ERROR = /^(?:|-|0|ok|no|nil|<nil>|null|none|false|success|n\/a)$/i;

/** A record whose only text is under a key such as `error` is an error. */
function levelOfKey({ message }: Members): 'error' | undefined {
  const isError = message && ERROR_KEY.test(message.name) && typeof message.value === 'string';
  return isError && !NO_ERROR.test(String(message.value)) ? 'error' : undefined;
}

function parsePid(value: unknown): number | undefined {
  const pid = typeof value === 'string' && /^\d{1,10}$/.test(value) ? Number(value) : value;
  return typeof pid === 'number' && Number.isInteger(pid) ? pid : undefined;
}

/** Keys that hold a message in a log, but a type or a value in other data. */
const VAGUE_MESSAGE_KEY = /^(?:event|reason|description|content|summary)$/;

/** Whether what could be the message is only a word in an object that no logger wrote: `{"event": "TaskEnd", ...}`. */
export function isLabel({ message, level, time }: Members): boolean {
  if (message === undefined || level !== undefined || (time !== undefined && time.rank < CONTENT_RANK))
    return false;
  return VAGUE_MESSAGE_KEY.test(message.name) && countWords(message.value) === 0;
}

function findMessage(members: Members, object: JsonObject, text: string): string {
  const value = members.message?.value;
  if (typeof value === 'string') return isLabel(members) ? text : value;
  const { message, msg, body, event, error } = object;
  for (const nested of [message, msg, body, event, error])
    if (isObject(nested)) {
      const inner = nested.message ?? nested.msg ?? nested.stringValue;
      return typeof inner === 'string' ? inner : JSON.stringify(nested);
    }
  const { method, path, uri, url, request } = object;
  const target = path ?? uri ?? url;
  if (typeof request === 'string') return request;
  if (typeof method === 'string' && typeof target === 'string') return `${method} ${target}`;
  for (const key in object) {
    const nested = object[key];
    const inner = isObject(nested) ? (nested.message ?? nested.msg) : undefined;
    if (typeof inner === 'string') return inner;
  }
  return requestIn(object) ?? (members.time && proseIn(object)) ?? text;
}

/**
 * Converts text in any timestamp format, an epoch number, `{ $date }` or seconds with nanoseconds to UTC ms.
 */
export function timeOfValue(value: unknown, context: FormatContext): number | undefined {
  if (typeof value === 'number') return epochToMs(value);
  if (typeof value === 'string') {
    const first = codeAt(value, 0);
    if (first === SPACE || first === OPEN_BRACKET) return timeOfValue(value.replace(/^[\s[]+/, ''), context);
    if (context.time.readAt(value, 0)) return context.time.ms;
    return epochTextToMs(value);
  }
  if (!isObject(value)) return undefined;
  const { $date, $numberLong, epochSecond = value.seconds, nanoOfSecond = value.nanos } = value;
  const seconds = Number(epochSecond ?? Number.NaN);
  if (!Number.isNaN(seconds)) return seconds * 1000 + (asNumber(nanoOfSecond) ?? 0) / 1e6;
  return timeOfValue($date ?? $numberLong, context);
}

function findTime(found: Member | undefined, object: JsonObject, context: FormatContext): number | undefined {
  // The stamp of an envelope is more reliable than a date under an unknown name.
  if (found === undefined || (found.rank === CONTENT_RANK && context.enclosingMs !== undefined))
    return undefined;
  const { date, time } = object;
  if (
    typeof date === 'string' &&
    typeof time === 'string' &&
    /^\d\d?:/.test(time) &&
    /^\d{4}.\d\d.\d\d$/.test(date)
  )
    return timeOfValue(`${date} ${time}`, context);
  return timeOfValue(found.value, context);
}

/** MySQL's error log as JSON, by `prio`: System, Error, Warning, Note. */
const MYSQL_LEVELS: readonly Level[] = ['info', 'error', 'warn', 'info'];

/** `SeverityLevel` of Application Insights. */
const AZURE_LEVELS: readonly Level[] = ['debug', 'info', 'warn', 'error', 'fatal'];

/** Windows events: LogAlways, Critical, Error, Warning, Information, Verbose. */
const WINDOWS_LEVELS: readonly Level[] = ['info', 'fatal', 'error', 'warn', 'info', 'debug'];
const isWindowsEvent = (object: JsonObject): boolean =>
  Object.keys(object).some((key) => /^provider_?name$/i.test(key));

export function levelOfMembers(members: Members, object: JsonObject): Level | undefined {
  const found = members.level;
  if (found === undefined) return '@t' in object ? 'info' : undefined;
  const { key } = found;
  // Tables and logfmt give numbers as text.
  const value =
    typeof found.value === 'string' && /^\d{1,5}(?:\.0{1,9})?$/.test(found.value)
      ? Number(found.value)
      : found.value;
  if (key === 'Severity' && 'Machine' in object && 'Type' in object)
    return levelOfFoundationDb(Number(value));
  if (typeof value === 'string') return levelOfWord(value);
  if (typeof value !== 'number') return undefined;
  if (key === 'prio' && 'err_code' in object) return MYSQL_LEVELS[value];
  if (/^severity_?number$/.test(found.name)) return levelOfOtelNumber(value);
  if (found.name === 'severitylevel') return AZURE_LEVELS[value];
  if (value < WINDOWS_LEVELS.length && isWindowsEvent(object)) return WINDOWS_LEVELS[value];
  // Python's `levelno` is 10 below pino's scale: an error is 40 in Python and 50 in pino.
  return levelOfNumber(key === 'levelno' ? value + 10 : value);
}

/** FoundationDB's trace files: 10 information, 20 and 30 warning, 40 error. */
function levelOfFoundationDb(severity: number): Level {
  if (severity >= 40) return 'error';
  if (severity >= 20) return 'warn';
  return severity >= 10 ? 'info' : 'debug';
}

/**
 * The member id that a message of etcd's raft library begins with, such as `85e911e1606da1d3 became leader`.
 */
export function raftMember(message: string): string | undefined {
  const match = /^(?:raft\.node: )?([0-9a-f]{8,16}) [a-z[]/.exec(message);
  return match?.[1];
}

function detectDialect(members: Members, object: JsonObject): string {
  const time = members.time?.key;
  const level = members.level;
  if (time === '@t') return 'serilog-json';
  if ('ecs.version' in object || 'ecs' in object || (level?.key === 'log.level' && time === '@timestamp'))
    return 'ecs-json';
  if ('@version' in object) return 'logstash-json';
  if ('short_message' in object) return 'gelf';
  if (time === '__REALTIME_TIMESTAMP') return 'journald-json';
  // pino and Bunyan number their levels from 10 (trace) to 60 (fatal).
  if (typeof level?.value === 'number' && level.value >= 10 && level.value <= 60)
    return 'v' in object ? 'bunyan' : 'pino';
  if ('caller' in object && time === 'ts') return 'zap-json';
  if (time === 't' && level?.key === 's') return 'mongodb-json';
  if ('logName' in object || 'insertId' in object) return 'gcp-json';
  return 'json';
}
