/**
 * The SQL queries for one step (a part of the time window) of a reduction, which counts the log records in ClickHouse
 * and fetches only chosen ones; see `reduce.ts`. A node is the writer of a log, a series is the records of one template
 * on one node, and a gap is an interval in which a node wrote nothing. No query reads the table in a subquery without
 * grouping it there, so the shards of a Distributed table do the work. The queries use only functions that ClickHouse
 * 18.16 has.
 */

import { z } from 'zod';
import { toNanos } from '#formats/captures/log-entry';
import { type ClickHouseClient, hashOf, literal, number } from './client.ts';
import type { RecordColumn } from './columns.ts';
import type {
  BucketCounts,
  NodeCounts,
  RecordChoice,
  StepHistograms,
  TemplateCounts,
} from './reduce-choice.ts';
import { orderRows, SelectedRow, selectRows } from './rows.ts';
import { type LogTable, rowsOf } from './table.ts';

/**
 * A template is a text in which each word with a digit is replaced by `0`. The first `TEXT_BYTES` of the text are
 * masked, and the result is cut to `TEMPLATE_BYTES`. Cutting after masking keeps a longer number from moving the end.
 */
export const WORD_WITH_DIGIT = '[0-9A-Za-z_.-]*[0-9][0-9A-Za-z_.-]*';
const TEXT_BYTES = 1_000;
const TEMPLATE_BYTES = 300;
/** The class of an HTTP status stays in the template, so that failed requests are counted apart. */
const STATUS_CLASS = '(?:tatus(?:_?[cC]ode)?"?[=: ]+"?|HTTP/[0-9.]+" )([45])[0-9][0-9]';
/** The number of digits of a duration stays in the template too, so a tenfold slowdown is a change of template. */
const DURATION = '(?:uration|atency|lapsed|took)[A-Za-z_]*"?[=: ]+"?([0-9]+)';
/** The fields that say how something ended are part of the template. Short values are codes, and keep their digits. */
const OUTCOME = 'err|exception|fail|reason|cause|stack|status|outcome|result|event.?name';
const MAX_CODE_BYTES = 8;
const PROBLEM_LEVEL = '(?i)\\b(?:warn|warning|err|error|severe|crit|critical|fatal|panic|[WEF][0-9]{4})\\b';

/** The most nodes that an analysis tells apart. */
export const MAX_NODES = 2_000;
const MAX_SERIES_PER_NODE = 2_000;
/**
 * A series with at most this many records is rare, and may be fetched in full. `MAX_RARE_PROBLEMS` applies to warnings
 * and errors.
 */
const MAX_RARE_RECORDS = 50;
const MAX_RARE_PROBLEMS = 500;
const MAX_BUCKETS = 512;
const MIN_BUCKETS = 8;
/** Gaps are found between time slots. The server holds one group for each node and slot. */
const MIN_SLOT_MS = 250;
const MAX_SLOT_GROUPS = 2_000_000;
/** The analysis compares a silence with the next longest gaps. */
const GAPS_PER_NODE = 12;
const SAMPLE_ONE_IN = 64;
/** The most hashes that one query lists, since a query may have only 256 KiB by default. */
const MAX_LISTED = 9_000;
/**
 * The most rows fetched of identical records, or of the records of one series in the millisecond at the end of a gap.
 */
const ROWS_PER_EDGE = 4;
const PACE = { isSlow: true, mayShrink: true };

/** Bounds on the counts of one step. */
export interface CountLimits {
  series: number;
  /** The number of buckets in all series together. */
  cells: number;
}

/**
 * Column names are short because each row repeats them: `_h` hash, `_r` records, `_b` bytes, `_a` and `_z` the first
 * and last time, `_c` the buckets and their counts.
 */
const histogram = {
  _h: number,
  _r: number,
  _b: number,
  _a: number,
  _z: number,
  _c: z.tuple([z.array(number), z.array(number)]),
};
/** `_n` is the node's name, and `_g` the length and start of each gap. */
const NodeRow = z.object({ ...histogram, _n: z.string(), _g: z.array(z.tuple([number, number])) });
/** `_o` is the node's hash, `_p` is 1 for a problem, and `_e` and `_i` are the `ends` and `all` of `TemplateCounts`. */
const SeriesRow = z.object({
  ...histogram,
  _o: number,
  _p: number,
  _e: z.array(number),
  _i: z.array(number),
});
const ChosenRow = SelectedRow.extend({ _s: number, _o: number });

