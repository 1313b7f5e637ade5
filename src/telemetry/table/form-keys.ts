/**
 * Lists the keys in the lines of a form, with the values such as `null` that are fixed text and so have no slot.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 */

import { quoteLine } from '#common/safety/quote-line';
import { ownLine } from '#formats/logs/fields/record-values';
import type { TableAccess } from './table-access.ts';

const MAX_LINE_CHARS = 2_000;
/** `"owner":null` or `owner=null`, in a line that has `*` for each slot. */
const KEY =
  /(?<![\w.=-])([A-Za-z_][\w.-]{0,40})(?:\\?" ?: ?|=)(?:(null|true|false|""|''|\{\})(?![\w.-])|(?=(\s|$))|)/g;

/** By the name of each key in a row's form: `null`, `true`, `false`, `""` or `{}`, or undefined for any other value. */
export function formKeys(access: TableAccess, row: number): Map<string, string | undefined> {
  const masked = quoteLine(ownLine(access.reader.event(row)), MAX_LINE_CHARS);
  const slots = [...access.scanAgain(row).keys()];
  const skeleton = access.loaded.scanner.lineWith(slots, (text) => text && '*');
  const keys = new Map<string, string | undefined>();
  // A part of a secret can look like a key.
  for (const [, name = '', literal, end] of skeleton.matchAll(KEY))
    if (masked.includes(name)) keys.set(name, keys.get(name) ?? literal ?? (end === undefined ? end : '""'));
  return keys;
}
