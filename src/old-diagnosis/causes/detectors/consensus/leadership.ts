import { distinct } from '../../../../common/collections.ts';
import { overlap } from '../../../../common/interval.ts';
import { arePeers, type Node } from '../../../../system/node.ts';
import { isInMaintenance } from '../../../lifecycle/maintenance.ts';
import {
  AFTERMATH_MS,
  MIN_OUTAGE_MS,
  QUIET_GAP_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
} from '../../../read/time-scales.ts';
import { byTime } from '../../../records/observations/observation.ts';
import { UNREACHABLE } from '../../../records/observations/signal-groups.ts';
import { durationOf, lastOf } from '../../../records/observations/spells.ts';
import { type LeaderTerm, termsByCluster } from '../../timeline/leadership.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import {
  asNonspecific,
  type Candidate,
  cite,
  citeAll,
  type Detector,
  type EvidenceLine,
  ramp,
  WEIGHT,
} from '../detector.ts';
import { type StatedFault, statedCandidate, statedFaults, statedSpells } from '../stated-fault.ts';

/** Leaders that do not last, elections that do not end, and leaders or voters that break the protocol. */
export const leadership: Detector = {
  id: 'leadership',
  patterns: ['leader-election-churn', 'consensus-timeout', 'stale-leader', 'vote-manipulation'],
  detect: (timeline) => [
    ...termsByCluster(timeline.leadership).flatMap((terms) =>
      splitAtStableTerms(unplannedChanges(timeline, terms)).flatMap(churn),
    ),
    ...statedFaults(timeline, DOUBLE_VOTE),
    ...statedFaults(timeline, DEPOSED_LEADER),
    ...[REPEATED_FAILOVERS, FAILED_ELECTIONS, WRITES_TO_REPLICA].flatMap((fault) =>
      symptoms(timeline, fault),
    ),
  ],
};

const DOUBLE_VOTE: StatedFault = {
  pattern: 'vote-manipulation',
  message: 'double-vote',
  signals: ['double-vote'],
  culprit: 'subject',
};

const DEPOSED_LEADER: StatedFault = {
  pattern: 'stale-leader',
  message: 'still-acting',
  signals: ['stale-leader'],
  culprit: 'subject',
};

const REPEATED_FAILOVERS: StatedFault = {
  pattern: 'leader-election-churn',
  message: 'reported',
  signals: ['failover-started', 'leader-stepped-down'],
  culprit: 'observer',
  minLines: 4,
};

const FAILED_ELECTIONS: StatedFault = {
  pattern: 'consensus-timeout',
  message: 'repeated-elections',
  signals: ['election-started'],
  culprit: 'observer',
  minLines: 5,
};

const WRITES_TO_REPLICA: StatedFault = {
  pattern: 'stale-leader',
  message: 'writes-rejected',
  signals: ['read-only-rejected'],
  culprit: 'subject',
  minLines: 5,
};

/** Nonspecific candidates for the spells of a fault that last or reach the end. Every failover causes short ones. */
function symptoms(timeline: ClusterTimeline, fault: StatedFault): Candidate[] {
  return statedSpells(timeline, fault)
    .filter(
      ({ spell }) => durationOf(spell) >= SETTLE_MS || lastOf(spell).timeMs >= timeline.endMs - MIN_OUTAGE_MS,
    )
    .map((stated) => statedCandidate(timeline, fault, stated))
    .map(asNonspecific);
}

/** The start of a term that no planned work explains. */
interface LeaderChange {
  readonly term: LeaderTerm;
  /** The previous leader, if it was paused or unreachable but kept running. */
  readonly stalled: Node | undefined;
  /** The lines that show it. */
  readonly evidence: readonly EvidenceLine[];
}

/** The fewest leader changes that count as churn: more than one failover and one failback. */
const MIN_CHANGES = 3;

