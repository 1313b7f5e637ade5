/**
 * Encodes the operations on one object as integers and flat arrays, so that the search for a linearization (a
 * valid sequential order) is fast. A step is an operation in this encoding, and an action is its function
 * with the arguments and the result. An indeterminate step never completed, so it may or may not have taken
 * effect. The byte counts are rough estimates for the memory limit.
 */
import type { ClientOperation } from '../operation.ts';
import { canonicalize, type HistoryValue } from '../value.ts';
import type { ModelAction, ObjectModel } from './models.ts';

const IMPOSSIBLE = -1;

/** Interns the states and actions of an object as integers, and memoizes the transitions. */
export class Transitions {
  readonly #model: ObjectModel;
  readonly #states: HistoryValue[] = [];
  readonly #stateIds = new Map<string, number>();
  readonly #actions: ModelAction[] = [];
  readonly #actionIds = new Map<string, number>();
  readonly #next: Map<number, number>[] = [];
  /** Estimated memory use of the states. */
  bytes = 0;

  constructor(model: ObjectModel) {
    this.#model = model;
  }

  internState(value: HistoryValue): number {
    const name = canonicalize(value);
    let id = this.#stateIds.get(name);
    if (id === undefined) {
      id = this.#states.push(value) - 1;
      this.#stateIds.set(name, id);
      this.#next.push(new Map());
      this.bytes += name.length * 3 + 300;
    }
    return id;
  }

  stateValue(state: number): HistoryValue {
    return this.#states[state] ?? null;
  }

  /** Equal actions get the same id. */
  internAction(action: ModelAction): number {
    const { f, input, output } = action;
    const name = `${f} ${canonicalize(input)} ${output === undefined ? '?' : canonicalize(output)}`;
    const id = this.#actionIds.getOrInsertComputed(name, () => this.#actions.push(action) - 1);
    return id;
  }

  /** The state after an action, or -1 if the action is illegal. */
  next(state: number, actionId: number): number {
    const known = this.#next[state]?.get(actionId);
    if (known !== undefined) return known;
    const action = this.#actions[actionId];
    const value = action && this.#model.apply(this.stateValue(state), action);
    const next = value === undefined ? IMPOSSIBLE : this.internState(value);
    this.#next[state]?.set(actionId, next);
    return next;
  }
}

/** Memory limit on the number of pending steps, summed over all completions. */
const MAX_PENDING = 20_000_000;

/** An operation on one object, encoded for the search. */
export interface ScheduledOperation {
  operation: ClientOperation;
  /** From {@link Transitions}. */
  actionId: number;
  isReadOnly: boolean;
  calledAt: number;
  /** `Infinity` for an indeterminate step, which may take effect at any later time or never. */
  endedAt: number;
  /** The step completed, but the search may skip it. */
  optional: boolean;
}

/**
 * Steps in completion order. At position k, all steps that completed earlier are linearized. `pending` from
 * `from[k]` to `from[k + 1]` lists the steps in flight when step k completed, in completion order, with the
 * read-only ones from `readsFrom[k]` on. Concurrent steps have distinct bits, so a set of pending steps is a
 * small bit set.
 */
export interface Schedule {
  steps: readonly ScheduledOperation[];
  bits: Int32Array;
  bitCount: number;
  from: Int32Array;
  readsFrom: Int32Array;
  pending: Int32Array;
  /** For each action with indeterminate steps: their invocation times, ascending. */
  indeterminate: readonly { actionId: number; calls: readonly number[] }[];
}

