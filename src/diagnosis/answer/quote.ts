/** The text of a record for an answer: masked, without its header, and shortened so that its message and its error stay. */

import { MAX_QUOTE_CHARS, quoteLine } from '../../common/safety/quote-line.ts';
import { truncateText } from '../../common/shorten.ts';
import type { LogEvent } from '../../logs/event.ts';
import { isFrame, parseStackTrace } from '../../logs/stack-trace.ts';
import { compactText } from '../../table/record-body.ts';
import { failureOf } from '../../table/scan/forms.ts';
import { stemsIn } from '../changes/wording.ts';
import { isWordedAsFailure } from '../run/gravity.ts';

/** How much of a line is searched for its error. */
const MAX_READ_CHARS = 2_000;
const MAX_FRAME_CHARS = 70;
/** Less room than this is not worth a further line of the record. */
const MIN_REST_CHARS = 40;

/**
 * `message <- exception <- deepest cause at frame`, or `message | further lines`.
 * @param maxChars for the message. The exception and the cause each have as many.
 */
export function quoteRecord(event: LogEvent, maxChars: number = MAX_QUOTE_CHARS): string {
  const message = clip(compactText(event, MAX_READ_CHARS), maxChars);
  const { exception, cause } = failureOf(event);
  const parts = [message];
  for (const error of [cause, exception]) {
    const text = error && clip(quoteLine(error, MAX_READ_CHARS), error === cause ? maxChars : maxChars / 2);
    if (text && !parts.some((part) => includesText(part, text))) parts.splice(1, 0, text);
  }
  const frame = parseStackTrace(event)?.frame;
  if (frame !== undefined)
    return `${parts.join(' <- ')} at ${clip(quoteLine(frame).replace(/^\s*(?:at|File) /, ''), MAX_FRAME_CHARS)}`;
  const room = maxChars - message.length;
  const rest = parts.length === 1 && room >= MIN_REST_CHARS ? furtherLines(event).join(' | ') : '';
  return parts.join(' <- ') + (rest && ` | ${clip(rest, room)}`);
}

const MAX_FURTHER_LINES = 40;

/** The lines of a record after its first, masked, without the frames of a stack trace. */
export function furtherLines(event: LogEvent): string[] {
  const { rest = [] } = event.own ?? event;
  const lines = rest.filter((line) => /[\p{L}\d]/u.test(line) && !isFrame(line));
  return lines.slice(0, MAX_FURTHER_LINES).map((line) => quoteLine(line).trim());
}

/** A structured record has its error in quotes, with escapes. */
function includesText(whole: string, part: string): boolean {
  const [outer = '', inner = ''] = [whole, part].map((text) => text.replace(/[\\"…]/g, ''));
  return outer.includes(inner);
}

const LONG_ID = /\b([\da-f]{8})(?:-[\da-f-]{27}|[\da-f]{12,120})\b/g;
const LONG_WORD = /[^\s"'(),=[\]{}]{45,}/g;

/**
 * Shortens ids first, then long words. If that is not enough, it keeps the beginning, and the later stretch that has the
 * most failure words and words not yet said. An error text usually ends with its reason.
 */
export function clip(text: string, maxChars: number): string {
  const plain = text.replace(/\s+/g, ' ').replace(LONG_ID, '$1…');
  if (plain.length <= maxChars) return plain;
  const lean = plain.replace(LONG_WORD, (word) => `${word.slice(0, 12)}…${word.slice(-28)}`);
  if (lean.length <= maxChars) return lean;
  const space = lean.lastIndexOf(' ', maxChars / 2);
  const head = lean.slice(0, space > maxChars / 4 ? space : Math.floor(maxChars / 2));
  const said = stemsIn(head);
  const room = Math.floor(maxChars) - head.length - 2;
  let best = { worth: -1, at: head.length };
  for (let at = head.length; at >= 0; at = lean.indexOf(' ', at + 1)) {
    const part = lean.slice(at, at + room);
    const fresh = [...stemsIn(part)].filter((stem) => !said.has(stem)).length;
    // The stretch that follows the beginning needs no gap, which is worth two words.
    const worth = fresh + 2 * part.split(' ').filter(isWordedAsFailure).length + (at === head.length ? 2 : 0);
    if (worth > best.worth) best = { worth, at };
  }
  return head + (best.at > head.length ? ' …' : '') + truncateText(lean.slice(best.at), room);
}
