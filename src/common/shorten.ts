/** Shortens text for display. The page scripts use this too, so it needs nothing from Node.js. */

import type { TextRange } from './text-range.ts';

/** Truncates text to at most `maxChars`, including a final `…`, without splitting a surrogate pair. */
export function truncateText(text: string, maxChars: number): string {
  if (text.length <= maxChars) return text;
  return keepStart(text, Math.max(0, maxChars - 1));
}

/** Keeps the first `chars` of a text, without splitting a surrogate pair, and adds `…` if there was more. */
export function keepStart(text: string, chars: number): string {
  if (text.length <= chars) return text;
  return `${text.slice(0, isHighSurrogate(text.charCodeAt(chars - 1)) ? chars - 1 : chars)}…`;
}

/**
 * A text with `…` in place of some ranges. What is left between the marks is unchanged and in order, so this is the one
 * way to drop the middle of a quote. Ranges that only white space separates share a mark.
 */
export function omitRanges(text: string, ranges: readonly TextRange[]): string {
  let [kept, at] = ['', 0];
  for (const { start, end } of ranges.toSorted((a, b) => a.start - b.start)) {
    const before = text.slice(at, start);
    if (at === 0 || before.trim() !== '') kept += `${before}…`;
    at = Math.max(at, end);
  }
  return kept + text.slice(at);
}

/** Like {@link omitRanges}, for the matches of a global pattern. A blank at either end of a match stays. */
export function omitMatches(text: string, pattern: RegExp): string {
  const ranges = Array.from(text.matchAll(pattern), ({ 0: match, index }) => ({
    start: index + Number(match.startsWith(' ')),
    end: index + match.length - Number(match.endsWith(' ')),
  }));
  return omitRanges(text, ranges);
}

/** Like {@link omitMatches}, for unimportant text: a match at either end of the text leaves no `…`. */
export function omitQuietly(text: string, pattern: RegExp): string {
  const marked = omitMatches(text, pattern).trim();
  const start = marked.startsWith('…') && !text.startsWith('…') ? 1 : 0;
  return marked.slice(start, marked.endsWith('…') && !text.endsWith('…') ? -1 : undefined).trim();
}

/** The first `limit` items, separated by commas and followed by `...` if there are more. */
export function listFirst<Item>(
  items: readonly Item[],
  limit: number,
  format: (item: Item) => string = String,
): string {
  const shown = items.slice(0, limit).map((item) => format(item));
  return [...shown, ...(items.length > limit ? ['...'] : [])].join(', ');
}

/** The first `limit` items and the number of the others: `a, b, c and 4 more`. */
export function listAndCount<Item>(
  items: readonly Item[],
  limit: number,
  format: (item: Item) => string = String,
): string {
  const shown = items.slice(0, limit).map((item) => format(item));
  return shown.join(', ') + andMore(items.length - limit);
}

/** The end of a list from which `count` items were left out; empty if none were. */
export function andMore(count: number): string {
  return count > 0 ? ` and ${count} more` : '';
}

function isHighSurrogate(code: number): boolean {
  return code >= 0xd800 && code <= 0xdbff;
}

/** V8 stores a substring of this length or more as a view, which keeps the text of the entire file alive. */
const MIN_VIEW_CHARS = 13;

/** A copy of a text that does not refer to the text it was cut from. */
export function detach(text: string): string {
  return text.length < MIN_VIEW_CHARS ? text : ` ${text}`.slice(1);
}
