import { DOT, MINUS } from '../../common/chars.ts';
import { parseDurationMs } from '../../common/quantity.ts';
import { type DecimalMark, readDigits } from '../../input/tables/numbers.ts';
import { knownUnit, parseUnit, type Unit } from './units.ts';

const MISSING =
  /^(?:|[-–—?.:]+|n\/?a|n\.a\.|[+-]?nan|null|nil|none|undefined|no data|no value|missing|<(?:unknown|none)>|-- \/ --|#[\p{L}\d/!?_ ]{1,14}|#+)$/iu;
const INFINITE = /^[+-]?(?:inf(?:inity)?|∞)$/i;
/** A sign, digits with marks between them, and an exponent. */
const NUMBER = /^([+-]?)[$€£]?(\d+(?:[.,' ]\d+)*\.?|[.,]\d+)(e[+-]?\d+)?/i;
const MAX_CELL_CHARS = 64;
const MAX_CACHED_UNITS = 256;

const ZERO = 48;
/** Up to this many digits, the integer and the power of ten are exact, and so is their rounded quotient. */
const EXACT_DIGITS = 15;

/** Like `Number` on a part of a text, but several times faster for short decimals, and NaN for an empty part. */
export function plainNumber(text: string, from: number = 0, to: number = text.length): number {
  const start = text.charCodeAt(from) === MINUS ? from + 1 : from;
  let digits = 0;
  let scale = 0;
  let at = start;
  for (; at < to && at - start < EXACT_DIGITS; at++) {
    const digit = text.charCodeAt(at) - ZERO;
    if (digit >= 0 && digit <= 9) {
      digits = digits * 10 + digit;
      scale *= 10;
    } else if (digit === DOT - ZERO && scale === 0 && at > start) scale = 1;
    else break;
  }
  if (at < to) return Number(text.slice(from, to));
  return at > start ? (start > from ? -digits : digits) / (scale || 1) : Number.NaN;
}

/** Whether a trimmed cell says that there is no value. */
export function isMissing(cell: string): boolean {
  return MISSING.test(cell);
}

/** Parses cells as people and spreadsheets write numbers. After `read`, the fields describe that cell. */
export class NumberReader {
  unit: Unit | undefined;
  /** The decimal mark that the cell proves; `either` for `1,234` and `1.234`. */
  mark: DecimalMark | 'either' | undefined;
  readonly #units = new Map<string, Unit | undefined>();

  /**
   * @param decimal decides cells that can be read in two ways
   * @returns undefined if the trimmed cell is not a number
   */
  read(cell: string, decimal: DecimalMark): number | undefined {
    this.unit = this.mark = undefined;
    if (cell.length > MAX_CELL_CHARS) return undefined;
    const text = /[^ -~]/.test(cell) ? cell.normalize('NFKC').replace('−', '-').replaceAll('’', "'") : cell;
    const [number = '', sign, digits, exponent = ''] = NUMBER.exec(text) ?? [];
    if (digits === undefined) return INFINITE.test(text) ? Infinity : undefined;
    const suffix = text.slice(number.length).trimStart();
    if (suffix !== '') {
      this.unit = this.#unitOf(suffix);
      if (this.unit === undefined) return this.#readDuration(text);
    }
    const plain = readDigits(digits, exponent === '' ? decimal : undefined);
    this.mark = plain?.mark;
    return plain && Number(sign + plain.digits + exponent);
  }

  /** `1m30s` */
  #readDuration(text: string): number | undefined {
    const ms = parseDurationMs(text);
    if (ms !== undefined) this.unit = knownUnit('ms');
    return ms;
  }

  #unitOf(suffix: string): Unit | undefined {
    if (!this.#units.has(suffix)) {
      if (this.#units.size >= MAX_CACHED_UNITS) this.#units.clear();
      this.#units.set(suffix, parseUnit(suffix));
    }
    return this.#units.get(suffix);
  }
}

const probe = new NumberReader();

/** The parts of `320MiB / 2GiB` or `2|0`. Around a slash without blanks both need a unit, since `1/3` may be a date or a fraction. */
export function splitPair(cell: string): string[] | undefined {
  if (!cell.includes('/')) return /^(\d{1,20})\|(\d{1,20})$/.exec(cell)?.slice(1);
  const isSpaced = cell.includes(' / ');
  const parts = cell.split(isSpaced ? ' / ' : '/', 3);
  const isPart = (part: string): boolean =>
    probe.read(part, '.') !== undefined && (isSpaced || probe.unit !== undefined);
  return parts.length === 2 && parts.every(isPart) ? parts : undefined;
}

/** Whether a trimmed cell is a number, with or without a unit, or a pair of them. */
export function isQuantity(cell: string): boolean {
  return (
    !Number.isNaN(plainNumber(cell)) || probe.read(cell, '.') !== undefined || splitPair(cell) !== undefined
  );
}
