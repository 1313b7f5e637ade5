/**
 * Parses the output of `grep` over several logs, as in `logs/etcd-1.log:120:text`. The path becomes the
 * origin of the record, and the text is parsed as a log line.
 */

import type { LogEvent } from '../event.ts';
import { rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';

/** `logs/etcd-1.log:120:text`, with `-` for context lines. */
const LOG_PATH =
  /^([\w.@+~/-]{0,200}?[\w@+~-]\.(?:log|out|err|txt|jsonl?)(?:\.(?:\d[\w-]{0,19}|old|gz|zst|xz|bz2|bak|log|txt)){0,2})([:-])(\d{1,9}\2)?/;
/** `/var/log/syslog:text`. Such a path may also be a source file or the subject of the line. */
const OTHER_PATH = /^([\w.@+~-]{0,100}\/[\w.@+~/-]{1,200})(:)(\d{1,9}:)?/;
/** `api.log.2017-05-16_13:53:08 text`: the minutes in a file name are not a line number. */
const NAMED_BY_TIME = /^\S{1,230}\d[_T]\d\d:\d\d:\d\d \d{4}-/;
/** A capital before a digit or a slash is a level (klog, logcat). */
const PATH_START = /^(?:[a-z./]|[A-Z](?![\d/]))/;
const MAX_PATHS = 1_000;

/** A path without a log extension is accepted once a timestamped record has followed it. */
function readGrep(text: string, context: FormatContext): ReadResult {
  if (!PATH_START.test(text)) return undefined;
  const named = LOG_PATH.exec(text);
  const [prefix, path = '', , number = ''] = named ?? OTHER_PATH.exec(text) ?? [];
  if (prefix === undefined || NAMED_BY_TIME.test(text)) return undefined;
  const isKnownLog = named !== null || context.labels?.has(path) === true;
  if (!isKnownLog && (context.depth > 0 || text.startsWith(' ', prefix.length))) return undefined;
  const event = unwrapAfterLineNumber(text.slice(prefix.length), number, context);
  if (!isKnownLog && event.timeMs === undefined) return rejectEnvelope(context);
  if (!isKnownLog && (context.labels?.size ?? 0) < MAX_PATHS)
    context.labels = (context.labels ?? new Set<string>()).add(path);
  event.origin = path;
  return event;
}

/**
 * The apparent line number belongs to the record if that has no time without it: Redis's pid, or the hour.
 */
function unwrapAfterLineNumber(text: string, number: string, context: FormatContext): LogEvent {
  const event = unwrap(text, 'grep', {}, context);
  if (number === '' || event.timeMs !== undefined) return event;
  const withNumber = unwrap(number + text, 'grep', {}, context);
  return withNumber.timeMs === undefined ? unwrap(text, 'grep', {}, context) : withNumber;
}

/** The output of `grep` over several files, with a file name before each line. */
export const grepFormat: LogFormat = {
  name: 'grep',
  parse: readGrep,
  samples: [
    {
      text: 'logs/etcd-1.log:120:2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'etcd-1',
      message: 'boom',
    },
  ],
};
