/**
 * Finds where a timestamp starts in a line, with regular expressions alone. `TimestampParser` cannot be used
 * to search, because every timestamp that it reads changes its state.
 */

const MONTH = '(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]{0,6}';
const WEEKDAY = '(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? )?';
/** Distinctive enough to be found directly after another number. */
const YEAR_FIRST = String.raw`(?:19|20)\d\d[-/.]\d\d?[-/.]\d\d?`;
const NUMERIC_DATE = String.raw`\d\d?[-/.]\d\d?[-/.]\d{2,4}|20\d{6}|\d\d-\d\d`;
const NAMED_DATE = String.raw`\d\d?[ /-]${MONTH}(?:[ /-]\d{4}|[/-]\d\d)?|${MONTH} {1,2}\d\d?(?:st|nd|rd|th)?,?(?: \d{4})?`;
const DATE_BEFORE_CLOCK = new RegExp(
  String.raw`${WEEKDAY}(?:${YEAR_FIRST}|(?<!\d\.?)(?:${NUMERIC_DATE}|${NAMED_DATE})),?(?: @)?[ T:_-] ?$`,
);
const MAX_DATE_CHARS = 32;

/** A time of day, but no part of a MAC or IPv6 address. */
export const CLOCK = /(?<!\d|\b[\da-f]{2}:)[012]?\d:[0-5]\d:[0-6]\d(?!\d|:[\da-f]{2}\b)/;

/** Where the first timestamp in some text starts, and whether it has a date. */
export function findTimestamp(text: string): { start: number; hasDate: boolean } | undefined {
  const clock = text.search(CLOCK);
  if (clock < 0) return undefined;
  const date = DATE_BEFORE_CLOCK.exec(text.slice(Math.max(0, clock - MAX_DATE_CHARS), clock))?.[0] ?? '';
  return { start: clock - date.length, hasDate: date !== '' };
}
