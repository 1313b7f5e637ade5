/** The attributes of requests. Each pair of a name and a value exists once, so it can be compared and counted by identity. */

import { sumBy } from '#common/counting';
import { isReplicaKey } from '#common/writer-keys';
import { isErrorName, isTraceName } from '#formats/logs/fields/attributes';
import { roleOfField } from '#formats/logs/fields/names';
import { maskPath, maskStatement } from './mask-targets.ts';

/**
 * What an attribute is about. `version` and `instance`: the release and the process that did the work. `platform`:
 * anything else about that process. `request`: what was asked. `outcome`: how the request ended, which is an effect and
 * never a cause. `size`: how much the answer held. `related`: another part of the same trace.
 */
export type AttributeRole = 'version' | 'instance' | 'request' | 'platform' | 'outcome' | 'size' | 'related';

export interface Attribute {
  readonly name: string;
  readonly value: string;
  readonly role: AttributeRole;
}

const MAX_NAMES = 4_000;
/**
 * Beyond this many values of one name, new texts are dropped as ids, numbers are rounded to two digits, and targets are
 * masked. Those coarser values may fill as many entries again.
 */
const MAX_VALUES = 5_000;
const MAX_CHARS = 300;

const VERSION =
  /^(?:service\.version|(?:app[._]?)?version|release|build(?:[._]id)?|git[._](?:sha|commit)|container\.image\.tags?)$/i;
const STATUS = /(?:^|[._])(?:status(?:[._]?code)?|outcome|success|response[._]code)$|^otel\.status/i;
const RESPONSE = /^bytes$|bytes[._]?(?:sent|out|written)$|(?:^|[._])res(?:ponse)?[._]/i;

/** The number of bytes or items in an answer. */
const SIZE =
  /^(?:body_)?bytes(?:_sent)?$|res(?:ponse)?[._]?(?:body[._])?(?:size|bytes|content[._]length)$|(?:^|[._])(?:n_|num_)?(?:results|hits|matches)$|returned_rows$|(?:result|hit|row|match)s?[._]?count$/i;
/** Ports and the ids of processes and threads. They tell connections apart, not kinds of work. */
const INCIDENTAL = /(?:^|[._])(?:port|p?pid|tid|thread[._]?id)$|^remotePort$/i;
/** What a call addresses. Operations are named after it, so it is kept however many values it has. */
const TARGET = /^(?:db\.(?:statement|query\.text)|url\.(?:path|full)|http\.(?:target|url))$/;

export function isSizeName(name: string): boolean {
  return SIZE.test(name);
}

export class AttributeTable {
  readonly #names = new Map<string, { role: AttributeRole; values: Map<string, Attribute> } | undefined>();

  /** A table with the same attributes, to which others can be added. */
  copy(): AttributeTable {
    const copy = new AttributeTable();
    for (const [key, known] of this.#names)
      copy.#names.set(key, known && { role: known.role, values: new Map(known.values) });
    return copy;
  }

  /** The number of attributes. */
  get size(): number {
    return sumBy(this.#names.values(), (known) => known?.values.size ?? 0);
  }

  /**
   * The one object for a name and a value. Undefined for a trace id, for a value that is not a short scalar, and beyond
   * the limits.
   * @param isResource whether the attribute describes the process, not the request
   */
  intern(name: string, given: unknown, isResource = false): Attribute | undefined {
    if (given === undefined || given === '' || typeof given === 'object') return undefined;
    const key = isResource ? `\n${name}` : name;
    let known = this.#names.get(key);
    if (known === undefined) {
      if (this.#names.size >= MAX_NAMES || this.#names.has(key)) return undefined;
      const role = roleOf(name, isResource);
      known = role && { role, values: new Map() };
      this.#names.set(key, known);
      if (known === undefined) return undefined;
    }
    const { role, values } = known;
    let value = String(given);
    const attribute = values.get(value);
    if (attribute !== undefined) return attribute;
    if (TARGET.test(name)) {
      value = value.slice(0, MAX_CHARS);
      if (values.size >= MAX_VALUES) value = name.startsWith('db.') ? maskStatement(value) : maskPath(value);
    } else if (value.length > MAX_CHARS) return undefined;
    else if (values.size >= MAX_VALUES) {
      if (!Number.isFinite(Number(value))) return undefined;
      value = String(Number(Number(value).toPrecision(2)));
    }
    if (values.size >= 2 * MAX_VALUES) return values.get(value);
    const added = values.getOrInsertComputed(value, () => ({ name, value, role }));
    return added;
  }
}

/** Whether an attribute says how a request ended. Such an attribute is an effect, and never a cause. */
export function isOutcome({ role }: Pick<Attribute, 'role'>): boolean {
  return role === 'outcome' || role === 'size';
}

/** Undefined for a name that tells no kinds of work apart. */
export function roleOf(name: string, isResource = false): AttributeRole | undefined {
  if (name.length > MAX_CHARS || isTraceName(name) || INCIDENTAL.test(name)) return undefined;
  if (VERSION.test(name)) return 'version';
  if (isReplicaKey(name)) return 'instance';
  if (isResource) return 'platform';
  if (SIZE.test(name)) return 'size';
  return isErrorName(name) ||
    STATUS.test(name) ||
    RESPONSE.test(name) ||
    roleOfField(name).kind === 'duration'
    ? 'outcome'
    : 'request';
}
