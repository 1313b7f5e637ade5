/**
 * When each process started, was ready, reloaded, shut down, fell silent or crashed. The changes, the timeline and the
 * detectors all take these from here.
 */

import { contains } from '../../common/interval.ts';
import { counted } from '../../common/plural.ts';
import type { Node } from '../../system/node.ts';
import type { TimeBudget } from '../read/time-budget.ts';
import { TIMEOUT_MS } from '../read/time-scales.ts';
import type { ClusterEvidence } from '../records/nodes/evidence.ts';
import { type Observed, withObservations } from '../records/observations/observed.ts';
import { placeBanners } from './banner-times.ts';
import { type Downtime, downtimeOf } from './downtime.ts';
import { type Incarnations, incarnationsOf } from './incarnations.ts';
import { type Maintenance, maintenanceOf } from './maintenance.ts';

/** The evidence of one system, with the lives of its processes. */
export interface Lifecycle extends Observed {
  readonly incarnations: Incarnations;
  readonly maintenance: Maintenance;
  readonly downtime: readonly Downtime[];
}

export function lifecycleOf(evidence: ClusterEvidence): Lifecycle {
  const observed = withObservations(evidence, placeBanners(evidence));
  const { incarnations, silences } = incarnationsOf(observed);
  const maintenance = maintenanceOf(observed, incarnations);
  const downtime = downtimeOf(observed, incarnations, silences, maintenance);
  return { ...observed, incarnations, maintenance, downtime };
}

/**
 * The lifecycles of as many systems as the budget allows, in the order given. Those with the most observations are
 * built first.
 */
export function lifecyclesOf(systems: readonly ClusterEvidence[], budget: TimeBudget): Lifecycle[] {
  const built = new Map<ClusterEvidence, Lifecycle>();
  for (const system of systems.toSorted((a, b) => b.observations.length - a.observations.length)) {
    if (!budget.allowsStep()) {
      budget.skipped.add(`${systems.length - built.size} of ${counted(systems.length, 'system')}`);
      break;
    }
    built.set(system, lifecycleOf(system));
  }
  return systems.flatMap((system) => built.get(system) ?? []);
}

/** Whether a time is in the start-up of a node, or within a timeout of it. */
export function isStarting(
  { incarnations }: Pick<Lifecycle, 'incarnations'>,
  node: Node,
  timeMs: number,
): boolean {
  return (incarnations.get(node) ?? []).some(
    ({ startLine, startMs, startupEndMs }) =>
      startLine !== undefined && contains({ startMs, endMs: startupEndMs }, timeMs, TIMEOUT_MS),
  );
}
