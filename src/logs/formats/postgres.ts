import { codeAt, isDigit, isUpper, trimEnd } from '../../common/chars.ts';
import { splitCells } from '../../input/tables/cells.ts';
import type { Level } from '../event.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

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
/**
 * Words before a quoted error: `port 5432 failed: `, `OperationalError: `. A real `log_line_prefix` ends in a
 * number, a bracket or `user@database`.
 */
const INTRODUCED = / [A-Za-z.]{1,80}: $/;

function readPostgres(text: string, pos: number, context: FormatContext): ReadResult {
  const colon = text.indexOf(':  ', pos);
  if (colon < 0 || colon - pos > MAX_PREFIX) return undefined;
  let start = colon;
  while (start > pos && isWordCode(codeAt(text, start - 1))) start--;
  const level = SEVERITIES.get(text.slice(start, colon).replace(/[1-5]$/, ''));
  if (level === undefined) return undefined;
  const prefix = text.slice(pos, start);
  // A client that quotes a server error, either with escaped line breaks or after its own words.
  if (prefix.endsWith('\\n') || (level !== 'info' && INTRODUCED.test(prefix))) return undefined;
  const pid = /\[(\d+)(?:-\d+)?\]|\bpid[= :]*(\d+)|:(\d+)(?:-\d+)?:? *$/i.exec(prefix);
  const digits = pid?.[1] ?? pid?.[2] ?? pid?.[3];
  return createEvent('postgres', trimEnd(text.slice(colon + 3)), {
    timeMs: context.time.ms,
    level,
    pid: digits === undefined ? undefined : Number(digits),
  });
}

const isWordCode = (c: number): boolean => isUpper(c) || isDigit(c);

/** Columns of PostgreSQL's csvlog. */
const PID_COLUMN = 3;
const SEVERITY_COLUMN = 11;
const MESSAGE_COLUMN = 13;

function readPostgresCsv(text: string, _pos: number, context: FormatContext): ReadResult {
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

/**
 * PostgreSQL with any `log_line_prefix` that starts with the time. A severity, a colon and two spaces precede
 * the message.
 */
export const postgresFormat: LogFormat = {
  name: 'postgres',
  after: 'time',
  lead: /^/,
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

/** PostgreSQL's csvlog. */
export const postgresCsvFormat: LogFormat = {
  name: 'postgres-csv',
  after: 'time',
  lead: /^,(?! )/,
  parse: readPostgresCsv,
  samples: [
    {
      text: '2024-01-15 10:30:45.123 UTC,"app","shop",812,"[local]",65a5.32c,1,"idle",,3/7,0,ERROR,40P01,"deadlock detected"',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'deadlock detected',
    },
  ],
};
