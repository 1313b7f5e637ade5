/**
 * Reduces a time window of logs that is too large to fetch. The window is cut into steps of about equal size. For each
 * step, ClickHouse counts the records by node (their writer), template (the message without its variable words) and
 * time bucket, and sends only chosen records. A series is the records of one template on one node, and a cell is one
 * bucket of one series. A step's rows and counts are one page, so they are stored together, and an interrupted fetch
 * continues with the next step.
 */

import { createHash } from 'node:crypto';
import { z } from 'zod';
import { increment, sum, sumBy } from '#common/counting';
import { iso } from '#common/iso';
import { counted } from '#common/plural';
import { MIB } from '#common/quantity';
import { UserError } from '#common/user-error';
import { countsEntry, type OmittedTemplate } from '#formats/captures/counts';
import type { CaptureEntry, Missing } from '#formats/captures/entry';
import { toNanos } from '#formats/captures/log-entry';
import { SliceSize } from '../../slices.ts';
import type { FetchedPage, FetchRequest, SourceConfig } from '../../source.ts';
import { type ClickHouseClient, isServerLimit, number } from './client.ts';
import {
  type BucketCounts,
  chooseRecords,
  type NodeCounts,
  type RecordChoice,
  type StepHistograms,
  type TemplateCounts,
} from './reduce-choice.ts';
import { type ChosenRow, MAX_NODES, StepQueries } from './reduce-queries.ts';
import { toLogEntry } from './rows.ts';
import { type LogTable, rowsOf } from './table.ts';

const DEFAULT_MB = { reduce_above_mb: 256, reduce_step_mb: 512 };
export const REDUCE_OPTIONS = Object.keys(DEFAULT_MB);

/** The rows of a step may take this share of its size, within these bounds. */
const ROWS_SHARE = 0.015;
const MIN_ROWS_BYTES = MIB / 4;
const MAX_ROWS_BYTES = 16 * MIB;
/**
 * The first and last record of each series are fetched in addition to that share. This is the hard limit for all rows
 * of a page.
 */
const MAX_PAGE_CHARS = 24 * MIB;
/**
 * A step may count one series for every `BYTES_PER_SERIES` of its budget for rows, and one cell for every
 * `BYTES_PER_CELL`.
 */
const BYTES_PER_SERIES = 800;
const BYTES_PER_CELL = 80;
const MIN_SERIES = 2_000;
const MIN_CELLS = 20_000;
/** The names, quotes, time and hash of a row in JSON. */
const ROW_SYNTAX_BYTES = 80;
const SAMPLE_ROWS = 10_000;
/** The window's records are counted in this many slots, to place the bounds of the steps. */
const TIME_SLOTS = 4096;
const MIN_STEP_MS = 1_000;
/** If a call ends within its first step, the next call tries this share of that step. */
const RETRY_SHARE = 1 / 4;

const ReductionPlan = z.object({
  /** The starts of the steps that are left, and the end of the last. */
  bounds: z.array(z.number()),
  steps: z.number(),
  /**
   * How much of the first remaining step is done, and the longest time to reduce at once. Both matter only if a step
   * was too large.
   */
  doneMs: z.number().default(0),
  maxMs: z.number().optional(),
  /** What a row takes in the answer to a query besides its text. */
  rowOverhead: z.number(),
  /** The estimated size of a step. */
  stepBytes: z.number(),
  /** What the earlier steps reduced. */
  records: z.number(),
  bytes: z.number(),
});
type ReductionPlan = z.infer<typeof ReductionPlan>;

/** The sizes in bytes above which a window is reduced, and that one step reduces. */
export type ReduceSizes = Record<keyof typeof DEFAULT_MB, number>;

