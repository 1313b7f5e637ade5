import type { Signal } from '../../../../catalog/patterns/names.ts';
import { groupBy } from '../../../../common/collections.ts';
import { type Interval, sharedMs } from '../../../../common/interval.ts';
import type { Node } from '../../../../system/node.ts';
import { BIN_MS, gapAround, LOST_TIME, type SilentDowntime } from '../../../lifecycle/downtime.ts';
import { MIN_OUTAGE_MS, SAME_MOMENT_MS } from '../../../read/time-scales.ts';
import { firstFrom, type Observation } from '../../../records/observations/observation.ts';
import { TIMED_OUT } from '../../../records/observations/signal-groups.ts';
import type { ContactLoss } from '../../timeline/reachability.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';

/** A gap in a node's log. */
interface Gap extends Interval {
  readonly node: Node;
  /** Undefined for a gap in a sparse log, which by itself shows nothing. */
  readonly downtime: SilentDowntime | undefined;
}

/** A gap, with what the node and the others logged around it. */
export interface ObservedGap extends Gap {
  /** The contact losses that other nodes reported about it during the gap. */
  readonly reports: readonly ContactLoss[];
  /** The first timeouts that other nodes logged during the gap without saying what they waited for. */
  readonly timeouts: readonly Observation[];
  /** Some node logged an error of another kind that stops work, just before the gap or during it. */
  readonly hasOtherErrors: boolean;
  /** What it logged right after the gap. */
  readonly onResume: readonly Observation[];
  /** All contact losses about the node and by the node, at any time. */
  readonly inbound: readonly ContactLoss[];
  readonly outbound: readonly ContactLoss[];
  /** Some other members of its cluster, to compare it with. */
  readonly peers: readonly Node[];
  /** The gaps of other nodes that end at the same moment. */
  readonly resumedWith: readonly Gap[];
  /** The nodes that it calls and that were silent or unreachable at the same time. */
  readonly waitsFor: readonly Node[];
}

/** The signals with which a node finds that its role or its task went to another. */
export const REPLACED: readonly Signal[] = [
  'higher-term-seen',
  'leader-stepped-down',
  'role-replica',
  'claim-lost',
];
/** The signals that show that a timer of the node expired. */
export const TIMER_EXPIRED: readonly Signal[] = [
  'connection-timeout',
  'member-suspected',
  'leader-lost',
  'election-started',
];
/** Errors that stop a node's work, or that of its callers, while its process runs. */
const OTHER_FAULTS: readonly Signal[] = [
  'connections-exhausted',
  'no-space',
  'out-of-memory',
  'disk-error',
  'panic',
  'tls-failure',
  'auth-failure',
  'lock-wait',
  'deadlock',
  'pool-exhausted',
];
/** A resumed process logs what it finds within this time. */
export const RESUME_MS = 1_500;
/** Limits on the work for each gap. A few peers or callees show as much as hundreds. */
const MAX_COMPARED = 8;
const MAX_LISTED = 64;

/**
 * The gaps in which a node may have been paused: its silent downtime, and the ordinary gaps of a sparse log during
 * which others lost contact with it, or after which it finds its timers expired or its role gone.
 */
export function observedGaps(timeline: ClusterTimeline): ObservedGap[] {
  const { nodes, outages, observations, dependencies } = timeline;
  const losses = outages.flatMap((outage) => outage.losses).sort((a, b) => a.timeMs - b.timeMs);
  const bySubject = groupBy(losses, ({ subject }) => subject);
  const byObserver = groupBy(losses, ({ observer }) => observer);
  const clusters = groupBy(nodes, ({ cluster }) => cluster);
  const downtime = groupBy(
    timeline.downtime.filter((one) => one.kind === 'silence'),
    ({ node }) => node,
  );
  const gaps = nodes.flatMap((node) =>
    gapsOf(timeline, node, downtime.get(node) ?? [], bySubject.get(node) ?? []),
  );
  const ends = gaps
    .map((gap) => ({ gap, timeMs: gap.endMs ?? Infinity }))
    .sort((a, b) => a.timeMs - b.timeMs);
  const timeouts = observations.find(TIMED_OUT).filter(({ subjects }) => subjects.length === 0);
  const errors = observations.find(OTHER_FAULTS);
  return gaps.map((gap) => {
    const { node, startMs, endMs = Infinity } = gap;
    const lossesAbout = (subject: Node): ContactLoss[] =>
      between(bySubject.get(subject) ?? [], startMs - BIN_MS, endMs);
    const wasUnavailable = (callee: Node): boolean =>
      callee !== node &&
      (lossesAbout(callee).length > 0 ||
        (downtime.get(callee) ?? []).some((other) => sharedMs(gap, other) > SAME_MOMENT_MS));
    return {
      ...gap,
      reports: lossesAbout(node),
      timeouts: between(timeouts, startMs + SAME_MOMENT_MS, endMs - SAME_MOMENT_MS, MAX_LISTED).filter(
        ({ observer }) => observer !== node,
      ),
      hasOtherErrors: between(errors, startMs - MIN_OUTAGE_MS, endMs + BIN_MS, 1).length > 0,
      onResume: observations.find('any', { observer: node, fromMs: endMs - BIN_MS, toMs: endMs + RESUME_MS }),
      inbound: bySubject.get(node) ?? [],
      outbound: byObserver.get(node) ?? [],
      peers: (clusters.get(node.cluster) ?? []).slice(0, MAX_COMPARED).filter((peer) => peer !== node),
      resumedWith: between(ends, endMs - 2 * BIN_MS, endMs + 2 * BIN_MS, MAX_LISTED).flatMap((other) =>
        other.gap.node === node ? [] : other.gap,
      ),
      waitsFor: [...(dependencies.get(node) ?? [])].slice(0, MAX_COMPARED).filter(wasUnavailable),
    };
  });
}

/** A node's silent downtime, and the gaps that contain a report about it or end with a sign of lost time. */
function gapsOf(
  timeline: ClusterTimeline,
  node: Node,
  downtime: readonly SilentDowntime[],
  inbound: readonly ContactLoss[],
): Gap[] {
  const gaps: Gap[] = downtime.map((one) => ({
    node,
    startMs: one.startMs,
    endMs: one.endMs,
    downtime: one,
  }));
  const signs = timeline.observations.find([...LOST_TIME, ...REPLACED, ...TIMER_EXPIRED], { observer: node });
  const times = [
    ...inbound.map(({ timeMs }) => timeMs),
    ...signs.map(({ timeMs }) => timeMs - SAME_MOMENT_MS),
  ];
  let coveredMs = -Infinity;
  for (const timeMs of times.sort((a, b) => a - b)) {
    if (timeMs <= coveredMs) continue;
    const gap = gapAround(timeline, node, timeMs);
    if (gap === undefined) continue;
    coveredMs = gap.endMs;
    if (!downtime.some((known) => sharedMs(gap, known) > SAME_MOMENT_MS))
      gaps.push({ ...gap, node, downtime: undefined });
  }
  return gaps;
}

/** The items of a list in time order that lie between two times. */
export function between<T extends { readonly timeMs: number }>(
  items: readonly T[],
  fromMs: number,
  toMs: number,
  limit = Infinity,
): T[] {
  const first = firstFrom(items, fromMs);
  return items.slice(first, Math.min(first + limit, firstFrom(items, toMs + 1)));
}
