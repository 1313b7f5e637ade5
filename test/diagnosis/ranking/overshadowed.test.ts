import { describe, expect, it } from 'vitest';
import { type Hypothesis, proofOf } from '../../../src/diagnosis/hypothesis.ts';
import { overshadowed } from '../../../src/diagnosis/ranking/overshadowed.ts';
import { says, stream } from '../observe.ts';
import { guess } from './guess.ts';

const [server, caller] = [stream('db'), stream('shop')];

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
    ['it touches other nodes', beside('process-pause', guess('network-partition', [stream('mail')], 25, 60))],
    ['it is a crash', beside('process-pause', guess('node-crash', [caller], 25, 60))],
    ['the sure one comes of such', beside('split-brain', cut)],
  ])('stays a cause of its own where %s', (_, told) => {
    expect(told.overshadowed).toBeUndefined();
  });
});

describe('an undecided loss of others that comes as a sure fault ends', () => {
  const toldAt = (...seconds: number[]): Hypothesis => {
    const node = stream('mail');
    const proofs = seconds.map((second) => proofOf(says(second, node, 'peer-unreachable'), 4));
    return beside('disk-full', guess('network-partition', [node], 61, 70, { undecided: true, proofs }), 0.75);
  };

  it('is no second cause where it is told in one moment', () =>
    expect(toldAt(61, 61.001, 61.002).overshadowed).toBe(true));
  it('is one where it is told for a while', () => expect(toldAt(61, 65, 70).overshadowed).toBeUndefined());
});

describe('a pause that seems to begin long before a wrong clock', () => {
  it('is the gap of that clock on its node', () =>
    expect(beside('clock-skew', guess('process-pause', [server], 0, 40)).overshadowed).toBe(true));
  it('is a cause of its own on another', () =>
    expect(beside('clock-skew', guess('process-pause', [caller], 0, 40)).overshadowed).toBeUndefined());
});
