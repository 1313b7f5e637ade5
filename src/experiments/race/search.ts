/**
 * The strategy of a race between two operations. It runs them one after the other (the serial orders) to learn the
 * right outcomes, tries each planned schedule, and repeats those with a wrong outcome (the suspects). A schedule
 * holds one operation at a stop while the other runs. The search does no I/O: it yields the runs that it needs, and
 * gets their results back.
 */

import { perform, type Strategy } from '../run.ts';
import { Oracle, type Rules, type Wrong } from './oracle.ts';
import { BLOCKS, type Order, OutOfTime, type Pace, type PairRun, type PairSteps } from './pair-run.ts';
import { paceOf, planOf } from './plan.ts';
import type { Schedule } from './schedule.ts';

/** How often a suspect is repeated. A hang gets fewer repeats, because each takes seconds. */
const REPEATS = { usual: 5, hang: 2 };
const TRIES_TO_REACH = 3;
/** The most suspects that are kept and repeated for one kind of failure. */
const MAX_PER_KIND = 3;
/**
 * A failure that does not always repeat may only be a value that seldom varies. The serial orders run up to this many
 * more times to find out.
 */
const EXTRA_ROUNDS = 12;

export interface Suspect {
  /** The run that showed the failure, or the last repeat, which records all source lines. */
  run: PairRun;
  wrong: Wrong;
  /** The number of its order in the plan, from 1. */
  readonly at: number;
  repeated: number;
  repeats: number;
}

export interface SearchSettings extends Rules {
  readonly names: readonly string[];
  readonly switches: number;
  /** The only order to try. */
  readonly schedule: Schedule | undefined;
  /** Whether an error that a run throws must end the search without a report. */
  isFatal(error: unknown): boolean;
}

export class PairSearch implements Strategy<Order, PairRun> {
  readonly oracle: Oracle;
  /** Empty until the serial orders have run. */
  plan: readonly Schedule[] = [];
  tried = 0;
  /** The orders in which one operation had to wait for the other. */
  blocked = 0;
  /** The runs that were not the order that was asked for. */
  readonly missed: PairRun[] = [];
  suspects: Suspect[] = [];
  /** The failures that the hold causes by itself, as by outlasting a time-out. */
  readonly ofDelay: Suspect[] = [];
  readonly unseen = new Set<string>();
  /** Set if an error ended the search early. */
  end: { readonly error: unknown } | undefined;
  readonly #settings: SearchSettings;
  #pace: Pace | undefined;
  #isProof = false;

