/**
 * Finds the numbers in the table that are secrets, so that no median, range or comparison gives them away.
 *
 * The table (table.ts) has a row for each log record. A form is a group of records that differ only in their variable
 * parts, called slots: `17` in `job 17 failed`.
 */

import { memoizeWeakly } from '#common/collections';
import { increment } from '#common/counting';
import { PAIR_NAME, PAIR_VALUE } from '#common/safety/secrets/neighbors';
import { mayMaskNumbers } from '#common/safety/secrets/number-cues';
import { Hash, HashMap } from './hashing.ts';
import type { LoadedTable } from './load-table.ts';
import type { Form } from './table.ts';
import type { TableAccess } from './table-access.ts';

/**
 * Numbers that are put into a slot to see whether it is masked. They have five digits, because a very short password is
 * not masked while a longer one in a later row is. Both are valid as a port.
 */
const PROBES = ['54321', '54322'] as const;
/** The most names of pairs that are tried for one slot. */
const MAX_NAMES = 1_000;

const knownOf = memoizeWeakly((_: LoadedTable) => new Map<Form, readonly number[]>());

/** The positions in the `slots` of a row's form whose numbers are masked, in that row or in others of the form. */
export function secretPositions(access: TableAccess, row: number): readonly number[] {
  const form = access.loaded.table.formOf(row);
  const known = knownOf(access.loaded);
  let positions = known.get(form);
  if (positions === undefined) {
    const rows = namePositions(form).length === 0 ? [row] : (rowsByName(access.loaded).get(form) ?? [row]);
    positions = [...new Set(rows.flatMap((sampleRow) => maskedPositions(access, sampleRow)))];
    known.set(form, positions);
  }
  return positions;
}

/** A number is masked if the masked line does not depend on it, or lacks it. */
function maskedPositions(access: TableAccess, row: number): number[] {
  const { table, scanner } = access.loaded;
  const { slots } = table.formOf(row);
  const numbers = slots.flatMap(({ index, isNumber }) => (isNumber ? index : []));
  if (numbers.length === 0) return [];
  access.scanAgain(row);
  const lineWith = (indexes: readonly number[], probe: string): string =>
    scanner.lineWith(indexes, (text) => text.replace(/^[\d.]+/, probe));
  const line = lineWith([], '');
  const written = numbers.map((index) => scanner.textOf(index));
  if (!mayMaskNumbers(line, written)) return [];
  const probed = lineWith(numbers, PROBES[0]);
  const masked = access.mask(line);
  if (masked === line && access.mask(probed) === probed) return [];
  return slots.flatMap(({ index, isNumber }, position) => {
    if (!isNumber) return [];
    const [one, other] = PROBES.map((probe) => access.mask(lineWith([index], probe)));
    return one === other || !masked.includes(scanner.textOf(index)) ? position : [];
  });
}

/**
 * The positions of the slots that decide whether another slot is a secret, as `name` does in
 * `{"name": "DB_PASSWORD", "value": 1234}`.
 */
function namePositions({ slots }: Form): number[] {
  const isMember = (member: string | undefined, pattern: RegExp): boolean =>
    member !== undefined && pattern.test(member.slice(member.lastIndexOf('.') + 1));
  return slots.some(({ member, isNumber }) => isNumber && isMember(member, PAIR_VALUE))
    ? slots.flatMap(({ member }, position) => (isMember(member, PAIR_NAME) ? position : []))
    : [];
}

/** For each form with a pair, the first row of each name. */
const rowsByName = memoizeWeakly(({ table }: LoadedTable): Map<Form, number[]> => {
  const positions = table.forms.map(namePositions);
  const [seen, hash] = [new HashMap<true>(), new Hash()];
  const firstRows = new Map<Form, number[]>();
  const counts = new Map<string, number>();
  for (let row = 0; row < table.rows; row++) {
    const form = table.formOf(row);
    for (const position of positions[form.id] ?? []) {
      if (seen.get(hash.start(form.id).addInt(position).addNumber(table.valueAt(row, position)))) continue;
      const slot = `${form.id} ${position}`;
      if ((counts.get(slot) ?? 0) >= MAX_NAMES) continue;
      increment(counts, slot);
      seen.add(hash, true);
      const rows = firstRows.get(form) ?? [];
      if (rows.at(-1) !== row) firstRows.set(form, [...rows, row]);
    }
  }
  return firstRows;
});
