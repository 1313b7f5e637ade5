/**
 * The last format that is tried. Parses a line whose timestamp follows an unknown prefix, as in `Orders[812]:
 * 2024-01-15 10:30:45 ERROR boom`. Most rules here reject lines that only mention a time, as in
 * `expires=2024-01-15 10:30:45`.
 */

import type { Level } from '../event.ts';
import { DAY_MS } from '../times/calendar.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import { readTimed } from './header/record.ts';
import { levelOfWord } from './text/levels.ts';
import { findTimestamp } from './text/timestamps.ts';

/** The time of day ends within this many characters. */
const MAX_HEADER_CHARS = 160;
/** Signs that the timestamp is a value: `Error seen at `, `expires=`, `VALUES ('`, a row of a printed table. */
const BEFORE_VALUE =
  /["']|=$|^ {0,16}\||\b(?:at|on|since|until|from|to|by|of|is|was|before|after):? {1,8}\[?$/;
/** The end of a sentence, which may mention a level: `ERROR was last seen `. */
const SENTENCE = /[a-z] [a-z]{2,20}:? {1,8}$/;
/** Weaker signs, which a level outweighs: an indentation, a letter, a list, a label, two plain words, an exception. */
const NOT_ONLY_NAMES =
  /^ {1,16}[^ \d]|^[A-Z] $|^[-*#] |^[A-Z][a-z]{1,20}:$|, ?$|(?:^| )[A-Za-z]{2,20} [A-Za-z]{2,20}[ :]|(?:Exception|Error): /;
/** A prefix that is one name or process: `Orders[812]: `, `orders|`, `812:`. */
const NAME = /^ {0,8}(?:(\d{1,8})|([A-Za-z][^\s[(<{:|]{0,63})(?:\[(\d{1,8})\])?)[ :|[(<{-]{1,10}$/;
/** A word in capitals, a word that fills a column, or a single letter at the start. */
const LEVEL_BEFORE =
  /\b[A-Z]{3,8}\b|(?<=^|[[<(|\t])[A-Za-z]{4,8}(?= {0,4}(?:[\]>)|\t]|$))|(?<=^[[<]?)[DIWEF](?=[ /\]>|])/g;
/** The time of day and a word in capitals, with at most a zone and a thread between them. */
const LEVEL_AFTER =
  /:\d\d:\d\d[\d.,:Z+-]{0,17}(?: [A-Z]{3})?(?: \[[^\]]{1,40}\])?[ \t|,;:\])>[(<-]{1,6}([A-Z]{4,8})\b/;
/** A timestamp followed only by a zone or by numbers is a value. */
const WORDS_AFTER = /:\d\d:\d\d\S{0,20}[ \t|].{0,80}?(?:[a-z]{3}|[A-Z]{5}|[\u00c0-\uffff]{2})/;
const CLOSING_BRACKET = /[\])>}]/;
/**
 * If a timestamp ends its line and 4 or more words precede it, the whole line is the message, as in `sst:
 * [ERROR] parent has ended (TIME)`.
 */
const MAX_HEADER_WORDS = 3;

function readCustomPrefix(text: string, context: FormatContext): ReadResult {
  // Every continuation line gets here.
  const colon = text.indexOf(':', text.indexOf(':') + 1);
  if (colon < 0 || colon > MAX_HEADER_CHARS) return undefined;
  const found = findTimestamp(text.slice(0, MAX_HEADER_CHARS));
  if (found === undefined) return undefined;
  const before = text.slice(0, found.start);
  const after = text.slice(found.start, found.start + MAX_HEADER_CHARS);
  if (BEFORE_VALUE.test(before)) return undefined;
  const level =
    levelOfWord(LEVEL_AFTER.exec(after)?.[1] ?? '') ?? (SENTENCE.test(before) ? undefined : levelIn(before));
  if (level === undefined && (!found.hasDate || NOT_ONLY_NAMES.test(before) || !WORDS_AFTER.test(after)))
    return undefined;
  const [, process, name, pid = process] = NAME.exec(before) ?? [];
  // An envelope has dated the line, and a word alone is too weak a sign of a second header: `commitDate: `.
  if (context.enclosingMs !== undefined && (level ?? pid) === undefined) return undefined;
  if (!readOwnTime(text, found.start, context)) return undefined;
  const { end } = context.time;
  const isClosed = CLOSING_BRACKET.test(text[end] ?? '');
  const event = readTimed(text, isClosed ? end + 1 : end, context, name);
  if (event.message === '' && before.split(' ').filter(Boolean).length > MAX_HEADER_WORDS)
    event.message = text.trim();
  event.level = level ?? event.level;
  if (pid !== undefined) event.pid = Number(pid);
  return event;
}

/** A date far from the envelope's is one that the message mentions. The parser then forgets it. */
function readOwnTime(text: string, pos: number, { time, enclosingMs }: FormatContext): boolean {
  const { ms, sawZoneless, sawYearless } = time;
  if (!time.readAt(text, pos)) return false;
  if (enclosingMs === undefined || Math.abs(time.ms - enclosingMs) <= DAY_MS) return true;
  Object.assign(time, { ms, sawZoneless, sawYearless });
  return false;
}

function levelIn(prefix: string): Level | undefined {
  return prefix
    .match(LEVEL_BEFORE)
    ?.map(levelOfWord)
    .find((level) => level !== undefined);
}

/** Any other line with a timestamp of its own: names, ids or a level come before it, but no sentence. */
export const customPrefixFormat: LogFormat = {
  name: 'custom-prefix',
  parse: readCustomPrefix,
  samples: [
    {
      text: 'Orders[812]: 2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
    {
      text: '812:15 Jan 10:30:45.123 vote granted',
      time: '2024-01-15T10:30:45.123Z',
      message: 'vote granted',
    },
  ],
};
