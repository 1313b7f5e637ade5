import { codeAt } from '../times/code-at.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { firstQuoted, isDigit } from './text/chars.ts';

/** Reads AWS application load balancers: `https TIME app/name/id client:port ...`. */
export function readAlb(text: string, context: FormatContext): ReadResult {
  const type = text.indexOf(' ');
  if (type < 2 || type > 6 || !isDigit(codeAt(text, type + 1))) return undefined;
  if (!/^(?:https?|h2|grpcs|wss?|tls)$/.test(text.slice(0, type)) || !context.time.readAt(text, type + 1))
    return undefined;
  const start = context.time.end + 1;
  const end = text.indexOf(' ', start);
  if (end < 0 || text.indexOf('"') < 0) return undefined;
  return createEvent('aws-alb', firstQuoted(text), { timeMs: context.time.ms, node: text.slice(start, end) });
}
