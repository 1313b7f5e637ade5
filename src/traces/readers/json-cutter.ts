import { ByteRoom } from './byte-room.ts';
import { EnvelopeText } from './envelope-text.ts';
import { breaksOff, type CutReceiver, type Frame } from './json-frame.ts';
import {
  BACKSLASH,
  CLOSE_BRACE,
  CLOSE_BRACKET,
  COMMA,
  endOfString,
  NEWLINE,
  OPEN_BRACE,
  OPEN_BRACKET,
  parseJson,
  precedesValue,
  QUOTE,
  skipPlain,
} from './json-scan.ts';
import { ObjectScanner } from './object-scanner.ts';

/** A longer span or string is skipped. */
const MAX_ELEMENT_BYTES = 8 * 1024 * 1024;
/** Byte order marks also occur between documents, where files were concatenated. */
const BYTE_ORDER_MARK = [0xef, 0xbb, 0xbf];

/**
 * A streaming splitter that extracts spans from JSON while holding only one span and the envelope around the
 * spans. It accepts one document, JSON lines or pretty-printed documents, with lines of any length. Spans are the
 * elements of arrays named `spans`; with `bare`, they are the top-level documents and array elements. Invalid JSON
 * is counted and skipped up to the next line. A truncated document ends where the next one begins.
 */
export class JsonCutter {
  /** Lines, documents and spans that could not be read. */
  broken = 0;
  /** Whether the input stopped inside a document. */
  truncated = false;
  /** Whether a document is open. */
  get unfinished(): boolean {
    return this.#frames.length > 0 || this.#inElement;
  }
  readonly #receiver: CutReceiver;
  readonly #bare: boolean;
  /** The fast path for most spans. Those that it rejects go through `JSON.parse`. */
  readonly #scanner: ObjectScanner | undefined;
  readonly #room = new ByteRoom();
  /** The scan position in the buffer. */
  #at = 0;
  #frames: Frame[] = [];
  readonly #envelope = new EnvelopeText();
  #lastKey = '';
  #cutting: boolean;
  #inElement = false;
  #elementStart = 0;
  #depth = 0;
  #inString = false;
  #escaped = false;
  /** Offset in the open element of its last object that begins a line, or 0. If the element breaks off, a document starts there. */
  #restart = 0;
  #skipped = false;
  #inGarbage = false;

  /** @param names the span fields and attributes to read; all by default */
  constructor(receiver: CutReceiver, bare: boolean, names?: Iterable<string>) {
    this.#receiver = receiver;
    this.#bare = bare;
    this.#scanner = names && new ObjectScanner(names);
    this.#cutting = bare;
  }

  /** The caller may reuse the chunk after the call. */
  push(chunk: Buffer): void {
    this.#room.append(chunk);
    this.#scan();
    this.#keepRest();
  }

  #scan(): void {
    let goOn = true;
    while (goOn && this.#at < this.#room.bytes.length) goOn = this.#cutting ? this.#cut() : this.#walk();
  }

  /** Ends the input and closes what is still open. */
  end(): void {
    if (this.#restart > 0) {
      this.#breakElement(this.#at);
      this.#scan();
    }
    this.truncated = this.unfinished;
    if (this.truncated) this.#closeAll();
  }

