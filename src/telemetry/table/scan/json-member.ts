/**
 * The members of the JSON objects in a log, and how the value of each goes into a form. A member is a key with the path
 * of keys above it, such as `http.status`.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 */

import { isErrorName } from '#formats/logs/fields/attributes';
import { isStatusName } from '#formats/logs/parsers/json/content';
import { roleOfKey } from '#formats/logs/parsers/json/keys';
import { isTraceKey } from '#formats/logs/stack-trace';
import { Hash, HashMap } from '../hashing.ts';

/** Objects that have ids as their keys would add members without end. Further ones are nameless. */
const MAX_MEMBERS = 20_000;
const MAX_MEMBERS_OF_INNER_OBJECT = 1_000;

export class JsonMember {
  readonly id: number;
  /** The keys that lead to it, joined by dots. Undefined for a nameless member, and for the outermost object. */
  readonly name: string | undefined;
  readonly parent: JsonMember | undefined;
  /**
   * Whether the words of the member's value are part of the form. Set for a message once the parsers have identified
   * it.
   */
  isText: boolean;
  /** Whether a small number in the member may be a level, and so is part of the form. */
  readonly isLevel: boolean;
  readonly isStatus: boolean;
  readonly isTime: boolean;
  /** Whether the member may name the writer of its record. */
  readonly isWriter: boolean;
  readonly keyHash: number;
  /** Whether any of its values has had a space. */
  hasProse = false;
  /** The member that came after this one most recently, which predicts the next key. */
  next: JsonMember | undefined = undefined;
  /** The number of its own members, and the one that stands for all of them that are nameless. */
  size = 0;
  unnamed: JsonMember | undefined = undefined;

  constructor(id: number, keyHash: number, key?: string, parent?: JsonMember) {
    const isOutermost = parent?.parent === undefined;
    const name = isOutermost ? key : key && parent.name && `${parent.name}.${key}`;
    const role = (roleOfKey(name ?? '') ?? roleOfKey(key ?? ''))?.role;
    this.id = id;
    this.keyHash = keyHash;
    this.name = name;
    this.parent = parent;
    this.isLevel = role === 'level';
    this.isText = this.isLevel || isErrorName(name ?? key ?? '') || isTraceKey(key ?? '');
    this.isStatus = isStatusName(key ?? '');
    this.isTime = role === 'time';
    this.isWriter = role === 'node' || role === 'service';
  }
}

export class JsonMembers {
  readonly root = new JsonMember(0, 0);
  readonly #known = new HashMap<JsonMember>();
  readonly #hash = new Hash();

  /** The names of the members that have had a value with a space. */
  get withProse(): Set<string | undefined> {
    return new Set(this.#known.values.flatMap(({ name, hasProse }) => (hasProse ? [name] : [])));
  }

  /** The member that stands for those of an object whose keys are variable, or too many. */
  unnamed(parent: JsonMember): JsonMember {
    parent.unnamed ??= new JsonMember(~parent.id, Number.NaN, undefined, parent);
    return parent.unnamed;
  }

  /** The member of an object whose key is in `[start, end)`. */
  find(parent: JsonMember, keyHash: number, bytes: Buffer, start: number, end: number): JsonMember {
    const hash = this.#hash.start(keyHash, parent.id);
    const known = this.#known.get(hash);
    if (known !== undefined) return known;
    if (this.#known.size >= MAX_MEMBERS) return this.unnamed(parent);
    if (parent !== this.root && parent.size++ >= MAX_MEMBERS_OF_INNER_OBJECT) return this.unnamed(parent);
    return this.#known.add(
      hash,
      new JsonMember(this.#known.size + 1, keyHash, bytes.toString('utf8', start, end), parent),
    );
  }
}
