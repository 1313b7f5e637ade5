import { formatTime } from '../../common/iso.ts';
import { unknownValue } from '../../common/nearest-name.ts';
import type { Quantity } from '../../common/quantity.ts';
import { isSecretField, isSecretName } from '../../common/safety/mask-secrets.ts';
import { quoteLine } from '../../common/safety/quote-line.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import { detach } from '../../common/shorten.ts';
import { parseBucket } from '../../common/units.ts';
import { UserError } from '../../common/user-error.ts';
import type { LogEvent } from '../event.ts';
import { type Template, TemplateMiner } from '../templates/template-miner.ts';
import { MINUTE_MS } from '../times/calendar.ts';
import type { GroupRow, OverallStats } from './answer-schema.ts';
import type { FieldCatalog } from './empty-result.ts';
import { toQuantity, unitFromName } from './field-conditions.ts';
import { Distribution, type ValueBudget } from './field-stats.ts';
import type { QueryRecord } from './record-fields.ts';
import { MessageShapes } from './shape-memo.ts';

/** What records are counted by. */
export type Grouping =
  | { by: 'template' | 'node' | 'level' }
  | { by: 'time' | 'minute'; bucketMs: number }
  | { by: 'field'; name: string };

const FIELD_PREFIX = 'field:';
const GROUPINGS = ['template', 'node', 'level', 'minute', 'time', `${FIELD_PREFIX}NAME`];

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
  if (groupBy === 'template' || groupBy === 'node' || groupBy === 'level') return { by: groupBy };
  const name = groupBy.startsWith(FIELD_PREFIX) ? groupBy.slice(FIELD_PREFIX.length).trim() : '';
  if (name !== '') return { by: 'field', name };
  throw new UserError(unknownValue('"group_by"', groupBy, GROUPINGS));
}

interface Group {
  count: number;
  first: GroupRow['first'];
  /** Infinite while no record had a time. */
  startMs: number;
  endMs: number;
  values: Distribution | undefined;
}

type Key = string | number;

const NO_KEY = {
  template: '(empty)',
  node: '(no node)',
  level: '(no level)',
  minute: '(no time)',
  time: '(no time)',
  field: '(no value)',
};
export const MAX_GROUPS = 100_000;
const MAX_EXACT_VALUES = 2_000_000;
const MAX_CACHED_VALUE_CHARS = 200;

/** Summarizes one numeric field, converted to a common unit. */
export class FieldSummary {
  readonly field: string;
  /** Values that were not numbers, or had another kind of unit than the first. */
  skipped = 0;
  readonly #catalog: FieldCatalog;
  readonly #isSecret: boolean;
  readonly #withUnit: (quantity: Quantity) => Quantity;
  readonly #budget: ValueBudget = { remaining: MAX_EXACT_VALUES };
  readonly #all = new Distribution(this.#budget);
  #unit: Quantity['unit'] = '';

  constructor(field: string, catalog: FieldCatalog) {
    this.field = field;
    this.#catalog = catalog;
    this.#withUnit = unitFromName(field);
    this.#isSecret = isSecretName(field);
  }