/** @throws UserError if an option is not a positive number */
export function reduceSizes(options: SourceConfig['options']): ReduceSizes {
  const read = (name: keyof ReduceSizes): number => {
    const value = options[name] ? Number(options[name]) : DEFAULT_MB[name];
    if (value > 0) return value * MIB;
    throw new UserError(`The option ${name} must be a positive number of MiB, such as ${DEFAULT_MB[name]}.`);
  };
  return { reduce_above_mb: read('reduce_above_mb'), reduce_step_mb: read('reduce_step_mb') };
}

/**
 * Divides the window into steps. Undefined if the window is small enough to fetch, or if a fetch of all rows is
 * continued.
 */
export async function planReduction(
  client: ClickHouseClient,
  table: LogTable,
  { sinceMs, untilMs, selector, maxRecords, cursor }: FetchRequest,
  sizes: ReduceSizes,
): Promise<ReductionPlan | undefined> {
  if (cursor !== undefined)
    return cursor.reduce === undefined ? undefined : ReductionPlan.parse(cursor.reduce);
  // Neither query reads the text of the whole window.
  const ms = `intDiv(${table.timeNs}, 1000000)`;
  const slots = await client.inParts(
    toNanos(sinceMs),
    toNanos(untilMs),
    (fromNs, toNs) => `SELECT min(${ms}) AS _a, max(${ms}) AS _z, count() AS _r FROM ${table.from}
      WHERE ${table.where(fromNs, toNs, selector)} GROUP BY intDiv(${ms}, ${Math.ceil((untilMs - sinceMs) / TIME_SLOTS)}) ORDER BY _a`,
    z.object({ _a: number, _z: number, _r: number }),
  );
  const others = [table.node, table.level, ...table.fields.map(({ sql }) => `toString(${sql})`)];
  const fromMs = slots[0]?._a ?? sinceMs;
  const [sample] = await new SliceSize(untilMs - fromMs, MIN_STEP_MS, isServerLimit).run((lengthMs) =>
    client.all(
      `SELECT count() AS _r, sum(_ds_text) AS _b, sum(_ds_others) AS _o FROM (SELECT length(${table.text}) AS _ds_text,
        ${others.map((sql) => `length(${sql})`).join(' + ')} AS _ds_others
        ${rowsOf(table, fromMs, fromMs + lengthMs, selector)} LIMIT ${SAMPLE_ROWS})`,
      z.object({ _r: number, _b: number, _o: number }),
      { mayShrink: true },
    ),
  );
  if (sample === undefined || sample._r === 0) return undefined;
  const storedBytes = (sample._b + sample._o) / sample._r;
  const records = sumBy(slots, ({ _r }) => _r);
  if (Math.min(records, maxRecords) * storedBytes <= sizes.reduce_above_mb) return undefined;
  const stepRecords = records / Math.max(1, Math.round((records * storedBytes) / sizes.reduce_step_mb));
  const bounds: number[] = [];
  let before = 0;
  for (const { _a: firstMs, _r: count } of slots) {
    if (before >= bounds.length * stepRecords) bounds.push(firstMs);
    before += count;
  }
  const rowOverhead = sample._o / sample._r + ROW_SYNTAX_BYTES;
  return {
    bounds: [...bounds, (slots.at(-1)?._z ?? 0) + 1],
    steps: bounds.length,
    doneMs: 0,
    rowOverhead,
    stepBytes: (records * storedBytes) / bounds.length,
    records: 0,
    bytes: 0,
  };
}