/** A row, and in `_s` and `_o` the hashes of its series and node. */
export type ChosenRow = z.infer<typeof ChosenRow>;

/** Counts and fetches the records between two times. */
export class StepQueries {
  readonly #client: ClickHouseClient;
  readonly #table: LogTable;
  readonly #lengthMs: number;
  readonly #source: string;
  /** SQL for the time since the start, and for the hashes of a node and of a row. */
  readonly #ms: string;
  readonly #nodeHash: string;
  readonly #rowHash: string;
  /** SQL for the hash of a node's template. It costs more than all else, so only one query computes it for every record. */
  readonly #seriesHash: string;

  constructor(client: ClickHouseClient, table: LogTable, startMs: number, endMs: number, selector: string) {
    this.#client = client;
    this.#table = table;
    this.#lengthMs = endMs - startMs;
    this.#source = rowsOf(table, startMs, endMs, selector);
    this.#ms = `toUInt64(intDiv(${table.timeNs} - ${toNanos(startMs)}, 1000000))`;
    this.#nodeHash = hashOf(table.writer);
    this.#rowHash = hashOf(table.node, table.timeNs, table.text);
    const text = `substring(${table.text}, 1, ${TEXT_BYTES})`;
    const template = templateOf(table.text);
    const status = `extract(${text}, ${literal(STATUS_CLASS)})`;
    const digits = `length(extract(${text}, ${literal(DURATION)}))`;
    const outcomes = table.fields.flatMap(outcomeOf);
    this.#seriesHash = hashOf(table.writer, table.level, template, status, digits, ...outcomes);
  }

