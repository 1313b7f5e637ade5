/** Tracks a writer, which is a process that may change files, and decides whether a delay caused the writer's end. */

import { readlinkSync } from 'node:fs';
import { nowMs } from '../../clock.ts';
import { orUndefined } from '../../machine/or-undefined.ts';
import type { FileStep } from './file-steps.ts';

/**
 * Processes that are killed together may be seen to end up to 100 ms apart. If a delayed process ends at 5,000 ms,
 * another that ended at 4,950 ms counts as ended with it.
 */
const TOGETHER_MS = 100;

/** The delays of the run. */
export interface DelayState {
  readonly areActive: boolean;
  readonly areRecent: boolean;
  isPaused(name: string): boolean;
  /** Ends the active delays. */
  release(): void;
}

export type Exit = 'passed' | 'failed' | 'signaled';

export class Writer {
  readonly name: string;
  readonly pid: number;
  readonly isCommand: boolean;
  /** The unfinished calls that change files, by number. A held call has not begun. */
  readonly calls = new Map<number, { readonly step: FileStep; hasBegun: boolean }>();
  /** The number of held operations. */
  held = 0;
  /**
   * Set if the process was paused, or was delayed when the command ended, and has not reported since. The test may have
   * just killed the process.
   */
  isUnheard = false;
  /** Set if the process has crashed after a delay, without running its clean-up. */
  hasCrashed = false;
  /** Known for the command, and for a process whose parent has a preload. */
  exit: Exit | undefined;
  readonly #firstFolder: string | undefined;
  #end: { atMs: number; wasDelayed: boolean; inDelay: boolean; afterDelay: boolean } | undefined;

  constructor(name: string, pid: number, isCommand: boolean, firstFolder: string | undefined) {
    this.#firstFolder = firstFolder;
    this.name = name;
    this.pid = pid;
    this.isCommand = isCommand;
  }

  /** The current working folder on Linux. Other systems do not show it, so the initial folder is used there. */
  get workingFolder(): string | undefined {
    return orUndefined(() => readlinkSync(`/proc/${this.pid}/cwd`)) ?? this.#firstFolder;
  }

  get isGone(): boolean {
    return this.#end !== undefined;
  }

  isDelayed(delays: DelayState): boolean {
    return this.held > 0 || delays.isPaused(this.name);
  }

  /** Notes that the process has ended. @returns whether the process was delayed then */
  noteEnd(delays: DelayState): boolean {
    const { areActive: inDelay, areRecent: afterDelay } = delays;
    const wasDelayed = this.isDelayed(delays) || (this.isUnheard && afterDelay);
    this.#end = { atMs: nowMs(), wasDelayed, inDelay, afterDelay };
    return wasDelayed;
  }

  /**
   * Says how a delay may have ended this process: `killed` at any point of its work, or `failed` by its own error. The
   * process need not have been held itself: it may have waited for the held process, or have been killed with it.
   * @param cutMs the time from which the processes of the run were being ended because of a delay
   */
  cutShort(cutMs: number): 'killed' | 'failed' | undefined {
    if (this.#end === undefined) return undefined;
    const { atMs, wasDelayed, inDelay, afterDelay } = this.#end;
    if (wasDelayed || this.hasCrashed) return 'killed';
    if (this.exit === 'passed') return undefined;
    const isAfterCut = atMs >= cutMs - TOGETHER_MS;
    if (this.exit === 'failed') return inDelay || isAfterCut ? 'failed' : undefined;
    return isAfterCut || (this.exit === 'signaled' && afterDelay) ? 'killed' : undefined;
  }

  /** Whether a call of this process has begun to write a path, and has not finished. */
  isFilling(path: string): boolean {
    return this.calls
      .values()
      .some(
        ({ step: { fills, target }, hasBegun }) =>
          hasBegun && fills && (path === target || path.startsWith(`${target}/`)),
      );
  }
}

/** @param outcome as a preload words the end of a program: `exit 0`, `SIGTERM`, `ENOENT` */
export function exitOf(outcome: string): Exit | undefined {
  if (outcome.startsWith('exit ')) return outcome === 'exit 0' ? 'passed' : 'failed';
  return outcome.toUpperCase().startsWith('SIG') ? 'signaled' : undefined;
}
