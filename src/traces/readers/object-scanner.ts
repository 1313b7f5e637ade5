import {
  BACKSLASH,
  CLOSE_BRACE,
  CLOSE_BRACKET,
  COLON,
  COMMA,
  endOfString,
  type JsonObject,
  NEWLINE,
  OPEN_BRACE,
  OPEN_BRACKET,
  parseJson,
  QUOTE,
} from './json.ts';

/** Deeper nesting is left to `JSON.parse`. */
const MAX_DEPTH = 10;
/** The position returned for input that the fast path cannot handle. */
const FAILED = -1;
const DIGIT_ZERO = 48;
/** How an attribute begins in nearly every export. */
const ENTRY_START = Buffer.from('"key":"');

/**
 * A fast path that reads only the given fields of a JSON object from bytes. Other fields are skipped without
 * allocating values, which is where a parser spends its time. Array entries that start with `"key":NAME` are kept
 * only if the name is given. Invalid, incomplete or truncated input is left to the caller.
 *
 * Each step takes a start position and returns the position after what it read, or `FAILED`.
 */
export class ObjectScanner {
  /** The position after the last object read. */
  end = 0;
  readonly #names: NameTable;
  /** The last string value of each field. Services, operations and trace ids repeat often. */
  readonly #last: string[];
  #value: unknown;

  /** @param names the fields and attributes to read, at any depth */
  constructor(names: Iterable<string>) {
    this.#names = new NameTable(names);
    this.#last = new Array<string>(this.#names.size).fill('');
  }

  /**
   * Reads the object whose brace is at `start`. Returns undefined if the caller must fall back to a parser.
   * @param bytes padded with zeros, because out-of-bounds reads are slow
   */
  read(bytes: Buffer, start: number): JsonObject | undefined {
    const found: JsonObject = {};
    const end = this.#members(bytes, start + 1, found, 1);
    if (end === FAILED) return undefined;
    this.end = end;
    return found;
  }

  /** Reads the fields of an object, starting after its brace. */
  #members(bytes: Buffer, start: number, found: JsonObject, depth: number): number {
    let at = skipSpace(bytes, start);
    if (bytes[at] === CLOSE_BRACE) return at + 1;
    for (;;) {
      if (bytes[at] !== QUOTE) return FAILED;
      const name = this.#names.find(bytes, at + 1);
      at = skipSpace(bytes, this.#names.end);
      if (bytes[at] !== COLON) return FAILED;
      at = skipSpace(bytes, at + 1);
      at = name === NOT_FOUND ? skipValue(bytes, at) : this.#read(bytes, at, name, depth + 1);
      if (at === FAILED) return FAILED;
      if (name !== NOT_FOUND) found[this.#names.lookup(name)] = this.#value;
      at = skipSpace(bytes, at);
      const after = bytes[at];
      if (after === CLOSE_BRACE) return at + 1;
      if (after !== COMMA) return FAILED;
      at = skipSpace(bytes, at + 1);
    }
  }

  /** Reads the value of a field, or an element of its array, into `#value`. */
  #read(bytes: Buffer, at: number, name: number, depth: number): number {
    const byte = bytes[at];
    if (byte === QUOTE) return this.#text(bytes, at, name);
    if (depth > MAX_DEPTH) return FAILED;
    if (byte === OPEN_BRACKET) return this.#list(bytes, at + 1, name, depth);
    if (byte !== OPEN_BRACE) return this.#scalar(bytes, at);
    if (startsLine(bytes, at)) return FAILED;
    const found: JsonObject = {};
    const end = this.#members(bytes, at + 1, found, depth);
    this.#value = found;
    return end;
  }

  #list(bytes: Buffer, start: number, name: number, depth: number): number {
    const found: unknown[] = [];
    let at = skipSpace(bytes, start);
    if (bytes[at] === CLOSE_BRACKET) {
      this.#value = found;
      return at + 1;
    }
    for (;;) {
      this.#value = undefined;
      const isEntry = bytes[at] === OPEN_BRACE && matchesBytes(ENTRY_START, bytes, at + 1);
      at = isEntry ? this.#entry(bytes, at, depth + 1) : this.#read(bytes, at, name, depth + 1);
      if (at === FAILED) return FAILED;
      if (this.#value !== undefined) found.push(this.#value);
      at = skipSpace(bytes, at);
      const after = bytes[at];
      if (after === CLOSE_BRACKET) {
        this.#value = found;
        return at + 1;
      }
      if (after !== COMMA) return FAILED;
      at = skipSpace(bytes, at + 1);
    }
  }

