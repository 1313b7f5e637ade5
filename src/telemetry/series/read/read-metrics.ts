/**
 * The entry point of this folder. `readMetricsFiles` takes the files that were found, picks a reader for each, and
 * returns the series and states that the metrics analysis and the diagnosis use. A state is a column of text that
 * changes over time, such as `up` then `down`.
 *
 * The steps are: group the files that continue each other (origins.ts), read each file into a shared store
 * (series-store.ts), join and name the series (assemble.ts), and connect them with the system map (map-series.ts).
 */

import { sumBy } from '#common/counting';
import { GroupedWarnings } from '#common/errors';
import { grouped } from '#common/format-numbers';
import { counted } from '#common/plural';
import { UserError } from '#common/user-error';
import { readText } from '#formats/files/read-bytes';
import type { FindOptions, FoundFiles } from '#formats/logs/find-files';
import { findSpanHeader } from '#formats/logs/parsers/tables/span-columns';
import { SystemMap } from '../../system/map.ts';
import type { Series, State } from '../series.ts';
import { assembleSeries } from './assemble.ts';
import { isCallGraph, readCallGraph } from './call-graph.ts';
import { readJson } from './json.ts';
import { mapSeries } from './map-series.ts';
import { MetricsFile, type MetricsLoad } from './metrics-file.ts';
import { findOrigins } from './origins.ts';
import { OtlpExport } from './otlp.ts';
import { Preview } from './preview.ts';
import { PrintedReader } from './printed/printed-reader.ts';
import { metricsFormat } from './probe.ts';
import { PrometheusAnswer } from './prometheus-json.ts';
import { readPrometheusText } from './prometheus-text.ts';
import { Selection } from './selection.ts';
import { DEFAULT_LIMITS, type Limits, SeriesStore } from './series-store.ts';
import { JsonDocuments } from './shapes/documents.ts';
import { StateStore } from './states.ts';
import { readDelimited } from './tables/delimited.ts';
import { findLayout, type TableLayout } from './tables/layout.ts';
import { linkPanels } from './tables/panels.ts';
import { TableSet } from './tables/table-set.ts';

const HEAD_BYTES = 64 * 1024;
const REASONS_SHOWN = 3;
const HOLDS_TRACES = 'holds traces. Use reconstruct_trace for it';
/**
 * An OTLP file that begins with logs or spans. Metrics may follow, since a collector can write all signals to one
 * file.
 */
