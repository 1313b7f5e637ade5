/**
 * Reduces a line to the hash of its form and the values of its slots. This code touches every byte of every log, so it
 * is written for speed.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 *
 * A member is a key of a JSON object. In the loops, `word` and `check` are two independent 32-bit hashes of a word.
 */

import {
  BACKSLASH,
  CLOSE_BRACE,
  CLOSE_BRACKET,
  COLON,
  DOT,
  OPEN_BRACE,
  OPEN_BRACKET,
  QUOTE,
  SPACE,
} from '#common/chars';
import { GOLDEN_RATIO, FNV_PRIME as PRIME } from '#common/hash';
import { Hash } from '../hashing.ts';
import { parseAmount } from './amounts.ts';
import { type JsonMember, JsonMembers } from './json-member.ts';
import { LineWords } from './line-words.ts';
import {
  AMOUNT,
  DIGIT,
  DURATION,
  EMPTY,
  EQUALS,
  ESCAPE,
  ID,
  JOINER,
  LETTER,
  LIST,
  MAX_DIGITS,
  MAX_SLOTS,
  NUMBER,
  WORD,
  ZERO,
} from './scan-codes.ts';

const CLASSES = Uint8Array.from({ length: 256 }, (_, code) => {
  const character = String.fromCharCode(code);
  if (/\d/.test(character)) return DIGIT;
  if (/[a-z]/i.test(character) || code > 127) return LETTER;
  return /[._-]/.test(character) ? JOINER : 0;
});

const POWERS_OF_TEN = Float64Array.from({ length: MAX_DIGITS + 1 }, (_, power) => 10 ** power);
/** The last letters of units: `ms`, `KiB`, `5m`, `2h`. */
const UNIT_ENDINGS = Uint8Array.from({ length: 256 }, (_, code) =>
  Number('sBmh'.includes(String.fromCharCode(code))),
);
const MAX_UNIT_BYTES = 3;
/** The first bytes of the units of time, none of which is a hexadecimal digit. */
const TIME_UNIT_STARTS = Uint8Array.from({ length: 256 }, (_, code) =>
  Number(Buffer.from('hmnsuµ').includes(code)),
);
/** A longer whole part is that of a time since the epoch. */
const MAX_WHOLE_DIGITS = 8;
const LETTER_P = 80;
const LETTER_U = 117;
/** A short word of a capital and digits is a code, whose letter may be a level: `E0102`, `W1201`. */
const MAX_CODE_BYTES = 9;
/** No numeric level has more digits. */
const MAX_LEVEL = 99_999;
const STATUS_WORD = /^https?$|(?:status|code)$/i;
const MAX_STATUS_WORDS = 10_000;

/**
 * A word with a digit is variable, and so is the value of a JSON member other than the message, the level and the
 * error. Any other word is variable only in `scanWords`. After `scan`, the fields describe the line until the next call. The steps of `Hash` are written out in the
 * loops, where V8 would not inline the calls.
 */
export class LineScanner {
  readonly hash = new Hash();
  /** The hash of the line without its words and keys. It is that of `scan` only. */
  readonly skeleton = new Hash();
  /** An HTTP status of 400 or more that the line labels as one, or 0. It is the one number that is part of the form. */
  status = 0;
  /** The number of slots. The arrays below have an entry for each. */
  slots = 0;
  /** Whether a JSON member came after the last slot. Its value is then unknown, though it may be the message. */
  lostMember = false;
  /** A number without its sign and unit, the result of `parseAmount`, or a 52-bit hash. */
  readonly values = new Float64Array(MAX_SLOTS);
  readonly isNumber = new Uint8Array(MAX_SLOTS);
  readonly starts = new Int32Array(MAX_SLOTS);
  readonly ends = new Int32Array(MAX_SLOTS);
  /** The member whose whole value a slot is. */
  readonly members: (JsonMember | undefined)[] = new Array(MAX_SLOTS).fill(undefined);
  bytes: Buffer = Buffer.alloc(0);
  start = 0;
  end = 0;
  readonly json = new JsonMembers();
  /** Filled by `scanWords`. */
  readonly words = new LineWords();
  /** The slots that are words without a digit, one for each of `words.chosen`. */
  readonly wordSlots: number[] = [];
  /** Set during `scanWords`. */
  #words: LineWords | undefined;
  #seed = 0;
  /** The hash of the words and keys that are fixed. */
  readonly #wording = new Hash();
  readonly #key = new Hash();
  /** By the hash of a word, whether a status may follow it. */
  readonly #statusWords = new Map<number, boolean>();

