import type { LogEvent } from '../event.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { levelOfWord } from './levels.ts';
import { noEnvelope, unwrap } from './unwrap.ts';

/** `logs/etcd-1.log:120:text`, with `-` for the lines around a match. */
const FOUND =
  /^([\w.@+~/-]{0,200}?[\w@+~-]\.(?:log|out|err|txt|jsonl?)(?:\.(?:\d[\w-]{0,19}|old|gz|zst|xz|bz2|bak|log|txt)){0,2})([:-])(\d{1,9}\2)?/;
/** `/var/log/syslog:text`: any other path, which may as well be of a source file or of what a line tells of. */
const PERHAPS_FOUND = /^([\w.@+~-]{0,100}\/[\w.@+~/-]{1,200})(:)(\d{1,9}:)?/;
/** `api.log.2017-05-16_13:53:08 text`: the minutes in a file's name are no number of a line. */
const NAMED_BY_TIME = /^\S{1,230}\d[_T]\d\d:\d\d:\d\d \d{4}-/;
const MOST = 256;
const MOST_PATHS = 1_000;

/**
 * Reads what `grep` found in several files: each line behind the name of its file. A name that is no log's by its ending
 * shows itself as one by a record with a time directly behind it.
 */
export function readGrep(text: string, context: FormatContext): ReadResult {
  const head = text.slice(0, MOST);
  const named = FOUND.exec(head);
  const [prefix, path = '', , number = ''] = named ?? PERHAPS_FOUND.exec(head) ?? [];
  if (prefix === undefined || NAMED_BY_TIME.test(head)) return undefined;
  const isSure = named !== null || context.labels?.has(path) === true;
  if (!isSure && (context.depth > 0 || text.startsWith(' ', prefix.length))) return undefined;
  const event = behindNumber(text.slice(prefix.length), number, context);
  if (!isSure && event.timeMs === undefined) return noEnvelope(context);
  if (!isSure && (context.labels?.size ?? 0) < MOST_PATHS)
    context.labels = (context.labels ?? new Set<string>()).add(path);
  event.origin = path;
  return event;
}

/** What seems the number of a line is the record's own where that has no time without it: Redis's pid, the hour of a clock. */
function behindNumber(text: string, number: string, context: FormatContext): LogEvent {
  const event = unwrap(text, 'grep', {}, context);
  if (number === '' || event.timeMs !== undefined) return event;
  const whole = unwrap(number + text, 'grep', {}, context);
  return whole.timeMs === undefined ? unwrap(text, 'grep', {}, context) : whole;
}

/** `etcd-1 | CHANGED | rc=0 >>`, as `ansible` writes it. */
const ANSWERED = /^([\w.-]{1,120}) \| [A-Z]{4,12}!? \| rc=\d{1,3} >>$/;

/** Notes whose lines follow: `tail` and `head` name a file (`==> /var/log/etcd-1.log <==`), `ansible` a host. */
export function readHeading(text: string, context: FormatContext): boolean {
  if (text.startsWith('==> ') && text.endsWith(' <==')) context.heading = text.slice(4, -4);
  else if (text.endsWith(' >>')) {
    const host = ANSWERED.exec(text)?.[1];
    if (host === undefined) return false;
    context.heading = host;
  } else return false;
  return true;
}

/** `etcd-1: text`: a name before each line, as `clush`, `dsh` and loops over hosts write it. */
const LABEL = /^([\w.-]{2,80}): (?=\S)/;
/** The prefix of a logger of Go's, before its date: `raft: 2024/01/31`. */
const GO_DATE = /^\d{4}\/\d\d\/\d\d /;

/** Reads lines behind the name of their node. One with a time of its own shows that it is such; others of that name follow suit. */
export function readLabelled(text: string, context: FormatContext): ReadResult {
  const match = LABEL.exec(text.slice(0, MOST));
  const name = match?.[1];
  if (!match || name === undefined || context.depth > 0) return undefined;
  const inner = text.slice(match[0].length);
  if (context.labels?.has(name)) return unwrap(inner, 'labelled', { node: name }, context);
  if (levelOfWord(name) !== undefined) return undefined;
  if (GO_DATE.test(inner)) return unwrap(inner, 'go-log', { component: name }, context);
  const event = unwrap(inner, 'labelled', { node: name }, context);
  if (event.timeMs === undefined || event.format === 'labelled') return noEnvelope(context);
  context.labels = (context.labels ?? new Set<string>()).add(name);
  return event;
}

/** Who speaks in a record, as it says itself or as the name of the file that it was gathered from does. */
export function streamOf({ node, origin }: LogEvent): string | undefined {
  return node ?? (origin === undefined ? undefined : nodeOfPath(origin));
}

const NO_NAME = /^(?:\d+|output|stdout|stderr|std|messages|syslog|current|main|app|server|error|access)$/i;

/** `/var/log/etcd-1.log.2` → `etcd-1`; where the file has an everyday name, its folder's. */
function nodeOfPath(path: string): string {
  const parts = path.split('/').filter((part) => part !== '');
  const stem = (parts.at(-1) ?? path).replace(/(?<=.)\.(?:log|out|err|txt|jsonl?)(?=\.|$).*/, '');
  return NO_NAME.test(stem) ? (parts.at(-2) ?? stem) : stem;
}

const STREAM = /^ ([\w./@$[\]-]{2,160}) (?=[{[\dA-Z])/;

/** Reads `aws logs tail`: `TIME stream text`, where the text has a time of its own. */
export function readLogStream(text: string, end: number, context: FormatContext): ReadResult {
  const match = STREAM.exec(text.slice(end, end + MOST));
  if (!match) return undefined;
  const event = unwrap(text.slice(end + match[0].length), 'aws-tail', { node: match[1] }, context);
  context.time.readAt(text, 0);
  return event.timeMs === undefined ? noEnvelope(context) : event;
}

/** Reads a file that Fluentd writes: `TIME<tab>tag<tab>{"log":"text"}`. */
export function readFluentd(text: string, end: number, context: FormatContext): ReadResult {
  const tab = text.indexOf('\t', end + 1);
  if (tab < 0 || text.charCodeAt(tab + 1) !== 123) return undefined;
  const timeMs = context.time.ms;
  const event = unwrap(text.slice(tab + 1), 'fluentd', { timeMs }, context);
  return event.format === 'fluentd' ? createEvent('fluentd', event.message, { timeMs }) : event;
}

/** Papertrail's archives: id, times, source, severity and program, parted by tabs, before the text. */
const ARCHIVED =
  /^\d{5,24}\t(\d{4}-\d\d-\d\dT[^\t]{8,24})\t[^\t]{1,40}\t\d{1,20}\t([^\t]{1,120})\t[\d.:a-f]{0,40}\t\w{0,20}\t(\w{0,20})\t([^\t]{0,120})\t/;

/** Reads a line of an archive of Papertrail's. */
export function readPapertrail(text: string, context: FormatContext): ReadResult {
  const match = ARCHIVED.exec(text.slice(0, 2 * MOST));
  if (!match || !context.time.readAt(match[1] ?? '', 0)) return undefined;
  const parts = {
    timeMs: context.time.ms,
    node: match[2],
    level: levelOfWord(match[3] ?? ''),
    component: match[4],
  };
  return unwrap(text.slice(match[0].length), 'papertrail', parts, context);
}
