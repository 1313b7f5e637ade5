import type { SilenceFact } from '../../facts/fact.ts';
import { factsOf, type NodeFact } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';

const SURPRISE = 3;
/** A node was at work if it wrote in each of so many stretches before: a start is talkative, but only once. */
const STRETCHES = [1, 2, 3];
const STRETCH_MS = 5_000;

/** Silences of nodes that were steadily at work, each with when its next record was due: by then something had broken. */
export function stallsOf({ input, isExcused }: ClusterModel): (SilenceFact & NodeFact & { dueMs: number })[] {
  const wasAtWork = ({ node, startMs }: NodeFact): boolean =>
    !input.nodes.some((any) => isExcused(any, startMs)) &&
    STRETCHES.every((n) =>
      input.activity.get(node)?.count(startMs - n * STRETCH_MS, startMs - (n - 1) * STRETCH_MS),
    );
  return factsOf(input, 'silence')
    .filter(
      (silence) => silence.surprise >= SURPRISE && silence.typicalGapMs < STRETCH_MS && wasAtWork(silence),
    )
    .map((silence) => ({ ...silence, dueMs: silence.startMs + silence.typicalGapMs }));
}
