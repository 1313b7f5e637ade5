/** Tells whose work is running, where several operations share one thread. Each is reported as a thread of its own. */

import type { AsyncLocalStorage } from 'node:async_hooks';

let tasks: AsyncLocalStorage<number | undefined> | undefined;

export function setTasks(given: typeof tasks): void {
  tasks = given;
}

/** Undefined in a preload, and for work that belongs to no operation. */
export function currentTask(): number | undefined {
  return tasks?.getStore();
}

export function inTask<Result>(task: number | undefined, run: () => Result): Result {
  return tasks ? tasks.run(task, run) : run();
}
