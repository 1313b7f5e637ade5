/** Runs actions when the thread exits, so that writes which a fault has delayed are completed and not lost. */

const actions = new Set<() => void>();

/** Whether the event loop has had its last turn. A test may emit `exit` without that. */
export function isExiting(): boolean {
  return Reflect.get(process, '_exiting') === true;
}

/**
 * Registers an action, which runs before the program's own exit listeners, since those may clean up. Returns a
 * function that cancels it.
 */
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
