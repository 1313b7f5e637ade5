import { STARTS } from '../../signals/starts.ts';
import { isAfter, type Observation, observationsOf } from '../case.ts';

/** A process that was started beside one of the same program, and found its port taken. */
export interface SecondProcess {
  taken: Observation;
  /** All that it states, and those that fail alike next to it. */
  said: Observation[];
  /** What the first one states next. */
  next: Observation;
}

/** The second processes among what a node states (`own`): the first writes on afterwards, and has not begun anew. */
export function secondProcesses(own: readonly Observation[]): SecondProcess[] {
  const failures = observationsOf({ observations: own }, ['port-taken']);
  // A supervisor tries again and again, and the first may have nothing to say between two tries.
  const failed = new Set(failures.map(({ pid }) => pid));
  return failures.flatMap((taken) => {
    const inLog = own.filter(({ file, pid }) => file === taken.file && pid !== undefined);
    const at = inLog.indexOf(taken);
    const before = inLog.findLastIndex(({ pid }, i) => i < at && !failed.has(pid));
    const after = inLog.findIndex(({ pid }, i) => i > at && !failed.has(pid));
    const next = inLog[after];
    if (next === undefined || next.pid !== (inLog[before] ?? next).pid) return [];
    const said = inLog.slice(before + 1, after);
    const starts = inLog.filter(({ signal, pid }) => signal === 'process-started' && pid === next.pid);
    const isOlderThanLog = inLog.every(({ signal, pid }) => !STARTS.includes(signal) || failed.has(pid));
    // Other programs share a log, and in a container each start gets the same id.
    const isSameProgram =
      starts.some((start) => said.some(({ templateId }) => templateId === start.templateId)) ||
      (isOlderThanLog &&
        said.some(({ signal, program }) => signal === 'process-started' && program === next.program));
    return isSameProgram && !starts.some((start) => isAfter(start, taken)) ? { taken, said, next } : [];
  });
}

/** What a node states without them: their start is no end of the process that runs. */
export function withoutSecondProcesses(own: readonly Observation[]): readonly Observation[] {
  const said = new Set(secondProcesses(own).flatMap((second) => second.said));
  return said.size === 0 ? own : own.filter((seen) => !said.has(seen));
}
