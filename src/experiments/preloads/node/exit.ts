/** Finishes what is held when a thread exits. */

const actions = new Set<() => void>();

/** Whether the event loop has had its last turn. A test may emit `exit` without that. */
export function isExiting(): boolean {
  return Reflect.get(process, '_exiting') === true;
}

/** The action runs before the program's own listeners, which may clean up after it. Returns what cancels it. */
export function atExit(action: () => void): () => void {
  if (actions.size === 0) process.prependListener('exit' as 'beforeExit', runAll);
  actions.add(action);
  return () => {
    if (actions.delete(action) && actions.size === 0) process.off('exit', runAll);
  };
}

function runAll(): void {
  if (isExiting()) for (const action of actions) action();
}