  /** @param seed tells apart lines that the parsers read differently, because of what came before them */
  scan(bytes: Buffer, start: number, end: number, seed: number): void {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
    this.#seed = seed;
    this.slots = this.status = 0;
    if (this.wordSlots.length > 0) this.wordSlots.length = 0;
    this.lostMember = false;
    const { hash } = this;
    const wording = this.#wording.start(0);
    hash.start(seed);
    for (let at = this.#text(start, false); at < end;) at = this.#text(this.#object(at), false);
    this.skeleton.start(hash.low, hash.high);
    hash.addInt(wording.low).addInt(wording.high);
  }

  /**
   * Scans the same line again, and lists its words.
   * @param chosen the positions of those that are slots
   */
  scanWords(chosen: readonly number[]): void {
    this.#words = this.words.start(chosen);
    this.scan(this.bytes, this.start, this.end, this.#seed);
    this.#words = undefined;
  }

  /** Whether the word at a position in `words` may be the name of a value: `a=`, `a:` or `"a":`. */
  isKey(position: number): boolean {
    let at = this.words.ends[position] ?? 0;
    while (at < this.end && (this.bytes[at] === QUOTE || this.bytes[at] === BACKSLASH)) at++;
    return at < this.end && (this.bytes[at] === EQUALS || this.bytes[at] === COLON);
  }

  /** The text of a slot, as it is written. */
  textOf(slot: number): string {
    return this.bytes.toString('utf8', this.starts[slot], this.ends[slot]);
  }

  /** The line, with some of its slots rewritten. They are given in ascending order. */
  lineWith(slots: readonly number[], rewrite: (text: string) => string): string {
    let line = '';
    let at = this.start;
    for (const slot of slots) {
      line += this.bytes.toString('utf8', at, this.starts[slot]) + rewrite(this.textOf(slot));
      at = this.ends[slot] ?? 0;
    }
    return line + this.bytes.toString('utf8', at, this.end);
  }

  /** Scans words up to the start of a JSON object or, in a JSON string, up to its end. Returns that position. */
  #text(from: number, isInString: boolean): number {
    const { bytes, end, hash } = this;
    const classes = CLASSES;
    const words = this.#words;
    let { low, high } = hash;
    let { low: wordingLow, high: wordingHigh } = this.#wording;
    let lastWord = 0;
    let lastWordStart = from;
    let at = from;
    while (at < end) {
      let code = bytes[at] ?? 0;
      let byteClass = classes[code] ?? 0;
      if (byteClass <= JOINER) {
        if (isInString ? code === QUOTE : code === OPEN_BRACE && bytes[at + 1] === QUOTE) break;
        low = Math.imul(low ^ code, PRIME);
        at++;
        if (code === ESCAPE || (isInString && code === BACKSLASH))
          for (const stop = escapeEnd(bytes, at - 1, end); at < stop; at++)
            low = Math.imul(low ^ (bytes[at] ?? 0), PRIME);
        continue;
      }
      const start = at;
      let word = 0;
      let check = 0;
      let seen = 0;
      for (;;) {
        word = Math.imul(word ^ code, PRIME);
        check = ((check << 5) - check + code) | 0;
        seen |= byteClass;
        if (++at >= end) break;
        code = bytes[at] ?? 0;
        byteClass = classes[code] ?? 0;
        if (byteClass > JOINER) continue;
        // A colon between digits joins a time of day, or an address and its port.
        if (byteClass === 0 && (code !== COLON || classes[bytes[at - 1] ?? 0] !== DIGIT)) break;
        const next = at + 1 < end ? (classes[bytes[at + 1] ?? 0] ?? 0) : 0;
        if (byteClass === 0 ? next !== DIGIT : next === 0) break;
      }
      // The name in `p99=12` is not a value.
      if ((seen & DIGIT) === 0 || (code === EQUALS && classes[bytes[start] ?? 0] === LETTER)) {
        lastWord = word;
        lastWordStart = start;
        if (words?.add(at, word)) word = check = this.#addWordSlot(start, at, word, check);
        wordingLow = Math.imul(wordingLow ^ word, PRIME);
        wordingHigh = Math.imul(
          (((wordingHigh << 13) | (wordingHigh >>> 19)) + (check ^ wordingLow)) | 0,
          GOLDEN_RATIO,
        );
        low = Math.imul(low ^ WORD, PRIME);
        continue;
      }
      word = this.#addSlot(start, at, word, check, undefined, lastWord !== 0);
      // An HTTP status has three digits.
      check = at - start === 3 ? this.#takeStatus(lastWord, lastWordStart, start) : 0;
      // A version may stand between the word and the status, as in `HTTP/1.1" 503`, but no other number.
      if (at - start !== 3 || bytes[start + 1] !== DOT) lastWord = 0;
      low = Math.imul(low ^ word, PRIME);
      high = Math.imul((((high << 13) | (high >>> 19)) + (check ^ low)) | 0, GOLDEN_RATIO);
    }
    hash.start(low, high);
    this.#wording.start(wordingLow, wordingHigh);
    return at;
  }

  /** Makes a word without a digit a slot, and returns what stands for it in the form. */
  #addWordSlot(start: number, end: number, word: number, check: number): number {
    this.wordSlots.push(this.slots);
    this.#addSlot(start, end, word, check, undefined, false);
    return WORD;
  }

