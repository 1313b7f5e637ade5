import type { Detector } from '../detector.ts';
import { crashCandidates } from './crash.ts';
import { partitionCandidates } from './partition.ts';
import { pauseCandidates } from './pause.ts';
import { shutdownCandidates } from './shutdown.ts';

/** Crashes, pauses, partitions and flapping. They look alike to a node's peers, so they are proposed side by side. */
export const availability: Detector = {
  id: 'availability',
  patterns: [
    'node-crash',
    'crash-loop',
    'process-pause',
    'network-partition',
    'asymmetric-partition',
    'membership-flapping',
  ],
  exclusive: true,
  detect(timeline) {
    const candidates = [
      ...crashCandidates(timeline),
      ...shutdownCandidates(timeline),
      ...pauseCandidates(timeline),
      ...partitionCandidates(timeline),
    ];
    // Logs that were filtered to warnings and errors have lost the lines that show a planned restart.
    return timeline.onlyErrors
      ? candidates.map((one) => ({ ...one, caveats: { ...one.caveats, mayBePlanned: true } }))
      : candidates;
  },
};
