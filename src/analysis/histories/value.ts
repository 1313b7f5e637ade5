/**
 * The values in a history of operations, in one form for both EDN (the data format of Jepsen) and JSON, with
 * functions to compare and print them.
 */

/** A value read from EDN or JSON. Keywords, symbols and map keys are strings. */
export type HistoryValue =
  null | boolean | number | string | readonly HistoryValue[] | ReadonlyMap<string, HistoryValue>;

/** A string that is the same exactly for equal values. */
export function canonicalize(value: HistoryValue): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (value === null || typeof value !== 'object') return String(value);
  if (isList(value)) return `[${value.map(canonicalize).join(',')}]`;
  const members = [...value].map(([key, member]) => `${JSON.stringify(key)}:${canonicalize(member)}`);
  return `{${members.sort().join(',')}}`;
}

/** Formats a value for messages: `3`, `abc`, `[1 2]`, `{x 1, y 2}`, `nil`. */
export function formatValue(value: HistoryValue): string {
  if (value === null) return 'nil';
  if (value === '') return '""';
  if (typeof value !== 'object') return String(value);
  if (isList(value)) return `[${value.map(formatValue).join(' ')}]`;
  return `{${[...value].map(([key, member]) => `${key} ${formatValue(member)}`).join(', ')}}`;
}

export function isList(value: HistoryValue | undefined): value is readonly HistoryValue[] {
  return Array.isArray(value);
}

export function isMap(value: HistoryValue | undefined): value is ReadonlyMap<string, HistoryValue> {
  return value instanceof Map;
}

/** Converts parsed JSON, such as a tool argument. Anything that is not JSON becomes null. */
export function jsonToValue(json: unknown): HistoryValue {
  if (typeof json === 'string' || typeof json === 'boolean' || typeof json === 'number') return json;
  if (typeof json !== 'object' || json === null) return null;
  if (Array.isArray(json)) return json.map(jsonToValue);
  return new Map(Object.entries(json).map(([key, member]) => [key, jsonToValue(member)]));
}

/** A key that is identical for equal values. A read of NaN equals a write of it. */
export function valueKey(value: HistoryValue): string | number {
  return typeof value === 'number' && !Number.isNaN(value) ? value : canonicalize(value);
}
