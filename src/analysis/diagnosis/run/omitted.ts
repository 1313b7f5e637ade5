/**
 * Estimates how many log records are missing from a reduced capture, and when they were written, so that a diagnosis
 * can use the true rates.
 *
 * A *capture* is logs fetched from a source such as ClickHouse, in *steps* that each cover one interval of time. A
 * capture is *reduced* if it stores only some records of a frequent *template* (the fixed words of a message). The
 * stored records are the template's *examples*. The others are *omitted*: the source only counts them, by node,
 * template and bucket of time.
 *
 * A *run* is the input under diagnosis, a *row* is the index of a stored record in the run's table, and a *kind* is a
 * group of similar records. Omitted records are assigned to the kinds of their template's examples, and are taken as
 * evenly spread within a bucket.
 */

import { partitionPoint } from '#common/binary-search';
import { memoizeWeakly, tally } from '#common/collections';
import { sumBy } from '#common/counting';
import { ALL_TIME, contains, lengthOf, type Period, sharedMs, unionOf } from '#common/interval';
import type { RunContext } from '#common/run-context';
import { median } from '#common/statistics/quantile';
import { periodOf, type Rows } from '#common/time-order';
import type { OmittedTemplate, StepCounts } from '#formats/captures/counts';
import { readCounts } from '#formats/captures/read-counts';
import type { Kind } from '#telemetry/table/kinds';
import type { Table, TableFile } from '#telemetry/table/table';
import type { Aside } from './set-aside.ts';

/** What is needed here of the nodes and the kinds of a run. */
interface NodeLog {
  readonly rows: Rows;
}

interface KindLog {
  readonly kind: Kind;
  readonly rows: Rows;
}

/** The omitted records of one kind and node in one bucket. `count` has a fraction if several kinds share a template. */
export interface Batch extends Period {
  readonly count: number;
  /** The kind of the records. Undefined if the source counted them without a template. */
  readonly log: KindLog | undefined;
  readonly node: NodeLog;
}

/** The parts of a run that exist before its omitted records are read. */
interface OpeningRun {
  readonly table: Table;
  readonly context: RunContext;
  /** What the table holds besides logs, such as thread dumps. `aside.files` names the files without any log. */
  readonly aside: Aside;
  kindOf(row: number): KindLog;
  nodeOf(row: number): NodeLog;
}

interface RunWithOmitted extends OpeningRun {
  readonly rows: Rows;
  readonly omitted: Omitted;
}

/**
 * The time that a record states may differ this much from the time that the source stores, apart from a constant
 * offset.
 */
const JITTER_MS = 1_000;

export class Omitted {
  /** The number of omitted records. It is 0 unless the capture is reduced. */
  readonly records: number;
  /** The stored rows of the templates that have omitted records. */
  readonly examples: ReadonlySet<number>;
  readonly #batches: ReadonlyMap<KindLog | NodeLog | undefined, readonly Batch[]>;
  readonly #gaps: ReadonlyMap<NodeLog, readonly Period[]>;
  readonly #countBefore = memoizeWeakly((owner: KindLog | NodeLog) => runningCount(this.of(owner)));

  /** @param gaps the longest periods in which a node logged nothing */
  constructor(
    batches: readonly Batch[],
    gaps: ReadonlyMap<NodeLog, readonly Period[]>,
    examples: ReadonlySet<number>,
  ) {
    this.examples = examples;
    this.records = Math.round(sumBy(batches, ({ count }) => count));
    this.#batches = new Map<KindLog | NodeLog | undefined, Batch[]>([
      ...Map.groupBy(batches, ({ log }) => log),
      ...Map.groupBy(batches, ({ node }) => node),
    ]);
    this.#gaps = gaps;
  }

  of(owner: KindLog | NodeLog): readonly Batch[] {
    return this.#batches.get(owner) ?? [];
  }

  /** About how many records of a kind or a node were omitted in a period. */
  within(owner: KindLog | NodeLog, period: Period = ALL_TIME): number {
    if (!this.#batches.has(owner)) return 0;
    const before = this.#countBefore(owner);
    return before(period.endMs) - before(period.startMs);
  }

  /**
   * Like `within`, for the time between two successive rows of a node. Returns 0 if the source says that the node
   * logged nothing in that time.
   */
  between(node: NodeLog, wait: Period): number {
    const isGap = this.#gaps
      .get(node)
      ?.some((gap) => contains(gap, wait.startMs, JITTER_MS) && contains(gap, wait.endMs, JITTER_MS));
    return isGap ? 0 : this.within(node, wait);
  }
}

/** Returns a function that counts the records of some batches before a given time, in logarithmic time. */
function runningCount(batches: readonly Batch[]): (timeMs: number) => number {
  // An edge is the start or end of a batch. After the loop, `count` is the number of records before the edge, `rate`
  // the records per millisecond after it, and `open` the number of batches that cover the time after it.
  const edges = batches
    .flatMap((batch) => [
      { timeMs: batch.startMs, rate: batch.count / lengthOf(batch), open: 1, count: 0 },
      { timeMs: batch.endMs, rate: -batch.count / lengthOf(batch), open: -1, count: 0 },
    ])
    .sort((a, b) => a.timeMs - b.timeMs);
  for (const [i, edge] of edges.entries()) {
    const last = edges[i - 1];
    if (last === undefined) continue;
    edge.count = last.count + last.rate * (edge.timeMs - last.timeMs);
    edge.open += last.open;
    // Outside all batches the rate must be exactly 0, whatever the rounding.
    edge.rate = edge.open === 0 ? 0 : edge.rate + last.rate;
  }
  return (timeMs) => {
    const edge = edges[partitionPoint(edges.length, (i) => (edges[i]?.timeMs ?? 0) <= timeMs) - 1];
    return edge === undefined ? 0 : edge.count + (edge.open === 0 ? 0 : edge.rate * (timeMs - edge.timeMs));
  };
}

