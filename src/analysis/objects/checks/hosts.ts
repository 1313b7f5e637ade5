/**
 * Finds problems of machines: failed systemd units (kind `Unit`), and Kubernetes nodes that are unhealthy, have
 * rebooted or host all failing pods. One such problem often explains those of many pods. See `ObjectProblem` in
 * ../problem.ts for the depth and the certainty of a result.
 */

import type { PatternId } from '#catalog/patterns/names';
import { distinct, maxBy, memoizeWeakly, soleItem } from '#common/collections';
import { duration } from '#common/format-numbers';
import { listAndCount } from '#common/shorten';
import { type ApiObject, type ObjectPlace, timeOf } from '#formats/objects/api-object';
import { JOURNAL_LINE } from '#formats/objects/layouts';
import { quote } from '#formats/objects/quote';
import type { Cluster } from '#telemetry/system/objects/cluster';
import { conditionOf, isDown, isReady, isRetired, statusesOf } from '#telemetry/system/objects/pods';
import { changedMs } from '#telemetry/system/objects/snapshot-time';
import { brief, type Check, clauses, lines, type ObjectProblem, RECENT_MS } from '../problem.ts';

/** The units that run the pods of their machine, and those that serve the whole cluster. */
const RUNS_PODS = /^(?:kubelet|kube-proxy|containerd|docker|crio|cri-docker|k3s|k0s|rke2|snap\.microk8s)/;
const CONTROL_PLANE = /^(?:kube-(?:apiserver|scheduler|controller-manager)|etcd)$/;

function downOn(host: string | undefined, cluster: Cluster): ApiObject[] {
  return host === undefined ? [] : cluster.pods.filter((pod) => pod.spec?.nodeName === host && isDown(pod));
}

/** A unit that has failed, keeps restarting, or is enabled and stopped. */
export const unitDown: Check = ({ cluster }) =>
  cluster.all('Unit').flatMap((unit): ObjectProblem | [] => {
    const { metadata, spec, status: { phase, reason = '', message } = {}, changedAgoMs } = unit;
    const isLooping = reason.includes('auto-restart');
    const isStopped = phase === 'inactive' && conditionOf(unit, 'Wanted')?.status === 'True';
    if (phase !== 'failed' && !isLooping && !isStopped) return [];
    const host = spec?.nodeName;
    const affects = [
      ...(RUNS_PODS.test(metadata.name)
        ? [cluster.get('Node', undefined, host) ?? [], downOn(host, cluster)].flat()
        : []),
      ...(CONTROL_PLANE.test(metadata.name)
        ? cluster.all('Pod').filter((pod) => isDown(pod) && !pod.spec?.nodeName)
        : []),
    ];
    const isPlatform = RUNS_PODS.test(metadata.name) || CONTROL_PLANE.test(metadata.name);
    const isAside = cluster.pods.length > 0 && !isPlatform;
    const said = lastWords(unit);
    return {
      depth: isAside ? 'other' : 'unit',
      pattern: reason.includes('oom-kill') ? 'memory-exhaustion' : isLooping ? 'crash-loop' : 'node-crash',
      object: unit,
      text: clauses(
        '; ',
        clauses(
          ' ',
          `is ${reason}`,
          changedAgoMs !== undefined && !isLooping && `for ${duration(changedAgoMs)}`,
          message && `(${message})`,
        ),
        said && `its journal: ${brief(said.text.slice(said.text.indexOf(']: ') + 3), 160)}`,
      ),
      culprits: [host ?? metadata.name],
      evidence: lines(quote(unit, 'Active: '), said),
      affects,
      certainty: isAside && (changedAgoMs ?? 0) > RECENT_MS ? 'leftover' : isAside ? 'likely' : 'stated',
      names: [metadata.name],
      sinceMs: changedMs(unit, cluster.clock),
    };
  });

const FAILURE = /error|fatal|fail|panic|exception|denied|cannot|could not|unable/i;

/**
 * The journal line that says why a unit is down: systemd's "Stopped", or the first error (else the last line) of the
 * unit's last run.
 */
function lastWords({ excerpts: [excerpt], status }: ApiObject): ObjectPlace | undefined {
  const journal =
    excerpt?.lines.flatMap((text, i) =>
      JOURNAL_LINE.test(text) ? { file: excerpt.file, line: excerpt.line + i, text } : [],
    ) ?? [];
  if (status?.phase === 'inactive')
    return journal.findLast(({ text }) => text.includes(' systemd[1]: Stopped '));
  const run = journal.slice(
    Math.max(
      0,
      journal.findLastIndex(({ text }) => / systemd\[1\]: Start(?:ing|ed) /.test(text)),
    ),
  );
  const unitLines = run.filter(({ text }) => !text.includes(' systemd[1]: '));
  return unitLines.find(({ text }) => FAILURE.test(text)) ?? unitLines.at(-1);
}

