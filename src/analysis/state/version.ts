/**
 * Finds the version of an object in a snapshot (a vector clock, a counter or a position in a log), and orders
 * two versions. That order tells lag from a conflict. A field's role is the usual meaning of its name
 * (`fields.ts`). An era is a term or an epoch, which qualifies a counter.
 */
import { type FieldMeaning, type KnownField, knownFields } from './fields.ts';
import {
  canonicalText,
  isFields,
  isMapping,
  isScalar,
  type Mapping,
  memberOf,
  namesOf,
  type Value,
} from './value.ts';

type Count = number | bigint;

type VersionValue =
  /** One counter per node. A missing one is zero. */
  | { kind: 'vector'; counts: ReadonlyMap<string, Count> }
  /** Counters from the most significant on. Equal counters with different tags are branches, as in `3-a1f9`. */
  | { kind: 'counter'; counts: readonly Count[]; tag?: string }
  /** A position in a replicated log. */
  | { kind: 'log'; term: Count; index: Count };

export interface Version {
  reading: VersionValue;
  /** The fields that it was read from. */
  fields: readonly KnownField[];
  /** The member that holds those fields, if the object does not hold them itself. */
  wrapper?: string;
}

export type Order = 'before' | 'after' | 'equal' | 'concurrent';

/** The roles of the fields that can serve as a version, best first. */
const PRIORITY: readonly FieldMeaning[] = [
  'clock',
  'applied',
  'committed',
  'logged',
  'revision',
  'index',
  'version',
  'sequence',
  'epoch',
];
const LOG_POSITIONS: ReadonlySet<FieldMeaning> = new Set(['applied', 'committed', 'logged', 'index']);

/** The version of an object, from its own fields or else from a member such as `metadata`. */
export function findVersion(mapping: Mapping): Version | undefined {
  const fields = knownFields(mapping);
  let best = versionIn(fields);
  for (const { name, role, value } of fields) {
    const inner = role === 'wrapper' && isMapping(value) ? versionIn(knownFields(value)) : undefined;
    if (inner && (best === undefined || rankOf(inner) < rankOf(best))) best = { ...inner, wrapper: name };
  }
  return best;
}

/** The id of an object or of its history, such as `metadata.uid`. A `uid` that is a number is that of a user. */
export function findOrigin(value: Value | undefined): string | undefined {
  if (!isMapping(value)) return undefined;
  for (const field of knownFields(value)) {
    if (
      field.role === 'origin' &&
      isScalar(field.value) &&
      field.value &&
      (typeof field.value !== 'number' || !/^uid$/i.test(field.name))
    )
      return String(field.value);
    const inner = field.role === 'wrapper' ? findOrigin(field.value) : undefined;
    if (inner !== undefined) return inner;
  }
  return undefined;
}

function rankOf({ fields }: Version): number {
  return PRIORITY.indexOf(fields.at(-1)?.role ?? 'clock');
}

function versionIn(fields: readonly KnownField[]): Version | undefined {
  // Sorted, so that the choice does not depend on the order of keys.
  const sorted = fields.length > 1 ? fields.toSorted((a, b) => (a.name < b.name ? -1 : 1)) : fields;
  const era = sorted.find(
    ({ role, value }) => (role === 'term' || role === 'epoch') && countOf(value) !== undefined,
  );
  const eraCount = countOf(era?.value);
  for (const role of PRIORITY) {
    for (const field of sorted) {
      // An index alone may be any position, and an epoch alone is often a time or spans many writes.
      if (field.role !== role || (role === 'index' && era === undefined)) continue;
      if (role === 'epoch' && !/^gen/i.test(field.name)) continue;
      const reading = readVersion(field.value);
      if (reading === undefined) continue;
      const index = reading.kind === 'counter' && reading.counts.length === 1 ? reading.counts[0] : undefined;
      if (era === undefined || era === field || eraCount === undefined || index === undefined)
        return { reading, fields: [field] };
      if (LOG_POSITIONS.has(role) || era.role === 'term')
        return { reading: { kind: 'log', term: eraCount, index }, fields: [era, field] };
      return { reading: { kind: 'counter', counts: [eraCount, index] }, fields: [era, field] };
    }
  }
  return undefined;
}

/** A counter, also as text: `12`, `v12`, `0x1f`. */
export function countOf(value: Value | undefined): Count | undefined {
  if (typeof value === 'bigint') return value;
  if (typeof value === 'number') return Number.isInteger(value) ? value : undefined;
  if (typeof value !== 'string') return undefined;
  const digits = /^[vr]?(\d{1,40}|0x[\da-f]{1,32})$/i.exec(value)?.[1];
  return digits === undefined ? undefined : BigInt(digits);
}

function readVersion(value: Value): VersionValue | undefined {
  const count = countOf(value);
  if (count !== undefined) return { kind: 'counter', counts: [count] };
  if (typeof value === 'string') return readText(value);
  if (Array.isArray(value)) return readVector(value.map(readComponent));
  return isMapping(value) ? readObject(value) : undefined;
}

const WALL_PART = /^(?:wall|physical)(?:_?time)?$/i;

