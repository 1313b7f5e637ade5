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
  /** Ends what is still running, by force after a few seconds at most. @returns whether anything was */
  stop(): Promise<boolean>;
}

export function endingOf(code: number | null, signal: NodeJS.Signals | null | undefined): Ending {
  return signal ? { exit_status: 128 + constants.signals[signal], signal } : { exit_status: code ?? 0 };
}
