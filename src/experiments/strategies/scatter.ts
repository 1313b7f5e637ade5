/**
 * Plans scattered runs, which delay many randomly chosen points at once. All delays of a run have about the same
 * length, its scale. That finds most flaky tests within a few runs. Delays can cancel each other, so a scattered run
 * that passes rules no point out.
 */

import { memoize, tally } from '#common/collections';
import { conflict } from '../events/conflicts.ts';
import { isInSeries, isSharedStep } from '../events/event.ts';
import type { Fault } from '../faults/actions.ts';
import type { Run } from '../run.ts';
import { type Candidate, faultAt } from './candidates.ts';
import type { Ledger } from './ledger.ts';
import { longestOf } from './margin.ts';
import type { Point } from './point.ts';
import type { Scenario } from './tracks.ts';

/**
 * The scales take turns in this order. A suite gets short ones first, since each of its failures costs a search. Goroutines
 * take microseconds for a step, and their own timers are short.
 */
const SCALES_MS = {
  test: [100, 800, 300, 100, 3_000, 20],
  suite: [100, 20, 300, 100, 800],
  goroutines: [10, 40, 10, 120, 10, 300, 800, 3_000],
};
/**
 * Scales up to 300 ms keep taking turns until each point has had them. A longer scale usually gets only its first turn.
 */
const SHORT_MS = 300;
/**
 * If a run has few points, its delays grow up to 800 ms: with a total of 1,500 ms and three delays, 100 ms becomes 500
 * ms.
 */
const STRETCHED_MS = 800;
/**
 * The delays of the first run add up to 1,500 ms, under the shortest common test timeout. While runs pass, the sum
 * grows to 2,250 ms and so on, up to 3,000 ms or twice a plain run, whichever is longer.
 */
const TOTAL = { firstMs: 1_500, usualMs: 3_000, growth: 1.5, ofPlainRun: 2 };
const MOST_DELAYS = 200;
const SHARE_OF_POINTS = 1 / 3;
/**
 * Delays vary from 60 to 100 ms at a scale of 100 ms, since equal delays on both sides of a race would cancel each
 * other.
 */
const SHORTEST_SHARE = 0.6;
/**
 * If a source line sends more than 30 messages, they share the chance of 30: each of 300 gets a tenth of its usual
 * chance.
 */
const MESSAGES_OF_LINE = 30;
const SET_UP_CHANCE = 0.15;
/**
 * In each run, about half of the threads and connections get 2% of their usual chance, so that they can overtake the
 * others.
 */
const PROMPT_CHANCE = 0.02;
/**
 * A test that failed in its suite gets up to four runs alone with the delays of that run, and then four with new ones.
 */
const SUSPECT_RUNS = { same: 4, other: 4 };

/** A point, or its reply. */
interface Target {
  readonly point: Point;
  readonly isReply: boolean;
  /** The target's relative chance of being chosen. */
  readonly chance: number;
  /** The longest scale that was planned for it. */
  scaleMs: number;
}

export interface ScatteredRun {
  readonly candidates: readonly Candidate[];
  /** @param isMasked whether its delays together were too long for the test, so that they showed nothing */
  settle(run: Run, isMasked: boolean): void;
}

export interface ScatterOptions {
  readonly isSuite: boolean;
  /** Set for one test of a suite: the delays under which it failed there, if any. */
  readonly suspects?: readonly Fault[] | undefined;
  /** The turns that the scales had before the search was resumed. */
  readonly turns: number;
}

export class Scatter {
  turns: number;
  readonly #scenario: Scenario;
  readonly #ledger: Ledger;
  readonly #targets: readonly Target[];
  readonly #scales: readonly number[];
  readonly #suspects: readonly Fault[] | undefined;
  /** The faults of the runs that have already repeated the suspects, as JSON. */
  readonly #repeated = new Set<string>();
  readonly #isSuite: boolean;
  readonly #mostCount: number;
  readonly #longestStretchMs: number;
  readonly #mostTotalMs: number;
  #totalMs: number;