  /** Reads an attribute, starting at its brace. `#value` stays undefined if it is skipped. */
  #entry(bytes: Buffer, start: number, depth: number): number {
    if (startsLine(bytes, start)) return FAILED;
    const key = this.#names.find(bytes, start + 1 + ENTRY_START.length);
    if (key === NOT_FOUND) return skipInside(bytes, this.#names.end);
    const found: JsonObject = { key: this.#names.lookup(key), value: undefined };
    const next = skipSpace(bytes, this.#names.end);
    this.#value = found;
    if (bytes[next] === CLOSE_BRACE) return next + 1;
    if (bytes[next] !== COMMA) return FAILED;
    const end = this.#members(bytes, next + 1, found, depth);
    this.#value = found;
    return end;
  }

  /** Reads a string, starting at its quote. */
  #text(bytes: Buffer, start: number, name: number): number {
    const from = start + 1;
    const last = this.#last[name] ?? '';
    if (from + last.length < bytes.length && matchesString(last, bytes, from)) {
      this.#value = last;
      return from + last.length + 1;
    }
    let at = from;
    let byte = bytes[at] ?? 0;
    while (byte !== QUOTE && byte !== BACKSLASH && byte >= 32 && byte < 127) byte = bytes[++at] ?? 0;
    if (byte !== QUOTE) return this.#escapedText(bytes, start);
    const text = bytes.toString('latin1', from, at);
    this.#last[name] = text;
    this.#value = text;
    return at + 1;
  }

  /** Reads a string with escapes or non-ASCII characters. */
  #escapedText(bytes: Buffer, start: number): number {
    const close = endOfString(bytes, start + 1);
    if (close < 0) return FAILED;
    this.#value = parseJson(bytes.toString('utf8', start, close + 1));
    return this.#value === undefined ? FAILED : close + 1;
  }

  /** A number, `true`, `false` or `null`. */
  #scalar(bytes: Buffer, start: number): number {
    let digits = 0;
    let at = start;
    let byte = bytes[at] ?? 0;
    for (; byte >= DIGIT_ZERO && byte < DIGIT_ZERO + 10; byte = bytes[++at] ?? 0)
      digits = digits * 10 + byte - DIGIT_ZERO;
    const isPlain = at > start && (bytes[start] !== DIGIT_ZERO || at === start + 1);
    if (isPlain && digits <= Number.MAX_SAFE_INTEGER && endsScalar(byte)) {
      this.#value = digits;
      return at;
    }
    at = endOfScalar(bytes, start);
    if (at === FAILED) return FAILED;
    this.#value = parseJson(bytes.toString('latin1', start, at));
    return this.#value === undefined ? FAILED : at;
  }
}

function skipSpace(bytes: Buffer, start: number): number {
  let at = start;
  let byte = bytes[at] ?? 0;
  while (byte <= 32 && byte > 0) byte = bytes[++at] ?? 0;
  return at;
}

/** A brace at the start of a line may begin another document. */
function startsLine(bytes: Buffer, at: number): boolean {
  return bytes[at - 1] === NEWLINE;
}

function skipValue(bytes: Buffer, at: number): number {
  const byte = bytes[at];
  if (byte === QUOTE) return skipString(bytes, at);
  if (byte === OPEN_BRACE) return startsLine(bytes, at) ? FAILED : skipInside(bytes, at + 1);
  return byte === OPEN_BRACKET ? skipInside(bytes, at + 1) : endOfScalar(bytes, at);
}

function skipString(bytes: Buffer, start: number): number {
  const close = endOfString(bytes, start + 1);
  return close >= 0 && bytes[close] === QUOTE ? close + 1 : FAILED;
}

