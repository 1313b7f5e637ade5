import type { HistoryEvent, Outcome } from '../operation.ts';
import { textOf, type Value } from '../value.ts';

/** The accepted names of each field, Jepsen's first. Case, `_` and `-` are ignored. */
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
 * The event of a record, or the name of a missing field. Nemesis events are included; {@link pairEvents} drops
 * them.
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

/** Numbers are kept as they are. ISO timestamps become milliseconds. */
function timeOf(value: Value | undefined): number | undefined {
  const time = typeof value === 'string' ? Date.parse(value) : value;
  return typeof time === 'number' && Number.isFinite(time) ? time : undefined;
}

export function eventType(word: Value | undefined): HistoryEvent['type'] | undefined {
  const name = typeof word === 'string' ? word.trim().toLowerCase() : '';
  return Object.hasOwn(TYPES, name) ? TYPES[name] : undefined;
}

/** Adds each key in normalized form: lower case, without `_` or `-` between words. */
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
