/**
 * Parses the server log of PostgreSQL, whose prefix between the timestamp and the severity is configurable.
 */

import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelNamed } from './text/levels.ts';

const MAX_PREFIX = 200;
const SEVERITY =
  /(?<![A-Z\d])(LOG|INFO|NOTICE|WARNING|ERROR|FATAL|PANIC|DEBUG|STATEMENT|DETAIL|HINT|CONTEXT|QUERY|LOCATION)[1-5]?$/;
/**
 * Words before a quoted error: `port 5432 failed: `, `OperationalError: `. A real `log_line_prefix` ends in a
 * number, a bracket or `user@database`.
 */
const INTRODUCED = / [A-Za-z.]{1,80}: $/;
const PID = /\[(\d{1,10})(?:-\d{1,10})?\]|\bpid[= :]{0,4}(\d{1,10})|:(\d{1,10})(?:-\d{1,10})?:? {0,8}$/i;

function readPostgres(text: string, pos: number, context: FormatContext): ReadResult {
  const colon = text.indexOf(':  ', pos);
  const severity = colon < 0 || colon - pos > MAX_PREFIX ? null : SEVERITY.exec(text.slice(pos, colon));
  if (severity === null) return undefined;
  const level = levelNamed(severity[1]) ?? 'info';
  const prefix = text.slice(pos, pos + severity.index);
  // A client that quotes a server error, either with escaped line breaks or after its own words.
  if (prefix.endsWith('\\n') || (level !== 'info' && INTRODUCED.test(prefix))) return undefined;
  const [, bracketed, named, pid = bracketed ?? named] = PID.exec(prefix) ?? [];
  return createEvent('postgres', text.slice(colon + 3), {
    timeMs: context.time.ms,
    level,
    pid: pid === undefined ? undefined : Number(pid),
  });
}

/**
 * PostgreSQL with any `log_line_prefix` that starts with the time. A severity, a colon and two spaces precede
 * the message.
 */
export const postgresFormat: LogFormat = {
  name: 'postgres',
  after: 'time',
  parse: readPostgres,
  samples: [
    {
      text: '2024-01-15 10:30:45.123 UTC [812] app@shop FATAL:  too many connections',
      time: '2024-01-15T10:30:45.123Z',
      level: 'fatal',
      message: 'too many connections',
    },
  ],
};
