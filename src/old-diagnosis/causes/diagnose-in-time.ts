import { counted } from '../../common/plural.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import type { Run } from '../changes/node-logs.ts';
import type { TimeBudget } from '../read/time-budget.ts';
import { DETECTORS } from './detectors/registry.ts';
import { detect } from './ranking/rank.ts';
import type { Scored } from './ranking/score.ts';
import { buildTimeline, type ClusterTimeline } from './timeline/timeline.ts';

/** The timelines of as many systems as the budget allows. */
export function buildTimelines(
  { lifecycles, work }: Run,
  changeList: ChangeList,
  budget: TimeBudget,
  onsetMs?: number,
): ClusterTimeline[] {
  const timelines = lifecycles.flatMap((one) =>
    budget.allowsStep() ? buildTimeline(one, work, changeList, onsetMs) : [],
  );
  const skipped = lifecycles.length - timelines.length;
  if (skipped > 0) budget.skipped.add(`${skipped} of ${counted(lifecycles.length, 'system')}`);
  return timelines;
}

/** The candidates of as many detectors as the budget allows. Each sees all systems before the next one runs. */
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
  { lifecycles, work }: Run,
  changeList: ChangeList,
  budget: TimeBudget,
): Scored[] | undefined {
  const found: Scored[][] = [];
  for (const system of lifecycles) {
    const timeline = budget.allowsStep() ? buildTimeline(system, work, changeList) : undefined;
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
