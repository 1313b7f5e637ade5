/** The attributes of requests. Each pair of a name and a value exists once, so it can be compared and counted by identity. */

import { isErrorName, isTraceName } from '../logs/fields/attributes.ts';
import { roleOfField } from '../logs/fields/names.ts';

/**
 * What an attribute is about. `version` and `instance`: the release and the process that did the work. `platform`:
 * anything else about that process. `outcome`: how the request ended, which cannot be why it did. `related`: another
 * part of the same trace.
 */
export type AttributeRole = 'version' | 'instance' | 'request' | 'platform' | 'outcome' | 'related';

export interface Attribute {
  readonly name: string;
  readonly value: string;
  readonly role: AttributeRole;
}

const MAX_NAMES = 4_000;
/** Further values of a name are ids. Further numbers are rounded instead. */
const MAX_VALUES = 5_000;
const MAX_CHARS = 300;

const VERSION =
  /^(?:service\.version|(?:app[._]?)?version|release|build(?:[._]id)?|git[._](?:sha|commit)|container\.image\.tags?)$/i;
const INSTANCE = /^(?:k8s\.pod\.name|service\.instance\.id|pod|instance|hostname)$/i;
const STATUS = /(?:^|[._])(?:status(?:[._]?code)?|outcome|success|response[._]code)$|^otel\.status/i;
const RESPONSE = /^bytes$|bytes[._]?(?:sent|out|written)$|(?:^|[._])res(?:ponse)?[._]/i;

export class AttributeTable {
  readonly #names = new Map<string, { role: AttributeRole; values: Map<string, Attribute> } | undefined>();

  /**
   * Undefined for a trace id, for what is not a short scalar, and beyond the limits.
   * @param isResource it describes the process, not the request
   */
  intern(name: string, given: unknown, isResource = false): Attribute | undefined {
    if (given === undefined || given === '' || typeof given === 'object') return undefined;
    const key = isResource ? `\n${name}` : name;
    let known = this.#names.get(key);
    if (known === undefined) {
      if (this.#names.size >= MAX_NAMES || this.#names.has(key)) return undefined;
      const isUsable = name.length <= MAX_CHARS && !isTraceName(name);
      known = isUsable ? { role: roleOf(name, isResource), values: new Map() } : undefined;
      this.#names.set(key, known);
      if (known === undefined) return undefined;
    }
    const { role, values } = known;
    let value = String(given);
    const attribute = values.get(value);
    if (attribute !== undefined || value.length > MAX_CHARS) return attribute;
    if (values.size >= MAX_VALUES) {
      if (!Number.isFinite(Number(value)) || values.size >= 2 * MAX_VALUES) return undefined;
      value = String(Number(Number(value).toPrecision(2)));
    }
    const added = values.get(value) ?? { name, value, role };
    values.set(value, added);
    return added;
  }
}

export function isVersionName(name: string): boolean {
  return VERSION.test(name);
}

function roleOf(name: string, isResource: boolean): AttributeRole {
  if (VERSION.test(name)) return 'version';
  if (INSTANCE.test(name)) return 'instance';
  if (isResource) return 'platform';
  return isErrorName(name) ||
    STATUS.test(name) ||
    RESPONSE.test(name) ||
    roleOfField(name).kind === 'duration'
    ? 'outcome'
    : 'request';
}