function unplannedChanges(timeline: ClusterTimeline, terms: readonly LeaderTerm[]): LeaderChange[] {
  const isPlanned = (node: Node | undefined, timeMs: number): boolean =>
    node !== undefined && isInMaintenance(timeline.maintenance, node, timeMs);
  return terms.flatMap((term, i) => {
    const before = terms[i - 1];
    // Nodes may disagree for a moment about who won.
    const isSuperseded = (terms[i + 1]?.startMs ?? Infinity) - term.startMs < SAME_MOMENT_MS;
    if (
      term.isIncumbent ||
      isSuperseded ||
      [before?.leader, term.leader].some((node) => isPlanned(node, term.startMs))
    )
      return [];
    const change = changeOf(timeline, before, term);
    const isFirstElection = term.startMs <= (timeline.incarnations.get(term.leader)?.[0]?.startupEndMs ?? 0);
    return before || (change.stalled && !isFirstElection) ? [change] : [];
  });
}

/** A leader change, with the previous leader if it stalled. If the logs name none, any peer that stalled counts. */
function changeOf(timeline: ClusterTimeline, before: LeaderTerm | undefined, term: LeaderTerm): LeaderChange {
  const { observations, downtime, nodes, activity } = timeline;
  const fromMs = before?.startMs ?? term.startMs - SETTLE_MS;
  const range = { fromMs: Math.max(fromMs, term.startMs - QUIET_GAP_MS), toMs: term.startMs + MIN_OUTAGE_MS };
  for (const node of (before ? [before.leader] : nodes).filter((one) => arePeers(one, term.leader))) {
    const down = downtime.filter(
      (one) => one.node === node && overlap(one, { startMs: range.fromMs, endMs: term.startMs }),
    );
    if (down.some(({ kind }) => kind === 'exit')) continue;
    const losses = observations.find(UNREACHABLE, { ...range, subject: node });
    const isolated = observations.find(['quorum-lost', 'leader-stepped-down'], { ...range, observer: node });
    const observers = new Set(losses.map(({ observer }) => observer));
    const missedElection =
      before !== undefined &&
      activity.get(node)?.count(term.startMs - REACTION_MS, term.startMs + SAME_MOMENT_MS) === 0;
    if (observers.size > 1 || isolated.length > 0 || down.length > 0 || missedElection)
      return {
        term,
        stalled: node,
        evidence: citeAll([...isolated, ...losses].sort(byTime), WEIGHT.supporting),
      };
  }
  return { term, stalled: undefined, evidence: [] };
}

/** Splits leader changes where a leader lasted. */
function splitAtStableTerms(changes: readonly LeaderChange[]): LeaderChange[][] {
  const runs: LeaderChange[][] = [];
  let previousMs = -Infinity;
  for (const change of changes) {
    if (change.term.startMs - previousMs > AFTERMATH_MS) runs.push([]);
    runs.at(-1)?.push(change);
    previousMs = change.term.startMs;
  }
  return runs;
}

/** The churn candidate for a run of changes. If different leaders stalled in turn, it blames them rather than all. */
function churn(run: readonly LeaderChange[]): Candidate[] {
  if (run.length < MIN_CHANGES) return [];
  const terms = run.map(({ term }) => term);
  const leaders = distinct(terms.map(({ leader }) => leader));
  const stalls = run.flatMap(({ stalled }) => stalled ?? []);
  const onsets = run.map(({ term, evidence }) => Math.min(term.startMs, evidence[0]?.timeMs ?? Infinity));
  const followsRole = distinct(stalls).length > 1;
  return [
    {
      pattern: 'leader-election-churn',
      message: {
        id: followsRole ? 'leaders-stall' : 'frequent-changes',
        data: { count: run.length, leaders },
      },
      culprits: followsRole ? distinct(stalls) : leaders,
      affected: distinct(leaders, ...terms.map(({ lines }) => lines.map(({ observer }) => observer))),
      interval: { startMs: Math.min(...onsets), endMs: terms.at(-1)?.startMs },
      evidence: run.flatMap(({ term, evidence }) => [
        ...term.lines.map((line, i) => cite(line, i === 0 ? WEIGHT.key : WEIGHT.context)),
        ...evidence,
      ]),
      features: {
        changes: ramp(run.length, MIN_CHANGES, 2 * MIN_CHANGES),
        stalledLeaders: stalls.length / run.length,
      },
    },
  ];
}
