import { protocolCalledIn } from '../../nodes/client-libraries.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { leadershipOf } from '../leaders/leadership.ts';
import { primaryAt } from '../leaders/primary-at.ts';
import { ANSWERED, WAITED } from '../signal-groups.ts';
import { episodesOf } from '../stated-fault.ts';
import { isNamedBeside } from './is-named-beside.ts';
import { takenToMean } from './taken-to-mean.ts';

const CALM_MS = 15_000;

/**
 * Commands that time out in a client library, which does not say at which member of its cluster: at the one that was the primary
 * when they began to. A client stays with that one until its connection breaks, whoever is elected meanwhile. Where the
 * logs know one server of that protocol, or these clients get no connection to one meanwhile, at that one.
 */
export function namePrimary(input: Case): Case {
  const waits = observationsOf(input, WAITED).filter(
    (seen) => seen.subjects.length === 0 && seen.observer.kind === undefined && !isNamedBeside(input, seen),
  );
  const byProtocol = groupBy(waits, protocolCalledIn);
  byProtocol.delete(undefined);
  if (byProtocol.size === 0) return input;
  const leadership = leadershipOf(input);
  const meant = new Map<Observation, Node>();
  for (const [protocol, own] of byProtocol)
    for (const episode of episodesOf(own, CALM_MS).filter((each) => !isTurnedAway(input, each))) {
      const server =
        namedMeanwhile(input, episode, protocol) ??
        primaryAt(input, leadership, episode[0]?.timeMs ?? 0, protocol);
      if (server !== undefined) for (const seen of episode) meant.set(seen, server);
    }
  return { ...input, observations: input.observations.map((seen) => takenToMean(seen, meant.get(seen))) };
}

/** Clients also read from replicas: what waits on an open connection does not say where, what tries for a new one does. */
function namedMeanwhile(
  input: Case,
  episode: readonly Observation[],
  protocol: string | undefined,
): Node | undefined {
  const span = { fromMs: (episode[0]?.timeMs ?? 0) - CALM_MS, toMs: (episode.at(-1)?.timeMs ?? 0) + CALM_MS };
  const [server, ...others] = distinct(
    observationsOf(input, ['connect-unanswered'], span)
      .filter(({ observer }) => episode.some((seen) => seen.observer === observer))
      .flatMap(({ subjects }) => subjects.filter((node) => node.protocol === protocol)),
  );
  return others.length === 0 ? server : undefined;
}

/** Commands also time out in the library's own queue, while it is refused or not let in. */
function isTurnedAway(input: Case, episode: readonly Observation[]): boolean {
  const span = { fromMs: episode[0]?.timeMs ?? 0, toMs: episode.at(-1)?.timeMs ?? 0 };
  return observationsOf(input, ANSWERED, span).some(({ observer }) =>
    episode.some((seen) => seen.observer === observer),
  );
}
