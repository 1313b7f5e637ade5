/** Checks the state of a cluster in the light of its logs, and tells which of its faults the logs bear out. */

import { distinct } from '../../../common/collections.ts';
import { type Interval, overlap } from '../../../common/interval.ts';
import { type ApiObject, emptySnapshot } from '../../../input/objects/api-object.ts';
import type { DumpedProcess } from '../../../system/dumps/processes.ts';
import type { SystemMap } from '../../../system/map.ts';
import { Cluster } from '../../../system/objects/cluster.ts';
import { mentions, namesOf } from '../../../system/objects/fault-names.ts';
import { type Fault, findFaults } from '../../../system/objects/find-problems.ts';
import { type LoggedError, type Problem, RECENT_MS } from '../../../system/objects/problem.ts';
import { type Rollout, rolloutsOf } from '../../../system/objects/rollouts.ts';
import { type Change, isComplaint } from '../../changes/change.ts';
import type { ChangeList } from '../../changes/find-changes.ts';
import { quoteRecord } from '../../changes/record-text.ts';
import { AFTERMATH_MS } from '../../read/time-scales.ts';

/** What is wrong in the state. */
export interface StateDiagnosis {
  readonly cluster: Cluster;
  readonly map: SystemMap;
  /** The deepest first. */
  readonly faults: readonly Fault[];
  /** The processes that have dumps. Their hangs are among the faults. */
  readonly processes: readonly DumpedProcess[];
  /** The changes to workloads that have a fault, and the recent ones of others. The latest first. */
  readonly rollouts: readonly Rollout[];
  /** When the state was saved, or the logs end if that is earlier. */
  readonly endMs: number;
  /** Whether the symptom, or an error that goes on, names a problem. */
  isNamed(problem: Problem): boolean;
}

export interface StateContext {
  readonly changeList: ChangeList;
  readonly lastErrors: ReadonlyMap<ApiObject, LoggedError>;
  readonly processes: readonly DumpedProcess[];
  readonly symptom: string;
  readonly requested: Interval;
}

export function diagnoseState(
  listed: Cluster | undefined,
  map: SystemMap,
  { changeList, lastErrors, processes, symptom, requested }: StateContext,
): StateDiagnosis {
  const cluster = listed ?? new Cluster(emptySnapshot(), undefined);
  const { changes, steady, span } = changeList;
  const errors = [...changes, ...steady]
    .filter(
      (one) =>
        isComplaint(one) &&
        one.untested !== 'startup' &&
        (one.isOngoing || span.endMs - (one.endMs ?? Infinity) <= AFTERMATH_MS),
    )
    .map(loggedError);
  const said = [symptom, ...errors.map(({ error }) => error)].join('\n').toLowerCase();
  const isNamed = (problem: Problem): boolean => namesOf(problem, map).some((name) => mentions(said, name));
  const fromMs = Math.min(cluster.clock.nowMs - RECENT_MS, span.endMs > 0 ? span.startMs : Infinity);
  const isDated = cluster.clock.basis !== 'none';
  const faults = findFaults({ cluster, map, lastErrors, errors }, (problem) => {
    const { certainty, sinceMs = -Infinity, endMs } = problem;
    if ((endMs ?? Infinity) < fromMs || (isDated && !overlap(requested, { startMs: sinceMs, endMs })))
      return false;
    return certainty !== 'leftover' || isNamed(problem);
  });
  const broken = new Set(faults.flatMap(({ culprits }) => culprits.map((name) => map.serviceOf(name))));
  const rollouts = rolloutsOf(cluster)
    .filter(
      ({ services, timeMs = -Infinity }) => timeMs >= fromMs || services.some((name) => broken.has(name)),
    )
    .sort((a, b) => (b.timeMs ?? 0) - (a.timeMs ?? 0));
  const hangs = processes.flatMap(({ fault }) => fault ?? []);
  return {
    cluster,
    map,
    // A deadlock is deeper than the probes that fail because of it.
    faults: distinct(
      hangs.filter(({ certainty }) => certainty === 'stated'),
      faults,
      hangs,
    ),
    processes,
    rollouts,
    isNamed,
    endMs: Math.min(cluster.clock.nowMs, span.endMs || Infinity),
  };
}

function loggedError({ sample, nodes: [node = ''] }: Change): LoggedError {
  const { file, line, text, timeMs } = sample.quote;
  return { file, line, text, timeMs, node, error: quoteRecord(sample, Infinity) };
}
