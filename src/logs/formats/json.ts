import type { Level, LogEvent } from '../event.ts';
import { codeAt } from '../times/code-at.ts';
import { epochTextToMs, epochToMs } from '../times/epoch.ts';
import { mendCutJson } from './cut-json.ts';
import { createEvent, type FormatContext, type ReadResult, withText } from './format.ts';
import { readJsonEnvelope } from './json-envelopes.ts';
import { isAmbiguousNode } from './json-keys.ts';
import { type Found, type Members, membersOf } from './json-members.ts';
import { levelOfMessage, levelOfNumber, levelOfOtelNumber, levelOfWord } from './levels.ts';
import { CLOSE_BRACE, CLOSE_BRACKET, isLetter, OPEN_BRACE, OPEN_BRACKET } from './text.ts';

export type JsonObject = Record<string, unknown>;

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Reads a line that is a JSON object, or an array of them; of broken JSON only what was cut off or glued together, and bears a time. */
export function readJson(text: string, context: FormatContext): ReadResult {
  const value = parseJson(text);
  if (Array.isArray(value)) {
    if (value.length === 0 || !value.every(isObject)) return undefined;
    return value.flatMap((item) => withText(recordOfObject(item, text, context), item));
  }
  if (isObject(value)) return recordOfObject(value, text, context);
  if (value !== undefined) return undefined;
  return (
    timedRecord(mendCutJson(text), text, context) ??
    readGlued(text, context) ??
    timedRecord(parseLooseJson(text), text, context)
  );
}

/** A string (to skip it), a number that JSON lacks, or a comma before a closing bracket. */
const LOOSE_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"?|NaN|-?Infinity|,(?= ?[}\]])/g;
const MAX_LOOSE_CHARS = 65_536;

/** Accepts the `NaN` and `Infinity` that Python writes, as strings, and trailing commas. */
function parseLooseJson(text: string): unknown {
  if (text.length > MAX_LOOSE_CHARS || !text.endsWith('}')) return undefined;
  const strict = text.replace(LOOSE_TOKEN, (token) => {
    if (token === ',') return '';
    return token.startsWith('"') ? token : `"${token}"`;
  });
  return strict === text ? undefined : parseJson(strict);
}

function timedRecord(value: unknown, text: string, context: FormatContext): LogEvent | undefined {
  const record = isObject(value) ? recordOfMembers(value, text, context) : undefined;
  return record?.timeMs === undefined ? undefined : record;
}

/**
 * Records with no line break between them: threads that print at once leave such lines, and so does a process that dies
 * amid a record before the next one writes. Each begins with the key that the line begins with.
 */
function readGlued(text: string, context: FormatContext): LogEvent[] | undefined {
  const opening = /^\{"[^"]{1,40}":/.exec(text)?.[0];
  if (opening === undefined) return undefined;
  const records = text
    .split(opening)
    .slice(1)
    .flatMap((rest) => {
      const raw = opening + rest;
      const record = timedRecord(parseJson(raw) ?? mendCutJson(raw), raw, context);
      if (record !== undefined) record.raw = raw;
      return record ?? [];
    });
  return records.length > 0 ? records : undefined;
}

/** The object or array of a line, which may end in a comma; undefined where it is broken. */
export function parseJson(text: string): unknown {
  let last = text.length - 1;
  while (last > 0 && (codeAt(text, last) <= 32 || codeAt(text, last) === 44)) last--;
  const close = codeAt(text, last);
  if (close !== CLOSE_BRACE && close !== CLOSE_BRACKET) return undefined;
  try {
    return JSON.parse(last === text.length - 1 ? text : text.slice(0, last + 1));
  } catch {
    return undefined;
  }
}

/** The record or records of a parsed object; `text` is the message when no member is one. */
export function recordOfObject(
  object: JsonObject,
  text: string,
  context: FormatContext,
): LogEvent | LogEvent[] {
  return readJsonEnvelope(object, context) ?? recordOfMembers(object, text, context);
}

