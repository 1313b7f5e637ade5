/**
 * The cursor of `query_logs`. It holds all its state, so it also works in a later process. `p50` skips 50 results. A
 * query that runs out of time is answered in *parts*, each a range of the table's rows (one row for each log record).
 * The cursor then also has that range and a hash, as in `r1000-2000-HASH_p50`.
 */

import { UserError } from '#common/user-error';
import { Hash } from '#telemetry/table/hashing';
import type { Table } from '#telemetry/table/table';

export interface Cursor {
  /** The first row of the part. */
  firstRow: number;
  /** The row after the part. Undefined if the part runs to the end of the table. */
  endRow: number | undefined;
  /** The number of records, lines or groups of that part on earlier pages. */
  offset: number;
  /** A hash of the records at the borders of the part, which detects changed files. */
  check?: string | undefined;
}

const CURSOR = /^(?:r(\d{1,9})-(\d{0,9})-([\da-z]{1,7})_)?p(\d{1,9})$/;

/** @throws UserError unless the text was made by `formatCursor` */
export function parseCursor(text: string = 'p0'): Cursor {
  const [, first = '0', end, check, offset] = CURSOR.exec(text) ?? [];
  if (offset === undefined)
    throw new UserError(
      `"cursor" must come from an earlier answer to the same query, but got "${text.slice(0, 60)}"`,
    );
  return { firstRow: Number(first), endRow: end ? Number(end) : undefined, offset: Number(offset), check };
}

export function formatCursor(cursor: Cursor, table: Table): string {
  const { firstRow, endRow, offset } = cursor;
  const isWhole = firstRow === 0 && endRow === undefined;
  return `${isWhole ? '' : `r${firstRow}-${endRow ?? ''}-${checkOf(cursor, table)}_`}p${offset}`;
}

/** @throws UserError if the rows of a part are no longer the same records */
export function checkCursor(cursor: Cursor, table: Table): void {
  if (cursor.check === undefined || cursor.check === checkOf(cursor, table)) return;
  throw new UserError(
    '"cursor" no longer fits the files, because they were rotated or edited. Omit it to start over.',
  );
}

function checkOf({ firstRow, endRow = 0 }: Cursor, table: Table): string {
  const hash = new Hash();
  for (const row of [firstRow - 1, endRow - 1])
    if (row >= 0 && row < table.rows)
      hash
        .addText(table.fileOf(row).log.name)
        .addNumber(table.offset[row] ?? 0)
        .addNumber(Math.round(table.timeOf(row)) || 0);
  return (hash.high >>> 0).toString(36);
}