  /** Scans the JSON object that starts at a position, and returns its end. */
  #object(from: number): number {
    const { bytes, end, hash } = this;
    const words = this.#words;
    const wording = this.#wording;
    let parent: JsonMember | undefined = this.json.root;
    let previous = parent;
    let at = from + 1;
    while (at < end) {
      let code = bytes[at++] ?? 0;
      if (code !== QUOTE) {
        hash.low = Math.imul(hash.low ^ code, PRIME);
        if (code === CLOSE_BRACE) parent = parent.parent;
        if (parent === undefined) break;
        continue;
      }
      const keyStart = at;
      let key = 0;
      for (code = bytes[at] ?? 0; code !== QUOTE && at < end; code = bytes[++at] ?? 0)
        key = Math.imul(key ^ code, PRIME);
      // Most objects have their keys in the order of the last one that had the previous key.
      let member: JsonMember | undefined = previous.next;
      if (member?.keyHash !== key || member.parent !== parent)
        member = this.json.find(parent, key, bytes, keyStart, at);
      previous = previous.next = member;
      if (words?.add(at, key)) {
        key = this.#addWordSlot(keyStart, at, key, checkOf(bytes, keyStart, at));
        member = this.json.unnamed(parent);
      }
      wording.low = Math.imul(wording.low ^ key, PRIME);
      wording.high = (Math.imul(wording.high, 31) + member.id) | 0;
      hash.low = Math.imul(hash.low ^ QUOTE, PRIME);
      do code = bytes[++at] ?? 0;
      while ((code === COLON || code === SPACE) && at < end);
      if (at >= end) break;
      if (code === QUOTE) at = 1 + (member.isText ? this.#text(at + 1, true) : this.#string(at + 1, member));
      else if (code === OPEN_BRACKET) at = this.#list(at, member);
      else if (code === OPEN_BRACE) parent = member;
      else at = this.#literal(at, member);
    }
    return at;
  }

