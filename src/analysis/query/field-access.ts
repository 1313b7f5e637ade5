/**
 * Reads the named fields of log records for a query, and explains a missing field by listing those that exist. A *row*
 * is a record's index in the table, and a *form* is the records that differ only in their variable parts.
 */

import { memoize } from '#common/collections';
import { highestFirst, increment } from '#common/counting';
import { nearestName } from '#common/nearest-name';
import { quoteLine } from '#common/safety/quote-line';
import { REDACTED } from '#common/safety/secrets/redaction';
import { listAndCount } from '#common/shorten';
import type { FieldValue } from '#formats/logs/fields/record-values';
import { FieldColumn } from '#telemetry/table/field-column';
import { TableAccess } from '#telemetry/table/table-access';

/** Field names are collected from one record of each of the most frequent forms, up to this many. */
const MAX_FORMS = 2_000;
const NAMES_SHOWN = 30;
const MAX_NAME_CHARS = 48;
const MAX_EXAMPLES = 5;
/** Only the first values of a field are candidates for its examples. */
const EXAMPLE_CANDIDATES = 200;

export class FieldAccess extends TableAccess {
  readonly field: (name: string) => FieldColumn = memoize((name: string) => new FieldColumn(this, name));

  /** Whether at least one of the rows has the field. */
  hasField(name: string, rows: readonly number[]): boolean {
    const field = this.field(name);
    return rows.some((row) => field.quantityOf(row) !== undefined);
  }

  /** A sentence with some values of a field, or with the fields that exist if none of the rows has it. */
  describeField(name: string, rows: readonly number[]): string {
    const field = this.field(name);
    const examples = new Set<FieldValue>();
    let candidates = 0;
    for (const row of rows) {
      if (examples.size >= MAX_EXAMPLES || candidates >= EXAMPLE_CANDIDATES) break;
      const value = field.valueOf(row);
      if (value === undefined) continue;
      candidates++;
      examples.add(typeof value === 'string' ? quoteLine(value, 40) : value);
    }
    if (examples.size === 0) return this.describeMissing([name], rows);
    return `Field '${quoteLine(name, MAX_NAME_CHARS)}' has values such as ${[...examples].join(', ')}.`;
  }

  /** Says that no row has these fields, and lists those that exist, most frequent first. */
  describeMissing(missing: readonly string[], rows: readonly number[]): string {
    const names = this.#namesIn(rows);
    const described = missing.map((name) => {
      const nested = names.find((other) => other.toLowerCase().endsWith(`.${name.toLowerCase()}`));
      const near = nested ?? nearestName(name, names);
      const suggestion = near === undefined ? '' : ` (did you mean '${quoteLine(near, 100)}'?)`;
      return `'${quoteLine(name, MAX_NAME_CHARS)}'${suggestion}`;
    });
    const shown = listAndCount(names, NAMES_SHOWN, (name) => quoteLine(name, MAX_NAME_CHARS));
    return `No selected record has a field ${described.join(' or ')}. Fields found: ${shown}.`;
  }

  #namesIn(rows: readonly number[]): string[] {
    const forms = new Map<number, { row: number; count: number }>();
    for (const row of rows) {
      const id = this.loaded.table.form[row] ?? 0;
      const known = forms.get(id);
      if (known !== undefined) known.count++;
      else forms.set(id, { row, count: 1 });
    }
    const counts = new Map<string, number>();
    for (const { row, count } of [...forms.values()].sort((a, b) => b.count - a.count).slice(0, MAX_FORMS)) {
      const record = this.record(row);
      // A secret in base64 ends in `=`, like the name of a field.
      for (const name of record.fieldNames())
        if (counts.has(name) || record.quote('', name) !== REDACTED) increment(counts, name, count);
    }
    return highestFirst(counts).map(([name]) => name);
  }
}
