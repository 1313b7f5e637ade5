/**
 * The tree into which a snapshot (the state of one node) is parsed, whatever its format, with functions to
 * read and compare such trees. A member is a named value of an object, and a row is a list item with an id.
 */
import { OrderedMembers } from './members.ts';

/** An integer beyond 2^53 is a bigint, and no other number is. A decimal that a float cannot hold is a string. */
export type Scalar = null | boolean | number | bigint | string;
export type Value = Scalar | Value[] | Fields | LargeMapping;

/** A small object. Its keys are untrusted: use {@link memberOf} and {@link setField}. */
export interface Fields {
  [name: string]: Value;
}

/** Anything whose members have names and no order. */
export type Mapping = Fields | LargeMapping;

const NO_CHANGES: ReadonlyMap<string, Value | undefined> = new Map();

/**
 * A large object, or a list of rows by id. The mappings of several snapshots can share one base, and each
 * then holds only its changes.
 */
export class LargeMapping {
  readonly base: OrderedMembers<Value>;
  /** `undefined` removes a member of the base. */
  readonly changes: ReadonlyMap<string, Value | undefined>;
  /** For a list, the fields that identify a row, joined by commas. */
  readonly key: string | undefined;
  readonly size: number;

  constructor(base: OrderedMembers<Value>, key?: string, changes = NO_CHANGES, size = base.size) {
    this.base = base;
    this.key = key;
    this.changes = changes;
    this.size = size;
  }

  get(name: string): Value | undefined {
    return this.changes.size > 0 && this.changes.has(name) ? this.changes.get(name) : this.base.get(name);
  }

  *names(): Generator<string> {
    for (const name of this.base.keys()) if (!this.changes.has(name)) yield name;
    for (const [name, value] of this.changes) if (value !== undefined) yield name;
  }
}

/** Objects with more members than this are large mappings. */
export const MAX_FIELDS = 64;
/** Deeper snapshots are refused, so that no walk overflows the stack. */
export const MAX_DEPTH = 200;

export function isMapping(value: Value | undefined): value is Mapping {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isFields(value: Value | undefined): value is Fields {
  return isMapping(value) && !(value instanceof LargeMapping);
}

export function isScalar(value: Value | undefined): value is Scalar {
  return value === null || (value !== undefined && typeof value !== 'object');
}

const MAX_ARGUMENTS = 500;

/** Whether a list looks like a command's arguments, where an option says that the next item is a secret. */
export function isCommandLine(value: Value | undefined): boolean {
  if (!Array.isArray(value) || value.length > MAX_ARGUMENTS) return false;
  return value.every((item) => typeof item === 'string') && value.some((item) => /^--?[a-z]/i.test(item));
}

/** The fields that identify the rows of a list; undefined for any other value. */
export function rowKeyOf(value: Value | undefined): string | undefined {
  return value instanceof LargeMapping ? value.key : undefined;
}

/** A member of a mapping; undefined if there is none, or if the value is no mapping. */
export function memberOf(value: Value | undefined, name: string): Value | undefined {
  if (!isMapping(value)) return undefined;
  if (value instanceof LargeMapping) return value.get(name);
  return Object.hasOwn(value, name) ? value[name] : undefined;
}

export function namesOf(mapping: Mapping): Iterable<string> {
  return mapping instanceof LargeMapping ? mapping.names() : Object.keys(mapping);
}

export function sizeOf(mapping: Mapping): number {
  return mapping instanceof LargeMapping ? mapping.size : Object.keys(mapping).length;
}

/** Sets an own property, even one named `__proto__`. */
export function setField(fields: Fields, name: string, value: Value): void {
  if (name !== '__proto__') fields[name] = value;
  else Object.defineProperty(fields, name, { value, enumerable: true, writable: true, configurable: true });
}

/** Collects members into an object or, once they are many, into a large mapping. */
export class MappingBuilder {
  #fields: Fields = {};
  #size = 0;
  #large: OrderedMembers<Value> | undefined;

  /** @returns whether the name is new */
  set(name: string, value: Value): boolean {
    if (this.#large !== undefined) return this.#large.set(name, value);
    const isNew = !Object.hasOwn(this.#fields, name);
    setField(this.#fields, name, value);
    if (isNew && ++this.#size > MAX_FIELDS) this.#large = new OrderedMembers(Object.entries(this.#fields));
    return isNew;
  }

  get(name: string): Value | undefined {
    return this.#large === undefined ? memberOf(this.#fields, name) : this.#large.get(name);
  }

  build(): Mapping {
    return this.#large === undefined ? this.#fields : new LargeMapping(this.#large);
  }
}

/** The names whose members may differ between mappings. For large ones with one base, these are just their changes. */
export function* namesToCompare(mappings: readonly Mapping[]): Generator<string> {
  const seen = new Set<string>();
  const bases = new Set(
    mappings.map((mapping) => (mapping instanceof LargeMapping ? mapping.base : mapping)),
  );
  for (const mapping of new Set(mappings)) {
    const names =
      bases.size === 1 && mapping instanceof LargeMapping ? mapping.changes.keys() : namesOf(mapping);
    for (const name of names) if (seen.size < seen.add(name).size) yield name;
  }
}

/** Deep equality. The order of members and of rows with ids does not count. */
export function isEqual(a: Value | undefined, b: Value | undefined): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false;
    return a.every((item, i) => isEqual(item, b[i]));
  }
  if (rowKeyOf(a) !== rowKeyOf(b)) return false;
  if (!(a instanceof LargeMapping) && !(b instanceof LargeMapping)) return areEqualFields(a, b);
  if (sizeOf(a) !== sizeOf(b)) return false;
  for (const name of namesOf(a)) if (!isEqual(memberOf(a, name), memberOf(b, name))) return false;
  return true;
}

function areEqualFields(a: Fields, b: Fields): boolean {
  let surplus = 0;
  for (const name in a) {
    const member = a[name];
    // An inherited property is a function or the prototype, so it is identical to no member.
    if (member !== b[name] && !isEqual(member, memberOf(b, name))) return false;
    surplus++;
  }
  for (const _ in b) surplus--;
  return surplus === 0;
}

/** A text that is the same for equal values, and only for those. */
export function canonicalText(value: Value | undefined): string {
  if (Array.isArray(value)) return `[${value.map(canonicalText).join(',')}]`;
  if (!isMapping(value)) return typeof value === 'string' ? JSON.stringify(value) : String(value);
  const names = [...namesOf(value)].sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonicalText(memberOf(value, name))}`).join(',')}}`;
}
