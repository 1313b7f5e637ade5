import type { ClusterEvidence, WrongClock } from './evidence.ts';

/** Finds the clocks that differ from the others by a constant amount. */
export function wrongClocks(_evidence: ClusterEvidence): WrongClock[] {
  return [];
}
