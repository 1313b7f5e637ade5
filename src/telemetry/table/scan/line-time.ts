/**
 * Finds where a line has its time, and reads the times of further lines of its form from their bytes. A place is where
 * a timestamp stands among the slots, and a layout is the positions of its digits.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`. An
 * envelope is what a collector such as Docker wraps around a line.
 */

import { isDigit, isLetterOrDigit, isUpper } from '#common/chars';
import { TimestampLayout } from '#formats/logs/times/timestamp-layout';
import type { TimestampParser } from '#formats/logs/times/timestamp-parser';
import { Hash, HashMap } from '../hashing.ts';
import type { SlotRange } from './forms.ts';
import type { LineScanner } from './line-scanner.ts';

/** The place of a timestamp, which reaches `before` bytes before its first slot and `after` bytes past its last. */
export interface TimePlace extends SlotRange {
  before: number;
  after: number;
  /** By length in bytes, since fractions and hours may lack their zeros. Places with the same syntax share it. */
  layouts: (TimestampLayout | undefined)[];
}

/** The names of a weekday and a month may precede the first number. */
const MAX_NAME_BYTES = 24;
/** No timestamp is longer, with the text that decides where it ends. */
const MAX_TIME_BYTES = 64;
/** A line has its own time among its first slots, unless that is a JSON member. */
const MAX_HEADER_SLOTS = 16;
/** Times may differ by rounding, because a fraction is summed in another order. */
export const TOLERANCE_MS = 0.001;

export class LineTimes {
  readonly #scanner: LineScanner;
  readonly #layoutsBySyntax = new HashMap<TimePlace['layouts']>();
  /** The layouts that have a date of the current file in them. */
  readonly #used = new Set<TimePlace['layouts']>();
  readonly #hash = new Hash();

  constructor(scanner: LineScanner) {
    this.#scanner = scanner;
  }

  /** Forgets the dates that were read, because the next file may have another zone or year. */
  startFile(): void {
    for (const layouts of this.#used) layouts.length = 0;
    this.#used.clear();
  }

  /**
   * The places in the scanned line that read as a given time.
   * @param parser is left in an arbitrary state
   * @param isDated whether the line has a date, so that its time of day alone is not its time
   */
  find(timeMs: number, parser: TimestampParser, isDated: boolean = false): TimePlace[] {
    const { bytes, starts, ends, members, slots, start, end } = this.#scanner;
    const places: TimePlace[] = [];
    const hasTimeMember = members.some((member, slot) => slot < slots && member?.isTime);
    for (let slot = 0; slot < slots; slot++) {
      const [slotStart, slotEnd] = [starts[slot] ?? 0, ends[slot] ?? 0];
      const isMember = members[slot] !== undefined;
      // Other members count only in an object without a usual name for its time.
      if (hasTimeMember && members[slot]?.isTime === false) continue;
      if (isMember ? !mayBeTime(bytes, slotStart, slotEnd) : !this.#leadsToClock(slot)) continue;
      const from = isMember ? slotStart : Math.max(ends[slot - 1] ?? start, slotStart - MAX_NAME_BYTES);
      const text = bytes.toString('latin1', from, Math.min(end, slotStart + MAX_TIME_BYTES));
      // A timestamp starts at a word, or behind the letter of a level.
      for (let at = 0; at <= slotStart - from + 1; at++) {
        if (at > 0 && at <= slotStart - from && isLetterOrDigit(text.charCodeAt(at - 1))) continue;
        if (at > slotStart - from && !isUpper(text.charCodeAt(at - 1))) break;
        parser.sawDateless = false;
        if (!parser.readAt(text, at) || Math.abs(parser.ms - timeMs) > TOLERANCE_MS) continue;
        if (isDated && parser.sawDateless) continue;
        const place = this.#placeOf(slot, from + at, from + parser.end);
        if (place !== undefined) places.push(place);
        slot = place?.last ?? slot;
        break;
      }
    }
    return places;
  }

  /** The time at a place in the scanned line. NaN if there is none. */
  read(place: TimePlace, parser: TimestampParser): number {
    const { bytes, starts, ends } = this.#scanner;
    const start = (starts[place.first] ?? 0) - place.before;
    const length = (ends[place.last] ?? 0) + place.after - start;
    const timeMs = place.layouts[length]?.read(bytes, start, parser) ?? Number.NaN;
    return Number.isNaN(timeMs) ? this.#parse(place, start, length, parser) : timeMs;
  }

  #parse({ layouts }: TimePlace, start: number, length: number, parser: TimestampParser): number {
    const { bytes, end } = this.#scanner;
    const at = Math.min(1, start - this.#scanner.start);
    const text = bytes.toString('latin1', start - at, Math.min(end, start + MAX_TIME_BYTES));
    // An envelope may supply the zone or the year, so only the full parsers may record that one is missing.
    const { sawZoneless, sawYearless } = parser;
    const timeMs = parser.readAt(text, at) && parser.end === at + length ? parser.ms : Number.NaN;
    Object.assign(parser, { sawZoneless, sawYearless });
    // The day of a time without a date follows from the line before it, so the parser must see each such time.
    if (!Number.isNaN(timeMs) && !parser.sawDateless) {
      layouts[length] ??= TimestampLayout.of(text, at, parser);
      this.#used.add(layouts);
    }
    return timeMs;
  }

  /**
   * Whether a slot may start a timestamp: it is early in the line, and it or one of the next three may be a time of
   * day. Three slots leave room for a date that is written in separate numbers.
   */
  #leadsToClock(slot: number): boolean {
    const { bytes, starts, ends, slots } = this.#scanner;
    for (let next = slot; next < Math.min(slots, slot + 4, MAX_HEADER_SLOTS); next++) {
      const start = starts[next] ?? 0;
      if (
        (ends[next] ?? 0) - start >= '0:00'.length &&
        (isDigit(bytes[start] ?? 0) || isDigit(bytes[start + 1] ?? 0))
      )
        return true;
    }
    return false;
  }

  /** Undefined if the timestamp ends within a slot, whose other part could then be anything. */
  #placeOf(first: number, start: number, end: number): TimePlace | undefined {
    const { bytes, starts, ends, slots } = this.#scanner;
    let last = first;
    while (last + 1 < slots && (starts[last + 1] ?? 0) < end) last++;
    const after = end - (ends[last] ?? 0);
    if (after < 0) return undefined;
    const hash = this.#hash.start(0);
    for (let at = start; at < end; at++) if (!isDigit(bytes[at] ?? 0)) hash.addInt(bytes[at] ?? 0);
    const layouts = this.#layoutsBySyntax.get(hash) ?? this.#layoutsBySyntax.add(hash, []);
    return { first, last, before: (starts[first] ?? 0) - start, after, layouts };
  }
}

/** Whether a JSON value is as long as a timestamp, and has a digit where one does. */
function mayBeTime(bytes: Buffer, start: number, end: number): boolean {
  if (end - start < '0:00:00'.length || end - start > MAX_TIME_BYTES) return false;
  return isDigit(bytes[start] ?? 0) || bytes.subarray(start, end).includes(':');
}
