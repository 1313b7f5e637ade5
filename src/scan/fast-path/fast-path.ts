import { OPEN_BRACE } from '../../logs/chars.ts';
import type { LogEvent } from '../../logs/event.ts';
import type { FastPathParser, LazyEvent } from '../../logs/fast-path.ts';
import type { FormatContext } from '../../logs/formats/format.ts';
import { mayStartTrace } from '../../logs/formats/traces/joiner.ts';
import type { KeptTokens } from '../../templates/shape.ts';
import { shapeOfRecord } from '../record-shape.ts';
import { JsonFastPath } from './json.ts';
import { TextFastPath } from './text.ts';

/** Lines before this one are always fully parsed. */
const FIRST_LINE = 10_000;

/**
 * Skips parsing for text and JSON lines of a long log whose shape is already known. `K` is the data cached per
 * shape. Files with dateless timestamps are fully parsed, because each line's date follows from the previous one.
 */
export class FastPath<K> implements FastPathParser {
  readonly #kept: KeptTokens;
  readonly #text: TextFastPath<K>;
  readonly #json: JsonFastPath<K>;
  #isJson = false;

  /** @param headerSuffices whether the message and fields of a node's next record of this shape are unneeded. */
  constructor(kept: KeptTokens, headerSuffices: (info: K, node: string | undefined) => boolean) {
    this.#kept = kept;
    this.#text = new TextFastPath(kept, headerSuffices);
    this.#json = new JsonFastPath(kept);
  }

  matches(bytes: Buffer, start: number, end: number, line: number, context: FormatContext): boolean {
    if (line < FIRST_LINE || context.time.sawDateless) return false;
    this.#isJson = bytes[start] === OPEN_BRACE;
    return (this.#isJson ? this.#json : this.#text).matches(bytes, start, end, line, context);
  }

  read(): LazyEvent | undefined {
    return (this.#isJson ? this.#json : this.#text).read();
  }

  releaseBuffer(): void {
    this.#text.releaseBuffer();
    this.#json.releaseBuffer();
  }

  /** The cached data for a fast-path record. Undefined for a fully parsed one. */
  infoFor(event: LogEvent): K | undefined {
    return this.#text.infoFor(event) ?? this.#json.infoFor(event);
  }

  /** The shape of a fully parsed record. Reuses the hash of its first line. */
  shapeOf(event: LogEvent): number {
    return shapeOfRecord(event, this.#kept, this.#text.shapeOfLine(event.line));
  }

  /** Learns from a fully parsed record. */
  learn(event: LogEvent, info: K): void {
    if (event.rest === undefined && mayStartTrace(event)) return;
    this.#text.learn(event, info);
    this.#json.learn(event, info);
  }
}
