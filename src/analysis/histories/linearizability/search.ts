/**
 * The depth-first search for a linearization: a sequential order of a history's operations (steps) that
 * explains their results. A pending step is in flight at the current position of the schedule. An
 * indeterminate step never completed, so it may take effect at any later time, or never.
 */
import { IndeterminateCounts, type Schedule, type Transitions } from './schedule.ts';

export type SearchOutcome = 'found' | 'impossible' | 'timeout' | 'out-of-memory';

/** Offsets in a stack frame. The frame's last two slots follow the bits of the steps. */
const POSITION = 0;
const STATE = 1;
const BITS = 2;
const POINTS_PER_LIMIT_CHECK = 2048;
/** The most possible states that are kept to explain a violation. */
const MAX_STATES = 6;

/**
 * Searches for a sequential order of steps that respects real time and the model. This is the algorithm of Wing
 * and Gong ("Testing and verifying concurrent objects", 1993) with Lowe's memoization ("Testing for
 * linearizability", 2017). A point in the search is the first step not yet linearized, the set of pending steps
 * that are, and the state. Reads are linearized as soon as they match the state, which excludes no solution.
 */
export class LinearizationSearch {
  readonly schedule: Schedule;
  readonly isRelaxed: boolean;
  readonly #transitions: Transitions;
  readonly #counts: IndeterminateCounts;
  readonly #visited: TupleSet;
  /** For each visited point, the counts of indeterminate steps that it was visited with. */
  readonly #tried: number[][] = [];
  /** Slots per stack frame: the point, the indeterminate steps used, and the next choice to try. */
  readonly #width: number;
  #stack: Int32Array;
  #depth = 0;
  /** With indeterminate steps: how often a point was looked up, or compared with an earlier visit. */
  work = 0;
  /** The furthest position in the schedule that any order reached. */
  reached = 0;
  /** Some of the states possible at that position. */
  states: number[] = [];

  /**
   * @param isRelaxed whether an indeterminate step may take effect any number of times. The search then need not tell
   * apart the subsets of them that were used, and its `impossible` still holds for the history, but not its `found`.
   */
  constructor(schedule: Schedule, transitions: Transitions, initial: number, isRelaxed = false) {
    this.schedule = schedule;
    this.isRelaxed = isRelaxed;
    this.#transitions = transitions;
    this.#counts = new IndeterminateCounts(schedule.indeterminate);
    const words = Math.max(1, Math.ceil(schedule.bitCount / 32));
    this.#width = BITS + words + 2;
    this.#visited = new TupleSet(BITS + words);
    this.#stack = new Int32Array(this.#width * 256);
    this.#stack[STATE] = initial;
    this.#linearizeReads(0);
    this.#depth = 1;
  }

  /** Runs until the result is known or the time or memory limit is reached. It can be resumed after a timeout. */
  run(untilMs: number, maxBytes: number): SearchOutcome {
    const { steps } = this.schedule;
    for (let points = 1; this.#depth > 0; points++) {
      if (this.#at(this.#depth - 1, POSITION) === steps.length) return 'found';
      if (points % POINTS_PER_LIMIT_CHECK === 0) {
        if (performance.now() > untilMs) return 'timeout';
        if (this.#bytes > maxBytes) return 'out-of-memory';
      }
      this.#advance();
    }
    return 'impossible';
  }

  get #bytes(): number {
    return this.#visited.bytes + this.#counts.bytes + this.#tried.length * 40 + this.#transitions.bytes;
  }

  #at(depth: number, part: number): number {
    return this.#stack[depth * this.#width + part] ?? 0;
  }

