import type { Schedule } from './schedule.ts';
import { SpentSteps } from './spent-steps.ts';
import type { Transitions } from './transitions.ts';
import { grown, TupleSet } from './tuple-set.ts';

export type SearchEnd = 'found' | 'impossible' | 'late' | 'full';

/** Offsets in a stack frame. The frame's last two slots follow the lanes. */
const PLACE = 0;
const STATE = 1;
const LANES = 2;
const POINTS_A_LOOK = 2048;
const STATES_KEPT = 6;

/**
 * Searches for a sequential order of steps that respects real time and the model. This is the algorithm of Wing
 * and Gong ("Testing and verifying concurrent objects", 1993) with Lowe's memoization ("Testing for
 * linearizability", 2017). A point in the search is the first step not yet linearized, the set of pending steps
 * that are, and the state. Reads are linearized as soon as they match the state, which excludes no solution.
 */
export class Search {
  readonly schedule: Schedule;
  readonly #transitions: Transitions;
  readonly #spent: SpentSteps;
  readonly #seen: TupleSet;
  /** For each visited point, the counts of indeterminate steps that it was visited with. */
  readonly #tried: number[][] = [];
  /** Slots per stack frame: the point, the indeterminate steps used, and the next choice to try. */
  readonly #width: number;
  #stack: Int32Array;
  #depth = 0;
  /** The furthest position in the schedule that any order reached. */
  reached = 0;
  /** Some of the states possible at that position. */
  states: number[] = [];

  constructor(schedule: Schedule, transitions: Transitions, initial: number) {
    this.schedule = schedule;
    this.#transitions = transitions;
    this.#spent = new SpentSteps(schedule.endless);
    const words = Math.max(1, Math.ceil(schedule.laneCount / 32));
    this.#width = LANES + words + 2;
    this.#seen = new TupleSet(LANES + words);
    this.#stack = new Int32Array(this.#width * 256);
    this.#stack[STATE] = initial;
    this.#settle(0);
    this.#depth = 1;
  }

  /** Runs until the result is known or the time or memory limit is reached. It can be resumed after a timeout. */
  run(untilMs: number, maxBytes: number): SearchEnd {
    const { steps } = this.schedule;
    for (let points = 1; this.#depth > 0; points++) {
      if (this.#at(this.#depth - 1, PLACE) === steps.length) return 'found';
      if (points % POINTS_A_LOOK === 0) {
        if (performance.now() > untilMs) return 'late';
        if (this.#bytes > maxBytes) return 'full';
      }
      this.#advance();
    }
    return 'impossible';
  }

  get #bytes(): number {
    return this.#seen.bytes + this.#spent.bytes + this.#tried.length * 40 + this.#transitions.bytes;
  }

  #at(depth: number, part: number): number {
    return this.#stack[depth * this.#width + part] ?? 0;
  }

  /** Tries the remaining choices of the top frame, and backtracks if there are none. */
  #advance(): void {
    const { from, readsFrom, pending, steps, lanes, endless } = this.schedule;
    const top = this.#depth - 1;
    const base = top * this.#width;
    const place = this.#at(top, PLACE);
    const state = this.#at(top, STATE);
    const first = from[place] ?? 0;
    const underway = (readsFrom[place] ?? 0) - first;
    const step = steps[place];
    const choices = underway + endless.length + 1;
    const choiceAt = base + this.#width - 1;
    for (let choice = this.#stack[choiceAt] ?? 0; choice < choices; choice++) {
      let next = state;
      let spent = this.#at(top, this.#width - 2);
      let lane = -1;
      if (choice < underway) {
        const index = pending[first + choice] ?? 0;
        lane = lanes[index] ?? 0;
        if (this.#isDone(base, lane)) continue;
        next = this.#transitions.next(state, steps[index]?.kind ?? 0);
      } else if (choice < choices - 1) {
        const index = choice - underway;
        if (!this.#spent.has(spent, index, step?.endedAt ?? 0)) continue;
        next = this.#transitions.next(state, endless[index]?.kind ?? 0);
        // An indeterminate step that changes nothing can be treated as never having happened.
        if (next === state) continue;
        if (next >= 0) spent = this.#spent.spend(spent, index);
      } else if (step?.optional === true) lane = lanes[place] ?? 0;
      else continue;
      if (next < 0) continue;
      this.#stack[choiceAt] = choice + 1;
      if (this.#push(next, spent, lane)) return;
    }
    this.#depth -= 1;
  }

  /** Pushes the point that a choice leads to, unless it was already visited. */
  #push(state: number, spent: number, lane: number): boolean {
    const width = this.#width;
    const base = this.#depth * width;
    if (base + width > this.#stack.length) this.#stack = grown(this.#stack);
    this.#stack.copyWithin(base, base - width, base);
    this.#stack[base + STATE] = state;
    this.#stack[base + width - 2] = spent;
    this.#stack[base + width - 1] = 0;
    if (lane >= 0) this.#flip(base, lane);
    this.#settle(base);
    if (!this.#isNew(base, spent)) return false;
    this.#depth += 1;
    return true;
  }

  /** False if the point was already visited with a subset of these indeterminate steps. */
  #isNew(base: number, spent: number): boolean {
    const { size } = this.#seen;
    const point = this.#seen.add(this.#stack, base);
    if (this.schedule.endless.length === 0) return point === size;
    const tried = this.#tried[point];
    if (tried === undefined) this.#tried.push([spent]);
    else if (tried.some((few) => this.#spent.isWithin(few, spent))) return false;
    else tried.push(spent);
    return true;
  }

  /** Linearizes the reads that match the state, and advances past linearized steps. */
  #settle(base: number): void {
    const { from, readsFrom, pending, steps, lanes } = this.schedule;
    const state = this.#stack[base + STATE] ?? 0;
    let place = this.#stack[base + PLACE] ?? 0;
    for (; place < steps.length; place++) {
      for (let i = readsFrom[place] ?? 0; i < (from[place + 1] ?? 0); i++) {
        const index = pending[i] ?? 0;
        const step = steps[index];
        const lane = lanes[index] ?? 0;
        if (step === undefined || this.#isDone(base, lane)) continue;
        if (this.#transitions.next(state, step.kind) >= 0) this.#flip(base, lane);
      }
      const lane = lanes[place] ?? 0;
      if (!this.#isDone(base, lane)) break;
      this.#flip(base, lane);
    }
    this.#stack[base + PLACE] = place;
    if (place > this.reached) {
      this.reached = place;
      this.states = [];
    }
    if (place === this.reached && this.states.length < STATES_KEPT && !this.states.includes(state))
      this.states.push(state);
  }

  #isDone(base: number, lane: number): boolean {
    return ((this.#stack[base + LANES + (lane >>> 5)] ?? 0) & (1 << (lane & 31))) !== 0;
  }

  #flip(base: number, lane: number): void {
    const at = base + LANES + (lane >>> 5);
    this.#stack[at] = (this.#stack[at] ?? 0) ^ (1 << (lane & 31));
  }
}
