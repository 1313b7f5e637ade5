/** What is wrong with the objects of a cluster, and what was last changed in them. */

import { distinct } from '#common/collections';
import type { Cluster } from '#telemetry/system/objects/cluster';
import type { Fault } from '../../../objects/find-problems.ts';
import { describeFine } from '../../../objects/fine-objects.ts';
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
        readonly fault: Fault;
        /** Whether a complaint at the end of the logs names it. */
        readonly isCited: boolean;
        /** The faults that follow from it, if nothing deeper explains it. */
        readonly effects: readonly Fault[];
        /** The last change of its workload. */
        readonly rollout: Rollout | undefined;
      }
    | { readonly type: 'rollout'; readonly rollout: Rollout; readonly timeMs: number | undefined }
    /** `fine` lists the objects without a problem. */
    | { readonly type: 'other-objects'; readonly fine: string }
  );

/** Changes to workloads without a fault that are told. */
const MAX_OTHER_ROLLOUTS = 2;

/** The deepest fault comes first. */
export function observeObjects(run: Run, cluster: Cluster, question: Question): ObjectFact[] {
  const { map } = run.loaded.inputs;
  const { faults, rollouts } = checkCluster(run, cluster, question);
  const all = faults.map(({ fault }) => fault);
  const effects = Map.groupBy(
    all.filter(({ cause }) => cause),
    rootOf,
  );
  const rolloutOf = ({ culprits }: Fault): Rollout | undefined =>
    rollouts.find(({ services }) => culprits.some((name) => services.includes(map.serviceOf(name))));
  const ofBroken = distinct(all.flatMap((fault) => rolloutOf(fault) ?? []));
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
  const [deepest, ...others] = faults.map(({ fault, period, isCited }): ObjectFact => {
    const [{ file, line }] = fault.evidence;
    const links = { effects: effects.get(fault) ?? [], rollout: rolloutOf(fault) };
    return { type: 'object', fault, isCited, ...links, place: { file, line }, period, nodes: fault.culprits };
  });
  // What changed in the deepest broken workload is worth more than the next fault.
  const isChangeOfDeepest = all[0] !== undefined && rolloutOf(all[0]) !== undefined;
  const facts = [
    deepest,
    ...(isChangeOfDeepest ? [firstChange, ...others] : [...others, firstChange]),
    ...changes,
  ];
  const fine = describeFine(cluster, all);
  if (fine !== '') facts.push({ ...UNPLACED, type: 'other-objects', fine });
  return facts.filter((fact) => fact !== undefined);
}
