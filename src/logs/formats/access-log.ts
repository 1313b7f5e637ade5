import { CLOSE_BRACKET, COLON, codeAt, isDigit, SPACE } from '../../common/chars.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

const MAX_PREFIX = 200;

/** Reads a line with an address or an ID, then a bracketed timestamp, then usually a quoted request. */
function readAccessLog(text: string, context: FormatContext): ReadResult {
  const open = text.indexOf(' [');
  // A word with a colon names the writer of the line, not a client.
  if (open <= 0 || open > MAX_PREFIX || codeAt(text, open - 1) === COLON) return undefined;
  if (!isDigit(codeAt(text, open + 2)) || !context.time.readAt(text, open + 2)) return undefined;
  const close = context.time.end;
  if (codeAt(text, close) !== CLOSE_BRACKET) return undefined;
  const timeMs = context.time.ms;
  const quote = text.indexOf('"', close);
  if (quote < 0) return createEvent('access-log', text.slice(close + 2), { timeMs });
  const end = text.indexOf('"', quote + 1);
  const request = end < 0 ? text.slice(quote + 1) : text.slice(quote + 1, end);
  return createEvent('access-log', request, { timeMs, fields: responseFields(text, end) });
}

/** The status and the size that follow the request. */
function responseFields(text: string, quote: number): Record<string, unknown> | undefined {
  if (quote < 0 || codeAt(text, quote + 1) !== SPACE) return undefined;
  const match = /^ (\d{3}) (\d+|-)(?: |$)/.exec(text.slice(quote + 1, quote + 24));
  if (!match) return undefined;
  return { status: Number(match[1]), bytes: match[2] === '-' ? 0 : Number(match[2]) };
}

const TAG = /^\[[a-z]{2,16}\] (?=\S{3,45} \S{1,64} \S{1,64} \[\d)/;

/** Reads a request after a tag that sets it apart from the other records of its file, as in InfluxDB. */
function readTaggedAccess(text: string, context: FormatContext): ReadResult {
  const tag = TAG.exec(text)?.[0];
  return tag === undefined ? undefined : readAccessLog(text.slice(tag.length), context);
}

/** The Common Log Format of Apache and nginx, and its relatives. */
export const accessLogFormat: LogFormat = {
  name: 'access-log',
  lead: /^(?:[\da-z:]|[A-Z]\d)/,
  parse: readAccessLog,
  samples: [
    {
      text: '10.0.0.1 - - [15/Jan/2024:10:30:45 +0000] "GET / HTTP/1.1" 200 5678',
      time: '2024-01-15T10:30:45.000Z',
      message: 'GET / HTTP/1.1',
    },
  ],
};

export const taggedAccessLogFormat: LogFormat = {
  name: 'tagged-access-log',
  lead: /^\[[a-z]/,
  parse: readTaggedAccess,
  samples: [
    {
      text: '[httpd] 10.0.0.1 - - [15/Jan/2024:10:30:45 +0000] "GET /ping HTTP/1.1" 204 0',
      time: '2024-01-15T10:30:45.000Z',
      message: 'GET /ping HTTP/1.1',
    },
  ],
};
