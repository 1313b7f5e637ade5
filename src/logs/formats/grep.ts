import { type LogEvent } from '../event.ts';
import { rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import { type FormatContext, type ReadResult } from './format.ts';

/** `logs/etcd-1.log:120:text`, with `-` for the lines around a match. */
const LOG_PATH =
  /^([\w.@+~/-]{0,200}?[\w@+~-]\.(?:log|out|err|txt|jsonl?)(?:\.(?:\d[\w-]{0,19}|old|gz|zst|xz|bz2|bak|log|txt)){0,2})([:-])(\d{1,9}\2)?/;
/** `/var/log/syslog:text`: any other path, which may as well be of a source file or of what a line tells of. */
const OTHER_PATH = /^([\w.@+~-]{0,100}\/[\w.@+~/-]{1,200})(:)(\d{1,9}:)?/;
/** `api.log.2017-05-16_13:53:08 text`: the minutes in a file's name are no number of a line. */
const NAMED_BY_TIME = /^\S{1,230}\d[_T]\d\d:\d\d:\d\d \d{4}-/;
export const MAX_PREFIX = 256;
const MAX_PATHS = 1_000;

/**
 * Reads what `grep` found in several files: each line behind the name of its file. A name that is no log's by its ending
 * shows itself as one by a record with a time directly behind it.
 */
export function readGrep(text: string, context: FormatContext): ReadResult {
  const head = text.slice(0, MAX_PREFIX);
  const named = LOG_PATH.exec(head);
  const [prefix, path = '', , number = ''] = named ?? OTHER_PATH.exec(head) ?? [];
  if (prefix === undefined || NAMED_BY_TIME.test(head)) return undefined;
  const isSure = named !== null || context.labels?.has(path) === true;
  if (!isSure && (context.depth > 0 || text.startsWith(' ', prefix.length))) return undefined;
  const event = unwrapAfterLineNumber(text.slice(prefix.length), number, context);
  if (!isSure && event.timeMs === undefined) return rejectEnvelope(context);
  if (!isSure && (context.labels?.size ?? 0) < MAX_PATHS)
    context.labels = (context.labels ?? new Set<string>()).add(path);
  event.origin = path;
  return event;
}

/** What seems the number of a line is the record's own where that has no time without it: Redis's pid, the hour of a clock. */
function unwrapAfterLineNumber(text: string, number: string, context: FormatContext): LogEvent {
  const event = unwrap(text, 'grep', {}, context);
  if (number === '' || event.timeMs !== undefined) return event;
  const whole = unwrap(number + text, 'grep', {}, context);
  return whole.timeMs === undefined ? unwrap(text, 'grep', {}, context) : whole;
}
