import { constants } from 'node:os';
import type { Ending } from '#formats/files/recording-manifest';
import type { Owner } from '../taps/socket-owner.ts';

/** What can be done to a command and all processes that it starts. */
export interface TreeControl {
  exited: Promise<Ending>;
  /** Signals the command's process group, as a terminal does. Windows has no signals, and ends the processes. */
  signal(signal: NodeJS.Signals): void;
  /** Also signals those that have left the group, before it returns. */
  signalAll(signal: NodeJS.Signals): void;
  /** Whether a process is one of them. */
  has(owner: Owner): boolean;
  /** The ids of those that are running. Empty on Windows. */
  pids(): number[];
  /** Whether any of them is running. Undefined if the first has ended, and this machine cannot tell of the others. */
  isRunning(): boolean | undefined;
  /** Ends what is still running, by force once its time to shut down is over. */
  stop(): Promise<Stop>;
}

/** `killed` if they did not shut down in time. */
export type Stop = 'had ended' | 'stopped' | 'killed';

export function endingOf(code: number | null, signal: NodeJS.Signals | null | undefined): Ending {
  return signal ? { exit_status: 128 + constants.signals[signal], signal } : { exit_status: code ?? 0 };
}
