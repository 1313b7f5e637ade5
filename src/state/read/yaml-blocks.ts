/**
 * A fast path for YAML as programs dump it: nested blocks with one entry a line. js-yaml holds an event for every token
 * of a file, which for large snapshots takes several times the time and memory. An entry in any other style is passed
 * to js-yaml on its own. The tests compare both readers.
 */
import { isLetter } from '../../common/chars.ts';
import { MAX_DEPTH, MappingBuilder, memberOf, type Value } from '../value.ts';
import { MalformedSnapshot, sliceName } from './text.ts';
import { parseYamlDocuments, plainScalar } from './yaml.ts';

/** Characters with special rules. */
const NEEDS_FULL_PARSER = /[\0-\t\x0b\x0c\x0e-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/;
const KEY =
  /(?:([\w/$][^\n\r:#]*(?::[^\s:#][^\n\r:#]*){0,20})|"([^\n\r"\\]*)"|'([^\n\r']*)'):(?: +|(?=\r?\n)|$)/y;
const PLAIN = /^(?:[^-?:,[\]{}#&*!|>'"%@`]|-\S)/;
const QUOTED = /^(?:"[^"\\]*"|'[^']*')$/;
const WORD = /^[\w.][\w.-]*$/;
const MAX_FLOW_CHARS = 2000;
/** Stands for an indentation at the end of a document. */
const END = -1;

/** Ends the fast path. */
class Unsupported extends Error {}

/** The documents of a text; undefined if it needs the full parser, which also words the errors. */
export function parseYamlBlocks(text: string): Value[] | undefined {
  if (NEEDS_FULL_PARSER.test(text) || (text.includes('\r') && /\r(?!\n)/.test(text))) return undefined;
  try {
    return new BlockReader(text).readDocuments();
  } catch (error) {
    if (error instanceof Unsupported || error instanceof MalformedSnapshot) return undefined;
    throw error;
  }
}

class BlockReader {
  readonly #text: string;
  /** The offsets of the current line, of its unread part, and of its line feed. */
  #start = 0;
  #at = 0;
  #end = -1;
  /** The column of the unread part. */
  #indent = END;

  constructor(text: string) {
    this.#text = text;
  }

  readDocuments(): Value[] {
    const documents: Value[] = [];
    for (;;) {
      this.#nextLine();
      if (this.#indent !== END) documents.push(this.#readBlock(0));
      if (this.#indent !== END) throw new Unsupported();
      if (this.#start >= this.#text.length) return documents;
      if (this.#rest() !== '---') throw new Unsupported();
    }
  }

  /** Moves to the next line that is neither blank nor a comment. */
  #nextLine(): void {
    const text = this.#text;
    for (this.#start = this.#end + 1; this.#start < text.length; this.#start = this.#end + 1) {
      const found = text.indexOf('\n', this.#start);
      this.#end = found < 0 ? text.length : found;
      this.#skipSpaces(this.#start);
      const code = text.charCodeAt(this.#at);
      if (this.#at === this.#end || code === 35 || code === 13) continue;
      if (this.#indent === 0 && (text.startsWith('---', this.#at) || text.startsWith('...', this.#at))) break;
      return;
    }
    this.#indent = END;
  }

  #skipSpaces(from: number): void {
    let at = from;
    while (this.#text.charCodeAt(at) === 32) at++;
    this.#at = at;
    this.#indent = at - this.#start;
  }

  #rest(): string {
    let end = this.#end;
    while (end > this.#at && this.#text.charCodeAt(end - 1) <= 32) end--;
    return this.#text.slice(this.#at, end);
  }

  #isItem(): boolean {
    return this.#text.charCodeAt(this.#at) === 45 && !(this.#text.charCodeAt(this.#at + 1) > 32);
  }

  /** The offset of the colon after a key of word characters, which needs no regular expression; else -1. */
  #findSimpleKey(): number {
    const text = this.#text;
    let at = this.#at;
    if (!isLetter(text.charCodeAt(at))) return -1;
    for (
      let code = text.charCodeAt(at);
      code > 58 ? code < 127 : code >= 45 && code < 58;
      code = text.charCodeAt(at)
    )
      at++;
    return text.charCodeAt(at) === 58 && text.charCodeAt(at + 1) <= 32 ? at : -1;
  }

  #isKey(): boolean {
    KEY.lastIndex = this.#at;
    return this.#findSimpleKey() >= 0 || KEY.test(this.#text);
  }

  #readKey(): string {
    const colon = this.#findSimpleKey();
    if (colon >= 0) {
      const key = sliceName(this.#text, this.#at, colon);
      for (this.#at = colon + 1; this.#text.charCodeAt(this.#at) === 32; ) this.#at++;
      return String(plainScalar(key));
    }
    KEY.lastIndex = this.#at;
    const match = KEY.exec(this.#text);
    if (match === null) throw new Unsupported();
    this.#at = KEY.lastIndex;
    return match[2] ?? match[3] ?? String(plainScalar((match[1] ?? '').replace(/(?<! ) +$/, '')));
  }

  #readBlock(depth: number): Value {
    if (depth > MAX_DEPTH / 2) throw new Unsupported();
    return this.#isItem() ? this.#readList(depth) : this.#readMapping(depth);
  }

  #readList(depth: number): Value {
    const indent = this.#indent;
    const items: Value[] = [];
    while (this.#indent === indent && this.#isItem()) {
      this.#skipSpaces(this.#at + 1);
      items.push(
        this.#isItem() || this.#isKey() ? this.#readBlock(depth + 1) : this.#readValue(indent, false, depth),
      );
    }
    return items;
  }

  #readMapping(depth: number): Value {
    const indent = this.#indent;
    const builder = new MappingBuilder();
    while (this.#indent === indent) {
      const name = this.#readKey();
      if (!builder.set(name, this.#readValue(indent, true, depth))) throw new Unsupported();
    }
    if (this.#indent > indent) throw new Unsupported();
    return builder.build();
  }

  /** Reads what follows the key or the dash of an entry at `indent`. */
  #readValue(indent: number, hasKey: boolean, depth: number): Value {
    const from = this.#at;
    const rest = this.#rest();
    this.#nextLine();
    if (rest === '' || rest.startsWith('#')) {
      if (this.#indent < indent || (this.#indent === indent && !(hasKey && this.#isItem()))) return null;
      if (this.#isItem() || this.#isKey()) return this.#readBlock(depth + 1);
    } else if (this.#indent <= indent) {
      const value = readInline(rest);
      if (value !== undefined) return value;
    }
    while (this.#indent > indent) this.#nextLine();
    const entry = `${' '.repeat(indent)}${hasKey ? 'k:' : '-'} ${this.#text.slice(from, this.#start)}`;
    // An alias in another entry fails to resolve there, and so ends the fast path. One within this entry could repeat
    // in many entries, each below the limit on expansion.
    if (/(?:^|[\s,[{:])&\S/.test(entry) && /(?:^|[\s,[{:])\*\S/.test(entry)) throw new Unsupported();
    const [parsed] = parseYamlDocuments(entry);
    return (Array.isArray(parsed) ? parsed[0] : memberOf(parsed, 'k')) ?? null;
  }
}

/** A value on one line: a scalar without escapes, or a flat list or object of words. Undefined for anything else. */
function readInline(text: string): Value | undefined {
  if (WORD.test(text)) return plainScalar(text);
  if (PLAIN.test(text)) return /: | #|:$/.test(text) ? undefined : plainScalar(text);
  if (QUOTED.test(text)) return text.slice(1, -1);
  const brackets = `${text[0]}${text.at(-1)}`;
  if ((brackets !== '[]' && brackets !== '{}') || text.length > MAX_FLOW_CHARS) return undefined;
  const items = text.length === 2 ? [] : text.slice(1, -1).split(',').map(trimSpaces);
  if (brackets === '[]') return items.every((item) => WORD.test(item)) ? items.map(plainScalar) : undefined;
  const builder = new MappingBuilder();
  for (const item of items) {
    const colon = item.indexOf(': ');
    const name = item.slice(0, colon);
    const value = item.slice(colon + 2);
    if (colon < 0 || !WORD.test(name) || !WORD.test(value)) return undefined;
    if (!builder.set(String(plainScalar(name)), plainScalar(value))) return undefined;
  }
  return builder.build();
}

function trimSpaces(item: string): string {
  return item.slice(item.startsWith(' ') ? 1 : 0, item.endsWith(' ') ? -1 : undefined);
}
