/** What the readers share: lines, positions, names and the error for a malformed text. */
import { isDigit } from '../../common/chars.ts';
import { detach } from '../../common/shorten.ts';

/** A snapshot that cannot be compared. The message says why, and reads well after the file's name and a colon. */
export class MalformedSnapshot extends Error {}

/** `line 3, column 7` for an offset into a text. */
export function describePosition(text: string, offset: number): string {
  let line = 1;
  let start = 0;
  for (let at = text.indexOf('\n'); at >= 0 && at < offset; at = text.indexOf('\n', at + 1)) {
    line++;
    start = at + 1;
  }
  return `line ${line}, column ${offset - start + 1}`;
}

/** Calls back with each line, without its terminator, and the offset at which it starts. `false` stops. */
export function forEachLine(
  text: string,
  onLine: (line: string, number: number, offset: number) => unknown,
): void {
  for (let start = 0, number = 1; start < text.length; number++) {
    const found = text.indexOf('\n', start);
    const end = found < 0 ? text.length : found;
    if (onLine(text.slice(start, text.charCodeAt(end - 1) === 13 ? end - 1 : end), number, start) === false)
      return;
    start = end + 1;
  }
}

/** Longer names are rarely those of fields. */
const MAX_FIELD_CHARS = 24;
const recentNames: string[] = new Array<string>(256).fill('');

/** Like `slice`, but returns a recent name again: a new string takes far longer to use as the name of a property. */
export function sliceName(text: string, start: number, end: number): string {
  const length = end - start;
  if (length > MAX_FIELD_CHARS) return text.slice(start, end);
  const slot = (text.charCodeAt(start) * 31 + text.charCodeAt(end - 1) * 7 + length) & 255;
  const recent = recentNames[slot] ?? '';
  let same = recent.length === length ? 0 : length + 1;
  while (same < length && recent.charCodeAt(same) === text.charCodeAt(start + same)) same++;
  if (same === length) return recent;
  const name = text.slice(start, end);
  // Digits suggest an id, which will not come again.
  if (!isDigit(text.charCodeAt(end - 1))) recentNames[slot] = detach(name);
  return name;
}
