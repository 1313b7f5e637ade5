/** Helpers for the code that finds secrets as ranges of a text, and the *mask* that replaces those ranges. */

import type { TextRange } from '../../text-range.ts';

/** The replacement for a secret. */
export const REDACTED = '[REDACTED]';

/**
 * The ranges of the matches of a global expression that pass a test. If the expression has groups, the range is
 * that of the last group, which must end the match.
 */
export function matchRanges(
  text: string,
  pattern: RegExp,
  isSecret: (value: string) => boolean = () => true,
): TextRange[] {
  const ranges: TextRange[] = [];
  pattern.lastIndex = 0;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const value = match.at(-1) ?? '';
    const end = pattern.lastIndex;
    if (isSecret(value)) ranges.push({ start: end - value.length, end });
  }
  return ranges;
}

/**
 * The ranges that `find` returns for the lines of a text, in order. A text without line breaks is split at escaped
 * line breaks, as in JSON.
 */
export function findInLines(text: string, find: (line: string) => TextRange | undefined): TextRange[] {
  const ranges: TextRange[] = [];
  const separator = ['\n', '\\\\r\\\\n', '\\r\\n', '\\\\n'].find((form) => text.includes(form)) ?? '\\n';
  let offset = 0;
  for (const line of text.split(separator)) {
    const range = find(line);
    if (range) ranges.push({ start: offset + range.start, end: offset + range.end });
    offset += line.length + separator.length;
  }
  return ranges;
}

/** The match of a sticky expression at an index, or an empty string. */
export function textAt(pattern: RegExp, text: string, index: number): string {
  pattern.lastIndex = index;
  return pattern.exec(text)?.[0] ?? '';
}

/** Replaces the ranges with the mask. Ranges that overlap or touch become one. */
export function redactRanges(text: string, ranges: readonly TextRange[]): string {
  let out = '';
  let at = -1;
  for (const { start, end } of ranges.toSorted((a, b) => a.start - b.start)) {
    if (end <= start) continue;
    if (start > at) out += text.slice(Math.max(0, at), start) + REDACTED;
    at = Math.max(at, end);
  }
  return at < 0 ? text : out + text.slice(at);
}
