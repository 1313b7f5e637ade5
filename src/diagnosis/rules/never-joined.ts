import { observationsOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { MET } from '../signal-groups.ts';
import { clock } from '../wording.ts';

const MANY_TRIES = 8;

/**
 * A node that runs and has been out of reach from the start. Most likely it was set up so. Where it has reached those
 * who do not reach it, only its own port is closed.
 */
export function neverJoined({ input, lives, unreached }: ClusterModel): Hypothesis[] {
  if (unreached === undefined) return [];
  const { node, sinceMs, edges } = unreached;
  const callers = distinct(edges.filter(({ subject }) => subject === node).map(({ observer }) => observer));
  const called = distinct(edges.filter(({ observer }) => observer === node).map(({ subject }) => subject));
  const met = observationsOf(input, MET).filter(({ observer, subjects }) =>
    observer === node
      ? subjects.some((other) => callers.includes(other))
      : callers.includes(observer) && subjects.includes(node),
  );
  const isInbound = called.length === 0 && met.length > 0;
  const start = lives.get(node)?.[0]?.startBy;
  const tries = [
    ...(callers.length > 0 ? [`${listNames(callers)} failed to reach ${node.name}`] : []),
    ...(called.length > 0 ? [`${node.name} failed to reach ${listNames(called)}`] : []),
  ];
  return [
    {
      pattern: isInbound ? 'asymmetric-partition' : 'network-partition',
      culprits: [node],
      nodes: distinct([node], callers, called),
      startMs: sinceMs,
      endMs: undefined,
      title:
        callers.length > 0
          ? `${node.name} started but is unreachable`
          : `${node.name} started but cannot reach ${listNames(called)}`,
      summary: `From startup at ${clock(sinceMs)} to the end of the logs, ${tries.join(', and ')}: attempts were neither answered nor refused.${isInbound ? ` Outbound connections from ${node.name} succeed.` : ''}`,
      firstMove: {
        lasting: `test the address and port in these lines from ${(callers[0] ?? node).name} (nc -vz): it has not worked since startup, so check the setup (firewall, security group, network policy, advertised address)`,
      },
      proofs: [
        ...firstOfEach(edges.map(({ seen }) => seen)).map((seen) => proofOf(seen, 4)),
        ...[start, met[0], edges.at(-1)?.seen].flatMap((seen) => (seen ? proofOf(seen, 3) : [])),
      ],
      ...(isInbound && { partial: true }),
      support: edges.length,
      strength: callers.length + called.length > 1 || edges.length >= MANY_TRIES ? 0.88 : 0.75,
    },
  ];
}