  /** Tries the remaining choices of the top frame, and backtracks if there are none. */
  #advance(): void {
    const { from, readsFrom, pending, steps, bits, indeterminate } = this.schedule;
    const top = this.#depth - 1;
    const base = top * this.#width;
    const position = this.#at(top, POSITION);
    const state = this.#at(top, STATE);
    const first = from[position] ?? 0;
    const inFlight = (readsFrom[position] ?? 0) - first;
    const step = steps[position];
    const choices = inFlight + indeterminate.length + 1;
    const choiceAt = base + this.#width - 1;
    const seen = this.#beforeUnseenSteps(top);
    for (let choice = this.#stack[choiceAt] ?? 0; choice < choices; choice++) {
      let next = state;
      let used = this.#at(top, this.#width - 2);
      let bit = -1;
      let actionId = -1;
      if (choice < inFlight) {
        const index = pending[first + choice] ?? 0;
        bit = bits[index] ?? 0;
        if (this.#isDone(base, bit)) continue;
        actionId = steps[index]?.actionId ?? 0;
        next = this.#transitions.next(state, actionId);
      } else if (choice < choices - 1) {
        const index = choice - inFlight;
        if (!this.#counts.has(used, index, step?.endedAt ?? 0)) continue;
        actionId = indeterminate[index]?.actionId ?? 0;
        next = this.#transitions.next(state, actionId);
        // An indeterminate step that changes nothing can be treated as never having happened.
        if (next === state) continue;
      } else if (step?.optional === true) bit = bits[position] ?? 0;
      else continue;
      if (next < 0) continue;
      // Indeterminate steps that this step overwrites before any read has seen them are treated as unused
      // again.
      if (seen < top && actionId >= 0 && this.#transitions.next(this.#at(seen, STATE), actionId) === next)
        used = this.#at(seen, this.#width - 2);
      if (bit < 0 && !this.isRelaxed) used = this.#counts.use(used, choice - inFlight);
      this.#stack[choiceAt] = choice + 1;
      if (this.#push(next, used, bit)) return;
    }
    this.#depth -= 1;
  }

  /** The depth before the last steps that were all indeterminate, and let no read be linearized. */
  #beforeUnseenSteps(top: number): number {
    if (this.schedule.indeterminate.length === 0) return top;
    for (let depth = top; depth > 0; depth--)
      for (let part = 0; part < this.#width - 2; part++)
        if (part !== STATE && this.#at(depth, part) !== this.#at(depth - 1, part)) return depth;
    return 0;
  }

  /** Pushes the point that a choice leads to, unless it was already visited. */
  #push(state: number, used: number, bit: number): boolean {
    const width = this.#width;
    const base = this.#depth * width;
    if (base + width > this.#stack.length) this.#stack = doubleCapacity(this.#stack);
    this.#stack.copyWithin(base, base - width, base);
    this.#stack[base + STATE] = state;
    this.#stack[base + width - 2] = used;
    this.#stack[base + width - 1] = 0;
    if (bit >= 0) this.#flip(base, bit);
    this.#linearizeReads(base);
    if (!this.#isNew(base, used)) return false;
    this.#depth += 1;
    return true;
  }

  /** False if the point was already visited with a subset of these indeterminate steps. */
  #isNew(base: number, used: number): boolean {
    const { size } = this.#visited;
    const point = this.#visited.add(this.#stack, base);
    if (this.schedule.indeterminate.length === 0) return point === size;
    const tried = this.#tried[point];
    this.work += 1 + (tried?.length ?? 0);
    if (tried === undefined) this.#tried.push([used]);
    else if (tried.some((few) => this.#counts.isSubset(few, used))) return false;
    else tried.push(used);
    return true;
  }

  /** Linearizes the reads that match the state, and advances past linearized steps. */
  #linearizeReads(base: number): void {
    const { from, readsFrom, pending, steps, bits } = this.schedule;
    const state = this.#stack[base + STATE] ?? 0;
    let position = this.#stack[base + POSITION] ?? 0;
    for (; position < steps.length; position++) {
      for (let i = readsFrom[position] ?? 0; i < (from[position + 1] ?? 0); i++) {
        const index = pending[i] ?? 0;
        const step = steps[index];
        const bit = bits[index] ?? 0;
        if (step === undefined || this.#isDone(base, bit)) continue;
        if (this.#transitions.next(state, step.actionId) >= 0) this.#flip(base, bit);
      }
      const bit = bits[position] ?? 0;
      if (!this.#isDone(base, bit)) break;
      this.#flip(base, bit);
    }
    this.#stack[base + POSITION] = position;
    if (position > this.reached) {
      this.reached = position;
      this.states = [];
    }
    if (position === this.reached && this.states.length < MAX_STATES && !this.states.includes(state))
      this.states.push(state);
  }

  #isDone(base: number, bit: number): boolean {
    return ((this.#stack[base + BITS + (bit >>> 5)] ?? 0) & (1 << (bit & 31))) !== 0;
  }

  #flip(base: number, bit: number): void {
    const at = base + BITS + (bit >>> 5);
    this.#stack[at] = (this.#stack[at] ?? 0) ^ (1 << (bit & 31));
  }
}

/** A hash set of fixed-width integer tuples that gives each an id. Flat arrays keep millions of them cheap. */
class TupleSet {
  readonly #width: number;
  #tuples: Int32Array;
  /** Tuple id plus one; 0 is empty. The length is a power of two, and the table is at most half full. */
  #slots = new Int32Array(1024);
  size = 0;

  constructor(width: number) {
    this.#width = width;
    this.#tuples = new Int32Array(width * 512);
  }

  get bytes(): number {
    return this.#tuples.byteLength + this.#slots.byteLength;
  }

  /** Adds the tuple at `from` in `source` and returns its id. Ids are assigned in insertion order. */
  add(source: Int32Array, from: number): number {
    const width = this.#width;
    const mask = this.#slots.length - 1;
    let slot = hash(source, from, width) & mask;
    for (let entry = this.#slots[slot] ?? 0; entry > 0; entry = this.#slots[slot] ?? 0) {
      if (this.#equals(entry - 1, source, from)) return entry - 1;
      slot = (slot + 1) & mask;
    }
    if ((this.size + 1) * width > this.#tuples.length) this.#tuples = doubleCapacity(this.#tuples);
    for (let i = 0; i < width; i++) this.#tuples[this.size * width + i] = source[from + i] ?? 0;
    this.size += 1;
    this.#slots[slot] = this.size;
    if (this.size * 2 > this.#slots.length) this.#rehash();
    return this.size - 1;
  }

  #equals(index: number, source: Int32Array, from: number): boolean {
    const at = index * this.#width;
    for (let i = 0; i < this.#width; i++) if (this.#tuples[at + i] !== source[from + i]) return false;
    return true;
  }

  #rehash(): void {
    this.#slots = new Int32Array(this.#slots.length * 2);
    const mask = this.#slots.length - 1;
    for (let index = 0; index < this.size; index++) {
      let slot = hash(this.#tuples, index * this.#width, this.#width) & mask;
      while (this.#slots[slot] !== 0) slot = (slot + 1) & mask;
      this.#slots[slot] = index + 1;
    }
  }
}

/** A copy with twice the capacity. */
function doubleCapacity(numbers: Int32Array): Int32Array {
  const larger = new Int32Array(numbers.length * 2);
  larger.set(numbers);
  return larger;
}

/** Multiply and shift, as in MurmurHash3. */
function hash(source: Int32Array, from: number, width: number): number {
  let sum = 0x9747b28c;
  for (let i = 0; i < width; i++) {
    const part = Math.imul(source[from + i] ?? 0, 0xcc9e2d51);
    sum = Math.imul(sum ^ ((part << 15) | (part >>> 17)), 0x85ebca6b);
    sum ^= sum >>> 13;
  }
  return sum ^ (sum >>> 16);
}
