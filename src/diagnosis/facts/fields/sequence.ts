import { partitionPoint } from '../../../common/binary-search.ts';
import type { Excerpt, RecordRef } from '../excerpt.ts';
import { excerptOf } from '../excerpt.ts';

/** A range of consecutive values that were logged. */
interface Run {
  from: number;
  to: number;
  fromMs: number;
  toMs: number;
  /** The run's first record, if it followed a hole. */
  opened: Excerpt | undefined;
}

/** A hole between two runs. */
export interface Hole {
  from: number;
  to: number;
  fromMs: number;
  toMs: number;
  after: Excerpt | undefined;
}

/** A value that arrived after a higher one. */
export interface LateArrival {
  value: number;
  /** The highest value before it. */
  passedBy: number;
  timeMs: number;
  excerpt: Excerpt;
}

/** The runs between two resets of the sequence. */
interface Epoch {
  startMs: number;
  lastMs: number;
  runs: Run[];
}

const MAX_RUNS = 1024;
const MAX_EPOCHS = 16;
const MAX_LATE = 512;
/** The number of values whose times are stored. Beyond it, every second is kept, then every fourth, and so on. */
const MAX_TIMED = 256;
/** A record this much older than the newest is added to the epoch of its own time. */
const LATE_MS = 5000;
/** A value this far below the last one may be a reset, as after a restart. */
const RESET = 64;

/** Stores the values of a field that increases by one, as runs. A late value fills its hole. */
export class Sequence {
  count = 0;
  /** Set if there are too many runs for a real sequence, or if records were skipped. */
  isUnusable = false;
  /** The first values that arrived out of order. */
  late: LateArrival[] = [];
  readonly #epochs: Epoch[] = [];
  /** The first time of each value that is divisible by `#step`. */
  readonly #times = new Map<number, number>();
  #step = 1;

