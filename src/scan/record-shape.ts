import type { LogEvent } from '../logs/event.ts';
import { type KeptTokens, shapeOf } from '../templates/shape.ts';

/** Behind so many lines a stack trace counts by its causes, and not by its frames. */
const REST_LINES = 20;
/** A line that is not indented, or the cause as Node.js and .NET print it. */
const CAUSE = /^(?:\S|\s{1,16}(?:\[cause\]|---> |Caused by))/;

/** Members that say who, when, where or how grave, and not what: they do not make another kind of record. */
const BESIDE_THE_POINT =
  /^(?:@?time(?:stamp)?|ts|t|date|host(?:name)?|node|service|name|app|application|caller|level|severity|lvl|log[._]?level|logger(?:_?name)?|thread(?:_?name)?|component|module|source|file|path|url|uri|route|method|trace_?id|span_?id|parent_?(?:span_?)?id|request_?id|correlation_?id|session_?id|version|@version|user|stack(?:_?trace)?)$/i;

/** Keys of an error that stands among the attributes of a record: `attr.error.errmsg`, `err.cause.message`. */
const ERRORS = new Set(['error', 'err', 'cause', 'exception', 'status', 'reason']);

/** Whether a member counts, by its key; keys are few, so each is judged once. */
const counts = new Map<string, boolean>();
const MAX_KEYS = 10_000;
/** The same of keys whose value is 0, by vocabulary. */
const zeros = new WeakMap<KeptTokens, Map<string, boolean>>();

/**
 * Shape of a record: of its first line, or, of a JSON object, of its message and those members that say what happened;
 * and of the lines joined to it. Records of one shape state the same signals and have one template.
 * `shapeOfLine`: that of its first line, where it is known.
 */
export function shapeOfRecord(event: LogEvent, kept: KeptTokens, shapeOfLine?: number): number {
  const { raw, rest } = event.own ?? event;
  let shape =
    event.fields !== undefined && raw.charCodeAt(0) === 123
      ? shapeOfMembers(event, event.fields, kept)
      : ((event.own === undefined ? shapeOfLine : undefined) ?? shapeOf(raw, kept));
  if (rest !== undefined) {
    for (let i = 0; i < rest.length; i++) {
      const line = rest[i] ?? '';
      if (i < REST_LINES || CAUSE.test(line)) shape = mix(shape, shapeOf(line, kept), i + 1);
    }
  }
  return shape;
}

function shapeOfMembers(event: LogEvent, members: Record<string, unknown>, kept: KeptTokens): number {
  let shape = shapeOf(event.message, kept);
  for (const key in members) {
    const value = members[key];
    if (typeof value === 'string') {
      if (value !== event.message && isTelling(key)) shape = mix(shape, shapeOf(value, kept), key.length);
    } else if (typeof value === 'number') {
      if (isTellingNumber(key, value, kept)) shape = mix(shape, shapeOf(key, kept) + value, key.length);
    } else if (hasMembers(value) && isTelling(key)) {
      shape = mix(shape, shapeOfInner(value, kept), key.length);
    }
  }
  return shape;
}

function hasMembers(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

/** Shape of the strings one level down, such as the message and the code of an error, and of an error among them. */
function shapeOfInner(members: Record<string, unknown>, kept: KeptTokens, isInError = false): number {
  let shape = 0;
  for (const key in members) {
    const value = members[key];
    if (typeof value === 'string' && isTelling(key)) shape = mix(shape, shapeOf(value, kept), key.length);
    else if (!isInError && hasMembers(value) && ERRORS.has(key))
      shape = mix(shape, shapeOfInner(value, kept, true), key.length);
  }
  return shape;
}

/** Whether the text at a path of keys is part of the shape of its record. */
export function isTellingPath(path: readonly string[]): boolean {
  return (path.length <= 2 || (path.length === 3 && ERRORS.has(path[1] ?? ''))) && path.every(isTelling);
}

const STATUS = 'status';
/** RFC 9110, 15.6. */
const SERVER_ERRORS = { from: 500, to: 599 };

/** Whether a number is part of the shape of its record: a zero that denies something, or the status of a server error. */
export function isTellingNumber(key: string, value: number, kept: KeptTokens): boolean {
  if (value === 0) return isTellingZero(key, kept);
  return value >= SERVER_ERRORS.from && value <= SERVER_ERRORS.to && key === STATUS;
}

/** Whether any number under a key is. */
export function hasTellingNumbers(key: string, kept: KeptTokens): boolean {
  return key === STATUS || isTellingZero(key, kept);
}

/** Whether the vocabulary has a zero beside that key: `"deadlocks":0` says the opposite of `"deadlocks":3`. */
function isTellingZero(key: string, kept: KeptTokens): boolean {
  let known = zeros.get(kept);
  if (known === undefined) {
    known = new Map();
    zeros.set(kept, known);
  }
  let telling = known.get(key);
  if (telling === undefined) {
    telling = shapeOf(`${key} 0`, kept) !== shapeOf(`${key} 7654321`, kept);
    if (known.size < MAX_KEYS) known.set(key, telling);
  }
  return telling;
}

/** Whether the text under a key says what happened. */
function isTelling(key: string): boolean {
  let telling = counts.get(key);
  if (telling === undefined) {
    telling = !BESIDE_THE_POINT.test(key);
    if (counts.size < MAX_KEYS) counts.set(key, telling);
  }
  return telling;
}

/** Joins two shapes and a small number into one below 2^53. */
export function mix(a: number, b: number, salt: number): number {
  const low = Math.imul((a >>> 0) ^ salt, 0x9e3779b1) ^ (b >>> 0);
  const high = Math.imul((a / 0x100000000) >>> 0, 31) ^ ((b / 0x100000000) >>> 0);
  return (low >>> 0) + (high & 0x1fffff) * 0x100000000;
}

/** A hash table from line shapes (integers below 2^53) to values; open addressing, so that no key is boxed. */
export class ShapeTable<V> {
  #keys = new Float64Array(64).fill(-1);
  #values: (V | undefined)[] = new Array(64);
  size = 0;

  get(shape: number): V | undefined {
    const mask = this.#keys.length - 1;
    let slot = slotOf(shape, mask);
    for (;;) {
      const key = this.#keys[slot];
      if (key === shape) return this.#values[slot];
      if (key === -1) return undefined;
      slot = (slot + 1) & mask;
    }
  }

  /** Adds a shape that is not in the table yet. */
  add(shape: number, value: V): void {
    if (this.size * 2 >= this.#keys.length) this.#grow();
    const mask = this.#keys.length - 1;
    let slot = slotOf(shape, mask);
    while (this.#keys[slot] !== -1) slot = (slot + 1) & mask;
    this.#keys[slot] = shape;
    this.#values[slot] = value;
    this.size++;
  }

  #grow(): void {
    const keys = this.#keys;
    const values = this.#values;
    this.#keys = new Float64Array(keys.length * 2).fill(-1);
    this.#values = new Array(keys.length * 2);
    this.size = 0;
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i];
      const value = values[i];
      if (key !== undefined && key !== -1 && value !== undefined) this.add(key, value);
    }
  }
}

function slotOf(shape: number, mask: number): number {
  return (shape ^ (shape / 0x100000000)) & mask;
}
