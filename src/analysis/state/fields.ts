/**
 * Recognizes the role of a snapshot's field by its name, such as a version, the node's name or a timestamp. A
 * snapshot is the file with one node's state. Case and separators do not count: `vectorClock` is
 * `vector_clock`.
 */
import { LRUCache } from 'lru-cache';
import { LargeMapping, type Mapping, namesOf, type Value } from './value.ts';

const ROLES = {
  /** Versions, from the most to the least telling. */
  clock:
    'v(?:ector)?clocks?|vc|vv|versionvector|statevector|causalcontext|clocks?|gtid(?:executed|set)|executedgtidset',
  applied: '(?:raft)?(?:last)?applied(?:index|idx|seq|offset|lsn)?',
  committed: '(?:raft|last)?commit(?:ted)?(?:index|idx)',
  logged: '(?:raft|last|log|lastlog|lastincluded)(?:index|idx)',
  revision:
    '(?:mod|current|last|store|state)?rev(?:ision)?|(?:state|data|resource|row|entry|object|doc|record|current)version|lamport(?:clock|time|ts|timestamp)?|logical(?:clock|time)|hlc|(?:last|replay)?lsn|(?:last)?zxid',
  version: 'version|ver',
  sequence:
    '(?:last|update)?seq(?:uence)?(?:no|num|number)?|(?:last|log|committed|(?:master|slave)?repl(?:ication)?)?offsets?',
  /** Parts of versions. */
  index: 'index|idx',
  term: '(?:raft|current|last|log|lastlog|lastincluded|primary)?term',
  epoch: '(?:leader|current|config)?epoch|generation|gen|incarnation',
  /**
   * The id of an object or a cluster. Versions under different ids were counted separately, and cannot be
   * compared.
   */
  origin: 'uid|cluster(?:id|uuid)|(?:master)?replid|(?:database)?systemidentifier|lineage',
  /**
   * Fields that may name the node that wrote a snapshot: `node` almost certainly, `host` probably, and `name`
   * possibly.
   */
  node: '(?:my|self|local|this)?(?:node|replica)(?:id|name)?|(?:agent|server|member|instance|pod|broker|peer|site|actor)(?:id|name)|hostname|self|myid',
  host: '(?:my|self|local|this)?(?:host|agent|server|member|instance|pod|broker|site|actor|worker|peer|client|user|device|process|machine|container|participant|endpoint)(?:id|uuid|name)?|me|whoami|identity',
  name: 'id|name',
  /**
   * Times: `taken` is that of the snapshot, `time` that of the object with the field, and `written` that of
   * the last write.
   */
  taken:
    '(?:snapshot(?:ted)?|dump(?:ed)?|captured?|export(?:ed)?|generated|collected|taken|snapshottaken)(?:at|on|time|timestamp|ts|date)(?:ms|utc)?|asof|now',
  time: '(?:ts|time|timestamp|datetime|date|savedat)(?:ms|us|ns|utc)?',
  written: '(?:last)?(?:updated?|modified|written|write|changed)(?:at|on|time|ts)?(?:ms)?|mtime',
  deleted: '(?:is)?(?:deleted|removed|tombstoned?)(?:at)?',
  /** An object that holds fields about its parent. */
  wrapper: 'meta|metadata|header|info|raft|raftstate|status|replication|snapshot',
};

export type FieldMeaning = keyof typeof ROLES;

const ROLE_NAMES = Object.keys(ROLES) as FieldMeaning[];
const ANY_ROLE = new RegExp(
  `^(?:${Object.values(ROLES)
    .map((names) => `(${names})`)
    .join('|')})$`,
);
const MAX_NAME_CHARS = 32;
const remembered = new LRUCache<string, { role: FieldMeaning | undefined }>({ max: 10_000 });

/** The meaning of a field's name, if it has a usual one. */
export function roleOf(name: string): FieldMeaning | undefined {
  const known = remembered.get(name);
  if (known !== undefined) return known.role;
  if (name.length > MAX_NAME_CHARS || /\d/.test(name)) return undefined;
  const match = ANY_ROLE.exec(name.toLowerCase().replace(/[_\-@$ ]/g, ''));
  const role = match === null ? undefined : ROLE_NAMES.find((_, i) => match[i + 1] !== undefined);
  remembered.set(name, { role });
  return role;
}

/** A member whose name has a usual meaning. */
export interface KnownField {
  name: string;
  role: FieldMeaning;
  value: Value;
}

const knownNames = new WeakMap<object, string[]>();

/** The members of an object whose names have a usual meaning. The ids of rows have none. */
export function knownFields(mapping: Mapping): KnownField[] {
  const fields: KnownField[] = [];
  for (const name of mapping instanceof LargeMapping ? candidateNames(mapping) : namesOf(mapping)) {
    const role = roleOf(name);
    if (role === undefined) continue;
    const value = mapping instanceof LargeMapping ? mapping.get(name) : mapping[name];
    if (value !== undefined) fields.push({ name, role, value });
  }
  return fields;
}

function candidateNames({ key, base, changes }: LargeMapping): Set<string> {
  if (key !== undefined) return new Set();
  const names = [base, changes].flatMap((members) => {
    const known = knownNames.getOrInsertComputed(members, () =>
      [...members.keys()].filter((name) => roleOf(name) !== undefined),
    );
    return known;
  });
  return new Set(names);
}

/** Epoch seconds of the year 2001; smaller numbers are not taken for times. */
const MIN_EPOCH = 1e9;

/** A wall-clock time as a number that orders times written the same way; undefined for any other value. */
export function timeOf(value: Value | undefined): number | undefined {
  if (typeof value === 'number' || typeof value === 'bigint') return Number(value);
  if (typeof value !== 'string' || value.length > 64) return undefined;
  const time = /\d\d:\d\d|^\d{4}-\d\d-\d\d/.test(value) ? Date.parse(value) : Number(value || Number.NaN);
  return Number.isNaN(time) ? undefined : time;
}

/** Whether a value is a date, a time of day or an epoch time. */
export function isCalendarTime(value: Value): boolean {
  return (timeOf(value) ?? 0) >= MIN_EPOCH || (typeof value === 'string' && /\d\d:\d\d:\d\d/.test(value));
}
