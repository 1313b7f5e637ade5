/**
 * Defines `LogFormat`, which every line parser implements, and the state that the parsers of a file share.
 *
 * Terms:
 * - record: one log entry (`LogEvent`), which may have several lines
 * - header: the start of a record's first line, with fields such as the time and the level
 * - envelope: what a collector such as syslog or Docker puts around a program's own line
 * - open record: the latest record, to which further lines may still be added
 * - joiner: the code that groups lines into records (`records/joiner.ts`)
 * - batch: one line that holds a list of records
 */

import type { Level, LogEvent, Resource } from '../event.ts';
import type { TimestampParser } from '../times/timestamp-parser.ts';
import type { TableHeader } from './tables/columns.ts';

/** State shared by all parsers while they read one file. */
export interface FormatContext {
  /** The file's timestamp parser. It knows the zone, and infers a missing year or date. */
  readonly time: TimestampParser;
  /** The file's modification time, ms since the epoch. Relative times (`12m`) count back from it. */
  readonly writtenMs: number;
  /**
   * Parses a line in any format. Envelopes call it for their content, so they need not import the registry.
   */
  readonly readLine: (text: string, context: FormatContext) => ReadResult;
  /** Number of envelopes around the text being parsed. */
  depth: number;
  /** Set by `unwrap` if the text in the envelope continues the previous record, as a stack frame does. */
  continues: boolean;
  /** A prefix of every line that is not part of the log: a line number or an indentation. */
  margin?: RegExp | undefined;
  /** The columns, if the file is a table. */
  columns?: TableHeader | undefined;
  /** The file is a single line of JSON. Record numbers are then used as line numbers. */
  isDocument?: boolean;
  /** Set if the file holds nothing but JSON: one object, or several in a list or in a row. */
  json?: 'document' | 'sequence' | undefined;
  /** The lines arrive from the last to the first, except those of a pretty-printed object. */
  isReversed?: boolean;
  /** The further lines of the last row's message, without the quotes and cells around them. */
  messageLines?: readonly string[] | undefined;
  /** What the parsers left out. The copies of a file's context share it. */
  readonly losses?: Set<'nesting'>;
  /** The other kinds of telemetry among the lines. */
  skipped?: Set<'spans' | 'metrics'>;
  /** Ambiguous line prefixes (hosts, paths) that a timestamped record has confirmed. */
  labels?: Set<string>;
  /** The last line had no header of its own inside a collector's envelope. */
  isBare?: boolean;
  /** Syslog tags, and `stamped`, that have wrapped records with a timestamp of their own. */
  selfTimed?: Set<string>;
  /** The last unwrapped text had no timestamp of its own. */
  isTimedByEnvelope?: boolean;
  /** The timestamp of the last line's outermost envelope. */
  envelopeMs?: number | undefined;
  /** If set, collects the zone offsets by which envelopes without a zone were ahead of their records, in minutes. */
  envelopesAhead?: Set<number>;
  /** What was added to the last time without a zone that its envelope confirmed, in minutes. */
  recordShift?: number;
  /** The open record is a crash report, which syslog receives line by line. */
  isInReport?: boolean;
  /** The time of the envelope around the text being parsed. */
  enclosingMs?: number | undefined;
  /** The text being parsed follows a progress bar. */
  isAfterBar?: boolean;
  /** The labels of the last line of `logcli` with their padding, and its time. */
  lastLabels?: { padded: string; timeMs: number };
  /**
   * The line being parsed and its offset in the file, if it may be a batch and the file has it exactly so.
   * `parts` gets the places of its records.
   */
  batch?: { text: string; offset: number; parts: WeakMap<LogEvent, BatchPart> } | undefined;
  /** Set while the file has had records, and none of them has had a header. */
  isHeaderless?: boolean;
  /** The file or host that the latest section heading named. */
  heading?: string;
  /** Whether the file's first structured record names its node. Undefined until that record is read. */
  isLabelled?: boolean;
  /** Whether that record names a service. If not, a later `service` field is a component. */
  namesService?: boolean;
}

/** Reads the elements of a list of records. It holds what they share, and none of them. */
export interface ElementReader {
  /** Equal for readers that read alike. */
  key(): string;
  /** `text` is the element as written. */
  read(element: unknown, text: string, context: FormatContext): LogEvent;
}

/** Where a file has an element of a batch, which can be parsed on its own. */
export interface BatchPart {
  readonly offset: number;
  readonly bytes: number;
  readonly reader: ElementReader;
}

/** Notes that a file has telemetry that is not read as a log. */
export function skip(kind: 'spans' | 'metrics', context: FormatContext): void {
  context.skipped ??= new Set();
  context.skipped.add(kind);
}

/** One record, several that share a line (an export), or undefined if the line is in another format. */
export type ReadResult = LogEvent | LogEvent[] | undefined;

/** The fields that a header supplies. */
export interface EventParts {
  timeMs?: number | undefined;
  level?: Level | undefined;
  node?: string | undefined;
  /** Whether `node` is only the id of a log stream, which yields to any name that the record gives. */
  isStream?: boolean;
  resource?: Resource | undefined;
  component?: string | undefined;
  pid?: number | undefined;
  fields?: Record<string, unknown> | undefined;
}

/** Creates a record. The joiner sets `line` and `raw`. */
export function createEvent(format: string, message: string, parts: EventParts): LogEvent {
  return {
    line: 0,
    timeMs: parts.timeMs,
    level: parts.level,
    node: parts.node,
    resource: parts.resource,
    component: parts.component,
    program: undefined,
    pid: parts.pid,
    message,
    raw: '',
    rest: undefined,
    own: undefined,
    fields: parts.fields,
    envelope: undefined,
    format,
  };
}

/** A log format. `registry.ts` lists all of them. */
export type LogFormat = LineFormat | TimedFormat;

export interface BaseFormat {
  /** Unique. `takesLine` and `finish` apply to the records whose `format` is this name. */
  readonly name: string;
  /** Each must be parsed by this format and by no earlier one. A test checks them. */
  readonly samples: readonly [FormatSample, ...FormatSample[]];
  /** Whether a line belongs to the open record. Asked before the line is checked for a header. */
  readonly takesLine?: (record: LogEvent, text: string) => boolean;
  /** Completes a record once all its lines are read. */
  readonly finish?: (record: LogEvent, context: FormatContext) => void;
}

/** A format whose lines do not start with a timestamp. */
interface LineFormat extends BaseFormat {
  readonly after?: undefined;
  /** Set if the format takes only lines at whose start this matches. */
  readonly start?: RegExp;
  readonly parse: (text: string, context: FormatContext) => ReadResult;
}

/** A format whose lines start with a timestamp, which is parsed once for all such formats. */
export interface TimedFormat extends BaseFormat {
  /**
   * `time`: any timestamp at the start of the line. `iso-time` (`2024-01-15T...`) and `named-time` (`Jan 15 ...`) are
   * special cases of it. `bracketed-time`: a timestamp after `[`.
   */
  readonly after: 'time' | 'iso-time' | 'named-time' | 'bracketed-time';
  /** `pos` is the end of the timestamp, and `context.time.ms` its value. */
  readonly parse: (text: string, pos: number, context: FormatContext) => ReadResult;
}

/** Example lines and what must be parsed from their last record. An omitted field must be absent. */
interface FormatSample {
  text: string;
  /** ISO 8601, in milliseconds. Samples are read in UTC on 2024-06-01. */
  time?: string;
  level?: Level;
  node?: string;
  message: string;
}
