import { type Level } from '../event.ts';
import { codeAt } from '../times/code-at.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { splitCells } from './tables/cells.ts';
import { trimEnd } from './text/chars.ts';

const SEVERITIES: ReadonlyMap<string, Level> = new Map([
  ['LOG', 'info'],
  ['INFO', 'info'],
  ['NOTICE', 'info'],
  ['WARNING', 'warn'],
  ['ERROR', 'error'],
  ['FATAL', 'fatal'],
  ['PANIC', 'fatal'],
  ['DEBUG', 'debug'],
  ['STATEMENT', 'info'],
  ['DETAIL', 'info'],
  ['HINT', 'info'],
  ['CONTEXT', 'info'],
  ['QUERY', 'info'],
  ['LOCATION', 'info'],
]);
const MAX_PREFIX = 200;
/** `port 5432 failed: `, `OperationalError: `; the escapes of `log_line_prefix` end in a number, a bracket or `user@database`. */
const INTRODUCED = / [A-Za-z.]{1,80}: $/;

/** Reads PostgreSQL behind its time, whatever `log_line_prefix` puts between: a severity, a colon and two spaces begin the message. */
export function readPostgres(text: string, pos: number, context: FormatContext): ReadResult {
  const colon = text.indexOf(':  ', pos);
  if (colon < 0 || colon - pos > MAX_PREFIX) return undefined;
  let start = colon;
  while (start > pos && isWordCode(codeAt(text, start - 1))) start--;
  const level = SEVERITIES.get(text.slice(start, colon).replace(/[1-5]$/, ''));
  if (level === undefined) return undefined;
  const prefix = text.slice(pos, start);
  // A client's record that quotes an error of several lines in one, or behind words of its own.
  if (prefix.endsWith('\\n') || (level !== 'info' && INTRODUCED.test(prefix))) return undefined;
  const pid = /\[(\d+)(?:-\d+)?\]|\bpid[= :]*(\d+)|:(\d+)(?:-\d+)?:? *$/i.exec(prefix);
  const digits = pid?.[1] ?? pid?.[2] ?? pid?.[3];
  return createEvent('postgres', trimEnd(text.slice(colon + 3)), {
    timeMs: context.time.ms,
    level,
    pid: digits === undefined ? undefined : Number(digits),
  });
}

const isWordCode = (c: number): boolean => (c >= 65 && c <= 90) || (c >= 48 && c <= 57);

/** Columns of PostgreSQL's csvlog. */
const PID_COLUMN = 3;
const SEVERITY_COLUMN = 11;
const MESSAGE_COLUMN = 13;

/** Reads PostgreSQL's csvlog behind its time. */
export function readPostgresCsv(text: string, context: FormatContext): ReadResult {
  const cells = splitCells(text, ',', MESSAGE_COLUMN + 1).map(({ value }) => value);
  const level = SEVERITIES.get(cells[SEVERITY_COLUMN]?.replace(/[1-5]$/, '') ?? '');
  const message = cells[MESSAGE_COLUMN];
  if (level === undefined || message === undefined) return undefined;
  const pid = Number(cells[PID_COLUMN]);
  return createEvent('postgres-csv', message, {
    timeMs: context.time.ms,
    level,
    pid: Number.isInteger(pid) ? pid : undefined,
  });
}
