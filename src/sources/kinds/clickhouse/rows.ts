/**
 * Reads the rows of a window in time order. The window is cut into slices of a bounded number of rows, and each slice is
 * one sorted query, so the server reads each row about twice and never sorts the whole window.
 */

import { z } from 'zod';
import { sumBy } from '#common/counting';
import { digestOf, membersOf } from '#common/json';
import { counted } from '#common/plural';
import { UserError } from '#common/user-error';
import type { CaptureEntry, Missing } from '#formats/captures/entry';
import { formatNanos, toNanos } from '#formats/captures/log-entry';
import { SliceSize } from '../../slices.ts';
import type { FetchedPage, FetchRequest } from '../../source.ts';
import { flatten } from '../flatten.ts';
import { recordEntry } from '../log-record.ts';
import { type ClickHouseClient, isServerLimit } from './client.ts';
import type { LogTable } from './table.ts';

const SLICE_ROWS = 200_000;
const MIN_SLICE_ROWS = 16;
/** A window's rows are counted in about this many time buckets, from which the slices are built. */
const BUCKETS = 4096n;
const PAGE_ROWS = 10_000;
const PAGE_CHARS = 2 * 2 ** 20;

/**
 * A position in the table: after the first `skip` rows of the timestamp `timeNs`. Rows are sorted by all selected
 * columns, so only identical rows can change places. `last` is a hash of the last row that was read, which shows
 * whether the table has changed there.
 */
const RowPosition = z.object({
  timeNs: z.string().regex(/^-?\d+$/),
  skip: z.number().int().min(0),
  last: z.string(),
});
type RowPosition = z.infer<typeof RowPosition>;

/** Time, node, message and level, then the fields as `_f0`, `_f1` and so on. Each row repeats the names. */
export const SelectedRow = z.looseObject({ _t: z.string(), _n: z.string(), _m: z.string(), _l: z.string() });
export type SelectedRow = z.infer<typeof SelectedRow>;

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

interface RowOptions {
  /** An SQL condition that rows must also meet. It must be the same when the fetch is continued. */
  condition?: string;
  /** The most rows that the server sorts for one query, unless they share a timestamp. */
  sliceRows?: number;
  /** For rows that are not log records. */
  toEntry?: (row: SelectedRow) => CaptureEntry;
}

/**
 * The rows of a request as pages. A cursor may have further members, which are ignored. A long answer may break off, so
 * after a failure the rest is asked for again, as long as each attempt brings a page or the slices can shrink.
 */
export async function* fetchRows(
  client: ClickHouseClient,
  table: LogTable,
  request: FetchRequest,
  { condition = '1', sliceRows = SLICE_ROWS, toEntry = (row) => toLogEntry(table, row) }: RowOptions = {},
): AsyncGenerator<FetchedPage> {
  const { selector, sinceMs, untilMs, maxRecords, cursor } = request;
  const source = (sinceNs: bigint, untilNs: bigint): string =>
    `FROM ${table.from} WHERE ${table.where(sinceNs, untilNs, selector)} AND (${condition})`;
  const size = new SliceSize(sliceRows, MIN_SLICE_ROWS, isServerLimit);
  const pager = new Pager(
    toEntry,
    RowPosition.parse(cursor ?? { timeNs: `${toNanos(sinceMs)}`, skip: 0, last: '' }),
  );
  let askedRows = 0;

  async function* readRest(): AsyncGenerator<FetchedPage> {
    const start = pager.position();
    const slices = await planSlices(client, table, source, BigInt(start.timeNs), toNanos(untilMs), size.size);
    pager.total = pager.rows + sumBy(slices, ({ rows }) => rows) - start.skip;
    for (const slice of slices) {
      const sql = `${selectRows(table)} ${source(slice.sinceNs, slice.untilNs)} ${orderRows(table)}`;
      // The row before the position is read again, to compare it.
      let expectsRepeat = start.skip > 0 && slice.sinceNs === BigInt(start.timeNs);
      let received = expectsRepeat
        ? Math.min(start.skip - 1, await countAt(client, source, slice.sinceNs))
        : 0;
      // Only the rows of one timestamp exceed a slice. They are read in several queries.
      const most = slice.rows > size.size ? size.size : Number.MAX_SAFE_INTEGER;
      for (let end = received; received === end;) {
        // Two extra rows: the one that is read again, and one that shows whether more follow.
        const limit = Math.min(maxRecords - pager.rows + 2, most);
        end += limit;
        askedRows = Math.min(limit, slice.rows);
        for await (const rows of client.stream(`${sql} LIMIT ${received}, ${limit}`, SelectedRow, {
          mayShrink: true,
        })) {
          received += rows.length;
          for (const row of rows) {
            const isRepeat = expectsRepeat && pager.checkRepeat(row);
            expectsRepeat = false;
            if (isRepeat) continue;
            if (pager.rows >= maxRecords) return yield pager.take();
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
      if (slice !== slices.at(-1)) yield pager.take();
    }
    yield { ...pager.take(), isLast: true };
  }

  for (;;) {
    const takenBefore = pager.taken;
    askedRows = 0;
    try {
      return yield* readRest();
    } catch (error) {
      const hasAdvanced = pager.taken > takenBefore && error instanceof UserError;
      if (!size.shrink(error, askedRows) && !hasAdvanced) throw error;
    }
  }
}

/** Collects rows into pages and keeps the position. */
class Pager {
  /** The numbers of rows that were added, that were taken as pages, and that are expected. */
  rows = 0;
  taken = 0;
  total = 0;
  readonly missing: Missing[] = [];
  readonly #toEntry: (row: SelectedRow) => CaptureEntry;
  readonly #position: RowPosition;
  readonly #entries: CaptureEntry[] = [];
  #chars = 0;
  #lastRow: SelectedRow | undefined;

  constructor(toEntry: (row: SelectedRow) => CaptureEntry, start: RowPosition) {
    this.#toEntry = toEntry;
    this.#position = start;
  }

  position(): RowPosition {
    return { ...this.#position, ...(this.#lastRow && { last: digestOf(this.#lastRow) }) };
  }

  /** Notes a gap unless this is the row before the position. Returns whether it takes that row's place. */
  checkRepeat(row: SelectedRow): boolean {
    const { timeNs, last } = this.position();
    if (digestOf(row) !== last)
      this.missing.push({
        what: `rows at ${formatNanos(BigInt(timeNs))}`,
        why: 'Rows with this timestamp were added or removed before the fetch was continued, so some may be absent or repeated.',
      });
    return row._t === timeNs;
  }

  isFull(): boolean {
    return this.#entries.length >= PAGE_ROWS || this.#chars >= PAGE_CHARS;
  }

  add(row: SelectedRow): void {
    const entry = this.#toEntry(row);
    this.#entries.push(entry);
    this.#chars += entry.text.length;
    this.#position.skip = row._t === this.#position.timeNs ? this.#position.skip + 1 : 1;
    this.#position.timeNs = row._t;
    this.#lastRow = row;
    this.rows++;
  }

  take(): FetchedPage {
    this.#chars = 0;
    this.taken = this.rows;
    const progress = this.rows < this.total ? this.rows / this.total : 1;
    return {
      entries: this.#entries.splice(0),
      missing: this.missing.splice(0),
      cursor: this.position(),
      progress,
    };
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

/**
 * The number of rows with one timestamp. It keeps the offset from passing rows of a later timestamp if rows were
 * removed.
 */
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
export function toLogEntry({ fields, hasOwnNode }: LogTable, row: SelectedRow): CaptureEntry {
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
