/**
 * Loads the input that all tools share, from some paths: the table of log records, the spans of traces, and the series
 * of metrics. All three add to the map.
 *
 * The map (`SystemMap`) lists the components of the system, their addresses and the calls between them.
 */

import { distinct, memoize } from '#common/collections';
import { once } from '#common/once';
import type { RunContext } from '#common/run-context';
import { UserError } from '#common/user-error';
import type { LogFile } from '#formats/logs/event';
import type { OtherKind } from '#formats/logs/find-files';
import { instanceNamer, withNodeNames } from './node-names.ts';
import { AttributeTable } from './requests/attributes.ts';
import type { Metrics, ReadMetricsOptions } from './series/read/read-metrics.ts';
import type { SpanRequest } from './spans/kept-spans.ts';
import type { LoadedSpans } from './spans/loaded.ts';
import { mapSpans } from './spans/map-spans.ts';
import { SpanReader } from './spans/read-spans.ts';
import { SpanStore } from './spans/span-store.ts';
import type { TableRequest } from './table/inputs.ts';
import type { LoadedTable } from './table/load-table.ts';
import { type TableContext, withTable } from './with-table.ts';

/** An input whose series have not been read. */
export interface Traced {
  /** The table. Its map belongs to this call, so that a table which is cached stays as it was. */
  readonly loaded: LoadedTable;
  readonly spans: LoadedSpans;
  readonly timezone: string | undefined;
}

/** A whole input. Its map is complete, and nothing changes it. */
export interface Telemetry extends Traced {
  /** One for each run that has files of metrics. An error says why they gave no series. */
  readonly metrics: readonly (Metrics | UserError)[];
}

export interface SpanOptions extends Partial<Pick<SpanRequest, 'requestedId' | 'maxSpans'>> {
  /** Of the inputs that are compared with this one, the input that was read last. */
  readonly comparedWith?: Traced | undefined;
  /** Another run of the same system. It names the addresses of services that no longer report. */
  readonly baseline?: Traced | undefined;
  /** Adds spans that no file has, before they are mapped. */
  readonly deriveSpans?: (loaded: LoadedTable, spans: LoadedSpans) => Promise<void>;
}

export interface SeriesOptions extends Pick<ReadMetricsOptions, 'select' | 'keep' | 'limits'> {
  /** The run of a file. Series of the same name in two runs stay apart. */
  readonly runOf?: (file: string) => unknown;
  /** Whether the numbers in logs that are tables are series too. */
  readonly includesLogs?: boolean;
}

/** The most spans kept of an input. Beyond this number, whole traces are sampled. */
const MAX_SPANS = 400_000;
/** The share of the time that spans may take while logs are waiting. */
const EXPORTS_SHARE = 0.6;
/** The share of the time that reading may take. An analysis takes 40 to 85 % as long as reading its logs. */
const READING_SHARE = 2 / 3;

/**
 * Calls `use` with the input of a request. The table and the spans are kept between calls. The series depend on the
 * call, and are not.
 * @throws UserError if a path cannot be used
 */
export function withTelemetry<Result>(
  request: TableRequest,
  context: TableContext,
  options: SpanOptions & SeriesOptions,
  use: (telemetry: Telemetry) => Promise<Result>,
): Promise<Result> {
  const staged = withStagedProgress(context);
  return withSpans(request, staged, options, async (traced) => use(await addSeries(traced, staged, options)));
}

/** Like `withTelemetry`, for a caller that must see the files before it can say how to read the series. */
export function withSpans<Result>(
  request: TableRequest,
  context: TableContext,
  options: SpanOptions,
  use: (traced: Traced) => Promise<Result>,
): Promise<Result> {
  const { timezone } = request;
  const wanted = spanRequestOf(options);
  const reader = once(() => createReader(timezone, wanted));
  return withTable(
    request,
    context,
    async (loaded, kept) => {
      let spans = kept?.copyFor(wanted);
      if (spans === undefined) {
        spans = await readRest(reader(), loaded, context);
        // The rest of the logs may hold further spans.
        if (!loaded.isUnfinished) kept?.keep(spans, wanted);
      }
      return use(await mapWith(spans, loaded, timezone, options));
    },
    (files, hasLogsBeside) =>
      reader().read(files, hasLogsBeside ? withShare(context, EXPORTS_SHARE) : context),
  );
}

/** Reads the spans of a table that the caller already has. */
export async function addSpans(
  loaded: LoadedTable,
  timezone: string | undefined,
  context: RunContext,
  options: SpanOptions,
): Promise<Traced> {
  const spans = await readRest(createReader(timezone, spanRequestOf(options)), loaded, context);
  return mapWith(spans, loaded, timezone, options);
}

