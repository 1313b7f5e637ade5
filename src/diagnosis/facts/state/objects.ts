/** Words what is wrong with the objects of a cluster, and what was last changed in them. */

import { distinct, soleItem } from '../../../common/collections.ts';
import { listAndCount } from '../../../common/shorten.ts';
import type { Difference } from '../../../requests/difference.ts';
import type { SystemMap } from '../../../system/map.ts';
import type { Cluster } from '../../../system/objects/cluster.ts';
import { suspectName } from '../../../system/objects/fault-names.ts';
import { describeObject, type Fault, isFirm } from '../../../system/objects/find-problems.ts';
import { describeFine } from '../../../system/objects/fine-objects.ts';
import type { Rollout } from '../../../system/objects/rollouts.ts';
import { Clock } from '../../run/clock.ts';
import type { Question } from '../../run/question.ts';
import type { Place, Run } from '../../run/run.ts';
import type { Observations, Statement } from '../../run/statement.ts';
import { shortSentence } from '../short-sentence.ts';
import { checkCluster, type ObjectFault, rootOf } from './faults.ts';
import type { NamedProblem } from './named-problem.ts';

export interface ObjectRow extends Place {
  readonly object: string;
  readonly problem: string;
}

/** By the certainty of a fault. A doubtful one counts twice as much if the logs complain about it. */
const HARM = { stated: 1, likely: 0.8, weak: 0.15, leftover: 0.15 };
/** What a fault keeps of its harm for each deeper one that is independent of it, up to two. */
const KEPT_BEHIND_DEEPER = 0.6;
/** Changes to workloads without a fault that are told. */
const MAX_OTHER_ROLLOUTS = 2;
const NAMES_SHOWN = 5;

export function observeObjects(
  run: Run,
  cluster: Cluster,
  question: Question,
): Observations & { objects: ObjectRow[]; problems: NamedProblem[] } {
  const { map } = run.loaded.inputs;
  const { faults, rollouts } = checkCluster(run, cluster, question);
  const all = faults.map(({ fault }) => fault);
  const roots = faults.filter(({ fault }) => !fault.cause);
  const rolloutOf = ({ culprits }: Fault): Rollout | undefined =>
    rollouts.find(({ services }) => culprits.some((name) => services.includes(map.serviceOf(name))));
  const { nowMs, basis } = cluster.clock;
  const dated = run.period ? run.clock : new Clock({ startMs: nowMs, endMs: nowMs });
  const clock = basis === 'none' ? undefined : dated;

  const ofBroken = distinct(all.flatMap((fault) => rolloutOf(fault) ?? []));
  const ofOthers = rollouts.filter((rollout) => !ofBroken.includes(rollout)).slice(0, MAX_OTHER_ROLLOUTS);
  const [firstChange, ...changes] = [...ofBroken, ...ofOthers].map((one) => rolloutStatement(one, clock));
  const [deepest, ...others] = faults.map((one) => faultStatement(one, one === roots[0]));
  const fine = describeFine(cluster, all);
  // What changed in the deepest broken workload is worth more than the next fault.
  const isChangeOfDeepest = all[0] !== undefined && rolloutOf(all[0]) !== undefined;
  const statements = [
    deepest,
    ...(isChangeOfDeepest ? [firstChange, ...others] : [...others, firstChange]),
    ...changes,
    fine === '' ? undefined : statementOf(`No problem found in ${fine}`),
  ];
  return {
    statements: statements.filter((statement) => statement !== undefined),
    differences: roots.map((root, i) => differenceOf(root, i, all, map)),
    objects: all.map((fault) => objectRow(fault, rolloutOf(fault))),
    problems: roots.map(({ fault, period, isCited }) => ({
      ...fault,
      text: describeFault(fault),
      period,
      isCited,
      isOver: fault.endMs !== undefined,
    })),
    counts: { objects: cluster.objects.length },
  };
}

function statementOf(text: string, place?: Place): Statement {
  return { topic: 'objects', text, place, period: undefined, nodes: [] };
}

function describeProblem({ text, members, culprits }: Fault): string {
  const isShared = members.length > 1 && culprits.length > 1;
  return isShared ? `${text} (the same for ${listAndCount(culprits.slice(1), NAMES_SHOWN)})` : text;
}

function describeFault(fault: Fault): string {
  return `${describeObject(fault)} ${describeProblem(fault)}`;
}

function placeOf({ evidence: [{ file, line }] }: Fault): Place {
  return { file, line };
}

/** @param isDeepest only this fault can be the failure, so that the verdict does not tell one of its effects */
function faultStatement({ fault, period, isCited }: ObjectFault, isDeepest: boolean): Statement {
  const text = describeFault(fault);
  const isFailure = isDeepest && isFirm(fault);
  // An object that the errors name tells more than the requests that fail because of it.
  const harm = isCited ? HARM.stated : HARM[fault.certainty];
  return {
    ...statementOf(text, placeOf(fault)),
    period,
    nodes: fault.culprits,
    failure: isFailure ? { sentence: shortSentence(text), harm } : undefined,
  };
}

function rolloutStatement(rollout: Rollout, clock: Clock | undefined): Statement {
  const { timeMs, text, place, services } = rollout;
  const when = clock && timeMs !== undefined ? ` at ${clock.at(timeMs)}` : '';
  const { file, line } = place;
  return {
    ...statementOf(`${describeObject(rollout)} changed${when}, ${text}`, { file, line }),
    nodes: services,
  };
}

function objectRow(fault: Fault, rollout: Rollout | undefined): ObjectRow {
  const change =
    rollout && !fault.cause ? `; last change of ${describeObject(rollout)}: ${rollout.text}` : '';
  return { object: describeObject(fault), problem: describeProblem(fault) + change, ...placeOf(fault) };
}

/** @param position among the faults that have no cause */
function differenceOf(
  { fault, isCited, period }: ObjectFault,
  position: number,
  all: readonly Fault[],
  map: SystemMap,
): Difference {
  const servicesOf = ({ culprits }: Fault): string[] => culprits.map((name) => map.serviceOf(name));
  const services = distinct(servicesOf(fault));
  const effects = all.filter((other) => other.cause && rootOf(other) === fault);
  const component = suspectName(fault);
  const harm = HARM[fault.certainty] * (isCited && !isFirm(fault) ? 2 : 1);
  return {
    measure: 'state',
    component,
    service: soleItem(services) ?? component,
    harm: harm * KEPT_BEHIND_DEEPER ** Math.min(position, 2),
    scope: 'own',
    // A fault that lasts may be older than the state shows.
    period: fault.endMs === undefined ? undefined : period,
    why: describeFault(fault),
    suffering: distinct(effects.flatMap(servicesOf)).filter((name) => !services.includes(name)),
    ...placeOf(fault),
  };
}
