import { codeAt, digitsEnd, isLower, MINUS, OPEN_BRACE, OPEN_BRACKET, SLASH } from '../../common/chars.ts';
import { isCrashOutput, rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';

/**
 * Length of `2026-10-06T16:13:48.2501552`, which a zone follows. A shorter timestamp is the program's own, unless a
 * date or a structured record follows it, as in the output of `ts`.
 */
const STAMP_LENGTH = 27;
const FRACTION_START = 20;

/**
 * Some programs write such timestamps themselves. Their header has no second time, and their lines are left
 * to the generic format.
 */
function readStamped(text: string, end: number, context: FormatContext): ReadResult {
  const zoneAt = end > STAMP_LENGTH && text[10] === 'T' ? digitsEnd(text, FRACTION_START) : 0;
  const isStamp = zoneAt >= STAMP_LENGTH && zoneAt < end;
  if (!isStamp && !beginsWithDate(text, end + 1) && !isStructured(text, end + 1)) return undefined;
  const timeMs = context.time.ms;
  const event = unwrap(text.slice(end + 1), 'stamped', { timeMs }, context);
  context.time.readAt(text, 0);
  // An empty line is no record.
  if (isStamp && text.length <= end + 1) context.continues = true;
  const isPlain = context.isTimedByEnvelope === true && /^(?:stamped|text)$/.test(event.format);
  const isCollected = context.selfTimed?.has('stamped') || isCrashOutput(event.message, context);
  if (!isPlain || context.continues || (isStamp && isCollected)) return event;
  return rejectEnvelope(context);
}

/** Whether a JSON record, or logfmt with a level, starts at `pos`. */
function isStructured(text: string, pos: number): boolean {
  if (codeAt(text, pos) === OPEN_BRACE)
    return text.endsWith('}') && /"(?:level|severity|msg|message)":/.test(text);
  return isLower(codeAt(text, pos)) && /^(?:t\w{0,8}=\S{1,40} )?level=/.test(text.slice(pos));
}

/** Whether a year and a month start at `pos`, with or without a bracket. */
function beginsWithDate(text: string, pos: number): boolean {
  const at = codeAt(text, pos) === OPEN_BRACKET ? pos + 1 : pos;
  const separator = codeAt(text, at + 4);
  return (
    (separator === MINUS || separator === SLASH) &&
    codeAt(text, at + 7) === separator &&
    digitsEnd(text, at) === at + 4
  );
}

/**
 * The prefix that `docker logs --timestamps` and `kubectl logs --timestamps` put on every line, even in stack
 * traces.
 */
export const dockerTimestampsFormat: LogFormat = {
  name: 'stamped',
  after: 'time',
  lead: /^(?: |$)/,
  parse: readStamped,
  samples: [
    {
      text: '2024-01-15T10:30:45.250Z {"t":{"$date":"2024-01-15T10:30:45.123+00:00"},"s":"W","c":"CONTROL","id":1,"ctx":"main","msg":"boom"}',
      time: '2024-01-15T10:30:45.123Z',
      level: 'warn',
      message: 'boom',
    },
    {
      text: '2024-01-15T10:30:45.250155298Z 2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
  ],
};