  constructor(points: readonly Point[], scenario: Scenario, ledger: Ledger, options: ScatterOptions) {
    const { plain, actions, marginMs } = scenario;
    this.#scenario = scenario;
    this.#ledger = ledger;
    this.turns = options.turns;
    this.#isSuite = options.isSuite;
    this.#suspects = options.suspects;
    this.#targets = actions.includes('hold') ? targetsAmong(points, ledger) : [];
    const own = this.#targets.filter(({ point }) => !point.isOutsideTests);
    this.#mostCount = Math.min(MOST_DELAYS, Math.max(1, Math.ceil(SHARE_OF_POINTS * own.length)));
    const isOfGoroutines = own.some(({ point }) => isSharedStep(point.event));
    const usual = SCALES_MS[isOfGoroutines ? 'goroutines' : options.isSuite ? 'suite' : 'test'];
    this.#longestStretchMs = isOfGoroutines ? 0 : Math.min(STRETCHED_MS, marginMs);
    this.#scales = options.suspects?.length
      ? [longestOf(options.suspects)]
      : [...usual, ...(marginMs > Math.max(...SCALES_MS.test) ? [marginMs] : [])];
    this.#mostTotalMs = Math.max(TOTAL.usualMs, TOTAL.ofPlainRun * plain.commandMs);
    // A suite's delays are spread over many tests, each with a time-out of its own.
    this.#totalMs = options.isSuite ? this.#mostTotalMs : TOTAL.firstMs;
  }

  /** Whether some scale has not had its first turn. */
  get isOpening(): boolean {
    return this.turns < this.#scales.length;
  }

  /** Whether each point of the tests has had a short delay. */
  get hasReachedAll(): boolean {
    return this.#targets.every(({ point, scaleMs }) => scaleMs > 0 || point.isOutsideTests);
  }

