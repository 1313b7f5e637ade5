/**
 * The byte reader on which all protocol parsers are written. A parser is a generator that reads as if all bytes were
 * there, and is suspended when a chunk runs out. For each message it calls `next`, `begin`, some reads, and `finish`,
 * and reports the message with `emit`. Only the first `MAX_MESSAGE_BYTES` of a message are kept, and the rest is
 * skipped.
 */

import { MAX_MESSAGE_BYTES, type Message } from './dissector.ts';

/** A parser, or a part of one. It yields when it needs the next chunk, and throws at bytes that it cannot read. */
export type Parser<Result = void> = Generator<void, Result>;

/** The parsers of the two sides of one connection. */
export interface Protocol {
  client(input: Input): Parser;
  server(input: Input): Parser;
  /** Set if, after a parser has failed, later bytes are shown only by their size, since they may hold secrets. */
  readonly hidesUnparsed?: boolean;
}

export const NO_BYTES: Buffer = Buffer.alloc(0);
export const LINE_FEED = 0x0a;
const CARRIAGE_RETURN = 0x0d;

/**
 * The bytes of one side, as a parser reads them. What a read returns does not depend on where the chunks end. It may
 * be a view of the current chunk, so a parser copies what it keeps past its next read.
 */
export class Input {
  /** Where the current message begins in the current chunk. */
  start = 0;
  /** What `start` was before the latest call of `next`. Unset if a message was emitted from there. */
  private earlierStart: number | undefined;
  private isStartUsed = false;
  private chunk = NO_BYTES;
  private at = 0;
  private isEnded = false;
  private messages: Message[] = [];
  /** Emits the current message. Unset once that is done. */
  private complete: (() => void) | undefined;
  private room = 0;
  /** What a read left out, to be skipped after the parser has used the part that it got. */
  private skippedBytes = 0;
  private skipsLine = false;
  private readonly parser: Parser;

  constructor(read: (input: Input) => Parser) {
    this.parser = read(this);
  }

  get isInMessage(): boolean {
    return this.complete !== undefined;
  }

  /** Gives the parser a chunk, or the end of the bytes, and lets it add to `messages`. Throws if the parser does. */
  feed(chunk: Buffer | undefined, messages: Message[]): void {
    this.chunk = chunk ?? NO_BYTES;
    this.isEnded = chunk === undefined;
    this.at = 0;
    this.start = 0;
    this.earlierStart = undefined;
    this.messages = messages;
    this.parser.next();
    this.chunk = NO_BYTES;
  }

  /** Waits for the first byte of the next message, and returns it without consuming it. */
  *next(): Parser<number> {
    const byte = yield* this.peek();
    this.earlierStart = this.isStartUsed ? undefined : this.start;
    this.isStartUsed = false;
    this.start = this.at;
    return byte;
  }

  /** Waits for a byte within a message, and returns it without consuming it. */
  *peek(): Parser<number> {
    if (this.isBehind()) yield* this.catchUp();
    while (this.at >= this.chunk.length) yield;
    return this.chunk[this.at] ?? 0;
  }

  /** Says that the bytes since `next` continue those before them, as a later frame of the same message does. */
  resume(): void {
    this.start = this.earlierStart ?? this.start;
  }

  /** Opens a message. `complete` is called once: by `finish`, or when the message reaches the limit of its size. */
  begin(complete: () => void): void {
    this.complete = complete;
    this.room = MAX_MESSAGE_BYTES;
  }

  finish(): void {
    const { complete } = this;
    this.complete = undefined;
    complete?.();
  }

  emit(words: string, facts: Omit<Partial<Message>, 'words' | 'start'> = {}): Message {
    const message = { words, start: this.start, ...facts };
    this.messages.push(message);
    this.isStartUsed = true;
    return message;
  }

  /** Consumes `count` bytes, and returns the first `kept`. An infinite count reads to the end of the side's bytes. */
  *bytes(count: number, kept = count): Parser<Buffer> {
    if (this.isBehind()) yield* this.catchUp();
    let bytes = this.take(kept);
    if (bytes.length < kept) {
      const parts = [Buffer.from(bytes)];
      for (let missing = kept - bytes.length; missing > 0; missing -= bytes.length) {
        yield;
        if (this.isEnded && count === Infinity) break;
        bytes = this.take(missing);
        parts.push(Buffer.from(bytes));
      }
      bytes = Buffer.concat(parts);
    }
    this.skippedBytes = count - kept;
    return bytes;
  }

  /** Consumes `count` bytes, and returns those that fit into the current message. */
  *payload(count: number): Parser<Buffer> {
    if (this.isBehind()) yield* this.catchUp();
    return yield* this.bytes(count, this.complete ? Math.min(count, this.room) : 0);
  }

  /** Consumes at least one byte and at most `count`: as many as have arrived. */
  *some(count: number): Parser<Buffer> {
    yield* this.peek();
    return this.take(count);
  }

  /** Consumes all up to the end of a mark. */
  *skipThrough(mark: Buffer): Parser {
    for (let tail = NO_BYTES; ;) {
      yield* this.peek();
      const bytes = Buffer.concat([tail, this.chunk.subarray(this.at)]);
      const at = bytes.indexOf(mark);
      this.advance(at < 0 ? Infinity : at + mark.length - tail.length);
      if (at >= 0) return;
      tail = bytes.subarray(-mark.length);
    }
  }

  /** Consumes a line, and returns it without its end, cut to the size of a message. */
  *line(endsWithConnection = false): Parser<Buffer> {
    if (this.isBehind()) yield* this.catchUp();
    const parts: Buffer[] = [];
    for (let missing = MAX_MESSAGE_BYTES; ; yield) {
      const length = this.chunk.indexOf(LINE_FEED, this.at) - this.at;
      const isWhole = length >= 0 && length < missing;
      const part = this.take(isWhole ? length : missing);
      missing -= part.length;
      if (isWhole || missing === 0 || (this.isEnded && endsWithConnection)) {
        this.skipsLine = missing === 0;
        if (isWhole) this.advance(1);
        const line = parts.length > 0 ? Buffer.concat([...parts, part]) : part;
        return line[line.length - 1] === CARRIAGE_RETURN ? line.subarray(0, -1) : line;
      }
      parts.push(Buffer.from(part));
    }
  }

  private advance(count: number): number {
    const length = Math.min(count, this.chunk.length - this.at);
    this.at += length;
    this.room -= length;
    return length;
  }

  private take(count: number): Buffer {
    const from = this.at;
    return this.advance(count) > 0 ? this.chunk.subarray(from, this.at) : NO_BYTES;
  }

  private isBehind(): boolean {
    return this.skippedBytes > 0 || this.skipsLine || (this.room <= 0 && this.isInMessage);
  }

  private *catchUp(): Parser {
    if (this.room <= 0) this.finish();
    while (this.skippedBytes > 0) {
      this.skippedBytes -= this.advance(this.skippedBytes);
      if (this.skippedBytes > 0) yield;
    }
    while (this.skipsLine) {
      const end = this.chunk.indexOf(LINE_FEED, this.at);
      this.skipsLine = end < 0;
      this.advance(this.skipsLine ? Infinity : end + 1 - this.at);
      if (this.skipsLine) yield;
    }
    if (this.room <= 0) this.finish();
  }
}
