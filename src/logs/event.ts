import type { Content } from './files/content.ts';
import type { DateOrder, FileDateOrders } from './times/numeric-date.ts';

/** Severity of a record, lowest first. `log`, `notice` and `information` count as `info`; `critical`, `panic`, `emerg` and `alert` as `fatal`. */
export type Level = 'trace' | 'debug' | 'info' | 'warn' | 'error' | 'fatal';

/** One record of a log: a line, or several lines that belong together (a stack trace, an Erlang report). */
export interface LogEvent {
  /** Line number in the file of the first physical line, from 1. Several events may share one line (an OTLP export). */
  line: number;
  /** Milliseconds since the Unix epoch, UTC, fractions kept; undefined where the record carries no time. */
  timeMs: number | undefined;
  level: Level | undefined;
  /** Who speaks, as the record or its envelope says (host, pod, container, instance, node.name); not yet resolved. */
  node: string | undefined;
  /** The file or host that it was gathered from, as `grep`, `tail` or `ansible` name it in what they print. */
  origin?: string | undefined;
  /** Logger, module, subsystem or source location. */
  component: string | undefined;
  /** Which program of a machine wrote it, or which container of a pod, where its envelope tells. */
  program?: string | undefined;
  pid: number | undefined;
  /** The text of the message without its header. */
  message: string;
  /** The first physical line, decoded, cut at the reader's limit. */
  raw: string;
  /** The other physical lines of the record, in order (line + 1, line + 2, ...), capped by the reader. */
  rest: string[] | undefined;
  /** The same as its program wrote them, where the file adds colours, a collector's envelope or a header on each line of a trace. */
  own?: OwnLines | undefined;
  /** Whether these stand above it (line - 1, line - 2, ...), in a file whose latest line is the first. */
  isTurned?: boolean;
  /** Shared by all records of one pass over a file; filled in when all files are read. */
  fileTiming?: FileTiming | undefined;
  /** Structured members: the JSON object of a JSON record, or key=value pairs where the format has them. */
  fields: Record<string, unknown> | undefined;
  /** Name of the format that recognised the record, e.g. `zap-json`, `log4j`, `unknown`. */
  format: string;
}

/** What the analysis found out about the times of a file's records. */
export interface FileTiming {
  /** Whether they were passed on out of time order, so that steps and gaps between them mean nothing. */
  isUnordered: boolean;
  /** Where it continues other export files: how much time directly before it no file covers. */
  uncoveredBeforeMs: number;
}

/** The lines of a record without what was added to them on their way into a file. They are for reading; what is quoted is `raw`. */
interface OwnLines extends Pick<LogEvent, 'raw' | 'rest'> {
  /** Whether the record's `fields` are all its envelope's. */
  lacksFields: boolean;
}

/** What two records have in common that are one, written twice. The lines of a printed object may be alike at other times. */
export function recordKey({ timeMs, raw }: Pick<LogEvent, 'timeMs' | 'raw'>): string {
  return `${timeMs} ${raw}`;
}

/** Line number of a physical line of a record: 0 for the first. */
export function lineNumberAt(
  { line, isTurned }: Pick<LogEvent, 'line' | 'isTurned'>,
  offset: number,
): number {
  return isTurned === true ? line - offset : line + offset;
}

/** A log file that was found under the paths a caller gave. */
export interface LogFile {
  /** Absolute path; of an archive member, the archive's path and its own; of a pipe, the path that was given. */
  path: string;
  /** @internal Where its bytes are read from; without it, from `path`. */
  content?: Content;
  /** Path relative to the root of the analysis, with forward slashes. */
  name: string;
  bytes: number;
  modifiedMs: number;
  /** `name` without rotation and compression: `app.log.2.gz`, `app.log.1` and `app.log` are one log, `app.log`. */
  source?: string;
  /** Whether its latest record stands first. */
  newestFirst?: boolean;
  /** Whether its records are out of time order, and few enough for the analysis to sort them. */
  needsSorting?: boolean;
  /** How many of its first lines stand at the end of the piece before it too: their records are passed over. */
  repeatedLines?: number;
  /** Whether it holds its records twice, each directly after itself: the second of two is passed over. */
  isDoubled?: boolean;
  /** Of a status report: what it tells of an earlier time is left out. */
  sinceMs?: number;
  /** Lines at which another log begins, where the file holds several, one after the other. */
  joins?: readonly number[];
  /** Zone of its times, where they name none and other logs tell it (`UTC+02:00`). */
  timezone?: string;
  /** How far its clock is ahead of those of other logs: its records get times that are so much earlier. */
  clockAheadMs?: number;
  /** How its numeric dates are read; set once, so that every pass reads them alike. */
  dates?: FileDates;
}

/** The date orders of a file, and what a reader should be told about them. */
interface FileDates extends FileDateOrders {
  /** Says which order was guessed, where the evidence leaves several. */
  ambiguity?: string;
  /** The order that was taken because the file's dates are invalid in the given one. */
  overruledBy?: DateOrder;
}

/** Takes a record; `false` asks for no more. */
// biome-ignore lint/suspicious/noConfusingVoidType: a receiver that wants every record returns nothing.
export type EventReceiver = (event: LogEvent) => void | false;

/** What reading one file to its end gives beside its events. */
export interface FileReport {
  lines: number;
  bytes: number;
  events: number;
  /** Whether the file was read to its end and its last non-empty line has no line terminator. */
  endsMidLine: boolean;
  /** Set where an error or a broken archive ended the reading early. */
  isIncomplete?: true;
  /** Records in which no known header was recognised. */
  unparsed: number;
  /** Lines read by each format. */
  formats: Map<string, number>;
  /** What a person should know: cut lines, inferred year or zone, a corrupt archive; each names the file. */
  warnings: string[];
}

/** Whether a level tells of trouble, whatever the words: a warning or worse. */
export function isProblem(level: Level | undefined): boolean {
  return level === 'warn' || level === 'error' || level === 'fatal';
}