  /** The number of points that have had a delay. */
  get reached(): number {
    return this.#targets.filter(
      ({ point, isReply }) => !isReply && this.#ledger.scatteredMs(point, false) > 0,
    ).length;
  }

  /** Undefined if no scale has a point left. */
  next(): ScatteredRun | undefined {
    if (this.#suspects) {
      while (this.turns < SUSPECT_RUNS.same) {
        const candidates = this.#likeSuspects(this.#suspects);
        const faults = JSON.stringify(candidates.map(({ fault }) => fault));
        this.turns++;
        if (candidates.length > 0 && this.#repeated.size < this.#repeated.add(faults).size)
          return { candidates, settle() {} };
      }
      if (this.turns >= SUSPECT_RUNS.same + SUSPECT_RUNS.other) return undefined;
    }
    for (let left = this.#scales.length; left > 0; left--) {
      const { isOpening } = this;
      const scale = this.#scales[this.turns++ % this.#scales.length] ?? 0;
      const isLong = scale > this.#scenario.marginMs;
      const isDue =
        isOpening ||
        this.#isSuite ||
        this.#suspects ||
        scale <= SHORT_MS ||
        (isLong && this.#scenario.isKnownToFail);
      const run = isDue ? this.#runAt(scale, isLong) : undefined;
      if (run) return run;
    }
    return undefined;
  }

  #runAt(least: number, isLong: boolean): ScatteredRun | undefined {
    const { random } = this.#scenario;
    const count = Math.max(1, Math.min(this.#mostCount, Math.round(this.#totalMs / least)));
    const stretched = Math.floor(Math.min(this.#longestStretchMs, this.#totalMs / count));
    const scale = least === Math.min(...this.#scales) ? least : Math.max(least, stretched);
    const open = this.#targets.filter(
      ({ point, scaleMs }) => scaleMs < least && !(isLong && (point.rank > 0 || point.isOutsideTests)),
    );
    const own = open.filter(({ point }) => !point.isOutsideTests);
    // Points outside the tests come last, once all other points have had this scale.
    const pool = own.length > 0 || this.isOpening ? own : open;
    const paceOf = memoize((_actor: number) => (random() < 0.5 ? PROMPT_CHANCE : 1));
    const order = pool
      .map((target) => ({
        target,
        key: -Math.log(random()) / target.chance / paceOf(target.point.event.actor.number),
      }))
      .sort((a, b) => a.key - b.key);
    const chosen: Target[] = [];
    for (const { target } of order) {
      if (chosen.length === count) break;
      if (!chosen.some((other) => cancel(other.point, target.point))) chosen.push(target);
    }
    if (chosen.length === 0) return undefined;
    const share = (): number => (chosen.length > 1 ? SHORTEST_SHARE + (1 - SHORTEST_SHARE) * random() : 1);
    const candidates = chosen.map((target) => this.#candidateOf(target, Math.round(scale * share())));
    for (const target of chosen) target.scaleMs = scale;
    const settle = ({ firings }: Run, isMasked: boolean): void => {
      const isRepeated = isMasked && chosen.length > 1;
      if (!isMasked) this.#totalMs = Math.min(this.#mostTotalMs, TOTAL.growth * this.#totalMs);
      if (isRepeated) this.#totalMs = Math.min(this.#totalMs, (scale * chosen.length) / 2);
      const fired = new Set<Fault | undefined>(firings.map(({ fault }) => fault));
      for (const [i, target] of chosen.entries()) {
        const { point, isReply } = target;
        if (isRepeated) target.scaleMs = this.#ledger.scatteredMs(point, isReply);
        else if (fired.has(candidates[i]?.fault)) this.#ledger.noteScattered(point, isReply, scale);
      }
    };
    return { candidates, settle };
  }

  /**
   * Aims the suspects at the points of the test alone. Their `nth` was counted in the whole suite, so only the first
   * run uses it, and later runs take a random step of the same source line.
   */
  #likeSuspects(suspects: readonly Fault[]): Candidate[] {
    const byLine = Map.groupBy(
      this.#targets,
      ({ point: { selector }, isReply }) => `${selector.on} ${selector.at} ${isReply}`,
    );
    const chosen = new Map<Target, number>();
    for (const { on, at, reply = false, nth = 1, ms = 0 } of suspects) {
      const same = byLine.get(`${on} ${at} ${reply}`) ?? [];
      const target =
        (this.turns === 0 && same[nth - 1]) || same[Math.floor(this.#scenario.random() * same.length)];
      if (target) chosen.set(target, ms);
    }
    return Array.from(chosen, ([target, ms]) => this.#candidateOf(target, ms));
  }

  #candidateOf({ point, isReply }: Target, ms: number): Candidate {
    return {
      point,
      fault: faultAt(point, { action: 'hold', ms }, isReply ? { reply: true } : {}, this.#scenario.isTarget),
    };
  }
}

/**
 * Lists what can be held, with its chance. A program may release a lock on fifty lines, or send a thousand messages
 * from one line, so a point's chance shrinks with the number of points like it.
 */
function targetsAmong(points: readonly Point[], ledger: Ledger): Target[] {
  const held = points.filter(({ place, event }) => place.canBeHeld && !event.isUnsafe);
  const crowdOf = ({ isTiming, event }: Point): string =>
    isTiming ? event.meaning.form : `at ${event.site}`;
  const crowds = tally(held.map(crowdOf));
  return held.flatMap((point) => {
    const { place, weight, replyWeight, rank, isSetUp, isTiming } = point;
    const size = crowds.get(crowdOf(point)) ?? 1;
    const crowd = (rank + 1) * (isTiming ? Math.sqrt(size) : Math.max(1, size / MESSAGES_OF_LINE));
    return [false, ...(place.hasReply ? [true] : [])].map((isReply) => ({
      point,
      isReply,
      chance: (2 ** (isReply ? replyWeight : weight) * (isSetUp ? SET_UP_CHANCE : 1)) / crowd,
      scaleMs: ledger.scatteredMs(point, isReply),
    }));
  });
}

/** Whether delays at two points would cancel each other: the two sides of a race keep their order if both are late. */
function cancel({ event: a }: Point, { event: b }: Point): boolean {
  return !isInSeries(a, b) && conflict(a, b);
}
