/**
 * Parses the text of a cell as a number with an optional unit: `1,234.5`, `12 ms`, `1m30s`, `320MiB / 2GiB`. The
 * table readers use this to read values, and to tell columns of numbers from columns of text.
 */

import { LRUCache } from 'lru-cache';
import { parseDurationMs } from '#common/quantity';
import { type DecimalMark, readDigits } from '#formats/tables/numbers';
import { knownUnit, parseUnit, type Unit } from './units.ts';

const MISSING =
  /^(?:|[-–—?.:]+|n\/?a|n\.a\.|[+-]?nan|null|nil|none|undefined|no data|no value|missing|<(?:unknown|none)>|-- \/ --|#[\p{L}\d/!?_ ]{1,14}|#+)$/iu;
const INFINITE = /^[+-]?(?:inf(?:inity)?|∞)$/i;
/** A sign, digits with marks between them, and an exponent. */
const NUMBER = /^([+-]?)[$€£]?(\d+(?:[.,' ]\d+)*\.?|[.,]\d+)(e[+-]?\d+)?/i;
const MAX_CELL_CHARS = 64;
const unitsBySuffix = new LRUCache<string, { unit: Unit | undefined }>({
  max: 256,
  memoMethod: (suffix) => ({ unit: parseUnit(suffix) }),
});

/** Like `Number`, but NaN for an empty text. */
export function plainNumber(text: string): number {
  return text === '' ? Number.NaN : Number(text);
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
      this.unit = unitsBySuffix.memo(suffix).unit;
      if (this.unit === undefined) return this.#readDuration(text);
    }
    const plain = readDigits(digits, exponent === '' ? decimal : undefined);
    this.mark = plain?.mark;
    return plain && Number(sign + plain.digits + exponent);
  }

  /** Reads a duration of several parts, such as `1m30s`, as milliseconds. */
  #readDuration(text: string): number | undefined {
    const ms = parseDurationMs(text);
    if (ms !== undefined) this.unit = knownUnit('ms');
    return ms;
  }
}

const probe = new NumberReader();

/** The parts of `320MiB / 2GiB`. Around a slash without blanks both need a unit, since `1/3` may be a date or a fraction. */
export function splitPair(cell: string): string[] | undefined {
  if (!cell.includes('/')) return undefined;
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
