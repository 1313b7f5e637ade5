import type { Signal } from '../../../catalog/patterns/names.ts';
import { distinct } from '../../../common/collections.ts';
import { hostOf } from '../../../system/address.ts';
import { instancesCalled, serviceCalled } from '../../../system/names.ts';
import { hasOwnLog, type Node } from '../../../system/node.ts';
import { placeOf } from '../../records/nodes/evidence.ts';
import type { Observed } from '../../records/observations/observed.ts';
import type { WrittenFault } from '../../records/requests/written-faults.ts';

/** For each node, the nodes that it calls directly or indirectly. */
export type Dependencies = ReadonlyMap<Node, ReadonlySet<Node>>;

/** The signals with which a caller reports a failed call. */
const CALL_FAILED: readonly Signal[] = [
  'upstream-failed',
  'request-timeout',
  'request-failed',
  'circuit-open',
  'pool-exhausted',
  'retries-exhausted',
  'retry',
  'connection-refused',
  'connection-timeout',
];
/** The fewest failed calls that show a dependency, because a name can appear in one message by chance. */
const MIN_REPORTS = 2;
/** A caller reports its callee at least this many times as often as the reverse. */
const ONE_WAY_FACTOR = 3;

/** Whether a failure of `callee` can reach `caller`. */
export function dependsOn(dependencies: Dependencies, caller: Node, callee: Node): boolean {
  return caller !== callee && dependencies.get(caller)?.has(callee) === true;
}

/** The given nodes that call none of the others. Nodes that call each other are equally deep. */
export function deepestOf(dependencies: Dependencies, nodes: readonly Node[]): Node[] {
  const among = new Set(nodes);
  const isBelow = (callee: Node, caller: Node): boolean =>
    among.has(callee) && callee !== caller && !dependsOn(dependencies, callee, caller);
  return [...among].filter((node) => ![...(dependencies.get(node) ?? [])].some((one) => isBelow(one, node)));
}

/**
 * The known nodes that the failed requests of an access log were sent to: the servers if only some were affected or
 * their logs are at hand, otherwise their service.
 */
export function upstreamsOf(
  { knownNodes }: Pick<Observed, 'knownNodes'>,
  { node: proxy, service, servers, healthyServers }: WrittenFault,
): Node[] {
  // A sidecar's inbound requests go to the application beside it.
  if (service !== undefined && serviceCalled(service) === undefined) return [proxy];
  const others = knownNodes.filter((node) => node !== proxy);
  const named = distinct(servers.flatMap((server) => nodeAt(server, others) ?? []));
  if (healthyServers.length > 0 || named.some(hasOwnLog)) return named;
  const instances = instancesCalled(service, others);
  return [instances.filter(hasOwnLog), instances].find(({ length }) => length > 0) ?? named;
}

/** The node with a name or an address. The port decides between nodes that share a host. */
function nodeAt(server: string, nodes: readonly Node[]): Node | undefined {
  const host = hostOf(server);
  const port = Number(server.slice(server.lastIndexOf(':') + 1));
  const atHost = nodes.filter(({ name, hosts }) => name.toLowerCase() === host || hosts.has(host));
  return atHost.length === 1 ? atHost[0] : atHost.find(({ ports }) => ports.has(port));
}

/** Infers who calls whom from request logs and from failed calls. Failed calls within one cluster do not count. */
export function dependenciesOf(observed: Observed): Dependencies {
  const { observations, callGraph } = observed;
  const reports = new Map<Node, Map<Node, number>>();
  // A line that matches several signals counts once.
  const lines = new Map(observations.find(CALL_FAILED).map((line) => [placeOf(line), line]));
  for (const { observer, subjects, weight } of lines.values()) {
    const [subject] = subjects;
    if (subject === undefined || subject.cluster === observer.cluster) continue;
    const counts = reports.get(observer) ?? new Map<Node, number>();
    reports.set(observer, counts.set(subject, (counts.get(subject) ?? 0) + weight));
  }
  const direct = new Map(callGraph);
  for (const [caller, counts] of reports) {
    const callees = [...counts].flatMap(([callee, count]) =>
      count >= Math.max(MIN_REPORTS, (reports.get(callee)?.get(caller) ?? 0) * ONE_WAY_FACTOR)
        ? [callee]
        : [],
    );
    direct.set(caller, [...(direct.get(caller) ?? []), ...callees]);
  }
  for (const fault of observed.requestFaults)
    direct.set(fault.node, distinct(direct.get(fault.node) ?? [], upstreamsOf(observed, fault)));
  return new Map([...direct.keys()].map((caller) => [caller, reachableFrom(caller, direct)]));
}

function reachableFrom(caller: Node, direct: ReadonlyMap<Node, readonly Node[]>): Set<Node> {
  const reached = new Set(direct.get(caller));
  for (const node of reached) for (const callee of direct.get(node) ?? []) reached.add(callee);
  return reached;
}
