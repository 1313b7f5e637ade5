/**
 * The `group_by` argument of `query_logs`: counts log records (*rows* of the table) by a key. A *template* is a message
 * with `<*>` for its variable parts. A *kind* is the records with the same template, level, HTTP failure status and
 * cause.
 */

import { formatTime } from '#common/iso';
import { unknownValue } from '#common/nearest-name';
import { quoteLine } from '#common/safety/quote-line';
import { detach } from '#common/shorten';
import { parseBucket } from '#common/units';
import { UserError } from '#common/user-error';
import { MINUTE_MS } from '#formats/logs/times/calendar';
import { describeKind, type Kind, kindsOf, templatesOf } from '#telemetry/table/kinds';
import { nodeOf } from '#telemetry/table/load-table';
import { countWords } from '#telemetry/table/word-counts';
import type { GroupRow } from './answer-schema.ts';
import type { FieldAccess } from './field-access.ts';
import { distributionOf } from './field-summary.ts';

const NAMED_GROUPINGS = ['template', 'kind', 'node', 'level', 'file'] as const;

/** What records are counted by. */
export type Grouping =
  | { by: (typeof NAMED_GROUPINGS)[number] }
  | { by: 'time' | 'minute'; bucketMs: number }
  | { by: 'field'; name: string };

const FIELD_PREFIX = 'field:';
const GROUPINGS = [...NAMED_GROUPINGS, 'minute', 'time', `${FIELD_PREFIX}NAME`];

/**
 * Reads `group_by` and `bucket`. A bucket alone implies `time`; `time` alone has buckets of a minute.
 * @throws UserError if either is malformed or they do not go together.
 */
export function parseGrouping(groupBy: string | undefined, bucket: string | undefined): Grouping | undefined {
  if (bucket !== undefined) {
    if (groupBy === undefined || groupBy === 'time') return { by: 'time', bucketMs: parseBucket(bucket) };
    throw new UserError(`"bucket" requires "group_by" to be time, but got "${groupBy.slice(0, 60)}"`);
  }
  if (groupBy === undefined) return undefined;
  if (groupBy === 'time' || groupBy === 'minute') return { by: groupBy, bucketMs: MINUTE_MS };
  const by = NAMED_GROUPINGS.find((named) => named === groupBy);
  if (by !== undefined) return { by };
  const name = groupBy.startsWith(FIELD_PREFIX) ? groupBy.slice(FIELD_PREFIX.length).trim() : '';
  if (name !== '') return { by: 'field', name };
  throw new UserError(unknownValue('"group_by"', groupBy, GROUPINGS));
}

type Key = string | number | Kind;

interface RecordGroup {
  key: Key;
  count: number;
  /** The group's earliest row. */
  first: number;
  /** Infinite while no record had a time. */
  startMs: number;
  endMs: number;
  /** The group's values of the field named by `stats`. */
  values: number[];
  /** The group's rows. Kept only when grouping by kind, to count their words. */
  rows: number[];
}

const NO_KEY = {
  template: '(empty)',
  kind: '(empty)',
  node: '(no node)',
  level: '(no level)',
  file: '',
  minute: '(no time)',
  time: '(no time)',
  field: '(no value)',
};
/** Bounds the memory that grouping by a field such as a request id takes. */
export const MAX_GROUPS = 100_000;

export class RecordGroups {
  /** Records that were not counted because `MAX_GROUPS` groups already existed. */
  overflow = 0;
  readonly #access: FieldAccess;
  readonly #grouping: Grouping;
  readonly #keyOf: (row: number) => Key | undefined;
  readonly #groups = new Map<Key, RecordGroup>();
  /** Keys by field value: quoting is too slow to repeat for every record. */
  readonly #fieldKeys = new Map<string, string>();

  constructor(access: FieldAccess, grouping: Grouping) {
    this.#access = access;
    this.#grouping = grouping;
    this.#keyOf = this.#keyReader(grouping);
  }

