import { groupBy } from '../../statistics/group-by.ts';
import type { Case, Observation } from '../case.ts';
import { countOf } from '../stated-fault.ts';

const WINDOW_MS = 20_000;
/** What is told over so much of the logs' time is there all along. */
const ALL_ALONG = 0.6;
/** More than so many times the usual number in a window, and so many more, are no chance. */
const SURGE = { times: 3, more: 3 };

/**
 * Some failed calls, in order of time, without those that are always there: of a kind of failure that goes on all along, only
 * the times in which it surges are kept. Among many services some call fails every few seconds.
 */
export function withoutEverydayFailures(input: Case, failures: readonly Observation[]): Observation[] {
  const series = groupBy(
    failures,
    ({ observer, signal, subjects: [callee] }) => `${observer.cluster} ${signal} ${callee?.cluster}`,
  );
  const everyday = new Set([...series.values()].flatMap((told) => everydayOf(input, told)));
  return failures.filter((seen) => !everyday.has(seen));
}

function everydayOf(input: Case, told: readonly Observation[]): Observation[] {
  const { startMs, endMs } = input;
  const [firstMs, lastMs] = [told[0]?.timeMs ?? 0, told.at(-1)?.timeMs ?? 0];
  if (lastMs - firstMs < Math.max(3 * WINDOW_MS, (endMs - startMs) * ALL_ALONG)) return [];
  const windows = groupBy(told, ({ timeMs }) => Math.floor((timeMs - startMs) / WINDOW_MS));
  // The mean of the calmest third of all windows, the empty ones among them.
  const third = Math.ceil((endMs - startMs) / WINDOW_MS / 3);
  const calm = [...windows.values()]
    .map(countOf)
    .sort((a, b) => b - a)
    .slice(2 * third);
  const usual = calm.reduce((sum, count) => sum + count, 0) / third;
  return told.filter((seen, i) => {
    const most = (usual * SURGE.times + SURGE.more) * loadAt(input, seen);
    return Math.max(countFrom(told, i, 1, most), countFrom(told, i, -1, most)) <= most;
  });
}

/** How many times its mean a node writes around a record, and at least 1: in a rush as many more calls fail. */
function loadAt({ activity }: Case, { observer, timeMs }: Observation): number {
  const own = activity.get(observer);
  if (own === undefined || own.lastMs <= own.firstMs) return 1;
  const mean = (own.count(own.firstMs, own.lastMs) * WINDOW_MS) / (own.lastMs - own.firstMs);
  return Math.max(1, own.count(timeMs - WINDOW_MS / 2, timeMs + WINDOW_MS / 2) / mean);
}

/** How many records half a window holds that begins (`step` 1) or ends with one; counted no further than beyond `most`. */
function countFrom(told: readonly Observation[], from: number, step: number, most: number): number {
  const fromMs = told[from]?.timeMs ?? 0;
  let count = 0;
  for (let i = from; count <= most; i += step) {
    const seen = told[i];
    if (seen === undefined || Math.abs(seen.timeMs - fromMs) > WINDOW_MS / 2) break;
    count += seen.weight;
  }
  return count;
}