/** One page for each step of a plan, or for each part of a step that is too much for the server or for one call. */
export async function* fetchReduced(
  client: ClickHouseClient,
  table: LogTable,
  { selector, maxRecords }: FetchRequest,
  first: ReductionPlan,
  traces: readonly number[] = [],
): AsyncGenerator<FetchedPage> {
  const size = new SliceSize(first.maxMs ?? Infinity, MIN_STEP_MS, isServerLimit);
  let recordsLeft = maxRecords;
  for (let plan = first; plan.bounds.length > 1;) {
    const [fromMs = 0, toMs = 0] = plan.bounds;
    const startMs = fromMs + plan.doneMs;
    const endMs = Math.min(toMs, startMs + size.size);
    let step: ReducedStep;
    try {
      const queries = new StepQueries(client, table, startMs, endMs, selector);
      step = await reduceStep(table, queries, plan, (endMs - startMs) / (toMs - fromMs), traces);
    } catch (error) {
      if (size.shrink(error, endMs - startMs)) continue;
      const maxMs = Math.max(MIN_STEP_MS, Math.floor((endMs - startMs) * RETRY_SHARE));
      if (client.signal.aborted && plan === first)
        yield { entries: [], cursor: { reduce: { ...plan, maxMs } } };
      throw error;
    }
    const { counts, choice, rows, isCut } = step;
    recordsLeft -= rows.length;
    if (recordsLeft < 0)
      throw new UserError(
        `The window is reduced, and its next part has ${counted(rows.length, 'record')}, which "max_records" does not allow. Leave it out.`,
      );
    const total = (key: 'records' | 'bytes'): number => plan[key] + sumBy(counts.nodes, (node) => node[key]);
    const next = endMs < toMs ? { doneMs: endMs - fromMs } : { doneMs: 0, bounds: plan.bounds.slice(1) };
    plan = { ...plan, ...next, records: total('records'), bytes: total('bytes') };
    const span = `from ${iso(startMs)} to ${iso(endMs)}`;
    const { entries, mixedRecords } = toEntries(counts, choice, rows, startMs);
    yield {
      entries,
      cursor: { reduce: plan },
      isLast: plan.bounds.length === 1,
      missing: describeMissing(span, counts.hasMoreNodes, mixedRecords, isCut),
      progress: 1 - (plan.bounds.length - 1) / plan.steps,
      reduction: { records: plan.records, bytes: plan.bytes },
    };
  }
}

type ReducedStep = Awaited<ReturnType<typeof reduceStep>>;

/** Counts, chooses and fetches `share` of a step. */
async function reduceStep(
  table: LogTable,
  queries: StepQueries,
  { stepBytes, rowOverhead }: ReductionPlan,
  share: number,
  traces: readonly number[],
) {
  const bytes = Math.min(MAX_ROWS_BYTES, Math.max(MIN_ROWS_BYTES, stepBytes * share * ROWS_SHARE));
  const counts = await queries.count({
    series: Math.max(MIN_SERIES, Math.floor(bytes / BYTES_PER_SERIES)),
    cells: Math.max(MIN_CELLS, bytes / BYTES_PER_CELL),
  });
  const choice = chooseRecords(counts, { bytes, rowOverhead });
  return { counts, choice, ...(await collectRows(table, queries.rows(counts, choice, traces))) };
}

/** A row as it is written. */
interface WrittenRow {
  entry: CaptureEntry;
  node: number;
  series: number;
  timeNs: bigint;
}

/** The rows in time order, each once. */
async function collectRows(
  table: LogTable,
  batches: AsyncIterable<{ query: number; rows: ChosenRow[] }>,
): Promise<{ rows: WrittenRow[]; isCut: boolean }> {
  const all: WrittenRow[] = [];
  /** Which query sent a row. Identical rows of one query are different records. */
  const senders = new Map<string, number>();
  let chars = 0;
  for await (const { query, rows } of batches) {
    for (const row of rows) {
      const key = createHash('sha1').update(`${row._s} ${row._t} ${row._m}`).digest('binary');
      if ((senders.get(key) ?? query) !== query) continue;
      senders.set(key, query);
      const entry = toLogEntry(table, row);
      all.push({ entry, node: row._o, series: row._s, timeNs: BigInt(row._t) });
      chars += entry.text.length;
    }
    if (chars > MAX_PAGE_CHARS) break;
  }
  return { rows: all.sort((a, b) => Number(a.timeNs - b.timeNs)), isCut: chars > MAX_PAGE_CHARS };
}

