import { distinct } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import type { Bucket } from '../../../common/statistics/usual-rate.ts';
import type { Level, LogEvent } from '../../../logs/event.ts';
import { isPlausibleTime } from '../../../logs/times/calendar.ts';
import { exceptionLine } from '../../read/stack-traces.ts';
import type { KeptRecord } from '../stores/kept-record.ts';
import type { KeptRecords } from '../stores/record-budget.ts';

/** The statistics of one template in one stream: its count and its kept records. */
export class TemplateStats {
  count = 0;
  level: Level | undefined;
  /** The time of its earliest record. */
  firstMs = Number.POSITIVE_INFINITY;
  /** Whether a reduced log omits some of its records. */
  isThinned = false;
  /** The file that is being read. */
  file: string;
  /** Its lists of kept records. The first is that of its own log, and merging adds others. */
  readonly #lists: KeptRecords[];
  #kept: readonly KeptRecord[] | undefined;
  #omittedFromMs = Number.POSITIVE_INFINITY;

  constructor(file: string, kept: KeptRecords) {
    this.#lists = [kept];
    this.file = file;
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

  /** Evenly spaced records from the whole log. Read it only after the scan. */
  get sample(): readonly KeptRecord[] {
    return distinct(this.#lists).flatMap(({ sample }) => sample);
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

  add(event: LogEvent): void {
    this.addUnkept(event);
    this.#lists[0]?.add(event, this.file);
  }

  /** Counts a record without keeping it. */
  addUnkept(event: LogEvent): void {
    this.count++;
    // Without a level, a stack trace on the first record marks the template as an error. On a later record it may
    // belong to an unrelated crash.
    this.level ??=
      event.level ?? (this.count === 1 && exceptionLine(event) !== undefined ? 'error' : undefined);
    const { timeMs } = event;
    if (timeMs !== undefined && timeMs < this.firstMs && isPlausibleTime(timeMs)) this.firstMs = timeMs;
  }

  addOmitted(omitted: Bucket, level: Level | undefined): void {
    this.isThinned = true;
    this.count += omitted.count;
    this.level ??= level;
    this.firstMs = Math.min(this.firstMs, omitted.startMs);

    this.#omittedFromMs = Math.min(this.#omittedFromMs, omitted.startMs);
  }

  merge(other: TemplateStats): void {
    this.count += other.count;
    this.isThinned ||= other.isThinned;
    this.level ??= other.level;
    this.firstMs = Math.min(this.firstMs, other.firstMs);
    for (const list of other.#lists) this.#lists.push(list);
    this.#omittedFromMs = Math.min(this.#omittedFromMs, other.#omittedFromMs);
  }
}
