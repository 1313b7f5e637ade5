/** Tracks the test runners of the current run: how each was started, and whether `node:test` is still running tests. */

import { dirname } from 'node:path';
import type { RunnerLaunch } from '../events/runner-launch.ts';
import { preloadsHome } from './environment.ts';
import { LANGUAGES } from './languages.ts';
import type { ReportOf } from './protocol.ts';
import { type Environment, withoutPreload } from './settings.ts';
import { nodeRunnerIn, pythonRunnerIn } from './test-runners.ts';

interface Process {
  readonly pid: number;
  isReachable(): boolean;
}

export interface TestActivity {
  /** Whether a test is running, or a test file is loading. */
  readonly isBusy: boolean;
  /** When the last test ended, by `performance.now()`. Undefined if no process has reported the end of a test. */
  readonly idleSinceMs: number | undefined;
  /** Whether a process still runs whose tests are over. */
  readonly isLingering: boolean;
}

export class RunnerWatch {
  readonly #launches = new Map<Process, RunnerLaunch>();
  readonly #isBusy = new Map<Process, boolean>();
  #idleSinceMs: number | undefined;
  #given: Environment = {};

  get launches(): RunnerLaunch[] {
    return [...this.#launches.values()];
  }

  get activity(): TestActivity {
    const states = [...this.#isBusy].flatMap(([process, isBusy]) => (process.isReachable() ? [isBusy] : []));
    return {
      isBusy: states.includes(true),
      idleSinceMs: this.#idleSinceMs,
      isLingering: states.includes(false),
    };
  }

  /** @param given the variables of the command */
  beginRun(given: Environment): void {
    this.#launches.clear();
    this.#isBusy.clear();
    [this.#idleSinceMs, this.#given] = [undefined, given];
  }

  /**
   * Notes a new process. A process that starts while a runner is running belongs to that runner, even if the process is
   * a runner itself.
   */
  greet(process: Process, hello: ReportOf<'hello'>): void {
    const { argv, options = [], interpreter, parent, folder = '.', variables = [] } = hello;
    const [owner, outer] = this.#launches.entries().find(([one]) => one.isReachable()) ?? [];
    if (owner && outer) {
      const programs = dirname(argv[1] ?? '');
      if (programs.endsWith('/node_modules/.bin'))
        this.#launches.set(owner, { ...outer, localPrograms: programs });
      if (outer.runner === 'node' && parent === owner.pid) this.#isBusy.set(process, true);
      return;
    }
    const words = interpreter === undefined ? nodeRunnerIn(argv, options) : pythonRunnerIn(argv, interpreter);
    if (words === undefined) return;
    this.#launches.set(process, {
      ...words,
      folder,
      variables: this.addedAmong(Object.fromEntries(variables)),
    });
  }

  /** Notes a runner that has no preload. */
  add(launch: RunnerLaunch): void {
    this.#launches.set({ pid: 0, isReachable: () => false }, launch);
  }

  /** Returns the variables of a runner that the command lacked, or had with another value. */
  addedAmong(variables: RunnerLaunch['variables']): RunnerLaunch['variables'] {
    const added = Object.entries(variables)
      .map(([name, value]) => [name, ownValue(name, value)] as const)
      .filter(([name, value]) => value !== ownValue(name, this.#given[name] ?? ''));
    return Object.fromEntries(added);
  }

  hear(process: Process, { areRunning }: ReportOf<'tests'>): void {
    this.#isBusy.set(process, areRunning);
    if (!areRunning) this.#idleSinceMs = performance.now();
  }
}

function ownValue(name: string, value: string): string {
  const language = LANGUAGES.find(({ variable }) => variable === name);
  return language ? withoutPreload(language, value, preloadsHome()) : value;
}
