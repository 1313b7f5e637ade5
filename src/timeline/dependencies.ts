import type { Node } from '../topology/node.ts';
import type { Observed } from './observed.ts';

/** For each node, the nodes that it calls directly or indirectly. */
export type Dependencies = ReadonlyMap<Node, ReadonlySet<Node>>;

/** What a caller logs about its callee. */
const CALL_FAILED = [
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
/** A single mention may be a name that appears in a message by chance. */
const MIN_REPORTS = 2;
/** A caller reports its callee at least this many times as often as the reverse. */
const ONE_WAY_FACTOR = 3;

/** Whether a failure of `callee` can reach `caller`. */
export function dependsOn(dependencies: Dependencies, caller: Node, callee: Node): boolean {
  return caller !== callee && dependencies.get(caller)?.has(callee) === true;
}

/** Infers who calls whom from request logs and from failed calls. Members of one cluster do not depend on each other. */
export function dependenciesOf({ observations, callGraph }: Observed): Dependencies {
  const reports = new Map<Node, Map<Node, number>>();
  for (const { observer, subjects, weight } of observations.find(CALL_FAILED)) {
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
  return new Map([...direct.keys()].map((caller) => [caller, reachableFrom(caller, direct)]));
}

function reachableFrom(caller: Node, direct: ReadonlyMap<Node, readonly Node[]>): Set<Node> {
  const reached = new Set(direct.get(caller));
  for (const node of reached) for (const callee of direct.get(node) ?? []) reached.add(callee);
  return reached;
}