  /** Adds the value of a record and returns it, if it has one. */
  add(record: QueryRecord): number | undefined {
    const value = this.#catalog.read(record, this.field);
    if (value === undefined) return undefined;
    if (this.#isSecret && record.quote(this.field, value) === REDACTED) {
      this.skipped += 1;
      return undefined;
    }
    const written = toQuantity(value);
    const quantity = written && Number.isFinite(written.value) ? this.#withUnit(written) : undefined;
    this.#unit ||= quantity?.unit ?? '';
    if (quantity === undefined || (quantity.unit !== '' && quantity.unit !== this.#unit)) {
      this.skipped += 1;
      return undefined;
    }
    this.#all.add(quantity.value);
    return quantity.value;
  }

  /** An empty distribution that shares this summary's memory budget. */
  createDistribution(): Distribution {
    return new Distribution(this.#budget);
  }

  row(): OverallStats | undefined {
    const row = this.#all.row();
    return row && { field: this.field, ...(this.#unit !== '' && { unit: this.#unit }), ...row };
  }
}

/** Counts streamed records by group, and summarizes a numeric field for each group if asked to. */
export class RecordGroups {
  /** Records that were not counted because `MAX_GROUPS` groups already existed. */
  overflow = 0;
  readonly #grouping: Grouping;
  readonly #catalog: FieldCatalog;
  readonly #summary: FieldSummary | undefined;
  readonly #groups = new Map<Key, Group>();
  readonly #miner = new TemplateMiner();
  readonly #templates = new Map<number, Template>();
  readonly #messageShapes = new MessageShapes();
  /** Masked keys by field value: masking is too slow to repeat for every record. */
  readonly #fieldKeys = new Map<string, string>();

  constructor(grouping: Grouping, catalog: FieldCatalog, summary: FieldSummary | undefined) {
    this.#grouping = grouping;
    this.#catalog = catalog;
    this.#summary = summary;
  }

  /** @param value the record's value of the summarized field. */
  add(record: QueryRecord, value: number | undefined): void {
    const key = this.#groupKey(record) ?? NO_KEY[this.#grouping.by];
    const { timeMs, line } = record.event;
    let group = this.#groups.get(key);
    if (group === undefined) {
      if (this.#groups.size >= MAX_GROUPS) {
        this.overflow += 1;
        return;
      }
      group = {
        count: 0,
        first: { file: record.file, line },
        startMs: Number.POSITIVE_INFINITY,
        endMs: Number.NEGATIVE_INFINITY,
        values: this.#summary?.createDistribution(),
      };
      this.#groups.set(key, group);
    }
    group.count += 1;
    if (value !== undefined) group.values?.add(value);
    if (timeMs === undefined) return;
    if (timeMs < group.startMs) {
      group.startMs = timeMs;
      group.first = { file: record.file, line };
    }
    group.endMs = Math.max(group.endMs, timeMs);
  }

  /**
   * One page of groups and the number of all. Time buckets come in time order; other groups by how many summarized
   * values they have, then by count. Call once.
   */
  page(offset: number, limit: number): { rows: GroupRow[]; total: number } {
    const { by } = this.#grouping;
    const groups = by === 'template' ? this.#mergedTemplates() : [...this.#groups];
    if (by === 'time' || by === 'minute') groups.sort((a, b) => a[1].startMs - b[1].startMs);
    else
      groups.sort((a, b) => (b[1].values?.count ?? 0) - (a[1].values?.count ?? 0) || b[1].count - a[1].count);
    const rows = groups.slice(offset, offset + limit).map(([key, group]) => this.#toRow(key, group));
    return { rows, total: groups.length };
  }

  #groupKey(record: QueryRecord): Key | undefined {
    const grouping = this.#grouping;
    const { event } = record;
    switch (grouping.by) {
      case 'template':
        return this.#templateId(event);
      case 'node':
        return record.node;
      case 'level':
        return event.level;
      case 'field':
        return this.#fieldKey(record, grouping.name);
      default:
        return event.timeMs && Math.floor(event.timeMs / grouping.bucketMs) * grouping.bucketMs;
    }
  }

  #fieldKey(record: QueryRecord, name: string): string | undefined {
    const found = this.#catalog.read(record, name);
    if (found === undefined) return undefined;
    const value = String(found);
    if (typeof found !== 'string' && !isSecretField(name, value)) return value;
    let key = this.#fieldKeys.get(value);
    if (key === undefined) {
      // No new group can be created, so the value is either a key already or never shown.
      if (this.#groups.size >= MAX_GROUPS) return value;
      key = detach(String(record.quote(name, value)));
      if (this.#fieldKeys.size < MAX_GROUPS && value.length <= MAX_CACHED_VALUE_CHARS)
        this.#fieldKeys.set(detach(value), key);
    }
    return key;
  }

  #templateId(event: LogEvent): number {
    const shape = this.#messageShapes.of(event);
    const known = this.#templates.get(shape);
    if (known !== undefined) {
      this.#miner.count(known);
      return known.id;
    }
    const template = this.#miner.add(event.message);
    if (this.#templates.size < 200_000) this.#templates.set(shape, template);
    return template.id;
  }

  /** Templates that the miner merged later become one group. */
  #mergedTemplates(): [Key, Group][] {
    const texts = new Map(this.#miner.templates().map((template) => [template.id, template.text]));
    const merged = new Map<number, Group>();
    for (const [key, group] of this.#groups) {
      const id = this.#miner.resolve(Number(key));
      const other = merged.get(id);
      if (other === undefined) merged.set(id, group);
      else {
        other.count += group.count;
        if (group.startMs < other.startMs) [other.startMs, other.first] = [group.startMs, group.first];
        other.endMs = Math.max(other.endMs, group.endMs);
        if (group.values !== undefined) other.values?.merge(group.values);
      }
    }
    return [...merged].map(([id, group]) => [texts.get(id) ?? '', group]);
  }

  #toRow(key: Key, { count, first, startMs, endMs, values }: Group): GroupRow {
    const text = typeof key === 'number' ? (formatTime(key) ?? NO_KEY.time) : quoteLine(key);
    const row: GroupRow = { key: text === '' ? NO_KEY.template : text, count, first };
    const [start, end] = [formatTime(startMs), formatTime(endMs)];
    // The key of a time bucket already gives its range.
    if (this.#grouping.by !== 'time' && start !== undefined && end !== undefined)
      Object.assign(row, { start, end });
    const stats = values?.row();
    if (stats !== undefined) row.stats = stats;
    return row;
  }
}
