import { maxBy } from '../../../common/collections.ts';
import { clock } from '../../../common/format-numbers.ts';
import { quoteLine } from '../../../common/safety/quote-line.ts';
import { truncateText } from '../../../common/shorten.ts';
import { errorTexts } from '../../../logs/fields/attributes.ts';
import { eventsOfText } from '../../../logs/read-events.ts';
import type { Onset } from '../../causes/detectors/detector.ts';
import type { RecordContent } from '../../read/excerpt.ts';
import { MAX_SIGNAL_TEXT } from '../../records/stores/excerpt-log.ts';

/** `from 10:00:01 to 10:00:30`, `at 10:00:01`, or `from 10:00:01 on` if there is no end. */
export function during(fromMs: number, toMs: number | undefined): string {
  if (toMs === undefined) return `from ${clock(fromMs)} on`;
  return clock(fromMs) === clock(toMs) ? `at ${clock(fromMs)}` : `from ${clock(fromMs)} to ${clock(toMs)}`;
}

/** A start, as exactly as it is known: `at 10:00:30`, `between 10:00:01 and 10:00:30`, `shortly before 10:00:30`. */
export function when(startMs: number, onset: Onset | undefined): string {
  if (onset === undefined) return `at ${clock(startMs)}`;
  if (onset.earliestMs === undefined) return `shortly before ${clock(onset.latestMs)}`;
  const [from, to] = [clock(onset.earliestMs), clock(onset.latestMs)];
  return from === to ? `at ${to}` : `between ${from} and ${to}`;
}

const BYTE_UNITS = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB'];

/** `512 bytes`, `1.5 MiB`. */
export function size(bytes: number): string {
  const power = Math.min(BYTE_UNITS.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${amount(bytes / 1024 ** power)} ${BYTE_UNITS[power]}`;
}

/** A number with at most one decimal, and none from 10 on. */
export function amount(value: number): string {
  return String(Math.abs(value) < 10 ? Number(value.toFixed(1)) : Math.round(value));
}

const QUOTE_CHARS = 80;
/** This many characters from the end of the matched phrase locate it in the parsed line. */
export const ANCHOR_CHARS = 10;
/** Room after the matched phrase in a message that is cut at its start. */
const TRAILING_CHARS = 15;

/** The message of a line in double quotes, shortened around the matched `words`. */
export function quoteMessage(text: string, words = '', content?: RecordContent): string {
  // Mask before cutting: a cut can separate a secret from the key by which it is recognized.
  const line = quoteLine(text, MAX_SIGNAL_TEXT);
  const event = content ?? eventsOfText(line).events[0];
  const source = event?.message ? quoteLine(withError(event), MAX_SIGNAL_TEXT) : line;
  const anchor = words.slice(-ANCHOR_CHARS).trim();
  const anchorAt = Math.max(0, source.indexOf(anchor));
  const excess = Math.min(source.length, anchorAt + anchor.length + TRAILING_CHARS) - QUOTE_CHARS;
  const space = source.indexOf(' ', excess);
  const start = space >= 0 && space < anchorAt ? space + 1 : excess;
  const shown = excess > 0 ? `…${source.slice(start)}` : source;
  const short = truncateText(shown.replace(/\s+/g, ' ').trim(), QUOTE_CHARS).replace(/ [^ ]{0,20}…$/, '…');
  return `"${short.replaceAll('"', "'").replace(/\.{1,3}$/, '')}"`;
}

/** The message, with its longest error field appended if it lacks it: `transfer failed: deadlock detected`. */
function withError(event: RecordContent): string {
  const cause = maxBy(errorTexts(event), ({ length }) => length);
  return cause === undefined || event.message.includes(cause) ? event.message : `${event.message}: ${cause}`;
}
