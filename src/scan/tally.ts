/** The records of one template that state signals, shared by its kinds. */
export interface Tally {
  sighted: number;
  /** So many of them are all remembered. */
  all: number;
  /** How often it began anew, and the times of the first and the latest record since. */
  episode: number;
  firstMs: number;
  lastMs: number;
}

/** So many excerpts of a template are all kept; fewer in a long log, and of those that first come late. */
const ALL_SIGHTED = 64;
const FEW_SIGHTED = 24;
const LATE = 200_000;

/** A tally of a template that is first met after so many records. */
export function newTally(records: number, isLong: boolean): Tally {
  return {
    sighted: 0,
    all: isLong || records > LATE ? FEW_SIGHTED : ALL_SIGHTED,
    episode: 0,
    firstMs: Number.NaN,
    lastMs: Number.NaN,
  };
}

/** A calm lasts so long, and as long as so many records usually take. */
const CALM_MS = 60_000;
const CALM_RECORDS = 200;
const MAX_EPISODES = 16;

/** Notes the time of a record. After a calm all are remembered again: a short incident is not lost behind a long one. */
export function noteTime(tally: Tally, timeMs: number): void {
  const calmMs = timeMs - tally.lastMs;
  const isAfterCalm =
    calmMs >= CALM_MS && calmMs * tally.sighted >= (tally.lastMs - tally.firstMs) * CALM_RECORDS;
  if (isAfterCalm && strideOf(tally) > 1 && tally.episode < MAX_EPISODES) {
    tally.episode++;
    tally.sighted = 0;
  }
  if (tally.sighted === 0) tally.firstMs = timeMs;
  tally.lastMs = timeMs;
}

/** Every how many records of a kind one is remembered: all at first, then ever fewer, by powers of two. */
export function strideOf({ sighted, all }: Tally): number {
  return sighted < all * 2 ? 1 : 1 << (30 - Math.clz32(sighted / all));
}

/** Whether the next record of a kind is one that is remembered. */
export function isNextSighted(tally: Tally): boolean {
  return tally.sighted % strideOf(tally) === 0;
}