  /** Makes a JSON string a slot, and returns the position of its closing quote. */
  #string(start: number, member: JsonMember): number {
    const { bytes, end } = this;
    let word = 0;
    let check = 0;
    let at = start;
    for (let code = bytes[at] ?? 0; code !== QUOTE && at < end; code = bytes[++at] ?? 0) {
      if (code === BACKSLASH) code = bytes[++at] ?? 0;
      else if (code === SPACE) member.hasProse = true;
      word = Math.imul(word ^ code, PRIME);
      check = ((check << 5) - check + code) | 0;
    }
    this.#addMember(start, at, word, check, member);
    return at;
  }

  /** Makes a JSON number a slot, and returns its end. `true`, `false` and `null` are part of the form. */
  #literal(from: number, member: JsonMember): number {
    const { bytes, end } = this;
    const start = CLASSES[bytes[from] ?? 0] === JOINER ? from + 1 : from;
    if (CLASSES[bytes[start] ?? 0] !== DIGIT) return from;
    let word = 0;
    let check = 0;
    let at = start;
    for (let code = bytes[at] ?? 0; CLASSES[code] !== 0 && at < end; code = bytes[++at] ?? 0) {
      word = Math.imul(word ^ code, PRIME);
      check = ((check << 5) - check + code) | 0;
    }
    // A signed number is not the value of its member, so its slot has no name.
    if (start > from) this.hash.addInt(~this.#addSlot(start, at, word, check, undefined, false));
    else this.#addMember(start, at, word, check, member);
    return at;
  }

  /** Makes a JSON array a slot, and returns its end. */
  #list(start: number, member: JsonMember): number {
    const { bytes, end } = this;
    let word = 0;
    let check = 0;
    let depth = 0;
    let isInString = false;
    let at = start;
    do {
      const code = bytes[at++] ?? 0;
      word = Math.imul(word ^ code, PRIME);
      check = ((check << 5) - check + code) | 0;
      if (code === QUOTE) isInString = !isInString;
      else if (code === BACKSLASH) at++;
      else if (code === SPACE) member.hasProse = true;
      else if (!isInString) depth += code === OPEN_BRACKET ? 1 : code === CLOSE_BRACKET ? -1 : 0;
    } while (depth > 0 && at < end);
    this.#addSlot(start, at, word, check, member, false);
    // A list of objects may hold records, which an empty one does not.
    this.hash.addInt(bytes[start + 1] === OPEN_BRACE ? LIST : ID);
    return at;
  }

  #addMember(start: number, end: number, word: number, check: number, member: JsonMember): void {
    const type = this.#addSlot(start, end, word, check, member, !member.isTime);
    this.hash.low = Math.imul(this.hash.low ^ type, PRIME);
    if (type !== NUMBER || !(member.isStatus || member.isLevel)) return;
    const value = this.values[this.slots - 1] ?? 0;
    if (member.isStatus ? isFailure(value) : value <= MAX_LEVEL) this.hash.addInt(value);
    if (member.isStatus && isFailure(value)) this.status ||= value;
  }

  /**
   * Adds a slot, and returns what stands for it in the form. `word` and `check` are two hashes of its text.
   * @param isNamed whether it follows a word or a key, so that `00:02:09` is a duration and not the time of its line
   */
  #addSlot(
    start: number,
    end: number,
    word: number,
    check: number,
    member: JsonMember | undefined,
    isNamed: boolean,
  ): number {
    const { bytes } = this;
    if (this.slots === MAX_SLOTS) {
      this.lostMember ||= member !== undefined;
      return this.#addToLastSlot(end, word, check);
    }
    const slot = this.slots++;
    this.starts[slot] = start;
    this.ends[slot] = end;
    this.members[slot] = member;
    let digits = 0;
    let dot = -1;
    let at = start;
    for (; at < end && at - start <= MAX_DIGITS; at++) {
      const digit = (bytes[at] ?? 0) - ZERO;
      if (digit >= 0 && digit <= 9) digits = digits * 10 + digit;
      else if (digit === DOT - ZERO && dot < 0 && at > start) dot = at;
      else break;
    }
    const hasUnit = end - at <= MAX_UNIT_BYTES && UNIT_ENDINGS[bytes[end - 1] ?? 0] === 1;
    if (at > start && at - start <= MAX_DIGITS && (at === end || hasUnit)) {
      this.isNumber[slot] = 1;
      this.values[slot] = dot < 0 ? digits : digits / (POWERS_OF_TEN[at - dot - 1] ?? 1);
      let type = NUMBER;
      for (; at < end; at++) type = Math.imul(type ^ (bytes[at] ?? 0), PRIME);
      return type;
    }
    this.isNumber[slot] = 0;
    const next = bytes[at] ?? 0;
    const mayBeAmount =
      at === start
        ? next === LETTER_P
        : TIME_UNIT_STARTS[next] === 1 ||
          (dot < 0
            ? isNamed && next === COLON && digits === 0
            : next !== DOT && dot - start <= MAX_WHOLE_DIGITS);
    const amount = mayBeAmount ? parseAmount(bytes.toString('utf8', start, end)) : undefined;
    this.values[slot] = amount?.value ?? idOf(word, check);
    if (amount !== undefined) return amount.unit === 'ms' ? DURATION : AMOUNT;
    if (start === end) return EMPTY;
    // The letter of a code is part of the form. The shift keeps it clear of the constants in scan-codes.ts.
    return member === undefined && end - start <= MAX_CODE_BYTES && isCode(bytes, start, end)
      ? ID + ((bytes[start] ?? 0) << 9)
      : ID;
  }

  #addToLastSlot(end: number, word: number, check: number): number {
    const slot = MAX_SLOTS - 1;
    const { low, high } = this.#key.start(word, check).addNumber(this.values[slot] ?? 0);
    this.values[slot] = idOf(low, high);
    this.isNumber[slot] = 0;
    this.ends[slot] = end;
    this.members[slot] = undefined;
    return ID;
  }

  /** The last slot's number if it is a failure status after a word such as `status`; otherwise 0. */
  #takeStatus(word: number, wordStart: number, slotStart: number): number {
    const value = this.values[this.slots - 1] ?? 0;
    if (word === 0 || !isFailure(value)) return 0;
    let isLabel = this.#statusWords.get(word);
    if (isLabel === undefined) {
      const [text = ''] = this.bytes.toString('latin1', wordStart, slotStart).split(/[^\w.-]/, 1);
      isLabel = STATUS_WORD.test(text);
      if (this.#statusWords.size < MAX_STATUS_WORDS) this.#statusWords.set(word, isLabel);
    }
    if (!isLabel) return 0;
    this.status ||= value;
    return value;
  }
}

