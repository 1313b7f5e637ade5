/**
 * Reads the rows of a window in time order. The window is cut into slices of a bounded number of rows, and each slice is
 * one sorted query, so the server reads each row about twice and never sorts the whole window.
 */

import { z } from 'zod';
import { sumBy } from '../../../../common/counting.ts';
import { digestOf, membersOf } from '../../../../common/json.ts';
import { counted } from '../../../../common/plural.ts';
import { UserError } from '../../../../common/user-error.ts';
import type { Entry, Missing } from '../../../captures/entry.ts';
import { formatNanos, toNanos } from '../../../captures/log-entry.ts';
import { SliceSize } from '../../slices.ts';
import type { FetchRequest, Page } from '../../source.ts';
import { flatten } from '../flatten.ts';
import { recordEntry } from '../log-record.ts';
import { type ClickHouseClient, isServerLimit } from './client.ts';
import type { LogTable } from './table.ts';

const SLICE_ROWS = 200_000;
const MIN_SLICE_ROWS = 16;
const BUCKETS = 4096n;
const PAGE_ROWS = 10_000;
const PAGE_CHARS = 2 * 2 ** 20;

/**
 * After the first `skip` rows of the timestamp `timeNs`. Rows are sorted by all that is selected, so only identical rows
 * can change places. `last` is a hash of the last of them, which shows if the table has changed there.
 */
const Position = z.object({
  timeNs: z.string().regex(/^-?\d+$/),
  skip: z.number().int().min(0),
  last: z.string(),
});

/** Time, node, message and level, then the fields as `_f0`, `_f1` and so on. Each row repeats the names. */
export const Row = z
  .object({
    _t: z.string(),
    _n: z.string(),
    _m: z.string(),
    _l: z.string(),
  })
  .loose();
export type Row = z.infer<typeof Row>;

const Bucket = z.object({
  _ds_first: z.coerce.bigint(),
  _ds_last: z.coerce.bigint(),
  _ds_rows: z.coerce.number(),
});

interface Slice {
  sinceNs: bigint;
  untilNs: bigint;
  rows: number;
}

export interface RowOptions {
  /** An SQL condition that rows must also meet. It must be the same when the fetch is continued. */
  condition?: string;
  /** The most rows that the server sorts for one query, unless they share a timestamp. */
  sliceRows?: number;
  /** For rows that are not log records. */
  toEntry?: (row: Row) => Entry;
}

/**
 * The rows of a request as pages. A cursor may have further members, which are ignored. A long answer may break off, so
 * after a failure the rest is asked for again, as long as each attempt brings rows or the slices can shrink.
 */
export async function* fetchRows(
  client: ClickHouseClient,
  table: LogTable,
  request: FetchRequest,
  options: RowOptions = {},
): AsyncGenerator<Page> {
  const size = new SliceSize(options.sliceRows ?? SLICE_ROWS, MIN_SLICE_ROWS, isServerLimit);
  let rest = request;
  let progress = 0;
  for (;;) {
    const before = progress;
    let hasRows = false;
    let askedRows = 0;
    const onQuery = (rows: number): void => {
      askedRows = rows;
    };
    try {
      for await (const page of readRows(client, table, rest, { ...options, sliceRows: size.size }, onQuery)) {
        hasRows ||= page.entries.length > 0;
        rest = { ...rest, cursor: page.cursor, maxRecords: rest.maxRecords - page.entries.length };
        progress = before + (1 - before) * (page.progress ?? 0);
        yield { ...page, progress };
      }
      return;
    } catch (error) {
      if (size.shrink(error, askedRows)) continue;
      if (!hasRows || !(error instanceof UserError)) throw error;
    }
  }
}

