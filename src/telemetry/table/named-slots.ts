/**
 * Names the slots of a form, by the JSON member, the key or the words before each, and finds their units.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 */

import { parseQuantity, type Quantity } from '#common/quantity';
import { roleOfField } from '#formats/logs/fields/names';
import { isWire } from '#formats/logs/parsers/wire';
import { recordBody } from './record-body.ts';
import { parseAmount, partsOfDuration } from './scan/amounts.ts';
import { secretPositions } from './secret-slots.ts';
import type { TableAccess } from './table-access.ts';

export interface NamedSlot {
  /** The slot's index in the form's `slots`. */
  readonly position: number;
  /** `rows` for `rows=0`, and the words before a value that has no key: `rendered in`. Not masked. */
  readonly name: string;
  readonly isKeyed: boolean;
  readonly isNumber: boolean;
  /** Whether the slot is in the message or the attributes, and not in the header. */
  readonly isInBody: boolean;
  /** The value as the row has it. Not masked. */
  readonly text: string;
  /** Converts the number to `unit`. */
  readonly factor: number;
  readonly unit: Quantity['unit'];
  /** Set if the slot is a number in any spelling, or the first word of a number: `12`, `2m9.5s`, `9,010 ms`. */
  readonly measure: Measure | undefined;
}

/** A number that is the sum of the values from some slot on, each times its factor. */
export interface Measure {
  readonly factors: readonly number[];
  readonly unit: Quantity['unit'];
}

const KEY = /([A-Za-z][\w.-]{0,40})\\?["']?(?:=|: ?)\\?["'[]?$/;
const WORDS = /(?:[A-Za-z][A-Za-z'_-]{0,30}[ /]){0,1}[A-Za-z][A-Za-z'_-]{0,30}(?=[^A-Za-z\d]{1,3}$)/;
/** The hyphen of `job-1` or `1-5` is no sign. */
const MINUS = /[\s=:,(["]-$/;
const HALF_CHARACTER = /\p{Surrogate}/gu;
/** How much text is read before a slot for its name, after it for its unit, and from its start for a duration. */
const NAME_BYTES = 64;
const UNIT_BYTES = 14;
const DURATION_BYTES = 64;

/**
 * Words without a digit, and numbers that are secrets, are left out. Empty if the values of the row cannot be found in its text again.
 * @param isSigned whether a minus, which is part of the form, goes into the `text` and the `factor` of its number
 */
export function namedSlots(access: TableAccess, row: number, isSigned: boolean = false): NamedSlot[] {
  const { table, scanner } = access.loaded;
  const { slots } = table.formOf(row);
  if (slots.length === 0) return [];
  const event = access.reader.event(row);
  const body = recordBody(event);
  const secrets = secretPositions(access, row);
  if (!access.findsSlots(row)) return [];
  const { values } = scanner;
  // The cut may leave half a character, which the bytes do not hold.
  const bodyStart = scanner.bytes.indexOf(body.slice(0, NAME_BYTES).replace(HALF_CHARACTER, ''));
  // In a message that a recording proxy logged, `#12` only numbers the connection, so it is left out.
  const connectionStart = isWire(event) ? scanner.bytes.indexOf(' #', bodyStart) + 2 : -1;
  let measuredUntil = 0;
  return slots.flatMap(({ index, member, isNumber, word }, position): NamedSlot | [] => {
    if (word !== undefined || secrets.includes(position)) return [];
    const [start = 0, end = 0] = [scanner.starts[index], scanner.ends[index]];
    const written = scanner.bytes.toString('utf8', Math.max(0, start - NAME_BYTES), start);
    if (start === connectionStart) return [];
    const isNegative = isSigned && isNumber && MINUS.test(written);
    const before = isNegative ? written.slice(0, -1) : written;
    const key = member ?? KEY.exec(before)?.[1];
    const text = scanner.textOf(index);
    const after = scanner.bytes.toString('utf8', end, end + UNIT_BYTES);
    const suffix =
      text.replace(/^[\d.]+/, '') || (member === undefined && /^ [a-zµ]+\b(?![=:])/i.exec(after)?.[0]);
    const amount = isNumber ? undefined : parseAmount(text);
    const isAmount = amount !== undefined && amount.value === values[index];
    const one = isNumber && suffix ? parseQuantity(`1${suffix.trim()}`) : undefined;
    const parts =
      member === undefined
        ? partsOfDuration(scanner.bytes.toString('utf8', start, start + DURATION_BYTES))
        : [];
    const measure =
      position < measuredUntil || !(isNumber || isAmount)
        ? undefined
        : amount?.unit
          ? { factors: [1], unit: amount.unit }
          : measureOf(parts, one, key);
    if (measure !== undefined) measuredUntil = position + measure.factors.length;
    return {
      position,
      name: key ?? WORDS.exec(before)?.[0] ?? '',
      isKeyed: key !== undefined,
      isNumber,
      isInBody: body.includes(text) && (key === undefined ? start >= bodyStart : body.includes(key)),
      text: isNegative ? `-${text}` : text,
      factor: (isNegative ? -1 : 1) * (one?.value ?? 1),
      unit: one?.unit ?? '',
      measure,
    };
  });
}

/**
 * @param parts the factors of the duration that begins at the slot, if one does
 * @param one its unit otherwise
 * @param key names the unit of a bare number: `duration_ms`
 */
function measureOf(parts: readonly number[], one: Quantity | undefined, key: string | undefined): Measure {
  if (parts.length > 0) return { factors: parts, unit: 'ms' };
  if (one !== undefined) return { factors: [one.value], unit: one.unit };
  const role = roleOfField(key ?? '');
  return role.kind === 'duration' ? { factors: [role.factorMs], unit: 'ms' } : { factors: [1], unit: '' };
}