/** The node conditions that are bad when True, each with its failure pattern. `Ready` is handled separately. */
const PRESSURES: Readonly<Record<string, PatternId>> = {
  DiskPressure: 'disk-full',
  MemoryPressure: 'memory-exhaustion',
  PIDPressure: 'limit-reached',
  NetworkUnavailable: 'network-partition',
};

/** Reports a node that is not ready or under pressure. A cordoned node with no pod down may just be in maintenance. */
export const nodeCondition: Check = ({ cluster }) =>
  cluster.all('Node').flatMap((node): ObjectProblem | [] => {
    const bad = (node.status?.conditions ?? []).filter(({ type, status }) =>
      type === 'Ready' ? status !== 'True' : type in PRESSURES && status === 'True',
    );
    const first = bad.find(({ type }) => type === 'Ready') ?? bad[0];
    if (first === undefined) return [];
    const { name } = node.metadata;
    // A bad condition taints the node, which keeps new pods from being scheduled there.
    const barred = cluster
      .all('Pod')
      .filter(
        (pod) =>
          !pod.spec?.nodeName &&
          (conditionOf(pod, 'PodScheduled')?.message ?? cluster.eventsOf(pod).at(-1)?.message)?.includes(
            'taint',
          ),
      );
    const affects = downOn(name, cluster);
    const events = cluster.eventsOf(node);
    const isDrained =
      node.spec?.unschedulable ??
      events.findLast(({ reason }) => reason.endsWith('Schedulable'))?.reason === 'NodeNotSchedulable';
    const services = distinct(affects.map((pod) => cluster.nameOf(cluster.ownerOf(pod))));
    return {
      depth: 'node',
      pattern: PRESSURES[first.type] ?? 'node-crash',
      object: node,
      text: clauses(
        '; ',
        clauses(
          ': ',
          `has ${bad.map(({ type, status }) => `${type}=${status}`).join(', ')}`,
          brief(first.message ?? first.reason),
        ),
        isDrained && 'it is cordoned',
        services.length > 0 && `not ready on it: ${listAndCount(services, 4)}`,
      ),
      culprits: [name],
      evidence: [quote(node, first.message && `${first.type} `, first.message?.slice(0, 40), first.reason)],
      affects: [...affects, ...barred],
      certainty: isDrained && affects.length === 0 ? 'leftover' : 'stated',
      sinceMs:
        timeOf(first.lastTransitionTime) ??
        events.findLast(({ reason }) => reason === 'NodeNotReady')?.lastMs,
    };
  });

/** A starting kubelet is briefly not ready, so shorter periods are ignored. */
const MIN_ABSENCE_MS = 30_000;

/** Reports a node that was not ready for a while and has recovered, unless the node was cordoned. */
export const nodeReturned: Check = ({ cluster }) =>
  cluster.all('Node').flatMap((node): ObjectProblem | [] => {
    const events = cluster.eventsOf(node);
    const lost = events.findLast(({ reason }) => reason === 'NodeNotReady');
    const ready = conditionOf(node, 'Ready');
    const endMs =
      events.findLast(({ reason }) => reason === 'NodeReady')?.lastMs ?? timeOf(ready?.lastTransitionTime);
    if (lost?.lastMs === undefined || endMs === undefined || ready?.status !== 'True') return [];
    if (endMs - lost.lastMs < MIN_ABSENCE_MS || events.some(({ reason }) => reason === 'NodeNotSchedulable'))
      return [];
    return {
      depth: 'past',
      pattern: 'node-crash',
      object: node,
      text: `is ready now, but was not for ${duration(endMs - lost.lastMs)}`,
      culprits: [node.metadata.name],
      evidence: [lost.place],
      affects: [],
      certainty: 'weak',
      sinceMs: lost.lastMs,
      endMs,
    };
  });

/** After a reboot, the end times that the runtime records for a node's containers lie within this time. */
const REBOOT_SPREAD_MS = 60_000;

