import {
  BACKSLASH,
  CLOSE_BRACE,
  CLOSE_BRACKET,
  COMMA,
  endOfString,
  type JsonObject,
  lastTokenBefore,
  NEWLINE,
  OPEN_BRACE,
  OPEN_BRACKET,
  parseJson,
  precedesValue,
  QUOTE,
  skipPlain,
} from './json.ts';
import { ObjectScanner } from './object-scanner.ts';

/** Receives the output of a {@link JsonSplitter}, in document order. */
interface SplitReceiver {
  /** A span: an element of an array named `spans`, or a top-level one in bare mode. */
  element(value: unknown): void;
  /** Whether `element` must get all fields of a span, given those that the splitter was told to read. */
  needsAllFields?: ((value: JsonObject) => boolean) | undefined;
  /** An object that may contain spans begins. Returns a mark for `close`. */
  open(): number;
  /** That object ends. `envelope` is the object without its spans. */
  close(mark: number, envelope: unknown, hadSpans: boolean): void;
}

/** An open object or array. */
export interface Frame {
  isObject: boolean;
  key: string;
  /** Index of its first piece of the envelope. */
  start: number;
  mark: number;
  hasSpans: boolean;
  /** Whether the receiver is notified of it: true for a document or an object in an array. */
  isReported: boolean;
  /** Whether any of the enclosing frames is an object. */
  inObject: boolean;
  expectsKey: boolean;
}

/**
 * Whether an object that begins a line starts a new document because the open one cannot continue with it.
 * @param token the last byte before the object that is not white space
 */
function startsNewDocument(frame: Frame | undefined, token: number): boolean {
  if (frame === undefined || !(frame.isObject || frame.inObject)) return false;
  return frame.expectsKey || !precedesValue(token);
}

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
export class JsonSplitter {
  /** Lines, documents and spans that could not be read. */
  broken = 0;
  /** Whether the input stopped inside a document. */
  truncated = false;
  /** Whether a document is open. */
  get unfinished(): boolean {
    return this.#frames.length > 0 || this.#inElement;
  }
  readonly #receiver: SplitReceiver;
  readonly #bare: boolean;
  /** The fast path for most spans. Those that it rejects go through `JSON.parse`. */
  readonly #scanner: ObjectScanner | undefined;
  readonly #buffer = new ChunkBuffer();
  /** The scan position in the buffer. */
  #at = 0;
  #frames: Frame[] = [];
  readonly #envelope = new EnvelopeText();
  #lastKey = '';
  #inSpanList: boolean;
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
  constructor(receiver: SplitReceiver, bare: boolean, names?: Iterable<string>) {
    this.#receiver = receiver;
    this.#bare = bare;
    this.#scanner = names && new ObjectScanner(names);
    this.#inSpanList = bare;
  }

  /** The caller may reuse the chunk after the call. */
  push(chunk: Buffer): void {
    this.#buffer.append(chunk);
    this.#scan();
    this.#compact();
  }

  #scan(): void {
    let hasMore = true;
    while (hasMore && this.#at < this.#buffer.bytes.length)
      hasMore = this.#inSpanList ? this.#scanSpans() : this.#scanEnvelope();
  }

  /** Ends the input and closes what is still open. */
  end(): void {
    if (this.#restart > 0) {
      this.#abandonElement(this.#at);
      this.#scan();
    }
    this.truncated = this.unfinished;
    if (this.truncated) this.#closeAll();
  }

