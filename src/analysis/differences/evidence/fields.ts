/**
 * Decides from a field's name and values how it is compared: as an amount, as an id, or by its few distinct
 * values, whose texts are its labels. A field is a variable part of the items (lines or spans) of one type.
 * An incidental field, such as a port or a timestamp, differs between any two runs and is not compared.
 */

import type { Quantity } from '#common/quantity';
import { isIdName, roleOfField, wordsOfName } from '#formats/logs/fields/names';
import { roleOf } from '#telemetry/requests/attributes';
import { OPAQUE_IDS, workloadOf } from '#telemetry/system/names';
import type { ItemField } from './evidence.ts';

export interface RawField extends Pick<ItemField, 'name' | 'read' | 'isNumber'> {
  readonly unit?: Quantity['unit'] | undefined;
  /** The value of an item with its name, masked: `rows=0`. */
  labelOf(item: number): string;
}

/** A field with more values has no labels. */
const MAX_LABELS = 12;
/** A larger number without a unit is a time since the epoch or an id. */
const MAX_PLAIN_AMOUNT = 1e9;
const TIME_WORDS = new Set(['time', 'timestamp', 'ts', 'date', 'at', 'uptime', 'seed']);

/** Undefined if the field has one value, or tells only processes and connections apart. */
export function describeField(raw: RawField, items: readonly number[]): ItemField | undefined {
  const { name, read, isNumber } = raw;
  const role = roleOfField(name);
  const unit = raw.unit || (role.kind === 'duration' && role.factorMs === 1 ? 'ms' : '');
  const isMeasured = isNumber && (unit !== '' || role.kind === 'duration');
  if (!isMeasured && isIncidentalName(name)) return undefined;
  const firstItems = new Map<number, number>();
  for (let i = 0; i < items.length && firstItems.size <= MAX_LABELS; i++) {
    const value = read(items[i] ?? 0);
    if (!Number.isNaN(value) && !firstItems.has(value)) firstItems.set(value, items[i] ?? 0);
  }
  const values = [...firstItems.keys()];
  const isNamedId = !isMeasured && role.kind !== 'ignored' && (isIdName(name) || role.kind === 'position');
  // A field needs two values to differ, except an id: a constant id can still be logged twice, or link two
  // lines.
  if (values.length < (isNamedId ? 1 : 2)) return undefined;
  const isAmount =
    isMeasured ||
    (isNumber && !isNamedId && role.kind === 'plain' && values.every((value) => value < MAX_PLAIN_AMOUNT));
  // Values recur if each is in two items on average.
  const recurs = 2 * values.length <= items.length;
  const hasLabels =
    values.length <= MAX_LABELS &&
    (isAmount ? recurs && !isMeasured && values.every(Number.isInteger) : recurs || !isNamedId);
  const labels = new Map(
    hasLabels ? Array.from(firstItems, ([value, item]) => [value, [raw.labelOf(item)]]) : [],
  );
  return {
    name,
    read,
    isNumber,
    labels,
    isId: (isNamedId || !isNumber) && roleOf(name) !== 'instance',
    amount: isAmount ? { unit } : undefined,
  };
}

/** Whether a name is that of a port, a process, a trace or a point in time. */
export function isIncidentalName(name: string): boolean {
  return roleOf(name) === undefined || TIME_WORDS.has(wordsOfName(name).at(-1) ?? '');
}

const VERSION_WORDS = new Set(['version', 'revision', 'release', 'build', 'commit']);

/** Whether a name is that of a version, which may be written like a date or an id. */
export function isVersionName(name: string): boolean {
  return roleOf(name) === 'version' || VERSION_WORDS.has(wordsOfName(name).at(-1) ?? '');
}

const PORT = /(?<=[\w\]]):\d{4,5}\b/g;
const TIME = /\d{4}-\d\d-\d\d(?:[T ][\d:.]{5,18}Z?)?|\d\d:\d\d:\d\d[\d.]{0,10}|\b1\d{9,18}\b/g;
/** The process id in a name such as `gen8319`. */
const NUMBERED = /(?<=[a-z]{2})\d{4,7}\b/gi;
const TEMPORARY = /\/tmp\/[\w.-]{1,100}/g;

/** A text with `*` for what differs between any two runs or processes: ports, ids, times, pods and temporary folders. */
export function withoutIncidentals(text: string): string {
  const plain = text
    .replace(TIME, '*')
    .replace(OPAQUE_IDS, '*')
    .replace(PORT, ':*')
    .replace(NUMBERED, '*')
    .replace(TEMPORARY, '/tmp/*');
  return plain.replace(/[\w-]+/g, (word) => (workloadOf(word) === word ? word : `${workloadOf(word)}-*`));
}
