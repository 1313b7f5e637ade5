import { groupBy } from '../../../common/collections.ts';
import { byTime, type Observation } from '../../evidence/observation.ts';
import { CLOCK_TOLERANCE_MS, SAME_MOMENT_MS, SUSTAINED_MS } from '../../evidence/time.ts';
import { type ContactLoss, linkOf } from '../../timeline/reachability.ts';
import type { Suspect } from './suspects.ts';

/** How often a suspect came and went. */
export interface Flaps {
  /** How often contact was lost and then reported as restored, on the link that shows it most often. */
  readonly rejoins: number;
  /** How many separate bursts of losses were logged. */
  readonly bursts: number;
}

/** Fewer outages than this are no pattern. */
export const MIN_FLAPS = 3;
/** Bursts are separated by gaps this many times as long as those within them. */
const GAP_FACTOR = 2;

/** Counts the outages that a suspect's losses consist of. */
export function flapsOf({ losses, recoveries, isCertain }: Suspect): Flaps {
  const certain = losses.filter(({ line }) => !isCertain || line.match === 'phrase');
  const byLink = groupBy(certain, ({ observer, subject }) => linkOf(observer, subject));
  const recovered = groupBy(recoveries, ({ observer, subjects: [subject = observer] }) =>
    linkOf(observer, subject),
  );
  const rejoins = [...byLink].map(([link, own]) => {
    // A recovery that names no node counts for the links of its observer.
    const unnamed = own
      .slice(0, 1)
      .flatMap(({ observer, subject }) => [linkOf(observer, observer), linkOf(subject, subject)]);
    return countRejoins(own, [link, ...unnamed].flatMap((key) => recovered.get(key) ?? []).sort(byTime));
  });
  return { rejoins: rejoins.reduce((a, b) => Math.max(a, b), 0), bursts: countBursts(certain) };
}

/** Counts the recoveries that follow a loss. What is logged right after a recovery is about the outage before it. */
function countRejoins(losses: readonly ContactLoss[], recoveries: readonly Observation[]): number {
  let [count, next] = [0, 0];
  for (const { timeMs } of recoveries) {
    if (timeMs < (losses[next]?.timeMs ?? Infinity) + SAME_MOMENT_MS) continue;
    count++;
    while ((losses[next]?.timeMs ?? Infinity) <= timeMs + CLOCK_TOLERANCE_MS) next++;
  }
  return count;
}

/**
 * Counts the bursts of losses between which nobody logged one. A node that stays away is reported at a steady or slowing
 * pace, which is one burst. Losses of one moment are one round of retries, not a burst.
 */
function countBursts(losses: readonly ContactLoss[]): number {
  const gaps = losses
    .map(({ timeMs }, i) => timeMs - (losses[i - 1]?.timeMs ?? timeMs))
    .filter((gapMs) => gapMs >= SAME_MOMENT_MS / 2);
  const isPause = (gapMs: number, i: number): boolean =>
    gapMs >= SUSTAINED_MS && gapMs >= GAP_FACTOR * Math.max(gaps[i - 1] ?? 0, gaps[i + 1] ?? 0);
  return 1 + gaps.filter(isPause).length;
}
