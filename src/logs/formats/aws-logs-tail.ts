import { rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import { type FormatContext, type ReadResult } from './format.ts';
import { MAX_PREFIX } from './grep.ts';

const STREAM = /^ ([\w./@$[\]-]{2,160}) (?=[{[\dA-Z])/;

/** Reads `aws logs tail`: `TIME stream text`, where the text has a time of its own. */
export function readLogStream(text: string, end: number, context: FormatContext): ReadResult {
  const match = STREAM.exec(text.slice(end, end + MAX_PREFIX));
  if (!match) return undefined;
  const event = unwrap(text.slice(end + match[0].length), 'aws-tail', { node: match[1] }, context);
  context.time.readAt(text, 0);
  return event.timeMs === undefined ? rejectEnvelope(context) : event;
}
