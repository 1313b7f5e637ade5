/** How a command has started a test runner, as the runner's preload saw it. */

export type RunnerName = 'node' | 'vitest' | 'jest' | 'mocha' | 'ava' | 'tap' | 'pytest' | 'unittest' | 'go';

export interface RunnerLaunch {
  readonly runner: RunnerName;
  /** The path of its runtime, and the words up to its own arguments. For `node --test` these are all its options. */
  readonly program: readonly string[];
  readonly args: readonly string[];
  readonly folder: string;
  /** Those that it has beyond the command's own, without the preloads. Not masked. */
  readonly variables: Readonly<Record<string, string>>;
  /** The `node_modules/.bin` from which its tests have started a program. */
  readonly localPrograms?: string;
}
