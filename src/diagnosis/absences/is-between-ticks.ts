import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf } from '../case.ts';

const MOMENT_MS = 100;

/** Whether only a moment parts a silence from another: a timer writes its line, so the process runs. */
export function isBetweenTicks(input: Case, node: Node, { startMs, endMs }: SilenceFact): boolean {
  return factsOf(input, 'silence').some(
    (other) =>
      other.node === node &&
      Math.min(Math.abs(other.startMs - endMs), Math.abs(other.endMs - startMs)) < MOMENT_MS,
  );
}
