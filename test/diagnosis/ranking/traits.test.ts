import { describe, expect, it } from 'vitest';
import type { Ranked } from '../../../src/diagnosis/ranking/rank.ts';
import { traitsOf } from '../../../src/diagnosis/ranking/traits.ts';
import { modelOf } from '../diagnose-logs.ts';
import { log4j } from '../write-log.ts';
import { guess } from './guess.ts';

const ranked = (pattern: string, strength: number, causedBy?: Ranked): Ranked => ({
  hypothesis: guess(pattern, [], 10, 40, { strength }),
  causedBy,
  confidence: strength,
});

describe('the margin of a root cause', () => {
  const model = modelOf({ 'shop.log': log4j('0 INFO sold') });
  const root = ranked('network-partition', 0.5);
  const effect = ranked('latency-spike', 0.8, root);
  const marginBeside = (other: Ranked): number => traitsOf(root, [root, effect, other], model).margin;

  it('is whole beside a consequence of its consequence', () =>
    expect(marginBeside(ranked('throughput-collapse', 0.75, effect))).toBe(0.5));

  it('is lost to a stronger one that it does not explain', () =>
    expect(marginBeside(ranked('throughput-collapse', 0.75))).toBe(-0.25));
});
