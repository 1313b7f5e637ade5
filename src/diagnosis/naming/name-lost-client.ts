import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf, type Observation, observationsBy, observationsOf } from '../case.ts';
import { takenToMean } from './taken-to-mean.ts';

const SURPRISING = 3;
/** A server waits at least so long before it gives a client up. */
const WAITED_MS = 5_000;
const WAKING_MS = 1_000;

/**
 * A server that gives up on a client without saying which means the only node that is silent against its habit just then, and
 * whose next words are a complaint of that server.
 */
export function nameLostClient(input: Case): Case {
  const clients = new Map<Observation, Node>();
  for (const seen of observationsOf(input, ['connection-timeout', 'peer-unreachable'])) {
    if (seen.observer.kind === undefined || seen.subjects.length > 0 || seen.untimed) continue;
    const [client, ...others] = clientsAway(input, seen);
    if (client !== undefined && others.length === 0) clients.set(seen, client);
  }
  if (clients.size === 0) return input;
  return { ...input, observations: input.observations.map((seen) => takenToMean(seen, clients.get(seen))) };
}

function clientsAway(input: Case, { observer: server, timeMs }: Observation): Node[] {
  return factsOf(input, 'silence')
    .filter(
      ({ node, startMs, endMs, surprise }) =>
        node.cluster !== server.cluster &&
        surprise >= SURPRISING &&
        startMs <= timeMs - WAITED_MS &&
        endMs > timeMs &&
        observationsBy(input, node).some(
          (word) =>
            word.tone === 'bad' &&
            word.subjects.includes(server) &&
            Math.abs(word.timeMs - endMs) <= WAKING_MS,
        ),
    )
    .map(({ node }) => node);
}
