/**
 * Tracks a path that existed before the experiment, from the operation that destroys it until the run ends, and decides
 * whether a delay has damaged it. `cutMs` is the time from which processes were being ended because of a delay.
 */

import type { Stats } from 'node:fs';
import { filesWrittenBy } from '../../machine/process-state.ts';
import { type Copy, fingerprintOf, statsOf, versionOf } from './copies.ts';
import type { Habit } from './originals.ts';
import type { Writer } from './writer.ts';

export class GuardedPath {
  readonly path: string;
  /** The saved copy. Undefined in a run without faults, and if the path was too large to save. */
  copy: Copy | undefined;
  /** Set if the path could not be saved, so that its writers must not be delayed. */
  isUnsaved = false;
  movedTo: string | undefined;
  /** The processes that have changed the path or were about to, and the process that changed it last. */
  readonly writers = new Set<Writer>();
  lastWriter: Writer | undefined;
  /** Whether the last writer had the file open when it was last sampled. Preloads do not report a close. */
  isOpen: boolean | undefined;
  /** Whether this is the first time in this run that the path is saved. */
  isFirstCopy = true;
  /** Whether the path has at some point been complete with other content, such as a test's fixture. */
  hadStandIn = false;
  readonly #stats: Stats;
  readonly #fingerprint: string | undefined;
  #leftAs: string | undefined;

  /** @param isCompared whether to take a fingerprint, so that later content can be compared with the present content */
  constructor(path: string, stats: Stats, isCompared: boolean) {
    this.path = path;
    this.#stats = stats;
    this.#fingerprint = isCompared ? fingerprintOf(path, stats) : undefined;
  }

  /** Whether the content differs from the original. */
  get differs(): boolean {
    const now = statsOf(this.path);
    return now === undefined || fingerprintOf(this.path, now) !== this.#fingerprint;
  }

  /** Whether the path exists, and no process is writing it or was killed while writing it. */
  isWhole(cutMs: number): boolean {
    const writer = this.lastWriter;
    if (this.#isCleared) return false;
    // A new folder at the same path lacks the content that could not be saved.
    if (this.isUnsaved && this.#stats.isDirectory()) return this.#isSameFolder;
    if (writer === undefined || writer.isGone) return !this.#isHalfWritten(cutMs);
    return !writer.isFilling(this.path) && !filesWrittenBy(writer.pid)?.has(this.path);
  }

  /** Notes the file's version when its last writer ends, to tell later whether another program has written it since. */
  noteLeft(): void {
    this.#leftAs = versionOf(statsOf(this.path));
  }

  /** Whether a delay has left the path missing, moved, empty or half written. */
  isDamaged(habit: Habit | undefined, cutMs: number): boolean {
    if (versionOf(statsOf(this.path)) === versionOf(this.#stats)) return false;
    const hasLostWriter = this.writers.values().some((writer) => writer.cutShort(cutMs));
    // A crash skips the test's clean-up, which is assumed to restore the file unless a run without faults showed
    // otherwise.
    const isBorrowed = habit
      ? habit === 'borrowed'
      : this.isFirstCopy && this.lastWriter?.hasCrashed === true;
    if (!this.#isCleared) return this.#isHalfWritten(cutMs) || (isBorrowed && hasLostWriter && this.differs);
    // One process may remove a file that a second was to write, and the second may have ended before writing.
    const isNeeded = habit === 'rewritten' || habit === 'borrowed';
    return (
      hasLostWriter || (isNeeded && cutMs < Infinity && this.writers.values().every((one) => one.isGone))
    );
  }

  /** What this run, which had no faults, has done to the path. */
  get habit(): Habit {
    return this.#isCleared ? 'cleared' : this.hadStandIn && !this.differs ? 'borrowed' : 'rewritten';
  }

  get #isCleared(): boolean {
    const now = statsOf(this.path);
    return now === undefined || (now.isFile() && now.size === 0 && this.#stats.size > 0);
  }

  /** A file system may give a new folder the inode of the one that was just removed. */
  get #isSameFolder(): boolean {
    const now = statsOf(this.path);
    return now?.ino === this.#stats.ino && now.birthtimeMs === this.#stats.birthtimeMs;
  }

  #isHalfWritten(cutMs: number): boolean {
    const [writer, now] = [this.lastWriter, statsOf(this.path)];
    if (writer?.cutShort(cutMs) !== 'killed' || !now?.isFile() || versionOf(now) !== this.#leftAs)
      return false;
    return this.isOpen === true || writer.isFilling(this.path);
  }
}
