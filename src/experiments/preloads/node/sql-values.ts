/** Describes an SQLite statement for a report: its parameters as text, and its rows as a size and a hash. */

import { digest } from './outcomes.ts';
import { isObject } from './wrap.ts';

const MAX_PARAMETER_LENGTH = 1000;
const NAMED_PARAMETER = /[:@$](\w+)/g;
const { stringify } = JSON;

/**
 * The parameters as text. Of an object, only the properties that the statement names are given, in the statement's
 * order. No getter is run.
 */
export function parametersOf(sql: string, values: readonly unknown[]): string[] {
  return values.flat().flatMap((value) => {
    if (!isObject(value) || ArrayBuffer.isView(value)) return word(value);
    const names = new Map(Array.from(sql.matchAll(NAMED_PARAMETER), ([name, bare = '']) => [name, bare]));
    return [...names].flatMap(([name, bare]) => {
      const property =
        Object.getOwnPropertyDescriptor(value, name) ?? Object.getOwnPropertyDescriptor(value, bare);
      return property && 'value' in property ? word(property.value) : [];
    });
  });
}

export function outcomeOfRows(rows: unknown): string {
  const parts: string[] = [];
  collect(rows, parts);
  return digest(parts.join(' '));
}

function collect(value: unknown, parts: string[]): void {
  if (ArrayBuffer.isView(value)) parts.push(digest(value as Uint8Array));
  else if (isObject(value)) for (const inner of Object.values(value)) collect(inner, parts);
  else if (value !== undefined) parts.push(typeof value === 'string' ? stringify(value) : String(value));
}

function word(value: unknown): string {
  if (ArrayBuffer.isView(value)) return `${value.byteLength} bytes`;
  if (value === null || value === undefined) return 'NULL';
  return isObject(value) ? 'object' : String(value).slice(0, MAX_PARAMETER_LENGTH);
}
