import { MAX_PREFIX_CHARS, rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';

/** The stream name. One letter before a slash (`I/O`, `W/Tag`) does not start one. */
const STREAM = /^ (?!.\/)([\w./@$[\]-]{2,160}) (?=[{[\dA-Z])/;

function readLogStream(text: string, end: number, context: FormatContext): ReadResult {
  const match = STREAM.exec(text.slice(end, end + MAX_PREFIX_CHARS));
  if (!match) return undefined;
  const event = unwrap(text.slice(end + match[0].length), 'aws-tail', { node: match[1] }, context);
  context.time.readAt(text, 0);
  return event.timeMs === undefined ? rejectEnvelope(context) : event;
}

/** The output of `aws logs tail`. It is recognized only if the wrapped text has its own timestamp. */
export const awsLogsTailFormat: LogFormat = {
  name: 'aws-tail',
  after: 'iso-time',
  lead: /^ [A-Za-z\d]/,
  parse: readLogStream,
  samples: [
    {
      text: '2024-01-15T10:30:45.200000+00:00 ecs/api/1 2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'ecs/api/1',
      message: 'boom',
    },
  ],
};
