/**
 * The types that all log readers share: a record (`LogEvent`), a log file, and the report on reading a file.
 * A header is the start of a record, with its time and level. An envelope is what a collector, such as Docker
 * or syslog, puts around a program's line. A node is the process, pod or machine that wrote a record.
 */
import type { Content } from '../files/content.ts';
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
  /** The instance that wrote it: a pod, `service@host`, or any other name that it gives. Not yet resolved to a node. */
  node: string | undefined;
  /** Whether `node` is the label that a wrapper puts before each line. */
  isWrapped?: boolean | undefined;
  /** What a structured record or its envelope says about that instance. */
  resource?: Resource | undefined;
  /** The file or host that the record was collected from, as printed by `grep`, `tail` or `ansible`. */
  origin?: string | undefined;
  /** Logger, module, subsystem or source location. */
  component: string | undefined;
  /** The program on a machine, or the container in a pod, if the envelope names it. */
  program?: string | undefined;
  pid: number | undefined;
  /** The text of the message without its header. */
  message: string;
  /** The first physical line, decoded and truncated at the reader's limit. */
  raw: string;
  /** The other physical lines of the record, in order (line + 1, line + 2, ...), capped by the reader. */
  rest: string[] | undefined;
  /** The numbers of the lines in `rest`, if lines of other writers are between them. */
  restLines?: number[];
  /** Whether the record has more lines than `rest` holds. */
  isCut?: boolean;
  /** The lines as the program wrote them. Set if the file adds colors, an envelope or a header on each trace line. */
  own?: OwnLines | undefined;
  /** Whether `rest` is above the first line (line - 1, line - 2, ...), as in a file with the newest line first. */
  isTurned?: boolean;
  /** Its attributes: the members of a JSON record, or key=value pairs where the format has them. */
  fields: Record<string, unknown> | undefined;
  /** What a collector or an export put around the record. Queries can read it; it is neither analyzed nor quoted. */
  envelope?: Record<string, unknown> | undefined;
  /** Name of the format that parsed the record, e.g. `zap-json`, `log4j`, `unknown`. */
  format: string;
}

/** The service that an instance belongs to, and the machine that it runs on. */
export interface Resource {
  service: string | undefined;
  host: string | undefined;
  /** Whether the names come from metadata, which always means the writer. A program's own `host` may mean a peer. */
  isDeclared: boolean;
  /**
   * Set if the names come from OTLP copies of other records of this file, which ties the file and the export
   * to one node.
   */
  isFromExport?: true;
}

/** A record's lines without what log collection added. They are used for matching; answers quote `raw`. */
interface OwnLines extends Pick<LogEvent, 'raw' | 'rest'> {
  /** Whether the lines are plain text inside an envelope. */
  lacksFields: boolean;
}

/** The line number of a record's physical line; `offset` 0 is the first. */
export function lineNumberAt(
  { line, isTurned, restLines }: Pick<LogEvent, 'line' | 'isTurned' | 'restLines'>,
  offset: number,
): number {
  return restLines?.[offset - 1] ?? (isTurned === true ? line - offset : line + offset);
}

/** A log file that was found under the paths a caller gave. */
export interface LogFile {
  /** Absolute path; of an archive member, the archive's path and its own; of a pipe, the path that was given. */
  path: string;
  /** The source of the bytes; by default the file at `path`. */
  content?: Content;
  /** Path relative to the root of the analysis, with forward slashes. */
  name: string;
  bytes: number;
  modifiedMs: number;
  /** Stands in for `modifiedMs` if other logs show that its timestamps, which have no year, are of an earlier one. */
  writtenMs?: number;
  /** `name` without rotation and compression: `app.log.2.gz`, `app.log.1` and `app.log` are one log, `app.log`. */
  source?: string;
  /**
   * Set if the file holds the state of a cluster. Its records are then the logs between its sections and,
   * unless `onlyLogs` is set, its events and journal lines. Ages count back from `takenMs`.
   */
  state?: { takenMs?: number; onlyLogs?: boolean };
  /** The lines that belong to thread dumps. */
  dumpLines?: ReadonlySet<number>;
  /** The zone of timestamps that have none, if its last write or its envelopes prove it (`UTC+02:00`). */
  timezone?: string;
  /**
   * A zone in which this file would start or end with the other logs. That is no proof, so the zone is only
   * mentioned.
   */
  fittingZone?: string;
  /** How its numeric dates are read; set once, so that every pass reads them alike. */
  dates?: FileDates;
}

/** A record whose time the records around it contradict. */
export interface StrayTime {
  line: number;
  timeMs: number;
  neighborMs: number;
}

/** The date orders of a file, and the reasons to warn about them. */
interface FileDates extends FileDateOrders {
  /** Describes the guess, if the evidence allows several orders. */
  ambiguity?: string;
  /** The order that was taken because the file's dates are invalid in the given one. */
  overruledBy?: DateOrder;
}

/** Receives a record; returning `false` stops the reading. */
// biome-ignore lint/suspicious/noConfusingVoidType: a receiver that wants every record returns nothing.
export type EventReceiver = (event: LogEvent) => void | false;

/** Statistics and warnings from reading one file. */
export interface FileReport {
  lines: number;
  bytes: number;
  events: number;
  /** Whether the file was read to its end and its last non-empty line has no line terminator. */
  endsMidLine: boolean;
  /** Set where an error or a broken archive ended the reading early. */
  isIncomplete?: true;
  /** The other kinds of telemetry in the file, which were not read. */
  skipped?: ReadonlySet<'spans' | 'metrics'>;
  /** The number of records without a recognized header. */
  unparsed: number;
  /** Set if the file was not understood. `isPlain` if its lines seem to have no time or level that could be missed. */
  misread?: { file: string; reason: string; isPlain?: boolean };
  /** Lines read by each format. */
  formats: Map<string, number>;
  /** Truncated lines, an inferred year or zone, a corrupt archive and the like. Each warning names the file. */
  warnings: string[];
  /** The topics of those warnings that have one. */
  topics?: ReadonlyMap<string, WarningTopic>;
}

/** The subject of a warning about a file. Answers use the topic to reword the warning or leave it out. */
export type WarningTopic = 'assumed-zone' | 'fitting-zone' | 'plain-lines' | 'misread' | 'no-times';

/** Whether a level is a warning or worse. */
export function isProblem(level: Level | undefined): boolean {
  return level === 'warn' || level === 'error' || level === 'fatal';
}
