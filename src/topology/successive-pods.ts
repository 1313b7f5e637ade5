import { groupBy } from '../statistics/collections.ts';
import { isPod, workloadOf } from './family-of.ts';
import type { HintedStream } from './group-streams.ts';

/** A pod, and when it wrote its first and its last record. */
interface Pod {
  name: string;
  firstMs: number;
  lastMs: number;
}

/** Times to the second, and clocks of two machines, may make a pod begin so long before the one before it ended. */
const OVERLAP_MS = 1_000;

/**
 * The pods of workloads that ran one pod at a time: each took the place of the one before it, and all are lives of one node.
 * @param streamsOf the streams of each name
 * @returns name of a workload → its pods, in order
 */
export function successivePods(streamsOf: ReadonlyMap<string, readonly HintedStream[]>): Map<string, Pod[]> {
  const pods = [...streamsOf]
    .filter(([name]) => isPod(name) && !streamsOf.has(workloadOf(name)))
    .map(([name, streams]) => ({
      name,
      firstMs: Math.min(...streams.map(({ facts }) => facts?.activity.firstMs ?? Number.POSITIVE_INFINITY)),
      lastMs: Math.max(...streams.map(({ facts }) => facts?.activity.lastMs ?? Number.NEGATIVE_INFINITY)),
    }))
    .sort((a, b) => a.firstMs - b.firstMs);
  const followEachOther = (own: readonly Pod[]): boolean =>
    own.length > 1 &&
    own.every(
      ({ firstMs }, i) => Number.isFinite(firstMs) && firstMs >= (own[i - 1]?.lastMs ?? firstMs) - OVERLAP_MS,
    );
  return new Map(
    [...groupBy(pods, ({ name }) => workloadOf(name))].filter(([, own]) => followEachOther(own)),
  );
}
