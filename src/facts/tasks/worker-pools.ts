import { median } from '../../statistics/quantile.ts';
import type { Mention, Mentions } from './mentions.ts';

/** One time that a worker had a task in hand. */
export interface Attempt {
  worker: string;
  id: string;
  taken: Mention;
  /** The worker's last word of it, until it takes it again. */
  last: Mention;
  /** `open`: its last word is one after which more usually comes. */
  outcome: 'done' | 'failed' | 'open' | 'other';
}

/** Streams that share tasks among them, and all their attempts in order of time. */
export interface WorkerPool {
  workers: readonly string[];
  attempts: readonly Attempt[];
  /** Median time from taking a task to its end. */
  usualMs: number;
}

const MIN_DONE = 15;
/** Of the tasks that end in the usual record, so many were begun in another and are not spoken of again. */
const REGULAR = 0.8;
/** Where more have no end, they are things that are meant to stay. */
const OPEN = 0.1;
/** Replicas each do all; workers each a share. */
const ALONE = 0.6;
/** What is over sooner is a request. */
const MIN_USUAL_MS = 50;

/**
 * Finds workers and their tasks without knowing their words: several streams that each name an id in one kind of record,
 * later for the last time in another, and mostly not the ids of the others.
 */
export function workerPools(streams: ReadonlyMap<string, Mentions>): WorkerPool[] {
  const pools: WorkerPool[] = [];
  for (const [slot, trails] of [...trailsBySlot(streams)].sort((a, b) => b[1].length - a[1].length)) {
    const workers = [...new Set(trails.map(({ worker }) => worker))];
    if (workers.length < 2 || pools.some((pool) => pool.workers.some((one) => workers.includes(one))))
      continue;
    const done = trails.filter(({ said }) => said.at(-1)?.slot === slot && said[0]?.slot !== slot);
    const isRegular = done.length >= Math.max(MIN_DONE, trails.length * REGULAR);
    const once = done.filter(({ said }) => said.filter((one) => one.slot === slot).length === 1);
    if (!isRegular || new Set(once.map(({ id }) => id)).size < done.length * ALONE) continue;
    const usualMs = median(done.map(({ said }) => (said.at(-1)?.timeMs ?? 0) - (said[0]?.timeMs ?? 0)));
    if (usualMs < MIN_USUAL_MS) continue;
    const attempts = attemptsOf(streams, workers, courseOf(slot, done));
    const ids = new Set(attempts.map(({ id }) => id));
    const open = attempts.filter(({ outcome }) => outcome === 'open');
    if (open.length <= ids.size * OPEN) pools.push({ workers, usualMs, attempts });
  }
  return pools;
}

/** All that one stream says of one id. */
interface Trail {
  worker: string;
  id: string;
  said: readonly Mention[];
}

function trailsBySlot(streams: ReadonlyMap<string, Mentions>): Map<string, Trail[]> {
  const trails = new Map<string, Trail[]>();
  for (const [worker, mentions] of streams)
    for (const [id, said] of mentions)
      for (const slot of new Set(said.flatMap((one) => (one.isProblem ? [] : one.slot)))) {
        const known = trails.get(slot);
        if (known) known.push({ worker, id, said });
        else trails.set(slot, [{ worker, id, said }]);
      }
  return trails;
}

/** The slots of a task that goes well: where it begins, all before its end, and its end. */
interface Course {
  begins: ReadonlySet<string>;
  goesOn: ReadonlySet<string>;
  ends: string;
}

function courseOf(ends: string, done: readonly Trail[]): Course {
  const slotsOf = (said: readonly Mention[]): string[] =>
    said.flatMap((one) => (one.isProblem ? [] : one.slot));
  const later = new Set(done.flatMap(({ said }) => slotsOf(said).filter((slot) => slot !== said[0]?.slot)));
  return {
    begins: new Set(done.flatMap(({ said }) => slotsOf(said.slice(0, 1))).filter((slot) => !later.has(slot))),
    goesOn: new Set(done.flatMap(({ said }) => slotsOf(said.slice(0, -1)))),
    ends,
  };
}

function attemptsOf(
  streams: ReadonlyMap<string, Mentions>,
  workers: readonly string[],
  course: Course,
): Attempt[] {
  const attempts: Attempt[] = [];
  for (const worker of workers)
    for (const [id, said] of streams.get(worker) ?? []) {
      let attempt: Attempt | undefined;
      for (const mention of said) {
        if (course.begins.has(mention.slot)) {
          attempt = { worker, id, taken: mention, last: mention, outcome: 'open' };
          attempts.push(attempt);
        } else if (attempt && goesOnWith(attempt, outcomeOf(mention, course))) {
          attempt.last = mention;
          attempt.outcome = outcomeOf(mention, course);
        }
      }
    }
  return attempts.sort((a, b) => a.taken.timeMs - b.taken.timeMs);
}

/** Whether a further record is still of an attempt: after a failure only a usual step is, or another failure; not its clearing up. */
function goesOnWith({ outcome }: Attempt, next: Attempt['outcome']): boolean {
  return outcome !== 'done' && !(outcome === 'failed' && next === 'other');
}

function outcomeOf({ slot, isProblem }: Mention, { goesOn, ends }: Course): Attempt['outcome'] {
  if (slot === ends) return 'done';
  if (isProblem) return 'failed';
  return goesOn.has(slot) ? 'open' : 'other';
}