  /** @param value the record's value of the summarized field. */
  add(row: number, value: number | undefined): void {
    const key = this.#keyOf(row) ?? NO_KEY[this.#grouping.by];
    let group = this.#groups.get(key);
    if (group === undefined) {
      if (this.#groups.size >= MAX_GROUPS) {
        this.overflow += 1;
        return;
      }
      group = { key, count: 0, first: row, startMs: Infinity, endMs: -Infinity, values: [], rows: [] };
      this.#groups.set(key, group);
    }
    group.count += 1;
    if (value !== undefined) group.values.push(value);
    if (typeof key === 'object') group.rows.push(row);
    const timeMs = this.#access.loaded.table.timeOf(row);
    if (timeMs < group.startMs) {
      group.startMs = timeMs;
      group.first = row;
    }
    if (timeMs > group.endMs) group.endMs = timeMs;
  }

  /**
   * One page of groups and the number of all. Time buckets come in time order; other groups by how many summarized
   * values they have, then by count.
   */
  page(offset: number, limit: number): { rows: GroupRow[]; total: number } {
    const groups = [...this.#groups.values()];
    if ('bucketMs' in this.#grouping) groups.sort((a, b) => a.startMs - b.startMs);
    else groups.sort((a, b) => b.values.length - a.values.length || b.count - a.count);
    return {
      rows: groups.slice(offset, offset + limit).map((group) => this.#toRow(group)),
      total: groups.length,
    };
  }

  /** The row of the group with a key, if it has records. */
  rowOf(key: string): GroupRow | undefined {
    const group = this.#groups.get(key);
    return group && this.#toRow(group);
  }

  #keyReader(grouping: Grouping): (row: number) => Key | undefined {
    const { loaded } = this.#access;
    const { table } = loaded;
    switch (grouping.by) {
      case 'template':
      case 'kind': {
        const byForm = grouping.by === 'kind' ? kindsOf(loaded) : templatesOf(loaded);
        return (row) => byForm[table.form[row] ?? 0] || undefined;
      }
      case 'node':
        return (row) => nodeOf(loaded, row);
      case 'level':
        return (row) => table.formOf(row).level;
      case 'file':
        return (row) => table.fileOf(row).log.name;
      case 'field':
        return (row) => this.#fieldKey(row, grouping.name);
      default:
        return (row) => {
          const startMs = Math.floor(table.timeOf(row) / grouping.bucketMs) * grouping.bucketMs;
          return Number.isNaN(startMs) ? undefined : startMs;
        };
    }
  }

  #fieldKey(row: number, name: string): string | undefined {
    const found = this.#access.field(name).valueOf(row);
    if (found === undefined) return undefined;
    const value = String(found);
    let key = this.#fieldKeys.get(value);
    if (key === undefined) {
      // No new group can be created, so the value is either a key already or never shown.
      if (this.#groups.size >= MAX_GROUPS) return value;
      key = typeof found === 'string' ? detach(quoteLine(value)) : value;
      if (this.#fieldKeys.size < MAX_GROUPS) this.#fieldKeys.set(detach(value), key);
    }
    return key;
  }

  #toRow({ key, count, first, startMs, endMs, values, rows }: RecordGroup): GroupRow {
    const { table } = this.#access.loaded;
    const text =
      typeof key === 'number'
        ? formatTime(key)
        : quoteLine(typeof key === 'string' ? key : describeKind(key));
    const place = { file: table.fileOf(first).log.name, line: table.line[first] ?? 0 };
    const row: GroupRow = { key: text || NO_KEY.template, count, first: place };
    const [start, end] = [formatTime(startMs), formatTime(endMs)];
    // The key of a time bucket already gives its range.
    if (this.#grouping.by !== 'time' && start !== undefined && end !== undefined)
      Object.assign(row, { start, end });
    const words = countWords(this.#access, rows).map(({ word, count }) => `${word} ${count}x`);
    if (words.length > 0) row.words = words.join(', ');
    if (values.length > 0) row.stats = distributionOf(values);
    return row;
  }
}
