import type { LogEvent } from '../event.ts';
import type { FormatContext } from '../formats/format.ts';
import { labelOf } from '../lazy-event.ts';
import type { RowValues } from './record-table.ts';

/** A line of UTF-8 in `bytes[start, end)`, without its terminator. */
export interface Line {
  bytes: Buffer;
  start: number;
  end: number;
}

/**
 * Reads a row from the bytes of a line that resembles earlier ones. It interprets nothing itself: all that it knows
 * it has learned from the parsers.
 */
export interface LineMatcher {
  /** Fills `row` and returns true, or returns false if the line must be parsed. */
  match(line: Line, context: FormatContext, row: RowValues): boolean;
  /** Learns from a line that the parsers read as one whole record with these values. */
  learn(line: Line, context: FormatContext, event: LogEvent, row: RowValues): void;
  /** Forgets what holds only for the current file. */
  reset(): void;
}

/** A 53-bit hash that takes its input in parts: FNV-1a in two lanes. */
export class Hasher {
  #low = 0;
  #high = 0;

  start(seed: number): void {
    this.#low = 0x811c9dc5 ^ seed;
    this.#high = (seed / 0x1_0000_0000) | 0;
  }

  add(bytes: Uint8Array, start: number, end: number): void {
    let low = this.#low;
    let high = this.#high;
    for (let at = start; at < end; at++) {
      low = Math.imul(low ^ (bytes[at] ?? 0), 0x01000193);
      high = Math.imul(((high << 13) | (high >>> 19)) ^ low, 0x5bd1e995);
    }
    this.#low = Math.imul(low, 0x01000193);
    this.#high = high;
  }

  get value(): number {
    return (this.#high >>> 11) * 0x1_0000_0000 + (this.#low >>> 0);
  }
}

const hasher = new Hasher();
const MAX_REMEMBERED = 10_000;
const labelHashes = new Map<string, number>();

/** Equal for records with equal labels, in any process. */
export function labelHash(event: LogEvent): number {
  const { level, node, resource, origin, program, format, hasRest, hasOwn, hasEnvelope, isPlainJson } =
    labelOf(event);
  const flags = +hasRest + 2 * +hasOwn + 4 * +hasEnvelope + 8 * +isPlainJson;
  const writer = resource ? `${resource.service}\0${resource.host}\0${resource.isDeclared}` : '';
  const key = `${writer}${flags}${level}\0${format}\0${node ?? '\n'}\0${program ?? '\n'}\0${origin ?? '\n'}`;
  const known = labelHashes.get(key);
  if (known !== undefined) return known;
  const bytes = Buffer.from(key);
  hasher.start(0);
  hasher.add(bytes, 0, bytes.length);
  if (labelHashes.size >= MAX_REMEMBERED) labelHashes.clear();
  labelHashes.set(key, hasher.value);
  return hasher.value;
}
