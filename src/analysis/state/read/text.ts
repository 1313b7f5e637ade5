/** What the readers share: lines, positions and the error for a malformed text. */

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
