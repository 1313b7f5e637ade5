import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { levelOfWord } from './text/levels.ts';

/** Reads Couchbase: `[ns_server:info,TIME,node@host:process<0.1.0>:module:function:line]message`. */
export function readCouchbase(text: string, context: FormatContext): ReadResult {
  const match = /^\[([\w.]{1,40}):(\w{4,9}),([^,\]]{10,40}),([^:,\]]{1,100}):/.exec(text.slice(0, 200));
  if (!match || !context.time.readAt(match[3] ?? '', 0)) return undefined;
  const close = text.indexOf(']', match[0].length);
  return createEvent('couchbase', close < 0 ? text : text.slice(close + 1), {
    timeMs: context.time.ms,
    level: levelOfWord(match[2] ?? ''),
    component: match[1],
    node: match[4],
  });
}