/** Skips to the end of the object or array that contains `start`. */
function skipInside(bytes: Buffer, start: number): number {
  let depth = 1;
  for (let at = start; at < bytes.length; at++) {
    const byte = bytes[at] ?? 0;
    if (byte === QUOTE) {
      at = skipString(bytes, at) - 1;
      if (at < 0) return FAILED;
    } else if (byte === OPEN_BRACE) {
      if (startsLine(bytes, at)) return FAILED;
      depth++;
    } else if (byte === OPEN_BRACKET) depth++;
    else if (byte === CLOSE_BRACE || byte === CLOSE_BRACKET) {
      depth--;
      if (depth === 0) return at + 1;
    }
  }
  return FAILED;
}

const MAX_SCALAR_CHARS = 64;

/** The end of a number or literal. Fails at the end of the bytes, where it may be incomplete. */
function endOfScalar(bytes: Buffer, start: number): number {
  let at = start;
  while (at < bytes.length && !endsScalar(bytes[at] ?? 0)) at++;
  return at === start || at >= bytes.length || at - start > MAX_SCALAR_CHARS ? FAILED : at;
}

/** Whether a byte can follow a number or a literal. */
function endsScalar(byte: number): boolean {
  return byte === COMMA || byte === CLOSE_BRACE || byte === CLOSE_BRACKET || (byte <= 32 && byte > 0);
}

function matchesBytes(wanted: Buffer, bytes: Buffer, from: number): boolean {
  for (let i = 0; i < wanted.length; i++) if (wanted[i] !== bytes[from + i]) return false;
  return true;
}

/** Whether the bytes at `from` are an ASCII string followed by a quote. */
function matchesString(text: string, bytes: Buffer, from: number): boolean {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) !== bytes[from + i]) return false;
  return bytes[from + text.length] === QUOTE;
}

const NOT_FOUND = -1;

/** An open-addressing hash table that looks up field names by their bytes, without allocating a string. */
class NameTable {
  /** The position after the closing quote of the last name looked up. */
  end = 0;
  readonly #names: string[];
  readonly #bytes: Buffer[];
  readonly #hashes: Int32Array;
  /** The name's id plus one; 0 is empty. */
  readonly #slots: Uint16Array;
  readonly #mask: number;

  constructor(names: Iterable<string>) {
    this.#names = [...new Set(names)];
    this.#bytes = this.#names.map((name) => Buffer.from(name));
    this.#hashes = Int32Array.from(this.#bytes, (bytes) => hashName(bytes, 0, bytes.length));
    const size = 2 ** Math.ceil(Math.log2(this.#names.length * 4 + 1));
    this.#mask = size - 1;
    this.#slots = new Uint16Array(size);
    for (let i = 0; i < this.#names.length; i++) {
      let slot = (this.#hashes[i] ?? 0) & this.#mask;
      while (this.#slots[slot] !== 0) slot = (slot + 1) & this.#mask;
      this.#slots[slot] = i + 1;
    }
  }

  get size(): number {
    return this.#names.length;
  }

  lookup(number: number): string {
    return this.#names[number] ?? '';
  }

  /** The id of the name that starts at `from`, after its opening quote. -1 if it is unknown. */
  find(bytes: Buffer, from: number): number {
    let at = from;
    let byte = bytes[at] ?? 0;
    while (byte !== QUOTE && byte !== BACKSLASH && byte >= 32) byte = bytes[++at] ?? 0;
    // No known name contains an escape.
    this.end = (byte === BACKSLASH ? Math.max(at, endOfString(bytes, at)) : at) + 1;
    if (byte !== QUOTE) return NOT_FOUND;
    const hash = hashName(bytes, from, at);
    for (let slot = hash & this.#mask; ; slot = (slot + 1) & this.#mask) {
      const number = (this.#slots[slot] ?? 0) - 1;
      if (number === NOT_FOUND) return NOT_FOUND;
      if (this.#hashes[number] === hash && this.#isAt(bytes, from, at, number)) return number;
    }
  }

  #isAt(bytes: Buffer, from: number, to: number, number: number): boolean {
    const name = this.#bytes[number];
    if (name === undefined || name.length !== to - from) return false;
    for (let i = 0; i < name.length; i++) if (name[i] !== bytes[from + i]) return false;
    return true;
  }
}

/** Hashes the length and three bytes, which distinguish nearly all names. */
function hashName(bytes: Buffer, from: number, to: number): number {
  const middle = bytes[(from + to) >> 1] ?? 0;
  return (to - from) * 7 + (bytes[from] ?? 0) * 31 + middle * 17 + (bytes[to - 1] ?? 0) * 113;
}
