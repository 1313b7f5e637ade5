import type { Budget } from '../budget.ts';
import type { Operation } from '../operation.ts';
import type { Value } from '../value.ts';
import type { ObjectModel } from './object-model.ts';
import { layOut, type Step } from './schedule.ts';
import { Search, type SearchEnd } from './search.ts';
import { shrink } from './shrink.ts';
import { Transitions } from './transitions.ts';

/** Time limit for shrinking a counterexample. */
const SHRINK_MS = 1000;

/** The result of the search on one object. */
export interface ObjectCheck {
  end: SearchEnd;
  /** The length of the longest linearizable prefix found, and the number of operations to order. */
  ordered: number;
  total: number;
}

/** Why a history has no linearization. */
export interface Contradiction {
  /** The first operation that cannot be linearized. */
  stuck: Operation;
  /** Some of the states that the object could have at that point. */
  states: Value[];
  /** The smallest contradictory set of operations found. It includes `stuck`. */
  operations: Operation[];
}

/** The operations on one object, prepared for the search. */
export class ObjectHistory {
  readonly #steps: Step[];
  readonly #transitions: Transitions;
  readonly #initial: number;
  #search: Search | undefined;

  /** @param operations the operations that may have taken effect */
  constructor(operations: readonly Operation[], model: ObjectModel) {
    this.#transitions = new Transitions(model);
    this.#initial = this.#transitions.stateOf(model.initial);
    this.#steps = operations.map((operation) => {
      const action = model.actionOf(operation);
      return {
        operation,
        kind: this.#transitions.kindOf(action),
        reads: model.reads(action),
        calledAt: operation.invoked ? operation.calledAt : -1,
        endedAt: operation.endedAt,
        optional: false,
      };
    });
  }

  /** Searches for a linearization. */
  async check(budget: Budget): Promise<ObjectCheck> {
    const schedule = layOut(this.#steps);
    if (schedule === undefined) return { end: 'full', ordered: 0, total: this.#steps.length };
    const search = new Search(schedule, this.#transitions, this.#initial);
    this.#search = search;
    let end: SearchEnd = 'late';
    while (end === 'late') {
      end = search.run(budget.sliceEndMs, budget.maxBytes);
      if (end === 'late' && budget.isSpent) break;
      if (budget.isDue) await budget.pause();
    }
    return { end, ordered: search.reached, total: schedule.steps.length };
  }

  /** Builds a counterexample after {@link check} returned `impossible`. */
  async explain(budget: Budget): Promise<Contradiction | undefined> {
    const whole = this.#search;
    const stuck = whole?.schedule.steps[whole.reached];
    if (whole === undefined || stuck === undefined) return undefined;
    const kept = await shrink(this.#steps, stuck, this.#transitions, this.#initial, budget.part(SHRINK_MS));
    return {
      stuck: stuck.operation,
      states: whole.states.map((state) => this.#transitions.valueOf(state)),
      operations: kept.map(({ operation }) => operation),
    };
  }
}
