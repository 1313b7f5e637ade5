/**
 * Tracks which operation of a race is running, since both share one thread. A task is an operation's number, which
 * follows its asynchronous calls. Each task is reported as a thread of its own.
 */

import type { AsyncLocalStorage } from 'node:async_hooks';

let tasks: AsyncLocalStorage<number | undefined> | undefined;

export function setTasks(given: typeof tasks): void {
  tasks = given;
}

/** Undefined outside a race in this thread, and for work that belongs to no operation. */
export function currentTask(): number | undefined {
  return tasks?.getStore();
}

export function inTask<Result>(task: number | undefined, run: () => Result): Result {
  return tasks ? tasks.run(task, run) : run();
}
