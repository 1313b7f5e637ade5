import type { IdLink } from '../compare-streams.ts';
import type { QueueFact } from '../fact.ts';
import { pairIds } from '../id-pairs.ts';
import { type Hop, hopsOf, reachOf } from './hops-of.ts';
import { queueOf } from './queue-of.ts';
import { type ServiceOf, stepsOf, streamsOf } from './steps-of.ts';
import { stuckAt } from './stuck-at.ts';
import { type Passage, waitsOf } from './waits-of.ts';

/** What befalls one service shows at the next so soon. */
const NEAR_MS = 5_000;
const FLOWING = 12;
/** Fewer were in hand, and handed on before they were logged. */
const FEW = 5;

/**
 * Queues that grew between services, read off the ids that these hand on. A queue grows where less leaves it or more comes
 * (Little 1961). One that grew only because the one before it was worked off is not told. `repeated`: fields in which few ids
 * come again and again.
 */
export function queues(
  links: readonly IdLink[],
  repeated: readonly IdLink[],
  serviceOf: ServiceOf,
): QueueFact[] {
  const steps = stepsOf(
    links.filter(({ set }) => !set.sampled),
    serviceOf,
  );
  // A service whose ids are not all known would be missing from the way, and the next one blamed in its place.
  const gapped = links.filter(({ set }) => set.sampled);
  const hops = hopsOf(steps).filter(
    ({ to }) => !gapped.some((link) => to.links.some((own) => pairIds(own, link))),
  );
  const endMs = steps.reduce(
    (lastMs, step) => Math.max(lastMs, ...step.links.map(({ stream }) => stream.activity.lastMs ?? 0)),
    0,
  );
  const found = hops.flatMap((hop) => {
    const waits = waitsOf(hop, steps, endMs);
    const later = hopsBehind(hop, hops).map(({ to }) => to);
    const cameFurther = ({ hash, done }: Passage): boolean =>
      !done && later.some(({ visits }) => visits.has(hash));
    return waits.episodes.flatMap((late): QueueFact[] => {
      const queue = queueOf(hop, waits, late);
      if (queue === undefined) return [];
      return [
        {
          ...queue,
          stuckAt: stuckAt(hop, [...links, ...repeated], queue.startMs),
          behind: [...new Set(later.flatMap(streamsOf))],
          cameFurther: late.filter(cameFurther).length >= FEW,
          flowsElsewhere: hops.some(
            (other) => other.to.service !== hop.to.service && isFlowing(other, queue),
          ),
        },
      ];
    });
  });
  found.sort((a, b) => b.depth - a.depth);
  return found.filter(
    (queue, i) =>
      !found.slice(0, i).some((other) => isSame(other, queue)) &&
      !found.some((before) => isRushFrom(before, queue)),
  );
}

/** The hops that come after one, near or far. */
function hopsBehind({ to: { service } }: Hop, hops: readonly Hop[]): Hop[] {
  const reached = reachOf(service, hops);
  return hops.filter(({ from, to }) => reached.has(from.service) && to.service !== service);
}

function isFlowing({ to }: Hop, { startMs, endMs }: Pick<QueueFact, 'startMs' | 'endMs'>): boolean {
  const visits = [...to.visits.values()];
  return visits.filter(({ timeMs }) => timeMs > startMs + NEAR_MS && timeMs < endMs).length >= FLOWING;
}

/** Whether two steps of one receiver show one queue. */
function isSame(one: QueueFact, other: QueueFact): boolean {
  return one.stream === other.stream && one.startMs <= other.endMs && other.startMs <= one.endMs;
}

function isRushFrom(before: QueueFact, queue: QueueFact): boolean {
  return (
    queue.isFlood &&
    before.behind.includes(queue.stream) &&
    queue.startMs >= (before.isFlood ? before.startMs : before.endMs) - NEAR_MS &&
    queue.startMs <= before.untilMs + NEAR_MS
  );
}
