/**
 * Decides which attribute values count as numbers in `query_sql`. A *measure* is an attribute whose text values, such
 * as `12ms` or `1.50`, are read as numbers. A *label*, such as a version or an id, stays text although it looks
 * numeric.
 */

import type { Quantity } from '#common/quantity';
import { toQuantity } from '../query/field-conditions.ts';

/** The attributes whose text values are read as numbers, with their units. */
export type Measures = Readonly<Record<string, Quantity['unit']>>;

/** A number or a boolean if it is spelled the same as one, so that `status=500` and `"status":500` compare alike. */
export function typed(text: string): string | number | boolean {
  if (text === 'true' || text === 'false') return text === 'true';
  const number = Number(text);
  return Math.abs(number) <= Number.MAX_SAFE_INTEGER && String(number) === text && !text.includes('e')
    ? number
    : text;
}

/** The value of an attribute as a query sees it. */
export function readValue(key: string, value: unknown, measures: Measures): unknown {
  if (typeof value !== 'string' || !Object.hasOwn(measures, key)) return value;
  return measureOf(value)?.value ?? value;
}

/** A decimal, or a number with a unit. Other digits that are still text are an id: too long, or with leading zeros. */
function measureOf(text: string): Quantity | undefined {
  const quantity = /^-?0\d/.test(text) ? undefined : toQuantity(text);
  return quantity && (quantity.unit !== '' || text.includes('.')) ? quantity : undefined;
}

const LABEL_NAME = /version|release|revision|(?:^|[._-])(?:v|ver|rev|build|tag|id)$|[a-z]I[Dd]$|Version/;
/** An attribute with more distinct decimals than this is not taken for a list of versions. */
const MAX_LABELS = 20;
const MAX_KEYS = 10_000;

interface Seen {
  measured: number;
  others: number;
  unit: Quantity['unit'];
  /** The attribute's first decimals without a unit, as written. */
  readonly decimals: Set<string>;
}

/** Decides for each attribute, from all its values, whether `12ms` and `1.50` are numbers. */
export class MeasureFinder {
  readonly #seen = new Map<string, Seen>();

  add(key: string, value: unknown): void {
    if (typeof value !== 'string' && (typeof value !== 'number' || Number.isInteger(value))) return;
    const seen = this.#seen.get(key) ?? { measured: 0, others: 0, unit: '', decimals: new Set() };
    if (this.#seen.size < MAX_KEYS) this.#seen.set(key, seen);
    const quantity = typeof value === 'string' ? measureOf(value) : toQuantity(value);
    if (quantity === undefined) seen.others++;
    else if (typeof value === 'string') seen.measured++;
    seen.unit ||= quantity?.unit ?? '';
    if (quantity?.unit === '' && seen.decimals.size <= MAX_LABELS) seen.decimals.add(String(value));
  }

  /**
   * The attributes that are measures. At least a third of their text values must be numeric, which allows for
   * placeholders such as `-`.
   */
  measures(): Measures {
    return Object.fromEntries(
      [...this.#seen].flatMap(([key, { measured, others, unit, decimals }]) =>
        measured > 0 && 2 * measured >= others && !LABEL_NAME.test(key) && !areVersions(decimals)
          ? [[key, unit]]
          : [],
      ),
    );
  }
}

/** A program prints a measure with a fixed number of decimals or with the fewest. `1.9` and `1.10` are neither. */
function areVersions(decimals: ReadonlySet<string>): boolean {
  const fractions = [...decimals].map((text) => text.split('.')[1] ?? '');
  return (
    fractions.length <= MAX_LABELS &&
    new Set(fractions.map(({ length }) => length)).size > 1 &&
    fractions.some((digits) => /\d0$/.test(digits))
  );
}
