/** The code for a runner whose lines mean nothing one by one, such as one that spreads a test's name over several. */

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