/** The last reboot of each node, inferred from two or more of its pods ending together with the reason `Unknown`. */
export const rebootsOf = memoizeWeakly((cluster: Cluster) => {
  const ends = cluster.all('Pod').flatMap((pod) => {
    const lost = statusesOf(pod).find(({ lastState }) => lastState?.terminated?.reason === 'Unknown');
    const timeMs = timeOf(lost?.lastState?.terminated?.finishedAt);
    return timeMs === undefined || !pod.spec?.nodeName ? [] : { pod, timeMs };
  });
  return new Map(
    [...Map.groupBy(ends, ({ pod }) => pod.spec?.nodeName)].flatMap(([host, all]) => {
      const lastMs = maxBy(all, ({ timeMs }) => timeMs)?.timeMs ?? 0;
      const together = all.filter(({ timeMs }) => lastMs - timeMs <= REBOOT_SPREAD_MS);
      const firstMs = maxBy(together, ({ timeMs }) => -timeMs)?.timeMs ?? 0;
      return together.length > 1
        ? [[host, { pods: together.map(({ pod }) => pod), firstMs, lastMs }] as const]
        : [];
    }),
  );
});

export const nodeRestarted: Check = ({ cluster }) =>
  [...rebootsOf(cluster)].flatMap(([name, { pods, firstMs, lastMs }]): ObjectProblem | [] =>
    name === undefined || pods[0] === undefined
      ? []
      : {
          depth: 'past',
          pattern: 'node-crash',
          object: cluster.get('Node', undefined, name) ?? { kind: 'Node', metadata: { name } },
          text: `seems to have restarted: ${pods.length} of its pods ended together (Unknown), and ${pods.filter(isReady).length} of them are ready again`,
          culprits: [name],
          evidence: [quote(pods[0], 'Unknown')],
          affects: [],
          certainty: 'weak',
          sinceMs: firstMs,
          endMs: lastMs,
        },
  );

/** A node is suspected only if pods of at least this many workloads fail or restart on it. */
const MIN_WORKLOADS = 3;
/**
 * The usual 5% significance level. Three failing workloads on a node with a third of all pods have a chance of (1/3)³ =
 * 3.7%, so that node is reported.
 */
const MAX_CHANCE = 0.05;

/**
 * Reports a node whose pods all restarted at about the same time, going by the restart ages in a `kubectl get` table. A
 * table gives no reason, so `rebootsOf` cannot see such a reboot.
 */
export const restartsOnOneNode: Check = ({ cluster }) => {
  const running = cluster.all('Pod').filter((pod) => !isRetired(pod));
  return [...Map.groupBy(running, ({ spec }) => spec?.nodeName)].flatMap(
    ([name, pods]): ObjectProblem | [] => {
      const [first] = pods;
      if (!name || first?.changedAgoMs === undefined || rebootsOf(cluster).has(name)) return [];
      const agoMs = first.changedAgoMs;
      const isTogether = pods.every(
        (pod) => isReady(pod) && Math.abs((pod.changedAgoMs ?? Infinity) - agoMs) <= REBOOT_SPREAD_MS,
      );
      if (!isTogether || new Set(pods.map(cluster.ownerOf)).size < MIN_WORKLOADS) return [];
      return {
        depth: 'past',
        pattern: 'node-crash',
        object: cluster.get('Node', undefined, name) ?? { kind: 'Node', metadata: { name } },
        text: `may have restarted: all ${pods.length} of its listed pods restarted together`,
        culprits: [name],
        evidence: [quote(first, name)],
        affects: [],
        certainty: 'weak',
        sinceMs: cluster.clock.nowMs - agoMs,
        endMs: cluster.clock.nowMs - agoMs,
      };
    },
  );
};

/** Reports a node that hosts all failing pods, if random placement would rarely put all their workloads there. */
export const failuresOnOneNode: Check = ({ cluster }) => {
  const placed = cluster.pods.filter((pod) => pod.spec?.nodeName && !isRetired(pod));
  const down = placed.filter((pod) => isDown(pod) && pod.status?.phase !== 'Failed');
  const host = soleItem(down.map(({ spec }) => spec?.nodeName));
  const services = [...Map.groupBy(down, cluster.ownerOf).keys()].map((object) => cluster.nameOf(object));
  const hosted = placed.filter(({ spec }) => spec?.nodeName === host).length;
  const [first] = down;
  if (
    !host ||
    !first ||
    services.length < MIN_WORKLOADS ||
    (hosted / placed.length) ** services.length > MAX_CHANCE
  )
    return [];
  return [
    {
      depth: 'shared',
      pattern: 'node-crash',
      object: cluster.get('Node', undefined, host) ?? { kind: 'Node', metadata: { name: host } },
      text: `runs ${hosted} of ${placed.length} pods, but all ${down.length} that are not ready: ${listAndCount(services, 4)}`,
      culprits: [host],
      evidence: [quote(first, host)],
      affects: down,
      certainty: 'likely',
    },
  ];
};