/** The rows of each node, and its counts less those rows. `mixedRecords` are omitted and have no known template. */
function toEntries(
  counts: StepHistograms,
  { gaps }: RecordChoice,
  rows: readonly WrittenRow[],
  startMs: number,
): { entries: CaptureEntry[]; mixedRecords: number } {
  const rowsByNode = Map.groupBy(rows, ({ node }) => node);
  const seriesOf = Map.groupBy(counts.series, ({ node }) => node);
  let mixedRecords = 0;
  const entries = counts.nodes.flatMap((node) => {
    const nodeRows = rowsByNode.get(node.hash) ?? [];
    const [first] = nodeRows;
    const templates = seriesOf.get(node) ?? [];
    const { lines, series, mixed } = subtractRows(node, templates, nodeRows, startMs, counts.bucketMs);
    mixedRecords += sum(mixed.counts);
    if (first === undefined) return [];
    const step = {
      file: [...first.entry.file],
      lines,
      startMs,
      bucketMs: counts.bucketMs,
      gaps: (gaps.get(node) ?? [])
        .map(([from, to]): [number, number] => [startMs + from, startMs + to])
        .sort(([a], [b]) => a - b),
      series: [...series, mixed].filter(({ buckets }) => buckets.length > 0),
    };
    return [...nodeRows.map(({ entry }) => ({ ...entry, file: step.file })), countsEntry(step)];
  });
  return { entries, mixedRecords };
}

/** The counts of a node's templates less the rows that were fetched, and the number of lines in those rows. */
function subtractRows(
  node: NodeCounts,
  all: readonly TemplateCounts[],
  rows: readonly WrittenRow[],
  startMs: number,
  bucketMs: number,
): { lines: number; series: OmittedTemplate[]; mixed: OmittedTemplate } {
  const rest = (of: BucketCounts) => ({ of, lines: [] as number[], counts: new Map(of.counts) });
  const byHash = new Map(all.map((template) => [template.hash, rest(template)]));
  const mixed = rest(node);
  let lines = 0;
  for (const { entry, series, timeNs } of rows) {
    const ofSeries = byHash.get(series);
    increment((ofSeries ?? mixed).counts, Math.floor((Number(timeNs / 1_000_000n) - startMs) / bucketMs), -1);
    ofSeries?.lines.push(lines);
    lines += entry.text.split('\n').length;
  }
  // Without a row nothing is known of a template, so its records stay among the mixed ones.
  const known = [...byHash.values()].filter((template) => template.lines.length > 0);
  for (const { of } of known)
    for (const [bucket, count] of of.counts) increment(mixed.counts, bucket, -count);
  const toCounts = ({ of, lines: lineCount, counts }: ReturnType<typeof rest>): OmittedTemplate => {
    // Rows that arrive between two queries can make a count negative.
    const left = [...counts].filter(([, count]) => count > 0).sort(([a], [b]) => a - b);
    return {
      lines: lineCount,
      firstMs: startMs + of.firstMs,
      lastMs: startMs + of.lastMs,
      buckets: left.map(([bucket]) => bucket),
      counts: left.map(([, count]) => count),
    };
  };
  return { lines, series: known.map(toCounts), mixed: toCounts(mixed) };
}

function describeMissing(
  span: string,
  hasMoreNodes: boolean,
  mixedRecords: number,
  isCut: boolean,
): Missing[] {
  const advice = 'Narrow the selector or the window.';
  const missing: Missing[] = [];
  if (hasMoreNodes)
    missing.push({
      what: `the quietest nodes ${span}`,
      why: `A reduced fetch keeps ${counted(MAX_NODES, 'node')}. Narrow the selector.`,
    });
  if (isCut)
    missing.push({
      what: `some of the chosen records ${span}`,
      why: `They exceed ${MAX_PAGE_CHARS / MIB} MiB. ${advice}`,
    });
  if (mixedRecords > 0)
    missing.push({
      what: `the templates of ${counted(mixedRecords, 'record')} ${span}`,
      why: `There are too many templates, so these records are only counted by node. ${advice}`,
    });
  return missing;
}
