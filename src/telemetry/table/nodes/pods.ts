/**
 * Joins pods that replace each other, and finds the node that an event about a pod belongs to.
 *
 * A node is the process, pod or machine that wrote a log. A pod's workload is its name without the generated suffix. A
 * label is the name that records give their writer, or for a Kubernetes event the pod or machine that it is about.
 */

import { cleanName } from '#common/safety/clean-text';
import type { SystemMap } from '../../system/map.ts';
import { isPod, workloadOf } from '../../system/names.ts';
import { areSuccessive, totalActivity } from './activity.ts';
import type { Nodes, StreamSource } from './sources.ts';

/**
 * Makes one node, named after the workload, of pods that ran one at a time.
 * @returns the node of each pod that was joined
 */
export function joinSuccessivePods(nodes: Nodes): Map<string, string> {
  const joined = new Map<string, string>();
  for (const [workload, pods] of Map.groupBy([...nodes.keys()].filter(isPod), workloadOf)) {
    const sources = pods.map((pod) => nodes.get(pod) ?? []);
    if (pods.length < 2 || nodes.has(workload) || !areSuccessive(sources.map(totalActivity))) continue;
    nodes.set(workload, sources.flat());
    for (const pod of pods) {
      nodes.delete(pod);
      joined.set(pod, workload);
    }
  }
  return joined;
}

/**
 * Adds events to the node that has the log of their pod or machine, which may be named after the pod's workload. A pod
 * without a log becomes a node. Events about other objects have no label, and belong to none.
 */
export function addEvents(nodes: Nodes, events: readonly StreamSource[], map: SystemMap): void {
  const byLabel = new Map<string | undefined, string>();
  for (const [name, sources] of nodes) for (const { label } of sources) byLabel.set(label, name);
  const logged = new Set(nodes.keys());
  for (const source of events) {
    const { label } = source;
    if (label === undefined) continue;
    const candidates = [
      label,
      isPod(label) ? byLabel.get(label) : undefined,
      map.serviceOf(label),
      workloadOf(label),
    ];
    nodes
      .getOrInsert(candidates.find((name) => name !== undefined && logged.has(name)) ?? cleanName(label), [])
      .push(source);
  }
}
