/**
 * Finds the JSON records in which the value of a member is worded as a failure: `"detail":"connection refused"`. Such a
 * value is a slot, so the record's form does not show the failure.
 *
 * The table (table.ts) has a row for each log record. A form is a group of records that differ only in their variable
 * parts, called slots: `17` in `job 17 failed`.
 */

import { memoize } from '#common/collections';
import type { Rows } from '#common/time-order';
import { wordsOfName } from '#formats/logs/fields/names';
import { reportsFailure } from './failure-lines.ts';
import type { TableAccess } from './table-access.ts';

/** A member holds ids or names if it has had this many values, and none with a space. */
const MAX_SINGLE_WORDS = 20;
/** Each distinct value is read from its file once, for up to this many records. */
const MAX_READS = 50_000;
const MAX_VALUE_CHARS = 2_000;

interface Member {
  readonly position: number;
  /** The member's slot in the scanner. */
  readonly index: number;
  /** How many of the member's values were read in this form. */
  values: number;
  hasProse: boolean;
}

/**
 * The rows with such a member. A form that is itself worded as a failure is not searched.
 * @param rowsByForm the rows to search, in one list for each form
 */
export function findWordedMembers(access: TableAccess, rowsByForm: readonly Rows[]): Set<number> {
  const { table, scanner } = access.loaded;
  const found = new Set<number>();
  /** By the hash of a value, whether it is worded as a failure. Forms share most of their values, such as hosts. */
  const known = new Map<number, boolean>();
  const { withProse } = scanner.json;
  const mayBeProse = memoize((name: string) => withProse.has(name) && wordsOfName(name).at(-1) !== 'id');
  let reads = 0;
  const learn = (row: number, members: readonly Member[]): Member[] => {
    access.scanAgain(row);
    for (const member of members) {
      const value = table.valueAt(row, member.position);
      if (known.has(value)) continue;
      const text = scanner.textOf(member.index).slice(0, MAX_VALUE_CHARS);
      // Only text with a space counts. A single word is an outcome, which is judged elsewhere with its name, or a
      // setting.
      const isProse = text.includes(' ');
      known.set(value, isProse && reportsFailure(text));
      member.values++;
      member.hasProse ||= isProse;
    }
    return members.filter(({ hasProse, values }) => hasProse || values <= MAX_SINGLE_WORDS);
  };
  for (const rows of rowsByForm) {
    const form = table.forms[table.form[rows[0] ?? -1] ?? -1];
    if (form === undefined || form.isWorded) continue;
    let members = form.slots.flatMap(({ member, isNumber, index }, position): Member | [] =>
      member === undefined || isNumber || !mayBeProse(member)
        ? []
        : { position, index, values: 0, hasProse: false },
    );
    for (let i = 0; i < rows.length && members.length > 0; i++) {
      const row = rows[i] ?? 0;
      let [isNew, isWorded] = [false, false];
      for (const { position } of members) {
        const verdict = known.get(table.valueAt(row, position));
        isNew ||= verdict === undefined;
        isWorded ||= verdict === true;
      }
      if (isNew && reads++ < MAX_READS) {
        members = learn(row, members);
        isWorded = members.some(({ position }) => known.get(table.valueAt(row, position)));
      }
      if (isWorded) found.add(row);
    }
  }
  return found;
}
