import { codeAt, isDigit } from '../../../common/chars.ts';
import { isObject, type JsonObject } from '../../../common/json.ts';
import { epochToMs } from '../../times/epoch.ts';
import { levelOfWord } from '../text/levels.ts';
import { type KeyRole, prefixOfContainer, ROLES, type Role, roleOfKey } from './keys.ts';

/** A member that has a role. The lowest rank wins. */
export interface Member {
  key: string;
  value: unknown;
  rank: number;
}

/** The most reliable member for each role. */
export type Members = Record<Role, Member | undefined>;

/** `Members` in the order of `ROLES`. Stores under a computed property name are slow. */
type Slots = (Member | undefined)[];

const TIME = ROLES.indexOf('time');

/**
 * Finds the time, level, message and source among the members of a structured record, including nested ones.
 */
export function findMembers(object: JsonObject): Members {
  const slots: Slots = [undefined, undefined, undefined, undefined, undefined, undefined, undefined];
  collect(object, '', slots, 0);
  return {
    time: slots[0],
    level: slots[1],
    message: slots[2],
    node: slots[3],
    service: slots[4],
    component: slots[5],
    pid: slots[6],
  };
}

const MAX_DEPTH = 3;
/** Time keys up to this rank are the ones that loggers use themselves. */
const MAX_LOGGER_TIME_RANK = 7;
const LEADING_DATE = /^\d{4}-\d\d-\d\d[T ]/;

function collect(object: JsonObject, prefix: string, slots: Slots, depth: number): void {
  let opens = depth === 0;
  for (const key in object) {
    const value = object[key];
    const isFirst = opens;
    opens = false;
    if (typeof value === 'object') {
      if (value === null || Array.isArray(value)) continue;
      if (depth < MAX_DEPTH) collectNested(key, value, prefix, slots, depth);
      continue;
    }
    const found = roleOfKey(prefix === '' ? key : prefix + key);
    if (found === undefined || value === '') continue;
    const known = slots[found.slot];
    const rank = isFirst && isOwnTime(found, value) ? -1 : found.rank + depth * 3;
    if (known !== undefined && known.rank <= rank) continue;
    if (found.role === 'node' && !canBeNode(value)) continue;
    if (found.role === 'level' && !canBeLevel(key, value)) continue;
    if (found.role === 'time' && depth > 0 && typeof value === 'number' && epochToMs(value) === undefined)
      continue;
    slots[found.slot] = { key, value, rank };
  }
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
    if (known === undefined || known.rank > 1) slots[TIME] = { key, value, rank: 1 };
    return;
  }
  const nested = (prefix === '' ? undefined : prefixOfContainer(prefix + key)) ?? prefixOfContainer(key);
  if (nested !== undefined && isObject(value)) collect(value, nested, slots, depth + 1);
}

/**
 * `"timestamp": { "seconds": 1700000000, "nanos": 5000000 }`, as protocol buffers and Google Cloud's agents
 * write it.
 */
function isProtobufTime(key: string, value: object): boolean {
  return 'seconds' in value && 'nanos' in value && roleOfKey(key)?.role === 'time';
}

const VAGUE_LEVEL_KEYS = new Set(['status', 'Status', 'STATUS', 'type', 'Type', 'TYPE']);

/** `status` and `type` count as a level only if their value is a level name. */
function canBeLevel(key: string, value: unknown): boolean {
  if (!VAGUE_LEVEL_KEYS.has(key)) return true;
  return typeof value === 'string' && levelOfWord(value) !== undefined && !/^\d/.test(value);
}

/** Rejects versions (`v20.1.0`), booleans and fractions. */
function canBeNode(value: unknown): boolean {
  if (typeof value === 'number') return Number.isInteger(value);
  if (typeof value !== 'string' || value.length > 200) return false;
  const mayBeVersion = isDigit(codeAt(value, 0)) || isDigit(codeAt(value, 1));
  return !mayBeVersion || !/^v?\d+\.\d+(?:\.\d+)?(?:[-+].*)?$/.test(value);
}
