import { type Level, type LogEvent } from '../event.ts';
import { type TimestampParser } from '../times/timestamp-parser.ts';
import { type TableHeader } from './tables/columns.ts';

/** What readers of one file share. */
export interface FormatContext {
  /** Timestamps of this file: knows its zone and what its times leave out. */
  readonly time: TimestampParser;
  /** When the file was last written, ms since the epoch: ages count from then. */
  readonly writtenMs: number;
  /** Parses a line in any format. Envelopes call it for their content, so they need not import the registry. */
  readonly readLine: (text: string, context: FormatContext) => ReadResult;
  /** How many envelopes are open around the text being read; readers of envelopes stop at a few. */
  depth: number;
  /** Set by a reader of an envelope when the text inside continues the record before (a stack frame). */
  continues: boolean;
  /** What stands before each line of the file and is no part of it: its number, an indentation. */
  margin?: RegExp | undefined;
  /** What the rows hold, where the file is a table that a log store exported. */
  columns?: TableHeader | undefined;
  /** Whether the file is one line of JSON with all records in it: their numbers stand for lines. */
  isDocument?: boolean;
  /** Whether a time was told as an age. */
  sawAges?: boolean;
  /** Names that stand before each line of a node, or of a file. */
  labels?: Set<string>;
  /** Whether the last line had no header of its own inside a collector's envelope. */
  isBare?: boolean;
  /** Tags of syslog, and `stamped`, behind which records came that tell their time themselves. */
  selfTimed?: Set<string>;
  /** Whether what was last taken out of an envelope told no time of its own. */
  isTimedByEnvelope?: boolean;
  /** The time that the outermost envelope of the last line bore. */
  envelopeMs?: number | undefined;
  /** Where it is asked for: by how many minutes envelopes were ahead of the records in them, as one zone is of another. */
  envelopesAhead?: Set<number>;
  /** Whether the open record is a runtime's report, of which syslog gets each line by itself. */
  isInReport?: boolean;
  /** The file or host whose lines follow, where the file says it of each part. */
  heading?: string;
  /** Whether the file's first structured record says who speaks; undefined before it. */
  isLabelled?: boolean;
  /** Whether it names a service or a node; where it does not, a `service` further down is a part of the one that writes. */
  namesService?: boolean;
}

/** Gives a record that shares its line with others a text of its own: the JSON that it was read from. */
export function setRawJson<Found extends LogEvent | LogEvent[]>(found: Found, source: unknown): Found {
  if (!Array.isArray(found)) found.raw = JSON.stringify(source);
  return found;
}

/** What a reader found: one record, several that share a line (an export), or undefined when the line is of another format. */
export type ReadResult = LogEvent | LogEvent[] | undefined;

/** Members of a record that its header told; the rest is filled in by the caller. */
export interface EventParts {
  timeMs?: number | undefined;
  level?: Level | undefined;
  node?: string | undefined;
  component?: string | undefined;
  pid?: number | undefined;
  fields?: Record<string, unknown> | undefined;
}

/** Makes a record of a line. `line` and `raw` are set by whoever knows the file. */
export function createEvent(format: string, message: string, parts: EventParts): LogEvent {
  return {
    line: 0,
    timeMs: parts.timeMs,
    level: parts.level,
    node: parts.node,
    component: parts.component,
    program: undefined,
    pid: parts.pid,
    message,
    raw: '',
    rest: undefined,
    own: undefined,
    fileTiming: undefined,
    fields: parts.fields,
    format,
  };
}
