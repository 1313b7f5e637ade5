/**
 * Makes the trees of several snapshots share their equal parts. That saves memory, and lets the comparison
 * skip an equal subtree with `===`.
 */

import { detach } from '#common/shorten';
import { OrderedMembers } from './members.ts';
import {
  isEqual,
  isMapping,
  LargeMapping,
  type Mapping,
  memberOf,
  namesToCompare,
  rowKeyOf,
  setField,
  sizeOf,
  type Value,
} from './value.ts';

/**
 * Replaces each part of a new tree with the equal part at the same path of an earlier tree. Many snapshots then take the
 * memory of one plus their differences, and values at one path are equal exactly if they are identical (`===`).
 * @param value the new tree. It is changed in place, so use only the returned value afterward.
 * @param earlier the results of earlier calls
 */
export function share(value: Value, earlier: readonly (Value | undefined)[]): Value {
  if (typeof value === 'string') return earlier.find((other) => other === value) ?? detach(value);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return shareList(value, [...new Set(earlier)].filter(Array.isArray));
  const others = [...new Set(earlier)]
    .filter(isMapping)
    .filter((other) => rowKeyOf(other) === rowKeyOf(value));
  let shared: Mapping = value;
  if (value instanceof LargeMapping) shared = shareLarge(value, others);
  else
    for (const [name, member] of Object.entries(value))
      setField(value, name, shareMember(member, name, others));
  return others.find((other) => hasSameMembers(shared, other)) ?? shared;
}

function shareMember(member: Value, name: string, others: readonly Mapping[]): Value {
  return share(
    member,
    others.map((other) => memberOf(other, name)),
  );
}

function shareList(list: Value[], others: readonly Value[][]): Value[] {
  for (const [i, item] of list.entries()) {
    const first = others[0]?.[i];
    if (first !== undefined && isEqual(item, first)) list[i] = first;
    else
      list[i] = share(
        item,
        others.map((other) => other[i]),
      );
  }
  return (
    others.find((other) => other.length === list.length && other.every((item, i) => item === list[i])) ?? list
  );
}

/**
 * Expresses a large mapping as changes to an earlier mapping of at least half its size: 1,000 members need a
 * base of 500.
 */
function shareLarge(mapping: LargeMapping, others: readonly Mapping[]): LargeMapping {
  const large = others.filter((other) => other instanceof LargeMapping);
  const base = large.find((other) => other.base.size * 2 >= mapping.size)?.base;
  if (base === undefined) {
    const members = new OrderedMembers<Value>();
    mapping.base.forEach((member, name) => {
      members.set(detach(name), shareMember(member, name, others));
    });
    return new LargeMapping(members, mapping.key);
  }
  const changes = new Map<string, Value | undefined>();
  let inBase = 0;
  mapping.base.forEach((member, name) => {
    const known = base.get(name);
    if (known !== undefined) inBase++;
    if (!isEqual(member, known)) changes.set(detach(name), shareMember(member, name, others));
  });
  if (inBase < base.size) {
    base.forEach((_, name) => {
      if (mapping.base.get(name) === undefined) changes.set(name, undefined);
    });
  }
  return new LargeMapping(base, mapping.key, changes, mapping.size);
}

function hasSameMembers(a: Mapping, b: Mapping): boolean {
  if (sizeOf(a) !== sizeOf(b)) return false;
  for (const name of namesToCompare([a, b])) if (memberOf(a, name) !== memberOf(b, name)) return false;
  return true;
}
