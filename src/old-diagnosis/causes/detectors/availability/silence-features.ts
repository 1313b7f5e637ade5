import type { Signal } from '../../../../catalog/patterns/names.ts';
import { distinct } from '../../../../common/collections.ts';
import { overlap } from '../../../../common/interval.ts';
import { arePeers, type Node } from '../../../../system/node.ts';
import { BIN_MS, showsLostTime } from '../../../lifecycle/downtime.ts';
import { isStarting } from '../../../lifecycle/lifecycle.ts';
import { isInMaintenance } from '../../../lifecycle/maintenance.ts';
import {
  MIN_OUTAGE_MS,
  QUIET_GAP_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../../../read/time-scales.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import {
  LEADERLESS,
  RECONNECTED,
  TIMED_OUT,
  UNREACHABLE,
} from '../../../records/observations/signal-groups.ts';
import type { LeaderTerm } from '../../timeline/leadership.ts';
import type { LossKind } from '../../timeline/reachability.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { ramp } from '../detector.ts';
import { between, type ObservedGap, REPLACED, RESUME_MS, TIMER_EXPIRED } from './silences.ts';

// A paused process and one that is cut off are both silent and unreachable. These features tell them apart.

/** The signals that say that no answer came, not only that something failed. */
const UNANSWERED: readonly Signal[] = [...TIMED_OUT, 'member-suspected', 'member-removed'];
/** Peers that log this share of their usual rate, and at least this many lines, still have work. */
const WORKING = { share: 0.8, lines: 5 };
/** Peers took over a node's work if together they log this share of its rate more than before. */
const TAKEN_OVER_SHARE = 0.3;

/** What the node's own log shows before and after the gap. */
export function ownFeatures(timeline: ClusterTimeline, silence: ObservedGap) {
  const { observations } = timeline;
  const { node, startMs, endMs = timeline.endMs, downtime, onResume, inbound, outbound } = silence;
  const logged = (signals: readonly Signal[], fromMs: number, toMs: number): boolean =>
    observations.has(signals, { observer: node, fromMs, toMs });
  const later = [endMs + MIN_OUTAGE_MS, endMs + SETTLE_MS] as const;
  const role = observations
    .find(['role-primary', 'role-replica'], { observer: node, toMs: startMs + BIN_MS })
    .at(-1);
  // A replica that is pointed at another primary has lost no role.
  const losses = REPLACED.filter((signal) => signal !== 'role-replica' || role?.signal !== signal);
  return {
    unusualGap: ramp(downtime?.surprise ?? 0, 1.5, 5),
    long: ramp(endMs - startMs, REACTION_MS, QUIET_GAP_MS),
    lostTime: onResume.some(showsLostTime),
    backlog: backlogOf(timeline, silence),
    replaced:
      hasAny(onResume, losses) ||
      (successorOf(timeline, silence) !== undefined && hasAny(onResume, LEADERLESS)),
    // A node that is cut off notices before it runs out of work; a paused one has no chance to.
    lostOthersFirst:
      between(outbound, startMs - TIMEOUT_MS, startMs + BIN_MS).length > 0 ||
      logged([...LEADERLESS, ...TIMED_OUT], startMs - MIN_OUTAGE_MS, startMs + BIN_MS),
    // A pause is over with the node's first line.
    stillUnreachable:
      between(inbound, ...later).length + between(outbound, ...later).length > 0 ||
      logged(LEADERLESS, ...later),
    // A peer that went on and reported the node shows that the others were not just idle.
    peersSilentToo:
      silence.resumedWith.some((other) => arePeers(other.node, node)) &&
      !silence.reports.some(({ line }) => arePeers(line.observer, node) && line.timeMs < endMs - REACTION_MS),
    starting: isStarting(timeline, node, endMs),
  };
}

/** How the other nodes failed to reach it. The host of a paused process still accepts connections for it. */
export function reportFeatures(timeline: ClusterTimeline, silence: ObservedGap) {
  const { node, startMs, endMs = timeline.endMs, reports, onResume } = silence;
  const count = (...kinds: LossKind[]): number => reports.filter(({ kind }) => kinds.includes(kind)).length;
  const range = { fromMs: startMs - SAME_MOMENT_MS, toMs: endMs + SAME_MOMENT_MS };
  const peers = distinct(reports.map(({ observer }) => observer)).filter((one) => arePeers(one, node));
  const unanswered = reports.filter(({ line }) => UNANSWERED.includes(line.signal));
  return {
    // If a link fails, the timers at both ends expire at about the same time.
    noticedLate: ramp(endMs - (reports[0]?.timeMs ?? endMs), RESUME_MS, SETTLE_MS),
    severalPeers: peers.length > 1,
    timeouts: unanswered.length / reports.length,
    foundClosed: hasAny(onResume, ['connection-reset']),
    refused: ramp(count('refused'), 0.5, 3),
    connectTimeouts:
      count('connect-timeout') > 0 ||
      timeline.observations.has(['connect-unanswered'], { subject: node, ...range }),
    noRoute:
      count('no-route') > 0 ||
      timeline.observations.has(['no-route', 'link-down'], { observer: node, ...range }),
    otherFault: silence.hasOtherErrors,
  };
}

/** What happened elsewhere during a gap that no node reported: whether there was work, or another reason to be idle. */
export function contextFeatures(timeline: ClusterTimeline, silence: ObservedGap) {
  const { observations, downtime } = timeline;
  const { node, startMs, endMs = timeline.endMs, onResume, outbound, resumedWith, peers } = silence;
  const rates = peers.map((peer) => ({
    usual: rateOf(timeline, peer, startMs - SETTLE_MS, startMs),
    now: rateOf(timeline, peer, startMs, endMs),
  }));
  const extraRate = rates.reduce((sum, { usual, now }) => sum + now - usual, 0);
  const resumedPeers = resumedWith.filter((other) => arePeers(other.node, node));
  const resuming = { observer: node, fromMs: endMs - BIN_MS, toMs: endMs + RESUME_MS };
  return {
    peersWorking:
      rates.length > 0 &&
      rates.every(
        ({ usual, now }) => now >= usual * WORKING.share && now * (endMs - startMs) >= WORKING.lines,
      ),
    peersBusier:
      silence.downtime !== undefined &&
      extraRate > rateOf(timeline, node, startMs - QUIET_GAP_MS, startMs) * TAKEN_OVER_SHARE,
    othersTimedOut: silence.timeouts.length > 0,
    // It gives up on a node that is there: its own timer was late.
    falseTimeout: between(outbound, resuming.fromMs, resuming.toMs).some(({ subject }) =>
      observations.has(RECONNECTED, { ...resuming, subject }),
    ),
    // Had one member been running, its timers would have expired long before.
    wholeCluster:
      peers.length > 1 &&
      resumedPeers.length >= peers.length &&
      [silence, ...resumedPeers].some((one) => one.downtime !== undefined) &&
      (hasAny(onResume, [...TIMER_EXPIRED, ...REPLACED]) || onResume.some(showsLostTime)),
    // A node that is cut off soon has nothing more to say, and reconnecting looks much like resuming.
    recentlyCutOff: observations
      .find([...LEADERLESS, ...UNREACHABLE], {
        observer: node,
        fromMs: startMs - SETTLE_MS,
        toMs: startMs + BIN_MS,
      })
      .some(({ timeMs }) => !isInMaintenance(timeline.maintenance, node, timeMs)),
    otherFault:
      silence.hasOtherErrors || downtime.some((other) => other.kind === 'exit' && overlap(other, silence)),
    waiting: silence.waitsFor.length > 0,
  };
}

/** The term of the peer that took the lead from a node during its gap, well before the node noticed. */
export function successorOf(
  { leadership }: ClusterTimeline,
  { node, startMs, endMs }: ObservedGap,
): LeaderTerm | undefined {
  const terms = leadership.terms.filter(({ leader }) => leader.cluster === node.cluster);
  const current = terms.findLastIndex((term) => term.startMs <= startMs + BIN_MS);
  const next = terms[current]?.leader === node ? terms[current + 1] : undefined;
  return next && next.leader !== node && next.startMs < (endMs ?? Infinity) - REACTION_MS ? next : undefined;
}

/**
 * How far the first second after a gap exceeds the usual rate. A paused process finds all its input waiting in socket
 * buffers; after a partition it arrives bit by bit, as each sender retransmits.
 */
export function backlogOf(timeline: ClusterTimeline, { node, startMs, endMs }: ObservedGap): number {
  if (endMs === undefined) return 0;
  const lines = timeline.activity.get(node)?.count(endMs - BIN_MS, endMs + SAME_MOMENT_MS) ?? 0;
  const usual = rateOf(timeline, node, startMs - QUIET_GAP_MS, startMs) * (BIN_MS + SAME_MOMENT_MS);
  return ramp(lines / Math.max(1, usual), 2, 8);
}

/** Lines per millisecond. */
function rateOf({ activity }: ClusterTimeline, node: Node, fromMs: number, toMs: number): number {
  const log = activity.get(node);
  const sinceMs = Math.max(fromMs, log?.firstMs ?? toMs);
  return log && sinceMs < toMs ? log.count(sinceMs, toMs) / (toMs - sinceMs) : 0;
}

function hasAny(lines: readonly Observation[], signals: readonly Signal[]): boolean {
  return lines.some(({ signal }) => signals.includes(signal));
}
