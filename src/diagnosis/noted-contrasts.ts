import type { Contrast } from '../facts/excerpt.ts';
import type { Fact } from '../facts/fact.ts';

/** By kind of fact: what the earlier record is, and what the later is to it. */
const NOTES: Partial<Record<Fact['kind'], readonly [string, string]>> = {
  duplicate: ['first occurrence', 'duplicate of'],
  'stale-version': ['newer version', 'older version than'],
  'same-before': ['one update', 'starts from the same value as'],
  'out-of-order': ['arrived first', 'belongs before'],
  'late-transfer': ['sent', 'arrival of'],
  queue: ['sent', 'processed late, sent in'],
  'shared-id': ['first with this ID', 'same ID as'],
  'clock-offset': ['on one clock', 'on another clock, same ID as'],
  'time-backwards': ['last line before the clock jump', 'clock jumped back after'],
  'time-forwards': ['last line before the clock jump', 'clock jumped forward after'],
  'no-progress': ['start of the stall', 'no progress since'],
  'latency-shift': ['typical', 'slower than'],
  growth: ['start of the growth', 'grown since'],
};

/** The contrasts of a fact with notes for the reader. The later record names the line of the earlier, which may be left out. */
export function notedContrasts({ kind, contrasts = [] }: Fact): Contrast[] {
  const notes = NOTES[kind];
  if (notes === undefined) return [];
  return contrasts.map(([earlier, later]) => {
    const whose = earlier.file === later.file ? '' : ` of ${earlier.stream}`;
    return [
      { ...earlier, note: notes[0] },
      { ...later, note: `${notes[1]} line ${earlier.line}${whose}` },
    ];
  });
}
