/**
 * A fast path for the timestamps of lines that look alike. A layout says which characters of a timestamp are
 * fixed, and gives each other digit a weight: the milliseconds that one unit of it adds, such as 10,000 for
 * the tens of seconds.
 */
import { codeAt } from '#common/chars';
import { Literal, viewOf } from '#common/text-search';
import type { TimestampParser } from './timestamp-parser.ts';

const ZERO = 48;
/** The highest weight of a variable digit. Higher ones (hours, days, the zone) rarely change and count as fixed. */
const MAX_WEIGHT_MS = 600_000;
/** The number of characters after a timestamp that may affect how it is parsed. */
const LOOKAHEAD_CHARS = 16;

/**
 * Parses timestamps straight from the bytes of a line, given one example of their layout. The weight of each digit is
 * learned by changing it and parsing the example again. Exact to a microsecond.
 */
export class TimestampLayout {
  readonly #length: number;
  /** The weight of each digit in milliseconds; 0 for a character that must equal the one in `#fixed`. */
  readonly #weights: number[];
  readonly #fixed: number[];
  /** The fixed characters before the first weighted digit, usually date and hour. */
  #prefix = new Literal('');
  /** The time that the fixed characters represent. */
  #baseMs = 0;

  private constructor(length: number) {
    this.#length = length;
    this.#weights = Array.from({ length }, () => 0);
    this.#fixed = Array.from({ length }, () => 0);
  }

  /** The length of a timestamp in bytes. */
  get length(): number {
    return this.#length;
  }

  /** Learns the layout of the timestamp at `start`; undefined if it cannot serve as an example. */
  static of(text: string, start: number, time: TimestampParser): TimestampLayout | undefined {
    const { sawZoneless, sawYearless, sawDateless } = time;
    if (!time.readAt(text, start) || time.local.isInRepeatedHour()) return undefined;
    const { ms, end } = time;
    // Positions are used as byte offsets, which holds for ASCII only.
    if (Buffer.byteLength(text.slice(start, end)) !== end - start) return undefined;
    const { guessed } = time.numericDates;
    const layout = new TimestampLayout(end - start);
    for (let at = start; at < end; at++) {
      const i = at - start;
      const digit = codeAt(text, at) - ZERO;
      if (digit < 0 || digit > 9) continue;
      const before = layout.#weights[i - 1] ?? 0;
      // Each digit after the milliseconds weighs a tenth of the digit before it.
      if (before > 0 && before <= 1) {
        layout.#weights[i] = before / 10;
        continue;
      }
      const other = digit === 0 ? 1 : digit - 1;
      const changed = text.slice(0, at) + other + text.slice(at + 1, end + LOOKAHEAD_CHARS);
      const weight = time.readAt(changed, start) && time.end === end ? (time.ms - ms) / (other - digit) : 0;
      if (weight >= 1 && weight <= MAX_WEIGHT_MS) layout.#weights[i] = Math.round(weight);
    }
    Object.assign(time, { ms, sawZoneless, sawYearless, sawDateless });
    time.numericDates.guessed = guessed;
    layout.#setBase(Buffer.from(text.slice(start, end), 'latin1'), 0, ms);
    return layout;
  }

  /** UTC milliseconds of the timestamp at `at`; NaN if it has another layout. */
  read(bytes: Buffer, at: number, time: TimestampParser): number {
    const weights = this.#weights;
    const fixed = this.#fixed;
    // Summed apart from the base, so that the fraction is rounded once, as in the parser.
    let ms = 0;
    if (at + this.#length > bytes.length) return Number.NaN;
    if (!this.#prefix.matchesAt(viewOf(bytes), at)) return this.#reparse(bytes, at, time);
    for (let i = this.#prefix.length; i < weights.length; i++) {
      const c = bytes[at + i] ?? 0;
      const weight = weights[i] ?? 0;
      if (weight === 0) {
        if (c !== fixed[i]) return this.#reparse(bytes, at, time);
      } else {
        const digit = c - ZERO;
        if (digit < 0 || digit > 9) return Number.NaN;
        ms += digit * weight;
      }
    }
    return this.#baseMs + ms;
  }

  /** Uses the full parser for another hour, day or zone. Its flags are kept: an envelope may supply what is missing. */
  #reparse(bytes: Buffer, at: number, time: TimestampParser): number {
    // The byte before a timestamp may decide how it is parsed, too.
    const before = Math.min(1, at);
    const text = bytes.toString('latin1', at - before, at + this.#length + LOOKAHEAD_CHARS);
    const { sawZoneless, sawYearless } = time;
    const isRead = time.readAt(text, before);
    time.sawZoneless = sawZoneless;
    time.sawYearless = sawYearless;
    if (!isRead || time.end !== before + this.#length) return Number.NaN;
    if (!time.local.isInRepeatedHour()) this.#setBase(bytes, at, time.ms);
    return time.ms;
  }

  #setBase(bytes: Buffer, at: number, ms: number): void {
    let weightedMs = 0;
    const prefix = this.#weights.findIndex((weight, i) => weight > 0 || (bytes[at + i] ?? 0) > 127);
    this.#prefix = new Literal(bytes.toString('latin1', at, at + Math.max(0, prefix)));
    for (let i = 0; i < this.#length; i++) {
      const c = bytes[at + i] ?? 0;
      this.#fixed[i] = c;
      weightedMs += (this.#weights[i] ?? 0) * (c - ZERO);
    }
    this.#baseMs = Math.round(ms - weightedMs);
  }
}
