import { distinct } from '../../../../common/collections.ts';
import type { Interval } from '../../../../common/interval.ts';
import { reportedMs, showsLostTime } from '../../../lifecycle/downtime.ts';
import { AFTERMATH_MS, MIN_OUTAGE_MS, REACTION_MS, TIMEOUT_MS } from '../../../read/time-scales.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import {
  type Candidate,
  type Claim,
  citeAll,
  citeLine,
  type EvidenceLine,
  WEIGHT,
  withData,
} from '../detector.ts';
import { contextFeatures, ownFeatures, reportFeatures, successorOf } from './silence-features.ts';
import { between, type ObservedGap, observedGaps } from './silences.ts';
import { sharedStalls, statedStalls } from './stalls.ts';

/** Explains each gap in a node's log as a pause and, where they fit, as a crash or a partition. */
export function pauseCandidates(timeline: ClusterTimeline): Candidate[] {
  const silences = observedGaps(timeline);
  return [
    ...silences.flatMap((silence) => explanationsOf(timeline, silence)),
    ...sharedStalls(timeline, silences),
    ...statedStalls(timeline, silences),
  ];
}

function explanationsOf(timeline: ClusterTimeline, silence: ObservedGap): Candidate[] {
  const { endMs, reports, downtime, onResume, outbound } = silence;
  const propose = (claim: Claim): Candidate => candidateOf(timeline, silence, claim);
  const own = ownFeatures(timeline, silence);
  if (reports.length === 0) {
    // A log that ends unnoticed is idle, or belongs to a finished job.
    if (endMs === undefined) return [];
    const context = contextFeatures(timeline, silence);
    const hasSign =
      own.lostTime || own.replaced || context.falseTimeout || context.wholeCluster || own.backlog > 0.5;
    return downtime || hasSign
      ? [propose({ pattern: 'process-pause', message: { id: 'silent' }, features: { ...own, ...context } })]
      : [];
  }
  const others = reportFeatures(timeline, silence);
  const pause = propose({
    pattern: 'process-pause',
    message: { id: 'silent-and-unreachable' },
    features: { ...own, ...others },
  });
  // Without downtime the reports are the only evidence, and `partitionCandidates` explains those.
  if (downtime === undefined)
    return own.lostTime || own.replaced || !logsWhileUnreachable(silence) ? [pause] : [];
  const { lostTime, backlog, lostOthersFirst, stillUnreachable } = own;
  const { refused, connectTimeouts, noRoute, timeouts } = others;
  const crash = propose({
    pattern: 'node-crash',
    message: { id: 'log-stopped' },
    features: {
      refused,
      // A job that has finished also closes its connection.
      closedFirst: reports.length > 1 && reports[0]?.kind === 'closed',
      timeouts,
      resumed: endMs !== undefined,
    },
  });
  const partition = propose({
    pattern: 'network-partition',
    message: { id: 'no-traffic' },
    features: {
      connectTimeouts,
      noRoute,
      lostOthersFirst,
      stillUnreachable,
      ownLosses: between(outbound, silence.startMs, onResume.at(-1)?.timeMs ?? silence.startMs).length > 0,
      refused,
      lostTime,
      backlog,
    },
  });
  return [pause, crash, partition];
}

/** Whether others also fail to reach a node before its line that begins a gap, or after the one that ends it. */
function logsWhileUnreachable({ startMs, endMs = Infinity, inbound }: ObservedGap): boolean {
  const reachMs = endMs - startMs + REACTION_MS;
  const isReported = (fromMs: number, toMs: number): boolean => between(inbound, fromMs, toMs, 1).length > 0;
  return (
    isReported(startMs - reachMs, startMs - TIMEOUT_MS) || isReported(endMs + TIMEOUT_MS, endMs + reachMs)
  );
}

function candidateOf(timeline: ClusterTimeline, silence: ObservedGap, claim: Claim): Candidate {
  const { pattern, features } = claim;
  const { node, startMs, endMs, reports, onResume, waitsFor } = silence;
  const noticed = reports.length > 0 ? reports.map(({ line }) => line) : silence.timeouts;
  const observers = distinct(noticed.map(({ observer }) => observer));
  const election = successorOf(timeline, silence)?.lines.slice(0, 1) ?? [];
  const lostMs = onResume.filter(showsLostTime).map(reportedMs)[0];
  const isConfirmed = features.lostTime === true || features.replaced === true;
  const data = {
    silentFrom: startMs,
    observers,
    noticedAt: noticed[0]?.timeMs,
    lostMs,
    waitsFor,
    isConfirmed,
  };
  return {
    ...withData(claim, data),
    culprits: [node],
    affected: observers,
    ...timesOf(silence, noticed[0] ?? election[0], lostMs),
    evidence: [
      ...citeGap(silence),
      ...citeAll(noticed, WEIGHT.supporting),
      ...citeAll(election, WEIGHT.supporting),
      ...citeLateReports(silence),
    ],
    caveats: {
      ambiguous: pattern === 'process-pause' && !isConfirmed && features.severalPeers !== true,
      mayBePlanned:
        noticed.length === 0 && endMs !== undefined && !onResume.some(({ tone }) => tone === 'bad'),
    },
  };
}

/** The interval and onset of a pause. A busy log dates it by its last line, a sparse one by reports or lost time. */
function timesOf(
  { startMs, endMs, downtime }: ObservedGap,
  firstReport: Observation | undefined,
  lostMs: number | undefined,
): { interval: Interval; onset?: Candidate['onset'] } {
  const waitedMs = Math.min(AFTERMATH_MS, Math.max(MIN_OUTAGE_MS, firstReport?.attrs.ms ?? 0));
  const noticedMs = firstReport && firstReport.timeMs - waitedMs;
  const statedMs = endMs !== undefined && lostMs !== undefined ? endMs - lostMs : undefined;
  const dueMs = downtime ? startMs + downtime.usualGapMs : Infinity;
  const latestMs = Math.min(noticedMs ?? Infinity, statedMs ?? dueMs);
  const estimateMs = latestMs === Infinity ? startMs : Math.max(startMs, latestMs);
  const isUncertain = statedMs === undefined && (latestMs === Infinity || estimateMs - startMs > TIMEOUT_MS);
  return {
    interval: { startMs: estimateMs, endMs },
    onset: isUncertain
      ? { earliestMs: startMs, latestMs: firstReport?.timeMs ?? endMs ?? estimateMs }
      : undefined,
  };
}

/** The lines on either side of a gap, and what the node found wrong on resuming. */
function citeGap({ node, downtime, onResume }: ObservedGap): EvidenceLine[] {
  const problems = onResume.filter((line) => line.tone === 'bad' && !showsLostTime(line));
  return [
    ...citeAll(onResume.filter(showsLostTime), WEIGHT.cause),
    ...citeLine(downtime?.before, node, WEIGHT.key, 'before-gap'),
    ...citeLine(downtime?.after ?? onResume[0], node, WEIGHT.key, 'after-gap'),
    ...citeAll(problems, WEIGHT.supporting),
  ];
}

/** The losses just after a gap, as context: pending requests still fail, and the node finds its connections broken. */
function citeLateReports({ endMs, inbound, outbound }: ObservedGap): EvidenceLine[] {
  if (endMs === undefined) return [];
  const losses = [inbound, outbound].flatMap((list) => between(list, endMs + 1, endMs + MIN_OUTAGE_MS));
  return citeAll(
    losses.map(({ line }) => line),
    WEIGHT.context,
  );
}
