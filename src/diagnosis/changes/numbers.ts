/** The labeled numbers in the lines of a kind, such as `took 12ms` or `"queue":3`, read from the table. */

import { parseQuantity, type Quantity } from '../../common/quantity.ts';
import { isSecretName } from '../../common/safety/mask-secrets.ts';
import type { Run } from '../run/run.ts';

/** Where the rows of a form hold a number. */
export interface LabeledNumber {
  /** The JSON member, or the word before the number. */
  readonly label: string;
  /** In the form's `slots`. */
  readonly position: number;
  /** Converts the number to `unit`. */
  readonly factor: number;
  readonly unit: Quantity['unit'] | undefined;
}

const MARK = '\0';
const LABEL = /([A-Za-z][\w.-]{0,40})["']?(?:[=:] ?| )[("'[]?$/;
const LABEL_CHARS = 48;
const UNIT_CHARS = 24;

/** The labeled numbers of a row, which all rows of its form have in the same places. A label is taken once. */
export function labeledNumbers({ table, access, loaded: { scanner } }: Run, row: number): LabeledNumber[] {
  const { slots, isScanned } = table.formOf(row);
  if (!isScanned || !slots.some(({ isNumber }) => isNumber)) return [];
  const values = access.valuesIn(access.reader.firstLine(row));
  const found = new Map<string, LabeledNumber>();
  for (const [position, { index, member, isNumber }] of slots.entries()) {
    if (!isNumber || values[index] !== table.valueAt(row, position)) continue;
    const marked = scanner.lineWith([index], (text) => MARK + text.replace(/^[\d.]+/, '1'));
    const at = marked.indexOf(MARK);
    const label = member ?? LABEL.exec(marked.slice(Math.max(0, at - LABEL_CHARS), at))?.[1];
    if (label === undefined || found.has(label) || isSecretName(label)) continue;
    const [written = ''] = /^1 ?[a-zµ]*/i.exec(marked.slice(at + 1, at + UNIT_CHARS)) ?? [];
    const one = parseQuantity(written);
    // After a mere word, a number without a unit is mostly a name: `task 120`.
    if (member === undefined && !one?.unit && !/[=:] ?["']?$/.test(marked.slice(Math.max(0, at - 3), at)))
      continue;
    found.set(label, { label, position, factor: one?.value ?? 1, unit: one?.unit });
  }
  return [...found.values()];
}
