import { distinct } from '../../../../common/collections.ts';
import { arePeers } from '../../../../system/node.ts';
import { AFTERMATH_MS, LONG_TIMEOUT_MS } from '../../../read/time-scales.ts';
import { UNREACHABLE } from '../../../records/observations/signal-groups.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { type Candidate, cite, citeAll, WEIGHT } from '../detector.ts';

/** Graceful shutdowns that were outages: no peer could take over, and callers failed for longer than a restart. */
export function shutdownCandidates({ incarnations, observations, nodes }: ClusterTimeline): Candidate[] {
  return [...incarnations.values()].flat().flatMap(({ node, ending, endLine, endMs, next }): Candidate[] => {
    if (ending !== 'graceful' || !endLine || nodes.some((other) => arePeers(node, other))) return [];
    const reports = observations.find(UNREACHABLE, { subject: node, fromMs: endMs, toMs: next?.startMs });
    const [firstMs = 0, lastMs = 0] = [reports[0]?.timeMs, reports.at(-1)?.timeMs];
    if (firstMs - endMs > LONG_TIMEOUT_MS || lastMs - firstMs < AFTERMATH_MS) return [];
    const witnesses = distinct(reports.map(({ observer }) => observer));
    return [
      {
        pattern: 'node-crash',
        message: { id: 'shut-down', data: { witnesses } },
        culprits: [node],
        affected: witnesses,
        interval: { startMs: endLine.timeMs, endMs: next?.startMs },
        evidence: [cite(endLine, WEIGHT.cause), ...citeAll(reports, WEIGHT.key)],
        features: {},
      },
    ];
  });
}
