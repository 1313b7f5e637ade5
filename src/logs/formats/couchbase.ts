import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelOfWord } from './text/levels.ts';

function readCouchbase(text: string, context: FormatContext): ReadResult {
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

/** Couchbase's cluster manager. */
export const couchbaseFormat: LogFormat = {
  name: 'couchbase',
  lead: /^\[[\w.]/,
  parse: readCouchbase,
  samples: [
    {
      text: '[ns_server:error,2024-01-15T10:30:45.123Z,ns_1@db-1:<0.1.0>:ns_doctor:update:12]node down',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'ns_1@db-1',
      message: 'node down',
    },
  ],
};