/** Whether a number is an HTTP status for a client or server error (RFC 9110, 15.5 and 15.6). */
export function isFailure(status: number): boolean {
  return status >= 400 && status < 600 && Number.isInteger(status);
}

function idOf(word: number, check: number): number {
  return ((check ^ (check >>> 12)) & 0xfffff) * 0x1_0000_0000 + (word >>> 0);
}

/** The second hash of a word, which the loops over words compute as they go. */
function checkOf(bytes: Buffer, start: number, end: number): number {
  let check = 0;
  for (let at = start; at < end; at++) check = ((check << 5) - check + (bytes[at] ?? 0)) | 0;
  return check;
}

function isCode(bytes: Buffer, start: number, end: number): boolean {
  const first = bytes[start] ?? 0;
  // 65 to 90 are `A` to `Z`.
  if (first < 65 || first > 90) return false;
  for (let at = start + 1; at < end; at++) if (CLASSES[bytes[at] ?? 0] !== DIGIT) return false;
  return true;
}

/** The end of a JSON escape or of a color code, whose digits are not the start of the word after it. */
function escapeEnd(bytes: Buffer, start: number, end: number): number {
  let at = start + 1;
  if (bytes[start] === BACKSLASH) {
    if (bytes[at] !== LETTER_U) return Math.min(end, at + 1);
    at += 'u001b'.length;
  }
  if (bytes[at] !== OPEN_BRACKET) return Math.min(end, at);
  // A color code has digits and semicolons (59), and ends with a letter.
  do at++;
  while (at < end && (CLASSES[bytes[at] ?? 0] === DIGIT || bytes[at] === 59));
  return bytes[at] === QUOTE ? at : Math.min(end, at + 1);
}
