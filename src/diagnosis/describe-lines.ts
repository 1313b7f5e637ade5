import type { LogEvent } from '../logs/event.ts';
import { counted } from '../logs/plural.ts';
import { eventsOfText } from '../logs/read-events.ts';
import { cutText, quoteLine } from '../safety/quote-line.ts';
import { MAX_SIGNAL_TEXT } from '../scan/excerpt-log.ts';
import type { Observation } from './case.ts';
import { listNames, type Proof, proofOf } from './hypothesis.ts';
import { clock, during, opening } from './wording.ts';

const QUOTE_CHARS = 80;
/** The last characters of the matched phrase, by which it is found again in the parsed line. */
const ANCHOR_CHARS = 10;
/** Room after the matched phrase in a message that is cut at its start. */
const TRAILING_CHARS = 15;

/**
 * What some lines say, as a sentence without its period: `From 10:00:01 to 10:00:30, pg1 logged 6 lines such as "..."`.
 * @param lines in order of time.
 * @param count how many lines they stand for.
 */
export function describeLines(lines: readonly Observation[], count: number): string {
  const first = lines.find(({ untimed }) => !untimed) ?? lines[0];
  if (first === undefined) throw new Error('expected at least one line to describe');
  const who = listNames(lines.map(({ observer }) => observer));
  const message = quoteMessage({ text: first.text, words: proofOf(first).words });
  if (count === 1) return `At ${clock(first.timeMs)}, ${who} logged ${message}`;
  const time = during(first.timeMs, (lines.at(-1) ?? first).timeMs);
  return `${opening(time)}, ${who} logged ${counted(count, 'line')} such as ${message}`;
}

/** The message of a line in double quotes, shortened around the matched phrase. */
export function quoteMessage({ text, words = '' }: Pick<Proof, 'text' | 'words'>): string {
  // Mask before cutting: a cut can separate a secret from the key by which it is recognized.
  const line = quoteLine(text, MAX_SIGNAL_TEXT);
  const [event] = eventsOfText(line).events;
  const source = event?.message ? withError(event) : line;
  const anchor = words.slice(-ANCHOR_CHARS).trim();
  const anchorAt = Math.max(0, source.indexOf(anchor));
  const excess = Math.min(source.length, anchorAt + anchor.length + TRAILING_CHARS) - QUOTE_CHARS;
  const space = source.indexOf(' ', excess);
  const start = space >= 0 && space < anchorAt ? space + 1 : excess;
  const shown = excess > 0 ? `…${source.slice(start)}` : source;
  const short = cutText(shown.replace(/\s+/g, ' ').trim(), QUOTE_CHARS).replace(/ [^ ]{0,20}…$/, '…');
  return `"${short.replaceAll('"', "'").replace(/\.{1,3}$/, '')}"`;
}

/** Structured logs keep the cause in a field of its own: `"msg":"transfer failed","err":"deadlock detected"`. */
function withError({ message, fields }: LogEvent): string {
  const error: unknown = fields?.err ?? fields?.error;
  const cause = typeof error === 'object' && error !== null && 'message' in error ? error.message : error;
  return typeof cause === 'string' && !message.includes(cause) ? `${message}: ${cause}` : message;
}
