import { countedOf, plural } from '../../common/plural.ts';
import { UserError } from '../../common/user-error.ts';
import type { HistoryEvent, Outcome } from '../operation.ts';
import { formatValue, isMap, type Value } from '../value.ts';
import { ValueReader } from './value-reader.ts';

const EXPECTED =
  'Expected Jepsen EDN ({:process 0, :type :invoke, :f :read, :value nil}), its log lines ("0  :invoke  :read  nil") or JSON lines with process, type (invoke, ok, fail, info), f and value';

/** Comment lines and Markdown fences. `#` directly before a word or brace is EDN syntax. */
const COMMENT_LINE = /^[ \t]{0,80}(?:```|\/\/|;|#+(?!\S)).*/gm;
/** A map, a tag or a list of them; not a log line such as `[main] INFO`. */
const RECORDS_START = /^[\s,]*(?:[({#]|\[[\s,]*[[({#;\]])/;

/**
 * Parses a history into ordered events. Accepts EDN or JSON, one record per line or in one list, and log lines.
 * @throws UserError if the text has no operations
 */
export function parseHistory(given: string): { events: HistoryEvent[]; warnings: string[] } {
  const text = given
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replace(COMMENT_LINE, '');
  const events = RECORDS_START.test(text) ? readRecords(text) : readLogLines(text);
  if (events.length === 0) throw new UserError(`The history contains no operations. ${EXPECTED}.`);
  const warnings = [missingProcessWarning(events), orderEvents(events)];
  return { events, warnings: warnings.filter((warning) => warning !== undefined) };
}

/** An event without a process cannot be paired with an invocation or a completion that has one. */
function missingProcessWarning(events: readonly HistoryEvent[]): string | undefined {
  const missing = events.filter(({ process }) => process === 'nil');
  if (missing.length === 0 || missing.length === events.length) return undefined;
  return `${countedOf(missing.length, events.length, 'event')} ${plural(missing.length, 'has', 'have')} no process (first: line ${missing[0]?.line}) and ${plural(missing.length, 'was', 'were')} assigned to one extra client, which can change the verdict; add a process to every event`;
}

function readRecords(text: string): HistoryEvent[] {
  const reader = new ValueReader(text, /^[\s\uFEFF[{(]*"/.test(text));
  const events: HistoryEvent[] = [];
  for (let next = reader.peek(); next !== undefined; next = reader.peek()) {
    if (next === '[' || next === ']' || next === '(' || next === ')') {
      reader.skip();
      continue;
    }
    const { line } = reader;
    const record = reader.read();
    const event = isMap(record) ? readRecord(record, line) : 'type';
    if (typeof event === 'string')
      throw new UserError(`Line ${line} has no valid '${event}' field. ${EXPECTED}.`);
    events.push(event);
  }
  return events;
}

/** The accepted names of each field, Jepsen's first. Case, `_` and `-` are ignored. */
const FIELD_NAMES = {
  process: ['process', 'client', 'clientid', 'processid', 'proc', 'worker', 'session', 'thread'],
  type: ['type', 'event', 'phase', 'status', 'outcome'],
  f: ['f', 'op', 'operation', 'function', 'action', 'method', 'command'],
  value: ['value', 'values', 'args', 'arg', 'input', 'output', 'result'],
  key: ['key', 'k', 'register', 'object'],
  index: ['index'],
  time: ['time', 'timestamp', 'ts', 'at'],
} as const;

const EVENT_TYPES: Readonly<Record<string, HistoryEvent['type']>> = {
  invoke: 'invoke',
  invocation: 'invoke',
  call: 'invoke',
  start: 'invoke',
  begin: 'invoke',
  request: 'invoke',
  ok: 'ok',
  return: 'ok',
  response: 'ok',
  success: 'ok',
  complete: 'ok',
  completed: 'ok',
  end: 'ok',
  fail: 'fail',
  failed: 'fail',
  failure: 'fail',
  error: 'fail',
  info: 'info',
  unknown: 'info',
  timeout: 'info',
  crash: 'info',
  indeterminate: 'info',
} satisfies Record<string, 'invoke' | Outcome>;

/**
 * The event of a record, or the name of a missing field. Nemesis events are included; {@link pairEvents} drops
 * them.
 */
function readRecord(
  given: ReadonlyMap<string, Value>,
  line: number,
): HistoryEvent | 'process' | 'type' | 'f' {
  const record = normalizeKeys(given);
  const type = eventType(readField(record, 'type'));
  if (type === undefined) return 'type';
  const value = readField(record, 'value') ?? null;
  const f = readField(record, 'f') ?? (Array.isArray(value) ? 'txn' : undefined);
  if (typeof f !== 'string') return 'f';
  const key = readField(record, 'key');
  const index = readField(record, 'index');
  const time = parseTime(readField(record, 'time'));
  return {
    process: formatValue(readField(record, 'process') ?? null),
    type,
    f: f.trim(),
    value,
    line,
    ...(key !== undefined && { key }),
    ...(typeof index === 'number' && { index }),
    ...(time !== undefined && { time }),
  };
}

/** Numbers are kept as they are. ISO timestamps become milliseconds. */
function parseTime(value: Value | undefined): number | undefined {
  const time = typeof value === 'string' ? Date.parse(value) : value;
  return typeof time === 'number' && Number.isFinite(time) ? time : undefined;
}

function eventType(word: Value | undefined): HistoryEvent['type'] | undefined {
  const name = typeof word === 'string' ? word.trim().toLowerCase() : '';
  return Object.hasOwn(EVENT_TYPES, name) ? EVENT_TYPES[name] : undefined;
}

/** Adds each key in normalized form: lower case, without `_` or `-` between words. */
function normalizeKeys(record: ReadonlyMap<string, Value>): ReadonlyMap<string, Value> {
  let normalized: Map<string, Value> | undefined;
  for (const [key, value] of record) {
    if (!/[A-Z_-]/.test(key)) continue;
    normalized ??= new Map(record);
    const name = key.toLowerCase().replace(/(?<=[a-z])[_-]/g, '');
    if (!normalized.has(name)) normalized.set(name, value);
  }
  return normalized ?? record;
}

function readField(record: ReadonlyMap<string, Value>, name: keyof typeof FIELD_NAMES): Value | undefined {
  for (const key of FIELD_NAMES[name]) {
    const value = record.get(key);
    if (value !== undefined) return value;
  }
  return undefined;
}

const MAX_LINE_CHARS = 1_000_000;

/** Reads Jepsen's log format, `4  :invoke  :cas  [2 4]`, after any prefix. Other lines are skipped. */
function readLogLines(text: string): HistoryEvent[] {
  const events: HistoryEvent[] = [];
  let line = 0;
  for (let start = 0; start < text.length; ) {
    const newline = text.indexOf('\n', start);
    const end = newline < 0 ? text.length : newline;
    line += 1;
    const event = end - start > MAX_LINE_CHARS ? undefined : readLine(text.slice(start, end), line);
    if (event !== undefined) events.push(event);
    start = end + 1;
  }
  return events;
}

function readLine(text: string, line: number): HistoryEvent | undefined {
  for (let colon = text.indexOf(':'); colon >= 0; colon = text.indexOf(':', colon + 1)) {
    if (!isBlank(text.charCodeAt(colon - 1))) continue;
    const type = eventType(wordFrom(text, colon + 1));
    if (type === undefined) continue;
    const before = text.slice(0, colon).trimEnd();
    const process = before.slice(Math.max(before.lastIndexOf(' '), before.lastIndexOf('\t')) + 1);
    const rest = text.slice(colon + 1 + wordFrom(text, colon + 1).length).trim();
    if (process === '' || !rest.startsWith(':')) return undefined;
    const f = wordFrom(rest, 1);
    const reader = new ValueReader(rest.slice(1 + f.length), false, line);
    return { process, type, f, value: reader.peek() === undefined ? null : reader.read(), line };
  }
  return undefined;
}

function wordFrom(text: string, start: number): string {
  let end = start;
  while (end < text.length && !isBlank(text.charCodeAt(end))) end += 1;
  return text.slice(start, end);
}

function isBlank(code: number): boolean {
  return code === 0x20 || code === 0x09 || code === 0x0d;
}

/** A backward jump by this share of the total duration indicates concatenated per-client histories. */
const LARGE_JUMP = 0.1;

/**
 * Sorts events in place by index if all indexes are unique. Otherwise line order holds, unless a large backward
 * jump in time shows that per-client histories were concatenated; those are sorted by time.
 * @returns a warning if the events were sorted by time
 */
function orderEvents(events: HistoryEvent[]): string | undefined {
  const indexes = new Set(events.map(({ index }) => index));
  if (!indexes.has(undefined) && indexes.size === events.length) {
    events.sort((a, b) => (a.index ?? 0) - (b.index ?? 0));
    return undefined;
  }
  let earliest = Infinity;
  let latest = -Infinity;
  let jump = 0;
  for (const { time } of events) {
    if (time === undefined) return undefined;
    jump = Math.max(jump, latest - time);
    earliest = Math.min(earliest, time);
    latest = Math.max(latest, time);
  }
  if (jump <= (latest - earliest) * LARGE_JUMP) return undefined;
  events.sort((a, b) => (a.time ?? 0) - (b.time ?? 0));
  return 'the lines were not in time order and were sorted by time; clock skew can make this order wrong';
}
