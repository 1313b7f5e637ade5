/**
 * Records the patches made to Node.js and its objects, and takes them back. This is for `race`, which watches a
 * test's own thread only for a while.
 */

/** Undefined when nothing is recorded, as in a program that is watched for its whole life. */
let steps: Set<Undo> | undefined;

interface Undo {
  /** The patched object. It is held weakly, since a collected socket or handle needs no undoing. */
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

/** Exempts an object from the undoing, because it can no longer work without its patches. */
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

/**
 * Sets a property, and records how to undo that. If the program later replaces the property too, the program's value
 * stays.
 */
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
