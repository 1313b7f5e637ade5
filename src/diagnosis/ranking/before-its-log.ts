import { isTailedAfter } from '../case.ts';
import { type ClusterModel, type Hypothesis, listNames } from '../hypothesis.ts';
import { clock } from '../wording.ts';

/** A process says that it stops so long before it is missed. */
const GOODBYE_MS = 3_000;

/** Says where the log of a culprit was cut to lines that do not reach back to the beginning: its words of then are unknown. */
export function beforeItsLog({ input }: ClusterModel, hypothesis: Hypothesis): Hypothesis {
  const { culprits, startMs, summary } = hypothesis;
  const unheard = culprits.filter((node) => isTailedAfter(input, node, startMs - GOODBYE_MS));
  if (unheard.length === 0) return hypothesis;
  const fromMs = Math.min(...unheard.flatMap((node) => input.activity.get(node)?.keptFromMs ?? []));
  return {
    ...hypothesis,
    lacksLastWords: true,
    summary: `${summary} Logs of ${listNames(unheard)} before ${clock(fromMs)} were not collected, so it may have begun earlier or differently.`,
  };
}
