/**
 * Fetches whole traces from ClickHouse: all that have a selected span in the time window or, if those are too large,
 * examples. For examples, the spans are divided into strata, each the similar spans of one period, and one trace is
 * drawn from each; see `span-examples.ts`.
 */

import { z } from 'zod';
import { sumBy } from '#common/counting';
import { toNanos } from '#formats/captures/log-entry';
import { writeStratum } from '#formats/captures/stratum';
import type { FetchedPage, FetchRequest, SourceQuery } from '../../source.ts';
import { type ClickHouseClient, number } from './client.ts';
import { fetchRows, type SelectedRow } from './rows.ts';
import { drawExamples, Examples, kindOf, poolOf, TRACE_HASH } from './span-examples.ts';
import type { SpanTable } from './span-table.ts';
import { rowsOf } from './table.ts';

/**
 * The rest of a trace is sought outside the window, for `ms` or `share` of its length, whichever is less. Spans from
 * further out would look like a fall in traffic.
 */
const MARGIN = { ms: 60_000, share: 0.05 };
/**
 * The number of example traces: `share` of the selected traces, and at least `least`. At most `most` fit into a query
 * of 256 KiB, and they should hold at most `spans` spans, which an analysis handles with ease.
 */
const EXAMPLES = { share: 0.03, least: 400, most: 7_000, spans: 150_000 };
const SAMPLE_ROWS = 10_000;

export const SpanPlan = z.object({ examples: Examples, records: z.number(), bytes: z.number() });
export type SpanPlan = z.infer<typeof SpanPlan>;

/** Draws the example traces. Undefined if all selected traces take no more than `maxBytes`. */
export async function planSpans(
  client: ClickHouseClient,
  table: SpanTable,
  window: SourceQuery,
  maxBytes: number,
): Promise<SpanPlan | undefined> {
  const source = (selector: string): string => rowsOf(table, window.sinceMs, window.untilMs, selector);
  const [size] = await client.all(
    `SELECT count() AS _r, uniq(TraceId) AS _t, (SELECT uniq(TraceId) ${source(window.selector)}) AS _s,
      (SELECT sum(_ds_bytes) / greatest(1, count()) FROM (SELECT length(toString(${table.fields[0]?.sql})) AS _ds_bytes ${source('')} LIMIT ${SAMPLE_ROWS})) AS _b
      ${source('')}`,
    z.object({ _r: number, _t: number, _s: number, _b: number }),
    { isSlow: true },
  );
  if (size === undefined || !((size._s / size._t) * size._r * size._b > maxBytes)) return undefined;
  const { share, least, most, spans } = EXAMPLES;
  const traces = Math.max(least, Math.min(size._s * share, most, (spans * size._t) / size._r));
  const examples = await drawExamples(client, table, window, Math.round(traces));
  const records = sumBy(examples.strata, ([, count]) => count);
  return { examples, records, bytes: Math.round(records * size._b) };
}

/** The pages of the spans. With a plan, each span says which stratum it is from. */
export function fetchSpans(
  client: ClickHouseClient,
  table: SpanTable,
  request: FetchRequest,
  plan: SpanPlan | undefined,
): AsyncGenerator<FetchedPage> {
  const { sinceMs, untilMs, selector } = request;
  const selected = table.where(toNanos(sinceMs), toNanos(untilMs), selector);
  const marginMs = Math.min(MARGIN.ms, (untilMs - sinceMs) * MARGIN.share);
  const wider = { ...request, sinceMs: sinceMs - marginMs, untilMs: untilMs + marginMs, selector: '' };
  if (plan === undefined)
    return fetchRows(client, table, wider, {
      condition: `TraceId GLOBAL IN (SELECT TraceId FROM ${table.from} WHERE ${selected})`,
      toEntry: table.toEntry,
    });
  const { segments, strata, timeless, drawn, firsts } = plan.examples;
  const byKind = Map.groupBy(strata, ([kind]) => kind);
  const added = new Set(firsts);
  const toEntry = (row: SelectedRow) => {
    const [own = 0, pool = 0, trace = 0, isCounted] = z.array(number).parse(row._f1);
    const timeMs = Number(BigInt(row._t) / 1_000_000n);
    const among = isCounted ? (byKind.get(own) ?? byKind.get(pool) ?? byKind.get(0)) : undefined;
    const found = among?.find(([, , first, last]) => first <= timeMs && timeMs <= last);
    const [kind, count, startMs, endMs] = found ?? [0, 0, timeMs, timeMs];
    const isDrawn = !added.has(trace);
    const period =
      found && timeless.includes(kind) ? { startMs: sinceMs, endMs: untilMs - 1 } : { startMs, endMs };
    return table.toEntry(
      row,
      writeStratum({ kind: kind.toString(36), part: startMs - sinceMs, count, ...period, isDrawn }),
    );
  };
  const marks = `[${kindOf(table, segments)}, ${poolOf(table)}, ${TRACE_HASH}, ${selected}]`;
  const fields = [...table.fields, { name: 'marks', sql: marks, isMap: true }];
  const condition = `${TRACE_HASH} IN (${[...drawn, ...firsts].join(',') || 'NULL'})`;
  return fetchRows(client, { ...table, fields }, wider, { condition, toEntry });
}