/** The number of a batch's records that lie in a period. */
export function countIn(batch: Batch, period: Period): number {
  return (batch.count * Math.max(0, sharedMs(batch, period))) / lengthOf(batch);
}

/**
 * The number of stored and omitted records of a kind in a period.
 * @param rows all stored rows of the kind in that period
 */
export function recordsOf({ table, omitted, kindOf }: RunWithOmitted, rows: Rows): number {
  if (omitted.records === 0 || rows[0] === undefined) return rows.length;
  const log = kindOf(rows[0]);
  const period = rows.length === log.rows.length ? ALL_TIME : periodOf(table, rows);
  return rows.length + (period ? Math.round(omitted.within(log, period)) : 0);
}

/** The number of all records of a run, omitted ones included. */
export function allRecords({ rows, omitted }: RunWithOmitted): number {
  return rows.length + omitted.records;
}

/**
 * Selects the rows of a kind that are a fair sample for statistics on their values, such as durations. A kind may span
 * several of the source's templates, and a rare template is stored in full while a frequent template keeps only
 * examples. The rare rows would then be overrepresented, so only the examples are returned for the periods in which the
 * kind has omitted records.
 */
export function unbiasedRows({ table, omitted }: RunWithOmitted, log: KindLog, rows: Rows): Rows {
  if (omitted.of(log).length === 0) return rows;
  const isThinned = unionOf(omitted.of(log));
  return rows.filter((row) => omitted.examples.has(row) || !isThinned(table.timeOf(row)));
}

/** @throws UserError if the counts of a reduced capture cannot be read */
export async function readOmitted(run: OpeningRun): Promise<Omitted> {
  const files = run.table.files.filter(({ log }) => !run.aside.files.has(log.name));
  const counts = await readCounts(
    files.map(({ log }) => log),
    run.context,
  );
  const batches: Batch[] = [];
  const gaps = new Map<NodeLog, Period[]>();
  const exampleRows = new Set<number>();
  for (const file of files) {
    let firstLine = 1;
    for (const step of counts.get(file.log.name) ?? []) {
      const rowsAt = (lines: readonly number[]): number[] =>
        lines
          .flatMap((line) => rowAt(run, file, firstLine + line) ?? [])
          .filter((row) => run.table.timeOf(row) > 0);
      // All lines of a step are from one node, so the step's first row with a time identifies the node.
      const [anchor] = rowsAt(Array.from({ length: step.lines }, (_, line) => line));
      if (anchor !== undefined) {
        const node = run.nodeOf(anchor);
        const examples = step.series.map((series) => ({ series, rows: rowsAt(series.lines) }));
        const offsetMs = offsetOf(run, examples);
        for (const row of examples.flatMap(({ rows }) => rows)) exampleRows.add(row);
        for (const { series, rows } of examples)
          for (const batch of batchesOf(run, step, series, { rows, node, offsetMs })) batches.push(batch);
        const shiftedGaps = step.gaps.map(([from, to]) => ({
          startMs: from + offsetMs,
          endMs: to + offsetMs,
        }));
        for (const gap of shiftedGaps) gaps.getOrInsert(node, []).push(gap);
      }
      firstLine += step.lines;
    }
  }
  return new Omitted(batches, gaps, exampleRows);
}

/** The row that begins at a line of a file. */
function rowAt({ table }: OpeningRun, { firstRow, endRow }: TableFile, line: number): number | undefined {
  const row = firstRow + partitionPoint(endRow - firstRow, (i) => (table.line[firstRow + i] ?? 0) < line);
  return row < endRow && table.line[row] === line ? row : undefined;
}

/**
 * How far the times in the records' text are ahead of the times that the source stores, as with a time zone. The first
 * record of each template is always fetched, so its two times can be compared.
 */
function offsetOf(
  { table }: OpeningRun,
  examples: readonly { series: OmittedTemplate; rows: number[] }[],
): number {
  const offsets = examples.flatMap(({ series, rows: [first] }) =>
    first === undefined ? [] : table.timeOf(first) - series.firstMs,
  );
  return offsets.length > 0 ? median(offsets) : 0;
}

/** Divides the omitted records of one template among kinds, in proportion to the kinds of the example `rows`. */
function batchesOf(
  run: OpeningRun,
  { startMs, bucketMs }: StepCounts,
  { lines, firstMs, lastMs, buckets, counts }: OmittedTemplate,
  { rows, node, offsetMs }: { rows: readonly number[]; node: NodeLog; offsetMs: number },
): Batch[] {
  // Lines that continue a record, such as the frames of a stack trace, have templates but no rows.
  const shares: [KindLog | undefined, number][] =
    lines.length === 0
      ? [[undefined, 1]]
      : Array.from(tally(rows.map(run.kindOf)), ([log, count]) => [log, count / rows.length]);
  const edge = (bucket: number): number =>
    Math.min(lastMs, Math.max(firstMs, startMs + bucket * bucketMs)) + offsetMs;
  const writer = rows[0] === undefined ? node : run.nodeOf(rows[0]);
  return buckets.flatMap((bucket, i) =>
    shares.map(([log, share]) => ({
      startMs: edge(bucket),
      endMs: Math.max(edge(bucket + 1), edge(bucket) + 1),
      count: share * (counts[i] ?? 0),
      log,
      node: writer,
    })),
  );
}
