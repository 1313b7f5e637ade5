import { parseQuantity, type Quantity } from '../logs/quantity.ts';
import type { Column, Value } from './column.ts';

/** Whether a column holds more than one value. */
export function varies(rows: readonly (readonly Value[])[], index: number): boolean {
  let first: Value;
  for (const row of rows) {
    const value = row[index];
    if (value === undefined || value === first) continue;
    if (first !== undefined) return true;
    first = value;
  }
  return false;
}

/** A plain object, not an array. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** A number, a word, or a number with its unit where a text says so (`"312.3ms"`). */
export function toValue(raw: unknown): number | string | Quantity | undefined {
  if (typeof raw === 'number') return raw;
  if (typeof raw !== 'string' || raw === '' || raw.length > 200) return undefined;
  const first = raw.charCodeAt(0);
  if ((first >= 48 && first <= 57) || first === 45) return parseQuantity(raw) ?? raw;
  return raw;
}

/** Whether a column holds offsets of several partitions: each counts for itself, so they are neither ids nor one sequence. */
export function isOfPartition(
  { name }: Column,
  columns: readonly Column[],
  rows: readonly (readonly Value[])[],
): boolean {
  return /offset/i.test(name) && columns.some((other, i) => /partition/i.test(other.name) && varies(rows, i));
}
