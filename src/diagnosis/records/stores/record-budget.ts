/**
 * The limit on the records that an analysis keeps. Each is parsed and read by several later steps, so their number, not
 * the size of the input, decides what those cost.
 */

import { sumBy } from '../../../common/counting.ts';
import { isProblem, type Level, type LogEvent } from '../../../logs/event.ts';
import { HeldLine, type KeptRecord, type RecordData } from './kept-record.ts';

export const MAX_KEPT_RECORDS = 25_000;
/** Between two divisions of the budget, up to this multiple of the limit is held. */
const SLACK = 1.5;
/** The weight in the budget of records that show a fault, follow work or lie in an episode. Routine ones have 1. */
const PRIORITY = 4;
/** The size limit of a list's even sample: about `perKept` times the list's limit, and at most `records`. */
const SAMPLE = { perKept: 2, records: 1_000 };

const SEARCHED_RECORDS = 50_000;
/** The share of a full list that is left for the records before an onset, which show what was usual. */
const LEAD_IN_SHARE = 0.25;

/**
 * Consecutive records of one template in one log: the first ones, or those around the onset of an episode. They are
 * parsed when they are first used.
 */
export class KeptRecords {
  /** No record is missing after the first of these times and before the second. */
  missingUntilMs = Number.NEGATIVE_INFINITY;
  missingFromMs = Number.POSITIVE_INFINITY;
  limit: number;
  readonly #budget: RecordBudget;
  readonly #held: HeldLine[] = [];
  readonly #onsetMs: number;
  /** How many of the records came before the onset. */
  #leadIn = 0;
  #sample: { index: number; held: HeldLine }[] = [];
  #added = 0;
  #stride = 1;

  constructor(budget: RecordBudget, limit: number, onsetMs: number = Number.NEGATIVE_INFINITY) {
    this.#budget = budget;
    this.limit = limit;
    this.#onsetMs = onsetMs;
  }

  get length(): number {
    return this.#held.length;
  }

  get all(): readonly KeptRecord[] {
    return this.#held.map(({ record }) => record);
  }

  get first(): KeptRecord | undefined {
    return this.#held[0]?.record;
  }

  /** An even sample of all added records, for following values beyond the first records. */
  get sample(): readonly KeptRecord[] {
    return this.#sample.map(({ held }) => held.record);
  }

  add(event: LogEvent, file: string): void {
    const held = this.#keep(event, file);
    const index = this.#added++;
    if (this.#onsetMs > -Infinity || !isPicked(index, this.#stride)) return;
    this.#sample.push({ index, held: held ?? new HeldLine(event, file) });
    this.#thinSample();
  }

  #thinSample(): void {
    while (this.#sample.length > Math.min(SAMPLE.records, 1 + SAMPLE.perKept * this.limit)) {
      this.#stride *= 2;
      this.#sample = this.#sample.filter(({ index }) => isPicked(index, this.#stride));
    }
  }

