/**
 * Turns the rows of a file with any number of tables into series. The rows come from the readers of printed output and
 * of JSON, and from the later tables of a CSV file. `TableSet` buffers the first rows of each table, infers the table's
 * layout from them (layout.ts), and then passes all rows to a `TableReader`.
 *
 * A report is one printout of a tool such as iostat, with a row for each disk, pod or the like. The names in this file
 * use "sample" in two senses. In `SampleCounter`, `isOneSample` and the warnings, a sample is a report. In
 * `SAMPLE_LINES`, `SAMPLE_CELLS` and `#flush`, the sample is the buffered rows from which a layout is inferred.
 */

import { UserError } from '#common/user-error';
import type { MetricsFile } from '../metrics-file.ts';
import { type Origin, timeInName } from '../origins.ts';
import type { RowShape, RowSink } from '../row-sink.ts';
import { sizeSpeller, startsSinceBoot } from './conventions.ts';
import { layoutOf, SAMPLE_CELLS, SAMPLE_LINES, type TableLayout } from './layout.ts';
import { TableReader } from './table.ts';

interface WaitingRow {
  readonly key: string;
  readonly table: RowShape;
  /** The time, then the cells of the table. */
  readonly cells: string[];
  readonly line: number;
}

/**
 * Numbers the reports of a table without times. The next report starts where the labels of a row repeat, or after
 * `SAMPLE_CELLS` rows, which bounds the memory.
 */
class SampleCounter {
  #count = 1;
  readonly #seen = new Set<string>();

  numberOf(labels: string): number {
    if (this.#seen.has(labels) || this.#seen.size >= SAMPLE_CELLS) {
      this.#count++;
      this.#seen.clear();
    }
    this.#seen.add(labels);
    return this.#count;
  }
}

/**
 * The report counters of each origin, by family of tables. An origin is a group of files that continue each other, so
 * the count goes on across its files.
 */
const countersByOrigin = new WeakMap<Origin, Map<string, SampleCounter>>();

/** Reads the tables of one file. After the first row of a table, rows wait until there are enough to infer its layout. */
export class TableSet implements RowSink {
  readonly #input: MetricsFile;
  readonly #kind: 'printed' | 'json' | 'delimited';
  /** The function that reads a row, by the key of its table. Undefined while the rows of the table wait. */
  readonly #tables = new Map<string, ((row: WaitingRow) => void) | undefined>();
  readonly #readers: TableReader[] = [];
  /** For each series, the value columns of the table in which the series first occurred. */
  readonly #firstUses = new Map<string, readonly string[]>();
  #waiting: WaitingRow[] = [];
  #waitingCells = 0;
  #wantedRows = 0;

  constructor(input: MetricsFile, kind: 'printed' | 'json' | 'delimited') {
    this.#input = input;
    this.#kind = kind;
  }

