import { distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { partnersIn } from './cover.ts';
import type { Edge } from './reachability.ts';

const MEMBERS = 3;
/** A network that fails between all its machines is seldom back sooner. */
const MOMENT_MS = 8_000;

/**
 * A partition in which each member timed out on every other for some seconds, with no word of a missing route, is no sure one:
 * members that are all held up by the same work miss their heartbeats so. Any other stays as it is.
 */
export function unlessStalled(partition: Hypothesis, edges: readonly Edge[]): Hypothesis {
  const { startMs, endMs = Number.POSITIVE_INFINITY, summary } = partition;
  if (endMs - startMs > MOMENT_MS || edges.some(({ seen }) => seen.signal === 'no-route')) return partition;
  const partners = partnersIn(edges.filter(({ seen }) => seen.signal === 'connection-timeout'));
  const members = [...partners.keys()];
  const isEachFromAll = [...partners.values()].every(({ size }) => size === members.length - 1);
  if (
    members.length < MEMBERS ||
    !isEachFromAll ||
    distinct(members.map(({ cluster: family }) => family)).length > 1
  )
    return partition;
  return {
    ...partition,
    culprits: members,
    title: `${listNames(members)} briefly lost contact with each other`,
    summary: `${summary} Each timed out on all the others; work that blocks them all (an import, a schema change) looks the same.`,
    undecided: true,
    mayBeBenign: true,
  };
}
