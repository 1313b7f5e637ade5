/** The ids that deviate from the usual steps, as changes. */

import { distinct } from '../../common/collections.ts';
import { countCases, type Deviation } from '../evidence/ids/deviations.ts';
import { countIds } from '../evidence/ids/stories.ts';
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
  // A record may have several ids for the same work.
  const keyOf = ({ ids, sample }: Change): string => `${ids?.type} ${sample.file} ${sample.line}`;
  return [...new Map(changes.map((change) => [keyOf(change), change])).values()];
}

/** Long logs lose some lines, and some clients hang up. So many ids, below this share and at no special time, are noise. */
const STEADY = { ids: 5, share: 0.01 };

/** Whether a change shows ids whose work went wrong. A few ids with another step, actor or result may be a rare branch. */
export function isBrokenWork({ ids, count }: Change): boolean {
  if (ids === undefined) return false;
  if (ids.type === 'twice') return ids.isLast;
  if (ids.hasOnset || ids.type === 'repeating') return true;
  if (ids.type !== 'stopped' || ids.cases[0].step.entry.kind.events.has('finish')) return false;
  return count < STEADY.ids || count >= countIds(ids.cohort.stories) * STEADY.share;
}
