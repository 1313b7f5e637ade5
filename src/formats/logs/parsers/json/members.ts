/**
 * Finds which members of a structured log record hold its time, level, message and writer. Each of these
 * meanings is a slot (`keys.ts`). If several members fit a slot, the one with the lowest rank, which is the
 * most reliable key, wins.
 */
import { codeAt, isDigit } from '#common/chars';
import { maxBy } from '#common/collections';
import { isObject, type JsonObject } from '#common/json';
import { parseDurationMs } from '#common/quantity';
import { epochToMs } from '../../times/epoch.ts';
import { levelNamed, levelOfWord } from '../text/levels.ts';
import { holdsLevel, holdsTime, recencyOf } from './content.ts';
import {
  type KeyRole,
  LAST_SEGMENT_RANK,
  NESTED_RANK,
  prefixOfContainer,
  roleOfKey,
  SLOTS,
  type Slot,
} from './keys.ts';

/** A member that has a role. The lowest rank wins. */
export interface Member {
  key: string;
  value: unknown;
  rank: number;
  /** The standard spelling of its key, with that of the objects around it: `k8s.pod.name`. */
  name: string;
}

/** The most reliable member for each slot. */
export type Members = Record<Slot, Member | undefined>;

/** `Members` in the order of `SLOTS`. Stores under a computed property name are slow. */
type Slots = (Member | undefined)[];

const EMPTY: Slots = SLOTS.map(() => undefined);
const TIME = SLOTS.indexOf('time');
const LEVEL = SLOTS.indexOf('level');
const POD = SLOTS.indexOf('pod');
const MESSAGE = SLOTS.indexOf('message');

/** The rank of a member that was recognized by its value alone. */
export const CONTENT_RANK = 1_000;

/**
 * Finds the time, level, message and source among the members of a structured record, including nested ones.
 */
export function findMembers(object: JsonObject): Members {
  const slots: Slots = EMPTY.slice();
  collect(object, '', slots, 0);
  const message = slots[MESSAGE];
  if (message !== undefined && message.rank >= LAST_SEGMENT_RANK)
    collect(siblingsOf(message.key, object), '', slots, 1);
  return {
    time: isUsableTime(slots[0]) ? slots[0] : (timeByContent(object) ?? slots[0]),
    level: slots[1] ?? levelByContent(object, message),
    message: slots[2] ?? lineUnderAnyKey(object),
    node: slots[3],
    service: slots[4],
    component: slots[5],
    pid: slots[6],
    pod: slots[7],
    container: slots[8],
    host: slots[9],
  };
}

/** A small number under `time` is a duration. */
function isUsableTime(time: Member | undefined): boolean {
  return time !== undefined && (typeof time.value !== 'number' || epochToMs(time.value) !== undefined);
}

function timeByContent(object: JsonObject): Member | undefined {
  const keys = Object.keys(object).filter((key) => holdsTime(key, object[key]));
  const key = maxBy(keys, (candidate) => recencyOf(object[candidate]));
  return key === undefined ? undefined : { key, value: object[key], rank: CONTENT_RANK, name: key };
}

/**
 * The time of the first object directly inside a record that has one: `{"task": {"finishedAt": ...}}`. The subject of a
 * record comes before its details, in which a count of nanoseconds may look like a time.
 */
export function nestedTime(object: JsonObject): Member | undefined {
  for (const value of Object.values(object)) {
    const time = isObject(value) ? timeByContent(value) : undefined;
    if (time !== undefined) return time;
  }
  return undefined;
}

/** Loggers write the level before the message. A level word after it is a value that the message is about. */
function levelByContent(object: JsonObject, message: Member | undefined): Member | undefined {
  for (const key in object) {
    if (key === message?.key) break;
    if (holdsLevel(object[key])) return { key, value: object[key], rank: CONTENT_RANK, name: key };
  }
  return undefined;
}

