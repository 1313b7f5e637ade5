import type { AnomalyList } from '../anomaly-list.ts';
import type { Check } from '../check.ts';

/** The result of an invariant check. Without any read the invariant holds vacuously, and a note says so. */
export function conclude(anomalies: AnomalyList, reads: number, notes: readonly string[] = []): Check {
  const found = anomalies.select(() => true);
  const smallest = [...found].sort((a, b) => a.operations.length - b.operations.length)[0];
  return {
    verdict: found.length > 0 ? 'invalid' : 'valid',
    anomalies: found,
    ...(smallest && { counterexample: smallest.operations }),
    notes: reads === 0 ? [...notes, 'no read succeeded, so nothing could be checked'] : [...notes],
  };
}
