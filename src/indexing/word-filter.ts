import type { LogEvent } from '../logs/event.ts';
import { LazyEvent } from '../logs/lazy-event.ts';
import { type BlockChars, IndexedText } from './indexed-text.ts';

/**
 * Parsers cut, join and unescape text, but only between runs of these characters: ASCII words, and the letters of scripts
 * without case. The exceptions are the disguises below.
 */
const WORD = /[\w.-]+|[^\P{Lo}\0-\xff]+/gu;
/** Each further word costs up to one more pass over a block. */
const MAX_WORDS = 3;
const MAX_WORD_CHARS = 64;
/** The parser writes this in place of some secrets. */
const MASK = 'redacted';
const NUMBER_PART = /^[\de-]*\.?[\de-]*$/;

/** Finds a pattern in the rows of a block, from first to last, in one pass. */
class Cursor {
  readonly #pattern: RegExp;
  readonly #marker: string | undefined;
  #block: BlockChars | undefined;
  #from = 0;
  #hit = 0;

  /** @param marker a rare text that every match has, which is much faster to find */
  constructor(pattern: RegExp, marker?: string) {
    this.#pattern = pattern;
    this.#marker = marker;
  }

  /** Whether a match starts in `[start, end)`. */
  hits(block: BlockChars, start: number, end: number): boolean {
    if (block !== this.#block || start > this.#hit || start < this.#from) {
      const { chars } = block;
      this.#block = block;
      this.#from = this.#pattern.lastIndex = start;
      const isPossible = this.#marker === undefined || chars.includes(this.#marker, start);
      this.#hit = (isPossible ? this.#pattern.exec(chars)?.index : undefined) ?? chars.length;
    }
    return this.#hit < end;
  }
}

/** Rules out indexed records by their bytes, before they are decoded. It ignores case. */
export class WordFilter {
  /** A row passes if it has all the patterns of any entry. Undefined if every row does. */
  readonly #alternatives: Cursor[][] | undefined;

  /** @param texts a wanted record has all the words of one of these, in its lines or its message */
  constructor(texts: readonly string[]) {
    const words = texts.map(longestWords);
    this.#alternatives = words.some((some) => some.length === 0)
      ? undefined
      : [...words.map((some) => some.map(wordCursor)), ...disguises(words.flat())];
  }

  /** False only if the record cannot have the words. */
  mayMatch(event: LogEvent): boolean {
    if (this.#alternatives === undefined || !(event instanceof LazyEvent)) return true;
    const { source, label } = event;
    // A container runtime may have split a continuation line in the middle of a word.
    if (!(source instanceof IndexedText) || (label.hasRest && label.hasOwn)) return true;
    const block = source.charsAround(event.start, event.end);
    const start = event.start - block.offset;
    const end = event.end - block.offset;
    for (const cursors of this.#alternatives) if (allHit(cursors, block, start, end)) return true;
    return false;
  }
}

function allHit(cursors: readonly Cursor[], block: BlockChars, start: number, end: number): boolean {
  for (const cursor of cursors) if (!cursor.hits(block, start, end)) return false;
  return true;
}

function longestWords(text: string): string[] {
  return [...new Set(text.toLowerCase().match(WORD))]
    .filter((word) => !MASK.includes(word))
    .sort((a, b) => b.length - a.length)
    .slice(0, MAX_WORDS);
}

function wordCursor(word: string): Cursor {
  const chars = Buffer.from(word).toString('latin1').slice(0, MAX_WORD_CHARS);
  return new Cursor(new RegExp(chars.replaceAll('.', '\\.'), 'gi'));
}

/** The ways in which a record can have one of some words although its bytes do not. */
function disguises(words: readonly string[]): Cursor[][] {
  const isAscii = words.every((word) => Buffer.byteLength(word) === word.length);
  const all = [
    // Color codes, as written and as rsyslog escapes them.
    [literalCursor('\u001b')],
    [literalCursor('#033')],
    // Letters whose other case is in ASCII: dotted I, long s and the Kelvin sign.
    ...['\u0130', '\u017f', '\u212a'].map((letter) => [literalCursor(letter)]),
    // JSON escapes of all these and of ASCII, except the punctuation that encoders commonly escape.
    [new Cursor(isAscii ? /\\u(?:00(?!2[267]|3[c-e])[0-7]|0130|017f|212a)/gi : /\\u/g, '\\u')],
  ];
  if (!words.some((word) => NUMBER_PART.test(word))) return all;
  // A message that is an object is serialized again, which writes `1e3` as `1000` and rounds long numbers.
  const objectMessage = /(?:message|msg|body|event|error|_source)\\{0,7}"\s{0,16}:\s{0,16}\{/g;
  return [...all, [new Cursor(objectMessage, '{'), new Cursor(/\de[\d+-]|[\d.]{16}|\.0{6}/gi)]];
}

function literalCursor(text: string): Cursor {
  const chars = Buffer.from(text).toString('latin1');
  return new Cursor(new RegExp(chars, 'g'), chars);
}
