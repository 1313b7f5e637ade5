/** Reads the numbers that are more than a few digits and a short unit: `2m9.5s`, `0.012345678901234567s`, `9,010 ms`. */

import type { Quantity } from '#common/quantity';
import { MS_PER_UNIT } from '#common/units';

const DECIMAL = String.raw`\d{1,15}(?:\.\d{1,24})?(?:e-?\d{1,3})?`;
const NUMBER = new RegExp(`^${DECIMAL}$`, 'i');
const PART = new RegExp(`(${DECIMAL})([a-zµμ]{1,12})`, 'gy');
/** As Python and .NET print a duration. */
const CLOCK = /^(\d\d?):(\d\d):(\d\d(?:\.\d{1,9})?)$/;
const MAX_CHARS = 48;

/** One word as a number, or as a duration in milliseconds: `1.5e-05`, `1h2m3s`, `120msec`, `PT2M9S`, `0:02:09.5`. */
export function parseAmount(word: string): Quantity | undefined {
  if (word.length > MAX_CHARS) return undefined;
  if (NUMBER.test(word)) return { value: Number(word), unit: '' };
  const [, hours, minutes, seconds] = CLOCK.exec(word) ?? [];
  if (hours !== undefined)
    return { value: 1_000 * (3_600 * Number(hours) + 60 * Number(minutes) + Number(seconds)), unit: 'ms' };
  const parts = word.startsWith('PT') ? word.slice(2).toLowerCase() : word;
  let [value, length] = [0, 0];
  for (const [part, number, unit = ''] of parts.matchAll(PART)) {
    value += Number(number) * (MS_PER_UNIT.get(unit) ?? Number.NaN);
    length += part.length;
  }
  return length > 0 && length === parts.length && !Number.isNaN(value) ? { value, unit: 'ms' } : undefined;
}

const UNIT = `(?:${[...MS_PER_UNIT.keys()].join('|')})(?![\\w=])`;
/** Thousands are grouped by a comma, a space or an apostrophe, or by a point if the comma begins the fraction. */
const GROUPED = String.raw`\d{1,15}(?:[, ']\d{3}(?!\d)){0,3}(?:\.\d{1,24})?(?:,\d{1,9})?`;
const SPELLED_OUT = `${GROUPED} ?${UNIT}(?:(?:,| and)? ${GROUPED} ?${UNIT}){0,3}`;
const AT_START = new RegExp(`^${SPELLED_OUT}`, 'i');
const ANYWHERE = new RegExp(String.raw`(?<![\w.,:-])${SPELLED_OUT}`, 'gi');
const NUMBER_AND_UNIT = new RegExp(`(${GROUPED}) ?(${UNIT})`, 'gi');

/**
 * For the duration that a text begins with, what converts each of its numbers to milliseconds: `[1000, 1]` for
 * `9,010 ms`, and `[60000, 1000]` for `2 min 9 s`. Empty if there is none.
 */
export function partsOfDuration(text: string): number[] {
  const [duration = ''] = AT_START.exec(text) ?? [];
  return [...duration.matchAll(NUMBER_AND_UNIT)].flatMap(([, number = '', unit = '']) => {
    const unitMs = MS_PER_UNIT.get(unit.toLowerCase()) ?? 1;
    const groups = number.split(/[, ']/);
    const last = groups.at(-1) ?? '';
    const isFraction = number.endsWith(`,${last}`) && (!/^\d{3}(?:\.|$)/.test(last) || groups[0] === '0');
    const whole = isFraction ? groups.slice(0, -1) : groups;
    const factors = whole.map((group, i) => {
      const thousands = whole.length - 1 - i + Number(isFraction && group.includes('.'));
      return unitMs * 1_000 ** thousands;
    });
    return isFraction ? [...factors, unitMs / 10 ** last.length] : factors;
  });
}

/** A message in which a duration of several words is one number, so that it has the template of a shorter one. */
export function withPlainDurations(message: string): string {
  return message.replace(ANYWHERE, (duration) => {
    const parts = [...duration.matchAll(NUMBER_AND_UNIT)];
    const [last = duration, number = ''] = parts.at(-1) ?? [];
    return parts.length > 1 || /[, ']/.test(number) ? last.replace(number, '1') : duration;
  });
}
