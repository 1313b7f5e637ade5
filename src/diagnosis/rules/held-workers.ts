import { longestDurationMs } from '../absences/told-duration.ts';
import { type Observation, observationsOf, placesOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { countOf, troublesOf } from '../stated-fault.ts';
import { during } from '../wording.ts';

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
  const [fromMs, toMs] = [episode[0]?.timeMs ?? 0, episode.at(-1)?.timeMs ?? 0];
  const who = listNames(servers);
  const why =
    servers.length > 1
      ? 'On several at once it is something that they share: a database, a service that they call, or a page that is slow everywhere.'
      : 'They wait for something that they call, or a page is slow.';
  const move = `find what the requests on ${who} wait for from <time> on (a slow log, the stack of a worker, the locks of the database); more workers or a longer timeout do not mend that`;
  return {
    pattern: 'latency-spike',
    culprits: servers.length > 1 ? [] : servers,
    nodes: servers,
    startMs: fromMs - (longestDurationMs(episode[0]?.text ?? '') ?? 0),
    title: `requests hold the workers of ${who} for too long`,
    summary: `${countOf(episode)} records ${during(fromMs, toMs)} say so. ${why}`,
    firstMove: { lasting: move, over: move },
    proofs: [...firstOfEach(episode), ...episode.slice(-1)].map((seen) => proofOf(seen, 5)),
    support: countOf(episode),
    strength: STRENGTH,
  };
}
