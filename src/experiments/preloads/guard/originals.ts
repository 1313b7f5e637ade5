/** Knows which paths existed before an experiment, and how its runs without faults leave them. */

import { readdirSync, realpathSync, type Stats } from 'node:fs';
import { join } from 'node:path';
import { orUndefined } from '../../machine/or-undefined.ts';

const MAX_LISTED = 10_000;
const MAX_REMEMBERED = 200_000;
const UNLISTED = new Set(['node_modules', '.git']);

/**
 * What a run without faults does to a path that it empties, replaces, moves or removes.
 * - `cleared`: the path ends up missing or empty, as a lock file does.
 * - `rewritten`: the path ends up complete.
 * - `borrowed`: the path has other content for a while, and then gets its old content back.
 * - `varies`: runs differ.
 */
export type Habit = 'cleared' | 'rewritten' | 'borrowed' | 'varies';

export class Originals {
  readonly #startMs = Date.now();
  readonly #existed = new Map<string, boolean>();
  readonly #habits = new Map<string, Habit>();

  /**
   * Lists the working folder, since a file that `sed -i` or `git checkout` replaces looks new afterward.
   * @param logs the followed files. They do not count, since old lines that were put back would be recorded as new.
   */
  constructor(home: string, logs: readonly string[]) {
    for (const log of logs) this.#existed.set(orUndefined(() => realpathSync.native(log)) ?? log, false);
    const folders = [orUndefined(() => realpathSync.native(home)) ?? home];
    for (const folder of folders)
      for (const entry of orUndefined(() => readdirSync(folder, { withFileTypes: true })) ?? []) {
        if (this.#existed.size >= MAX_LISTED) return;
        const path = join(folder, entry.name);
        this.#existed.getOrInsert(path, true);
        if (entry.isDirectory() && !UNLISTED.has(entry.name)) folders.push(path);
      }
  }

  /**
   * Whether a path existed before the experiment. The first answer is remembered.
   * @param stats describes what is at the path now
   */
  has(path: string, stats: Stats | undefined): boolean {
    // A file system without times of birth gives 0.
    const existed = this.#existed.get(path) ?? (stats !== undefined && stats.birthtimeMs < this.#startMs + 1);
    if (existed || this.#existed.size < MAX_REMEMBERED) this.#existed.set(path, existed);
    return existed;
  }

  /** Undefined if no run without faults has destroyed the path. */
  habitOf(path: string): Habit | undefined {
    return this.#habits.get(path);
  }

  noteHabit(path: string, habit: Habit): void {
    this.#habits.set(path, (this.#habits.get(path) ?? habit) === habit ? habit : 'varies');
  }
}
