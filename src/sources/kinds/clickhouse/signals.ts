/**
 * Fetches the spans and the logs of a ClickHouse source in one pass. A window that is too large is reduced to example
 * traces and chosen log records. The spans come first, because the log lines of the example traces are fetched too.
 */

import { z } from 'zod';
import { UserError } from '#common/user-error';
import type { FetchedPage, FetchRequest, SourceConfig } from '../../source.ts';
import { type ClickHouseClient, literal, number } from './client.ts';
import { fetchReduced, planReduction, type ReduceSizes } from './reduce.ts';
import { fetchRows } from './rows.ts';
import { openTable, tableOfScope } from './scopes.ts';
import { selectorPairs } from './selector.ts';
import { describeSpans, SPAN_COLUMNS, type SpanTable } from './span-table.ts';
import { fetchSpans, planSpans, SpanPlan } from './spans.ts';
import { isUnavailable, type LogTable, rowsOf } from './table.ts';

interface SignalTables {
  logs?: LogTable | undefined;
  spans?: SpanTable | undefined;
}

/** The lines of a trace are sought this long before its first span and after its last. */
const TRACE_MARGIN_MS = 600_000;
const ALL_TIME = { sinceMs: 0, untilMs: 2 ** 32 * 1000 };

/** What a cursor holds besides the position in the current table. A cursor without a stage points into the logs. */
const Stage = z.object({
  isInLogs: z.boolean(),
  plan: SpanPlan.optional(),
  spanRows: z.number(),
  logRows: z.number(),
});

/**
 * Opens the table that the call or the source names, which may hold logs or spans. Otherwise opens the log table and
 * the span table beside it.
 */
export async function openTables(
  client: ClickHouseClient,
  options: SourceConfig['options'],
  scope?: string,
): Promise<SignalTables> {
  const { table, traces_table: configured } = options;
  const isConfigured = scope !== undefined && `.${configured}`.endsWith(`.${scope}`);
  const named = isConfigured ? configured : scope ? await tableOfScope(client, options, scope) : table;
  const spanTable = named ? await describeSpans(client, named) : undefined;
  if (spanTable) return { spans: spanTable };
  if (scope) return { logs: await openTable(client, options, scope) };
  let failure: unknown;
  const logs = await openTable(client, options).catch((error: unknown) => {
    if (table || !isUnavailable(error)) throw error;
    failure = error;
    return undefined;
  });
  const beside = `${logs?.name.slice(0, logs.name.indexOf('.') + 1) ?? ''}otel_traces`;
  const spans = configured || !table ? await describeSpans(client, configured || beside) : undefined;
  if (configured && !spans)
    throw new UserError(
      `The option traces_table is '${configured}'. Expected a table that this user may read, with the columns ${SPAN_COLUMNS.join(', ')}.`,
    );
  if (!logs && !spans) throw failure;
  return { logs, spans };
}

