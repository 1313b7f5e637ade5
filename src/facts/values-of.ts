import type { Value } from './column.ts';
import { toValue } from './field-value.ts';
import type { Row } from './pending-record.ts';
import { scanFields } from './text-fields.ts';

/** The words and whole numbers of a record by name, of its members and its text. */
export function valuesOf({ fields, message }: Row): Map<string, Value> {
  const values = new Map<string, Value>();
  const number = (name: string, value: number, unit = ''): void => {
    if (unit === '' && Number.isSafeInteger(value)) values.set(name, value);
  };
  for (const [name, raw] of Object.entries(fields ?? {})) {
    const value = raw === message ? undefined : toValue(raw);
    if (typeof value === 'string') values.set(name, value);
    else if (typeof value === 'number') number(name, value);
    else if (value !== undefined) number(name, value.value, value.unit);
  }
  scanFields(message, { number, word: (name, value) => values.set(name, value) });
  return values;
}
