/** The words for ids that deviate from the usual steps. */

import { clock } from '../../../common/format-numbers.ts';
import { counted } from '../../../common/plural.ts';
import { parseKeptSample, quoteBriefly } from '../../changes/record-text.ts';
import { shorten } from '../../changes/shorten-text.ts';
import { countCases, type Deviation } from '../../work/ids/deviations.ts';
import { countIds, idOf, type Step } from '../../work/ids/stories.ts';
import { describePhrase } from './phrases.ts';

const STEP_CHARS = 90;
const NAME_CHARS = 50;
/** A story shows this many of its first and last steps. */
const STORY = { first: 5, last: 2 };

function quoteStep({ entry }: Step, chars = STEP_CHARS): string {
  return quoteBriefly(parseKeptSample(entry.record), chars);
}

/** `3 of 40 ids (job-7, job-9, job-12) stop before a line like "job-1 done"`. */
export function describeDeviation(ids: Deviation): string {
  const { cases, cohort } = ids;
  const count = countCases(ids);
  const isSample = count > cases.length;
  const named = cases.slice(0, isSample ? 1 : undefined).map(({ story }) => idOf(story));
  const names = describePhrase({ phrase: 'ids', ids: named });
  const list = names && ` (${isSample ? 'such as ' : ''}${names})`;
  const which = `${isSample ? 'about ' : ''}${count} of ${countIds(cohort.stories)} similar ids${list}`;
  switch (ids.type) {
    case 'stopped':
      return `${which} never reached a line like "${quoteStep(ids.missing, NAME_CHARS)}"`;
    case 'twice':
      return `${which} took a step twice that the others take once`;
    case 'repeating':
      return `${which} repeated a step${ids.isOpen ? ' without finishing' : ''} (${ids.times} times, usually ${ids.usual})`;
    case 'absent':
      return `${shorten(ids.lastSeen.actor, NAME_CHARS)} took no part in ${which}`;
    case 'growing':
      return `${which} grew to ${counted(ids.lines, 'line')} each, from ${Math.round(ids.usual)}`;
  }
}

/** The deviation with the line that shows it. */
export function describeIdChange(ids: Deviation, quote: string): string {
  const lead = {
    stopped: 'stopping at',
    absent: 'after',
    twice: 'at',
    repeating: 'at',
    growing: 'with more of',
  };
  return `${describeDeviation(ids)}, ${lead[ids.type]} ${quote}`;
}

/** The steps of the first deviating id. */
export function tellStory({ cases: [{ story }] }: Deviation): string[] {
  const { steps } = story;
  const tell = (step: Step): string =>
    `${clock(step.entry.timeMs)} ${shorten(step.actor, NAME_CHARS)}: ${quoteStep(step)}`;
  const skipped = steps.length - STORY.first - STORY.last;
  if (skipped <= 1) return steps.map(tell);
  return [
    ...steps.slice(0, STORY.first).map(tell),
    `(${skipped} more lines)`,
    ...steps.slice(-STORY.last).map(tell),
  ];
}