const OTHER_OTLP = /^\s{0,80}\{\s{0,80}"resource_?(?:logs|spans)"/i;

export interface ReadMetricsOptions {
  /** Names or globs, matched against the id and the metric of each series. */
  select?: readonly string[] | undefined;
  /** Metrics or labels that are read whatever `select` says. */
  keep?: readonly string[] | undefined;
  /** IANA zone of times that carry none; default UTC. */
  timezone?: string | undefined;
  limits?: Limits | undefined;
  /** Look for metrics in OTLP files that begin with logs or spans. */
  mayBeMixed?: boolean;
  /**
   * The system map. It receives what the labels say about the system, and supplies names for nodes that are given
   * as addresses.
   */
  map?: SystemMap;
}

export interface MetricsContext extends FindOptions {
  onProgress?: (doneBytes: number, totalBytes: number) => void;
}

export interface Metrics {
  root: string;
  series: Series[];
  /** The states that change or fail. */
  states: State[];
  /** What the state, the labels and any call graph say about the system. */
  map: SystemMap;
  warnings: string[];
  /** Whether the deadline, a limit or a damaged file left input unread. */
  isPartial: boolean;
}

/**
 * Reads the series of tables, the output of tools, Prometheus text and JSON exports in bounded memory. A file that
 * cannot be used is a warning. Call graphs alone give no series and no error.
 * @throws UserError if no file has a series, or `select` matches none
 */
export async function readMetricsFiles(
  found: Pick<FoundFiles, 'root' | 'files' | 'warnings'> &
    Partial<Pick<FoundFiles, 'isLate' | 'unread' | 'gaps'>>,
  {
    select,
    keep,
    timezone = 'UTC',
    limits = DEFAULT_LIMITS,
    mayBeMixed,
    map = new SystemMap(),
  }: ReadMetricsOptions,
  context: MetricsContext,
): Promise<Metrics> {
  const problems = new GroupedWarnings();
  const totalBytes = sumBy(found.files, ({ bytes }) => bytes);
  let doneBytes = 0;
  const store = new SeriesStore(new Selection(select, keep), limits);
  const load: MetricsLoad = {
    store,
    states: new StateStore(),
    timezone,
    mayBeMixed,
    signal: context.signal,
    deadlineMs: context.deadlineMs ?? Infinity,
    onBytes: (bytes) => {
      doneBytes += bytes;
      context.onProgress?.(doneBytes, totalBytes);
    },
    warn: oncePerFile((problem, file) => problems.addSkipped(problem, file)),
    graphs: [],
    isPartial: found.isLate === true || (found.unread ?? 0) > 0 || (found.gaps ?? []).length > 0,
  };
  await readFiles(
    findOrigins(found.files).flatMap((origin) =>
      origin.files.map((file) => new MetricsFile(file, origin, load)),
    ),
    load,
  );

  const misses = store.selection.describeMisses();
  if (misses?.isTotal && !load.isPartial) throw new UserError(misses.message);
  const calls = load.graphs.flat();
  const series = mapSeries(assembleSeries(store.finish(), load.warn), calls, map);
  const states = load.states.finish(series);
  const warnings = [
    ...(store.isFull ? [describeLimit(limits)] : []),
    ...(misses ? [misses.message] : []),
    ...problems.lines((name) => name),
    ...found.warnings,
  ];
  if (series.length === 0 && load.graphs.length < Math.max(1, found.files.length))
    throw noSeries(warnings, store.added);
  return { root: found.root, series, states, map, warnings, isPartial: load.isPartial || store.isFull };
}

function oncePerFile(warn: MetricsLoad['warn']): MetricsLoad['warn'] {
  const reported = new Set<string>();
  return (problem, file) => {
    if (reported.size < reported.add(`${file}\n${problem}`).size) warn(problem, file);
  };
}

/**
 * Reads all files. A table with ambiguous dates, such as `03/11/2026`, is read last, since another table may show
 * the order of day and month.
 */
async function readFiles(inputs: readonly MetricsFile[], load: MetricsLoad): Promise<void> {
  await linkPanels(inputs);
  const waiting: MetricsFile[] = [];
  const orders = new Set<TableLayout['timeOptions']['dateOrder']>();
  for (const input of inputs) {
    await attempt(input, load, async () => {
      const layout = await readUnlessTable(input);
      if (layout === undefined) return;
      if (layout.ambiguousDate !== undefined && inputs.length > 1) waiting.push(input);
      else await readDelimited(input, layout);
      if (layout.ambiguousDate === undefined && layout.timeOptions.dateOrder)
        orders.add(layout.timeOptions.dateOrder);
    });
  }
  const [dateOrder] = orders.size === 1 ? orders : [];
  for (const input of waiting) {
    await attempt(input, load, async () => {
      const layout = await findLayout(input);
      const settled = {
        ...layout,
        timeOptions: { ...layout.timeOptions, dateOrder },
        ambiguousDate: undefined,
      };
      await readDelimited(input, dateOrder === undefined ? layout : settled);
    });
  }
}

/** Runs a reader if there is time, and turns what is wrong with the file into warnings. */
async function attempt(input: MetricsFile, load: MetricsLoad, read: () => Promise<void>): Promise<void> {
  if (performance.now() > load.deadlineMs && load.store.added > 0) {
    input.lack('not read within the time budget. Pass fewer files');
    return;
  }
  try {
    await read();
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    input.warn(error.message);
  }
  for (const problem of input.describeTallies()) input.warn(problem);
}

/**
 * Reads a file of any format but CSV and TSV. For those two, returns the layout and leaves the reading to the
 * caller.
 */
async function readUnlessTable(input: MetricsFile): Promise<TableLayout | undefined> {
  let head = '';
  const problem = await readText(input.file, (chunk) => {
    head += chunk.toString('utf8', 0, HEAD_BYTES);
    return head.length < HEAD_BYTES / 4;
  });
  if (head === '' && problem !== undefined) {
    input.load.isPartial = true;
    throw new UserError(problem);
  }
  if (findSpanHeader(head) !== undefined) throw new UserError(HOLDS_TRACES);
  if (isCallGraph(head)) return void input.load.graphs.push(await readCallGraph(input, head));
  const format =
    metricsFormat(head) ?? (input.load.mayBeMixed && OTHER_OTLP.test(head) ? 'otlp' : new Preview(head).kind);
  if (format === 'prometheus-text') await readPrometheusText(input);
  else if (format === 'prometheus-json') await readJson(input, new PrometheusAnswer(input));
  else if (format === 'otlp') await readJson(input, new OtlpExport(input));
  else if (format === 'json') await readJsonRows(input, head);
  else if (format === 'printed') await readPrinted(input);
  else return findLayout(input);
  return undefined;
}

async function readPrinted(input: MetricsFile): Promise<void> {
  const tables = new TableSet(input, 'printed');
  const reader = new PrintedReader(tables);
  await input.readLines((text, line) => reader.push(text, line));
  reader.end();
  tables.end();
}

async function readJsonRows(input: MetricsFile, head: string): Promise<void> {
  if (/"(?:resourceSpans|spans|traceI[dD])"/.test(head) && !/"(?:msg|message|resourceLogs)"/.test(head))
    throw new UserError(HOLDS_TRACES);
  const { rows, skipped } = new Preview(head);
  const isLog = skipped.length > rows.length || /"resourceLogs"|"resultType"\s*:\s*"streams"/.test(head);
  // One object without a time is as likely a file of settings.
  const isLone =
    rows.length === 1 &&
    rows[0]?.time === '' &&
    input.origin.files.length === 1 &&
    head.length < HEAD_BYTES / 4;
  if (!isLog && !isLone) {
    const tables = new TableSet(input, 'json');
    const { reader } = new JsonDocuments(tables);
    await input.readChunks((chunk) => reader.push(chunk));
    reader.end();
    tables.end();
  }
  if (!input.hasSeries)
    throw new UserError(
      'is JSON without rows of measurements. If it is an export, check its time range. If it is a log, use analyze_logs, or query_logs for the percentiles of a field',
    );
}

function describeLimit({ series }: Limits): string {
  return `Only the first ${grouped(series)} series were read; each bucket of a histogram counts as one. Choose others with "series".`;
}

function noSeries(warnings: readonly string[], points: number): UserError {
  const reasons = warnings
    .slice(0, REASONS_SHOWN)
    .map((warning) => `${warning.slice(0, 450).replace(/\.$/, '')}.`);
  if (points > 0) reasons.unshift(`${counted(points, 'value is', 'values are')} missing or not finite.`);
  return new UserError(
    [
      'No metrics found.',
      ...reasons,
      'Expected CSV or TSV with numbers, columns as sar or kubectl top print them, Prometheus text, or JSON with rows or series.',
    ].join(' '),
  );
}
