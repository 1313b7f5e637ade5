import type { ClusterEvidence } from '../evidence/evidence.ts';
import { attributeObservations } from './attribution.ts';
import { placeBanners } from './banner-times.ts';
import { markBaseline } from './baseline.ts';
import { type Dependencies, dependenciesOf } from './dependencies.ts';
import { type Downtime, downtimeOf } from './downtime.ts';
import { type Incarnations, incarnationsOf } from './incarnations.ts';
import { type Leadership, leadershipOf } from './leadership.ts';
import { type Maintenance, maintenanceOf } from './maintenance.ts';
import { type Observed, revised, withObservations } from './observed.ts';
import { type Outage, outagesOf } from './reachability.ts';

/** One system over time. It is built once and never changed. */
export interface ClusterTimeline extends Observed {
  readonly incarnations: Incarnations;
  readonly leadership: Leadership;
  readonly maintenance: Maintenance;
  readonly downtime: readonly Downtime[];
  readonly outages: readonly Outage[];
  readonly dependencies: Dependencies;
}

/** Builds the timeline. Each part reads only the parts before it. */
export function buildTimeline(evidence: ClusterEvidence): ClusterTimeline {
  const { observed, incarnations } = interpret(evidence);
  const leadership = leadershipOf(observed);
  const maintenance = maintenanceOf(observed, incarnations, leadership);
  const downtime = downtimeOf(observed, incarnations, maintenance);
  const outages = outagesOf(observed, maintenance, downtime);
  const dependencies = dependenciesOf(observed);
  return { ...observed, incarnations, leadership, maintenance, downtime, outages, dependencies };
}

/** Dates banners, infers subjects and marks baseline noise. The last two need a first estimate of the incarnations. */
function interpret(evidence: ClusterEvidence): { observed: Observed; incarnations: Incarnations } {
  const dated = withObservations(evidence, placeBanners(evidence));
  const estimate = incarnationsOf(dated);
  const attributed = revised(dated, attributeObservations(dated, estimate));
  const observed = revised(attributed, markBaseline(attributed, estimate));
  return { observed, incarnations: observed === dated ? estimate : incarnationsOf(observed) };
}
