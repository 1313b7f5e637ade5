import type { LogEvent } from '../event.ts';
import { type KeptTokens, shapeOf } from './shape.ts';

/** Past this many lines of a stack trace, only the causes count toward the shape. */
const MAX_FRAME_LINES = 20;
/** An unindented line, or a cause as Node.js and .NET print it. */
const CAUSE = /^(?:\S|\s{1,16}(?:\[cause\]|---> |Caused by))/;

/**
 * JSON keys for the writer, time, location or level. They do not describe the event and are not part of the shape.
 */
const METADATA_KEY =
  /^(?:@?time(?:stamp)?|ts|t|date|host(?:name)?|node|service|name|app|application|caller|level|severity|lvl|log[._]?level|logger(?:_?name)?|thread(?:_?name)?|component|module|source|file|path|url|uri|route|method|trace_?id|span_?id|parent_?(?:span_?)?id|request_?id|correlation_?id|session_?id|version|@version|user|stack(?:_?trace)?)$/i;

/** Keys of an error nested in a record's attributes: `attr.error.errmsg`, `err.cause.message`. */
const ERROR_KEYS = new Set(['error', 'err', 'cause', 'exception', 'status', 'reason']);

/** Cache for `isShapeKey`. */
const shapeKeys = new Map<string, boolean>();
const MAX_KEYS = 10_000;
/** Cache for `isShapeZero`, per vocabulary. */
const zeroKeys = new WeakMap<KeptTokens, Map<string, boolean>>();

/**
 * Hashes a record to its shape. It covers the first line (for JSON, the message and the members that describe the
 * event) and the continuation lines. Records of one shape have the same template and signals.
 */
export function shapeOfRecord(event: LogEvent, kept: KeptTokens): number {
  const { raw, rest } = event.own ?? event;
  let shape =
    event.fields !== undefined && raw.charCodeAt(0) === 123
      ? shapeOfMembers(event, event.fields, kept)
      : shapeOf(raw, kept);
  if (rest !== undefined) {
    for (let i = 0; i < rest.length; i++) {
      const line = rest[i] ?? '';
      if (i < MAX_FRAME_LINES || CAUSE.test(line)) shape = mix(shape, shapeOf(line, kept), i + 1);
    }
  }
  return shape;
}

function shapeOfMembers(event: LogEvent, members: Record<string, unknown>, kept: KeptTokens): number {
  let shape = shapeOf(event.message, kept);
  for (const key in members) {
    const value = members[key];
    if (typeof value === 'string') {
      if (value !== event.message && isShapeKey(key)) shape = mix(shape, shapeOf(value, kept), key.length);
    } else if (typeof value === 'number') {
      if (isShapeNumber(key, value, kept)) shape = mix(shape, shapeOf(key, kept) + value, key.length);
    } else if (hasMembers(value) && isShapeKey(key)) {
      shape = mix(shape, shapeOfInner(value, kept), key.length);
    }
  }
  return shape;
}

function hasMembers(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

/** The shape of the strings one level down, such as an error's message and code, and of one nested error. */
function shapeOfInner(members: Record<string, unknown>, kept: KeptTokens, isInError = false): number {
  let shape = 0;
  for (const key in members) {
    const value = members[key];
    if (typeof value === 'string' && isShapeKey(key)) shape = mix(shape, shapeOf(value, kept), key.length);
    else if (!isInError && hasMembers(value) && ERROR_KEYS.has(key))
      shape = mix(shape, shapeOfInner(value, kept, true), key.length);
  }
  return shape;
}

/** Whether the string at a key path is part of the record's shape. */
export function isShapePath(path: readonly string[]): boolean {
  return (path.length <= 2 || (path.length === 3 && ERROR_KEYS.has(path[1] ?? ''))) && path.every(isShapeKey);
}

const STATUS = 'status';
/** RFC 9110, 15.6. */
const SERVER_ERRORS = { from: 500, to: 599 };

/** Whether a number is part of the record's shape: a zero that negates a phrase, or a server error status. */
export function isShapeNumber(key: string, value: number, kept: KeptTokens): boolean {
  if (value === 0) return isShapeZero(key, kept);
  return value >= SERVER_ERRORS.from && value <= SERVER_ERRORS.to && key === STATUS;
}

/** Whether some values of a numeric key are part of the shape. */
export function hasShapeNumbers(key: string, kept: KeptTokens): boolean {
  return key === STATUS || isShapeZero(key, kept);
}

/** Whether a zero under this key negates a phrase: `"deadlocks":0` means the opposite of `"deadlocks":3`. */
function isShapeZero(key: string, kept: KeptTokens): boolean {
  let known = zeroKeys.get(kept);
  if (known === undefined) {
    known = new Map();
    zeroKeys.set(kept, known);
  }
  let counts = known.get(key);
  if (counts === undefined) {
    counts = shapeOf(`${key} 0`, kept) !== shapeOf(`${key} 7654321`, kept);
    if (known.size < MAX_KEYS) known.set(key, counts);
  }
  return counts;
}

/** Whether the string under a key describes the event. */
function isShapeKey(key: string): boolean {
  let counts = shapeKeys.get(key);
  if (counts === undefined) {
    counts = !METADATA_KEY.test(key);
    if (shapeKeys.size < MAX_KEYS) shapeKeys.set(key, counts);
  }
  return counts;
}

/** Combines two shapes and a small integer into a shape below 2^53. */
export function mix(a: number, b: number, salt: number): number {
  const low = Math.imul((a >>> 0) ^ salt, 0x9e3779b1) ^ (b >>> 0);
  const high = Math.imul((a / 0x100000000) >>> 0, 31) ^ ((b / 0x100000000) >>> 0);
  return (low >>> 0) + (high & 0x1fffff) * 0x100000000;
}

/** A hash table keyed by shape, an integer below 2^53. Open addressing avoids boxing the keys. */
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
