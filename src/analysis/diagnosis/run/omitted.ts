/**
 * The records that a reduced capture only counts. The source gives their number by node, template and bucket
 * of time. They are assigned to the kinds of the template's examples, and taken as evenly spread within a
 * bucket. A capture is logs fetched from a source such as Loki. It is reduced if it keeps only examples of
 * frequent lines. A kind is a group of similar records, and a row is a record that was kept.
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

/** Omitted records of one kind and node. `count` has a fraction if a template is shared by several kinds. */
export interface Batch extends Period {
  readonly count: number;
  /** Undefined if the source had too many templates to tell them apart. */
  readonly log: KindLog | undefined;
  readonly node: NodeLog;
}

/** A run that is being opened. */
interface OpeningRun {
  readonly table: Table;
  readonly context: RunContext;
  readonly aside: Aside;
  kindOf(row: number): KindLog;
  nodeOf(row: number): NodeLog;
}

interface RunWithOmitted extends OpeningRun {
  readonly rows: Rows;
  readonly omitted: Omitted;
}

/** The time that a record states may differ this much from the one that the source stores, apart from a constant offset. */
const JITTER_MS = 1_000;

export class Omitted {
  /** 0 unless the logs are reduced. */
  readonly records: number;
  /** The rows that stand for omitted records. */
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

  /** Like `within`, for the time between two successive rows of a node, which may be a real gap. */
  between(node: NodeLog, wait: Period): number {
    const isGap = this.#gaps
      .get(node)
      ?.some((gap) => contains(gap, wait.startMs, JITTER_MS) && contains(gap, wait.endMs, JITTER_MS));
    return isGap ? 0 : this.within(node, wait);
  }
}

/** Returns the number of records that some batches have before a time, in logarithmic time. */
function runningCount(batches: readonly Batch[]): (timeMs: number) => number {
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

/** The part of a batch that lies in a period. */
export function countIn(batch: Batch, period: Period): number {
  return (batch.count * Math.max(0, sharedMs(batch, period))) / lengthOf(batch);
}

/** The number of records that all rows of a kind in some period stand for. It is their own number unless the logs are reduced. */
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

/** The rows of a kind whose numbers are typical of their time. Among omitted records, a row that stands for none was chosen for being rare. */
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

/** How far the times in the text are ahead of the stored ones. The first record of each template is always fetched. */
function offsetOf(
  { table }: OpeningRun,
  examples: readonly { series: OmittedTemplate; rows: number[] }[],
): number {
  const offsets = examples.flatMap(({ series, rows: [first] }) =>
    first === undefined ? [] : table.timeOf(first) - series.firstMs,
  );
  return offsets.length > 0 ? median(offsets) : 0;
}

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
