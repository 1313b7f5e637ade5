import type { Value } from './column.ts';
import { isRecord, toValue } from './field-value.ts';
import type { Row } from './pending-record.ts';
import { scanFields } from './text-fields.ts';

/** The name under which the id in the path of a request stands: `orders/7` of `/orders/7/items`. */
export const RESOURCE = 'resource';
const PATH = /^(?:url|uri|path)$/;
const IN_PATH = /\/([a-z_-]{2,40}\/(?!v\d+\b)[a-z_-]{0,20}\d[\w-]{0,40})/i;

/** The words and whole numbers of a record by name, of its members, theirs, and its text. */
export function valuesOf({ fields, message }: Row): Map<string, Value> {
  const values = new Map<string, Value>();
  const number = (name: string, value: number, unit = ''): void => {
    if (unit === '' && Number.isSafeInteger(value)) values.set(name, value);
  };
  const members = Object.entries(fields ?? {}).flatMap((member) =>
    isRecord(member[1]) ? Object.entries(member[1]) : [member],
  );
  for (const [name, raw] of members) {
    const value = raw === message ? undefined : toValue(raw);
    if (typeof value === 'string') values.set(name, value);
    else if (typeof value === 'number') number(name, value);
    else if (value !== undefined) number(name, value.value, value.unit);
  }
  const thing = IN_PATH.exec(String(members.find(([name]) => PATH.test(name))?.[1] ?? ''))?.[1];
  if (thing !== undefined) values.set(RESOURCE, thing);
  scanFields(message, { number, word: (name, value) => values.set(name, value) });
  return values;
}
