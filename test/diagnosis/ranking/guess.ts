import type { Hypothesis } from '../../../src/diagnosis/hypothesis.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { atSecond } from '../write-log.ts';

export function guess(
  pattern: string,
  culprits: Node[],
  startS: number,
  endS: number,
  more: Partial<Hypothesis> = {},
): Hypothesis {
  return {
    pattern,
    culprits,
    nodes: culprits,
    startMs: atSecond(startS),
    endMs: atSecond(endS),
    title: pattern,
    summary: '',
    proofs: [],
    support: 5,
    strength: 0.8,
    ...more,
  };
}
