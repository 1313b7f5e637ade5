import type { ClusterModel } from '../hypothesis.ts';
import type { Outage } from './reachability.ts';

const WITH_START_MS = 5_000;

/**
 * Whether an outage is no more than the word, as a member starts, that there has been a partition: members compare their
 * past then, and find the one that the logs have told of before.
 */
export function isReminder({ outages, lives }: ClusterModel, { edges, startMs }: Outage): boolean {
  return (
    edges.every(({ seen }) => seen.signal === 'partition-detected') &&
    outages.some(({ endMs }) => endMs < startMs) &&
    [...lives.values()].some((own) =>
      own.some((life) => life.startBy !== undefined && Math.abs(life.startMs - startMs) <= WITH_START_MS),
    )
  );
}