  constructor(settings: SearchSettings) {
    this.#settings = settings;
    this.oracle = new Oracle(settings.names, settings, () => ({ pace: this.#pace, isProof: this.#isProof }));
  }

  get progress(): string {
    if (this.plan.length === 0) return 'running the serial orders';
    return this.#isProof ? 'repeating a finding' : `order ${this.tried + 1} of ${this.plan.length}`;
  }

  *steps(): PairSteps {
    if (yield* this.#guarded(this.#begin())) yield* this.#guarded(this.#explore());
    this.#isProof = true;
    yield* this.#guarded(this.#conclude());
  }

  /** @returns whether the steps finished without an error */
  *#guarded(steps: PairSteps): PairSteps<boolean> {
    try {
      yield* steps;
      return true;
    } catch (error) {
      // Once races have run, a set-up may fail because of what they have left.
      const isExpected = error instanceof OutOfTime || this.suspects.length > 0;
      if (!isExpected || this.#settings.isFatal(error)) throw error;
      this.end ??= { error };
      return false;
    }
  }

  *#begin(): PairSteps {
    const { oracle } = this;
    yield* oracle.begin();
    const { serial } = oracle;
    for (const sentence of serial.flat().flatMap(({ unseen }) => unseen)) this.unseen.add(sentence);
    this.#pace = paceOf(
      serial.flat(),
      serial.flatMap((runs) => runs.slice(-1)),
    );
    const { schedule, switches } = this.#settings;
    this.plan = schedule ? [schedule] : planOf(serial, switches);
  }

  *#explore(): PairSteps {
    for (const schedule of this.plan) {
      this.#isProof = false;
      const [run, wrong] = yield* this.#try(schedule);
      this.tried++;
      if (run.entries.some(({ what }) => BLOCKS.some((block) => block === what))) this.blocked++;
      if (wrong === undefined) continue;
      const same = this.suspects.filter((one) => one.wrong.kind === wrong.kind);
      if (same.length >= MAX_PER_KIND || (schedule.isTogether && same.length > 0)) continue;
      const suspect = { run, wrong, at: this.tried, repeated: 0, repeats: 0 };
      this.#isProof = true;
      if (!schedule.isTogether && (yield* this.#isOfDelay(suspect))) {
        this.ofDelay.push(suspect);
        continue;
      }
      this.suspects.push(suspect);
      // A schedule with a stop explains more and repeats better. A failure with both operations started at once is
      // therefore confirmed last, in `#conclude`.
      if (schedule.isTogether) continue;
      yield* this.#confirm(suspect);
      if (this.suspects.some(isCertain)) return;
    }
  }

  *#conclude(): PairSteps {
    for (const suspect of this.suspects)
      if (suspect.repeats === 0 && !this.suspects.some(isCertain)) yield* this.#confirm(suspect);
    if (this.suspects.some(isCertain)) this.suspects = this.suspects.filter(({ repeats }) => repeats > 0);
    else {
      // These runs can only drop a finding, so they stay within the budget.
      this.#isProof = false;
      yield* this.#reconsider(EXTRA_ROUNDS);
    }
  }

  /** Runs an order until its stop is reached, or something is wrong. */
  *#try(schedule: Schedule): PairSteps<[PairRun, Wrong | undefined]> {
    for (let tries = 1; ; tries++) {
      let run = yield* this.#run({ schedule });
      let wrong = yield* this.oracle.judge(run);
      // The operation's timer may be a timeout that expired only because of the hold, so retry without waiting for
      // timers.
      if (wrong?.type === 'rejection' && run.entries.some(({ what }) => what === 'sleeps')) {
        run = yield* this.#run({ schedule, isImpatient: true });
        wrong = yield* this.oracle.judge(run);
      }
      if (wrong || !this.#isMissed(run)) return [run, wrong];
      if (tries < TRIES_TO_REACH && run.miss === 'unreached') continue;
      this.missed.push(run);
      return [run, undefined];
    }
  }

  /**
   * Whether a run missed its stop. A fix may have merged two steps into one, so a schedule that the user gave still
   * counts as followed if the operation ends right at the stop.
   */
  #isMissed({ miss, profiles, order }: PairRun): boolean {
    const { who = '', after = 0 } = order.schedule.stops[0] ?? {};
    const hasEndedThere = miss === 'unreached' && profiles.get(who)?.steps === Math.ceil(after);
    return miss !== undefined && !(hasEndedThere && this.#settings.schedule);
  }

  /**
   * Whether the delay alone causes the failure: a control run holds for as long, but starts the other operation only
   * afterward.
   */
  *#isOfDelay({ run, wrong }: Suspect): PairSteps<boolean> {
    const control = yield* this.#run({ ...run.order, delayMs: run.heldMs });
    if ((yield* this.oracle.judge(control))?.kind !== wrong.kind) return false;
    // A clock may have ticked since the serial runs.
    yield* this.oracle.relearn();
    return (yield* this.oracle.judge(control)) !== undefined;
  }

  *#confirm(suspect: Suspect): PairSteps {
    yield* this.#reconsider(1);
    const count = suspect.wrong.type === 'hang' ? REPEATS.hang : REPEATS.usual;
    const { order } = suspect.run;
    while (this.suspects.includes(suspect) && suspect.repeats < count) {
      const isLast = suspect.repeats === count - 1;
      const run = yield* this.#run({ ...order, isTraced: isLast });
      const wrong = yield* this.oracle.judge(run);
      suspect.repeats++;
      if (wrong?.kind !== suspect.wrong.kind) continue;
      suspect.repeated++;
      if (isLast) Object.assign(suspect, { run, wrong });
    }
  }

  /** Drops the suspects whose difference turns out to vary with no race. */
  *#reconsider(rounds: number): PairSteps {
    for (
      let round = 0;
      round < rounds && this.suspects.some(({ wrong }) => wrong.differences.length > 0);
      round++
    ) {
      yield* this.oracle.relearn();
      for (const suspect of this.suspects) {
        const wrong = yield* this.oracle.judge(suspect.run);
        if (wrong) suspect.wrong = wrong;
        else this.suspects = this.suspects.filter((other) => other !== suspect);
      }
    }
  }

  *#run(order: Order): PairSteps<PairRun> {
    const run = yield* perform<Order, PairRun>({ ...order, pace: this.#pace, isProof: this.#isProof });
    for (const sentence of run.unseen) this.unseen.add(sentence);
    return run;
  }
}

function isCertain({ repeated, repeats }: Suspect): boolean {
  return repeats > 0 && repeated === repeats;
}
