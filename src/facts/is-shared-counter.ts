import type { SequenceHoleFact } from './fact.ts';
import type { FactCollector } from './fact-collector.ts';

/**
 * Whether another stream writes the records in which one lacks values, and has none of its values: the instances of a
 * service draw on one counter, as for the ids that their database gives out. The share of the other may be too scattered
 * to be a sequence.
 */
export function isSharedCounter(
  collectors: readonly FactCollector[],
  stream: FactCollector,
  { templateId, field }: SequenceHoleFact,
): boolean {
  const own = stream.sequences.get(field);
  return collectors.some((other) => {
    if (other === stream || !other.kinds.has(templateId)) return false;
    const theirs = other.sequences.get(field);
    return theirs === undefined || own?.lagsBehind(theirs).length === 0;
  });
}
