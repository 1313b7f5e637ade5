import { COLON, SPACE } from '../../common/chars.ts';
import type { LogEvent } from '../event.ts';
import { LazyEvent } from '../lazy-event.ts';
import { type BlockBytes, type ByteSearch, caselessSearches, exactSearch } from './byte-search.ts';
import { IndexedText } from './indexed-text.ts';

/**
 * Parsers cut, join and unescape text, but only between runs of these characters: ASCII words, and the letters of scripts
 * without case. The exceptions are the disguises below.
 */
const WORD = /[\w.-]+|[^\P{Lo}\0-\xff]+/gu;
/** Each further word costs up to one more pass over a block. */
const MAX_WORDS = 3;
/** The parser writes this in place of some secrets. */
const MASK = 'redacted';
const NUMBER_PART = /^[\de-]*(?:\.[\de-]*)?$/;
/** JSON escapes that can hide an ASCII word: those of ASCII, except common punctuation, and of `ASCII_CASED`. */
const HIDING_ESCAPE = /^\\u(?:00(?!2[267]|3[c-e])[0-7]|0130|017f|212a)/i;
const ESCAPE_BYTES = 6;
/** Letters whose other case is in ASCII: dotted I, long s and the Kelvin sign. */
const ASCII_CASED = ['\u0130', '\u017f', '\u212a'];
/** The start of a color code, as written and as rsyslog escapes it. */
const COLOR_CODES = ['\u001b', '#033'];
/** What precedes an object that may be a record's message. */
const MESSAGE_KEY = /(?:message|msg|body|event|error|_source)\\{0,7}"\s{0,8}:\s{0,8}$/;
const MESSAGE_KEY_BYTES = 32;

/** A search, and its next hit in the current block. */
interface Cursor {
  search: ByteSearch;
  hit: number;
}

/** Rules out indexed records by their bytes, before they are decoded. It ignores case. */
export class WordFilter {
  /** Undefined if every row passes. */
  readonly #words: string[][] | undefined;
  /** A row passes if it has a hit of each search of any entry. They are chosen for the first block. */
  #alternatives: Cursor[][] | undefined;
  #block: BlockBytes | undefined;
  /** No row of the block that ends at or before this position passes. */
  #clearUntil = 0;

  /** @param texts a wanted record has all the words of one of these, in its lines or its message */
  constructor(texts: readonly string[]) {
    const words = texts.map(longestWords);
    this.#words = words.some((some) => some.length === 0) ? undefined : words;
  }

  /** False only if the record cannot have the words. The records of a block must come in order. */
  mayMatch(event: LogEvent): boolean {
    if (this.#words === undefined || !(event instanceof LazyEvent)) return true;
    const { source, label } = event;
    // A container runtime may have split a continuation line in the middle of a word.
    if (!(source instanceof IndexedText) || (label.hasRest && label.hasOwn)) return true;
    const block = source.blockAround(event.start, event.end);
    this.#alternatives ??= cursorsFor(this.#words, block.bytes);
    const alternatives = this.#alternatives;
    const end = event.end - block.offset;
    if (block !== this.#block) {
      this.#block = block;
      for (const cursor of alternatives.flat()) cursor.hit = -1;
    } else if (end <= this.#clearUntil) return false;
    this.#clearUntil = block.bytes.length;
    for (const cursors of alternatives)
      this.#clearUntil = Math.min(
        this.#clearUntil,
        nextChance(cursors, block, event.start - block.offset, end),
      );
    return this.#clearUntil < end;
  }
}

function cursorsFor(words: readonly string[][], sample: Buffer): Cursor[][] {
  return [
    ...words.map((some) => caselessSearches(some, sample)),
    ...disguises(words.flat()).map((search) => [search]),
  ].map((searches) => searches.map((search) => ({ search, hit: -1 })));
}

/**
 * The next hit of the first search that has none in `[start, end)`, or `start` if all have one. That search moves to the
 * front, so that the rarest word does most of the work.
 */
function nextChance(cursors: Cursor[], block: BlockBytes, start: number, end: number): number {
  for (const [i, cursor] of cursors.entries()) {
    if (cursor.hit < start) cursor.hit = cursor.search(block, start);
    if (cursor.hit < end) continue;
    if (i > 0) cursors.unshift(...cursors.splice(i, 1));
    return cursor.hit;
  }
  return start;
}

function longestWords(text: string): string[] {
  return [...new Set(text.toLowerCase().match(WORD))]
    .filter((word) => Buffer.byteLength(word) > 1 && !MASK.includes(word))
    .sort((a, b) => b.length - a.length)
    .slice(0, MAX_WORDS);
}

/** The ways in which a record can have one of some words although its bytes do not. */
function disguises(words: readonly string[]): ByteSearch[] {
  const isAscii = words.every((word) => Buffer.byteLength(word) === word.length);
  const hidesWord = (bytes: Buffer, at: number): boolean =>
    !isAscii || HIDING_ESCAPE.test(bytes.toString('latin1', at, at + ESCAPE_BYTES));
  const all = [...COLOR_CODES, ...ASCII_CASED].map((text) => exactSearch(text));
  all.push(exactSearch('\\u', hidesWord));
  // A message that is an object is serialized again, which writes `1e3` as `1000` and rounds long numbers.
  if (words.some((word) => NUMBER_PART.test(word))) all.push(exactSearch('{', opensMessage));
  return all;
}

function opensMessage(bytes: Buffer, at: number): boolean {
  if (bytes[at - 1] !== COLON && bytes[at - 1] !== SPACE) return false;
  return MESSAGE_KEY.test(bytes.toString('latin1', Math.max(0, at - MESSAGE_KEY_BYTES), at));
}
