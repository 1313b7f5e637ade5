/**
 * Parses numbers with units in log text, such as `312ms` and `512MB`, into milliseconds and bytes, so that they can
 * be compared.
 */

import { codeAt, DOT, isDigit, MINUS } from './chars.ts';
import { BYTES_PER_UNIT, MS_PER_UNIT } from './units.ts';

export const MIB = 2 ** 20;

/** A number with its unit; durations in milliseconds, sizes in bytes. */
export interface Quantity {
  value: number;
  unit: '' | 'ms' | 'B' | '%';
}

interface Unit {
  factor: number;
  unit: Quantity['unit'];
}

const UNITS = new Map<string, Unit>([
  ['', { factor: 1, unit: '' }],
  ['%', { factor: 1, unit: '%' }],
  ...Array.from(BYTES_PER_UNIT, ([name, factor]): [string, Unit] => [name, { factor, unit: 'B' }]),
  ...Array.from(MS_PER_UNIT, ([name, factor]): [string, Unit] => [name, { factor, unit: 'ms' }]),
  ['M', { factor: MIB, unit: 'B' }],
]);
// Beside a number, these are far more often part of an id or a date: `3d`, `2026T`, `2pi`.
for (const name of ['d', 't', 'pi']) UNITS.delete(name);

/** Looks up a unit by its name, in any case, except that `m` is a minute and `M` a mebibyte. */
export function findUnit(word: string): Unit | undefined {
  return UNITS.get(word) ?? UNITS.get(word.toLowerCase());
}

/** Words that end a name without being its unit: `rtt_min`, `start_hour`, `top_k`. */
const NO_SUFFIX = /^(?:[^s]|min|minute|hour|hr|day|byte)$/;

/** The unit that the last word of a field's name stands for: `ms` of `latency_ms`. @param word in lowercase */
export function unitOfSuffix(word: string): Unit | undefined {
  return NO_SUFFIX.test(word) ? undefined : UNITS.get(word);
}

/**
 * Reads `text[from, to)` as one number with an optional unit: `12`, `-3.5`, `80%`, `312.3ms`, `512MB`, `1m30.5s`.
 * Undefined where the text is anything else.
 */
export function parseQuantity(text: string, from = 0, to = text.length): Quantity | undefined {
  let at = from;
  let sign = 1;
  if (codeAt(text, at) === MINUS) {
    sign = -1;
    at++;
  }
  let value = 0;
  let unit: Quantity['unit'] = '';
  let parts = 0;
  while (at < to) {
    const start = at;
    let dots = 0;
    let code = text.charCodeAt(at);
    while (at < to && (isDigit(code) || (code === DOT && dots++ === 0 && at > start)))
      code = codeAt(text, ++at);
    if (at === start || text.charCodeAt(at - 1) === DOT) return undefined;
    const number = parseDecimal(text, start, at);
    const unitStart = at;
    while (at < to && !isDigit(text.charCodeAt(at))) at++;
    const found = findUnit(unitStart === at ? '' : text.slice(unitStart, at));
    if (found === undefined) return undefined;
    if (parts > 0 && (found.unit !== 'ms' || unit !== 'ms')) return undefined;
    unit = found.unit;
    value += number * found.factor;
    parts++;
  }
  return parts === 0 ? undefined : { value: sign * value, unit };
}

/** Milliseconds of a duration with a unit: `18ms`, `0.018 s`, `1m2.5s`. Undefined for any other text. */
export function parseDurationMs(text: string): number | undefined {
  const quantity = parseQuantity(text.includes(' ') ? text.replace(' ', '') : text);
  return quantity?.unit === 'ms' ? quantity.value : undefined;
}

/** Decimal digits with at most one point. */
function parseDecimal(text: string, from: number, to: number): number {
  let digits = 0;
  let scale = 0;
  for (let i = from; i < to; i++) {
    const code = text.charCodeAt(i);
    if (code === DOT) scale = 1;
    else {
      digits = digits * 10 + (code - 48);
      scale *= 10;
    }
  }
  return scale > 1 ? digits / scale : digits;
}
