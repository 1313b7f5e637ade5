import { createRequire } from 'node:module';
import type { RE2JS } from 're2js';
import { memoize } from '../../common/collections.ts';
import { formatTime } from '../../common/iso.ts';
import { type JsonObject, membersOf, parseJson } from '../../common/json.ts';
import { errorMessage } from '../../common/problems.ts';
import { parseQuantity } from '../../common/quantity.ts';
import { quantile } from '../../common/statistics/quantile.ts';
import { parseBucket } from '../../common/units.ts';
import { levelOfWord } from '../../logs/formats/text/levels.ts';
import { parseTime } from '../../logs/times/parse-time.ts';
import type { Connection, SqlValue } from '../../memory/store/driver.ts';
import { toQuantity } from '../../table/query/field-conditions.ts';
import { type Measures, readValue, typed } from '../values.ts';

const LEVELS: readonly string[] = ['trace', 'debug', 'info', 'warn', 'error', 'fatal'];

/** What the functions have met so far. */
interface Usage {
  /** The keys that `attr` was given, and whether it found each. */
  isFound: Map<string, boolean>;
  readonly hints: Set<string>;
  /** An invalid argument of an aggregate. Node 22 loses the error that one throws. */
  problem?: string;
}

/** Adds the functions of `FUNCTIONS`. The result changes while a query runs. */
export function defineFunctions(connection: Connection, measures: Measures): Usage {
  const isFound = new Map<string, boolean>();
  const usage: Usage = { isFound, hints: new Set() };
  let last: { text: unknown; members: JsonObject } = { text: null, members: {} };
  connection.defineFunction('attr', (text, given) => {
    const key = String(given);
    // A query often reads several attributes of one row.
    if (text !== last.text) last = { text, members: membersOf(parseJson(String(text))) };
    const value = Object.hasOwn(last.members, key) ? last.members[key] : null;
    if (isFound.get(key) !== true) isFound.set(key, value !== null);
    return toSqlValue(readValue(key, value, measures));
  });

  // `rewriteComparisons` adds the calls of these.
  connection.defineFunction('as_number', (value) =>
    typeof value === 'number' ? value : (toQuantity(String(value))?.value ?? null),
  );
  connection.defineFunction('as_value', (value) => {
    const quantity = typeof value === 'string' ? toQuantity(value) : undefined;
    return toSqlValue(quantity?.unit ? quantity.value : typeof value === 'string' ? typed(value) : value);
  });
  connection.defineFunction('as_level', (value) => {
    const level = levelOfWord(String(value));
    return level === undefined ? null : LEVELS.indexOf(level);
  });
  connection.defineFunction('as_ms', (value) => timeOf(value, usage) ?? null);
  connection.defineFunction('as_time', (value) => formatTime(timeOf(value, usage)) ?? null);

  const regexOf = memoize(compileRegex);
  connection.defineFunction('regexp', (pattern, text) =>
    text === null || pattern === null ? null : BigInt(regexOf(String(pattern)).test(String(text))),
  );
  connection.defineFunction('regexp_extract', (text, pattern) => {
    if (text === null || pattern === null) return null;
    const matcher = regexOf(String(pattern)).matcher(String(text));
    return matcher.find() ? matcher.group(Math.min(1, matcher.groupCount())) : null;
  });

  const widthOf = memoize(parseBucket);
  const startOf = memoize(formatTime);
  connection.defineFunction('bucket', (time, width) => {
    const widthMs = widthOf(String(width));
    const ms = typeof time === 'number' ? time : Date.parse(String(time));
    return startOf(Math.floor(ms / widthMs) * widthMs) ?? null;
  });

  connection.defineAggregate<{ values: number[]; share: number }>('percentile', {
    start: () => ({ values: [], share: 0 }),
    step(state, given, percent) {
      if (typeof percent !== 'number' || percent < 0 || percent > 100)
        usage.problem = 'the second argument of percentile must be a number from 0 to 100';
      else if (percent > 0 && percent < 1)
        usage.hints.add(
          `percentile takes a number from 0 to 100, so ${percent} is near the minimum. You may mean ${Number((percent * 100).toPrecision(12))}.`,
        );
      const value = typeof given === 'string' ? parseQuantity(given)?.value : given;
      if (typeof value === 'number') state.values.push(value);
      state.share = Number(percent) / 100;
      return state;
    },
    result: ({ values, share }) => (values.length === 0 ? null : quantile(values, share)),
  });
  return usage;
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
      "A time was compared with something that is no date, which matches no row. Write '2026-01-31 08:09:00', or time(time) > '08:09:00'.",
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

/** The engine is loaded on first use, which most queries are spared. */
function compileRegex(pattern: string): RE2JS {
  const engine: { RE2JS: typeof RE2JS } = createRequire(import.meta.url)('re2js');
  try {
    return engine.RE2JS.compile(pattern);
  } catch (error) {
    throw new Error(`${errorMessage(error)}. Patterns have RE2 syntax, without lookaround or backreferences`);
  }
}
