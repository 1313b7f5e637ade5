/** The ids that deviate from the usual steps, as changes. */

import { distinct } from '../../common/collections.ts';
import { countCases, type Deviation } from '../work/ids/deviations.ts';
import { countIds } from '../work/ids/stories.ts';
import type { Change } from './change.ts';
import { parseKeptSample } from './record-text.ts';

const KINDS: Readonly<Record<Deviation['type'], Change['change']>> = {
  stopped: 'stopped',
  absent: 'stopped',
  twice: 'new',
  repeating: 'surge',
  growing: 'surge',
};

/** One change for each deviation. Its line is the step at which the first id deviates. */
export function idChanges(deviations: readonly Deviation[]): Change[] {
  const changes = deviations.map((ids): Change => {
    const { cases, type, isOngoing } = ids;
    const { entry } = type === 'absent' ? ids.lastSeen : cases[0].step;
    return {
      change: KINDS[type],
      sample: parseKeptSample(entry.record),
      startMs: entry.timeMs,
      endMs: cases.reduce((last, { story }) => Math.max(last, story.last.entry.timeMs), entry.timeMs),
      nodes: distinct([entry.stream], type === 'absent' ? [] : cases.map(({ step }) => step.entry.stream)),
      count: countCases(ids),
      severity: 'plain',
      templateId: undefined,
      detail: '',
      isOngoing,
      ids,
    };
  });
  // A record may have several ids for the same work. Steady ones differ in their first line, so their step decides.
  const keyOf = (change: Change): string =>
    isSteady(change)
      ? `steady ${change.ids?.cases[0].step.kind}`
      : `${change.ids?.type} ${change.sample.file} ${change.sample.line}`;
  return [...new Map(changes.map((change) => [keyOf(change), change])).values()];
}

/** The fewest stopped ids that can count as steady. */
const MIN_STEADY_IDS = 5;
const MAX_STEADY_SHARE = 0.01;

/** Whether a small share of ids stops at all times, as it does where lines are lost or clients disconnect. */
function isSteady({ ids, count }: Change): boolean {
  if (ids?.type !== 'stopped' || ids.hasOnset) return false;
  return count >= MIN_STEADY_IDS && count < countIds(ids.cohort.stories) * MAX_STEADY_SHARE;
}

/** Whether a change shows ids whose work went wrong, and not just a rare branch with another step, actor or result. */
export function isBrokenWork(change: Change): boolean {
  const { ids } = change;
  // A program may skip or repeat what it logs only for debugging.
  if (ids === undefined || isSteady(change) || change.sample.level === 'debug') return false;
  if (ids.type === 'twice') return ids.isLast;
  if (ids.type === 'stopped' && !ids.cases[0].step.entry.kind.events.has('finish')) return true;
  return ids.hasOnset || ids.type === 'repeating';
}
