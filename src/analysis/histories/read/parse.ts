/**
 * Parses the text of a history into events, each the invocation or the completion of a client's operation. It
 * reads Jepsen's formats (EDN records and log lines) and JSON, and accepts the usual synonyms for the names
 * of fields and event types.
 */
import { countedOf, plural } from '#common/plural';
import { UserError } from '#common/user-error';
import type { HistoryEvent } from '../operation.ts';
import { formatValue, type HistoryValue, isMap } from '../value.ts';
import { collectionEnd, parseValue, syntaxError } from './values.ts';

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

/** What may stand between records: blanks, the brackets of a list around them, a comment or a tag. */
const BETWEEN_RECORDS = /[\s,[\]()]|;.*|#[\w./-]{1,200}/y;

function readRecords(text: string): HistoryEvent[] {
  const isJson = /^[\s[{(]*"/.test(text);
  const events: HistoryEvent[] = [];
  let line = 1;
  for (let at = 0; at < text.length;) {
    BETWEEN_RECORDS.lastIndex = at;
    const skipped = BETWEEN_RECORDS.exec(text)?.[0];
    if (skipped === undefined && text[at] !== '{') throw syntaxError(line, 'it has text outside a record');
    const part = skipped ?? text.slice(at, collectionEnd(text, at, line));
    if (skipped === undefined) events.push(readRecord(parseValue(part, isJson, line), line));
    at += part.length;
    line += part.split('\n').length - 1;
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
};

/** The event of a record. Nemesis events are included; `pairEvents` drops them. */
function readRecord(given: HistoryValue, line: number): HistoryEvent {
  const record = normalizeKeys(isMap(given) ? given : new Map());
  const type = eventType(readField(record, 'type'));
  const value = readField(record, 'value') ?? null;
  const f = readField(record, 'f') ?? (Array.isArray(value) ? 'txn' : undefined);
  if (type === undefined || typeof f !== 'string')
    throw new UserError(
      `Line ${line} has no valid '${type === undefined ? 'type' : 'f'}' field. ${EXPECTED}.`,
    );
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
    ...(typeof index === 'number' && Number.isFinite(index) && { index }),
    ...(time !== undefined && { time }),
  };
}

/** Numbers are kept as they are. ISO timestamps become milliseconds. */
function parseTime(value: HistoryValue | undefined): number | undefined {
  const time = typeof value === 'string' ? Date.parse(value) : value;
  return typeof time === 'number' && Number.isFinite(time) ? time : undefined;
}

function eventType(word: HistoryValue | undefined): HistoryEvent['type'] | undefined {
  const name = typeof word === 'string' ? word.trim().toLowerCase() : '';
  return Object.hasOwn(EVENT_TYPES, name) ? EVENT_TYPES[name] : undefined;
}

/** Adds each key in normalized form: lower case, without `_` or `-` between words. */
function normalizeKeys(record: ReadonlyMap<string, HistoryValue>): ReadonlyMap<string, HistoryValue> {
  let normalized: Map<string, HistoryValue> | undefined;
  for (const [key, value] of record) {
    if (!/[A-Z_-]/.test(key)) continue;
    normalized ??= new Map(record);
    const name = key.toLowerCase().replace(/(?<=[a-z])[_-]/g, '');
    normalized.getOrInsert(name, value);
  }
  return normalized ?? record;
}

function readField(
  record: ReadonlyMap<string, HistoryValue>,
  name: keyof typeof FIELD_NAMES,
): HistoryValue | undefined {
  for (const key of FIELD_NAMES[name]) {
    const value = record.get(key);
    if (value !== undefined) return value;
  }
  return undefined;
}

const LOG_LINE = /(?<!\S)(\S{1,200})[ \t]{1,80}:(invoke|ok|fail|info)[ \t]{1,80}:(\S{1,200})[ \t]{0,80}/;
const COLLECTION_START = /^(?:#[\w./-]{0,200} ?)?[[({]/;
const SCALAR = /^(?:"[^"\\]*(?:\\.[^"\\]*)*"|[^\s[\]{}()]*)/;

/** Reads Jepsen's log format, `4  :invoke  :cas  [2 4]`, between any prefix and an error. Other lines are skipped. */
function readLogLines(history: string): HistoryEvent[] {
  return history.split('\n').flatMap((text, i) => {
    const match = LOG_LINE.exec(text);
    const type = eventType(match?.[2]);
    if (match === null || type === undefined) return [];
    const [head, process = '', , f = ''] = match;
    const [line, rest] = [i + 1, text.slice(match.index + head.length)];
    const written = COLLECTION_START.test(rest)
      ? rest.slice(0, collectionEnd(rest, 0, line))
      : (SCALAR.exec(rest)?.[0] ?? '');
    return { process, type, f, value: parseValue(written, false, line), line };
  });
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
