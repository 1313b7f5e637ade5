/**
 * A streaming JSON reader that continues after damage. A document is a top-level value. The caller's visitor
 * (`visitor.ts`) chooses which objects and arrays to enter, and gives each a `Place`, its own note of the
 * position. A defect is damage in the input. This is a hot path, on which libraries take 1.7 to 6 times as
 * long.
 */

import {
  CARRIAGE_RETURN,
  CLOSE_BRACE,
  CLOSE_BRACKET,
  COLON,
  COMMA,
  NEWLINE,
  OPEN_BRACE,
  OPEN_BRACKET,
  QUOTE,
  SPACE,
  TAB,
} from '#common/chars';
import { parseJson } from '#common/json';
import { ChunkBuffer } from './chunk-buffer.ts';
import { allowsValue, decodeString, parseWord, ValueScanner } from './scan.ts';
import { ELEMENT, type JsonDefect, type JsonOptions, type JsonToken, type JsonVisitor } from './visitor.ts';

/** An open object or array, or the top level, which is treated as an array of documents. */
interface Nesting<Place> {
  readonly parent: Nesting<Place> | undefined;
  readonly place: Place;
  readonly isArray: boolean;
  /** Whether this level is an object or is inside an object. */
  readonly isInObject: boolean;
  /** The key of the next value; undefined until its name is read. */
  key: string | undefined;
  expected: JsonToken;
  isEmpty: boolean;
}

/**
 * Input is scanned in pieces of this size. Their decoded text is garbage-collected early, which keeps the
 * heap small.
 */
const PIECE_BYTES = 64 * 1024;
/** The bytes that `documentStart` gets to see. */
const START_BYTES = 32;
/** Byte order marks also occur between documents, where files were concatenated. */
const isByteOrderMark = (byte: number): boolean => byte === 0xef || byte === 0xbb || byte === 0xbf;

/**
 * Streams JSON of any size: one document, JSON lines or concatenated documents, with lines of any length. It follows
 * the objects and arrays that the visitor enters and parses every other value whole, so it holds one such value at a
 * time. Damage is reported to the visitor, and reading goes on.
 */
export class JsonReader<Place> {
  readonly #visitor: JsonVisitor<Place>;
  readonly #options: JsonOptions;
  readonly #buffer = new ChunkBuffer();
  readonly #value = new ValueScanner();
  #nesting: Nesting<Place>;
  /** The scan position in the buffer, and its line. */
  #at = 0;
  #line = 1;
  /** Where the current token or value starts. Negative if a value was too long to keep. */
  #start = 0;
  #startLine = 1;
  #isInValue = false;
  /** Whether the visitor does not want the current value. */
  #isSkipped = false;
  /** The last object in the current value that begins a line. If the value breaks off, a document starts there. */
  #restart: { offset: number; line: number } | undefined;
  #skipsLine = false;
  #isEnded = false;

  constructor(visitor: JsonVisitor<Place>, options: JsonOptions) {
    this.#visitor = visitor;
    this.#options = options;
    this.#nesting = createNesting(undefined, visitor.root, true);
  }

  /** During a call of the visitor: the line, from 1, on which the value, bracket or defect starts. */
  get line(): number {
    return this.#startLine;
  }

  /** Like `line`, in bytes from the start of the input. */
  get offset(): number {
    return this.#buffer.offset + this.#start;
  }

  /** The caller may reuse the chunk after the call. */
  push(chunk: Buffer): void {
    for (let at = 0; at < chunk.length; at += PIECE_BYTES) {
      this.#buffer.append(chunk.subarray(at, at + PIECE_BYTES));
      this.#scan();
      this.#compact();
    }
  }

