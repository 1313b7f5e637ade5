import { rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';

function readStern(text: string, context: FormatContext): ReadResult {
  const match = /^([a-z0-9][a-z0-9.-]{0,120}-[a-z0-9.-]{1,20}) ([a-z0-9][a-z0-9-]{0,62}) (?=[{[\d])/.exec(
    text.slice(0, 220),
  );
  if (!match) return undefined;
  const inner = text.slice(match[0].length);
  const event = unwrap(inner, 'stern', { node: match[1], component: match[2] }, context);
  return event.format === 'stern' ? rejectEnvelope(context) : event;
}

/** The output of stern: pod and container, then a line with a known header. */
export const sternFormat: LogFormat = {
  name: 'stern',
  lead: /^[a-z]/,
  parse: readStern,
  samples: [
    {
      text: 'api-7d9f8-x2k4q app 2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'api-7d9f8-x2k4q',
      message: 'boom',
    },
  ],
};
