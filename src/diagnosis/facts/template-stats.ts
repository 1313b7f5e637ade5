import { distinct } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Level, LogEvent } from '../../logs/event.ts';
import type { Excerpt } from './excerpt.ts';
import { compareExcerpts } from './excerpt.ts';
import type { ColumnSet } from './fields/column-set.ts';
import type { KeptRecord } from './fields/values.ts';
import type { Omitted } from './omitted.ts';
import type { KeptRecords } from './record-budget.ts';
import { exceptionLine, excerptWithException } from './stack-traces.ts';
import { isPlausibleTime } from './time-bins.ts';

/** A record that follows a pause this long is kept as an excerpt. */
const PAUSE_MS = 4000;
/** Once `MAX_AFTER_PAUSES` were seen, a pause must also be this many times the template's mean interval. */
const UNUSUAL_INTERVALS = 6;
const MAX_AFTER_PAUSES = 16;

/** The statistics of one template in one stream: its count, sample lines and fields. */
export class TemplateStats {
  count = 0;
  level: Level | undefined;
  /** The time of its earliest record. */
  firstMs = Number.POSITIVE_INFINITY;
  /** Records that followed a pause of this template, in time order. */
  afterPauses: Excerpt[] = [];
  /** Undefined if its fields are not read. */
  columns: ColumnSet | undefined;
  /** Whether a reduced log omits some of its records. */
  isThinned = false;
  /** The file that is being read. */
  file: string;
  /** The first list is that of its own log. Merging adds others. */
  readonly #lists: KeptRecords[];
  #kept: readonly KeptRecord[] | undefined;
  #omittedFromMs = Number.POSITIVE_INFINITY;
  #lastMs = 0;
  #pauseMs = PAUSE_MS;

  constructor(file: string, kept: KeptRecords, columns: ColumnSet | undefined) {
    this.#lists = [kept];
    this.file = file;
    this.columns = columns;
  }

  /** Its first records, as many as the budget allows. Read it only after the scan. */
  get kept(): readonly KeptRecord[] {
    // A node's streams may be merged more than once.
    const lists = distinct(this.#lists);
    // The budget shortens the lists when it makes room for episodes.
    if (this.#kept?.length !== sumBy(lists, ({ length }) => length))
      this.#kept = lists.flatMap(({ all }) => all);
    return this.#kept;
  }

  /** The time of the first record that is not kept. */
  get missingFromMs(): number {
    return this.#lists.reduce(
      (earliest, list) => Math.min(earliest, list.missingFromMs),
      this.#omittedFromMs,
    );
  }

  /** Returns its records to the budget. */
  release(): void {
    for (const list of this.#lists) list.truncate(0);
  }

  add(event: LogEvent, mayKeep = true): void {
    this.addWithoutValues(event);
    const kept = mayKeep ? this.#lists[0]?.add(event, this.file) : undefined;
    this.columns?.add(event, this.file, kept);
  }

  /** Adds a record to the count and the sample lines only. */
  addWithoutValues(event: LogEvent): void {
    this.count++;
    // Without a level, a stack trace on the first record marks the template as an error. On a later record it may
    // belong to an unrelated crash.
    this.level ??=
      event.level ?? (this.count === 1 && exceptionLine(event) !== undefined ? 'error' : undefined);
    const timeMs = event.timeMs;
    if (timeMs !== undefined && isPlausibleTime(timeMs)) {
      if (timeMs < this.firstMs) this.firstMs = timeMs;
      if (this.#isPause(timeMs - this.#lastMs)) this.#keepAfterPause(event);
      this.#lastMs = timeMs;
    }
  }

  addOmitted(omitted: Omitted, level: Level | undefined): void {
    this.isThinned = true;
    this.count += omitted.count;
    this.level ??= level;
    this.firstMs = Math.min(this.firstMs, omitted.fromMs);
    this.#lastMs = Math.max(this.#lastMs, omitted.toMs);
    this.#omittedFromMs = Math.min(this.#omittedFromMs, omitted.fromMs);
  }

  /** Whether it has a unitless numeric field, which could be a counter. */
  get mayCount(): boolean {
    return (
      this.columns?.columns.some(
        ({ role, unit }) => (role === 'number' || role === 'sequence') && unit === '',
      ) ?? false
    );
  }

  #isPause(gapMs: number): boolean {
    if (gapMs <= this.#pauseMs) return false;
    if (this.#pauseMs === PAUSE_MS) return true;
    return gapMs * (this.count - 2) > UNUSUAL_INTERVALS * (this.#lastMs - this.firstMs);
  }

  #keepAfterPause(event: LogEvent): void {
    this.afterPauses.push(excerptWithException(this.file, event));
    if (this.afterPauses.length < MAX_AFTER_PAUSES) return;
    this.afterPauses = this.afterPauses.filter((_, i) => i % 2 === 0);
    this.#pauseMs *= 2;
  }

  merge(other: TemplateStats): void {
    this.count += other.count;
    this.level ??= other.level;
    this.firstMs = Math.min(this.firstMs, other.firstMs);
    this.afterPauses = [...this.afterPauses, ...other.afterPauses]
      .sort(compareExcerpts)
      .slice(0, 2 * MAX_AFTER_PAUSES);
    for (const list of other.#lists) this.#lists.push(list);
    this.#omittedFromMs = Math.min(this.#omittedFromMs, other.#omittedFromMs);
    if (other.columns === undefined) return;
    if (this.columns === undefined) this.columns = other.columns;
    else this.columns.merge(other.columns);
  }

  /** Up to `limit` sample lines between two times. */
  linesBetween(fromMs: number, toMs: number, limit: number): Excerpt[] {
    return this.afterPauses.filter(({ timeMs = 0 }) => timeMs >= fromMs && timeMs <= toMs).slice(0, limit);
  }
}
