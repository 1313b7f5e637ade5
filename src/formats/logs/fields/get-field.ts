/** Reads a nested member of a structured log record, without failing if a level is missing. */
import { isObject } from '#common/json';
import type { LogEvent } from '../event.ts';

/** The field `key`, `key.sub` or `key.sub.last` of a structured record. */
export function getField(event: Pick<LogEvent, 'fields'>, key: string, sub?: string, last?: string): unknown {
  return child(child(event.fields?.[key], sub), last);
}

function child(value: unknown, key: string | undefined): unknown {
  if (key === undefined) return value;
  return isObject(value) ? value[key] : undefined;
}