/** The start of a whole log line: JSON, logfmt, klog, an access log, or a timestamp with at most a level or a PID before it. */
export const HEADER =
  /^(?:\{\s?"|(?:time|ts|t|timestamp|level|lvl)=|[IWEF]\d{4} \d\d:|[\w.:]{3,45} - [\w-]{1,40} \[\d|(?:\[?[A-Z]{4,7}\]? {1,3}|\d{1,7}:[A-Z] |<\d{1,3}>(?:1 )?)?\[?(?:\d{4}[-/]\d\d[-/]\d\d[T ]|[A-Z][a-z]{2} [ \d]\d |\d\d [A-Z][a-z]{2} \d{4} )\d\d?:)/;

/** Whether a text has a header and words after it, unlike a date or other JSON. */
export function isLogLine(text: string): boolean {
  return HEADER.test(text) && (text.startsWith('{') ? NESTED_MESSAGE : /\s[a-z]{3}|msg=/).test(text);
}

/** Tells a JSON record from other JSON that a program logs. */
const NESTED_MESSAGE = /"(?:msg|message)":/;

function lineUnderAnyKey(object: JsonObject): Member | undefined {
  for (const key in object) {
    const value = object[key];
    if (typeof value === 'string' && isLogLine(value))
      return { key, value, rank: LAST_SEGMENT_RANK, name: key };
  }
  return undefined;
}

/** The members of a record that was flattened under a prefix: `entry.host` next to `entry.message`. */
function siblingsOf(key: string, object: JsonObject): JsonObject {
  const prefix = key.slice(0, key.lastIndexOf('.') + 1);
  const siblings = Object.keys(object).filter((other) => other !== key && other.startsWith(prefix));
  return Object.fromEntries(siblings.map((other) => [other.slice(prefix.length), object[other]]));
}

const MAX_DEPTH = 3;
/** Time keys up to this rank (`t` in `keys.ts`) are the ones that loggers use themselves. */
const MAX_LOGGER_TIME_RANK = 7;
const LEADING_DATE = /^\d{4}-\d\d-\d\d[T ]/;

function collect(object: JsonObject, prefix: string, slots: Slots, depth: number): void {
  let opens = depth === 0;
  for (const key in object) {
    const value = object[key];
    const isFirst = opens;
    opens = false;
    if (typeof value === 'object') {
      if (key === 'tags' && Array.isArray(value)) slots[POD] ??= podInTags(value);
      if (value === null || Array.isArray(value)) continue;
      if (depth < MAX_DEPTH) collectNested(key, value, prefix, slots, depth);
      continue;
    }
    const found = roleOfKey(prefix === '' ? key : prefix + key);
    if (found === undefined || value === '') continue;
    const known = slots[found.slot];
    const rank = isFirst && isOwnTime(found, value) ? -1 : found.rank + depth * NESTED_RANK;
    if (known !== undefined && known.rank <= rank) continue;
    if (found.role === 'node' && !canBeNode(value)) continue;
    if (found.role === 'service' && !canBeService(value)) continue;
    if (found.role === 'level' && !canBeLevel(found, value)) continue;
    if (found.role === 'message' && typeof value !== 'string') continue;
    if (found.role === 'time' && depth > 0 && typeof value === 'number' && epochToMs(value) === undefined)
      continue;
    slots[found.slot] = { key, value, rank, name: found.name };
  }
  const level = slots[LEVEL];
  if (level !== undefined && object[level.key] === level.value) slots[LEVEL] = byName(level, object);
}

const LEVEL_KEY = /level|lvl|severity|priority/i;

/** Each logger has its own scale of numbers, so a name beside the number decides. */
function byName(level: Member, object: JsonObject): Member {
  if (Number.isNaN(Number(level.value))) return level;
  const names = ([key, value]: [string, unknown]): boolean =>
    typeof value === 'string' && LEVEL_KEY.test(key) && levelNamed(value) !== undefined;
  const [key, value] = Object.entries(object).find(names) ?? [];
  return key === undefined ? level : { ...level, key, value };
}

/** Datadog has the metadata of Kubernetes as tags: `pod_name:cart-0`. */
function podInTags(tags: readonly unknown[]): Member | undefined {
  const tag = tags.find((each) => typeof each === 'string' && each.startsWith('pod_name:'));
  return typeof tag === 'string'
    ? { key: 'tags', value: tag.slice(tag.indexOf(':') + 1), rank: 0, name: 'k8s.pod.name' }
    : undefined;
}

/**
 * A time in the first member is the record's own: `time=... msg="data loaded"
 * timestamp=1970-01-01T00:00:00Z`.
 */
function isOwnTime({ role, rank }: KeyRole, value: unknown): boolean {
  if (role !== 'time' || rank > MAX_LOGGER_TIME_RANK) return false;
  return typeof value === 'string' ? LEADING_DATE.test(value) : epochToMs(Number(value)) !== undefined;
}

function collectNested(key: string, value: object, prefix: string, slots: Slots, depth: number): void {
  if ('$date' in value || 'epochSecond' in value || isProtobufTime(key, value)) {
    const known = slots[TIME];
    if (known === undefined || known.rank > 1) slots[TIME] = { key, value, rank: 1, name: key };
    return;
  }
  const nested = (prefix === '' ? undefined : prefixOfContainer(prefix + key)) ?? prefixOfContainer(key);
  if (nested !== undefined && isObject(value)) collect(value, nested, slots, depth + 1);
}

/**
 * `"timestamp": { "seconds": 1700000000, "nanos": 5000000 }`, as protocol buffers and Google Cloud's agents
 * write it. On a whole second, they leave `nanos` out.
 */
function isProtobufTime(key: string, value: object): boolean {
  return (
    'seconds' in value && roleOfKey(key)?.role === 'time' && epochToMs(Number(value.seconds)) !== undefined
  );
}

/** Whether a key often holds something other than a level: `status`, `type`, `battery.level`. */
export function isVagueLevel({ name, rank }: Pick<Member, 'name' | 'rank'>): boolean {
  return name === 'status' || name === 'type' || rank >= LAST_SEGMENT_RANK;
}

function canBeLevel(key: KeyRole, value: unknown): boolean {
  if (!isVagueLevel(key)) return true;
  return typeof value === 'string' && levelOfWord(value) !== undefined && !/^\d/.test(value);
}

/** Rejects versions (`v20.1.0`), durations, booleans and fractions. An integer is a member's id. */
function canBeNode(value: unknown): boolean {
  if (typeof value === 'number') return Number.isInteger(value);
  if (typeof value !== 'string' || value.length > 200) return false;
  const mayBeVersion = isDigit(codeAt(value, 0)) || isDigit(codeAt(value, 1));
  return !mayBeVersion || !(/^v?\d+\.\d+(?:\.\d+)?(?:[-+].*)?$/.test(value) || isDuration(value));
}

function canBeService(value: unknown): boolean {
  return typeof value === 'string' && canBeNode(value) && !/^\d+$/.test(value);
}

const isDuration = (text: string): boolean => /\D$/.test(text) && parseDurationMs(text) !== undefined;

/** The value of a member as a name. Undefined if it is blank. */
export function textOf(member: Member | undefined): string | undefined {
  const value = member?.value;
  if (typeof value === 'string') return value.trim() || undefined;
  return typeof value === 'number' ? String(value) : undefined;
}
