import { longestDurationMs } from '../absences/told-duration.ts';
import { type Observation, observationsOf, placesOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { describeLines } from '../describe-lines.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { countOf, troublesOf } from '../stated-fault.ts';

const CALM_MS = 30_000;
/** Every site has a slow page. */
const AT_LEAST = 4;
const STRENGTH = 0.8;

/**
 * Application servers whose workers are held by their requests, one after the other. That the workers are killed and replaced,
 * or used up, and that the proxy before them gets no answer, comes of that. What they wait for their lines do not tell.
 */
export function heldWorkers({ input, isExcused }: ClusterModel): Hypothesis[] {
  const held = observationsOf(input, ['worker-held']).filter(
    ({ observer, timeMs }) => !isExcused(observer, timeMs),
  );
  return troublesOf(held, CALM_MS)
    .filter((episode) => placesOf(episode).size >= AT_LEAST)
    .map((episode) => ({ ...heldAt(episode), endMs: endOfTrouble(input, episode) }));
}

function heldAt(episode: readonly Observation[]): Omit<Hypothesis, 'endMs'> {
  const servers = distinct(episode.map(({ observer }) => observer));
  const fromMs = episode[0]?.timeMs ?? 0;
  const who = listNames(servers);
  const why =
    servers.length > 1
      ? 'Several servers at once point to something they share: a database, a downstream service, or a page that is slow everywhere.'
      : 'The workers are waiting for a dependency, or a page is slow.';
  const move = `find what requests on ${who} wait for from <time> on (slow log, a worker's stack, database locks); more workers or a longer timeout will not fix it`;
  return {
    pattern: 'latency-spike',
    culprits: servers.length > 1 ? [] : servers,
    nodes: servers,
    startMs: fromMs - (longestDurationMs(episode[0]?.text ?? '') ?? 0),
    title: `requests tie up the workers of ${who} for too long`,
    summary: `${describeLines(episode, countOf(episode))}. ${why}`,
    firstMove: { lasting: move, over: move },
    proofs: [...firstOfEach(episode), ...episode.slice(-1)].map((seen) => proofOf(seen, 5)),
    support: countOf(episode),
    strength: STRENGTH,
  };
}
