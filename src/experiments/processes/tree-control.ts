/**
 * The interface for controlling a process tree: a command and all processes that it starts. `posix-tree.ts` and
 * `windows-tree.ts` implement it.
 */

import { constants } from 'node:os';
import type { Ending } from '#formats/files/recording-manifest';
import type { Owner } from '../taps/socket-owner.ts';

/** What can be done to a command and all processes that it starts. */
export interface TreeControl {
  exited: Promise<Ending>;
  /** Signals the command's process group, as a terminal does. Windows has no signals, and ends the processes. */
  signal(signal: NodeJS.Signals): void;
  /** Also signals the processes that have left the group, before returning. */
  signalAll(signal: NodeJS.Signals): void;
  /** Whether a process belongs to the tree. */
  has(owner: Owner): boolean;
  /** The ids of the tree's running processes. Empty on Windows. */
  pids(): number[];
  /**
   * Whether any process of the tree is running. Undefined if the command has ended, and this machine cannot tell
   * about its descendants.
   */
  isRunning(): boolean | undefined;
  /** Ends what is still running, by force once its time to shut down is over. */
  stop(): Promise<Stop>;
}

/** How `stop` went. `killed` means that the processes did not shut down in time. */
export type Stop = 'had ended' | 'stopped' | 'killed';

/** A process that a signal ended gets the status that a shell reports: 128 plus the signal's number. */
export function endingOf(code: number | null, signal: NodeJS.Signals | null | undefined): Ending {
  return signal ? { exit_status: 128 + constants.signals[signal], signal } : { exit_status: code ?? 0 };
}
