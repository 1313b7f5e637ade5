import { identityOf, type Value } from '../value.ts';
import type { Action, ObjectModel } from './object-model.ts';

const IMPOSSIBLE = -1;

/** Interns the states and actions of an object as integers, and memoizes the transitions. */
export class Transitions {
  readonly #model: ObjectModel;
  readonly #states: Value[] = [];
  readonly #stateIds = new Map<string, number>();
  readonly #kinds: Action[] = [];
  readonly #kindIds = new Map<string, number>();
  readonly #next: Map<number, number>[] = [];
  /** Estimated memory use of the states. */
  bytes = 0;

  constructor(model: ObjectModel) {
    this.#model = model;
  }

  stateOf(value: Value): number {
    const name = identityOf(value);
    let id = this.#stateIds.get(name);
    if (id === undefined) {
      id = this.#states.push(value) - 1;
      this.#stateIds.set(name, id);
      this.#next.push(new Map());
      this.bytes += name.length * 3 + 300;
    }
    return id;
  }

  valueOf(state: number): Value {
    return this.#states[state] ?? null;
  }

  /** Equal actions get the same id. */
  kindOf(action: Action): number {
    const { f, input, output } = action;
    const name = `${f} ${identityOf(input)} ${output === undefined ? '?' : identityOf(output)}`;
    let id = this.#kindIds.get(name);
    if (id === undefined) {
      id = this.#kinds.push(action) - 1;
      this.#kindIds.set(name, id);
    }
    return id;
  }

  /** The state after an action, or -1 if the action is illegal. */
  next(state: number, kind: number): number {
    const known = this.#next[state]?.get(kind);
    if (known !== undefined) return known;
    const action = this.#kinds[kind];
    const value = action && this.#model.apply(this.valueOf(state), action);
    const next = value === undefined ? IMPOSSIBLE : this.stateOf(value);
    this.#next[state]?.set(kind, next);
    return next;
  }
}
