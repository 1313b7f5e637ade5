/**
 * One budget for the records that an analysis keeps. Each kept record is parsed and read by several later steps, so
 * their number, not the size of the input, decides what those cost.
 */

import { sumBy } from '../../common/counting.ts';
import { isProblem, type Level, type LogEvent } from '../../logs/event.ts';
import { type HeldLine, holdLine, type KeptRecord, type RecordData, readHeld } from './fields/values.ts';

export const MAX_KEPT_RECORDS = 25_000;
/** Between two divisions of the budget, this many times as many are held. */
const SLACK = 1.5;
/** The share of a template that shows a fault or follows work, against that of a routine one. */
const PRIORITY = 4;
/** A template that first appears after this part of the logs belongs to an episode, not to start-up. */
const LATE_SHARE = 0.1;
/** Numbers are read from this many times as many records as are kept, since that is cheaper. */
const VALUES_PER_KEPT = 2;

/** The first records of one template in one log stream. They are parsed when they are first used. */
export class KeptRecords {
  /** The time of the first record that is not kept. */
  missingFromMs = Number.POSITIVE_INFINITY;
  limit: number;
  readonly #budget: RecordBudget;
  readonly #held: HeldLine[] = [];

  constructor(budget: RecordBudget, limit: number) {
    this.#budget = budget;
    this.limit = limit;
  }

  get length(): number {
    return this.#held.length;
  }

  get all(): readonly KeptRecord[] {
    return readHeld(this.#held);
  }

  get first(): KeptRecord | undefined {
    return readHeld(this.#held.slice(0, 1))[0];
  }

  add(event: LogEvent, file: string): void {
    if (this.missingFromMs !== Number.POSITIVE_INFINITY) return;
    if (this.#held.length >= this.limit) this.missingFromMs = event.timeMs ?? 0;
    else {
      this.#held.push(holdLine(event, file));
      this.#budget.spend();
    }
  }

  truncate(limit: number): void {
    this.limit = Math.min(this.limit, limit);
    const [first] = this.#held.splice(this.limit);
    if (first === undefined) return;
    const { timeMs = 0 } = 'event' in first ? first.event : first;
    this.missingFromMs = Math.min(this.missingFromMs, timeMs);
  }
}

/** The kept records of one template in all streams. */
interface Share {
  readonly lists: KeptRecords[];
  firstMs: number;
  hasPriority: boolean;
  /** Whether `isOfWork` was asked. */
  isExamined: boolean;
  /** The limit for a stream that has not had the template yet. */
  limit: number;
}

/**
 * Keeps all records up to the limit. Beyond it, templates get equal shares, and so do the streams of a template. What a
 * rare template does not need goes to the others. Errors, templates that begin late and records of work get more.
 */
export class RecordBudget {
  readonly #limit: number;
  readonly #isOfWork: (record: RecordData) => boolean;
  readonly #shares = new Map<number, Share>();
  #credit: number;

  /** @param isOfWork whether a record is about tasks or versions, which can be followed only without gaps */
  constructor(isOfWork: (record: RecordData) => boolean = () => false, limit: number = MAX_KEPT_RECORDS) {
    this.#isOfWork = isOfWork;
    this.#limit = limit;
    this.#credit = limit * SLACK;
  }

  /** The number of records that are kept now. */
  get size(): number {
    return sumBy(this.#shares.values(), sizeOf);
  }

  /** A list for the records of a template in one more stream. */
  open(templateId: number, level: Level | undefined, timeMs = Number.POSITIVE_INFINITY): KeptRecords {
    let share = this.#shares.get(templateId);
    if (share === undefined) {
      share = { lists: [], firstMs: timeMs, hasPriority: false, isExamined: false, limit: this.#limit };
      this.#shares.set(templateId, share);
    }
    share.firstMs = Math.min(share.firstMs, timeMs);
    share.hasPriority ||= isProblem(level);
    const list = new KeptRecords(this, share.limit);
    share.lists.push(list);
    return list;
  }

  spend(): void {
    if (--this.#credit < 0) this.divide();
  }

  /** Cuts the lists so that they fit the limit. Call it when all records were added. */
  divide(): void {
    const shares = [...this.#shares.values()];
    if (this.size > this.#limit) {
      const starts = shares.map(({ firstMs }) => firstMs).filter(Number.isFinite);
      const [fromMs, toMs] = [Math.min, Math.max].map((pick) =>
        starts.reduce((a, b) => pick(a, b), starts[0] ?? 0),
      );
      const lateMs = (fromMs ?? 0) + LATE_SHARE * ((toMs ?? 0) - (fromMs ?? 0));
      const weights = shares.map((share) =>
        this.#hasPriority(share) || share.firstMs > lateMs ? PRIORITY : 1,
      );
      const level = fairLevel(shares.map(sizeOf), this.#limit, weights);
      for (const [i, share] of shares.entries()) divideShare(share, Math.floor(level * (weights[i] ?? 1)));
    }
    this.#credit = this.#limit * SLACK - this.size;
  }

  #hasPriority(share: Share): boolean {
    // A template with few records stays whole anyway.
    if (!share.hasPriority && !share.isExamined && sizeOf(share) * this.#shares.size > this.#limit) {
      const sample = share.lists.find(({ length }) => length > 0)?.first;
      share.hasPriority = sample !== undefined && this.#isOfWork(sample.event);
      share.isExamined = true;
    }
    return share.hasPriority;
  }
}

function sizeOf({ lists }: Share): number {
  return sumBy(lists, ({ length }) => length);
}

/** What cannot be divided evenly goes to the streams that had the template first. */
function divideShare(share: Share, records: number): void {
  const sizes = share.lists.map(({ length }) => length);
  const level = Math.floor(Math.min(records, fairLevel(sizes, records)));
  let spare = records - sumBy(sizes, (size) => Math.min(size, level));
  for (const list of share.lists) list.truncate(list.length > level && spare-- > 0 ? level + 1 : level);
  share.limit = Math.max(1, level);
}

/** The highest level at which demands, each cut to its weight times that level, fit a total (max-min fairness). */
function fairLevel(demands: readonly number[], total: number, weights: readonly number[] = []): number {
  const items = demands.map((demand, i) => ({ demand, weight: weights[i] ?? 1 }));
  let [left, waiting] = [total, sumBy(items, ({ weight }) => weight)];
  for (const { demand, weight } of items.sort((a, b) => a.demand / a.weight - b.demand / b.weight)) {
    if (demand * waiting > left * weight) return left / waiting;
    left -= demand;
    waiting -= weight;
  }
  return Number.POSITIVE_INFINITY;
}

/**
 * For each log, from one in how many records of a frequent template the numbers are read. The logs get equal shares,
 * so a quiet one is read whole beside a busy one.
 */
export function stridesFor(recordsByLog: readonly number[]): number[] {
  const level = fairLevel(recordsByLog, VALUES_PER_KEPT * MAX_KEPT_RECORDS);
  return recordsByLog.map((records) => Math.max(1, Math.round(records / level)));
}
