/**
 * A *dialect* is the code for a test runner whose lines cannot be understood one at a time by the regular
 * expressions of `patterns/runners.yaml`, for example because a test's name spans several lines.
 */

import type { RunnerLine } from '../runners.ts';

export interface Dialect {
  /** Whether the output so far is this runner's. A marker such as `3 tests passed` does not prove that. */
  readonly isRecognized: boolean;
  /**
   * What a line means after the lines before it.
   * @param match what the line means by itself, according to `runners.yaml`
   */
  read(text: string, match: RunnerLine | undefined): RunnerLine | undefined;
}
