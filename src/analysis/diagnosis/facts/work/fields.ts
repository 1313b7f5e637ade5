/**
 * Names the values of a form, so that the checks of work can tell ids from versions and workers. A form is
 * the records that differ only in their values, such as `job 17 failed` and `job 18 failed`, and a slot is
 * the place of one value. All rows of a form have the same slots, so one line is enough to read.
 */

import { secretPositions } from '#telemetry/table/secret-slots';
import type { Run } from '../../run/run.ts';
import { type FieldName, means } from './vocabulary.ts';

export interface WorkField extends Omit<FieldName, 'isSecret'> {
  /** In the form's `slots`. */
  readonly position: number;
  /** The JSON member, or the word before the value. Empty if there is neither. Not masked. */
  readonly label: string;
  /** The value in the line that was read. Not masked. */
  readonly sample: string;
  readonly isNumber: boolean;
  /** Whether the label is a member or a key, and not just a word of prose. */
  readonly isKeyed: boolean;
  /** The word or the `%` that follows the value, as in `12 cards`. */
  readonly unit: string;
}

const CONTEXT_CHARS = 48;
/** `order=`, `order id: `, `job #`, `(rev `. */
const LABEL = /\b([A-Za-z][\w.-]{0,40}(?: id)?)\\?["']?(=|: ?| )\\?[("'[#]?$/i;
/** `Task billing.charge[`, where the brackets hold the id of the task. */
const SUBSCRIPT = /\b([A-Za-z]{1,20}) [\w.]{1,40}\[$/;
const UNIT = /^(?:%| [a-z]{2,20}\b(?![=:]))/i;
/** `task-3`, `TKT-7323`, `ch_75`. */
const PREFIX = /^([a-z]{1,20})[-_]-?[\da-z]{0,40}\d/i;
const UUID = /^[\da-f]{8}-[\da-f]{4}-/i;
const MAX_SAMPLE_CHARS = 80;

/**
 * The fields of a row, other than secrets.
 * @param nameOf interprets a label
 */
export function fieldsOf(run: Run, row: number, nameOf: (label: string) => FieldName): WorkField[] {
  const { table, loaded } = run;
  const secrets = secretPositions(run.access, row);
  const { bytes, starts, ends, values } = scanned(run, row);
  return table
    .formOf(row)
    .slots.flatMap(({ index, member, isNumber, word: plain }, position): WorkField | [] => {
      if (plain !== undefined) return [];
      // The scanner may have learned since that one of the slots is a message.
      if (index >= loaded.scanner.slots || values[index] !== table.valueAt(row, position)) return [];
      const [start = 0, end = 0] = [starts[index], ends[index]];
      const before = member ? '' : bytes.toString('latin1', Math.max(0, start - CONTEXT_CHARS), start);
      const [, word = '', separator = ''] =
        (before.endsWith('[') && SUBSCRIPT.exec(before)) || LABEL.exec(before) || [];
      // The first word of `"msg":"a1 failed"` is not the id of a message.
      const label = member ?? (before.endsWith('"') && means(nameOf(word), 'event') ? '' : word);
      if (nameOf(label).isSecret || secrets.includes(position)) return [];
      const sample = bytes.toString('utf8', start, Math.min(end, start + MAX_SAMPLE_CHARS));
      const unit = UNIT.exec(bytes.toString('latin1', end, end + CONTEXT_CHARS))?.[0].trim() ?? '';
      const isKeyed = member !== undefined || separator === '=';
      const prefix = nameOf(prefixOf(sample));
      // In `assigned to agent-2` the value says what it is, and the word before it does not.
      const isSelfNamed = !isKeyed && prefix.meanings.size > 0 && !means(nameOf(label), 'unrelated');
      const { noun, meanings } = isSelfNamed ? prefix : nameOf(label);
      return { noun, meanings, position, label, sample, isNumber, isKeyed, unit };
    });
}

/** The letters that an id begins with. Empty if it has none. */
export function prefixOf(id: string): string {
  return UUID.test(id) ? '' : (PREFIX.exec(id)?.[1] ?? '');
}

/** A value as it is written. Not masked. It reads the row's line. */
export function textAt(run: Run, row: number, position: number): string {
  return scanned(run, row).textOf(run.table.formOf(row).slots[position]?.index ?? 0);
}

/** A value as an answer may show it. It parses the record. */
export function quoteAt(run: Run, row: number, { label, position }: WorkField): string {
  const text = textAt(run, row, position);
  return String(run.access.record(row).quote(label, text, MAX_SAMPLE_CHARS / 2));
}

function scanned({ access, loaded }: Run, row: number): Run['loaded']['scanner'] {
  access.scanAgain(row);
  return loaded.scanner;
}
