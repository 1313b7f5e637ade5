import { codeAt } from '../times/code-at.ts';
import { isCrashOutput, rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import { type FormatContext, type ReadResult } from './format.ts';
import { digitsEnd, MINUS, OPEN_BRACKET, SLASH } from './text/chars.ts';

/** `2026-10-06T16:13:48.2501552Z`: shorter stamps are a program's own, unless another date follows (as behind `ts`). */
const STAMP_LENGTH = 28;

/**
 * Reads what `docker logs --timestamps` and `kubectl logs --timestamps` write in front of each line, those of a stack
 * trace too: `2026-10-06T16:13:48.250155298Z text`. A program that writes such times itself has a header behind them that
 * has no time of its own: its lines are left to the general grammar.
 * @param end position behind the timestamp.
 */
export function readStamped(text: string, end: number, context: FormatContext): ReadResult {
  const isStamp = end >= STAMP_LENGTH && codeAt(text, end - 1) === 90 && codeAt(text, 10) === 84;
  if (!isStamp && !beginsWithDate(text, end + 1)) return undefined;
  const timeMs = context.time.ms;
  const event = unwrap(text.slice(end + 1), 'stamped', { timeMs }, context);
  context.time.readAt(text, 0);
  const isPlain = context.isTimedByEnvelope === true && /^(?:stamped|text)$/.test(event.format);
  const isCollected = context.selfTimed?.has('stamped') || isCrashOutput(event.message, context);
  if (!isPlain || context.continues || (isStamp && isCollected)) return event;
  return rejectEnvelope(context);
}

/** Whether a year and a month stand at a position, in brackets or not. */
function beginsWithDate(text: string, pos: number): boolean {
  const at = codeAt(text, pos) === OPEN_BRACKET ? pos + 1 : pos;
  const separator = codeAt(text, at + 4);
  return (
    (separator === MINUS || separator === SLASH) &&
    codeAt(text, at + 7) === separator &&
    digitsEnd(text, at) === at + 4
  );
}
