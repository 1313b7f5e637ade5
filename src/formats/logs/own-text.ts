/**
 * Finds the text that a program wrote within a line of a log file, so that answers can quote it verbatim. A
 * collector may have escaped the text, or put it in an envelope of metadata such as Docker's `{"log": ...}`.
 */

import { endOfString } from '../json/text.ts';
import type { LogEvent } from './event.ts';
import { unquote } from './parsers/text/pairs.ts';

const JSON_START = /^\s{0,64}(?:\[ ?)?(?:[{"]|\d{1,20},)/;
/** Shorter `words` are not searched for, since they may occur in any attribute. */
const MIN_WORDS_CHARS = 6;
const SEARCHED_CHARS = 120;
/** The number of leading characters used to locate a message inside a line with color codes. */
const LOCATOR_CHARS = 12;

/** The longest run near the start of a text that JSON and CSV never escape. */
export function unescapedWords(text: string): string {
  const runs = (text.slice(0, SEARCHED_CHARS).split('\n', 1)[0] ?? '').split(/[^\w .:-]/);
  return runs.reduce((longest, run) => (run.length > longest.length ? run : longest), '');
}

/**
 * The verbatim part of a record's line that its program wrote. If an envelope keeps message and attributes apart, it
 * is the message, or the attribute that has `words`.
 * @param offset 0 for the first line of the record
 */
export function ownText(
  event: Pick<LogEvent, 'raw' | 'message'> & Partial<Pick<LogEvent, 'rest' | 'own'>>,
  offset = 0,
  words = '',
): string {
  const line = event.rest?.[offset - 1] ?? event.raw;
  if (event.own === undefined) return line;
  const written = event.own.rest?.[offset - 1] ?? event.own.raw;
  if (line.includes(written)) return written;
  const message = offset === 0 ? event.message : written;
  const wanted = unescapedWords(words);
  const whole = asWritten(written, line) ?? (message.includes(wanted) ? asWritten(message, line) : undefined);
  if (whole !== undefined) return whole;
  const string = JSON_START.test(line)
    ? (stringWith(written, line) ??
      stringWith(wanted.length < MIN_WORDS_CHARS ? '' : wanted, line) ??
      stringWith(message, line))
    : undefined;
  return string ?? line.slice(Math.max(0, line.indexOf(written.slice(0, LOCATOR_CHARS))));
}

/** Several readers quote the same record in turn, and escaping is slow. */
let last: { text: string; line: string; escaped: string | undefined } | undefined;

/** A text as a line has it: as it is, or escaped for JSON or CSV. */
function asWritten(text: string, line: string): string | undefined {
  if (last?.line === line && last.text === text) return last.escaped;
  if (line.includes(text)) return text;
  const json = JSON.stringify(text).slice(1, -1);
  const escaped = line.includes(json) ? json : [text.replaceAll('"', '""')].find((csv) => line.includes(csv));
  last = { text, line, escaped };
  return escaped;
}

/** The first string in a line of JSON whose value has a text, from the start of that text's line in it. */
function stringWith(text: string, line: string): string | undefined {
  for (let start = line.indexOf('"'); start >= 0 && text !== '';) {
    const end = endOfString(line, start);
    if (end - start > text.length && unquote(line.slice(start, end)).includes(text)) {
      const string = line.slice(start + 1, end - 1);
      const lineBreak = string.lastIndexOf('\\n', string.indexOf(text));
      return lineBreak < 0 ? string : string.slice(lineBreak + 2);
    }
    start = line.indexOf('"', end);
  }
  return undefined;
}

/** The offset of the member that holds the message in a line of JSON, or 0. */
export function messageOffset(line: string, message: string): number {
  if (!line.startsWith('{') || message === line) return 0;
  const exact = line.indexOf(JSON.stringify(message));
  const at = exact >= 0 ? exact : line.indexOf(unescapedWords(message));
  const keyEnd = line.lastIndexOf('":', at);
  return keyEnd <= 0 ? 0 : Math.max(0, line.lastIndexOf('"', keyEnd - 1));
}
