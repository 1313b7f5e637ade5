import { counted } from '../common/plural.ts';
import { DETECTORS } from './detectors/registry.ts';
import type { ClusterEvidence } from './evidence/evidence.ts';
import { detect } from './ranking/rank.ts';
import type { Scored } from './ranking/score.ts';
import type { TimeBudget } from './time-budget.ts';
import { buildTimeline, type ClusterTimeline } from './timeline/timeline.ts';

/**
 * The timelines of as many systems as the budget allows, in the order given. Those with the most observations are built
 * first.
 */
export function buildTimelines(systems: readonly ClusterEvidence[], budget: TimeBudget): ClusterTimeline[] {
  const built = new Map<ClusterEvidence, ClusterTimeline>();
  for (const system of systems.toSorted((a, b) => b.observations.length - a.observations.length)) {
    if (!budget.allowsStep()) {
      budget.skipped.add(`${systems.length - built.size} of ${counted(systems.length, 'system')}`);
      break;
    }
    built.set(system, buildTimeline(system));
  }
  return systems.flatMap((system) => built.get(system) ?? []);
}

/** The candidates of as many detectors as the budget allows. Each detector sees all systems before the next one runs. */
export function detectCandidates(timelines: readonly ClusterTimeline[], budget: TimeBudget): Scored[] {
  const found = new Map(timelines.map((timeline): [ClusterTimeline, Scored[][]] => [timeline, []]));
  const candidates = (): Scored[] => [...found.values()].flat(2);
  for (const [index, detector] of DETECTORS.entries()) {
    for (const [timeline, lists] of found) {
      if (!budget.allowsStep()) {
        const names = DETECTORS.slice(index).map(({ id }) => id);
        budget.skipped.add(`${names.length} of ${DETECTORS.length} detectors (${names.join(', ')})`);
        return candidates();
      }
      lists.push(detect(timeline, [detector]));
    }
  }
  return candidates();
}

/** The candidates of a healthy run. Undefined if the budget ends first. */
export function detectInBaseline(
  systems: readonly ClusterEvidence[],
  budget: TimeBudget,
): Scored[] | undefined {
  const found: Scored[][] = [];
  for (const system of systems) {
    const timeline = budget.allowsStep() ? buildTimeline(system) : undefined;
    for (const detector of DETECTORS) {
      if (timeline === undefined || !budget.allowsStep()) {
        budget.skipped.add('the search for the same faults in the baseline');
        return undefined;
      }
      found.push(detect(timeline, [detector]));
    }
  }
  return found.flat();
}