/** Returns undefined if too many steps are concurrent. */
export function buildSchedule(all: readonly ScheduledOperation[]): Schedule | undefined {
  const needed = all.filter(
    ({ isReadOnly, optional, endedAt }) => !(isReadOnly && (optional || endedAt === Infinity)),
  );
  const steps = needed.filter(({ endedAt }) => endedAt !== Infinity).sort((a, b) => a.endedAt - b.endedAt);
  const byCall = steps.map((_step, i) => i).sort((a, b) => calledAt(steps, a) - calledAt(steps, b));
  const bits = new Int32Array(steps.length);
  const from = new Int32Array(steps.length + 1);
  const readsFrom = new Int32Array(steps.length);
  const pending: number[] = [];
  const active: number[] = [];
  const free: number[] = [];
  let bitCount = 0;
  let called = 0;
  for (const [position, step] of steps.entries()) {
    for (; called < byCall.length; called++) {
      const index = byCall[called] ?? 0;
      if (calledAt(steps, index) > step.endedAt) break;
      bits[index] = free.pop() ?? bitCount++;
      let at = active.length;
      while (at > 0 && (active[at - 1] ?? 0) > index) at -= 1;
      active.splice(at, 0, index);
    }
    from[position] = pending.length;
    if (pending.length + active.length > MAX_PENDING) return undefined;
    for (const index of active) if (steps[index]?.isReadOnly === false) pending.push(index);
    readsFrom[position] = pending.length;
    for (const index of active) if (steps[index]?.isReadOnly === true) pending.push(index);
    active.shift();
    free.push(bits[position] ?? 0);
  }
  from[steps.length] = pending.length;
  return {
    steps,
    bits,
    bitCount,
    from,
    readsFrom,
    pending: Int32Array.from(pending),
    indeterminate: groupIndeterminate(needed),
  };
}

function calledAt(steps: readonly ScheduledOperation[], index: number): number {
  return steps[index]?.calledAt ?? 0;
}

function groupIndeterminate(steps: readonly ScheduledOperation[]): Schedule['indeterminate'] {
  const indeterminate = steps.filter(({ endedAt }) => endedAt === Infinity);
  return [...Map.groupBy(indeterminate, ({ actionId }) => actionId)].map(([actionId, same]) => ({
    actionId,
    calls: same.map((step) => step.calledAt).sort((a, b) => a - b),
  }));
}

/**
 * Tracks how many indeterminate steps of each action have taken effect. Equal steps are used in invocation order,
 * so a count identifies them. Each vector of counts is interned as an id.
 */
export class IndeterminateCounts {
  readonly #indeterminate: Schedule['indeterminate'];
  readonly #counts: number[][];
  readonly #ids = new Map<string, number>();
  readonly #successors: number[][] = [[]];

  constructor(indeterminate: Schedule['indeterminate']) {
    this.#indeterminate = indeterminate;
    this.#counts = [indeterminate.map(() => 0)];
    this.#ids.set(String(this.#counts[0]), 0);
  }

  get bytes(): number {
    return this.#counts.length * (this.#indeterminate.length * 24 + 120);
  }

  /** Whether an unused step of the action at `index` was invoked before `time`. */
  has(used: number, index: number, time: number): boolean {
    const call = this.#indeterminate[index]?.calls[this.#counts[used]?.[index] ?? 0];
    return call !== undefined && call < time;
  }

  /**
   * Whether no count of `few` exceeds that of `many`. Then anything possible after `many` is possible after `few`.
   */
  isSubset(few: number, many: number): boolean {
    if (few === many) return true;
    const more = this.#counts[many] ?? [];
    const less = this.#counts[few] ?? [];
    for (let i = 0; i < less.length; i++) if ((less[i] ?? 0) > (more[i] ?? 0)) return false;
    return true;
  }

  /** The id of the counts after one more step of the action at `index`. */
  use(used: number, index: number): number {
    const known = this.#successors[used]?.[index];
    if (known !== undefined) return known;
    const counts = [...(this.#counts[used] ?? [])];
    counts[index] = (counts[index] ?? 0) + 1;
    const name = String(counts);
    let id = this.#ids.get(name);
    if (id === undefined) {
      id = this.#counts.push(counts) - 1;
      this.#ids.set(name, id);
      this.#successors.push([]);
    }
    const row = this.#successors[used];
    if (row !== undefined) row[index] = id;
    return id;
  }
}
