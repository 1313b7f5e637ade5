import type { Reason } from '../patterns/pattern-schema.ts';
import { type Case, type Observation, observationsOf, recordOf } from './case.ts';
import { type Hypothesis, listNames, proofOf } from './hypothesis.ts';

/** No line tells more than the one that gives the reason. */
const WEIGHT = 6;

/**
 * A fault with the first of its pattern's reasons that its own records state (`episode`, in order of time): descriptors and
 * a pool both run out, and are mended in other ways. What a node says of itself counts only where it is a culprit.
 */
export function withReason(
  input: Pick<Case, 'catalogue' | 'observations'>,
  fault: Hypothesis,
  episode: readonly Observation[],
  pattern = fault.pattern,
): Hypothesis {
  const { signals, patterns } = input.catalogue;
  const records = new Set(episode.map(recordOf));
  for (const reason of patterns.get(pattern)?.reasons ?? []) {
    const isOfAnybody = signals.get(reason.signal)?.about !== 'self';
    const stated = observationsOf(input, [reason.signal]).filter(
      (seen) => records.has(recordOf(seen)) && (isOfAnybody || fault.culprits.includes(seen.observer)),
    );
    const [first] = stated;
    if (first === undefined || (reason.mostly && stated.length * 2 <= records.size)) continue;
    const title = titleWith(reason, fault.title, listNames(fault.culprits));
    return {
      ...fault,
      title,
      reason,
      firstMove: undefined,
      proofs: [proofOf(first, WEIGHT), ...fault.proofs],
    };
  }
  return fault;
}

/** The title of a fault of `who` that has a reason, or its usual one. */
export function titleWith(reason: Reason | undefined, usual: string, who: string): string {
  return reason?.title.replace(/<title>|<node>/g, (part) => (part === '<title>' ? usual : who)) ?? usual;
}
