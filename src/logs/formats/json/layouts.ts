import { BACKSLASH, isDigit, MINUS, QUOTE } from '../../../common/chars.ts';
import { Literal, viewOf } from '../../../common/text-search.ts';

/** The location of a value in an object: `['http', 'status']`. Array elements have an empty key. */
export type Path = readonly string[];

const MAX_VALUES = 64;
const MAX_LAYOUTS = 512;

/** The byte ranges of the strings and numbers in one line of JSON, in order. */
export class JsonValues {
  bytes: Buffer = Buffer.alloc(0);
  readonly starts = new Int32Array(MAX_VALUES);
  readonly ends = new Int32Array(MAX_VALUES);
  /** 1 for a string that contains escapes. */
  readonly escaped = new Uint8Array(MAX_VALUES);

  /** Decodes a value as `JSON.parse` does. A string with an invalid escape is returned as written. */
  at(place: number): string | number {
    const { bytes } = this;
    const start = this.starts[place] ?? 0;
    const end = this.ends[place] ?? 0;
    if (bytes[end] !== QUOTE) return numberBetween(bytes, start, end);
    const text = bytes.toString(undefined, start, end);
    if (this.escaped[place] === 0) return text;
    try {
      return JSON.parse(`"${text}"`);
    } catch {
      return text;
    }
  }
}

/** A trie node: the literal text between two values, and the steps that have followed it. */
interface Step<T> {
  literal: Literal;
  before: 'text' | 'number' | 'end';
  next: Step<T>[];
  payload: T | undefined;
}

/**
 * Recognizes lines of JSON by their layout, which is everything except numbers and non-empty strings. A
 * logger writes few layouts, and matching one takes a third of the time of parsing (speculation on member
 * order, as in Li et al., "Mison: a fast JSON parser for data analytics", 2017). Layouts are kept in a trie,
 * each with a value of type `T`.
 */
export class JsonLayouts<T> {
  readonly #first: Step<T>[] = [];
  #size = 0;

  get hasRoom(): boolean {
    return this.#size < MAX_LAYOUTS;
  }

  /**
   * Returns what is stored for the layout of the line in `[start, end)`, and fills `values`. Undefined for a
   * new layout.
   */
  find(bytes: Buffer, start: number, end: number, values: JsonValues): T | undefined {
    const { starts, ends, escaped } = values;
    values.bytes = bytes;
    const view = viewOf(bytes);
    let steps = this.#first;
    for (let at = start, place = 0; ; place++) {
      const step = stepAt(steps, bytes, view, at, end);
      if (step === undefined || step.before === 'end') return step?.payload;
      at += step.literal.length;
      starts[place] = at;
      escaped[place] = 0;
      if (step.before === 'number') at = skip(IN_NUMBER, bytes, at);
      else
        for (
          at = skipText(bytes, view, at, end);
          bytes[at] === BACKSLASH;
          at = skipText(bytes, view, at + 2, end)
        )
          escaped[place] = 1;
      ends[place] = at;
      steps = step.next;
    }
  }

  /**
   * Stores the layout of a line of valid JSON, within the size limits. `describe` gets the path of each
   * value.
   */
  add(line: string, describe: (paths: readonly Path[]) => T): void {
    if (!this.hasRoom) return;
    // A line that does not fit counts too, so that a log of such lines is not analyzed again and again.
    this.#size++;
    const { literals, paths } = parseLayout(line);
    if (paths.length > MAX_VALUES) return;
    let steps = this.#first;
    for (const [place, text] of literals.entries()) {
      const before = place === paths.length ? 'end' : text.endsWith('"') ? 'text' : 'number';
      let step = steps.find(({ literal }) => literal.text === text);
      if (step === undefined) {
        step = {
          literal: new Literal(text),
          before,
          next: [],
          payload: before === 'end' ? describe(paths) : undefined,
        };
        steps.push(step);
      }
      steps = step.next;
    }
  }
}

const byteTable = (characters: RegExp): Uint8Array =>
  Uint8Array.from({ length: 256 }, (_, code) => Number(characters.test(String.fromCharCode(code))));
const IN_TEXT = byteTable(/[ !#-[\]-\xff]/);
const IN_NUMBER = byteTable(/[\d.eE+-]/);

function skip(table: Uint8Array, bytes: Buffer, from: number): number {
  let at = from;
  while (table[bytes[at] ?? 0] === 1) at++;
  return at;
}

/**
 * Skips to a quote, a backslash or a control character, four bytes at a time (Warren, "Hacker's Delight",
 * 6-1).
 */
function skipText(bytes: Buffer, view: DataView, from: number, end: number): number {
  let at = from;
  for (; at + 4 <= end; at += 4) {
    const word = view.getInt32(at, true);
    const below = ((word ^ 0x02020202) - 0x21212121) | ((word ^ 0x5c5c5c5c) - 0x01010101);
    const found = below & ~word & 0x80808080;
    if (found !== 0) return at + ((31 - Math.clz32(found & (~found + 1))) >> 3);
  }
  return skip(IN_TEXT, bytes, at);
}

function stepAt<T>(
  steps: readonly Step<T>[],
  bytes: Buffer,
  view: DataView,
  at: number,
  end: number,
): Step<T> | undefined {
  for (let i = 0; i < steps.length; i++) {
    const step = steps[i];
    if (step === undefined) break;
    const { literal, before } = step;
    const behind = at + literal.length;
    if (behind > end || !literal.matchesAt(view, at)) continue;
    const next = bytes[behind] ?? 0;
    if (before === 'text' ? next !== QUOTE : before === 'end' ? behind === end : beginsNumber(next))
      return step;
  }
  return undefined;
}

const beginsNumber = (code: number): boolean => isDigit(code) || code === MINUS;

/** Integers with up to this many digits are exact in a double. */
const EXACT_DIGITS = 15;

function numberBetween(bytes: Buffer, start: number, end: number): number {
  let value = 0;
  for (let at = start; at < end; at++) {
    const code = bytes[at] ?? 0;
    if (!isDigit(code) || at - start >= EXACT_DIGITS) return Number(bytes.toString('latin1', start, end));
    value = value * 10 + (code - 48);
  }
  return value;
}

/** A string, with a colon if it is a key; a number; or any other character. */
const TOKEN = /("(?:[^"\\]|\\.)*")(\s*:)?|(-?\d[\d.eE+-]*)|[^"]/gy;

function parseLayout(line: string): { literals: string[]; paths: Path[] } {
  const literals: string[] = [];
  const paths: Path[] = [];
  const path: string[] = [];
  let from = 0;
  for (const { 0: token, 1: text, 2: colon, 3: number, index } of line.matchAll(TOKEN)) {
    if (token === '{' || token === '[') path.push('');
    else if (token === '}' || token === ']') path.pop();
    else if (text !== undefined && colon !== undefined) path[path.length - 1] = JSON.parse(text);
    else if (number !== undefined || (text !== undefined && text !== '""')) {
      const quote = text === undefined ? 0 : 1;
      literals.push(line.slice(from, index + quote));
      paths.push([...path]);
      from = index + token.length - quote;
    }
  }
  return { literals: [...literals, line.slice(from)], paths };
}
