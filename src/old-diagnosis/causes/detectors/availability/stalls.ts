import { distinct, groupBy } from '../../../../common/collections.ts';
import { overlap } from '../../../../common/interval.ts';
import type { Node } from '../../../../system/node.ts';
import { reportedMs } from '../../../lifecycle/downtime.ts';
import {
  CLOCK_TOLERANCE_MS,
  MIN_OUTAGE_MS,
  QUIET_GAP_MS,
  SAME_MOMENT_MS,
  SUSTAINED_MS,
  TIMEOUT_MS,
} from '../../../read/time-scales.ts';
import { TIMED_OUT } from '../../../records/observations/signal-groups.ts';
import { lastOf } from '../../../records/observations/spells.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { type Candidate, citeAll, citeLine, ramp, WEIGHT, withData } from '../detector.ts';
import {
  type FaultLines,
  type StatedFault,
  statedCandidate,
  statedFaults,
  statedSpells,
} from '../stated-fault.ts';
import { backlogOf } from './silence-features.ts';
import { between, type ObservedGap } from './silences.ts';

// Pauses that do not show as a gap in the log of the paused process.

const BLOCKED: StatedFault = {
  pattern: 'process-pause',
  message: 'blocked',
  signals: ['blocked-by-command'],
  culprit: 'subject',
};
const STALLING: FaultLines = {
  signals: ['pause-noted', 'gc-pause', 'heartbeat-late', 'cpu-starvation'],
  culprit: 'observer',
};
/** The fewest gaps that form a shared stall. */
const MIN_CLIENTS = 2;

/** Stalls that a process reports while it keeps logging: garbage collection, a blocked event loop, too little CPU. */
export function statedStalls(timeline: ClusterTimeline, silences: readonly ObservedGap[]): Candidate[] {
  const afterGap = new Set(silences.flatMap(({ onResume }) => onResume));
  const losses = groupBy(
    timeline.outages.flatMap((outage) => outage.losses).sort((a, b) => a.timeMs - b.timeMs),
    ({ subject }) => subject,
  );
  const stalls = statedSpells(timeline, STALLING)
    .filter(({ spell }) => !spell.every((line) => afterGap.has(line)))
    .map((stated): Candidate => {
      const { spell } = stated;
      const longest = spell.reduce((most, line) => Math.max(most, reportedMs(line) ?? 0), 0);
      const startMs = spell[0].timeMs - (reportedMs(spell[0]) ?? 0);
      const toMs = lastOf(spell).timeMs + MIN_OUTAGE_MS;
      const reports = between(losses.get(spell[0].observer) ?? [], startMs, toMs).map(({ line }) => line);
      const observers = distinct(reports.map(({ observer }) => observer));
      const fault: StatedFault = {
        ...STALLING,
        pattern: 'process-pause',
        message: 'stalling',
        features: () => ({
          long: ramp(longest, SAME_MOMENT_MS, TIMEOUT_MS),
          unreachable: reports.length > 0,
          // Heartbeats are also late if the disk or the network is slow.
          onlyHeartbeats: spell.every(({ signal }) => signal === 'heartbeat-late'),
        }),
      };
      const candidate = statedCandidate(timeline, fault, stated);
      return {
        ...withData(candidate, { longest: longest || undefined, observers }),
        affected: observers,
        interval: { ...candidate.interval, startMs },
        evidence: [...candidate.evidence, ...citeAll(reports, WEIGHT.supporting)],
      };
    });
  return [...stalls, ...statedFaults(timeline, BLOCKED)];
}

/** Candidates for busy nodes that fall silent and resume together, and so probably waited for the same thing. */
export function sharedStalls(timeline: ClusterTimeline, silences: readonly ObservedGap[]): Candidate[] {
  const groups: ObservedGap[][] = [];
  const long = silences.filter(
    ({ downtime, startMs, endMs = startMs }) => downtime && endMs - startMs >= SUSTAINED_MS,
  );
  for (const silence of long.sort((a, b) => (a.endMs ?? 0) - (b.endMs ?? 0))) {
    const group = groups.at(-1);
    if (group && (silence.endMs ?? 0) - (group[0]?.endMs ?? 0) <= CLOCK_TOLERANCE_MS) group.push(silence);
    else groups.push([silence]);
  }
  return groups
    .filter(({ length }) => length >= MIN_CLIENTS)
    .flatMap((group) => sharedStall(timeline, group));
}

function sharedStall(timeline: ClusterTimeline, group: readonly ObservedGap[]): Candidate[] {
  const { nodes, activity, observations, downtime } = timeline;
  const interval = { startMs: Math.max(...group.map(({ startMs }) => startMs)), endMs: group[0]?.endMs ?? 0 };
  const [fromMs, toMs] = [interval.startMs + SAME_MOMENT_MS, interval.endMs - SAME_MOMENT_MS];
  const isSilent = (node: Node): boolean => activity.get(node)?.count(fromMs, toMs) === 0;
  const clients = group.map(({ node }) => node).filter(({ kind }) => kind === undefined);
  const servers = nodes.filter((node) => node.kind !== undefined && isSilent(node));
  const server = servers.length === 1 ? servers[0] : undefined;
  if (clients.length === 0) return [];
  const timeouts = observations.find(TIMED_OUT, { fromMs, toMs });
  return [
    {
      pattern: 'process-pause',
      message: { id: 'shared', data: { clients } },
      culprits: server ? [server] : [],
      affected: clients,
      interval,
      evidence: [
        ...group.flatMap(({ node, downtime }) => [
          ...citeLine(downtime?.before, node, WEIGHT.key, 'before-gap'),
          ...citeLine(downtime?.after, node, WEIGHT.key, 'after-gap'),
        ]),
        ...citeAll(timeouts, WEIGHT.supporting),
      ],
      features: {
        clients: ramp(clients.length, 1, 4),
        long: ramp(interval.endMs - interval.startMs, SUSTAINED_MS, QUIET_GAP_MS),
        backlog: Math.max(...group.map((silence) => backlogOf(timeline, silence))),
        timeouts: timeouts.length > 0,
        oneServer: server !== undefined,
        othersWorking: nodes.filter((node) => !isSilent(node)).length / nodes.length,
        otherFault: downtime.some((other) => other.kind === 'exit' && overlap(other, interval)),
      },
      caveats: { nonspecific: server === undefined, mayBePlanned: timeouts.length === 0 },
    },
  ];
}
