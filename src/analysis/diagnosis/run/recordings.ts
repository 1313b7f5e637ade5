/**
 * Reads what the manifests of `dsdebug record` say about the input: how the command and the services ended,
 * and when they were started and stopped. A repeat is one run of a command that was recorded several times.
 */

import { dirname } from 'node:path';
import { memoizeWeakly } from '#common/collections';
import type { Period } from '#common/interval';
import type { ProcessState, RecordingState } from '#formats/files/recording-manifest';
import type { Inputs } from '#telemetry/table/inputs';
import type { Run } from './run.ts';

/** The recorded commands that failed or were killed, as clauses that follow an article. */
export function failedCommands({ loaded }: Run): string[] {
  return loaded.inputs.recordings.flatMap(({ failure }) => failure ?? []);
}

/** Whether a service ended with an error before the recorder stopped it. */
export function hasCrashed({ exit_status: status = 0, wasStopped }: ProcessState): boolean {
  return status !== 0 && !wasStopped;
}

/** The paths of the output of a command that was run several times. */
export function repeatedLogs({ loaded }: Run): Set<string> {
  return new Set(
    loaded.inputs.recordings.flatMap(({ isRepeat, command }) => (isRepeat && command?.log) || []),
  );
}

/** The runs of a repeated command, in their order. The time outside the runs has a folder too, which is not one. */
export function repeatsOf({ loaded }: Run): RecordingState[] {
  return loaded.inputs.recordings
    .filter(({ isRepeat, command }) => isRepeat && command)
    .sort((a, b) => (a.command?.endMs ?? 0) - (b.command?.endMs ?? 0));
}

/** The run that stands for all runs of a repeated command: the first that failed, or else the first. */
export function chosenRepeat(run: Run): RecordingState | undefined {
  const repeats = repeatsOf(run);
  return repeats.find(({ failure }) => failure !== undefined) ?? repeats[0];
}

export function teardownsOf({ recordings }: Inputs): Period[] {
  return recordings.flatMap(({ teardown }) => teardown ?? []);
}

/** Where a record lies in its recording. */
interface Stages {
  /** Whether a service logged the row before the command was started. */
  isPreparing(row: number): boolean;
  /** Whether a service logged the row after the command had started, so that it is no part of a start-up. */
  isServing(row: number): boolean;
  /**
   * Whether the row comes after the recorder began to stop the processes. The log of a service that crashed
   * has no teardown: its caller may have failed and exited before its last lines were read.
   */
  isTeardown(row: number): boolean;
}

export const stagesOf: (run: Run) => Stages = memoizeWeakly(({ table, loaded }: Run): Stages => {
  const byFolder = new Map(loaded.inputs.recordings.map((recording) => [recording.folder, recording]));
  const byStream = table.streams.map(({ file: { log } }) => {
    const { readyMs, stopMs, command, services = [] } = byFolder.get(dirname(log.path)) ?? {};
    return {
      readyMs: log.path === command?.log ? undefined : readyMs,
      stopMs: services.some((service) => service.log === log.path && hasCrashed(service))
        ? undefined
        : stopMs,
    };
  });
  return {
    isPreparing: (row) => table.timeOf(row) < (byStream[table.stream[row] ?? -1]?.readyMs ?? -Infinity),
    isServing: (row) => table.timeOf(row) >= (byStream[table.stream[row] ?? -1]?.readyMs ?? Infinity),
    isTeardown: (row) => table.timeOf(row) >= (byStream[table.stream[row] ?? -1]?.stopMs ?? Infinity),
  };
});
