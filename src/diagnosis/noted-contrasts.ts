import type { Fact } from '../facts/fact.ts';
import type { Contrast } from '../facts/sighting.ts';

/** By kind of fact: what the earlier record is, and what the later is to it. */
const NOTES: Partial<Record<Fact['kind'], readonly [string, string]>> = {
  duplicate: ['first time', 'repeats'],
  'stale-version': ['newer version', 'older version than'],
  'same-before': ['one update', 'starts from the same value as'],
  'out-of-order': ['came first', 'belongs before'],
  'late-transfer': ['sent', 'arrival of'],
  queue: ['sent', 'done only now, sent in'],
  'shared-id': ['one of two with this id', 'same id as'],
  'clock-offset': ['by one clock', 'by another clock, same id as'],
  'time-backwards': ['last before the step', 'its clock stepped back after'],
  'time-forwards': ['last before the step', 'its clock stepped ahead after'],
  'no-progress': ['as it got stuck', 'no further than'],
  'latency-shift': ['as usual', 'slower than'],
  growth: ['as it began to grow', 'grown since'],
};

/** The contrasts of a fact with notes for the reader. The later record names the line of the earlier, which may be left out. */
export function notedContrasts({ kind, contrasts = [] }: Fact): Contrast[] {
  const notes = NOTES[kind];
  if (notes === undefined) return [];
  return contrasts.map(([earlier, later]) => {
    const whose = earlier.file === later.file ? '' : ` of ${earlier.speaker}`;
    return [
      { ...earlier, note: notes[0] },
      { ...later, note: `${notes[1]} line ${earlier.line}${whose}` },
    ];
  });
}
