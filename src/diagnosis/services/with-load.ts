import type { BurstFact } from '../../facts/fact.ts';
import { type Case, factsOf, type NodeFact } from '../case.ts';
import type { Hypothesis } from '../hypothesis.ts';
import { clock } from '../wording.ts';

const SAME_TIME_MS = 15_000;
/** What has piled up in a standstill is worked off sooner. */
const LASTS_MS = 20_000;
const MOSTLY = 0.5;

/**
 * A trouble with the rush of work that came with it, where there was one: the everyday kind of record in which it shows
 * (`isOfWork`) was written several times as often, from then on and for most of its time.
 */
export function withLoad(
  input: Case,
  trouble: Hypothesis,
  isOfWork: (burst: BurstFact) => boolean,
): Hypothesis {
  const { startMs, endMs = input.endMs, culprits } = trouble;
  const rush = factsOf(input, 'burst').find(
    (burst) =>
      culprits.includes(burst.node) &&
      isEveryday(input, burst) &&
      isOfWork(burst) &&
      Math.abs(burst.startMs - startMs) <= SAME_TIME_MS &&
      burst.endMs - burst.startMs >= Math.max(LASTS_MS, (endMs - startMs) * MOSTLY),
  );
  if (rush === undefined) return trouble;
  const perMinute = Math.round((rush.count * 60_000) / (rush.endMs - rush.startMs));
  const move = `find the source of the extra load from ${clock(rush.startMs)} on (users, a batch job, a crawler, retries); shed it or add instances`;
  return {
    ...trouble,
    title: `${trouble.title}, under ${Math.round(perMinute / rush.usualPerMinute)} times the normal load`,
    summary: `${trouble.summary} Routine lines on ${rush.node.name} rose from about ${Math.round(rush.usualPerMinute)} to ${perMinute} per minute at that time.`,
    firstMove: { lasting: move, over: move },
  };
}

/** Of what a node usually writes. */
const EVERYDAY = 0.05;

/** The records of failed requests may be a kind of their own, which surges under the usual load. */
function isEveryday({ activity }: Case, { node, startMs, usualPerMinute }: NodeFact & BurstFact): boolean {
  const own = activity.get(node);
  if (own === undefined || usualPerMinute === 0) return false;
  return (usualPerMinute * (startMs - own.firstMs)) / 60_000 >= own.count(own.firstMs, startMs) * EVERYDAY;
}