async function* readRows(
  client: ClickHouseClient,
  table: LogTable,
  request: FetchRequest,
  { condition, sliceRows = SLICE_ROWS, toEntry = (row) => toLogEntry(table, row) }: RowOptions,
  onQuery: (rows: number) => void,
): AsyncGenerator<Page> {
  const source = (sinceNs: bigint, untilNs: bigint): string =>
    `FROM ${table.from} WHERE ${table.where(sinceNs, untilNs, request.selector)}${condition ? ` AND (${condition})` : ''}`;
  const start = Position.parse(
    request.cursor ?? { timeNs: `${toNanos(request.sinceMs)}`, skip: 0, last: '' },
  );
  const slices = await planSlices(
    client,
    table,
    source,
    BigInt(start.timeNs),
    toNanos(request.untilMs),
    sliceRows,
  );
  const total = sumBy(slices, ({ rows }) => rows);
  const pager = new Pager(toEntry, start, total);

  for (const [index, slice] of slices.entries()) {
    // The row before the position is read again, to compare it.
    const isResumed = index === 0 && start.skip > 0 && slice.sinceNs === BigInt(start.timeNs);
    const offset = isResumed ? Math.min(start.skip - 1, await countAt(client, source, slice.sinceNs)) : 0;
    const sql = `${selectRows(table)} ${source(slice.sinceNs, slice.untilNs)} ${orderRows(table)}`;
    if (index === 0) pager.resume(isResumed);
    let received = offset;
    // Only the rows of one timestamp exceed a slice. They are read in several queries.
    const most = slice.rows > sliceRows ? sliceRows : Number.MAX_SAFE_INTEGER;
    for (let end = received; received === end; ) {
      const limit = Math.min(request.maxRecords - pager.rows + 2, most);
      end += limit;
      onQuery(Math.min(limit, slice.rows));
      for await (const rows of client.stream(`${sql} LIMIT ${received}, ${limit}`, Row, {
        mayShrink: true,
      })) {
        received += rows.length;
        for (const row of rows) {
          if (pager.isRepeat(row)) continue;
          if (pager.rows >= request.maxRecords) return yield pager.take();
          if (pager.isFull()) yield pager.take();
          pager.add(row);
        }
      }
    }
    if (received < slice.rows)
      pager.missing.push({
        what: `${counted(slice.rows - received, 'row')} from ${formatNanos(slice.sinceNs)} to ${formatNanos(slice.untilNs)}`,
        why: 'ClickHouse counted them but did not send them. They may have expired, or a replica may lag.',
      });
    if (index < slices.length - 1) yield pager.take();
  }
  yield { ...pager.take(), isLast: true };
}

/** Collects rows into pages and keeps the position. */
class Pager {
  /** All rows that were added. */
  rows = 0;
  missing: Missing[] = [];
  readonly #toEntry: (row: Row) => Entry;
  readonly #total: number;
  readonly #position: z.infer<typeof Position>;
  #entries: Entry[] = [];
  #chars = 0;
  #lastRow: Row | undefined;
  #expectsRepeat = false;

  constructor(toEntry: (row: Row) => Entry, start: z.infer<typeof Position>, total: number) {
    this.#toEntry = toEntry;
    this.#position = { ...start };
    this.#total = total - start.skip;
  }

  resume(expectsRepeat: boolean): void {
    this.#expectsRepeat = expectsRepeat;
  }

