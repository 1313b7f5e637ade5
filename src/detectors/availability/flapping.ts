import type { Observation } from '../../evidence/observation.ts';
import { AFTERMATH_MS, MIN_OUTAGE_MS, SAME_MOMENT_MS, SUSTAINED_MS } from '../../evidence/time.ts';
import { distinct, groupBy } from '../../statistics/collections.ts';
import { type ContactLoss, linkOf } from '../../timeline/reachability.ts';
import type { Suspect } from './suspects.ts';

/** A suspect that was lost several times. */
export interface Flapping {
  readonly suspect: Suspect;
  /** How often contact was lost and then reported as restored, on the link that shows it most often. */
  readonly rejoins: number;
  /** How many separate bursts of losses one observer logged. */
  readonly bursts: number;
}

/** Fewer outages than this are no pattern. */
export const MIN_FLAPS = 3;
/** Bursts are separated by gaps this many times as long as those within them. */
const GAP_FACTOR = 2;

/** Finds the suspects that came and went, within one outage or across outages that follow each other closely. */
export function flappingOf(suspects: readonly Suspect[]): Flapping[] {
  return [...groupBy(suspects, ({ nodes }) => nodes[0]).values()].flatMap(joinSeries).flatMap((suspect) => {
    const byLink = groupBy(suspect.losses, ({ observer, subject }) => linkOf(observer, subject));
    const recoveries = groupBy(suspect.recoveries, ({ observer, subjects: [subject = observer] }) =>
      linkOf(observer, subject),
    );
    const [node] = suspect.nodes;
    const unnamed = recoveries.get(linkOf(node, node)) ?? [];
    const rejoins = Math.max(
      ...[...byLink].map(([link, losses]) => countRejoins(losses, recoveries.get(link) ?? unnamed)),
    );
    const bursts = Math.max(
      ...[...groupBy(suspect.losses, ({ observer }) => observer).values()].map(countBursts),
    );
    return Math.max(rejoins, bursts) >= MIN_FLAPS ? [{ suspect, rejoins, bursts }] : [];
  });
}

/** Merges the consecutive outages of one node. */
function joinSeries(suspects: readonly Suspect[]): Suspect[] {
  const series: [Suspect, ...Suspect[]][] = [];
  for (const [i, suspect] of suspects.entries()) {
    if (suspect.firstMs - (suspects[i - 1]?.lastMs ?? -Infinity) <= AFTERMATH_MS)
      series.at(-1)?.push(suspect);
    else series.push([suspect]);
  }
  return series.map((parts) => {
    const [first] = parts;
    const { lastMs, recovery, interval } = parts.at(-1) ?? first;
    return {
      ...first,
      partners: distinct(parts.flatMap(({ partners }) => partners)),
      losses: parts.flatMap(({ losses }) => losses),
      symptoms: parts.flatMap(({ symptoms }) => symptoms),
      recoveries: distinct(parts.flatMap(({ recoveries }) => recoveries)),
      lastMs,
      recovery,
      interval: { startMs: first.interval.startMs, endMs: interval.endMs },
    };
  });
}

/** Counts the recoveries that follow a loss. What is logged right after a recovery is about the outage before it. */
function countRejoins(losses: readonly ContactLoss[], recoveries: readonly Observation[]): number {
  let [count, next] = [0, 0];
  for (const { timeMs } of recoveries) {
    if (timeMs < (losses[next]?.timeMs ?? Infinity) + SAME_MOMENT_MS) continue;
    count++;
    while ((losses[next]?.timeMs ?? Infinity) <= timeMs + 2 * SAME_MOMENT_MS) next++;
  }
  return count;
}

/** Counts bursts of losses. A node that stays away is reported at a steady or slowing pace, which is one burst. */
function countBursts(losses: readonly ContactLoss[]): number {
  const gaps = losses
    .map(({ timeMs }, i) => timeMs - (losses[i - 1]?.timeMs ?? timeMs))
    .filter((gapMs) => gapMs >= SAME_MOMENT_MS / 2);
  const isPause = (gapMs: number, i: number): boolean =>
    gapMs >= MIN_OUTAGE_MS &&
    gapMs >= GAP_FACTOR * Math.max(gaps[i - 1] ?? 0, gaps[i + 1] ?? 0) &&
    gaps.length > 1;
  return 1 + gaps.filter(isPause).length;
}
