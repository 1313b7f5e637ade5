/**
 * Removes the timestamp that `docker logs --timestamps`, `kubectl logs --timestamps` or `ts` puts before each
 * line, and parses the rest of the line.
 */

import { isCrashOutput, rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';

/** A timestamp with a zone and at least seven decimals, as in `2026-10-06T16:13:48.2501552Z`. */
const STAMP = /^.{10}T.{9}\d{7,9}[^\d ]/;
/**
 * A shorter timestamp is the program's own, unless a date, logfmt or a JSON record follows, as in the output
 * of `ts`.
 */
const DATE_OR_LOGFMT = /^(?:\[?\d{4}(?:-..-|\/..\/)|(?:t\w{0,8}=\S{1,40} )?level=)/;
const JSON_MEMBER = /"(?:level|severity|msg|message)":/;

/**
 * Some programs write such timestamps themselves. Their header has no second time, and their lines are left
 * to the generic format.
 */
function readStamped(text: string, end: number, context: FormatContext): ReadResult {
  if (end < text.length && text[end] !== ' ') return undefined;
  const rest = text.slice(end + 1);
  const isStamp = STAMP.test(text);
  const isJson = rest.startsWith('{') && rest.endsWith('}') && JSON_MEMBER.test(rest);
  if (!isStamp && !isJson && !DATE_OR_LOGFMT.test(rest)) return undefined;
  const timeMs = context.time.ms;
  const event = unwrap(rest, 'stamped', { timeMs }, context);
  context.time.readAt(text, 0);
  // An empty line is no record.
  if (isStamp && rest === '') context.continues = true;
  const isPlain = context.isTimedByEnvelope === true && /^(?:stamped|text)$/.test(event.format);
  const isCollected = context.selfTimed?.has('stamped') || isCrashOutput(event.message, context);
  if (!isPlain || context.continues || (isStamp && isCollected)) return event;
  return rejectEnvelope(context);
}

/**
 * The prefix that `docker logs --timestamps` and `kubectl logs --timestamps` put on every line, even in stack
 * traces.
 */
export const dockerTimestampsFormat: LogFormat = {
  name: 'stamped',
  after: 'time',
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
