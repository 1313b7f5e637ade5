/** A path that existed before the experiment, from the step that destroys it until the end of the run. */

import type { Stats } from 'node:fs';
import { filesWrittenBy } from '../../machine/process-state.ts';
import { type Copy, fingerprintOf, statsOf, versionOf } from './copies.ts';
import type { Habit } from './originals.ts';
import type { Writer } from './writer.ts';

export class GuardedPath {
  readonly path: string;
  /** Undefined in a run without faults, and if it was too large. */
  copy: Copy | undefined;
  /** Set if it was too large, so that its writers must not be delayed. */
  isUnsaved = false;
  movedTo: string | undefined;
  /** The processes that have changed it or were about to, and the one that changed it last. */
  readonly writers = new Set<Writer>();
  lastWriter: Writer | undefined;
  /** Whether its last writer has it open, as far as was seen. Closing is not reported. */
  isOpen: boolean | undefined;
  /** Whether it has not been saved before in this run. */
  isFirstCopy = true;
  /** Whether it was whole with other content since. */
  hadStandIn = false;
  readonly #stats: Stats;
  readonly #fingerprint: string | undefined;
  #leftAs: string | undefined;

  /** @param isCompared whether its content will be compared with what it has now */
  constructor(path: string, stats: Stats, isCompared: boolean) {
    this.path = path;
    this.#stats = stats;
    this.#fingerprint = isCompared ? fingerprintOf(path, stats) : undefined;
  }

  /** Whether it has other content than it had. */
  get differs(): boolean {
    const now = statsOf(this.path);
    return now === undefined || fingerprintOf(this.path, now) !== this.#fingerprint;
  }

  /** Whether it is there, and nobody is amid writing it or was cut short at that. */
  isWhole(cutMs: number): boolean {
    const writer = this.lastWriter;
    if (this.#isCleared) return false;
    // A new folder in its place has nothing of what could not be saved.
    if (this.isUnsaved && this.#stats.isDirectory()) return this.#isSameFolder;
    if (writer === undefined || writer.isGone) return !this.#isHalfWritten(cutMs);
    return !writer.isFilling(this.path) && !filesWrittenBy(writer.pid)?.has(this.path);
  }

  /** Called when its last writer has ended, to tell later whether another program has written it since. */
  noteLeft(): void {
    this.#leftAs = versionOf(statsOf(this.path));
  }

  /** Whether a delay has left it missing, moved, empty or half written. */
  isDamaged(habit: Habit | undefined, cutMs: number): boolean {
    if (versionOf(statsOf(this.path)) === versionOf(this.#stats)) return false;
    const hasLostWriter = this.writers.values().some((writer) => writer.cutShort(cutMs));
    // Unless a run without faults has shown otherwise, the clean-up that a crash has skipped may have put it back.
    const isBorrowed = habit
      ? habit === 'borrowed'
      : this.isFirstCopy && this.lastWriter?.hasCrashed === true;
    if (!this.#isCleared) return this.#isHalfWritten(cutMs) || (isBorrowed && hasLostWriter && this.differs);
    // One process may remove what another was to write, and that one may have ended before it got so far.
    const isNeeded = habit === 'rewritten' || habit === 'borrowed';
    return (
      hasLostWriter || (isNeeded && cutMs < Infinity && this.writers.values().every((one) => one.isGone))
    );
  }

  /** What a run without faults has done to it. */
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