  /** Ends the input and leaves what is still open. */
  end(): void {
    this.#isEnded = true;
    this.#scan();
    if (this.#restart !== undefined) {
      this.#breakOff();
      this.#scan();
    }
    if (!this.#isInValue) this.#mark();
    if (this.#isInDocument()) this.#defect('truncated');
    else {
      // Even a valid number may have lost digits.
      if (this.#isInValue) this.#defect('scalar');
      if (this.#nesting.parent !== undefined) this.#defect('unclosed');
    }
    this.#leaveAll();
  }

  /** For a visitor: gives up what is open, and resumes on the next line. */
  skipLine(): void {
    this.#skipsLine = true;
  }

  #scan(): void {
    const { bytes } = this.#buffer;
    while (this.#at < bytes.length) {
      if (this.#skipsLine) this.#skipToLineFeed(bytes);
      else if (this.#isInValue && this.#collect(bytes)) continue;
      else if (this.#at === bytes.length) return;
      else if (bytes[this.#at] !== NEWLINE) this.#step(bytes[this.#at] ?? 0);
      else if (!this.#passLineFeed(bytes)) return;
    }
  }

  /** Drops the consumed bytes, except those of an unfinished value. */
  #compact(): void {
    const isKept =
      this.#isInValue && this.#start >= 0 && this.#at - this.#start <= this.#options.maxValueBytes;
    const from = isKept ? this.#start : this.#at;
    if (!isKept) this.#restart = undefined;
    this.#buffer.drop(from);
    this.#at -= from;
    this.#start -= from;
  }

  #skipToLineFeed(bytes: Buffer): void {
    this.#leaveAll();
    const found = bytes.indexOf(NEWLINE, this.#at);
    this.#skipsLine = found < 0;
    this.#at = found < 0 ? bytes.length : found;
  }

  /** Handles one byte between values. */
  #step(byte: number): void {
    if (byte === SPACE || byte === TAB || byte === CARRIAGE_RETURN) {
      this.#at++;
      return;
    }
    const nesting = this.#nesting;
    this.#mark();
    this.#at++;
    if (byte === COMMA) {
      if (nesting.expected !== 'comma') this.#defect('punctuation');
      nesting.expected = nesting.isArray ? 'value' : 'name';
      if (!nesting.isArray) nesting.key = undefined;
    } else if (byte === COLON) {
      if (nesting.expected !== 'colon') this.#defect('punctuation');
      nesting.expected = 'value';
    } else if (byte === CLOSE_BRACE || byte === CLOSE_BRACKET) this.#close(byte === CLOSE_BRACKET);
    else if (byte < SPACE || isByteOrderMark(byte)) this.#defect('punctuation');
    else this.#begin(byte);
  }

  #close(isArray: boolean): void {
    const nesting = this.#nesting;
    // A damaged element may leave a brace behind, and the rest of its array can still be read.
    if (nesting.parent === undefined || (nesting.isArray && !isArray)) {
      this.#defect('unmatched');
      return;
    }
    if (isArray !== nesting.isArray || (nesting.expected !== 'comma' && !nesting.isEmpty))
      this.#defect('punctuation');
    this.#nesting = nesting.parent;
    this.#visitor.leave(nesting.place, true);
  }

  /** Starts a name or a value, given its first byte. */
  #begin(first: number): void {
    const nesting = this.#nesting;
    const isContainer = first === OPEN_BRACE || first === OPEN_BRACKET;
    const fits =
      nesting.key === undefined
        ? nesting.expected === 'name' && first === QUOTE
        : nesting.expected === 'value';
    if (!fits) this.#defect('punctuation');
    nesting.isEmpty = false;
    this.#isSkipped = false;
    if (isContainer) {
      // Without its name, no visitor can use the value.
      if (nesting.key === undefined) this.#defect('scalar');
      nesting.key ??= '';
      const isArray = first === OPEN_BRACKET;
      this.#isSkipped = this.#visitor.skips?.(nesting.place, nesting.key, isArray) === true;
      const place = this.#isSkipped ? undefined : this.#visitor.enter(nesting.place, nesting.key, isArray);
      if (place !== undefined) {
        passValue(nesting);
        this.#nesting = createNesting(nesting, place, isArray);
        return;
      }
    }
    this.#isInValue = true;
    this.#value.begin(first);
  }

  /** Scans the current value up to a line feed. Returns whether it ended. */
  #collect(bytes: Buffer): boolean {
    this.#at = this.#value.advance(bytes, this.#at);
    if (!this.#value.isDone) return false;
    this.#deliver();
    return true;
  }

  #deliver(): void {
    const nesting = this.#nesting;
    if (this.#isSkipped) {
      this.#endValue();
      passValue(nesting);
      return;
    }
    const { key } = nesting;
    const { bytes } = this.#buffer;
    const first = this.#start < 0 ? undefined : bytes[this.#start];
    const isContainer = first === undefined || first === OPEN_BRACE || first === OPEN_BRACKET;
    let value: unknown;
    if (first === undefined || this.#value.isInString) value = undefined;
    else if (first === QUOTE) value = decodeString(bytes, this.#start, this.#at);
    else {
      const parse = this.#options.parse ?? (isContainer ? parseJson : parseWord);
      value = parse(this.#buffer.text(this.#start, this.#at));
    }
    this.#endValue();
    if (value === undefined) this.#defect(isContainer ? 'container' : 'scalar');
    if (key === undefined) {
      if (first === QUOTE) nesting.key = typeof value === 'string' ? value : '';
      nesting.expected = 'colon';
      return;
    }
    passValue(nesting);
    if (value !== undefined) this.#visitor.value(nesting.place, key, value);
  }

  /** Handles a line feed, which is where a document may break off. Returns false if more bytes are needed. */
  #passLineFeed(bytes: Buffer): boolean {
    const breaksOff =
      this.#isInValue || this.#nesting.isInObject ? this.#breaksOffAt(bytes, this.#at + 1) : false;
    if (breaksOff === undefined) return false;
    if (breaksOff && !this.#isInDocument()) {
      this.#deliver();
      return true;
    }
    this.#at++;
    this.#line++;
    this.#value.isEscaped = false;
    if (breaksOff) this.#breakOff();
    return true;
  }

  /** Whether what is open cannot continue with the line at `next`. Undefined if more bytes are needed. */
  #breaksOffAt(bytes: Buffer, next: number): boolean | undefined {
    const { documentStart } = this.#options;
    const isInString = this.#isInValue && this.#value.isInString;
    if (isInString && documentStart === undefined) return !this.#value.isEscaped;
    if (next === bytes.length) return this.#isEnded ? false : undefined;
    if (bytes[next] !== OPEN_BRACE) return false;
    if (documentStart !== undefined) {
      if (next + START_BYTES > bytes.length && !this.#isEnded) return undefined;
      return documentStart.test(bytes.toString('latin1', next, next + START_BYTES));
    }
    if (!this.#isInValue) return this.#nesting.expected !== 'value';
    if (!allowsValue(bytes, next)) return true;
    this.#restart = { offset: this.#buffer.offset + next, line: this.#line + 1 };
    return false;
  }

  /** Gives up the document. Resumes earlier if the current value swallowed the start of the next one. */
  #breakOff(): void {
    if (!this.#isInValue) this.#mark();
    this.#defect('cut');
    if (this.#restart !== undefined) {
      this.#at = this.#restart.offset - this.#buffer.offset;
      this.#line = this.#restart.line;
    }
    this.#leaveAll();
  }

  #leaveAll(): void {
    this.#endValue();
    while (this.#nesting.parent !== undefined) {
      const { place, parent } = this.#nesting;
      this.#nesting = parent;
      this.#visitor.leave(place, false);
    }
  }

  /**
   * Whether an object or an unfinished container is open. Entered arrays that only list documents do not
   * count.
   */
  #isInDocument(): boolean {
    return this.#nesting.isInObject || (this.#isInValue && this.#value.depth > 0);
  }

  #mark(): void {
    this.#start = this.#at;
    this.#startLine = this.#line;
  }

  #endValue(): void {
    this.#isInValue = false;
    this.#restart = undefined;
  }

  #defect(defect: JsonDefect): void {
    this.#visitor.defect(this.#nesting.place, defect, this.#nesting.expected);
  }
}

function createNesting<Place>(
  parent: Nesting<Place> | undefined,
  place: Place,
  isArray: boolean,
): Nesting<Place> {
  return {
    parent,
    place,
    isArray,
    isInObject: !isArray || parent?.isInObject === true,
    key: isArray ? ELEMENT : undefined,
    expected: isArray ? 'value' : 'name',
    isEmpty: true,
  };
}

/** Moves a nesting past one of its values. Documents need no commas between them. */
function passValue<Place>(nesting: Nesting<Place>): void {
  if (nesting.parent !== undefined) nesting.expected = 'comma';
  if (!nesting.isArray) nesting.key = undefined;
}