  /** Whether this is the row before the position, which an earlier page had. */
  isRepeat(row: Row): boolean {
    if (!this.#expectsRepeat) return false;
    this.#expectsRepeat = false;
    if (digestOf(row) !== this.#position.last)
      this.missing.push({
        what: `rows at ${formatNanos(BigInt(this.#position.timeNs))}`,
        why: 'Rows with this timestamp were added or removed before the fetch was continued, so some may be absent or repeated.',
      });
    return row._t === this.#position.timeNs;
  }

  isFull(): boolean {
    return this.#entries.length >= PAGE_ROWS || this.#chars >= PAGE_CHARS;
  }

  add(row: Row): void {
    const entry = this.#toEntry(row);
    this.#entries.push(entry);
    this.#chars += entry.text.length;
    this.#position.skip = row._t === this.#position.timeNs ? this.#position.skip + 1 : 1;
    this.#position.timeNs = row._t;
    this.#lastRow = row;
    this.rows++;
  }

  take(): Page {
    if (this.#lastRow) this.#position.last = digestOf(this.#lastRow);
    const progress = this.rows < this.#total ? this.rows / this.#total : 1;
    const page = {
      entries: this.#entries,
      cursor: { ...this.#position },
      missing: this.missing,
      progress,
    };
    this.#entries = [];
    this.#chars = 0;
    this.missing = [];
    return page;
  }
}

type RowSource = (sinceNs: bigint, untilNs: bigint) => string;

/** Counts rows by time bucket, splits buckets that are too large, and joins the others into slices. */
async function planSlices(
  client: ClickHouseClient,
  table: LogTable,
  source: RowSource,
  sinceNs: bigint,
  untilNs: bigint,
  sliceRows: number,
): Promise<Slice[]> {
  const { timeNs } = table;
  const buckets = await client.inParts(
    sinceNs,
    untilNs,
    (fromNs, toNs) =>
      `SELECT toString(min(${timeNs})) AS _ds_first, toString(max(${timeNs})) AS _ds_last, toString(count()) AS _ds_rows ${source(fromNs, toNs)} GROUP BY intDiv(${timeNs}, ${(untilNs - sinceNs) / BUCKETS + 1n})`,
    Bucket,
  );
  const slices: Slice[] = [];
  for (const { _ds_first, _ds_last, _ds_rows } of buckets.sort((a, b) => Number(a._ds_first - b._ds_first))) {
    const parts =
      _ds_rows > sliceRows && _ds_first < _ds_last
        ? await planSlices(client, table, source, _ds_first, _ds_last + 1n, sliceRows)
        : [{ sinceNs: _ds_first, untilNs: _ds_last + 1n, rows: _ds_rows }];
    for (const part of parts) {
      const open = slices.at(-1);
      if (open && open.rows + part.rows <= sliceRows) {
        open.untilNs = part.untilNs;
        open.rows += part.rows;
      } else slices.push(part);
    }
  }
  return slices;
}

/** Keeps the offset from passing rows of a later timestamp if rows were removed. */
async function countAt(client: ClickHouseClient, source: RowSource, timeNs: bigint): Promise<number> {
  const sql = `SELECT toString(count()) AS _ds_rows ${source(timeNs, timeNs + 1n)}`;
  const [row] = await client.all(sql, Bucket.pick({ _ds_rows: true }));
  return row?._ds_rows ?? 0;
}

export function selectRows({ timeNs, node, text, level, fields }: LogTable): string {
  const values = fields.map(({ sql }, index) => `, ${sql} AS _f${index}`).join('');
  return `SELECT toString(${timeNs}) AS _t, ${node} AS _n, ${text} AS _m, ${level} AS _l${values}`;
}

/** The text comes before the node because it often starts with a finer time than the column has. */
export function orderRows({ timeNs, order, fields }: LogTable): string {
  const values = fields.map(({ sql, isMap }) => (isMap ? `cityHash64(toString(${sql}))` : sql));
  return `ORDER BY ${[timeNs, ...order, '_m', '_n', '_l', ...values].join(', ')}`;
}

/** A row as a line of its writer's file. */
export function toLogEntry({ fields, hasOwnNode }: LogTable, row: Row): Entry {
  const labels: [string, unknown][] = [];
  const attributes: [string, unknown][] = [];
  for (const [index, { name, isMap, isLabel }] of fields.entries()) {
    const value = row[`_f${index}`];
    if (isMap) for (const member of flatten(membersOf(value))) (isLabel ? labels : attributes).push(member);
    else if (value !== row._m) attributes.push([name, value]);
    // A column stays among the attributes too, in case another one has its role.
    if (isLabel && !isMap) labels.push([name, value]);
  }
  const node = hasOwnNode ? row._n : undefined;
  return recordEntry({ timeNs: BigInt(row._t), text: row._m, level: row._l, node, labels, attributes });
}
