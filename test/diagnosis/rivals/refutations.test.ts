import { describe, expect, it } from 'vitest';
import { leftOpen, refutationsOf } from '../../../src/diagnosis/rivals/refutations.ts';
import { modelOf, nodeNamed } from '../diagnose-logs.ts';
import { guess } from '../ranking/guess.ts';
import { every, log4j } from '../write-log.ts';

function pauseBesideCut(meanwhile: string): { against: string[]; open: string[] } {
  const model = modelOf({
    'db.log': log4j(every(1, 0, 20, 'INFO work'), meanwhile, every(1, 50, 90, 'INFO work')),
  });
  const cut = guess('network-partition', [nodeNamed(model.input, 'db')], 22, 58);
  return { against: refutationsOf(model, cut, 'process-pause'), open: leftOpen(model, cut, 'process-pause') };
}

describe('a pause, where a cut was found', () => {
  it('is not ruled out by what the node wrote in its last seconds', () => {
    expect(pauseBesideCut('')).toEqual({
      against: [],
      open: [expect.stringMatching(/^db logged nothing from 10:00:22 to/)],
    });
  });
  it.each([
    ['wrote all the while', every(3, 20, 50, 'INFO work')],
    ['missed the others first', '24 WARN lost quorum'],
  ])('is ruled out where the node %s', (_, meanwhile) => {
    expect(pauseBesideCut(meanwhile).against).toEqual([expect.stringMatching(/^db logged \d+ lines/)]);
  });
});
