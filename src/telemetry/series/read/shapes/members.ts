/**
 * Sorts the members of a JSON object into cells (scalars), labels and lists, for find-rows.ts. Nested objects are
 * flattened: `{"mem": {"used": 5}}` gives the cell `mem.used`. An object whose keys are times, and an object under
 * a key such as `node-1`, become lists.
 */

import { asString, isObject, type JsonObject } from '#common/json';
import { DAY_MS } from '#formats/logs/times/calendar';
import { epochToMs } from '#formats/logs/times/epoch';
import { isNodeName, isOwnerKey, parseLabels } from '../labels.ts';
import { isTimeText } from '../tables/time-column.ts';

/** Keys that say nothing about what they hold. */
export const WRAPPER =
  /^(?:data|fields|metrics?|values?|stats|statistics|_source|metadata|items|rows|results?|series|samples|(?:data_?)?points|pointlist|dps)$/i;
const LABEL_SET = /^(?:labels|tags|tag_set|dimensions|scope)$/i;
/** Two epoch numbers as keys are times of one series if they are at most this far apart. */
const MAX_INTERVAL_MS = 31 * DAY_MS;
const MAX_DEPTH = 16;

export interface SortedMembers {
  /** Scalars as text, by their dotted path. */
  readonly cells: Map<string, string>;
  /** What the object declares to be labels. */
  readonly labels: Map<string, string>;
  readonly lists: Map<string, readonly unknown[]>;
}

/** A scalar as the text of a cell. */
export function cellOf(value: unknown): string {
  return typeof value === 'object' || value === undefined ? '' : String(value).trim();
}

/** Whether a value is a date, a time of day or an epoch number. */
export function isTime(value: unknown): boolean {
  const cell = cellOf(value);
  return epochToMs(Number(cell)) !== undefined || isTimeText(cell);
}

export function sortMembers(object: JsonObject): SortedMembers {
  const members = { cells: new Map(), labels: new Map(), lists: new Map() };
  collect(object, '', members, 0);
  return members;
}

function collect(object: JsonObject, prefix: string, members: SortedMembers, depth: number): void {
  const { cells, labels, lists } = members;
  for (const [key, value] of Object.entries(object)) {
    const name = prefix + key;
    const declared = LABEL_SET.test(key) ? labelsOf(value) : undefined;
    if (declared !== undefined) for (const [label, text] of declared) labels.set(label, text);
    else if (typeof value !== 'object' || value === null)
      cells.set(prefix !== '' && typeof value === 'string' ? ownerName(name) : name, cellOf(value));
    else if (isNodeName(key)) lists.set(`${name}.`, [{ instance: key, data: value }]);
    else if (Array.isArray(value)) lists.set(name, value);
    else if (areTimes(Object.keys(value)))
      lists.set(
        name,
        Object.entries(value).map(([time, data]) => (isObject(data) ? { time, data } : [time, data])),
      );
    else if (isObject(value) && depth < MAX_DEPTH)
      collect(value, WRAPPER.test(key) ? prefix : `${name}.`, members, depth + 1);
  }
}

/** Whether keys are the times of a series. Random ids may look like epoch times, but lie years apart. */
function areTimes([first, second]: readonly string[]): boolean {
  const gapMs = (epochToMs(Number(second)) ?? Infinity) - (epochToMs(Number(first)) ?? 0);
  return isTimeText(first ?? '') || Math.abs(gapMs) <= MAX_INTERVAL_MS;
}

/**
 * Shortens a path to the end that names an owner, if it has such an end: `resource.host.name` becomes `host.name`.
 */
function ownerName(path: string): string {
  const parts = path.split('.');
  return [path, parts.slice(-2).join('.'), parts.at(-1) ?? ''].find(isOwnerKey) ?? path;
}

/** Reads labels from `{"host": "a"}`, `"host:a"`, `["host:a"]` or `[{"Name": "host", "Value": "a"}]`. */
function labelsOf(value: unknown): Iterable<[string, string]> | undefined {
  if (typeof value === 'string') return parseLabels(value);
  if (isObject(value))
    return Object.entries(value).flatMap(([name, text]) => (cellOf(text) ? [[name, cellOf(text)]] : []));
  if (!Array.isArray(value) || isTime(value[0])) return undefined;
  return value.flatMap((pair): [string, string][] => {
    if (!isObject(pair)) return [...(parseLabels(cellOf(pair)) ?? [])];
    const name = asString(pair.Name ?? pair.name ?? pair.Key ?? pair.key);
    return name === undefined ? [] : [[name, cellOf(pair.Value ?? pair.value)]];
  });
}
