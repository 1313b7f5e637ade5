import { codeAt } from '../times/code-at.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { firstQuoted, isDigit, SPACE, tokenEnd } from './text/chars.ts';

/** AWS classic load balancer: `TIME name client:port backend:port ...`. */
export function readElb(text: string, pos: number, context: FormatContext): ReadResult {
  const nameEnd = tokenEnd(text, pos + 1);
  if (!isDigit(codeAt(text, nameEnd + 1)) || codeAt(text, text.length - 1) === SPACE) return undefined;
  const match = /^ \d{1,3}(?:\.\d{1,3}){3}:\d+ (?:-|\d{1,3}(?:\.\d{1,3}){3}:\d+) -?[\d.]+ -?[\d.]+ /.exec(
    text.slice(nameEnd, nameEnd + 90),
  );
  if (!match) return undefined;
  return createEvent('aws-elb', firstQuoted(text), {
    timeMs: context.time.ms,
    node: text.slice(pos + 1, nameEnd),
  });
}
