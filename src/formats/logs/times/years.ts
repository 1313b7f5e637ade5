/**
 * Infers the year of logs whose timestamps have none, such as syslog, from the other logs in the same input.
 */
import type { LogFile } from '../event.ts';
import { createContext, lastWriteMs } from '../file-context.ts';
import { fileHead } from '../parsers/probe/file-ends.ts';
import { recordTimes } from '../parsers/probe/tail.ts';
import { DAY_MS } from './calendar.ts';

/**
 * Years are not inferred for more files than this: each must be sampled, and they are unlikely to be of one
 * incident.
 */
const MAX_FILES = 200;
const SAMPLE_LINES = 10;
/** Logs that are collected together start within a rotation period of each other. */
const NEAR_MS = 7 * DAY_MS;
const YEAR_MS = 365.25 * DAY_MS;
/** An ISO date anywhere in the head of a file whose first lines are not records, such as an export or status report. */
const ISO_DATE = /\b20\d\d-\d\d-\d\d(?=[T ]\d\d:)/;

/**
 * Gives logs without a year the year of the other files, if those cover the same days of an earlier year. The
 * modification time, which otherwise supplies the year, is then only the time of a copy. Other files are
 * returned unchanged.
 */
export function inferYears(files: readonly LogFile[]): LogFile[] {
  if (files.length < 2 || files.length > MAX_FILES) return [...files];
  const starts = files.map(startOf);
  const dated = starts.filter(({ isYearless }) => !isYearless);
  return starts.map(({ file, startMs, isYearless }) => {
    if (!isYearless) return file;
    const candidates = dated.flatMap((other) => {
      const years = Math.round((startMs - other.startMs) / YEAR_MS);
      return Math.abs(startMs - other.startMs - years * YEAR_MS) <= NEAR_MS ? years : [];
    });
    const years = Math.min(...candidates);
    if (!Number.isFinite(years) || years <= 0) return file;
    const written = new Date(lastWriteMs(file));
    return { ...file, writtenMs: written.setUTCFullYear(written.getUTCFullYear() - years) };
  });
}

/** The first time of a file, NaN if it has no date, and whether its timestamps lack a year. */
function startOf(file: LogFile): { file: LogFile; startMs: number; isYearless: boolean } {
  const head = fileHead(file);
  const date = ISO_DATE.exec(head);
  const dateMs = Date.parse(date?.[0] ?? '');
  if (date?.index === 0) return { file, startMs: dateMs, isYearless: false };
  const context = createContext('', 'UTC', lastWriteMs(file), file.dates);
  const [startMs = dateMs] = recordTimes(head.split('\n', SAMPLE_LINES), context);
  const { sawDateless, sawYearless } = context.time;
  return { file, startMs: sawDateless ? Number.NaN : startMs, isYearless: sawYearless };
}
