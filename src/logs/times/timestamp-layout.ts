import { Literal, viewOf } from '../text-search.ts';
import { codeAt } from './code-at.ts';
import type { TimestampParser } from './timestamp-parser.ts';

const ZERO = 48;
/** Digits that count for more (hours, days, a zone) are alike in many records: they have to stand as they stood. */
const MOST_MS = 600_000;
/** Characters behind a time that may have a part in how it is read. */
const BEHIND = 16;

/**
 * Reads times that are written like one that was read before, off the bytes of a line: what a digit counts for shows when
 * the parser reads the time with another digit in its place. Exact to a thousandth of a millisecond.
 */
export class TimestampLayout {
  readonly #length: number;
  /** Milliseconds that each digit counts for; 0 where the character has to be the one that stood there. */
  readonly #weights: number[];
  readonly #fixed: number[];
  /** The characters before the first that counts, mostly date and hour. */
  #lead = new Literal('');
  /** The time that the fixed characters make. */
  #baseMs = 0;

  private constructor(length: number) {
    this.#length = length;
    this.#weights = Array.from({ length }, () => 0);
    this.#fixed = Array.from({ length }, () => 0);
  }

  /** Length of the times, in bytes. */
  get length(): number {
    return this.#length;
  }

  /** Learns from the time at `start` of a text, which the parser can read. */
  static of(text: string, start: number, time: TimestampParser): TimestampLayout | undefined {
    const { sawZoneless, sawYearless, sawDateless } = time;
    if (!time.readAt(text, start) || time.local.isInRepeatedHour()) return undefined;
    const { ms, end } = time;
    // Positions are used as byte offsets, which holds for ASCII only.
    if (Buffer.byteLength(text.slice(start, end)) !== end - start) return undefined;
    const { guessed } = time.numericDates;
    const face = new TimestampLayout(end - start);
    for (let at = start; at < end; at++) {
      const i = at - start;
      const digit = codeAt(text, at) - ZERO;
      if (digit < 0 || digit > 9) continue;
      const before = face.#weights[i - 1] ?? 0;
      if (before > 0 && before <= 1) {
        face.#weights[i] = before / 10;
        continue;
      }
      const other = digit === 0 ? 1 : digit - 1;
      const changed = text.slice(0, at) + other + text.slice(at + 1, end + BEHIND);
      const weight = time.readAt(changed, start) && time.end === end ? (time.ms - ms) / (other - digit) : 0;
      if (weight >= 1 && weight <= MOST_MS) face.#weights[i] = Math.round(weight);
    }
    Object.assign(time, { ms, sawZoneless, sawYearless, sawDateless });
    time.numericDates.guessed = guessed;
    face.#setBase(Buffer.from(text.slice(start, end), 'latin1'), 0, ms);
    return face;
  }

  /** UTC milliseconds of the time at `at`; NaN where it is written otherwise. */
  read(bytes: Buffer, at: number, time: TimestampParser): number {
    const weights = this.#weights;
    const fixed = this.#fixed;
    let ms = this.#baseMs;
    if (at + this.#length > bytes.length) return Number.NaN;
    if (!this.#lead.matchesAt(viewOf(bytes), at)) return this.#readAnew(bytes, at, time);
    for (let i = this.#lead.length; i < weights.length; i++) {
      const c = bytes[at + i] ?? 0;
      const weight = weights[i] ?? 0;
      if (weight === 0) {
        if (c !== fixed[i]) return this.#readAnew(bytes, at, time);
      } else {
        const digit = c - ZERO;
        if (digit < 0 || digit > 9) return Number.NaN;
        ms += digit * weight;
      }
    }
    return ms;
  }

  /** Has the parser read a time of another hour, day or zone. */
  #readAnew(bytes: Buffer, at: number, time: TimestampParser): number {
    const text = bytes.toString('latin1', at, at + this.#length + BEHIND);
    if (!time.readAt(text, 0) || time.end !== this.#length) return Number.NaN;
    if (!time.local.isInRepeatedHour()) this.#setBase(bytes, at, time.ms);
    return time.ms;
  }

  #setBase(bytes: Buffer, at: number, ms: number): void {
    this.#baseMs = ms;
    const lead = this.#weights.findIndex((weight, i) => weight > 0 || (bytes[at + i] ?? 0) > 127);
    this.#lead = new Literal(bytes.toString('latin1', at, at + Math.max(0, lead)));
    for (let i = 0; i < this.#length; i++) {
      const c = bytes[at + i] ?? 0;
      this.#fixed[i] = c;
      this.#baseMs -= (this.#weights[i] ?? 0) * (c - ZERO);
    }
  }
}
