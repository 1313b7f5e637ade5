import type { HistoryEvent, Outcome } from '../operation.ts';
import { textOf, type Value } from '../value.ts';

/** What a record calls each of its parts; the names of Jepsen first. Letter case, `_` and `-` do not matter. */
const NAMES = {
  process: ['process', 'client', 'clientid', 'processid', 'proc', 'worker', 'session', 'thread'],
  type: ['type', 'event', 'phase', 'status', 'outcome'],
  f: ['f', 'op', 'operation', 'function', 'action', 'method', 'command'],
  value: ['value', 'values', 'args', 'arg', 'input', 'output', 'result'],
  key: ['key', 'k', 'register', 'object'],
  index: ['index'],
  time: ['time', 'timestamp', 'ts', 'at'],
} as const;

const TYPES: Readonly<Record<string, HistoryEvent['type']>> = {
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
 * The event that a record tells of, or the part of it that is missing. Operations of a test's own machinery (such as
 * Jepsen's nemesis, whose processes have names) are events too: whoever wants them not passes them over.
 */
export function readRecord(
  given: ReadonlyMap<string, Value>,
  line: number,
): HistoryEvent | 'process' | 'type' | 'f' {
  const record = withPlainKeys(given);
  const type = eventType(part(record, 'type'));
  if (type === undefined) return 'type';
  const value = part(record, 'value') ?? null;
  const f = part(record, 'f') ?? (Array.isArray(value) ? 'txn' : undefined);
  if (typeof f !== 'string') return 'f';
  const key = part(record, 'key');
  const index = part(record, 'index');
  const time = timeOf(part(record, 'time'));
  return {
    process: textOf(part(record, 'process') ?? null),
    type,
    f: f.trim(),
    value,
    line,
    ...(key !== undefined && { key }),
    ...(typeof index === 'number' && { index }),
    ...(time !== undefined && { time }),
  };
}

/** A number as it is, an ISO time in milliseconds. */
function timeOf(value: Value | undefined): number | undefined {
  const time = typeof value === 'string' ? Date.parse(value) : value;
  return typeof time === 'number' && Number.isFinite(time) ? time : undefined;
}

/** What a word such as `invoke`, `ok` or `timeout` says of an operation. */
export function eventType(word: Value | undefined): HistoryEvent['type'] | undefined {
  const name = typeof word === 'string' ? word.trim().toLowerCase() : '';
  return Object.hasOwn(TYPES, name) ? TYPES[name] : undefined;
}

/** The record, with each key also in lower case and without `_` or `-` between words. */
function withPlainKeys(record: ReadonlyMap<string, Value>): ReadonlyMap<string, Value> {
  let plain: Map<string, Value> | undefined;
  for (const [key, value] of record) {
    if (!/[A-Z_-]/.test(key)) continue;
    plain ??= new Map(record);
    const name = key.toLowerCase().replace(/(?<=[a-z])[_-]/g, '');
    if (!plain.has(name)) plain.set(name, value);
  }
  return plain ?? record;
}

function part(record: ReadonlyMap<string, Value>, name: keyof typeof NAMES): Value | undefined {
  for (const key of NAMES[name]) {
    const value = record.get(key);
    if (value !== undefined) return value;
  }
  return undefined;
}
