/**
 * Runs all checks of cluster objects, groups the problems that have the same reason, and links each group to the group
 * that explains it. A problem's *depth* is its layer in `DEPTHS`: a deeper problem, such as a failed node, can cause a
 * shallower one, such as an unready pod. Its *culprits* are the components to blame.
 */

import { distinct } from '#common/collections';
import { andMore } from '#common/shorten';
import type { ApiObject } from '#formats/objects/api-object';
import { unboundClaim } from './checks/claims.ts';
import { failedCondition, lastingWarning, unknownTargets } from './checks/conditions.ts';
import { crashing, evicted, notReady, restarted, sharedDependency, waiting } from './checks/containers.ts';
import {
  failuresOnOneNode,
  nodeCondition,
  nodeRestarted,
  nodeReturned,
  restartsOnOneNode,
  unitDown,
} from './checks/hosts.ts';
import { blockedByPolicy, ownResolver } from './checks/network.ts';
import { missingFromCluster, missingReference } from './checks/references.ts';
import { unscheduled } from './checks/scheduling.ts';
import {
  calledAtWrongPort,
  missingBackend,
  selectorWithoutPods,
  wrongAddress,
  wrongTargetPort,
} from './checks/services.ts';
import { podsNotCreated, scaledToZero } from './checks/workloads.ts';
import { type Check, DEPTHS, type ObjectProblem, type Scene } from './problem.ts';

const CHECKS: readonly Check[] = [
  unitDown,
  nodeCondition,
  missingFromCluster,
  missingReference,
  unboundClaim,
  selectorWithoutPods,
  wrongTargetPort,
  missingBackend,
  blockedByPolicy,
  wrongAddress,
  ownResolver,
  calledAtWrongPort,
  podsNotCreated,
  scaledToZero,
  failuresOnOneNode,
  sharedDependency,
  unscheduled,
  waiting,
  crashing,
  evicted,
  notReady,
  failedCondition,
  unknownTargets,
  lastingWarning,
  restarted,
  nodeReturned,
  nodeRestarted,
  restartsOnOneNode,
];

/** The problems of one or more objects that have the same reason. The inherited fields come from the first member. */
export interface ProblemGroup extends ObjectProblem {
  readonly members: readonly ObjectProblem[];
  /** The group that explains this group, if every member is explained. */
  readonly cause: ProblemGroup | undefined;
}

/**
 * The problems of a cluster. Firm problems (see `isFirm`) come first, and among them the deepest.
 * @param matters whether to keep a problem. The caller judges leftovers and past problems by the logs.
 */
export function findProblems(scene: Scene, matters: (problem: ObjectProblem) => boolean): ProblemGroup[] {
  const problems = CHECKS.flatMap((check) => check(scene)).filter(matters);
  const folded = [...Map.groupBy(problems, (entry) => reasonOf(entry, scene)).values()].flatMap((members) =>
    members[0] ? { ...members[0], members } : [],
  );
  const depthOf = ({ depth }: ObjectProblem): number => DEPTHS.indexOf(depth);
  const servicesOf = (entry: Pick<ProblemGroup, 'members'>): string[] =>
    distinct(entry.members.flatMap(({ culprits }) => culprits.map((name) => scene.map.serviceOf(name))));
  const broken = new Set(folded.filter(isFirm).flatMap(servicesOf));
  // At equal depth, a service comes before its callers, `kube-system` before the applications, and a reason that many
  // services share before a rarer one.
  const callsBroken = (entry: Pick<ProblemGroup, 'members'>): number =>
    Number(servicesOf(entry).some((name) => scene.map.calleesOf(name).some((callee) => broken.has(callee))));
  const isApplication = ({ object }: ObjectProblem): number =>
    Number(object.metadata.namespace?.split('.')[0] !== 'kube-system');
  const ordered = folded
    .map((entry) => ({
      entry,
      keys: [
        Number(!isFirm(entry)),
        depthOf(entry),
        // A node's past problem, such as a reboot, explains the past problems of its pods.
        Number(entry.depth === 'past' && entry.object.kind !== 'Node'),
        callsBroken(entry),
        isApplication(entry),
        -servicesOf(entry).length,
        -(entry.sinceMs ?? 0),
      ],
    }))
    .sort((a, b) => a.keys.map((key, i) => key - (b.keys[i] ?? 0)).find(Boolean) ?? 0)
    .map(({ entry }) => entry);
  const groups: ProblemGroup[] = [];
  const explainedBy = new Map<ObjectProblem['object'], ProblemGroup>();
  const problemOf = new Map<string, ProblemGroup>();
  for (const entry of ordered) {
    const causes = entry.members.map(({ object, culprits, pattern, depth }) => {
      // A program that runs may fail because of what it calls.
      const isRunning = pattern === 'crash-loop' || pattern === 'node-crash' || depth === 'readiness';
      const called =
        isRunning && depth !== 'past' && depth !== 'unit' && depth !== 'node'
          ? culprits.flatMap((name) => scene.map.calleesOf(name))
          : [];
      return explainedBy.get(object) ?? called.map((name) => problemOf.get(name)).find(Boolean);
    });
    const group = {
      ...entry,
      culprits: culpritsOf(entry.members, scene),
      cause: causes.every(Boolean) ? causes[0] : undefined,
    };
    groups.push(group);
    if (!isFirm(entry)) continue;
    for (const object of entry.members.flatMap(({ affects }) => affects))
      explainedBy.getOrInsert(object, group);
    for (const name of servicesOf(entry)) problemOf.getOrInsert(name, group);
  }
  return groups;
}

