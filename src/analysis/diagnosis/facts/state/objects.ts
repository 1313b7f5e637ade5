/**
 * Turns a snapshot of a cluster into facts: the objects that are broken, and the last rollouts (changes to
 * workloads). The deepest problem is the one nearest to the cause, such as a failed node and not its pods.
 */

import { distinct } from '#common/collections';
import type { Cluster } from '#telemetry/system/objects/cluster';
import type { ProblemGroup } from '../../../objects/find-problems.ts';
import { describeFine } from '../../../objects/fine-objects.ts';
import { unresolvedPolicies } from '../../../objects/policies.ts';
import type { Rollout } from '../../../objects/rollouts.ts';
import type { FactBase } from '../../run/observations.ts';
import { UNPLACED } from '../../run/observations.ts';
import type { Question } from '../../run/question.ts';
import type { Run } from '../../run/run.ts';
import { checkCluster, rootOf } from './check-cluster.ts';

export type ObjectFact = FactBase &
  (
    | {
        readonly type: 'object';
        readonly problem: ProblemGroup;
        /** Whether a complaint at the end of the logs names it. */
        readonly isCited: boolean;
        /** The problems that follow from it, if nothing deeper explains it. */
        readonly effects: readonly ProblemGroup[];
        /** The last change of its workload. */
        readonly rollout: Rollout | undefined;
      }
    | { readonly type: 'rollout'; readonly rollout: Rollout; readonly timeMs: number | undefined }
    | { readonly type: 'unresolved-policy'; readonly text: string }
    /** `fine` lists the objects without a problem. */
    | { readonly type: 'other-objects'; readonly fine: string }
  );

/** At most this many rollouts of healthy workloads are reported. */
const MAX_OTHER_ROLLOUTS = 2;

/** The deepest problem comes first. */
export function observeObjects(run: Run, cluster: Cluster, question: Question): ObjectFact[] {
  const { map } = run.loaded.inputs;
  const { problems, rollouts } = checkCluster(run, cluster, question);
  const all = problems.map(({ problem }) => problem);
  const effects = Map.groupBy(
    all.filter(({ cause }) => cause),
    rootOf,
  );
  const rolloutOf = ({ culprits }: ProblemGroup): Rollout | undefined =>
    rollouts.find(({ services }) => culprits.some((name) => services.includes(map.serviceOf(name))));
  const ofBroken = distinct(all.flatMap((problem) => rolloutOf(problem) ?? []));
  const ofOthers = rollouts.filter((rollout) => !ofBroken.includes(rollout)).slice(0, MAX_OTHER_ROLLOUTS);
  const [firstChange, ...changes] = [...ofBroken, ...ofOthers].map(
    (rollout): ObjectFact => ({
      type: 'rollout',
      rollout,
      timeMs: cluster.clock.basis === 'none' ? undefined : rollout.timeMs,
      place: { file: rollout.place.file, line: rollout.place.line },
      period: undefined,
      nodes: rollout.services,
    }),
  );
  const [deepest, ...others] = problems.map(({ problem, period, isCited }): ObjectFact => {
    const [{ file, line }] = problem.evidence;
    const links = { effects: effects.get(problem) ?? [], rollout: rolloutOf(problem) };
    return {
      type: 'object',
      problem,
      isCited,
      ...links,
      place: { file, line },
      period,
      nodes: problem.culprits,
    };
  });
  // What changed in the deepest broken workload is worth more than the next problem.
  const isChangeOfDeepest = all[0] !== undefined && rolloutOf(all[0]) !== undefined;
  const facts = [
    deepest,
    ...(isChangeOfDeepest ? [firstChange, ...others] : [...others, firstChange]),
    ...changes,
  ];
  for (const { text, place } of unresolvedPolicies(cluster))
    facts.push({
      ...UNPLACED,
      type: 'unresolved-policy',
      text,
      place: { file: place.file, line: place.line },
    });
  const fine = describeFine(cluster, all);
  if (fine !== '') facts.push({ ...UNPLACED, type: 'other-objects', fine });
  return facts.filter((fact) => fact !== undefined);
}
