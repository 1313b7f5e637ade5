import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { type Candidate, citeAll, ramp, WEIGHT } from '../detector.ts';
import { flappingOf } from './flapping.ts';
import { isolationCandidates } from './isolation.ts';
import { signsOf } from './signs.ts';
import { type Suspect, suspectsOf } from './suspects.ts';

export function partitionCandidates(timeline: ClusterTimeline): Candidate[] {
  const suspects = timeline.outages.flatMap((outage) => suspectsOf(timeline, outage));
  const make = (s: Suspect, pattern: string, id: string, features: Candidate['features']): Candidate => ({
    pattern,
    message: {
      id,
      data: {
        partners: s.partners,
        witnesses: s.partners,
        from: s.partners,
        to: s.nodes,
        center: s.nodes,
        times: 3,
      },
    },
    culprits: s.nodes,
    affected: s.partners,
    interval: s.interval,
    features,
    evidence: [
      ...citeAll(
        s.losses.map((l) => l.line),
        WEIGHT.key,
      ),
      ...citeAll([...s.symptoms, ...s.earlySigns], WEIGHT.supporting),
    ],
  });
  return [
    ...isolationCandidates(timeline, suspects),
    ...suspects.flatMap((s) => {
      const f = signsOf(timeline, s);
      const down = f.exited + f.silent >= 0.5;
      return [
        make(s, 'network-partition', 'isolated', f),
        ...(f.exited < 0.5 ? [make(s, 'asymmetric-partition', 'link', f)] : []),
        ...(!down && f.inbound && f.refused + f.closed > 0 ? [make(s, 'node-crash', 'refusing', f)] : []),
        ...(!down && f.inbound ? [make(s, 'process-pause', 'unresponsive', f)] : []),
      ];
    }),
    ...flappingOf(suspects).map(({ suspect, rejoins, bursts }) =>
      make(suspect, 'membership-flapping', 'flapping', {
        ...signsOf(timeline, suspect),
        rejoins: ramp(rejoins, 1.5, 4),
        bursts: ramp(bursts, 2, 4),
      }),
    ),
  ];
}
