import { createHash } from 'node:crypto';
import { UserError } from '../../common/user-error.ts';
import type { LogFile } from '../event.ts';
import { fileHead } from '../formats/probe/file-ends.ts';
import { badCursor, type Position } from './record-page.ts';

/** A point in the order of reading, just before a record. Line 0 is the start of a file. */
export type Mark = Omit<Position, 'order'>;

/** Consecutive records that one call reads and sorts. */
interface Part {
  /** Undefined for the end of the input. */
  to?: Mark | undefined;
  /** The cursor within the part, if some of its rows were already shown. */
  page?: string | undefined;
}

/**
 * What is left of a query. At first the input is one part. The time budget splits the part that is being read, and both
 * halves keep its page, so that no record is shown twice or left out.
 */
export interface ScanPlan {
  from: Mark;
  current: Part;
  later: readonly Part[];
}

export const START: Mark = { fileIndex: 0, line: 0, place: 0 };
const PREFIX = 'part:';

export function isStart({ fileIndex, line }: Mark): boolean {
  return fileIndex === 0 && line === 0;
}

/** Ends the current part at a mark. */
export function splitPlan({ from, current, later }: ScanPlan, to: Mark): ScanPlan {
  return { from, current: { ...current, to }, later: [current, ...later] };
}

/** The plan after the current part. Undefined if that is the last. */
export function nextPart({ current: { to }, later: [current, ...later] }: ScanPlan): ScanPlan | undefined {
  return to && current && { from: to, current, later };
}

/** The cursor of a plan, at a page of its current part. */
export function planCursor(
  { from, current, later }: ScanPlan,
  files: readonly LogFile[],
  page: string | undefined = current.page,
): string {
  if (isStart(from) && later.length === 0 && page !== undefined) return page;
  const parts = [{ ...current, page }, ...later].map(
    ({ to, page }) => `${to === undefined ? 'end' : formatMark(to)}${page === undefined ? '' : `/${page}`}`,
  );
  return PREFIX + [digestFiles(files, from), formatMark(from), ...parts].join(':');
}

/** @throws UserError if the cursor is malformed, or its marks no longer fit the files. */
export function parsePlan(cursor: string | undefined, files: readonly LogFile[]): ScanPlan {
  if (!cursor?.startsWith(PREFIX)) return { from: START, current: { page: cursor }, later: [] };
  const parseMark = (text = ''): Mark => {
    if (!/^\d{1,9}_\d{1,12}_\d{1,9}$/.test(text)) throw badCursor(cursor);
    const [fileIndex = 0, line = 0, place = 0] = text.split('_').map(Number);
    return { fileIndex, line, place };
  };
  const [digest, first, ...parts] = cursor.slice(PREFIX.length).split(':');
  const from = parseMark(first);
  const [current, ...later] = parts.map((part): Part => {
    const [to, page] = part.split('/');
    return { to: to === 'end' ? undefined : parseMark(to), page };
  });
  if (current === undefined || (later.at(-1) ?? current).to !== undefined) throw badCursor(cursor);
  if (digest !== digestFiles(files, from))
    throw new UserError(
      '"cursor" belongs to other files: they were rotated, added or removed since the earlier answer. Omit it to start over.',
    );
  return { from, current, later };
}

function formatMark({ fileIndex, line, place }: Mark): string {
  return `${fileIndex}_${line}_${place}`;
}

/** Covers the files up to a mark. It changes with a rotation, but not while they only grow. */
function digestFiles(files: readonly LogFile[], { fileIndex, line }: Mark): string {
  const file = files[fileIndex];
  const firstLine = file !== undefined && line > 0 ? fileHead(file).split('\n', 1) : [];
  const names = files.slice(0, fileIndex + 1).map(({ path, newestFirst = false }) => [path, newestFirst]);
  return createHash('sha256')
    .update(JSON.stringify([names, firstLine]))
    .digest('hex')
    .slice(0, 6);
}

/** A mark in words: `api.log line 120`. */
export function describeMark({ fileIndex, line }: Mark, files: readonly LogFile[]): string {
  const name = files[fileIndex]?.name;
  return name === undefined ? 'the end' : line === 0 ? `the start of ${name}` : `${name} line ${line}`;
}
