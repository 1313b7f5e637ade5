/** A process that may change files, and how it ended. */

import { readlinkSync } from 'node:fs';
import { nowMs } from '../../clock.ts';
import { orUndefined } from '../../machine/or-undefined.ts';
import type { FileStep } from './file-steps.ts';

/** Processes that are killed together are seen to end this far apart. */
const TOGETHER_MS = 100;

/** The delays of the run. */
export interface DelayState {
  readonly areActive: boolean;
  readonly areRecent: boolean;
  isPaused(name: string): boolean;
  /** Ends those that are active. */
  release(): void;
}

export type Exit = 'passed' | 'failed' | 'signaled';

export class Writer {
  readonly name: string;
  readonly pid: number;
  readonly isCommand: boolean;
  /** Its calls that change files and are not done, by their numbers. One that is held has not begun. */
  readonly calls = new Map<number, { readonly step: FileStep; hasBegun: boolean }>();
  /** The number of its operations that are held. */
  held = 0;
  /** Set if it was paused, or delayed when the command ended, until it reports again. The test may have just killed it. */
  isUnheard = false;
  /** Set if it has crashed after a delay, without its clean-up. */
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

  /** Only Linux tells whether it has changed its folder. */
  get workingFolder(): string | undefined {
    return orUndefined(() => readlinkSync(`/proc/${this.pid}/cwd`)) ?? this.#firstFolder;
  }

  get isGone(): boolean {
    return this.#end !== undefined;
  }

  isDelayed(delays: DelayState): boolean {
    return this.held > 0 || delays.isPaused(this.name);
  }

  /** @returns whether it was delayed */
  noteEnd(delays: DelayState): boolean {
    const { areActive: inDelay, areRecent: afterDelay } = delays;
    const wasDelayed = this.isDelayed(delays) || (this.isUnheard && afterDelay);
    this.#end = { atMs: nowMs(), wasDelayed, inDelay, afterDelay };
    return wasDelayed;
  }

  /**
   * How a delay ended it, if one may have: `killed` at any point of its work, or `failed` by an error of its own. It
   * need not be the one that was held, since it may have waited for that one, or have been killed with it.
   * @param cutMs since when the processes of the run were being ended because of a delay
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

  /** Whether a call of it has begun to fill a path, and is not done. */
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