  add(value: number, event: RecordRef, file: string): void {
    const timeMs = event.timeMs;
    if (this.isUnusable || timeMs === undefined) return;
    this.count++;
    if (value % this.#step === 0 && !this.#times.has(value)) this.#noteTime(value, timeMs);
    if (this.#epochs.length > 1) this.#dropFalseStart(value);
    let epoch = this.#epochs.at(-1);
    if (epoch !== undefined && timeMs < epoch.lastMs - LATE_MS) {
      const then = this.#epochs.findLast((earlier) => earlier.startMs <= timeMs) ?? this.#epochs[0];
      if (then !== undefined) fillIn(then.runs, value, timeMs);
      return;
    }
    let last = epoch?.runs.at(-1);
    const isNew = last === undefined || (value < last.to - RESET && value < last.to / 2);
    if (epoch === undefined || (isNew && isReset(epoch.runs, value))) {
      epoch = { startMs: timeMs, lastMs: timeMs, runs: [] };
      this.#epochs.push(epoch);
      last = undefined;
    }
    // Chunks merge in any order, so a record with an older timestamp does not count as late.
    const isInTime = timeMs >= epoch.lastMs;
    if (isInTime) epoch.lastMs = timeMs;
    if (last === undefined || value > last.to + 1) {
      const opened = last === undefined ? undefined : excerptOf(file, event);
      epoch.runs.push({ from: value, to: value, fromMs: timeMs, toMs: timeMs, opened });
      this.isUnusable = epoch.runs.length > MAX_RUNS || this.#epochs.length > MAX_EPOCHS;
    } else if (value === last.to + 1) {
      last.to = value;
      last.toMs = timeMs;
    } else if (
      value < last.from &&
      fillIn(epoch.runs, value, timeMs) &&
      isInTime &&
      this.late.length < MAX_LATE
    )
      this.late.push({ value, passedBy: last.to, timeMs, excerpt: excerptOf(file, event) });
  }

  /** Undoes an apparent reset if the old count continues. The low values were only repeats. */
  #dropFalseStart(value: number): void {
    const [before, now] = [
      this.#epochs.at(-2)?.runs.at(-1)?.to,
      this.#epochs.at(-1)?.runs.at(-1)?.to ?? value,
    ];
    if (value - 1 === before && value - now > RESET / 2) this.#epochs.pop();
  }

  #noteTime(value: number, timeMs: number): void {
    this.#times.set(value, timeMs);
    if (this.#times.size <= MAX_TIMED) return;
    this.#step *= 2;
    for (const known of this.#times.keys()) if (known % this.#step !== 0) this.#times.delete(known);
  }

  /** The delays in ms from `other` to this sequence, for the values whose times both have stored. */
  lagsBehind(other: Sequence): number[] {
    const lags: number[] = [];
    for (const [value, timeMs] of this.#times) {
      const otherMs = other.#times.get(value);
      if (otherMs !== undefined) lags.push(timeMs - otherMs);
    }
    return lags;
  }

  /** Merges another chunk. Epochs with adjacent or slightly overlapping ranges become one. */
  merge(other: Sequence): void {
    this.count += other.count;
    this.isUnusable ||= other.isUnusable;
    // A value that the other chunk also has is a repeat, not a late arrival.
    const late = [
      ...this.late.filter(({ value }) => !other.has(value)),
      ...other.late.filter(({ value }) => !this.has(value)),
    ];
    this.late = late.slice(0, MAX_LATE);
    for (const [value, timeMs] of other.#times) {
      const knownMs = this.#times.get(value);
      if (knownMs !== undefined) this.#times.set(value, Math.min(knownMs, timeMs));
      else if (value % this.#step === 0) this.#noteTime(value, timeMs);
    }
    for (const theirs of other.#epochs) {
      const first = theirs.runs[0]?.from ?? 0;
      const last = theirs.runs.at(-1)?.to ?? 0;
      const near = this.#epochs.find((own) => {
        const from = own.runs[0]?.from ?? first;
        const to = own.runs.at(-1)?.to ?? first;
        return last >= from - RESET && first <= to + RESET && !overlaps(own.runs, theirs.runs);
      });
      if (near === undefined) this.#epochs.push(theirs);
      else {
        join(near.runs, theirs.runs);
        near.startMs = Math.min(near.startMs, theirs.startMs);
        near.lastMs = Math.max(near.lastMs, theirs.lastMs);
      }
    }
    this.#epochs.sort((a, b) => a.startMs - b.startMs);
    this.isUnusable ||= this.#epochs.some((epoch) => epoch.runs.length > MAX_RUNS);
  }

  /** Whether a value is above all values since the last reset. */
  isNext(value: number): boolean {
    return value > (this.#epochs.at(-1)?.runs.at(-1)?.to ?? Number.NEGATIVE_INFINITY);
  }

  has(value: number): boolean {
    return this.#epochs.some((epoch) => covers(epoch.runs, value));
  }

  /** The holes in time order, and the share of the value range that was logged (0 to 1). */
  holes(): { holes: Hole[]; density: number } {
    const holes: Hole[] = [];
    let missing = 0;
    let range = 0;
    for (const { runs } of this.#epochs) {
      for (let i = 0; i < runs.length; i++) {
        const run = runs[i];
        const next = runs[i + 1];
        if (run === undefined) continue;
        range += run.to - run.from + 1;
        if (next === undefined) continue;
        const hole = {
          from: run.to + 1,
          to: next.from - 1,
          fromMs: run.toMs,
          toMs: next.fromMs,
          after: next.opened,
        };
        holes.push(hole);
        missing += hole.to - hole.from + 1;
      }
    }
    holes.sort((a, b) => a.toMs - b.toMs);
    return { holes, density: range === 0 ? 0 : range / (range + missing) };
  }
}

/** A low value is a reset if it was logged before or lies below all others. Otherwise it is a late arrival. */
function isReset(runs: readonly Run[], value: number): boolean {
  const first = runs[0];
  return first === undefined || value < first.from - 1 || covers(runs, value);
}

/** Whether a value is in one of the sorted runs. */
function covers(runs: readonly Run[], value: number): boolean {
  const run = runs[partitionPoint(runs.length, (i) => (runs[i]?.to ?? 0) < value)];
  return run !== undefined && run.from <= value;
}

/** Whether most values of `theirs` are also in `own`, which implies a reset between them. */
function overlaps(own: readonly Run[], theirs: readonly Run[]): boolean {
  let both = 0;
  let all = 0;
  for (const run of theirs) {
    all += run.to - run.from + 1;
    for (const other of own)
      both += Math.max(0, Math.min(run.to, other.to) - Math.max(run.from, other.from) + 1);
  }
  return both > all / 2;
}

/** Inserts a late value into the runs. Returns whether it is new. */
function fillIn(runs: Run[], value: number, timeMs: number): boolean {
  let i = runs.length - 1;
  while (i >= 0 && (runs[i]?.from ?? 0) > value) i--;
  const before = runs[i];
  const after = runs[i + 1];
  if (before !== undefined && value <= before.to) return false;
  const joinsBefore = before !== undefined && before.to === value - 1;
  const joinsAfter = after !== undefined && after.from === value + 1;
  if (joinsBefore && joinsAfter) {
    before.to = after.to;
    before.toMs = after.toMs;
    runs.splice(i + 1, 1);
  } else if (joinsBefore) before.to = value;
  else if (joinsAfter) {
    after.from = value;
    after.fromMs = timeMs;
  } else runs.splice(i + 1, 0, { from: value, to: value, fromMs: timeMs, toMs: timeMs, opened: undefined });
  return true;
}

/** Merges two lists of runs into the first. */
function join(into: Run[], from: readonly Run[]): void {
  const all = [...into, ...from.map((run) => ({ ...run }))].sort((a, b) => a.from - b.from);
  into.length = 0;
  for (const run of all) {
    const last = into.at(-1);
    if (last === undefined || run.from > last.to + 1) into.push(run);
    else if (run.to > last.to) {
      last.to = run.to;
      last.toMs = run.toMs;
    }
  }
}
