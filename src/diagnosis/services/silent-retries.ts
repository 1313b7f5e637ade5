import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, factsOf, type NodeFact, type Observation, observationsOf } from '../case.ts';
import { FAILED, firstOfEach, onePerRecord } from '../complaints.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { countOf, episodesOf, isNotice } from '../stated-fault.ts';
import { clock } from '../wording.ts';

const STORM_PER_SECOND = 10;
const STORM_MS = 5_000;
/** A caller has no more failures than requests, unless it tries again. */
const BEYOND_USUAL = 5;
const USUAL_MS = 30_000;
const LEAST_USUAL = 10;

/** One that fails many times more often than it usually writes at all: it tries again and again, whether or not it says so. */
export function silentRetries({ input }: ClusterModel, told: readonly Hypothesis[]): Hypothesis[] {
  const served = factsOf(input, 'bad-requests').filter(({ trouble }) => trouble !== 'rejected');
  // A proxy tells of each request that it was sent, and in several logs.
  const own = observationsOf(input, FAILED).filter(
    (seen) => seen.caller === undefined && !isServed(served, seen),
  );
  const byCaller = groupBy(onePerRecord(own), ({ observer }) => observer);
  return [...byCaller].flatMap(([caller, failures]) =>
    episodesOf(failures, 5_000).flatMap((episode) => {
      const first = episode[0];
      const last = episode.at(-1);
      if (!first || !last || last.timeMs - first.timeMs < STORM_MS) return [];
      const count = countOf(episode);
      const perSecond = (count * 1000) / (last.timeMs - first.timeMs);
      const usual = usualPerSecond(input, caller, first.timeMs);
      const isUsual = usual === undefined || perSecond < usual * BEYOND_USUAL;
      if (perSecond < STORM_PER_SECOND || isUsual || told.some((storm) => storm.startMs <= last.timeMs))
        return [];
      const called = distinct(episode.flatMap((seen) => seen.subjects.slice(0, 1)));
      return [
        {
          pattern: 'retry-storm',
          culprits: [caller],
          nodes: distinct([caller], called),
          startMs: first.timeMs,
          endMs: last.timeMs,
          title: `${caller.name} retries without back-off`,
          summary: `${counted(Math.round(perSecond), 'failure')} per second from ${clock(first.timeMs)} to ${clock(last.timeMs)}${called.length > 0 ? ` at ${listNames(called)}` : ''}, while ${caller.name} normally logs at most ${Math.max(1, Math.ceil(usual))} per second: the same requests are being retried.`,
          proofs: firstOfEach(episode).map((seen) => proofOf(seen, 4)),
          support: count,
          strength: Math.min(0.85, 0.6 + 0.1 * Math.log10(perSecond)),
        },
      ];
    }),
  );
}

/** How many records a second a node wrote before a time, as far as its log goes back; undefined where they are few. */
function usualPerSecond({ activity, startMs }: Case, node: Node, timeMs: number): number | undefined {
  const fromMs = Math.max(timeMs - USUAL_MS, startMs);
  const toMs = timeMs - 1_000;
  const count = activity.get(node)?.count(fromMs, toMs) ?? 0;
  return count < LEAST_USUAL || toMs <= fromMs ? undefined : (count * 1_000) / (toMs - fromMs);
}

/** Whether a record is the everyday one of a request that its stream answered, with a server error. */
function isServed(served: readonly NodeFact[], seen: Observation): boolean {
  const { observer, timeMs } = seen;
  return (
    isNotice(seen) &&
    served.some(({ node, startMs, endMs }) => node === observer && timeMs >= startMs && timeMs <= endMs)
  );
}
