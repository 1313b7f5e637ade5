import { codeAt } from '../times/code-at.ts';
import { rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import { type FormatContext, type ReadResult } from './format.ts';
import { isLower } from './text/chars.ts';

/** Reads stern's prefix: `pod-name-abc12 container text`, where a time or a JSON record follows. */
export function readStern(text: string, context: FormatContext): ReadResult {
  if (!isLower(codeAt(text, 0))) return undefined;
  const match = /^([a-z0-9][a-z0-9.-]{0,120}-[a-z0-9.-]{1,20}) ([a-z0-9][a-z0-9-]{0,62}) (?=[{[\d])/.exec(
    text.slice(0, 220),
  );
  if (!match) return undefined;
  const inner = text.slice(match[0].length);
  const event = unwrap(inner, 'stern', { node: match[1], component: match[2] }, context);
  return event.format === 'stern' ? rejectEnvelope(context) : event;
}