function readObject(mapping: Mapping): VersionValue | undefined {
  const names = [...namesOf(mapping)];
  // The version of a program says nothing about its data.
  if (names.includes('major')) return undefined;
  const wall = countOf(memberOf(mapping, names.find((name) => WALL_PART.test(name)) ?? 'wall'));
  const logical = countOf(memberOf(mapping, 'logical') ?? memberOf(mapping, 'counter'));
  // Other members, such as the writer, tell apart versions with equal counters.
  const tagged = (counts: readonly Count[]): VersionValue => ({
    kind: 'counter',
    counts,
    tag: canonicalText(mapping),
  });
  if (wall !== undefined) return tagged([wall, logical ?? 0]);
  if (logical !== undefined) return tagged([logical]);
  const inner = versionIn(knownFields(mapping));
  if (inner?.fields.length === names.length) return inner.reading;
  if (inner?.reading.kind === 'counter') return tagged(inner.reading.counts);
  const members = names.map((name): ClockEntry => [name, memberOf(mapping, name)]);
  const isRows = members.every(([, member]) => isFields(member));
  const only = members.length === 1 ? members[0]?.[1] : undefined;
  return (
    readVector(isRows ? members.map(([name, row]) => [name, readComponent(row ?? null, 0)[1]]) : members) ??
    (only === undefined || isScalar(only) ? undefined : readVersion(only))
  );
}

type ClockEntry = readonly [node: string, count: Value | undefined];

/** An item of a clock that is a list: `3`, `["a", 3]` or `{"node": "a", "counter": 3}`. */
function readComponent(item: Value, position: number): ClockEntry {
  if (Array.isArray(item)) return [String(item[0]), item.length === 2 ? item[1] : undefined];
  if (!isFields(item)) return [String(position), item];
  const members = Object.entries(item);
  const count = members.find(([name]) => /^(?:count(?:er)?|clock|seq|value|version|n|offset)$/i.test(name));
  const node = members.find((member) => member !== count && isScalar(member[1]));
  return [String(node?.[1]), count?.[1]];
}

function readVector(components: readonly ClockEntry[]): VersionValue | undefined {
  const counts = new Map<string, Count>();
  for (const [node, value] of components) {
    const count = countOf(value);
    if (count === undefined) return undefined;
    counts.set(node, count);
  }
  return { kind: 'vector', counts };
}

const MAX_TEXT_CHARS = 10_000;

/** `a:1,b:2`, `{"a": 1}`, `[1, 2]`, a GTID set without gaps, a PostgreSQL LSN or a CouchDB revision. */
function readText(text: string): VersionValue | undefined {
  if (text.length > MAX_TEXT_CHARS || /^\d{4}-\d\d-\d\d|^\d\d?:\d\d(?::\d\d)?$/.test(text)) return undefined;
  const [, high, low] = /^([\dA-F]{1,8})\/([\dA-F]{1,8})$/i.exec(text) ?? [];
  if (high && low) return { kind: 'counter', counts: [Number.parseInt(high, 16), Number.parseInt(low, 16)] };
  const [, first, second] = /^(\d{1,20})-(\w{1,64})$/.exec(text) ?? [];
  if (first && second) {
    return /^\d{1,20}$/.test(second)
      ? { kind: 'counter', counts: [BigInt(first), BigInt(second)] }
      : { kind: 'counter', counts: [BigInt(first)], tag: second };
  }
  const items = text
    .replace(/["'{}[\]()]|^<|(?<!=)>$/g, '')
    .replace(/\s+/g, ' ')
    .replace(/ ?(?:=>|[:=]) ?/g, ':')
    .split(/[,;| ]/)
    .filter((item) => item !== '');
  if (items.length < 2 && !/^[{[(<]|\w"? ?[:=]/.test(text)) return undefined;
  return readVector(
    items.map((item, i): ClockEntry => {
      const colon = item.lastIndexOf(':');
      return colon < 0 ? [String(i), item] : [item.slice(0, colon), item.slice(colon + 1).replace(/^1-/, '')];
    }),
  );
}

/** The order of two versions; undefined if they are of different kinds. */
export function compareVersions(first: Version, second: Version): Order | undefined {
  const a = first.reading;
  const b = second.reading;
  if (a.kind === 'vector' && b.kind === 'vector') {
    const isAfter = exceeds(a.counts, b.counts);
    if (exceeds(b.counts, a.counts)) return isAfter ? 'concurrent' : 'before';
    return isAfter ? 'after' : 'equal';
  }
  if (rankOf(first) !== rankOf(second)) return undefined;
  if (a.kind === 'log' && b.kind === 'log') {
    const byTerm = compareCounts(a.term, b.term);
    const byIndex = compareCounts(a.index, b.index);
    // A later term that has not gone further has replaced entries of the other log.
    return byTerm === 'equal' || byTerm === byIndex ? byIndex : 'concurrent';
  }
  if (a.kind !== 'counter' || b.kind !== 'counter' || a.counts.length !== b.counts.length) return undefined;
  for (const [i, count] of a.counts.entries()) {
    const order = compareCounts(count, b.counts[i] ?? 0);
    if (order !== 'equal') return order;
  }
  return a.tag === b.tag ? 'equal' : 'concurrent';
}

function compareCounts(a: Count, b: Count): Order {
  if (a < b) return 'before';
  return a > b ? 'after' : 'equal';
}

function exceeds(a: ReadonlyMap<string, Count>, b: ReadonlyMap<string, Count>): boolean {
  for (const [node, count] of a) if (count > (b.get(node) ?? 0)) return true;
  return false;
}

/** A version as answers show it: `7`, `term 2, index 40`, `{a:1, b:2}`. */
export function formatVersion({ reading, fields }: Version): string {
  const [{ value } = { value: null }] = fields;
  if (reading.kind === 'vector') {
    if (Array.isArray(value) && value.every(isScalar)) return `[${value.join(', ')}]`;
    const parts = [...reading.counts].map(([node, count]) => `${node}:${count}`);
    return `{${parts.sort().join(', ')}}`;
  }
  if (fields.length > 1) return fields.map((field) => `${field.name} ${String(field.value)}`).join(', ');
  if (isScalar(value)) return String(value);
  return reading.kind === 'log' ? `term ${reading.term}, index ${reading.index}` : canonicalText(value);
}
