/**
 * Decides which attempts go into the next run. An attempt is one fault, or two that are tried together. A track (see
 * tracks.ts) is a list of stages of attempts, and the tracks take turns. An attempt that did not fire, or whose effect
 * another fault may have masked, can be queued again.
 */

import { sumBy } from '#common/counting';
import { conflict } from '../events/conflicts.ts';
import { isInSeries } from '../events/event.ts';
import type { Attempt } from './candidates.ts';
import type { Fates } from './ledger.ts';

export interface Stage {
  /** The likeliest first. */
  readonly attempts: readonly Attempt[];
  readonly perRun: number;
  /**
   * Whether the faults of a run act one after the other. If not, attempts that would cancel each other get separate
   * runs.
   */
  readonly isSequential: boolean;
  /** Whether an attempt that another fault may have masked gets a run of its own in the end. */
  readonly isRetried: boolean;
}

export interface Track {
  readonly stages: readonly Stage[];
  /** The track waits until the other tracks have had this many runs, or have none left. */
  readonly fromRun: number;
  /** The runs that it gets in each turn. */
  readonly share: number;
}

/** The attempts of one run. */
export interface Batch {
  readonly attempts: readonly Attempt[];
  /**
   * @param missed the attempts that did not fire
   * @param masked the attempts that fired, but beside another fault that had an effect
   */
  settle(missed: readonly Attempt[], masked: readonly Attempt[]): void;
}

interface Queue extends Omit<Stage, 'attempts'> {
  attempts: Attempt[];
}

/** The queues of one track. The last has the attempts that run alone. */
interface OpenTrack extends Omit<Track, 'stages'> {
  readonly queues: readonly Queue[];
  readonly alone: Queue;
}

export class Schedule {
  readonly #tracks: readonly OpenTrack[];
  readonly #fates: Fates;
  readonly #isTried: (attempt: Attempt) => boolean;
  #turn: OpenTrack[] = [];
  #runs = 0;

  /**
   * @param fates what became of each attempt in earlier runs; the schedule adds to it
   * @param isTried whether an attempt no longer needs a run of its own
   */
  constructor(tracks: readonly Track[], fates: Fates, isTried: (attempt: Attempt) => boolean) {
    this.#fates = fates;
    this.#isTried = isTried;
    this.#tracks = tracks.map(({ stages, ...track }) => {
      const alone: Queue = { attempts: [], perRun: 1, isSequential: true, isRetried: false };
      const queues = stages.map((stage) => {
        const byFate = Map.groupBy(stage.attempts, (attempt) => fates.get(attempt));
        alone.attempts.push(...(byFate.get('alone') ?? []));
        return { ...stage, attempts: [...(byFate.get('missed') ?? []), ...(byFate.get(undefined) ?? [])] };
      });
      return { ...track, alone, queues: [...queues, alone] };
    });
  }

  /** The runs that are left if no attempt is queued again, and the sum of their delays. */
  get left(): { runs: number; delayMs: number } {
    return this.#estimate(this.#tracks.flatMap(({ queues }) => queues));
  }

  /** Like `left`, but only for the first stage of the tracks that begin at once. */
  get opening(): { runs: number; delayMs: number } {
    return this.#estimate(
      this.#tracks.flatMap(({ queues, fromRun }) => (fromRun === 0 ? queues.slice(0, 1) : [])),
    );
  }

  next(): Batch | undefined {
    for (const { alone } of this.#tracks)
      alone.attempts = alone.attempts.filter((attempt) => !this.#isTried(attempt));
    const open = this.#tracks.filter(({ queues }) => queues.some(({ attempts }) => attempts.length > 0));
    this.#turn = this.#turn.filter((track) => open.includes(track));
    if (this.#turn.length === 0) {
      const due = open.filter(({ fromRun }) => fromRun <= this.#runs);
      this.#turn = (due.length > 0 ? due : open).flatMap((track) =>
        Array<OpenTrack>(track.share).fill(track),
      );
    }
    const track = this.#turn.shift();
    const queue = track?.queues.find(({ attempts }) => attempts.length > 0);
    if (track === undefined || queue === undefined) return undefined;
    const attempts = queue.isSequential ? queue.attempts.slice(0, queue.perRun) : compatible(queue);
    queue.attempts = queue.attempts.filter((attempt) => !attempts.includes(attempt));
    this.#runs++;
    return {
      attempts,
      settle: (missed, masked) => {
        const isShared = attempts.length > 1;
        // An attempt that did not fire in a shared run gets one more shared run.
        const again = missed.filter((attempt) => isShared && this.#fates.get(attempt) === undefined);
        queue.attempts.unshift(...again);
        for (const attempt of attempts) {
          const isOpen =
            isShared && queue.isRetried && (masked.includes(attempt) || missed.includes(attempt));
          const fate = again.includes(attempt) ? 'missed' : isOpen ? 'alone' : 'settled';
          this.#fates.set(attempt, fate);
          if (fate === 'alone') track.alone.attempts.push(attempt);
        }
      },
    };
  }

  #estimate(queues: readonly Queue[]): { runs: number; delayMs: number } {
    return {
      runs: sumBy(queues, ({ attempts, perRun }) => Math.ceil(attempts.length / perRun)),
      delayMs: sumBy(queues, ({ attempts }) =>
        sumBy(attempts.flat(), ({ fault }) => fault.quiet_ms ?? fault.ms ?? 0),
      ),
    };
  }
}

/** The first attempts that do not cancel each other, as delays of both sides of a race would. */
function compatible({ attempts, perRun }: Queue): Attempt[] {
  const chosen: Attempt[] = [];
  const cancel = (these: Attempt, those: Attempt): boolean | undefined => {
    const [a, b] = [these[0]?.point, those[0]?.point];
    return a && b && (a.form === b.form || (!isInSeries(a.event, b.event) && conflict(a.event, b.event)));
  };
  for (const attempt of attempts) {
    if (chosen.length === perRun) break;
    if (!chosen.some((other) => cancel(other, attempt))) chosen.push(attempt);
  }
  return chosen;
}
