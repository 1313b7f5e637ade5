/** Shortens text for display. The page scripts use this too, so it needs nothing from Node.js. */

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
