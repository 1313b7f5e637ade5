import type { Level, LogEvent } from '../../logs/event.ts';
import type { Excerpt } from './excerpt.ts';
import { compareExcerpts } from './excerpt.ts';
import { type ColumnSet, WARM_UP } from './fields/column-set.ts';
import { copyRecord, type KeptRecord, type RecordData } from './fields/values.ts';
import type { Omitted } from './omitted.ts';
import { exceptionLine, excerptWithException } from './stack-traces.ts';
import { isPlausibleTime } from './time-bins.ts';

/** A record that follows a pause this long is kept as an excerpt. */
const PAUSE_MS = 4000;
/** In a long log, a pause must also be this many times the template's mean interval. */
const UNUSUAL_INTERVALS = 6;
const MAX_AFTER_PAUSES = 16;
const MAX_KEPT = 2000;
/** The number of records that are kept beyond those, in one scan and in one merged template. */
export const MAX_FOLLOWED = 40_000;

/** Chooses the templates of which more than the first records are kept. */
export interface RecordFollower {
  /** How many more records may be kept. */
  left: number;
  follows(sample: RecordData): boolean;
}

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
  /** Its first records, for comparing counters and tasks across streams. Only a few are kept of a long log. */
  kept: KeptRecord[] = [];
  /** The records after those, if the template is followed. */
  followed: KeptRecord[] = [];
  /** The time of the first record that is in neither list. */
  missingFromMs = Number.POSITIVE_INFINITY;
  /** Whether a reduced log omits some of its records. */
  isThinned = false;
  /** The file that is being read. */
  file: string;
  #isFollowed: boolean | undefined;
  #lastMs = 0;
  #pauseMs = PAUSE_MS;
  readonly #isLong: boolean;

  constructor(file: string, columns: ColumnSet | undefined, isLong = false) {
    this.#isLong = isLong;
    this.file = file;
    this.columns = columns;
  }

  /** Adds a record. If `sparse`, numbers are sampled; ids and sequences are still tracked. */
  add(event: LogEvent, sparse = false, mayKeep = true, follower?: RecordFollower): void {
    this.addWithoutValues(event);
    if (mayKeep && this.#keepsNext(sparse)) this.#keep(event);
    else if (this.missingFromMs === Number.POSITIVE_INFINITY) this.#follow(event, follower);
    this.columns?.add(event, this.file, sparse);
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
    this.missingFromMs = Math.min(this.missingFromMs, omitted.fromMs);
  }

  /** Whether the next record will be added to `kept`. */
  #keepsNext(sparse: boolean): boolean {
    if (this.columns === undefined || this.kept.length >= MAX_KEPT) return false;
    return this.kept.length < WARM_UP || !sparse;
  }

  /** Whether it has a unitless numeric field, which could be a counter. */
  get mayCount(): boolean {
    return (
      this.columns?.columns.some(
        ({ role, unit }) => (role === 'number' || role === 'sequence') && unit === '',
      ) ?? false
    );
  }

  #keep(event: LogEvent): void {
    this.kept.push(copyRecord(event, this.file));
  }

  #follow(event: LogEvent, follower: RecordFollower | undefined): void {
    const [sample] = this.kept;
    this.#isFollowed ??= sample !== undefined && follower?.follows(sample.event) === true;
    if (this.#isFollowed && follower !== undefined && follower.left-- > 0)
      this.followed.push(copyRecord(event, this.file));
    else this.missingFromMs = event.timeMs ?? 0;
  }

  #isPause(gapMs: number): boolean {
    if (gapMs <= this.#pauseMs) return false;
    // Two records give no mean.
    if (!this.#isLong || this.count <= 3) return true;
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
    const room = Math.max(0, MAX_KEPT - this.kept.length);
    addMissing(this.kept, other.kept, MAX_KEPT);
    this.missingFromMs = Math.min(this.missingFromMs, other.missingFromMs);
    for (const record of [...other.kept.slice(room), ...other.followed]) {
      if (this.followed.length < MAX_FOLLOWED) this.followed.push(record);
      else this.missingFromMs = Math.min(this.missingFromMs, record.event.timeMs ?? 0);
    }
    if (other.columns === undefined) return;
    if (this.columns === undefined) this.columns = other.columns;
    else this.columns.merge(other.columns);
  }

  /** Up to `limit` sample lines between two times. */
  linesBetween(fromMs: number, toMs: number, limit: number): Excerpt[] {
    return this.afterPauses.filter(({ timeMs = 0 }) => timeMs >= fromMs && timeMs <= toMs).slice(0, limit);
  }
}

/** Appends the items that a list lacks, up to a limit. A full list costs nothing, so thousands of files merge fast. */
function addMissing<T>(list: T[], items: readonly T[], limit: number): void {
  for (const item of items) {
    if (list.length >= limit) return;
    if (!list.includes(item)) list.push(item);
  }
}
