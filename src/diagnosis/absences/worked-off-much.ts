import type { Node } from '../../nodes/node-directory.ts';
import type { Case } from '../case.ts';

/** A process that wakes works off what has come meanwhile, at once or one piece after the other: `least` records. */
const FLOODS = [
  { withinMs: 500, least: 4 },
  { withinMs: 2_000, least: 8 },
];

/** Whether a node writes at once far more than its usual rate (records a millisecond) when it speaks again. */
export function workedOffMuch(input: Case, node: Node, toMs: number, usualPerMs: number): boolean {
  return FLOODS.some(({ withinMs, least }) => {
    const burst = input.activity.get(node)?.count(toMs - 50, toMs + withinMs) ?? 0;
    return burst >= least && burst >= usualPerMs * withinMs * 3;
  });
}
