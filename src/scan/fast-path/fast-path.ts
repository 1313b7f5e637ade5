import type { LogEvent } from '../../logs/event.ts';
import type { FastPathParser, LazyEvent } from '../../logs/fast-path.ts';
import type { FormatContext } from '../../logs/formats/format.ts';
import { OPEN_BRACE } from '../../logs/formats/text/chars.ts';
import { mayStartTrace } from '../../logs/formats/traces/joiner.ts';
import type { KeptTokens } from '../../templates/shape.ts';
import { shapeOfRecord } from '../record-shape.ts';
import { JsonGlimpses } from './json.ts';
import { TextGlimpses } from './text.ts';

/** Lines before this one are all read wholly. */
const FIRST_LINE = 10_000;

/**
 * Spares the work on lines of a long log that are like many before them, plain or JSON; `K` is their kind. Files whose times
 * have no date are read wholly, since the day of each follows from the one read before.
 */
export class Glimpses<K> implements FastPathParser {
  readonly #kept: KeptTokens;
  readonly #text: TextGlimpses<K>;
  readonly #json: JsonGlimpses<K>;
  #isJson = false;

  /** `isEnough`: whether of the next record of a kind by that stream neither message nor fields are of interest. */
  constructor(kept: KeptTokens, isEnough: (kind: K, node: string | undefined) => boolean) {
    this.#kept = kept;
    this.#text = new TextGlimpses(kept, isEnough);
    this.#json = new JsonGlimpses(kept);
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

  /** The kind of a record that was glimpsed at; undefined for one that was read wholly. */
  kindOf(event: LogEvent): K | undefined {
    return this.#text.kindOf(event) ?? this.#json.kindOf(event);
  }

  /** Shape of a record that was read wholly; its first line is not hashed twice. */
  shapeOf(event: LogEvent): number {
    return shapeOfRecord(event, this.#kept, this.#text.shapeOfLine(event.line));
  }

  /** Takes in a record that was read wholly, and its kind. */
  learn(event: LogEvent, kind: K): void {
    if (event.rest === undefined && mayStartTrace(event)) return;
    this.#text.learn(event, kind);
    this.#json.learn(event, kind);
  }
}
