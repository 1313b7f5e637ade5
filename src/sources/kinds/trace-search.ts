/**
 * Reads a window from a store whose searches return at most `limit` traces and have no next page. The window is
 * divided until every search stays below the limit, and each trace is written once and whole.
 */

import * as z from 'zod';
import { highestFirst } from '#common/counting';
import { UserError } from '#common/user-error';
import type { Missing } from '#formats/captures/entry';
import { serverSaid } from '../http.ts';
import { SliceSize } from '../slices.ts';
import type { FetchCursor, FetchedPage, FetchRequest } from '../source.ts';
import { type FetchedSpan, formatUs, spanEntries } from './span-lines.ts';

/** A part that is too short to divide is searched with this many times the limit. */
const BURST_FACTOR = 10;
const PAGE_SPANS = 4000;
const CONCURRENT_LOADS = 8;
/** The id of a written trace is remembered this long after the trace's end, for backends that round or adjust times. */
const MARGIN_US = 1_000_000;
const MAX_CURSOR_TRACES = 10_000;
const TOO_LONG = /deadline exceeded|timeout|timed out|range specified by start and end exceeds/i;

const cursorSchema = z.object({
  fromUs: z.number(),
  /** The traces that were written and may be found again, each with its end. */
  written: z.array(z.tuple([z.string(), z.number()])),
  hasForgotten: z.boolean().optional(),
});

export interface LoadedSpans {
  spans: FetchedSpan[];
  missing: Missing[];
}

export interface TraceHits {
  hits: { id: string; startUs: number; load(): LoadedSpans | Promise<LoadedSpans> }[];
  missing: Missing[];
}

export interface TraceStore {
  limit: number;
  /** The shortest time that a search can tell apart. */
  unitUs: number;
  /** Each is run for every part. They may find the same traces. */
  searches: { what: string; run(fromUs: number, toUs: number, limit: number): Promise<TraceHits> }[];
}

/** Traces are never cut, so the last one may exceed `maxRecords`. */
export async function* searchWindow(store: TraceStore, request: FetchRequest): AsyncGenerator<FetchedPage> {
  const { unitUs } = store;
  const [sinceUs, untilUs] = [request.sinceMs * 1000, request.untilMs * 1000];
  const cursor = cursorSchema.parse(request.cursor ?? { fromUs: sinceUs, written: [] });
  const written = new Map(cursor.written);
  const warnings = cursor.hasForgotten ? ['Some traces may be in the capture twice.'] : [];
  const slices = new SliceSize(untilUs - sinceUs, unitUs, (error) => serverSaid(error, TOO_LONG));
  let { fromUs } = cursor;
  let partUs = untilUs - fromUs;
  for (let room = request.maxRecords; fromUs < untilUs && room > 0;) {
    const endOf = (sizeUs: number): number =>
      fromUs + sizeUs >= untilUs ? untilUs : fromUs + sizeUs - ((fromUs + sizeUs) % unitUs);
    const part = await slices.run((sizeUs) => searchPart(store, fromUs, endOf(sizeUs)), partUs);
    // Aims at searches that are half full, growing at most fourfold. A part that reached the limit is tried again at a
    // quarter.
    const factor = part.hits ? Math.min(0.5 / part.fill, 4) : 1 / 4;
    partUs = Math.max(Math.ceil((part.toUs - fromUs) * factor), unitUs);
    if (part.hits === undefined) continue;
    const hits = part.hits.filter(({ id }) => !written.has(id)).sort((a, b) => a.startUs - b.startUs);
    const ahead: LoadedSpans[] = [];
    do {
      const taken: FetchedSpan[] = [];
      while (hits.length > 0 && taken.length < Math.min(room, PAGE_SPANS)) {
        if (ahead.length === 0)
          ahead.push(...(await Promise.all(hits.slice(0, CONCURRENT_LOADS).map((hit) => hit.load()))));
        const [hit, trace] = [hits.shift(), ahead.shift()];
        if (hit === undefined || trace === undefined) break;
        const endUs = trace.spans.reduce((us, span) => Math.max(us, span.startUs + span.durationUs), fromUs);
        written.set(hit.id, endUs);
        if (trace.spans.some(({ startUs }) => startUs >= sinceUs && startUs < untilUs))
          for (const span of trace.spans) taken.push(span);
        part.missing.push(...trace.missing);
      }
      if (hits.length === 0) fromUs = part.toUs;
      for (const [id, endUs] of written) if (endUs < fromUs - MARGIN_US) written.delete(id);
      room -= taken.length;
      yield {
        entries: spanEntries(taken),
        cursor: toCursor(fromUs, written),
        isLast: fromUs >= untilUs,
        missing: part.missing.splice(0),
        warnings: warnings.splice(0),
        progress: (fromUs - sinceUs) / (untilUs - sinceUs),
      };
    } while (hits.length > 0 && room > 0);
  }
}

/**
 * Runs all searches for one part of the window. The result has no `hits` if a search reached the limit and the part
 * must be divided; that search then moves to the front. `fill` is the size of the largest answer, as a share of the
 * limit.
 */
async function searchPart(
  { limit: usual, unitUs, searches }: TraceStore,
  fromUs: number,
  toUs: number,
): Promise<Partial<TraceHits> & { missing: Missing[]; toUs: number; fill: number }> {
  const isDivisible = toUs - fromUs > unitUs;
  const limit = isDivisible ? usual : usual * BURST_FACTOR;
  const hits = new Map<string, TraceHits['hits'][number]>();
  const missing: Missing[] = [];
  let fill = 0;
  for (const [index, { what, run }] of searches.entries()) {
    const found = await run(fromUs, toUs, limit);
    // A trace that could not be read may count toward the limit too.
    const count = found.hits.length + found.missing.length;
    fill = Math.max(fill, count / usual);
    if (count >= limit && isDivisible) {
      searches.unshift(...searches.splice(index, 1));
      return { missing, toUs, fill };
    }
    if (count >= limit)
      missing.push({
        what: `${what} beyond the first ${limit} at ${formatUs(fromUs)}`,
        why: `The server cannot page within ${unitUs / 1000} ms. Narrow the selector, or raise the option "limit" of the source.`,
      });
    missing.push(...found.missing);
    for (const hit of found.hits) hits.set(hit.id, hit);
  }
  return { hits: [...hits.values()], missing, toUs, fill };
}

/** The only page of a fetch by id. @throws UserError if the trace has no spans */
export function pageOfTrace(id: string, { spans, missing }: LoadedSpans): FetchedPage {
  if (spans.length > 0) return { entries: spanEntries(spans), cursor: {}, isLast: true, missing };
  const why = missing[0]?.why ?? 'It may not have been sampled, or be older than the retention.';
  throw new UserError(`The server returned no trace ${id}. ${why}`);
}

export function parseLimit(given: string): number {
  if (Number.isInteger(Number(given)) && Number(given) >= 2) return Number(given);
  throw new UserError('The option "limit" must be a number of traces, at least 2, such as limit=100.');
}

function toCursor(fromUs: number, written: ReadonlyMap<string, number>): FetchCursor {
  if (written.size <= MAX_CURSOR_TRACES) return { fromUs, written: [...written] };
  const latest = highestFirst(written).slice(0, MAX_CURSOR_TRACES);
  return { fromUs, written: latest, hasForgotten: true };
}
