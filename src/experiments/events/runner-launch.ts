/** How a command has started a test runner, as the runner's preload saw it. */

export type RunnerName = 'node' | 'vitest' | 'jest' | 'mocha' | 'ava' | 'tap' | 'pytest' | 'unittest' | 'go';

export interface RunnerLaunch {
  readonly runner: RunnerName;
  /** The runtime's path, and the words before the runner's own arguments. For `node --test`, all options of Node.js. */
  readonly program: readonly string[];
  readonly args: readonly string[];
  readonly folder: string;
  /** The variables that the runner has beyond the command's own, without the preloads. Not masked. */
  readonly variables: Readonly<Record<string, string>>;
  /** The `node_modules/.bin` from which the runner's tests have started a program. */
  readonly localPrograms?: string;
}
