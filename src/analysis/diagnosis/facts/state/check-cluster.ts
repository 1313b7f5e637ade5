/** Checks the objects of a cluster in the light of its logs. */

import { distinct } from '#common/collections';
import { overlap, type Period } from '#common/interval';
import type { Cluster } from '#telemetry/system/objects/cluster';
import { compactText } from '#telemetry/table/record-body';
import { mentions, namesOf } from '../../../objects/fault-names.ts';
import { type Fault, findFaults, isFirm } from '../../../objects/find-problems.ts';
import { type LoggedError, type Problem, RECENT_MS } from '../../../objects/problem.ts';
import { type Rollout, rolloutsOf } from '../../../objects/rollouts.ts';
import { COMPLAINT } from '../../run/gravity.ts';
import type { Question } from '../../run/question.ts';
import { lastsToEnd, type Run } from '../../run/run.ts';
import { readCrashErrors } from './crash-errors.ts';

/** An object that is not in its desired state. */
interface ObjectFault {
  readonly fault: Fault;
  /** Whether a complaint at the end of the logs names it. */
  readonly isCited: boolean;
  /** Undefined if the state does not say since when. */
  readonly period: Period | undefined;
}

export interface ClusterState {
  /** The deepest first, and each followed by those that it explains. */
  readonly faults: readonly ObjectFault[];
  /** The last changes to the workloads that have a fault, and the recent ones of others. The latest first. */
  readonly rollouts: readonly Rollout[];
}

/** A complaint this close to the end of the logs may describe the state in which the snapshot found the system. */
const END_MS = 120_000;
const MAX_COMPLAINTS = 200;
const MAX_COMPLAINT_CHARS = 1_000;

export function checkCluster(run: Run, cluster: Cluster, question: Question): ClusterState {
  const { map } = run.loaded.inputs;
  const { nowMs, basis } = cluster.clock;
  const errors = lastComplaints(run);
  const isNamedIn = (text: string): ((problem: Problem) => boolean) => {
    const lower = text.toLowerCase();
    return (problem) => namesOf(problem, map).some((name) => mentions(lower, name));
  };
  const isCited = isNamedIn(errors.map(({ error }) => error).join('\n'));
  const isAskedAbout = isNamedIn(question.symptom);
  const fromMs = Math.min(nowMs - RECENT_MS, run.period?.startMs ?? Infinity);
  const matters = (problem: Problem): boolean => {
    const { certainty, sinceMs = -Infinity, endMs } = problem;
    const isInQuestion = basis === 'none' || overlap(question.period, { startMs: sinceMs, endMs });
    if ((endMs ?? Infinity) < fromMs || !isInQuestion) return false;
    return certainty !== 'leftover' || isCited(problem) || isAskedAbout(problem);
  };
  const found = findFaults({ cluster, map, lastErrors: readCrashErrors(run, cluster), errors }, matters);

  const lastMs = Math.max(nowMs, run.period?.endMs ?? nowMs);
  const faults = inOrder(found, isCited).map((fault): ObjectFault => {
    const { sinceMs, endMs = lastMs } = fault;
    const period = sinceMs === undefined || basis === 'none' ? undefined : { startMs: sinceMs, endMs };
    return { fault, isCited: isCited(fault), period };
  });
  const broken = new Set(found.flatMap(({ culprits }) => culprits.map((name) => map.serviceOf(name))));
  const rollouts = rolloutsOf(cluster)
    .filter(({ services, timeMs = -Infinity }) => timeMs >= fromMs || services.some((one) => broken.has(one)))
    .sort((a, b) => (b.timeMs ?? 0) - (a.timeMs ?? 0));
  return { faults, rollouts };
}

/** The deepest fault that explains one, or else that fault itself. */
export function rootOf(fault: Fault): Fault {
  return fault.cause ? rootOf(fault.cause) : fault;
}

/**
 * Among the firm faults without a cause, a stopped unit or node comes first, because the map shows only some of what
 * depends on it. Then come those that the logs complain about. Their effects follow, and the doubtful faults are last.
 */
function inOrder(faults: readonly Fault[], isCited: (fault: Fault) => boolean): Fault[] {
  const roots = faults.filter((fault) => isFirm(fault) && !fault.cause);
  return distinct(
    roots.filter(({ depth }) => depth === 'unit' || depth === 'node'),
    roots.filter(isCited),
    roots,
    faults.filter(isFirm),
    faults.filter(isCited),
    faults,
  );
}

/** The last record of each kind of complaint that the logs still have at their end, the gravest first. */
function lastComplaints(run: Run): LoggedError[] {
  const sinceMs = (run.period?.endMs ?? -Infinity) - END_MS;
  return run.kinds
    .filter(
      ({ gravity, rows }) =>
        gravity >= COMPLAINT && (!(run.table.timeOf(rows.at(-1) ?? 0) < sinceMs) || lastsToEnd(run, rows)),
    )
    .sort((a, b) => b.gravity - a.gravity)
    .slice(0, MAX_COMPLAINTS)
    .map(({ kind, rows }) => {
      const row = rows.at(-1) ?? 0;
      const event = run.access.reader.event(row);
      const text = compactText(event, MAX_COMPLAINT_CHARS);
      return {
        ...run.placeOf(row),
        text,
        error: [text, kind.exception, kind.cause].filter(Boolean).join(' '),
        node: run.nodeOf(row).name ?? 'a client',
        timeMs: event.timeMs,
      };
    });
}