  /** The busiest nodes, and their series within the limits: problems first, then the most frequent. */
  async count(limits: CountLimits): Promise<StepHistograms & { hasMoreNodes: boolean }> {
    const { slotMs, bucketMs } = await this.#chooseWidths(limits);
    const all = await this.#countNodes(slotMs, bucketMs);
    const nodes = all.slice(0, MAX_NODES);
    const series = await this.#countSeries(nodes, bucketMs, limits);
    const buckets = Math.ceil(this.#lengthMs / bucketMs);
    return { nodes, series, bucketMs, buckets, hasMoreNodes: all.length > nodes.length };
  }

  /**
   * Chooses the widths of slots and buckets. A sample estimates the nodes, and the series frequent enough to fill their
   * buckets.
   */
  async #chooseWidths({ cells }: CountLimits): Promise<{ slotMs: number; bucketMs: number }> {
    const [sample] = await this.#client.all(
      `SELECT uniq(${this.#nodeHash}) AS _ds_nodes, uniq(${this.#seriesHash}) AS _ds_series ${this.#source} AND rand() % ${SAMPLE_ONE_IN} = 0`,
      z.object({ _ds_nodes: number, _ds_series: number }),
      PACE,
    );
    const { _ds_nodes: nodes = 1, _ds_series: series = 1 } = sample ?? {};
    const buckets = Math.max(MIN_BUCKETS, Math.min(MAX_BUCKETS, cells / Math.max(1, series)));
    const slotMs =
      MIN_SLOT_MS * Math.max(1, Math.ceil((this.#lengthMs * nodes) / MAX_SLOT_GROUPS / MIN_SLOT_MS));
    // Whole seconds, because some tables have no finer times.
    const unitMs = (slotMs * 1000) / MIN_SLOT_MS;
    return { slotMs, bucketMs: unitMs * Math.ceil(this.#lengthMs / buckets / unitMs) };
  }

  async #countNodes(slotMs: number, bucketMs: number): Promise<NodeCounts[]> {
    const { writer, text } = this.#table;
    const slots = `SELECT ${writer} AS _n, min(${this.#ms}) AS _ds_first, max(${this.#ms}) AS _ds_last, count() AS _ds_rows,
      sum(length(${text})) AS _ds_bytes ${this.#source} GROUP BY _n, intDiv(${this.#ms}, ${slotMs})`;
    const gaps = `arrayMap((_ds_to, _ds_from) -> (toInt64(_ds_to - _ds_from), _ds_from),
      arrayPopFront(arraySort(groupArray(_ds_first))), arrayPopBack(arraySort(groupArray(_ds_last))))`;
    const rows = await this.#client.all(
      `SELECT _n, ${hashOf('_n')} AS _h, sum(_ds_rows) AS _r, sum(_ds_bytes) AS _b, min(_ds_first) AS _a,
        max(_ds_last) AS _z, sumMap([toUInt16(intDiv(_ds_first, ${bucketMs}))], [toFloat64(_ds_rows)]) AS _c,
        arraySlice(arrayReverseSort(${gaps}), 1, ${GAPS_PER_NODE}) AS _g
      FROM (${slots}) GROUP BY _n ORDER BY _r DESC, _h LIMIT ${MAX_NODES + 1}`,
      NodeRow,
      PACE,
    );
    return rows.map((row) => ({
      ...toHistogram(row),
      hash: row._h,
      name: row._n,
      gaps: row._g.map(([lengthMs, fromMs]): [number, number] => [fromMs, fromMs + lengthMs]),
    }));
  }

  async #countSeries(
    nodes: readonly NodeCounts[],
    bucketMs: number,
    limits: CountLimits,
  ): Promise<TemplateCounts[]> {
    const { text, level, timeNs } = this.#table;
    const example = `concat(any(${level}), ' ', any(substring(${text}, 1, ${TEXT_BYTES})))`;
    const sql = `SELECT ${this.#seriesHash} AS _h, any(${this.#nodeHash}) AS _o, count() AS _r, sum(length(${text})) AS _b,
        min(${this.#ms}) AS _a, max(${this.#ms}) AS _z,
        match(${example}, ${literal(`${STATUS_CLASS}|${PROBLEM_LEVEL}`)}) AS _p,
        [argMin(${this.#rowHash}, ${timeNs}), argMax(${this.#rowHash}, ${timeNs})] AS _e,
        if(_r <= if(_p, ${MAX_RARE_PROBLEMS}, ${MAX_RARE_RECORDS}), groupArray(${MAX_RARE_PROBLEMS})(${this.#rowHash}), emptyArrayUInt64()) AS _i,
        sumMap([toUInt16(intDiv(${this.#ms}, ${bucketMs}))], [toFloat64(1)]) AS _c
      ${this.#source} GROUP BY _h ORDER BY _p DESC, _r DESC, _h LIMIT ${MAX_SERIES_PER_NODE} BY _o LIMIT ${limits.series}`;
    const byHash = new Map(nodes.map((node) => [node.hash, node]));
    const series: TemplateCounts[] = [];
    // The width of the buckets rests on an estimate, which leaves out the rare series.
    let cellsLeft = 2 * limits.cells + MIN_BUCKETS * limits.series;
    for await (const rows of this.#client.stream(sql, SeriesRow, PACE)) {
      for (const row of rows) {
        const node = byHash.get(row._o);
        cellsLeft -= row._c[0].length + row._i.length;
        if (cellsLeft < 0) return series;
        const { _h: hash, _p, _e: ends, _i: all } = row;
        if (node) series.push({ ...toHistogram(row), hash, node, isProblem: _p === 1, ends, all });
      }
    }
    return series;
  }

  /**
   * The chosen rows, the first and last of each series and node, and those at the ends of each gap. Rows of one query
   * are in time order. `query` numbers the queries, which may send the same rows.
   * @param traces the hashes of the trace ids whose rows are wanted too
   */
  async *rows(
    counts: StepHistograms,
    choice: RecordChoice,
    traces: readonly number[],
  ): AsyncGenerator<{ query: number; rows: ChosenRow[] }> {
    const { traceId } = this.#table;
    const listed = listConditions(counts, choice);
    for (const value of traceId ? traces : []) listed.push({ key: '_ds_trace', value });
    const windows = choice.windows.map(({ from, to, nodes }) => {
      const hashes = nodes.map(({ hash }) => hash).join(',');
      return `(_ds_ms >= ${from * counts.bucketMs} AND _ds_ms < ${(to + 1) * counts.bucketMs} AND _ds_node IN (${hashes}))`;
    });
    for (let query = 0; query === 0 || query * MAX_LISTED < listed.length; query++) {
      const part = Map.groupBy(listed.slice(query * MAX_LISTED, (query + 1) * MAX_LISTED), ({ key }) => key);
      const among = (key: ListedValue['key']): string[] => {
        const values = part.get(key)?.map(({ value }) => value);
        return values ? [`${key} IN (${values.join(',')})`] : [];
      };
      const whole = (query === 0 && windows.join(' OR ')) || '_ds_ms < 0';
      const wanted = ['_ds_whole', '_ds_listed', ...among('_ds_node + _ds_ms'), ...among('_ds_trace')].join(
        ' OR ',
      );
      const sql = `WITH ${this.#ms} AS _ds_ms, ${this.#nodeHash} AS _ds_node, ${this.#rowHash} AS _ds_row,
          ${hashOf(traceId ?? "''")} AS _ds_trace,
          (${whole}) AS _ds_whole, (${among('_ds_row')[0] ?? '_ds_ms < 0'}) AS _ds_listed
        ${selectRows(this.#table)}, ${this.#seriesHash} AS _s, toFloat64(_ds_node) AS _o ${this.#source} AND (${wanted})
        ${orderRows(this.#table)} LIMIT ${ROWS_PER_EDGE} BY multiIf(_ds_whole, rand64(), _ds_listed, _ds_row, _s + _ds_ms)`;
      for await (const rows of this.#client.stream(sql, ChosenRow, PACE)) yield { query, rows };
    }
  }
}

function templateOf(text: string): string {
  return `substring(replaceRegexpAll(substring(${text}, 1, ${TEXT_BYTES}), ${literal(WORD_WITH_DIGIT)}, '0'), 1, ${TEMPLATE_BYTES})`;
}

/** SQL for what a field says about the outcome, if it may say anything. */
function outcomeOf({ name, sql, isMap, isJson, isLabel }: RecordColumn): string[] {
  const masked = (text: string): string =>
    `if(length(${text}) <= ${MAX_CODE_BYTES}, ${text}, ${templateOf(text)})`;
  if (isLabel) return [];
  if (!isMap) return new RegExp(OUTCOME, 'i').test(name) ? [masked(sql)] : [];
  const pairs = isJson
    ? `JSONExtractKeysAndValuesRaw(toString(${sql}))`
    : `arrayZip(mapKeys(${sql}), mapValues(${sql}))`;
  const outcomes = `arrayFilter(_ds_pair -> match(_ds_pair.1, '(?i)${OUTCOME}'), ${pairs})`;
  return [`arraySort(arrayMap(_ds_pair -> ${masked("ifNull(toString(_ds_pair.2), '')")}, ${outcomes}))`];
}

/** A value that an SQL expression has in wanted rows. A hash plus a time is as distinct as a hash. */
interface ListedValue {
  key: '_ds_row' | '_ds_node + _ds_ms' | '_ds_trace';
  value: number;
}

function listConditions(
  { nodes, series, bucketMs }: StepHistograms,
  { rare, windows, gaps }: RecordChoice,
): ListedValue[] {
  const windowsOf = Map.groupBy(
    windows.flatMap(({ from, to, nodes: windowNodes }) => windowNodes.map((node) => ({ from, to, node }))),
    ({ node }) => node,
  );
  const isWhole = (node: NodeCounts, fromMs: number, toMs = fromMs): boolean =>
    windowsOf.get(node)?.some(({ from, to }) => fromMs >= from * bucketMs && toMs < (to + 1) * bucketMs) ===
    true;
  return [
    ...series.flatMap((template): ListedValue[] => {
      if (isWhole(template.node, template.firstMs, template.lastMs)) return [];
      return Array.from(new Set(rare.has(template) ? template.all : template.ends), (value) => ({
        key: '_ds_row',
        value,
      }));
    }),
    ...nodes.flatMap((node) =>
      [...new Set([node.firstMs, node.lastMs, ...(gaps.get(node) ?? []).flat()])].flatMap(
        (ms): ListedValue[] =>
          isWhole(node, ms) ? [] : [{ key: '_ds_node + _ds_ms', value: node.hash + ms }],
      ),
    ),
  ];
}

function toHistogram(row: Omit<z.infer<typeof NodeRow>, '_n' | '_g'>): BucketCounts {
  const [buckets, counts] = row._c;
  const byBucket = new Map(buckets.map((bucket, i) => [bucket, counts[i] ?? 0]));
  return { records: row._r, bytes: row._b, firstMs: row._a, lastMs: row._z, counts: byBucket };
}
