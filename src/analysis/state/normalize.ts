/**
 * Brings a parsed snapshot into the form in which it is compared. A relaxation is a rule that hides a
 * difference between file formats, such as `1.50` against `1.5`. A large mapping holds an object with many
 * members, or the rows of a list by their ids (`value.ts`).
 */

import { OrderedMembers } from './members.ts';
import type { IgnorePatterns, IgnoreState } from './path.ts';
import { nestDottedNames } from './read/pairs.ts';
import { MalformedSnapshot } from './read/text.ts';
import { indexRows, type RowKeys } from './rows.ts';
import { numberByValue, typedScalar } from './scalars.ts';
import { omitFields } from './shape.ts';
import { type Fields, isFields, LargeMapping, MAX_DEPTH, MAX_FIELDS, setField, type Value } from './value.ts';

export interface NormalizingRules {
  keys: RowKeys;
  ignore: IgnorePatterns;
  /** Set if formats are mixed that spell numbers differently: `1.50` is then `1.5`. */
  unifiesNumbers: boolean;
  /** Set if CSV or key=value text, which have no types, are compared with another format: `"1"` is then `1`. */
  isUntyped: boolean;
  /** Set if CSV is compared with another format: an empty cell may stand for null, for "" or for no field. */
  dropsEmpty: boolean;
  /** Set if key=value text is compared with another format: `{"a.b": 1}` is then `{"a": {"b": 1}}`. */
  nestsNames: boolean;
}

export type Relaxation = 'numbers' | 'blanks' | 'empty';

/** Whether an entry is a safe scalar or a small, flat object of those, which normalizing leaves as they are. */
function isFinal(value: Value): boolean {
  if (!isFields(value)) return isFinalScalar(value);
  let size = 0;
  for (const name in value) if (++size > MAX_FIELDS || !isFinalScalar(value[name])) return false;
  return true;
}

function isFinalScalar(value: Value | undefined): boolean {
  if (typeof value === 'number') return Math.abs(value) <= Number.MAX_SAFE_INTEGER;
  return typeof value !== 'object' || value === null;
}

/** Removes ignored paths, turns large objects and lists of rows into large mappings, and unifies numbers. */
export class Normalizer {
  /** The first id that several rows of a list have. */
  repeated: { key: string; id: string } | undefined;
  /** The rules for mixed formats that changed a value, each with the name of the first such field. */
  readonly relaxed = new Map<Relaxation, string>();
  readonly #rules: NormalizingRules;
  readonly #isTable: boolean;

  /** @param isTable whether the first columns of the snapshot may identify its rows */
  constructor(rules: NormalizingRules, isTable: boolean) {
    this.#rules = rules;
    this.#isTable = isTable;
  }

  /**
   * @param root the parsed snapshot. It is changed in place, so use only the returned value afterward.
   * @throws MalformedSnapshot if the snapshot is nested too deeply
   */
  normalize(root: Value): Value {
    return this.#visit(root, '', this.#rules.ignore.start, 0);
  }

  #visit(value: Value, name: string, state: IgnoreState, depth: number): Value {
    if (typeof value === 'string') return this.#rules.unifiesNumbers ? this.#visitText(value, name) : value;
    if (typeof value === 'number') {
      if (Math.abs(value) <= Number.MAX_SAFE_INTEGER) return value;
      return Number.isFinite(value) ? BigInt(value) : String(value);
    }
    if (typeof value !== 'object' || value === null) return value;
    if (depth > MAX_DEPTH) throw new MalformedSnapshot(`it is nested more than ${MAX_DEPTH} levels deep`);
    if (Array.isArray(value)) return this.#visitList(value, name, state, depth);
    const mapping = this.#rules.nestsNames ? nestDottedNames(value) : value;
    if (mapping instanceof LargeMapping) return this.#visitMembers(mapping.base, undefined, state, depth);
    const names = Object.keys(mapping);
    if (names.length <= MAX_FIELDS) return this.#visitFields(mapping, names, state, depth);
    const members = new OrderedMembers<Value>();
    for (const name of names) members.set(name, mapping[name] ?? null);
    return this.#visitMembers(members, undefined, state, depth);
  }

  #visitText(written: string, name: string): Value {
    const { isUntyped } = this.#rules;
    const text = isUntyped ? written.trim() : written;
    if (text !== written) this.#note('blanks', name);
    if (isUntyped && (text === 'null' || text === 'NULL')) return null;
    const typed = typedScalar(text);
    if (typed !== text) return isUntyped ? typed : text;
    const number = numberByValue(text);
    if (number !== text) this.#note('numbers', name);
    return number;
  }

  #note(rule: Relaxation, name: string): void {
    this.relaxed.getOrInsert(rule, name);
  }

  /** Undefined if the member is left out. */
  #visitMember(
    value: Value,
    name: string,
    key: string | undefined,
    state: IgnoreState,
    depth: number,
  ): Value | undefined {
    const below = this.#rules.ignore.enter(state, name, key);
    if (below === undefined) return undefined;
    const result = this.#visit(value, name, below, depth + 1);
    if (!this.#rules.dropsEmpty || (result !== '' && result !== '""' && result !== null)) return result;
    this.#note('empty', name);
    return undefined;
  }

  #visitFields(fields: Fields, names: readonly string[], state: IgnoreState, depth: number): Fields {
    let dropped: string[] | undefined;
    for (const name of names) {
      const value = fields[name] ?? null;
      const result = this.#visitMember(value, name, undefined, state, depth);
      if (result === undefined) dropped = [...(dropped ?? []), name];
      else if (result !== value) setField(fields, name, result);
    }
    return dropped === undefined ? fields : omitFields(fields, (name) => dropped.includes(name));
  }

  #visitMembers(
    members: OrderedMembers<Value>,
    key: string | undefined,
    state: IgnoreState,
    depth: number,
  ): LargeMapping {
    const mayChange = state.length > 0 || this.#rules.unifiesNumbers;
    members.forEach((value, name, position) => {
      if (!mayChange && isFinal(value)) return;
      const result = this.#visitMember(value, name, key, state, depth);
      if (result === undefined) members.deleteAt(position);
      else members.values[position] = result;
    });
    return new LargeMapping(members, key);
  }

  #visitList(list: Value[], name: string, state: IgnoreState, depth: number): Value {
    if (list.length > 0 && list.every(isFields)) {
      const fields = this.#rules.keys.choose(list, name, this.#isTable && depth === 0);
      if (fields !== undefined) {
        const key = fields.join(',');
        const rows = indexRows(list, fields, (id) => {
          this.repeated ??= { key, id };
        });
        return this.#visitMembers(rows, key, state, depth);
      }
    }
    let length = 0;
    for (const [i, item] of list.entries()) {
      const below = state.length === 0 ? state : this.#rules.ignore.enter(state, String(i));
      if (below !== undefined) list[length++] = this.#visit(item, name, below, depth + 1);
    }
    list.length = length;
    return list;
  }
}