  row(table: RowShape, time: string, cells: readonly string[], line: number): void {
    // Rows without a time cannot share a layout with those that have one.
    const key = time === '' ? `\n${table.key}` : table.key;
    const row = { key, table, cells: [time, ...cells], line };
    if (!this.#tables.has(key)) {
      if (this.#tables.size >= this.#input.load.store.limits.series) {
        this.lack(
          'has too many different sets of columns and labels; only the first were read. Export fewer series',
        );
        return;
      }
      this.#tables.set(key, undefined);
      this.#wantedRows = SAMPLE_LINES;
    }
    if (this.#wantedRows === 0) this.#tables.get(key)?.(row);
    else {
      this.#waiting.push(row);
      this.#waitingCells += row.cells.length;
      if (--this.#wantedRows === 0 || this.#waitingCells > SAMPLE_CELLS) this.#flush();
    }
  }

  skip(text: string, line: number): void {
    if (this.#kind === 'json')
      this.#input.tally('record', 'skipped for holding text, not measurements', line, text);
    else this.#input.tally('line', 'skipped for not fitting the columns', line, text);
  }

  lack(problem: string): void {
    this.#input.lack(problem);
  }

  end(): void {
    this.#flush();
    for (const reader of this.#readers) reader.finish();
  }

  #flush(): void {
    const rows = this.#waiting;
    [this.#waiting, this.#waitingCells, this.#wantedRows] = [[], 0, 0];
    for (const [key, sample] of Map.groupBy(rows, (row) => row.key)) {
      if (this.#tables.get(key) !== undefined || sample[0] === undefined) continue;
      try {
        this.#tables.set(key, this.#open(sample[0].table, sample.slice(0, SAMPLE_LINES)));
      } catch (error) {
        if (!(error instanceof UserError)) throw error;
        this.#tables.set(key, ({ cells, line }) => this.skip(cells.join(' ').trim(), line));
      }
    }
    for (const row of rows) this.#tables.get(row.key)?.(row);
  }

  #open(table: RowShape, rows: readonly WaitingRow[]): (row: WaitingRow) => void {
    const input = this.#input;
    const spellSizes = this.#kind === 'printed' ? sizeSpeller(['', ...table.names]) : undefined;
    for (const { cells } of rows) spellSizes?.(cells);
    let layout = this.#layoutOf(table, rows);
    const labelsOf = (cells: readonly string[]): string =>
      [...layout.columns.labels, layout.columns.metric ?? -1].map((column) => cells[column]).join('\n');
    const reports = new SampleCounter();
    const secondReport = rows.findIndex(({ cells }) => reports.numberOf(labelsOf(cells)) > 1);
    const time = this.#replacementTime(layout, rows, secondReport < 0);
    if (time !== undefined) {
      for (const { cells } of rows) cells[0] = time;
      layout = this.#layoutOf(table, rows);
    }
    let sinceBoot = startsSinceBoot(table.names) && this.#kind !== 'delimited' ? secondReport : 0;
    if (sinceBoot > 0)
      input.warn('the first report was left out, since vmstat and iostat start with averages since boot');
    if (table.isHeadless) input.warn('no header row was found, so the columns are named by position');
    const counter = this.#counterOf(table.family ?? table.key);
    const context = [...(table.context ?? [])].join('\n');
    const numberOf = (cells: readonly string[]): number => counter.numberOf(context + labelsOf(cells));
    layout = this.#withDistinctNames(table, layout, context);
    const reader = new TableReader(input, layout, table.context, numberOf);
    this.#readers.push(reader);
    return ({ cells, line }) => {
      if (time !== undefined) cells[0] = time;
      spellSizes?.(cells);
      if (sinceBoot-- > 0) reader.timeOf(cells);
      else reader.read(cells, line);
    };
  }

  #layoutOf(table: RowShape, rows: readonly WaitingRow[]): TableLayout {
    const names = [rows[0]?.cells[0] ? 'timestamp' : '', ...table.names];
    const header = { delimiter: ' ', names, units: [], width: names.length, dataLine: 0 };
    const layout = layoutOf(
      this.#input,
      header,
      rows.map(({ cells }) => cells),
    );
    return { ...layout, timeOptions: { ...layout.timeOptions, hasStartDate: table.hasStartDate } };
  }

  /**
   * The time to give all rows in place of their own, or undefined for no change. A single report without a time gets
   * the time in the file name. Several reports under one printed time get '', and so are numbered.
   */
  #replacementTime(
    { columns }: TableLayout,
    rows: readonly WaitingRow[],
    isOneSample: boolean,
  ): string | undefined {
    const { file, load } = this.#input;
    if (isOneSample) return columns.time ? undefined : timeInName(file.name, load.timezone)?.toString();
    const first = rows[0]?.cells[0];
    if (this.#kind !== 'printed' || !first || rows.some(({ cells }) => cells[0] !== first)) return undefined;
    this.#input.warn('only the start has a time, so samples are numbered. Print a time with each sample');
    return '';
  }

  /**
   * Appends ` #2` to a column name that an unrelated table has used, as sar uses `retrans/s` for both NFS and TCP.
   * A table is unrelated if it has fewer than half of the earlier table's value columns.
   */
  #withDistinctNames(table: RowShape, layout: TableLayout, context: string): TableLayout {
    if (this.#kind === 'json') return layout;
    const { columns } = layout;
    const labels = columns.labels.map((column) => columns.names[column]).join('\n');
    const measured = columns.values.map((column) => columns.names[column] ?? '');
    const names = [...columns.names];
    for (const column of columns.values) {
      const key = `${context}\n${labels}\n${names[column]}`;
      const first = this.#firstUses.getOrInsert(key, measured);
      if (first !== measured && first.filter((name) => table.names.includes(name)).length * 2 < first.length)
        names[column] += ' #2';
    }
    return { ...layout, columns: { ...columns, names } };
  }

  #counterOf(family: string): SampleCounter {
    const counters = countersByOrigin.get(this.#input.origin) ?? new Map<string, SampleCounter>();
    const counter = counters.get(family) ?? new SampleCounter();
    countersByOrigin.set(this.#input.origin, counters.set(family, counter));
    return counter;
  }
}