/** Reads the members of a structured record by their names. */
export function recordOfMembers(object: JsonObject, text: string, context: FormatContext): LogEvent {
  const members = membersOf(object);
  // Who labels its records does so from the first on; else such a key names one that the record is about.
  context.isLabelled ??= members.node !== undefined && !isOtherEnd(members);
  context.namesService ??= members.service !== undefined || members.node !== undefined;
  if (!context.isLabelled && members.node !== undefined && isAmbiguousNode(members.node.key))
    members.node = undefined;
  const message = messageOf(members, object, text);
  const format = dialectOf(members, object);
  return createEvent(format, message, {
    timeMs: timeOf(members.time, object, context),
    level: levelOfMembers(members, object) ?? levelOfMessage(message),
    node: nodeOf(members, object, message) ?? serviceOf(members, context),
    component: textOf(members.component?.value),
    pid: pidOf(members.pid?.value),
    fields: object,
  });
}

/** The members that a record was read from; `labels`: those that its level, stream and format follow from. */
export interface HeadMembers extends Pick<Members, 'time' | 'message' | 'pid'> {
  labels: Found[];
}

/** Undefined where it is not that simple: for an envelope, a time in two members, a level or a stream that the message tells. */
export function headMembersOf(object: unknown, context: FormatContext): HeadMembers | undefined {
  if (!isObject(object) || ('date' in object && 'time' in object)) return undefined;
  if (readJsonEnvelope(object, { ...context }) !== undefined) return undefined;
  const members = membersOf(object);
  const { time, message, pid, level, node, service, component } = members;
  if (typeof message?.value !== 'string' || levelOfMembers(members, object) === undefined) return undefined;
  const namesNode = node !== undefined && !isAmbiguousNode(node.key) && !isTargetHost(node, object);
  if (!namesNode && component?.value === 'raft') return undefined;
  const labels = namesNode ? [level, node] : [level, node, service, component];
  return { time, message, pid, labels: labels.filter((label) => label !== undefined) };
}

/** Whether a service names itself, and beside that an address under a key that may as well be another's: `app=shop broker=10.0.0.3`. */
function isOtherEnd({ node, service }: Members): boolean {
  return (
    service !== undefined &&
    node !== undefined &&
    isAmbiguousNode(node.key) &&
    /^\d{1,3}(?:\.\d{1,3}){3}/.test(String(node.value))
  );
}

function textOf(value: unknown): string | undefined {
  if (typeof value === 'string') return value.trim() || undefined;
  return typeof value === 'number' ? String(value) : undefined;
}

/** The id of a process in a member. */
export function pidOf(value: unknown): number | undefined {
  const pid = typeof value === 'string' && /^\d{1,10}$/.test(value) ? Number(value) : value;
  return typeof pid === 'number' && Number.isInteger(pid) ? pid : undefined;
}

function messageOf(members: Members, object: JsonObject, text: string): string {
  const value = members.message?.value;
  if (typeof value === 'string') return value;
  const { message, msg, body, event, error } = object;
  for (const nested of [message, msg, body, event, error])
    if (isObject(nested)) {
      const inner = nested.message ?? nested.msg ?? nested.stringValue;
      return typeof inner === 'string' ? inner : JSON.stringify(nested);
    }
  const { method = object.RequestMethod, path, uri, url, request } = object;
  const target = path ?? uri ?? url ?? object.RequestPath;
  if (typeof request === 'string') return request;
  if (typeof method === 'string' && typeof target === 'string') return `${method} ${target}`;
  return text;
}

