import { UserError } from '../../common/user-error.ts';
import { formatValue, type Value } from '../value.ts';

const MAX_DEPTH = 200;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' };
/** By character code: whether the character ends a token. */
const EDN_DELIMITERS = delimiterTable(',"();[]{}');
const JSON_DELIMITERS = delimiterTable(',":[]{}');

interface Open {
  close: number;
  items: Value[];
  set?: true;
}

/**
 * An iterative reader of consecutive EDN (https://github.com/edn-format/edn) or JSON values. The formats share
 * brackets, strings and numbers. A colon separates key and value in JSON and starts a keyword in EDN. Tags are
 * dropped.
 */
export class ValueReader {
  /** The current line, 1-based. */
  line = 1;
  #at = 0;
  readonly #text: string;
  readonly #json: boolean;

  constructor(text: string, json: boolean, line = 1) {
    this.#text = text;
    this.#json = json;
    this.line = line;
  }

  /** The first character of the next value, or undefined at the end. */
  peek(): string | undefined {
    this.#skipBlank();
    return this.#text[this.#at];
  }

  /** Skips one character, such as a bracket around all values. */
  skip(): void {
    this.#at += 1;
  }

  /** Reads the next value. Throws a `UserError` on a syntax error. */
  read(): Value {
    const open: Open[] = [];
    for (;;) {
      this.#skipBlank();
      const code = this.#text.charCodeAt(this.#at);
      if (Number.isNaN(code)) throw this.#syntaxError('the text ends in the middle of a value');
      let value: Value;
      const inner = open.at(-1);
      if (code === 0x5b || code === 0x28 || code === 0x7b) {
        this.#at += 1;
        if (open.length >= MAX_DEPTH)
          throw this.#syntaxError(`brackets are nested more than ${MAX_DEPTH} deep`);
        open.push({ close: code === 0x28 ? 0x29 : code + 2, items: [] });
        continue;
      }
      if (code === 0x5d || code === 0x29 || code === 0x7d) {
        if (inner?.close !== code) throw this.#syntaxError(`unmatched "${this.#text[this.#at]}"`);
        this.#at += 1;
        open.pop();
        value = code === 0x7d && inner.set === undefined ? this.#toMap(inner.items) : inner.items;
      } else if (code === 0x23) {
        if (this.#readHash(open)) continue;
        value = this.#word();
      } else value = code === 0x22 ? this.#string() : this.#word();
      const outer = open.at(-1);
      if (outer === undefined) return value;
      outer.items.push(value);
    }
  }

  /** Opens a set, which is read as a list, or skips a `#tag`. Returns false for symbolic values such as `##Inf`. */
  #readHash(open: Open[]): boolean {
    const next = this.#text.charCodeAt(this.#at + 1);
    if (next === 0x23) return false;
    this.#at += 1;
    if (next === 0x7b) {
      this.#at += 1;
      open.push({ close: 0x7d, items: [], set: true });
    } else this.#word();
    return true;
  }

  #toMap(items: Value[]): Value {
    if (items.length % 2 === 1) throw this.#syntaxError('a map has a key without a value');
    const map = new Map<string, Value>();
    for (let i = 0; i < items.length; i += 2) map.set(formatValue(items[i] ?? null), items[i + 1] ?? null);
    return map;
  }

  #skipBlank(): void {
    const text = this.#text;
    for (;;) {
      const code = text.charCodeAt(this.#at);
      if (code === 0x0a) this.line += 1;
      else if (code === 0x3b && !this.#json) {
        const end = text.indexOf('\n', this.#at);
        this.#at = end < 0 ? text.length : end;
        continue;
      } else if (!(code <= 0x20 || code === 0x2c || code === 0xfeff || (code === 0x3a && this.#json))) return;
      this.#at += 1;
    }
  }

  #string(): string {
    const text = this.#text;
    const start = this.#at + 1;
    let at = start;
    let plain = true;
    for (; ; at++) {
      const code = text.charCodeAt(at);
      if (Number.isNaN(code)) throw this.#syntaxError('a string is not terminated');
      if (code === 0x22) break;
      if (code === 0x0a) this.line += 1;
      if (code !== 0x5c) continue;
      plain = false;
      at += 1;
    }
    this.#at = at + 1;
    const raw = text.slice(start, at);
    if (plain) return raw;
    return raw.replace(
      /\\(?:u([0-9a-fA-F]{4})|([\s\S]))/g,
      (_match, hex: string | undefined, char: string) =>
        hex === undefined ? (ESCAPES[char] ?? char) : String.fromCharCode(Number.parseInt(hex, 16)),
    );
  }

  /** A number, keyword, symbol, character, or one of `nil`, `null`, `true`, `false`. */
  #word(): Value {
    const text = this.#text;
    const ends = this.#json ? JSON_DELIMITERS : EDN_DELIMITERS;
    const start = this.#at;
    let at = start + 1;
    while (at < text.length && !ends[text.charCodeAt(at)]) at += 1;
    this.#at = at;
    const first = text.charCodeAt(start);
    if (first === 0x3a) return text.slice(start + 1, at);
    const word = text.slice(start, at);
    if ((first >= 0x30 && first <= 0x39) || first === 0x2d || first === 0x2b) {
      const number = Number(word.endsWith('N') || word.endsWith('M') ? word.slice(0, -1) : word);
      return Number.isNaN(number) || (Number.isInteger(number) && !Number.isSafeInteger(number))
        ? word
        : number;
    }
    if (word === 'nil' || word === 'null') return null;
    return word === 'true' ? true : word === 'false' ? false : word;
  }

  #syntaxError(what: string): UserError {
    return new UserError(
      `Line ${this.line} is neither EDN nor JSON: ${what}. Expected operations such as {:process 0, :type :invoke, :f :read, :value nil} or {"process": 0, "type": "invoke", "f": "read", "value": null}, one per line or all in one list.`,
    );
  }
}

function delimiterTable(marks: string): boolean[] {
  return Array.from({ length: 128 }, (_, code) => code <= 0x20 || marks.includes(String.fromCharCode(code)));
}
