import { groupBy } from '../../../common/collections.ts';
import { isPod, replicaSetOf, workloadOf } from '../../../system/names.ts';
import type { Node } from '../../../system/node.ts';
import type { Incarnation } from '../../lifecycle/incarnations.ts';
import { isInMaintenance } from '../../lifecycle/maintenance.ts';
import { CLOCK_TOLERANCE_MS, QUIET_GAP_MS, SETTLE_MS } from '../../read/time-scales.ts';
import type { Observation } from '../../records/observations/observation.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';

/** A moment at which a node may have received new code or new settings. */
interface Deployment {
  readonly node: Node;
  /** `new-pod`: the first start of a pod whose template replaces another of its workload. */
  readonly kind: 'restart' | 'new-pod' | 'reload';
  readonly startMs: number;
  /** From when it serves requests. */
  readonly readyMs: number;
  /** When that run ended, which may have been a rollback. */
  readonly nextMs: number | undefined;
  readonly line: Observation | undefined;
  readonly version: Incarnation['newVersion'];
}

/** Deployments to the nodes of one cluster that follow each other closely. */
export interface Rollout {
  /** In time order. */
  readonly changes: readonly [Deployment, ...Deployment[]];
}

/** The most runs or reloads of a node that count as deployments. More come from a timer, or one for each job. */
const MAX_CHANGES = 8;

/** Finds the planned restarts, new pods and configuration reloads, and groups them into rollouts, in time order. */
export function rolloutsOf(timeline: ClusterTimeline): Rollout[] {
  const deployments = [...restartsOf(timeline), ...newPodsOf(timeline), ...reloadsOf(timeline)].sort(
    (a, b) => a.startMs - b.startMs,
  );
  const rollouts: [Deployment, ...Deployment[]][] = [];
  const latest = new Map<string, Deployment[]>();
  for (const deployment of deployments) {
    const { name, cluster } = deployment.node;
    const key = deployment.kind === 'new-pod' ? replicaSetOf(name) : cluster;
    const current = latest.get(key);
    if (current && continues(current, deployment)) current.push(deployment);
    else {
      const rollout: [Deployment, ...Deployment[]] = [deployment];
      rollouts.push(rollout);
      latest.set(key, rollout);
    }
  }
  return rollouts.map((changes) => ({ changes }));
}

/** Whether a deployment continues a rollout, which ends with a gap or when it reaches a node for the second time. */
function continues(rollout: readonly Deployment[], { node, startMs }: Deployment): boolean {
  return (
    startMs <= (rollout.at(-1)?.readyMs ?? 0) + QUIET_GAP_MS &&
    !rollout.some((earlier) => earlier.node === node && startMs > earlier.startMs + SETTLE_MS)
  );
}

/** Starts that follow a graceful shutdown or bring another version. */
function restartsOf({ incarnations }: ClusterTimeline): Deployment[] {
  return [...incarnations.values()]
    .filter((runs) => runs.length <= MAX_CHANGES)
    .flatMap((runs) =>
      runs
        .filter((run, i) => runs[i - 1]?.ending === 'graceful' || run.newVersion)
        .map((run) => deploymentOf(run, 'restart')),
    );
}

function newPodsOf({ incarnations }: ClusterTimeline): Deployment[] {
  const firstRuns = [...incarnations]
    .flatMap(([{ name }, [first]]) => (first && isPod(name) ? first : []))
    .sort((a, b) => a.startMs - b.startMs);
  return [...groupBy(firstRuns, ({ node }) => workloadOf(node.name)).values()].flatMap((runs) => {
    const oldest = replicaSetOf(runs[0]?.node.name ?? '');
    return runs
      .filter(({ node }) => replicaSetOf(node.name) !== oldest)
      .map((run) => deploymentOf(run, 'new-pod'));
  });
}

function deploymentOf(run: Incarnation, kind: Deployment['kind']): Deployment {
  const { node, startMs, readyMs = startMs, endMs, ending, startLine, newVersion } = run;
  const nextMs = ending === 'running' ? undefined : endMs;
  return { node, kind, startMs, readyMs, nextMs, line: startLine, version: newVersion };
}

/** The configuration reloads, except the routine ones during maintenance or at a change of role. */
function reloadsOf({ observations, incarnations, maintenance }: ClusterTimeline): Deployment[] {
  const isRoutine = ({ observer, timeMs }: Observation): boolean =>
    isInMaintenance(maintenance, observer, timeMs) ||
    observations.has(['role-primary', 'role-replica'], {
      observer,
      fromMs: timeMs - CLOCK_TOLERANCE_MS,
      toMs: timeMs,
    });
  return [...incarnations]
    .map(([node, own]) => [node, own.flatMap(({ reloads }) => reloads)] as const)
    .filter(([, lines]) => lines.length <= MAX_CHANGES)
    .flatMap(([node, lines]) =>
      lines.flatMap((line, i): Deployment[] => {
        if (line.untimed || isRoutine(line)) return [];
        const { timeMs } = line;
        const nextMs = lines[i + 1]?.timeMs;
        return [{ node, kind: 'reload', startMs: timeMs, readyMs: timeMs, nextMs, line, version: undefined }];
      }),
    );
}
