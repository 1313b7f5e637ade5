/**
 * Pages through a log store that has no cursor of its own, such as Loki. Each request starts at the timestamp where the
 * last one stopped, so that no record is lost or repeated.
 */

import * as z from 'zod';
import type { CaptureEntry } from '#formats/captures/entry';
import { toNanos } from '#formats/captures/log-entry';
import { HttpError } from '../http.ts';
import { SliceSize } from '../slices.ts';
import type { FetchedPage, FetchRequest } from '../source.ts';

const MIN_RANGE_MS = 1000;
/**
 * After a full batch, the next request covers this many times its span, so that the server does not sort all the rest.
 */
const HORIZON_FACTOR = 8;

/** The next timestamp, and how many of its records were written. */
const cursorSchema = z.object({ startNs: z.string().regex(/^\d+$/), skip: z.int().nonnegative() });

/** Rows in time order. Those of one timestamp have the same order in every request. */
export interface TimedBatch<Row> {
  rows: Row[];
  /** Whether the limit was reached, so that more may follow. */
  isFull: boolean;
}

interface TimedStore<Row> {
  /** The first rows from `startNs` to just before `endNs`. */
  read(startNs: bigint, endNs: bigint): Promise<TimedBatch<Row>>;
  /** All rows of a timestamp that fills a batch. */
  readTimestamp(timeNs: bigint, first: TimedBatch<Row>): Promise<Row[]>;
  toEntry(row: Row): CaptureEntry;
  /** The server's words for a range that is too much. */
  tooLong: RegExp;
}

export async function* pageByTime<Row extends { timeNs: bigint }>(
  { sinceMs, untilMs, cursor, maxRecords }: FetchRequest,
  store: TimedStore<Row>,
): AsyncGenerator<FetchedPage> {
  const [sinceNs, untilNs] = [toNanos(sinceMs), toNanos(untilMs)];
  const start = cursorSchema.parse(cursor ?? { startNs: `${sinceNs}`, skip: 0 });
  let [startNs, skip, horizonMs] = [BigInt(start.startNs), start.skip, Infinity];
  const isTooLong = (error: unknown): boolean => error instanceof HttpError && store.tooLong.test(error.body);
  const ranges = new SliceSize(untilMs - sinceMs, MIN_RANGE_MS, isTooLong);
  /** All rows from `startNs` up to the returned `endNs`, which lies after it. */
  const readPart = async (rangeMs: number): Promise<TimedBatch<Row> & { endNs: bigint }> => {
    const endNs = toNanos(rangeMs) < untilNs - startNs ? startNs + toNanos(rangeMs) : untilNs;
    const batch = await store.read(startNs, endNs);
    const lastNs = batch.rows.at(-1)?.timeNs;
    if (!batch.isFull || lastNs === undefined) return { ...batch, endNs };
    // The limit may have cut the last timestamp, so that is left to the next part.
    return lastNs > startNs
      ? { rows: batch.rows.filter(({ timeNs }) => timeNs < lastNs), isFull: true, endNs: lastNs }
      : { rows: await store.readTimestamp(startNs, batch), isFull: true, endNs: startNs + 1n };
  };
  const msUntil = (timeNs: bigint): number => Math.ceil(Number(timeNs - startNs) / 1e6);
  for (let room = maxRecords; startNs < untilNs && room > 0;) {
    const part = await ranges.run(readPart, Math.min(msUntil(untilNs), horizonMs));
    horizonMs = part.isFull ? HORIZON_FACTOR * msUntil(part.endNs) : Infinity;
    const written = part.rows.slice(0, skip).filter(({ timeNs }) => timeNs === startNs).length;
    const rows = part.rows.slice(written, written + room);
    const end = written + rows.length;
    const next = part.rows[end];
    room -= rows.length;
    startNs = next?.timeNs ?? part.endNs;
    skip = next === undefined ? 0 : end - part.rows.findIndex(({ timeNs }) => timeNs === startNs);
    yield {
      entries: rows.map(store.toEntry),
      cursor: { startNs: `${startNs}`, skip },
      isLast: startNs >= untilNs,
      progress: Number(startNs - sinceNs) / Number(untilNs - sinceNs),
    };
  }
}
