import { partitionPoint } from '../../../common/binary-search.ts';
import type { Period } from '../../../common/interval.ts';
import type { Bucket } from '../../../common/statistics/usual-rate.ts';
import type { Level, LogEvent } from '../../../logs/event.ts';
import { isPlausibleTime } from '../../../logs/times/calendar.ts';
import { exceptionLine } from '../../read/stack-traces.ts';
import type { RecordTable } from '../table/record-table.ts';

/** One template in one stream: its count, and its rows in the table. */
export class TemplateStats {
  readonly table: RecordTable;
  count = 0;
  level: Level | undefined;
  /** The time of its earliest record. */
  firstMs = Number.POSITIVE_INFINITY;
  /** Whether a reduced log omits some of its records. */
  isThinned = false;
  /** In the order in which they were read. */
  rows: number[] = [];
  /** The time of the first record that has no row. */
  missingFromMs = Number.POSITIVE_INFINITY;

  #timedRows: readonly number[] = [];

  constructor(table: RecordTable) {
    this.table = table;
  }

  /** The rows in time order. */
  get timedRows(): readonly number[] {
    if (this.#timedRows.length !== this.rows.length) this.#timedRows = this.table.inTimeOrder(this.rows);
    return this.#timedRows;
  }

  /** Those in a period. A row without a time is at 0. */
  rowsIn({ startMs, endMs }: Period): number[] {
    const { table, timedRows } = this;
    const timeAt = (i: number): number => table.timeOf(timedRows[i] ?? 0) ?? 0;
    return timedRows.slice(
      partitionPoint(timedRows.length, (i) => timeAt(i) < startMs),
      partitionPoint(timedRows.length, (i) => timeAt(i) <= endMs),
    );
  }

  /** Counts a record. `row` is undefined if it has none. */
  add(event: LogEvent, row: number | undefined): void {
    this.count++;
    // Without a level, a stack trace on the first record marks the template as an error. On a later record it may
    // belong to an unrelated crash.
    this.level ??=
      event.level ?? (this.count === 1 && exceptionLine(event) !== undefined ? 'error' : undefined);
    const { timeMs } = event;
    if (timeMs !== undefined && timeMs < this.firstMs && isPlausibleTime(timeMs)) this.firstMs = timeMs;
    if (row === undefined) this.missingFromMs = Math.min(this.missingFromMs, timeMs ?? 0);
    else this.rows.push(row);
  }

  addOmitted(omitted: Bucket, level: Level | undefined): void {
    this.isThinned = true;
    this.count += omitted.count;
    this.level ??= level;
    this.firstMs = Math.min(this.firstMs, omitted.startMs);
    this.missingFromMs = Math.min(this.missingFromMs, omitted.startMs);
  }

  merge(other: TemplateStats): void {
    this.count += other.count;
    this.isThinned ||= other.isThinned;
    this.level ??= other.level;
    this.firstMs = Math.min(this.firstMs, other.firstMs);
    // A node's streams may be merged more than once.
    const [first] = other.rows;
    if (first !== undefined && !this.rows.includes(first)) this.rows = this.rows.concat(other.rows);
    this.missingFromMs = Math.min(this.missingFromMs, other.missingFromMs);
  }
}
