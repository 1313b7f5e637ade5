import { observationsOf } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';
import { type BrokenLink, endsOf, isBetween } from './link-testimony.ts';
import type { Edge } from './reachability.ts';

/** Two that part on purpose say for so long that they have lost each other. */
const HUNG_UP_NEAR_MS = 3_000;

/**
 * Two that lost each other, where one of them then hung up on those who still reached both: it misses everybody, and is cut
 * from one alone.
 */
export function pairBeforeHangUp({ input }: ClusterModel, links: readonly Edge[]): BrokenLink | undefined {
  const hangUps = observationsOf(input, ['hung-up-on-purpose']);
  const hangUpsOf = ({ observer, subject, timeMs }: Edge) =>
    hangUps.filter(
      (seen) => Math.abs(seen.timeMs - timeMs) <= HUNG_UP_NEAR_MS && isBetween(seen, observer, subject),
    );
  const ends = endsOf(links.filter((edge) => hangUpsOf(edge).length === 0));
  const seers = endsOf(links).filter((node) => !ends.includes(node));
  if (ends.length !== 2 || seers.length === 0) return undefined;
  return { ends, seers, kept: 'still reached both', shown: [...new Set(links.flatMap(hangUpsOf))] };
}
