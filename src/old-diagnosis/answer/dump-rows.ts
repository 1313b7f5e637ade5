/** The rows of an answer that are about dumps: the threads of each process by state, and the groups that wait. */

import { countStates, describeGroup, MIN_QUEUE, waitingGroups } from '../../system/dumps/hangs.ts';
import type { DumpedProcess } from '../../system/dumps/processes.ts';
import type { Analysis } from './types.ts';

export function dumpRows(processes: readonly DumpedProcess[]): Pick<Analysis, 'dumps' | 'waits'> {
  if (processes.length === 0) return {};
  return {
    dumps: processes.map(({ name, dump, dumpCount }) => ({
      component: name,
      summary: countStates([dump]) + (dumpCount > 1 ? ` (one of ${dumpCount} dumps)` : ''),
      file: dump.place.file,
      line: dump.place.line,
    })),
    waits: processes.flatMap(({ name, dump }) =>
      waitingGroups(dump).map((group) => {
        const { file, line } = group[0].place;
        return { component: name, summary: describeGroup(group, dump), file, line };
      }),
    ),
  };
}

/** A sentence for the verdict. `isOpen` rules out an all-clear. */
export function describeDumps(
  processes: readonly DumpedProcess[],
): { text: string; isOpen: boolean } | undefined {
  const [first] = processes;
  if (first === undefined) return undefined;
  if (first.fault) return { text: `In a dump: ${first.name} ${first.fault.text}.`, isOpen: true };
  const dumps = processes.map(({ dump }) => dump);
  const [large] = dumps.flatMap((dump) =>
    waitingGroups(dump).flatMap((group) =>
      group.length >= MIN_QUEUE || group[0].state === 'blocked' ? describeGroup(group, dump) : [],
    ),
  );
  const text = large ? `${countStates(dumps)}; ${large}.` : `No hang shows in ${countStates(dumps)}.`;
  return { text, isOpen: large !== undefined };
}