  /** Drops the consumed bytes, except those of an unfinished span. */
  #compact(): void {
    let from = this.#inElement && !this.#skipped ? this.#elementStart : this.#at;
    if (this.#inElement && this.#buffer.bytes.length - from > MAX_ELEMENT_BYTES) {
      this.#skipped = true;
      this.#restart = 0;
      this.broken += 1;
      from = this.#at;
    }
    this.#buffer.drop(from);
    this.#at -= from;
    this.#elementStart -= from;
  }

  /** Scans the elements of a span array. Returns false if more bytes are needed. */
  #scanSpans(): boolean {
    const { bytes } = this.#buffer;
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
          this.#abandonElement(at + 1);
          return true;
        }
        continue;
      }
      if (byte === QUOTE) inString = depth > 0;
      else if (byte === OPEN_BRACE) {
        if ((depth > 0 || !this.#bare) && this.#buffer.startsLine(at)) {
          if (!precedesValue(this.#buffer.tokenBefore(at))) {
            this.#abandonElement(at);
            return true;
          }
          if (depth > 0 && !this.#skipped) this.#restart = at - this.#elementStart;
        }
        if (depth === 0) {
          const value = this.#scanner?.read(this.#buffer.padded, at);
          if (value !== undefined && this.#receiver.needsAllFields?.(value) !== true) {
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
          this.#inSpanList = false;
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
  #abandonElement(next: number): void {
    this.#at = this.#restart > 0 ? this.#elementStart + this.#restart : next;
    this.#abandonDocument();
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
  #scanEnvelope(): boolean {
    const bytes = this.#buffer.bytes;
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
          this.#abandonDocument();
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
        const startsLine = byte === OPEN_BRACE && this.#buffer.startsLine(at);
        if (startsLine && startsNewDocument(this.#frames.at(-1), this.#buffer.tokenBefore(at))) {
          this.#at = at;
          this.#abandonDocument();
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
    const isReported = isObject && (parent === undefined || !parent.isObject);
    const inObject = parent !== undefined && (parent.isObject || parent.inObject);
    const hasSpans = !isObject && parent?.isObject === true && key === 'spans';
    const mark = isReported ? this.#receiver.open() : 0;
    const start = this.#envelope.pieces;
    this.#frames.push({ isObject, key, start, mark, hasSpans, isReported, inObject, expectsKey: isObject });
    this.#inSpanList = hasSpans;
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
    if (frame === undefined) this.#abandonDocument();
    if (frame?.isReported !== true) return;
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
  #abandonDocument(): void {
    this.broken += 1;
    this.#closeAll();
  }

  #dropDocument(at: number): void {
    this.#abandonDocument();
    this.#at = at;
    this.#inGarbage = true;
  }

  #closeAll(): void {
    for (let frame = this.#pop(); frame !== undefined; frame = this.#pop())
      if (frame.isReported) this.#receiver.close(frame.mark, undefined, frame.hasSpans);
    this.#envelope.clear();
    this.#inSpanList = this.#bare;
    this.#inElement = false;
    this.#skipped = false;
    this.#depth = 0;
    this.#inString = false;
    this.#escaped = false;
    this.#restart = 0;
  }
}

/** Zero bytes after the data keep a short lookahead within bounds. */
const PADDING = 16;

/** Joins input chunks in a reusable buffer. */
class ChunkBuffer {
  #storage: Buffer = Buffer.alloc(PADDING);
  bytes: Buffer = this.#storage.subarray(0, 0);
  /** `bytes` followed by the padding. */
  padded: Buffer = this.#storage;
  /** The last dropped byte, and the last dropped byte that was not white space. */
  #lastByte = NEWLINE;
  #lastToken = 0;

  /** Whether the byte at this index is the first of its line. */
  startsLine(at: number): boolean {
    return (at > 0 ? this.bytes[at - 1] : this.#lastByte) === NEWLINE;
  }

  /** The nearest byte before this index that is not white space, even if it was dropped; 0 if there is none. */
  tokenBefore(at: number): number {
    return lastTokenBefore(this.bytes, at) ?? this.#lastToken;
  }

  append(piece: Buffer): void {
    const length = this.bytes.length + piece.length;
    if (length + PADDING > this.#storage.length) {
      const larger = Buffer.allocUnsafe(Math.max(length + PADDING, 2 * this.#storage.length));
      this.bytes.copy(larger);
      this.#storage = larger;
    }
    piece.copy(this.#storage, this.bytes.length);
    this.#setLength(length);
  }

  /** Drops the bytes before `from` and moves the rest to the front. */
  drop(from: number): void {
    this.#lastByte = this.bytes[from - 1] ?? this.#lastByte;
    this.#lastToken = this.tokenBefore(from);
    this.#storage.copyWithin(0, from, this.bytes.length);
    this.#setLength(this.bytes.length - from);
  }

  #setLength(length: number): void {
    this.bytes = this.#storage.subarray(0, length);
    this.padded = this.#storage.subarray(0, length + PADDING).fill(0, length);
  }
}

/** A document with more text around its spans is not a trace export. */
const MAX_ENVELOPE_CHARS = 64 * 1024 * 1024;
/** Replaces a part that was already emitted. */
const PLACEHOLDER = '0';

/** The envelope of a document: its text without the spans, as far as it has been read and not yet emitted. */
class EnvelopeText {
  #pieces: string[] = [];
  #chars = 0;

  /** The index that the next piece will get. */
  get pieces(): number {
    return this.#pieces.length;
  }

  /** Returns false if the envelope exceeds its size limit. */
  add(text: string): boolean {
    this.#pieces.push(text);
    this.#chars += text.length;
    return this.#chars <= MAX_ENVELOPE_CHARS;
  }

  /** Removes and returns the text from piece `start` on. */
  take(start: number): string {
    const text = this.#pieces.slice(start).join('');
    this.#pieces.length = start;
    this.#chars -= text.length;
    this.add(PLACEHOLDER);
    return text;
  }

  clear(): void {
    this.#pieces = [];
    this.#chars = 0;
  }
}
