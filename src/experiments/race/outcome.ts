/**
 * Copies the outcome of a raced run as plain data, so that runs can be compared, and addresses its parts by path. An
 * outcome is `{ results, observed }`: what each operation returned or threw, and the state that `observe` read
 * afterward.
 */

import {
  isAnyArrayBuffer,
  isArrayBufferView,
  isDate,
  isMap,
  isNativeError,
  isPromise,
  isSet,
} from 'node:util/types';
import { UserError } from '#common/user-error';
import { orUndefined } from '../machine/or-undefined.ts';

export type Leaf = string | number | boolean | null | undefined;
export type Value = Leaf | readonly Value[] | Fields;
export type Fields = { readonly [key: string]: Value };
/** The keys that lead to a value. The index of a list's item is a number. */
export type Path = readonly (string | number)[];

const MAX_VALUES = 200_000;
const MAX_DEPTH = 100;
/** Replaces an ignored item of a list, so that the other items keep their indexes. */
const IGNORED = '(ignored)';

export function isList(value: unknown): value is readonly Value[] {
  return Array.isArray(value);
}

export function hasFields(value: Value): value is Fields {
  return typeof value === 'object' && value !== null && !isList(value);
}

/**
 * Copies a value as plain data. The value may come from a test runner's sandbox, where `instanceof` fails.
 * @param what names the value in an error message
 * @throws UserError if it is too large to compare
 */
export function snapshot(root: unknown, what: string): Value {
  const above = new Set<object>();
  let count = 0;
  const copy = (value: unknown): Value => {
    if (++count > MAX_VALUES || above.size > MAX_DEPTH)
      throw new UserError(`${what} is too large to compare. Return only the plain data that matters.`);
    if (typeof value === 'function') return undefined;
    if (typeof value === 'bigint' || typeof value === 'symbol') return String(value);
    if (typeof value === 'number' && !Number.isFinite(value)) return String(value);
    if (typeof value !== 'object' || value === null) return value as Leaf;
    if (above.has(value)) return '(circular)';
    if (isPromise(value))
      throw new UserError(
        `${what} has a promise in it, which cannot be compared. Await it, or leave it out.`,
      );
    above.add(value);
    const plain = plainOf(value);
    const members = (fields: object): [string, Value][] =>
      Object.entries(fields).map(([key, member]) => [key, copy(member)]);
    const result = Array.isArray(plain)
      ? Array.from(plain, copy)
      : typeof plain === 'object' && plain !== null
        ? Object.fromEntries(members(plain).filter(([, member]) => member !== undefined))
        : copy(plain);
    above.delete(value);
    return result;
  };
  return copy(root);
}

/** Like `snapshot`, but also reads the body of a `Response` that is JSON, plain text or HTML. */
export async function snapshotWithBody(value: unknown, what: string): Promise<Value> {
  const response = Object(value)[Symbol.toStringTag] === 'Response' ? (value as Response) : undefined;
  const type = response?.headers.get('content-type') ?? '';
  if (!response || response.bodyUsed || !/^(?:application\/json|text\/(?:plain|html))/.test(type))
    return snapshot(value, what);
  const text = await response.clone().text();
  const body = type.includes('json') ? (orUndefined(() => JSON.parse(text)) ?? text) : text;
  return snapshot({ status: response.status, body }, what);
}

function plainOf(value: object): unknown {
  const has = (method: string): boolean => typeof Reflect.get(value, method) === 'function';
  const tag = Reflect.get(value, Symbol.toStringTag);
  if (isNativeError(value)) return describeError(value);
  if (isDate(value)) return value.toJSON();
  if (isAnyArrayBuffer(value)) return Buffer.from(value).toString('latin1');
  if (isArrayBufferView(value))
    return Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('latin1');
  if (has('toJSON')) return (value as { toJSON(): unknown }).toJSON();
  if (isSet(value) || tag === 'URLSearchParams' || tag === 'FormData') return [...(value as Set<unknown>)];
  if (isMap(value) || tag === 'Headers') {
    const entries = [...(value as Map<unknown, unknown>)];
    return entries.some(([key]) => typeof key === 'object') ? entries : Object.fromEntries(entries);
  }
  if (tag === 'Response') return { status: Reflect.get(value, 'status') };
  // A client, a stream or a query that is yet to run is no data.
  if (has('emit') || has('then')) return `(${value.constructor?.name})`;
  if (Array.isArray(value) || Object.keys(value).length > 0) return value;
  // An instance with private fields shows them through its getters.
  const members = Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(value) ?? {}));
  const getters = members.filter(([key, { get }]) => get && key !== '__proto__');
  return Object.fromEntries(getters.map(([key]) => [key, orUndefined(() => Reflect.get(value, key))]));
}

/** `TypeError: fetch failed (connect ECONNREFUSED)`, for anything that is thrown. */
export function describeError(error: unknown): string {
  const { name, message, cause } = Object(error);
  if (typeof message !== 'string')
    return typeof error === 'object' ? JSON.stringify(snapshot(error, 'An error')) : String(error);
  const reason = Object(cause).message;
  const hasReason = typeof reason === 'string' && !message.includes(reason);
  const named = typeof name === 'string' && !/^(?:error)?$/i.test(name) ? `${name}: ` : '';
  return `${named}${message}${hasReason ? ` (${reason})` : ''}`;
}

/** Whether a value contains anything that is neither undefined nor ignored. */
export function hasValues(value: Value): boolean {
  return typeof value === 'object' && value !== null
    ? Object.values(value).some(hasValues)
    : value !== undefined && value !== IGNORED;
}

export function valueAt(root: Value, path: Path): Value {
  return path.reduce<Value>(
    (value, key) =>
      typeof value === 'object' && value && Object.hasOwn(value, key) ? Reflect.get(value, key) : undefined,
    root,
  );
}

/** A path as text, with `*` for each index: `observed.*.id`. */
export function generalPath(path: Path): string {
  return path.map((key) => (typeof key === 'number' ? '*' : key)).join('.');
}

/** @returns a function that takes these paths out of an outcome. `results.ada.id` stands for `results.ada.value.id`. */
export function ignoring(paths: readonly string[]): (outcome: Value) => Value {
  const rules = paths.flatMap((path) => {
    const keys = path.replace(/\[(\*|\d{1,9})\]/g, '.$1').split('.');
    return keys[0] === 'results' && keys.length > 2 ? [keys, keys.toSpliced(2, 0, 'value')] : [keys];
  });
  // A key may have dots itself.
  const below = (rule: readonly string[], key: string): string[][] => {
    const length = rule[0] === '*' ? 1 : key.split('.').length;
    return rule[0] === '*' || rule.slice(0, length).join('.') === key ? [rule.slice(length)] : [];
  };
  const strip = (value: Value, left: readonly string[][]): Value => {
    if (left.length === 0 || typeof value !== 'object' || value === null) return value;
    const members = Object.entries(value).map(([key, member]) => {
      const rest = left.flatMap((rule) => below(rule, key));
      return { key, isIgnored: rest.some(({ length }) => length === 0), kept: () => strip(member, rest) };
    });
    if (isList(value)) return members.map(({ isIgnored, kept }) => (isIgnored ? IGNORED : kept()));
    return Object.fromEntries(
      members.flatMap(({ key, isIgnored, kept }) => (isIgnored ? [] : [[key, kept()]])),
    );
  };
  return (outcome) => strip(outcome, rules);
}
