/** Computes the percentiles of a numeric field, for the `stats` argument of `query_logs`. */

import type { Quantity } from '#common/quantity';
import { quantileOfSorted, sortedCopy } from '#common/statistics/quantile';
import type { OverallStats, StatsRow } from './answer-schema.ts';
import type { FieldAccess } from './field-access.ts';
import { toQuantity, unitFromName } from './field-conditions.ts';

/** Collects the values of one field, converted to a common unit. */
export class FieldSummary {
  readonly field: string;
  /** Values that were not numbers, or had another kind of unit than the first. */
  skipped = 0;
  readonly #access: FieldAccess;
  readonly #withUnit: (quantity: Quantity) => Quantity;
  readonly #values: number[] = [];
  #unit: Quantity['unit'] = '';

  constructor(access: FieldAccess, field: string) {
    this.field = field;
    this.#access = access;
    this.#withUnit = unitFromName(field);
  }

  /** Adds the field's value in a row, and returns that value. Undefined if it is missing or was skipped. */
  add(row: number): number | undefined {
    const value = this.#access.field(this.field).quantityOf(row);
    if (value === undefined) return undefined;
    const written = toQuantity(value);
    const quantity = written && Number.isFinite(written.value) ? this.#withUnit(written) : undefined;
    this.#unit ||= quantity?.unit ?? '';
    if (quantity === undefined || (quantity.unit !== '' && quantity.unit !== this.#unit)) {
      this.skipped += 1;
      return undefined;
    }
    this.#values.push(quantity.value);
    return quantity.value;
  }

  /** Undefined if there are no values. */
  row(): OverallStats | undefined {
    if (this.#values.length === 0) return undefined;
    return {
      field: this.field,
      ...(this.#unit !== '' && { unit: this.#unit }),
      ...distributionOf(this.#values),
    };
  }
}

export function distributionOf(values: readonly number[]): StatsRow {
  const sorted = sortedCopy(values);
  const at = (share: number): number => quantileOfSorted(sorted, share);
  return { count: sorted.length, p50: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) };
}
