/**
 * Connects finished series with the system map, which records the services, instances, addresses and calls of the
 * system. Labels and call graphs add to the map, and the map names the nodes that a series gives only as an
 * address. `readMetricsFiles` calls this after assembling the series.
 */

import { firstOfEach, memoize } from '#common/collections';
import { hostOf, isAddress } from '../../system/address.ts';
import type { SystemMap } from '../../system/map.ts';
import { workloadOf } from '../../system/names.ts';
import type { Series } from '../series.ts';
import type { Call } from './call-graph.ts';

/**
 * Pairs of labels that name a caller and its callee, as the OpenTelemetry Collector's service graph, Istio and
 * Linkerd write them.
 */
const CALL_LABELS = [
  ['client', 'server'],
  ['source_workload', 'destination_workload'],
  ['deployment', 'dst_deployment'],
  ['caller', 'callee'],
] as const;

/** What joins a caller and its callee in the name of a column. */
const JOINERS = ['_', '-', '->', ' -> '];

/**
 * Adds the owners and calls of the series to `map`. Returns the series, with known addresses replaced by node
 * names.
 * @param calls the calls from call graph files. A series whose node is named after a call, such as `web->cart`,
 *   belongs to the callee.
 */
export function mapSeries(read: readonly Series[], calls: readonly Call[], map: SystemMap): Series[] {
  const byName = new Map(calls.flatMap((call) => JOINERS.map((joiner) => [call.join(joiner), call])));
  const all = read.map((series): Series => {
    const [caller, callee] = byName.get(series.node ?? '') ?? [];
    if (caller === undefined || callee === undefined) return series;
    const { instance: _, ...labels } = series.labels;
    return { ...series, node: callee, group: callee, labels: { ...labels, service: callee, caller } };
  });
  const isAddressOnly = memoize((node: string) => isAddress(hostOf(node)));
  for (const { node, group, labels } of firstOfEach(
    all,
    ({ node, labels }) => `${node} ${labels.instance}`,
  )) {
    if (node === undefined || isAddressOnly(node)) continue;
    const isPod = node === labels.pod || workloadOf(node) !== node;
    // The `job` and `instance` labels of a pod's series may name the exporter that reports on the pod. They count
    // as the pod's own only if the pod's name starts with the group.
    const isOwn = isPod && group !== undefined && node.startsWith(group);
    map.add({
      name: node,
      kind: node === group ? 'service' : 'instance',
      service: isOwn ? group : undefined,
      host: isPod ? labels.node : undefined,
    });
    const address = labels.pod_ip ?? (isOwn || !isPod ? labels.instance : undefined);
    if (address !== undefined && isAddressOnly(address))
      map.addAddress(isPod ? hostOf(address) : address, node);
  }
  for (const { labels } of all) {
    for (const pair of CALL_LABELS) {
      const [caller, callee] = pair.map((name) => (labels[name] === 'unknown' ? undefined : labels[name]));
      if (caller && callee) map.addCall(map.nameOf(caller), map.nameOf(callee));
    }
  }
  for (const [caller, callee] of calls) map.addCall(map.nameOf(caller), map.nameOf(callee));
  return all.map((series) => {
    const node =
      series.node !== undefined && isAddressOnly(series.node) ? map.ownerOf(series.node) : undefined;
    return node === undefined ? series : { ...series, node, group: series.group ?? map.get(node)?.service };
  });
}
