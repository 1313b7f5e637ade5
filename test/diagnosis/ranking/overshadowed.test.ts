import { describe, expect, it } from 'vitest';
import type { Hypothesis } from '../../../src/diagnosis/hypothesis.ts';
import { overshadowed } from '../../../src/diagnosis/ranking/overshadowed.ts';
import { speaker } from '../observe.ts';
import { guess } from './guess.ts';

const [server, caller] = [speaker('db'), speaker('shop')];

function beside(pattern: string, hypothesis: Hypothesis, confidence = 0.5): Hypothesis {
  const sure = guess(pattern, [server], 20, 60, { nodes: [server, caller] });
  const one = { hypothesis, confidence, causedBy: undefined };
  return overshadowed(one, [{ hypothesis: sure, confidence: 0.97, causedBy: undefined }, one]);
}

describe('an unsure finding beside a sure one', () => {
  const cut = guess('network-partition', [caller], 25, 60);

  it.each([
    ['process-pause', cut],
    ['connection-exhaustion', cut],
    ['network-partition', guess('process-pause', [caller], 25, 60)],
  ])('may be how %s looked from a caller', (pattern, other) => {
    expect(beside(pattern, other)).toMatchObject({
      overshadowed: true,
      summary: expect.stringContaining(pattern),
    });
  });
  it.each([
    ['it is likely itself', beside('process-pause', cut, 0.71)],
    ['it began before', beside('process-pause', guess('network-partition', [caller], 5, 60))],
    [
      'it touches other nodes',
      beside('process-pause', guess('network-partition', [speaker('mail')], 25, 60)),
    ],
    ['it is a crash', beside('process-pause', guess('node-crash', [caller], 25, 60))],
    ['the sure one comes of such', beside('split-brain', cut)],
  ])('stays a cause of its own where %s', (_, told) => {
    expect(told.overshadowed).toBeUndefined();
  });
});
