import type { ClusterModel } from '../hypothesis.ts';
import type { Edge, Outage } from './reachability.ts';

const WITH_START_MS = 5_000;

/**
 * Without the word, as a member starts, that there has been a partition, where the logs have told of one before, or of a
 * pause, which is one to the others: members compare their past then, and find that one.
 */
export function withoutReminders({ outages, pauses, lives }: ClusterModel, outage: Outage): Outage {
  const ends = [...outages.map(({ endMs }) => endMs), ...pauses.flatMap(({ toMs }) => toMs ?? [])];
  if (!ends.some((endMs) => endMs < outage.startMs)) return outage;
  const starts = [...lives.values()].flat().filter(({ startBy }) => startBy !== undefined);
  const isReminder = ({ seen, timeMs }: Edge): boolean =>
    seen.signal === 'partition-detected' &&
    starts.some(({ startMs }) => Math.abs(startMs - timeMs) <= WITH_START_MS);
  return { ...outage, edges: outage.edges.filter((edge) => !isReminder(edge)) };
}