/** Whether a problem counts without support from the logs. */
export function isFirm({ certainty }: ObjectProblem): boolean {
  return certainty === 'stated' || certainty === 'likely';
}

/**
 * The key by which problems are grouped: mainly the text, with the object's names and numbers masked. Pods of different
 * workloads can then share a group.
 */
function reasonOf({ object, text, depth, certainty, culprits }: ObjectProblem, { map }: Scene): string {
  const isPod = object.kind === 'Pod' || object.kind === 'Container';
  const names = [
    object.metadata.name,
    ...(isPod || depth === 'workload' ? culprits.map((name) => map.serviceOf(name)) : []),
  ];
  const masked = names
    .reduce((rest, name) => rest.replaceAll(name, '*'), text)
    .replace(/(?<!exit code )\b\d[\d.]*|-[a-z\d]{5}\b/g, '0');
  // A text without a reason says too little to join different workloads.
  const isSpecific = /[:;]/.test(text) && !/^keeps exiting[^;]*$/.test(text);
  return [
    depth,
    certainty,
    object.kind,
    masked,
    isPod && !isSpecific ? names.at(-1) : '',
    isPod || depth === 'workload' || depth === 'node' || depth === 'unit' ? '' : object.metadata.name,
  ].join('\n');
}

/**
 * The culprits of a group. A workload's name replaces those of its pods if all pods of their revision are affected,
 * apart from completed pods and replacements of failed ones.
 */
function culpritsOf(members: readonly ObjectProblem[], { cluster, map }: Scene): string[] {
  const names = distinct(members.flatMap(({ culprits }) => culprits));
  const pods = new Set(members.map(({ object }) => object));
  const isWhole = (pod: ApiObject): boolean => {
    const siblings = cluster.podsOf(cluster.ownerOf(pod));
    const revision = pod.metadata.ownerReferences?.[0]?.name;
    return siblings.every(
      (entry) =>
        pods.has(entry) ||
        entry.status?.phase === 'Succeeded' ||
        (pod.status?.phase === 'Failed' && (cluster.createdMs(entry) ?? 0) > (cluster.createdMs(pod) ?? 0)) ||
        entry.metadata.ownerReferences?.[0]?.name !== revision,
    );
  };
  const whole = new Set(
    [
      ...Map.groupBy(
        cluster.pods.filter((pod) => pods.has(pod)),
        cluster.ownerOf,
      ),
    ].flatMap(([owner, [pod]]) => (pod?.kind === 'Pod' && isWhole(pod) ? cluster.nameOf(owner) : [])),
  );
  return distinct(names.map((name) => (whole.has(map.serviceOf(name)) ? map.serviceOf(name) : name)));
}

/** `Service shop/rates`, `Unit kubelet on node-3`, `Pod shop/web-1 and 6 more`. */
export function describeObject({
  object,
  members = [],
}: Pick<ObjectProblem, 'object'> & Partial<Pick<ProblemGroup, 'members'>>): string {
  const {
    kind,
    metadata: { name, namespace },
    spec,
  } = object;
  const host = kind === 'Unit' && spec?.nodeName ? ` on ${spec.nodeName}` : '';
  const others = new Set(members.map((entry) => entry.object)).size - 1;
  return `${kind} ${namespace ? `${namespace}/` : ''}${name}${host}${andMore(others)}`;
}
