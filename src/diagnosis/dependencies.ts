import type { Node } from '../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from './case.ts';

/** What a caller says of the one it calls; peers of one software say it of each other, and call nobody. */
const CALLER_SIGNALS = [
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
/** Fewer records of it are a slip: a name that stands in a message by chance. */
const AT_LEAST = 2;
/** Who speaks so of the other this many times as often is its caller. */
const ONE_WAY = 3;
/** Longer chains of calls than this are followed no further. */
const MOST_HOPS = 8;

/** Who calls whom, as the logs of requests and the complaints of callers tell. */
export interface Dependencies {
  /** Whether trouble at `callee` reaches `caller`: it calls it, or calls one that does. */
  dependsOn: (caller: Node, callee: Node) => boolean;
}

/**
 * Reads off the logs which service calls which: by their requests, and by whom callers complain of, in one direction alone, across different
 * software. The members of one cluster complain of each other and depend on none in this sense.
 */
export function dependenciesOf(input: Pick<Case, 'observations' | 'callGraph'>): Dependencies {
  const found = read.get(input.observations) ?? readDependencies(input);
  read.set(input.observations, found);
  return found;
}

/** Of the logs looked at: rules and ranking ask for the same. */
const read = new WeakMap<readonly Observation[], Dependencies>();

function readDependencies(input: Pick<Case, 'observations' | 'callGraph'>): Dependencies {
  const said = new Map<Node, Map<Node, number>>();
  for (const seen of observationsOf(input, CALLER_SIGNALS)) note(said, seen);
  const timesOf = (from: Node, to: Node): number => said.get(from)?.get(to) ?? 0;
  const callees = new Map(input.callGraph);
  for (const [caller, subjects] of said) {
    const called = [...subjects].flatMap(([callee, times]) =>
      times >= AT_LEAST && times >= timesOf(callee, caller) * ONE_WAY ? [callee] : [],
    );
    callees.set(caller, [...(callees.get(caller) ?? []), ...called]);
  }
  const reached = new Map<Node, Set<Node>>();
  const reach = (caller: Node): Set<Node> => {
    const below = reached.get(caller) ?? reachOf(caller, callees);
    reached.set(caller, below);
    return below;
  };
  return { dependsOn: (caller, callee) => caller !== callee && reach(caller).has(callee) };
}

function note(said: Map<Node, Map<Node, number>>, { observer, subjects, weight }: Observation): void {
  const own = said.get(observer) ?? new Map<Node, number>();
  for (const subject of subjects.slice(0, 1)) {
    if (subject.cluster === observer.cluster) continue;
    own.set(subject, (own.get(subject) ?? 0) + weight);
  }
  said.set(observer, own);
}

function reachOf(caller: Node, callees: ReadonlyMap<Node, readonly Node[]>): Set<Node> {
  const reached = new Set<Node>();
  let edge: readonly Node[] = [caller];
  for (let hops = 0; hops < MOST_HOPS && edge.length > 0; hops++) {
    edge = [...new Set(edge.flatMap((node) => callees.get(node) ?? []))].filter((node) => !reached.has(node));
    for (const node of edge) reached.add(node);
  }
  return reached;
}

/** Whether the logs of requests show the place of two nodes among the services, and no call of the one comes to the other. */
export function isKnownNotToCall({ callGraph }: Case, caller: Node, callee: Node): boolean {
  if (!callGraph?.has(caller) || reachOf(caller, callGraph).has(callee)) return false;
  return callGraph.has(callee) || [...callGraph.values()].some((all) => all.includes(callee));
}

/** Who is waited for, else who waits: where nobody is named, it is one of those that it calls. */
export function awaitedIn({ observer, subjects }: Observation): Node {
  return subjects[0] ?? observer;
}

/** Of those that are waited for the lowest: the most complained of among those that wait for none of the others. */
export function lowestOf(episode: readonly Observation[], { dependsOn }: Dependencies): Node | undefined {
  const counts = new Map<Node, number>();
  for (const seen of episode) counts.set(awaitedIn(seen), (counts.get(awaitedIn(seen)) ?? 0) + seen.weight);
  const lowest = [...counts].filter(([node]) => ![...counts.keys()].some((other) => dependsOn(node, other)));
  return lowest.sort((a, b) => b[1] - a[1])[0]?.[0];
}
