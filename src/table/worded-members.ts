/** Finds the JSON records in which the value of a member is worded as a failure. Such values are not part of the form. */

import type { Rows } from '../common/time-order.ts';
import { reportsFailure } from './failure-lines.ts';
import type { TableAccess } from './table-access.ts';

/** A member holds ids or names if it has had this many values, and none with a space. */
const MAX_SINGLE_WORDS = 20;
/** Each distinct value is read from its file once, for up to this many records. */
const MAX_READS = 50_000;
const MAX_VALUE_CHARS = 2_000;

interface Member {
  readonly position: number;
  /** Its slot in the scanner. */
  readonly index: number;
  /** By the hash of a value, whether it is worded as a failure. */
  readonly known: Map<number, boolean>;
  hasProse: boolean;
}

/** @param rowsByForm the rows to search, in one list for each form */
export function findWordedMembers(access: TableAccess, rowsByForm: readonly Rows[]): Set<number> {
  const { table, scanner } = access.loaded;
  const found = new Set<number>();
  let reads = 0;
  const learn = (row: number, members: readonly Member[]): Member[] => {
    access.scanAgain(row);
    for (const member of members) {
      const text = scanner.textOf(member.index).slice(0, MAX_VALUE_CHARS);
      // A single word is an outcome, which is judged with its name, or the value of a setting.
      const isProse = text.includes(' ');
      member.known.set(table.valueAt(row, member.position), isProse && reportsFailure(text));
      member.hasProse ||= isProse;
    }
    return members.filter(({ hasProse, known }) => hasProse || known.size <= MAX_SINGLE_WORDS);
  };
  for (const rows of rowsByForm) {
    let members = (table.forms[table.form[rows[0] ?? -1] ?? -1]?.slots ?? []).flatMap(
      ({ member, isNumber, index }, position): Member | [] =>
        member === undefined || isNumber ? [] : { position, index, known: new Map(), hasProse: false },
    );
    for (const row of rows) {
      if (members.length === 0) break;
      const verdictOf = ({ known, position }: Member): boolean | undefined =>
        known.get(table.valueAt(row, position));
      if (members.some((member) => verdictOf(member) === undefined) && reads++ < MAX_READS)
        members = learn(row, members);
      if (members.some(verdictOf)) found.add(row);
    }
  }
  return found;
}
