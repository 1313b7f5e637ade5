/** Passes the reports of one process on to the `FileGuard`, which restores files that a delay has damaged. */

import type { Report } from '../protocol.ts';
import type { FileGuard, FollowedProcess } from './file-guard.ts';
import { exitOf } from './writer.ts';

export interface ProcessGuard {
  hear(report: Report): void;
  /** Whether delaying the process now could damage a file that has no copy. */
  isUnsafe(): boolean;
  /** @returns what to call when the operation goes on */
  hold(): () => void;
  /** Notes that the process has crashed after a delay, without running its clean-up. */
  noteCrash(): void;
  begin(call: number): void;
  /** @param pid of the program that the call has run */
  end(call: number, outcome: string, pid: number | undefined): void;
}

export function guardProcess(guard: FileGuard, speaker: FollowedProcess): ProcessGuard {
  const writer = guard.follow(speaker);
  return {
    hear(report) {
      writer.isUnheard = false;
      if (report.type === 'file' || report.type === 'run') guard.noteCall(writer, report);
    },
    isUnsafe: () => guard.isUnsafe(writer),
    hold: () => guard.hold(writer),
    noteCrash() {
      writer.hasCrashed = true;
    },
    begin: (call) => guard.beginCall(writer, call),
    end(call, outcome, pid) {
      guard.endCall(writer, call);
      if (pid !== undefined) guard.noteExit(pid, exitOf(outcome));
    },
  };
}
