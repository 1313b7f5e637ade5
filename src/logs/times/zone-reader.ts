import { codeAt } from './code-at.ts';
import { fourDigits, isDigit, isLetter, isUpper, twoDigits } from './digits.ts';
import { zoneMinutes } from './zones.ts';

/** No offset from UTC in minutes. */
export const NO_ZONE = -10_000;
const SPACE = 32;
const PLUS = 43;
const MINUS = 45;
const DOT = 46;
const COLON = 58;
const UPPER_Z = 90;
const NAMED_OFFSET = /([+-])(1[0-4]|0?\d)(?::?([0-5]\d))?(?!\w)/y;

/** Reads the zone behind a clock. After a call that did not give `NO_ZONE`, `end` is the position behind the zone. */
export class ZoneReader {
  end = 0;

  /** Minutes east of Greenwich of the zone written at `pos` (`Z`, `+02:00`, ` -0500`, ` CET`), or `NO_ZONE`. */
  read(text: string, pos: number): number {
    let at = pos;
    let c = codeAt(text, at);
    const spaced = c === SPACE;
    if (spaced) c = codeAt(text, ++at);
    if (c === PLUS || c === MINUS) return this.#offsetAt(text, at, c, spaced);
    if (!isUpper(c)) return NO_ZONE;
    let end = at + 1;
    while (isUpper(codeAt(text, end)) && end < at + 5) end++;
    const length = end - at;
    if (c === UPPER_Z && length === 1 && !isLetter(codeAt(text, end))) {
      this.end = end;
      return 0;
    }
    const after = codeAt(text, end);
    if (length < 3 || !canEndZone(codeAt(text, end - 1)) || isLetter(after) || isDigit(after)) return NO_ZONE;
    const minutes = zoneMinutes(text.slice(at, end));
    if (minutes === undefined) return NO_ZONE;
    this.end = end;
    return minutes === 0 && (after === PLUS || after === MINUS) ? this.#offsetFromUtc(text, end) : minutes;
  }

  /** The offset in `GMT+1`, `UTC-05:00` or `GMT+0530`; 0 if none is at `pos`. */
  #offsetFromUtc(text: string, pos: number): number {
    NAMED_OFFSET.lastIndex = pos;
    const [, sign, hours, minutes = 0] = NAMED_OFFSET.exec(text) ?? [];
    if (sign === undefined) return 0;
    this.end = NAMED_OFFSET.lastIndex;
    return (Number(hours) * 60 + Number(minutes)) * (sign === '-' ? -1 : 1);
  }

  #offsetAt(text: string, pos: number, sign: number, spaced: boolean): number {
    const hours = twoDigits(text, pos + 1);
    if (hours < 0 || hours > 14) return NO_ZONE;
    let at = pos + 3;
    const colon = codeAt(text, at) === COLON;
    const minutes = twoDigits(text, colon ? at + 1 : at);
    if (minutes >= 0 && minutes < 60) at += colon ? 3 : 2;
    else if (spaced) return NO_ZONE;
    const after = codeAt(text, at);
    if (isDigit(after) || isLetter(after)) return NO_ZONE;
    this.end = at;
    const total = hours * 60 + Math.max(0, minutes);
    return sign === MINUS ? -total : total;
  }
}

/** The last letters of zone names: T, C, D, K, B, Z; those of most levels are others. */
const canEndZone = (c: number): boolean => c === 84 || (c >= 66 && c <= 68) || c === 75 || c === UPPER_Z;

/** Position of ` 2024` behind a clock, or behind a zone name that follows it; 0 when there is none. */
export function yearBehindClock(text: string, pos: number): number {
  if (codeAt(text, pos) !== SPACE) return 0;
  let at = pos + 1;
  while (isUpper(codeAt(text, at)) && at < pos + 6) at++;
  if (at > pos + 1) {
    if (codeAt(text, at) !== SPACE || zoneMinutes(text.slice(pos + 1, at)) === undefined) return 0;
    at++;
  }
  const year = fourDigits(text, at);
  const after = codeAt(text, at + 4);
  const alone = !isDigit(after) && !isLetter(after) && after !== DOT;
  return year >= 1990 && year < 2100 && alone ? at : 0;
}
