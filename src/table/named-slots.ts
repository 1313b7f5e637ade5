/** Names the variable words of a form, by the member or the words before each. */

import { parseQuantity, type Quantity } from '../common/quantity.ts';

import { recordBody } from './record-body.ts';
import type { TableAccess } from './table-access.ts';

export interface NamedSlot {
  /** In the form's `slots`. */
  readonly position: number;
  /** `rows` for `rows=0`, and the words before a value that has no key: `rendered in`. Not masked. */
  readonly name: string;
  readonly isKeyed: boolean;
  readonly isNumber: boolean;
  /** Whether it is in the message or the attributes, and not in the header. */
  readonly isInBody: boolean;
  /** As the row has it. Not masked. */
  readonly text: string;
  /** Converts the number to `unit`. */
  readonly factor: number;
  readonly unit: Quantity['unit'];
}

const KEY = /([A-Za-z][\w.-]{0,40})\\?["']?(?:=|: ?)\\?["'[]?$/;
const WORDS = /(?:[A-Za-z][A-Za-z'_-]{0,30}[ /]){0,1}[A-Za-z][A-Za-z'_-]{0,30}(?=[^A-Za-z\d]{1,3}$)/;
const NAME_BYTES = 64;
const UNIT_BYTES = 14;

/** Empty if the values of the row cannot be found in its text again. */
export function namedSlots(access: TableAccess, row: number): NamedSlot[] {
  const { table, scanner } = access.loaded;
  const { slots } = table.formOf(row);
  if (slots.length === 0) return [];
  const event = access.reader.event(row);
  const body = recordBody(event);
  const values = access.scanAgain(row);
  if (!slots.every(({ index }, position) => values[index] === table.valueAt(row, position))) return [];
  const bodyStart = scanner.bytes.indexOf(body.slice(0, NAME_BYTES));
  return slots.map(({ index, member, isNumber }, position) => {
    const [start = 0, end = 0] = [scanner.starts[index], scanner.ends[index]];
    const before = scanner.bytes.toString('utf8', Math.max(0, start - NAME_BYTES), start);
    const key = member ?? KEY.exec(before)?.[1];
    const text = scanner.textOf(index);
    const after = scanner.bytes.toString('utf8', end, end + UNIT_BYTES);
    const suffix =
      text.replace(/^[\d.]+/, '') || (member === undefined && /^ [a-zµ]+\b(?![=:])/i.exec(after)?.[0]);
    const one = isNumber && suffix ? parseQuantity(`1${suffix.trim()}`) : undefined;
    return {
      position,
      name: key ?? WORDS.exec(before)?.[0] ?? '',
      isKeyed: key !== undefined,
      isNumber,
      isInBody: body.includes(text) && (key === undefined ? start >= bodyStart : body.includes(key)),
      text,
      factor: one?.value ?? 1,
      unit: one?.unit ?? '',
    };
  });
}
