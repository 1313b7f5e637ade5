import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import type { Sign } from '../links/first-signs.ts';
import { lapsesOf, proofOfLapse } from './lapses-of.ts';

/** Routine between a culprit and another that stayed away for all its time: it had begun when the next of it was due. */
export function lapsedWork({ input }: ClusterModel, fault: Hypothesis): Sign[] {
  return lapsesOf(input, fault).map((lapse) => ({
    timeMs: lapse.last.timeMs + lapse.stepMs,
    what: `stopped its routine activity with ${lapse.subject.name}`,
    proof: proofOfLapse(lapse, 'last', 4),
    isLate: false,
    earliestMs: lapse.last.timeMs,
  }));
}