/** UTC ms of a time member: text of any family, a number by its magnitude, `{ $date }`, seconds with nanoseconds. */
export function timeOfValue(value: unknown, context: FormatContext): number | undefined {
  if (typeof value === 'number') return epochToMs(value);
  if (typeof value === 'string') {
    const first = codeAt(value, 0);
    if (first === 32 || first === OPEN_BRACKET) return timeOfValue(value.replace(/^[\s[]+/, ''), context);
    if (context.time.readAt(value, 0)) return context.time.ms;
    return epochTextToMs(value);
  }
  if (!isObject(value)) return undefined;
  const { $date, $numberLong, epochSecond = value.seconds, nanoOfSecond = value.nanos } = value;
  const seconds = Number(epochSecond ?? Number.NaN);
  if (!Number.isNaN(seconds))
    return seconds * 1000 + (typeof nanoOfSecond === 'number' ? nanoOfSecond / 1e6 : 0);
  return timeOfValue($date ?? $numberLong, context);
}

function timeOf(found: Found | undefined, object: JsonObject, context: FormatContext): number | undefined {
  if (found === undefined) return undefined;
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

function levelOfMembers(members: Members, object: JsonObject): Level | undefined {
  const found = members.level;
  if (found === undefined) return '@t' in object ? 'info' : undefined;
  const { key, value } = found;
  if (key === 'Severity' && 'Machine' in object && 'Type' in object)
    return levelOfFoundationDb(Number(value));
  if (typeof value === 'string') return levelOfWord(value);
  if (typeof value !== 'number') return undefined;
  if (key === 'prio' && 'err_code' in object) return MYSQL_LEVELS[value];
  if (/^severity_?number$/i.test(key)) return levelOfOtelNumber(value);
  return levelOfNumber(key === 'levelno' ? value + 10 : value);
}

/** FoundationDB's trace files: 10 information, 20 and 30 warning, 40 error. */
function levelOfFoundationDb(severity: number): Level {
  if (severity >= 40) return 'error';
  if (severity >= 20) return 'warn';
  return severity >= 10 ? 'info' : 'debug';
}

/** Whether `host` is that of a request, as web servers and routers log it: with its port, or beside method and path. */
function isTargetHost(found: Found | undefined, object: JsonObject): boolean {
  if (found?.key !== 'host') return false;
  if (typeof found.value === 'string' && WITH_PORT.test(found.value)) return true;
  return typeof object.method === 'string' && ('path' in object || 'uri' in object || 'url' in object);
}

const WITH_PORT = /^[\w.-]{1,253}:\d{2,5}$/;

/** The stream; in Raft's own messages the member id that they begin with. */
function nodeOf(members: Members, object: JsonObject, message: string): string | undefined {
  const node = isTargetHost(members.node, object) ? undefined : textOf(members.node?.value);
  if (node !== undefined) return node;
  if (members.component?.value === 'raft') {
    const member = raftMember(message);
    if (member !== undefined) return member;
  }
  return undefined;
}

function serviceOf({ service }: Members, { namesService }: FormatContext): string | undefined {
  const name = namesService ? textOf(service?.value) : undefined;
  // `cart@file`: Traefik's name for the service that it calls.
  return name?.includes('@') ? undefined : name;
}

/** The member id that a message of etcd's raft library begins with, such as `85e911e1606da1d3 became leader`. */
export function raftMember(message: string): string | undefined {
  const match = /^(?:raft\.node: )?([0-9a-f]{8,16}) [a-z[]/.exec(message);
  return match?.[1];
}

function dialectOf(members: Members, object: JsonObject): string {
  const time = members.time?.key;
  const level = members.level;
  if (time === '@t') return 'serilog-json';
  if ('ecs.version' in object || 'ecs' in object || (level?.key === 'log.level' && time === '@timestamp'))
    return 'ecs-json';
  if ('@version' in object) return 'logstash-json';
  if ('short_message' in object) return 'gelf';
  if (time === '__REALTIME_TIMESTAMP') return 'journald-json';
  if (typeof level?.value === 'number' && level.value >= 10 && level.value <= 60)
    return 'v' in object ? 'bunyan' : 'pino';
  if ('caller' in object && time === 'ts') return 'zap-json';
  if (time === 't' && level?.key === 's') return 'mongodb-json';
  if ('logName' in object || 'insertId' in object) return 'gcp-json';
  return 'json';
}

/** Whether text looks like a whole JSON object or array of objects, by its ends. */
export function looksLikeJson(text: string): boolean {
  const first = codeAt(text, 0);
  if (first === OPEN_BRACE)
    return codeAt(text, 1) === 34 || codeAt(text, 1) <= 32 || !isLetter(codeAt(text, 1));
  return first === OPEN_BRACKET && codeAt(text, 1) === OPEN_BRACE;
}