async function readRest(reader: SpanReader, loaded: LoadedTable, context: RunContext): Promise<LoadedSpans> {
  await reader.read(filesWith('spans', loaded), context);
  return reader.finish();
}

async function mapWith(
  spans: LoadedSpans,
  kept: LoadedTable,
  timezone: string | undefined,
  options: SpanOptions & SeriesOptions,
): Promise<Traced> {
  await options.deriveSpans?.(kept, spans);
  // Caches are keyed by the identity of the table object, so the same object is returned if nothing will be added.
  const hasSeries = options.includesLogs === true || filesWith('metrics', kept).length > 0;
  if (spans.store.added + spans.spanFiles.length === 0 && !hasSeries)
    return { loaded: kept, spans, timezone };
  const map = kept.inputs.map.copy();
  const stores = [spans.store, ...(options.baseline ? [options.baseline.spans.store] : [])];
  for (const store of stores) mapSpans(store, map);
  for (const store of stores) store.namePeer = memoize((peer: string) => map.nameOf(peer));
  return { loaded: { ...kept, inputs: { ...kept.inputs, map } }, spans, timezone };
}

/** The readers of metrics are loaded only if there are any. */
export async function addSeries(
  traced: Traced,
  context: RunContext,
  { runOf, includesLogs, select, keep, limits }: SeriesOptions = {},
): Promise<Telemetry> {
  const { loaded, spans, timezone } = traced;
  const { inputs } = loaded;
  const amongSpans = spans.spanFiles.flatMap(({ file, hasMetrics }) => (hasMetrics ? file : []));
  const logs = includesLogs ? inputs.files.filter(({ state }) => !state) : [];
  const all = [...filesWith('metrics', loaded), ...amongSpans, ...logs];
  const files = [...new Map(all.map((file) => [file.path, file])).values()];
  const nameNode = instanceNamer(loaded);
  const metrics: (Metrics | UserError)[] = [];
  for (const runFiles of Map.groupBy(files, ({ name }) => runOf?.(name)).values()) {
    const { readMetricsFiles } = await import('./series/read/read-metrics.ts');
    const options = { select, keep, limits, timezone, mayBeMixed: true, map: inputs.map };
    try {
      const read = await readMetricsFiles(
        { root: inputs.root, files: runFiles, warnings: [] },
        options,
        context,
      );
      metrics.push({
        ...read,
        series: withNodeNames(read.series, nameNode),
        states: withNodeNames(read.states, nameNode),
      });
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      metrics.push(error);
    }
  }
  return { ...traced, metrics };
}

/** The files that hold spans or metrics: the exports, and the logs in which the table's scan skipped such data. */
export function filesWith(signal: OtherKind, { inputs, table }: LoadedTable): LogFile[] {
  const others = new Set(inputs.others.map(({ path }) => path));
  return distinct(
    inputs.others.flatMap(({ kind, file }) => (kind === signal ? file : [])),
    table.files.flatMap(({ log, report }) =>
      report?.skipped?.has(signal) && !others.has(log.path) ? log : [],
    ),
  );
}

/** A context whose deadline comes after a share of the time that is left. */
export function withShare<Context extends RunContext>(context: Context, share: number): Context {
  const [nowMs, { deadlineMs }] = [performance.now(), context];
  return deadlineMs === undefined
    ? context
    : { ...context, deadlineMs: nowMs + share * (deadlineMs - nowMs) };
}

/**
 * The context for reading an input, which leaves time to analyze what was read.
 * @param inputs how many are still to be read, with this one
 */
export function forReading<Context extends RunContext>(context: Context, inputs: number = 1): Context {
  return withShare(context, READING_SHARE / inputs);
}

function spanRequestOf({ requestedId, maxSpans = MAX_SPANS, comparedWith }: SpanOptions): SpanRequest {
  const attributes = comparedWith?.spans.store.attributes;
  return { requestedId, maxSpans, shared: attributes?.size ? attributes : undefined };
}

/** The shared attributes are copied, since they may be kept with the other input. */
function createReader(
  timezone: string | undefined,
  { requestedId, maxSpans, shared }: SpanRequest,
): SpanReader {
  const attributes = shared?.copy() ?? new AttributeTable();
  return new SpanReader(new SpanStore(requestedId, maxSpans, attributes), timezone);
}

/** Each reader counts its own bytes from zero. This adds those of the readers before it. */
function withStagedProgress(context: TableContext): TableContext {
  const { onProgress } = context;
  let [before, lastDone, lastTotal] = [0, 0, 0];
  const report = (done: number, total: number): void => {
    if (total !== lastTotal || done < lastDone) before += lastDone;
    [lastDone, lastTotal] = [done, total];
    onProgress?.(before + done, before + total);
  };
  return onProgress ? { ...context, onProgress: report } : context;
}
