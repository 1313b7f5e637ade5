import { describe, expect, it } from 'vitest';
import { buildModel } from '../../../src/diagnosis/build-model.ts';
import type { Hypothesis } from '../../../src/diagnosis/hypothesis.ts';
import type { Life } from '../../../src/diagnosis/lives/lives.ts';
import { sinceRelease } from '../../../src/diagnosis/ranking/since-release.ts';
import { caseWith, life, says, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const shop = stream('shop');
const price = stream('price');

/** When a fault told at second 63 began, where `price` was released anew at second 50 and missed at these seconds. */
function beginning(missed: readonly number[], ending: Life['ending'] = 'orderly'): number {
  const complaints = missed.map((second) => says(second, shop, 'request-timeout', [price]));
  const model = buildModel(caseWith([shop, price], complaints));
  const lives = new Map([[price, [life(price, 0, 48, ending), life(price, 50, 120)]]]);
  const fault: Hypothesis = {
    pattern: 'cascading-failure',
    culprits: [price],
    nodes: [price, shop],
    startMs: atSecond(63),
    endMs: undefined,
    title: '',
    summary: '',
    proofs: [],
    support: 1,
    strength: 0.8,
  };
  return (sinceRelease({ ...model, lives }, fault).startMs - atSecond(0)) / 1_000;
}

describe('a fault that is told soon after a planned restart', () => {
  it('began with it where the complaints never stopped', () => {
    expect(beginning([52, 55, 58, 61])).toBe(50);
  });
  it('began later where there was calm between', () => {
    expect(beginning([51.5, 52, 53, 62])).toBe(63);
    expect(beginning([])).toBe(63);
  });
  it('is not put down to a start that no planned stop came before', () => {
    expect(beginning([52, 55, 58, 61], 'unclean')).toBe(63);
  });
});
