/**
 * Chooses the formats that are tried on a line. A leading timestamp is parsed once, and its style selects the
 * formats. A row is a format that is declared as a regular expression (`rows/row.ts`).
 */

import type { FormatContext, LogFormat, TimedFormat } from './format.ts';

/** The start of a month or a weekday. An uppercase word is a level or a tag. */
const DATE_NAME = /^(?:[a-z]|[A-Z][a-z\x80-\uffff])/;
const HEADER_AFTER_TABS = /^\t{1,8}(?:[[IWEF]?\d\d|\[[A-Za-z]{3}|[A-Z]{4,8}[: ])/;
const LETTER_T_AT = '2024-01-15'.length;

/** Builds a parser that offers a line to each format that expects its kind of start. The first result wins. */
export function createLineParser(formats: readonly LogFormat[]): FormatContext['readLine'] {
  const expecting = (...kinds: TimedFormat['after'][]): TimedFormat[] =>
    formats.filter((format): format is TimedFormat => kinds.some((kind) => kind === format.after));
  const afterTime = expecting('time');
  const afterIsoTime = expecting('time', 'iso-time');
  const afterNamedTime = expecting('time', 'named-time');
  const afterBracketedTime = expecting('bracketed-time');
  const atStart = formats.filter((format) => format.after === undefined);
  const codedAtStart = atStart.filter(({ start }) => start === undefined);
  // Most lines without a timestamp match no row. One test for all rows is faster than one for each.
  const rowStarts = atStart.flatMap(({ start }) => start?.source.replace(/\(\?<\w{1,40}>/g, '(?:') ?? []);
  const anyRow = new RegExp(`^(?:${rowStarts.join('|')})`, 's');

  /** Parses the leading timestamp, if there is one, and returns the formats for its kind. */
  function readLeadingTime(text: string, { time }: FormatContext): TimedFormat[] | undefined {
    if (text[0] === '[') return time.readAt(text, 1) ? afterBracketedTime : undefined;
    if (DATE_NAME.test(text)) return time.readAt(text, 0) ? afterNamedTime : undefined;
    if (!/^\d/.test(text) || !time.readAt(text, 0)) return undefined;
    return text[LETTER_T_AT] === 'T' ? afterIsoTime : afterTime;
  }

  return (text, context) => {
    // Most lines of a stack trace start with a tab, and few headers do.
    if (text[0] === '\t' && !HEADER_AFTER_TABS.test(text)) return undefined;
    const timed = readLeadingTime(text, context);
    const { end } = context.time;
    for (const format of timed ?? (anyRow.test(text) ? atStart : codedAtStart)) {
      const found =
        format.after === undefined ? format.parse(text, context) : format.parse(text, end, context);
      if (found !== undefined) return found;
    }
    return undefined;
  };
}
