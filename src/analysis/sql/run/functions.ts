/**
 * The SQL functions that `query_sql` adds to SQLite, such as `attr`, `regexp` and `percentile`. Regular expressions use
 * RE2, which runs in linear time.
 */

import { createRequire } from 'node:module';
import { LRUCache } from 'lru-cache';
import type { RE2JS } from 're2js';
import { errorMessage } from '#common/errors';
import { formatTime } from '#common/iso';
import { type JsonObject, membersOf, parseJson } from '#common/json';
import { parseQuantity } from '#common/quantity';
import { quantileOfSorted } from '#common/statistics/quantile';
import { parseBucket } from '#common/units';
import { levelOfWord } from '#formats/logs/parsers/text/levels';
import { parseTime } from '#formats/logs/times/parse-time';
import { toQuantity } from '../../query/field-conditions.ts';
import type { Database, SqlValue } from '../engine/database.ts';
import { defineFunction, defineOrderedAggregate } from '../engine/define-function.ts';
import { type Measures, readValue, typed } from '../values.ts';

const LEVELS: readonly string[] = ['trace', 'debug', 'info', 'warn', 'error', 'fatal'];
/** A query can compute any number of keys, patterns and hints. At most this many of each are kept. */
const MAX_KEPT = 100;
const MAX_KEY_CHARS = 1000;
/** As long as a whole query. Compiled, a pattern takes many times its size. */
const MAX_PATTERN_CHARS = 20_000;
/** Parsed, JSON can take twenty times its size, and a thread cannot be stopped while it parses. */
const MAX_JSON_CHARS = 10_000_000;

/** What the functions have seen while a query runs, for the hints of its answer. */
interface Usage {
  /** The keys that `attr` was given, and whether it found each. */
  isFound: Map<string, boolean>;
  readonly hints: Set<string>;
}

/** Adds the functions of `FUNCTIONS`. The result changes while a query runs. */
export function defineFunctions(database: Database, measures: Measures): Usage {
  const isFound = new Map<string, boolean>();
  const usage: Usage = { isFound, hints: new Set() };
  let last: { text: unknown; members: JsonObject } = { text: null, members: {} };
  defineFunction(database, 'attr', (text, given) => {
    const key = String(given);
    // A query often reads several attributes of one row.
    if (text !== last.text) last = { text, members: parseMembers(String(text)) };
    const value = Object.hasOwn(last.members, key) ? last.members[key] : null;
    const isNoted = isFound.has(key) || (isFound.size < MAX_KEPT && key.length <= MAX_KEY_CHARS);
    if (isNoted && isFound.get(key) !== true) isFound.set(key, value !== null);
    return toSqlValue(readValue(key, value, measures));
  });

  // `rewriteComparisons` adds the calls of these.
  defineFunction(database, 'as_number', (value) =>
    typeof value === 'number' ? value : (toQuantity(String(value))?.value ?? null),
  );
  defineFunction(database, 'as_value', (value) => {
    const quantity = typeof value === 'string' ? toQuantity(value) : undefined;
    return toSqlValue(quantity?.unit ? quantity.value : typeof value === 'string' ? typed(value) : value);
  });
  defineFunction(database, 'as_level', (value) => {
    const level = levelOfWord(String(value));
    return level === undefined ? null : LEVELS.indexOf(level);
  });
  defineFunction(database, 'as_ms', (value) => timeOf(value, usage) ?? null);
  defineFunction(database, 'as_time', (value) => formatTime(timeOf(value, usage)) ?? null);

  const regexOf = rememberRecent(compileRegex);
  defineFunction(database, 'regexp', (pattern, text) =>
    text === null || pattern === null ? null : BigInt(regexOf(String(pattern)).test(String(text))),
  );
  defineFunction(database, 'regexp_extract', (text, pattern) => {
    if (text === null || pattern === null) return null;
    const matcher = regexOf(String(pattern)).matcher(String(text));
    return matcher.find() ? matcher.group(Math.min(1, matcher.groupCount())) : null;
  });

  const widthOf = rememberRecent(parseBucket);
  const startOf = rememberRecent((ms: number) => formatTime(ms) ?? '');
  defineFunction(database, 'bucket', (time, width) => {
    const widthMs = widthOf(String(width));
    const ms = typeof time === 'number' ? time : Date.parse(String(time));
    return startOf(Math.floor(ms / widthMs) * widthMs) || null;
  });

  defineOrderedAggregate(database, 'percentile', {
    read(given, percent) {
      if (typeof percent !== 'number' || percent < 0 || percent > 100)
        throw new Error('the second argument of percentile must be a number from 0 to 100');
      if (percent > 0 && percent < 1 && usage.hints.size < MAX_KEPT)
        usage.hints.add(
          `percentile takes a number from 0 to 100, so ${percent} is near the minimum. You may mean ${Number((percent * 100).toPrecision(12))}.`,
        );
      return typeof given === 'string' ? parseQuantity(given)?.value : (given ?? undefined);
    },
    result: (sorted, percent) => quantileOfSorted(sorted, percent / 100),
  });
  return usage;
}

function parseMembers(json: string): JsonObject {
  if (json.length > MAX_JSON_CHARS)
    throw new Error('attr reads at most 10 million characters of JSON. Use json_extract for more');
  return membersOf(parseJson(json));
}

/** Caches the latest results of a function. */
function rememberRecent<Key extends string | number, Result extends object | string | number>(
  compute: (key: Key) => Result,
): (key: Key) => Result {
  const results = new LRUCache<Key, Result>({ max: MAX_KEPT, memoMethod: (key) => compute(key) });
  return (key) =>
    typeof key === 'string' && key.length > MAX_PATTERN_CHARS ? compute(key) : results.memo(key);
}

/** A time in any ISO spelling, UTC unless it has a zone, or in seconds or milliseconds since the epoch. */
function timeOf(value: unknown, { hints }: Usage): number | undefined {
  if (value === null) return undefined;
  const text = String(typeof value === 'number' ? Math.round(value) : value);
  try {
    return parseTime(
      text.replace(/^\d{4}-\d\d$/, '$&-01').replace(/^[\d-]{10}[T ]\d\d$/, '$&:00'),
      'time',
      'start',
    );
  } catch {
    hints.add(
      "A time was compared with something that is not a date, which matches no row. Write '2026-01-31 08:09:00', or time(time) > '08:09:00'.",
    );
    return undefined;
  }
}

/** Converts a JSON value as `json_extract` does. */
function toSqlValue(value: unknown): SqlValue | bigint {
  if (typeof value === 'boolean') return BigInt(value);
  if (typeof value === 'number') return Number.isSafeInteger(value) ? BigInt(value) : value;
  return value === null || typeof value === 'string' ? value : JSON.stringify(value);
}

/** RE2 is loaded on first use, since most queries do not need it. */
function compileRegex(pattern: string): RE2JS {
  if (pattern.length > MAX_PATTERN_CHARS) throw new Error('the pattern is too long');
  const engine: { RE2JS: typeof RE2JS } = createRequire(import.meta.url)('re2js');
  try {
    return engine.RE2JS.compile(pattern);
  } catch (error) {
    throw new Error(`${errorMessage(error)}. Patterns have RE2 syntax, without lookaround or backreferences`);
  }
}