  /** Drops the consumed bytes, except those of an unfinished span. */
  #keepRest(): void {
    let from = this.#inElement && !this.#skipped ? this.#elementStart : this.#at;
    if (this.#inElement && this.#room.bytes.length - from > MAX_ELEMENT_BYTES) {
      this.#skipped = true;
      this.#restart = 0;
      this.broken += 1;
      from = this.#at;
    }
    this.#room.drop(from);
    this.#at -= from;
    this.#elementStart -= from;
  }

  /** Scans the elements of a span array. Returns false if more bytes are needed. */
  #cut(): boolean {
    const { bytes } = this.#room;
    const end = bytes.length;
    let at = this.#at;
    let depth = this.#depth;
    let inString = this.#inString;
    let escaped = this.#escaped;
    for (; at < end; at++) {
      if (inString && !escaped) at = skipPlain(bytes, at);
      if (at === end) break;
      const byte = bytes[at];
      if (inString) {
        if (escaped) escaped = false;
        else if (byte === QUOTE) inString = false;
        else if (byte === BACKSLASH) escaped = true;
        else if (byte === NEWLINE) {
          // A string cannot contain a line feed: the document is truncated, and the next line starts another.
          this.#breakElement(at + 1);
          return true;
        }
        continue;
      }
      if (byte === QUOTE) inString = depth > 0;
      else if (byte === OPEN_BRACE) {
        if ((depth > 0 || !this.#bare) && this.#room.startsLine(at)) {
          if (!precedesValue(this.#room.tokenBefore(at))) {
            this.#breakElement(at);
            return true;
          }
          if (depth > 0 && !this.#skipped) this.#restart = at - this.#elementStart;
        }
        if (depth === 0) {
          const value = this.#scanner?.read(this.#room.padded, at);
          if (value !== undefined) {
            this.#receiver.element(value);
            at = (this.#scanner?.end ?? 0) - 1;
            continue;
          }
          this.#inElement = true;
          this.#elementStart = at;
        }
        depth++;
      } else if (byte === OPEN_BRACKET) {
        if (depth > 0) depth++;
      } else if (byte === CLOSE_BRACE || byte === CLOSE_BRACKET) {
        if (depth > 0) {
          depth--;
          if (depth === 0) this.#emit(bytes, at + 1);
        } else if (byte === CLOSE_BRACKET && !this.#bare) {
          this.#at = at;
          this.#depth = 0;
          this.#inString = false;
          this.#cutting = false;
          return true;
        }
      }
    }
    this.#at = at;
    this.#depth = depth;
    this.#inString = inString;
    this.#escaped = escaped;
    return false;
  }

  /** Abandons the document and resumes at `next`, or earlier if the open element swallowed the start of another one. */
  #breakElement(next: number): void {
    this.#at = this.#restart > 0 ? this.#elementStart + this.#restart : next;
    this.#breakOff();
  }

  #emit(bytes: Buffer, end: number): void {
    this.#inElement = false;
    this.#restart = 0;
    if (this.#skipped) {
      this.#skipped = false;
      return;
    }
    const value = parseJson(bytes.toString('utf8', this.#elementStart, end));
    if (value === undefined) this.broken += 1;
    else this.#receiver.element(value);
  }

  /** Scans the envelope. Returns false if more bytes are needed. */
  #walk(): boolean {
    const bytes = this.#room.bytes;
    const end = bytes.length;
    let at = this.#at;
    let copyFrom = at;
    const copy = (to: number): void => {
      if (to > copyFrom) this.#add(bytes.toString('utf8', copyFrom, to));
    };
    for (; at < end; at++) {
      const byte = bytes[at] ?? 0;
      if (this.#inGarbage) {
        if (byte !== NEWLINE) continue;
        this.#inGarbage = false;
        copyFrom = at + 1;
        continue;
      }
      if (byte === QUOTE && this.#frames.length > 0) {
        const close = endOfString(bytes, at + 1);
        if (close < 0) {
          copy(at);
          this.#at = at;
          if (end - at > MAX_ELEMENT_BYTES) this.#dropDocument(end);
          return false;
        }
        if (bytes[close] === NEWLINE) {
          this.#at = close + 1;
          this.#breakOff();
          return true;
        }
        const frame = this.#frames.at(-1);
        if (frame?.expectsKey === true) {
          this.#lastKey = bytes.toString('latin1', at + 1, close);
          frame.expectsKey = false;
        }
        at = close;
        continue;
      }
      if (byte === OPEN_BRACE || byte === OPEN_BRACKET) {
        const startsLine = byte === OPEN_BRACE && this.#room.startsLine(at);
        if (startsLine && breaksOff(this.#frames.at(-1), this.#room.tokenBefore(at))) {
          this.#at = at;
          this.#breakOff();
          return true;
        }
        copy(at);
        copyFrom = at;
        if (this.#open(byte === OPEN_BRACE)) {
          this.#add('[');
          this.#at = at + 1;
          return true;
        }
      } else if (byte === CLOSE_BRACE || byte === CLOSE_BRACKET) {
        copy(at + 1);
        copyFrom = at + 1;
        this.#close();
      } else if (byte === COMMA) {
        const frame = this.#frames.at(-1);
        if (frame?.isObject === true) frame.expectsKey = true;
        if (this.#frames.length === 0) copyFrom = at + 1;
      } else if (this.#frames.length === 0) {
        this.#inGarbage = byte > 32 && !BYTE_ORDER_MARK.includes(byte);
        if (this.#inGarbage) this.broken += 1;
        copyFrom = at + 1;
      }
    }
    copy(end);
    this.#at = end;
    return false;
  }

  /** Opens an object or array. Returns true if it is a span array. */
  #open(isObject: boolean): boolean {
    const parent = this.#frames.at(-1);
    const key = parent === undefined ? '' : parent.isObject ? this.#lastKey : parent.key;
    const isPart = isObject && (parent === undefined || !parent.isObject);
    const inObject = parent !== undefined && (parent.isObject || parent.inObject);
    const hasSpans = !isObject && parent?.isObject === true && key === 'spans';
    const mark = isPart ? this.#receiver.open() : 0;
    const start = this.#envelope.pieces;
    this.#frames.push({ isObject, key, start, mark, hasSpans, isPart, inObject, expectsKey: isObject });
    this.#cutting = hasSpans;
    return hasSpans;
  }

  /** Removes the innermost frame and propagates `hasSpans` to its parent. */
  #pop(): Frame | undefined {
    const frame = this.#frames.pop();
    const parent = this.#frames.at(-1);
    if (parent !== undefined && frame?.hasSpans === true) parent.hasSpans = true;
    return frame;
  }

  #close(): void {
    const frame = this.#pop();
    // An unmatched closing bracket.
    if (frame === undefined) this.#breakOff();
    if (frame?.isPart !== true) return;
    if (!frame.hasSpans && frame.inObject) {
      this.#receiver.close(frame.mark, undefined, false);
      return;
    }
    const envelope = parseJson(this.#envelope.take(frame.start));
    if (envelope === undefined) this.broken += 1;
    this.#receiver.close(frame.mark, envelope, frame.hasSpans);
    if (this.#frames.length === 0) this.#envelope.clear();
  }

  #add(text: string): void {
    if (!this.#envelope.add(text)) this.#dropDocument(this.#at);
  }

  /** Counts a truncated document and closes its open frames. */
  #breakOff(): void {
    this.broken += 1;
    this.#closeAll();
  }

  #dropDocument(at: number): void {
    this.#breakOff();
    this.#at = at;
    this.#inGarbage = true;
  }

  #closeAll(): void {
    for (let frame = this.#pop(); frame !== undefined; frame = this.#pop())
      if (frame.isPart) this.#receiver.close(frame.mark, undefined, frame.hasSpans);
    this.#envelope.clear();
    this.#cutting = this.#bare;
    this.#inElement = false;
    this.#skipped = false;
    this.#depth = 0;
    this.#inString = false;
    this.#escaped = false;
    this.#restart = 0;
  }
}