  /** Appends a record to the consecutive ones and returns it. Undefined if the list is or was full. */
  #keep(event: LogEvent, file: string): HeldLine | undefined {
    if (this.missingFromMs !== Number.POSITIVE_INFINITY) return undefined;
    const { timeMs = 0 } = event;
    if (this.#held.length >= this.limit) this.#shortenLeadIn();
    if (this.#held.length >= this.limit) {
      this.missingFromMs = timeMs;
      return undefined;
    }
    if (timeMs < this.#onsetMs && this.#leadIn === this.#held.length) this.#leadIn++;
    const held = new HeldLine(event, file);
    this.#held.push(held);
    this.#budget.spend();
    return held;
  }

  truncate(limit: number): void {
    this.limit = Math.min(this.limit, limit);
    this.#thinSample();
    if (this.#held.length > this.limit) this.#shortenLeadIn();
    const [first] = this.#held.splice(this.limit);
    if (first !== undefined) this.missingFromMs = Math.min(this.missingFromMs, first.timeMs ?? 0);
  }

  #shortenLeadIn(): void {
    const dropped = this.#held.splice(0, Math.max(0, this.#leadIn - Math.floor(this.limit * LEAD_IN_SHARE)));
    const last = dropped.at(-1);
    this.#leadIn -= dropped.length;
    if (last !== undefined) this.missingUntilMs = last.timeMs ?? 0;
  }
}

/** The first records of one template in all streams, or its records in all episodes. */
interface Share {
  readonly lists: KeptRecords[];
  readonly isInEpisodes: boolean;
  hasPriority: boolean;
  /** Whether one of its records was tested with `isOfWork`. */
  isExamined: boolean;
  /** The limit for a stream that has not had the template yet. */
  limit: number;
}

/**
 * Keeps all records up to the limit. Beyond it, templates get equal shares, and so do the streams of a template. What a
 * rare template does not need goes to the others. Errors, records of work and records in episodes get more.
 */
export class RecordBudget {
  readonly #limit: number;
  readonly #isOfWork: (record: RecordData) => boolean;
  readonly #shares = new Map<number | string, Share>();
  #credit: number;

  /** @param isOfWork whether a record is about tasks or versions, which can be followed only without gaps */
  constructor(isOfWork: (record: RecordData) => boolean = () => false, limit: number = MAX_KEPT_RECORDS) {
    this.#isOfWork = isOfWork;
    this.#limit = limit;
    this.#credit = limit * SLACK;
  }

  /** The number of kept records. */
  get size(): number {
    return sumBy(this.#shares.values(), sizeOf);
  }

  /** Whether some records could not be kept. */
  get isExceeded(): boolean {
    return [...this.#shares.values()].some(({ lists }) =>
      lists.some(({ missingFromMs }) => Number.isFinite(missingFromMs)),
    );
  }

  /**
   * A list for the records of a template in one more log.
   * @param onsetMs the start of an episode, to keep the records around it instead of the first ones
   */
  open(templateId: number, level: Level | undefined, onsetMs?: number): KeptRecords {
    const isInEpisodes = onsetMs !== undefined;
    const key = isInEpisodes ? `episodes ${templateId}` : templateId;
    let share = this.#shares.get(key);
    if (share === undefined) {
      share = { lists: [], isInEpisodes, hasPriority: false, isExamined: false, limit: this.#limit };
      this.#shares.set(key, share);
    }
    share.hasPriority ||= isProblem(level);
    const list = new KeptRecords(this, share.limit, onsetMs);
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
      const weights = shares.map(
        (share) => (this.#hasPriority(share) ? PRIORITY : 1) * (share.isInEpisodes ? PRIORITY : 1),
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

/** Cuts the lists of a share to equal parts of `records`. The remainder goes to the lists that were opened first. */
function divideShare(share: Share, records: number): void {
  const sizes = share.lists.map(({ length }) => length);
  const level = Math.floor(Math.min(records, fairLevel(sizes, records)));
  let spare = records - sumBy(sizes, (size) => Math.min(size, level));
  for (const list of share.lists) list.truncate(list.length > level && spare-- > 0 ? level + 1 : level);
  share.limit = Math.max(1, level);
}

/** The highest level at which demands, each cut to its weight times that level, fit a total (max-min fairness). */
export function fairLevel(
  demands: readonly number[],
  total: number,
  weights: readonly number[] = [],
): number {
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
 * The stride of each log: how many times it exceeds its fair share of `SEARCHED_RECORDS`, at least 1. The search for
 * phrases and repeated errors is thinned by that factor.
 */
export function stridesFor(recordsByLog: readonly number[]): number[] {
  const level = fairLevel(recordsByLog, SEARCHED_RECORDS);
  return recordsByLog.map((records) => Math.max(1, Math.round(records / level)));
}

const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/** Whether an index is in a sample of one in `stride`. It is even but aperiodic, since backends may take turns. */
export function isPicked(index: number, stride: number): boolean {
  return ((index * GOLDEN_RATIO) % 1) * stride < 1;
}
