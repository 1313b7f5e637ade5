/** Takes back what was changed in the runtime, where the watch ends before its thread does. */

/** Undefined in a preload, which stays. */
let steps: Set<Undo> | undefined;

interface Undo {
  /** A socket or a handle that is collected needs nothing. */
  readonly owner: WeakRef<object>;
  run(owner: object): void;
}

export function recordChanges(): void {
  steps = new Set();
}

/** @param run must not refer to the owner other than by its parameter */
export function onUndo<Owner extends object>(owner: Owner, run: (owner: Owner) => void): void {
  steps?.add({ owner: new WeakRef(owner), run: run as Undo['run'] });
}

/** For an object that cannot work without its changes any more. */
export function keepChanges(owner: object): void {
  for (const step of steps ?? []) if (step.owner.deref() === owner) steps?.delete(step);
}

export function undoChanges(): void {
  for (const { owner, run } of [...(steps ?? [])].reverse()) {
    const alive = owner.deref();
    if (alive) run(alive);
  }
  steps = undefined;
}

/** Sets a property. If the program has replaced it in turn by the time of the undoing, its value stays. */
export function replace(owner: object, name: PropertyKey, value: object): void {
  const before = Reflect.getOwnPropertyDescriptor(owner, name);
  Reflect.defineProperty(owner, name, { value, writable: true, ...(!before && { configurable: true }) });
  if (steps) onUndo(owner, restorer(name, new WeakRef(value), before));
}

function restorer(
  name: PropertyKey,
  ours: WeakRef<object>,
  before: PropertyDescriptor | undefined,
): (owner: object) => void {
  return (owner) => {
    if (Reflect.get(owner, name) !== ours.deref()) return;
    if (before) Reflect.defineProperty(owner, name, before);
    else Reflect.deleteProperty(owner, name);
  };
}
