import { plainNumber } from './numbers.ts';

const SPACE = 32;
const QUOTE = 34;
const COMMA = 44;
const COLON = 58;
const OPEN_BRACKET = 91;
const BACKSLASH = 92;
const CLOSE_BRACKET = 93;
const OPEN_BRACE = 123;
const CLOSE_BRACE = 125;
const BYTE_ORDER_MARK = 0xfeff;
/** A longer value is skipped. */
export const MAX_VALUE_CHARS = 64 * 1024 * 1024;

/** The key of array elements and of documents. */
export const ELEMENT = '*';

/** Receives the parts of JSON documents in order. A place is the visitor's name for a container. */
export interface JsonVisitor {
  /** The place of a container that is to be streamed; undefined to receive it whole. Documents are in place ''. */
  enter(place: string, key: string, isArray: boolean): string | undefined;
  value(place: string, key: string, value: unknown): void;
  leave(place: string): void;
}

interface Frame {
  readonly place: string;
  readonly isArray: boolean;
  /** In an object: undefined while a key is expected. */
  key: string | undefined;
}

/**
 * Streams JSON documents of any size. It follows the containers that the visitor asks for, and hands every other value
 * to `JSON.parse`, so that it holds one such value at a time.
 */
export class JsonWalker {
  /** The number of values that were malformed or too long, and of documents that broke off. */
  broken = 0;
  readonly #visitor: JsonVisitor;
  readonly #root: Frame = { place: '', isArray: true, key: ELEMENT };
  readonly #frames: Frame[] = [];
  /** The value being collected. */
  #isInValue = false;
  #text = '';
  #isTooLong = false;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;

  constructor(visitor: JsonVisitor) {
    this.#visitor = visitor;
  }

  push(text: string): void {
    for (let at = 0; at < text.length; )
      at = this.#isInValue ? this.#collect(text, at) : this.#step(text, at);
  }

  /** Closes an unfinished document. An array of documents stays open. */
  endDocument(): void {
    const kept = this.#frames[0]?.isArray ? 1 : 0;
    if (this.#isInValue || this.#frames.length > kept) this.broken++;
    this.#reset();
    for (const { place } of this.#frames.splice(kept).reverse()) this.#visitor.leave(place);
  }

  /** Handles one character between values, and returns the next position. */
  #step(text: string, at: number): number {
    const code = text.charCodeAt(at);
    if (code <= SPACE || code === COMMA || code === COLON || code === BYTE_ORDER_MARK) return at + 1;
    if (code === CLOSE_BRACE || code === CLOSE_BRACKET) {
      const closed = this.#frames.pop();
      if (closed !== undefined) this.#visitor.leave(closed.place);
      return at + 1;
    }
    const frame = this.#frames.at(-1) ?? this.#root;
    const isArray = code === OPEN_BRACKET;
    if ((isArray || code === OPEN_BRACE) && frame.key !== undefined) {
      const place = this.#visitor.enter(frame.place, frame.key, isArray);
      if (place !== undefined) {
        if (!frame.isArray) frame.key = undefined;
        this.#frames.push({ place, isArray, key: isArray ? ELEMENT : undefined });
        return at + 1;
      }
    }
    this.#isInValue = true;
    return at;
  }

  /** Collects a value up to its end or the end of the text, and returns the next position. */
  #collect(text: string, from: number): number {
    let [depth, isInString, isEscaped] = [this.#depth, this.#isInString, this.#isEscaped];
    let end = -1;
    for (let at = from; at < text.length && end < 0; at++) {
      const code = text.charCodeAt(at);
      if (isEscaped) isEscaped = false;
      else if (isInString) {
        isEscaped = code === BACKSLASH;
        isInString = code !== QUOTE;
        if (!isInString && depth === 0) end = at + 1;
      } else if (code === QUOTE) isInString = true;
      else if (code === OPEN_BRACE || code === OPEN_BRACKET) depth++;
      else if (code === CLOSE_BRACE || code === CLOSE_BRACKET) {
        if (--depth <= 0) end = depth === 0 ? at + 1 : at;
      } else if (depth === 0 && (code === COMMA || code <= SPACE)) end = at;
    }
    this.#isTooLong ||= this.#text.length > MAX_VALUE_CHARS;
    this.#text = this.#isTooLong ? '' : this.#text + text.slice(from, end < 0 ? text.length : end);
    if (end < 0) {
      [this.#depth, this.#isInString, this.#isEscaped] = [depth, isInString, isEscaped];
      return text.length;
    }
    this.#deliver();
    return end;
  }

  #deliver(): void {
    const frame = this.#frames.at(-1) ?? this.#root;
    const { key } = frame;
    let value: unknown;
    try {
      value = JSON.parse(this.#text);
    } catch {
      this.broken++;
    }
    this.#reset();
    if (!frame.isArray) frame.key = key === undefined ? (typeof value === 'string' ? value : '') : undefined;
    if (key !== undefined && value !== undefined) this.#visitor.value(frame.place, key, value);
  }

  #reset(): void {
    this.#isInValue = this.#isTooLong = this.#isInString = this.#isEscaped = false;
    this.#text = '';
    this.#depth = 0;
  }
}

/** The members of a JSON object; none for any other value. */
export function membersOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
}

/** The elements of a JSON array; none for any other value. */
export function elementsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** A JSON number, or a number in a string; else NaN. */
export function numberOf(value: unknown): number {
  return typeof value === 'number' ? value : typeof value === 'string' ? plainNumber(value) : Number.NaN;
}