export async function* fetchSignals(
  client: ClickHouseClient,
  { logs, spans }: SignalTables,
  request: FetchRequest,
  sizes: ReduceSizes,
): AsyncGenerator<FetchedPage> {
  const [logSelector = '', spanSelector = ''] = divideSelector(request.selector, [logs, spans]);
  const { stage: stored, ...rest } = request.cursor ?? {};
  let position = Object.keys(rest).length > 0 ? rest : undefined;
  const stage = Stage.parse(
    stored ?? { isInLogs: !spans || position !== undefined, spanRows: 0, logRows: 0 },
  );
  const lastRow = stage.spanRows + stage.logRows + request.maxRecords;
  const ask = (selector: string): FetchRequest => {
    const { cursor: _, ...window } = request;
    const maxRecords = lastRow - stage.spanRows - stage.logRows;
    return { ...window, selector, maxRecords, ...(position && { cursor: position }) };
  };
  // Spans and logs each count as half of the progress.
  const share = spans && logs ? 0.5 : 1;
  const joined = ({ reduction, progress = 0, ...page }: FetchedPage, before: number): FetchedPage => ({
    ...page,
    cursor: spans ? { ...page.cursor, stage: { ...stage } } : page.cursor,
    progress: before + progress * share,
    signal: stage.logRows === 0 && (stage.spanRows > 0 || !logs) ? 'traces' : 'logs',
    ...((reduction || stage.plan) && {
      reduction: {
        records: (stage.plan?.records ?? stage.spanRows) + (reduction?.records ?? stage.logRows),
        bytes: (stage.plan?.bytes ?? 0) + (reduction?.bytes ?? 0),
      },
    }),
  });
  const trace = request.traceId && (await findTrace(client, spans ?? logs, request.traceId, request));
  const traceRows = (table: LogTable, options = {}): AsyncIterable<FetchedPage> | FetchedPage[] => {
    if (!trace || !table.traceId) return [];
    const condition = `${table.traceId} IN (${trace.ids})`;
    return fetchRows(client, table, { ...ask(''), ...trace.window }, { ...options, condition });
  };

  if (spans && !stage.isInLogs) {
    if (stored === undefined && !request.traceId)
      stage.plan = await planSpans(client, spans, ask(spanSelector), sizes.reduce_above_mb);
    // Counting may take most of a call, so its result is stored at once.
    if (stage.plan && stored === undefined) yield joined({ entries: [], cursor: {} }, 0);
    const pages = request.traceId
      ? traceRows(spans, { toEntry: spans.toEntry })
      : fetchSpans(client, spans, ask(spanSelector), stage.plan);
    for await (const page of pages) {
      stage.spanRows += page.entries.length;
      stage.isInLogs = page.isLast === true && logs !== undefined;
      yield joined(stage.isInLogs ? { ...page, cursor: {}, isLast: false } : page, 0);
    }
    position = undefined;
  }
  if (!logs || stage.spanRows + stage.logRows >= lastRow) return;
  const asked = ask(logSelector);
  const examples = stage.plan?.examples;
  const plan = request.traceId ? undefined : await planReduction(client, logs, asked, sizes);
  const pages = request.traceId
    ? traceRows(logs)
    : plan
      ? fetchReduced(client, logs, asked, plan, examples && [...examples.drawn, ...examples.firsts])
      : fetchRows(client, logs, asked);
  for await (const page of pages) {
    stage.logRows += page.entries.filter(({ records }) => records !== 0).length;
    yield joined(page, 1 - share);
  }
}

/** For each table, the pairs whose column it has. A pair that fits none goes to all, which then reject it. */
function divideSelector(selector: string, tables: readonly (LogTable | undefined)[]): string[] {
  const fits = (pair: string, table: LogTable | undefined): boolean => {
    try {
      return table?.where(0n, 0n, pair) !== undefined;
    } catch {
      return false;
    }
  };
  const pairs = selectorPairs(selector).map(([pair]) => pair);
  return tables.map((table) =>
    pairs.filter((pair) => fits(pair, table) || !tables.some((other) => fits(pair, other))).join(' '),
  );
}

/** The spellings of an id as SQL, and when its trace ran. The window is searched first, since that is cheap. */
async function findTrace(
  client: ClickHouseClient,
  table: LogTable | undefined,
  id: string,
  asked: typeof ALL_TIME,
): Promise<{ ids: string; window: typeof ALL_TIME }> {
  const ids = [...new Set([id, id.padStart(32, '0')])].map(literal).join(', ');
  const window = { sinceMs: asked.sinceMs, untilMs: asked.untilMs };
  if (table?.traceId === undefined) return { ids, window };
  const ms = `intDiv(${table.timeNs}, 1000000)`;
  for (const { sinceMs, untilMs } of [window, ALL_TIME]) {
    const [found] = await client.all(
      `SELECT min(${ms}) AS _a, max(${ms}) AS _z ${rowsOf(table, sinceMs, untilMs, '')}
        AND ${table.traceId} IN (${ids}) HAVING count() > 0`,
      z.object({ _a: number, _z: number }),
      { isSlow: true },
    );
    if (found)
      return { ids, window: { sinceMs: found._a - TRACE_MARGIN_MS, untilMs: found._z + TRACE_MARGIN_MS } };
  }
  return { ids, window };
}
