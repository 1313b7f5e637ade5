/**
 * Finds the broken objects in a snapshot of a cluster, and uses the logs to filter and order them. A
 * complaint is a log line that is a warning or worse. A problem is deeper than another if it is nearer to the
 * cause, as a failed node is deeper than its pods. A firm problem counts without support from the logs.
 */

import { distinct } from '#common/collections';
import { overlap, type Period } from '#common/interval';
import type { Cluster } from '#telemetry/system/objects/cluster';
import { compactText } from '#telemetry/table/record-body';
import { findProblems, isFirm, type ProblemGroup } from '../../../objects/find-problems.ts';
import { type LoggedError, type ObjectProblem, RECENT_MS } from '../../../objects/problem.ts';
import { mentions, namesOf } from '../../../objects/problem-names.ts';
import { type Rollout, rolloutsOf } from '../../../objects/rollouts.ts';
import { COMPLAINT } from '../../run/error-score.ts';
import type { Question } from '../../run/question.ts';
import { lastsToEnd, type Run } from '../../run/run.ts';
import { readCrashErrors } from './crash-errors.ts';

/** An object that is not in its desired state. */
interface CheckedObject {
  readonly problem: ProblemGroup;
  /** Whether a complaint at the end of the logs names it. */
  readonly isCited: boolean;
  /** Undefined if the state does not say since when. */
  readonly period: Period | undefined;
}

export interface ClusterState {
  /** In the order of `inOrder`: the problems without a cause come before their effects. */
  readonly problems: readonly CheckedObject[];
  /** The last changes to the workloads that have a problem, and the recent ones of others. The latest first. */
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
  const isNamedIn = (text: string): ((problem: ObjectProblem) => boolean) => {
    const lower = text.toLowerCase();
    return (problem) => namesOf(problem, map).some((name) => mentions(lower, name));
  };
  const isCited = isNamedIn(errors.map(({ error }) => error).join('\n'));
  const isAskedAbout = isNamedIn(question.symptom);
  const fromMs = Math.min(nowMs - RECENT_MS, run.period?.startMs ?? Infinity);
  const matters = (problem: ObjectProblem): boolean => {
    const { certainty, sinceMs = -Infinity, endMs } = problem;
    const isInQuestion = basis === 'none' || overlap(question.period, { startMs: sinceMs, endMs });
    if ((endMs ?? Infinity) < fromMs || !isInQuestion) return false;
    return certainty !== 'leftover' || isCited(problem) || isAskedAbout(problem);
  };
  const found = findProblems({ cluster, map, lastErrors: readCrashErrors(run, cluster), errors }, matters);

  const lastMs = Math.max(nowMs, run.period?.endMs ?? nowMs);
  const problems = inOrder(found, isCited).map((problem): CheckedObject => {
    const { sinceMs, endMs = lastMs } = problem;
    const period = sinceMs === undefined || basis === 'none' ? undefined : { startMs: sinceMs, endMs };
    return { problem, isCited: isCited(problem), period };
  });
  const broken = new Set(found.flatMap(({ culprits }) => culprits.map((name) => map.serviceOf(name))));
  const rollouts = rolloutsOf(cluster)
    .filter(({ services, timeMs = -Infinity }) => timeMs >= fromMs || services.some((one) => broken.has(one)))
    .sort((a, b) => (b.timeMs ?? 0) - (a.timeMs ?? 0));
  return { problems, rollouts };
}

/** The last in the chain of a problem's causes, or the problem itself if it has no cause. */
export function rootOf(problem: ProblemGroup): ProblemGroup {
  return problem.cause ? rootOf(problem.cause) : problem;
}

/**
 * Among the firm problems without a cause, a stopped unit or node comes first, because the map shows only some of what
 * depends on it. Then come those that the logs complain about. Their effects follow, and the doubtful problems are last.
 */
function inOrder(
  problems: readonly ProblemGroup[],
  isCited: (problem: ProblemGroup) => boolean,
): ProblemGroup[] {
  const roots = problems.filter((problem) => isFirm(problem) && !problem.cause);
  return distinct(
    roots.filter(({ depth }) => depth === 'unit' || depth === 'node'),
    roots.filter(isCited),
    roots,
    problems.filter(isFirm),
    problems.filter(isCited),
    problems,
  );
}

/** The last record of each kind of complaint that the logs still have at their end, the worst first. */
function lastComplaints(run: Run): LoggedError[] {
  const sinceMs = (run.period?.endMs ?? -Infinity) - END_MS;
  return run.kinds
    .filter(
      ({ errorScore, rows }) =>
        errorScore >= COMPLAINT && (!(run.table.timeOf(rows.at(-1) ?? 0) < sinceMs) || lastsToEnd(run, rows)),
    )
    .sort((a, b) => b.errorScore - a.errorScore)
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
