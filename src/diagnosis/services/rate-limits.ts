import { type Case, factsOf, type Observation, observationsOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { describeLines } from '../describe-lines.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import { countOf, troublesOf } from '../stated-fault.ts';
import { withReason } from '../with-reason.ts';
import { rejectionsOf } from './rejections-of.ts';

/** RFC 6585, 4. */
const TOO_MANY = 429;
const AT_LEAST = 8;
const CALM_MS = 30_000;
const STRENGTH = 0.72;

/**
 * Calls that fail at the rate limit of a provider, where no storm of retries is what reaches it. The limit is one of an account,
 * and so of all who call under it. A call that is tried again and goes through is told as a warning, and does not count
 * unless work piles up for it.
 */
export function rateLimits({ input }: ClusterModel, storms: readonly Hypothesis[]): Hypothesis[] {
  const failed = observationsOf(input, ['rate-limited']).filter(
    (seen) => seen.level === 'error' || seen.level === 'fatal' || fallsBehind(input, seen),
  );
  return troublesOf(failed, CALM_MS).flatMap((episode) => {
    const callers = distinct(episode.map(({ observer }) => observer));
    const [startMs, lastMs] = [episode[0]?.timeMs ?? 0, episode.at(-1)?.timeMs ?? 0];
    const count = countOf(episode);
    const answers = rejectionsOf(
      input,
      callers,
      { startMs, endMs: lastMs },
      ({ status }) => status === TOO_MANY,
    );
    const limiters = answers?.servers ?? [];
    const by = answers === undefined ? '' : ` ${answers.told}`;
    const limit: Hypothesis = {
      pattern: 'limit-reached',
      culprits: limiters.length > 0 ? limiters : callers,
      nodes: distinct(limiters, callers),
      startMs,
      endMs: endOfTrouble(input, episode),
      title: `calls from ${listNames(callers)} are rate-limited`,
      summary: `${describeLines(episode, count)}.${by} These lines do not show who else uses that account.`,
      proofs: [
        ...distinct(firstOfEach(episode), episode.slice(-1)).map((seen) => proofOf(seen, 4)),
        ...(answers?.proofs ?? []),
      ],
      support: count,
      strength: STRENGTH,
    };
    return count < AT_LEAST || storms.some((storm) => overlap(storm, limit, 0))
      ? []
      : { ...withReason(input, { ...limit, culprits: callers }, episode), culprits: limit.culprits };
  });
}

function fallsBehind(input: Case, { observer, timeMs }: Observation): boolean {
  return factsOf(input, 'queue').some(
    ({ paces, startMs, endMs }) =>
      timeMs >= startMs && timeMs <= endMs && paces.some(({ stream }) => stream === observer.name),
  );
}
