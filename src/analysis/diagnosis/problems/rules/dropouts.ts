/** Names a node that stays up, and stops doing what its peers go on with. */

import type { Period } from '#common/interval';
import type { Observed } from '../../observed.ts';
import { CONFIDENCE, type Problem, problemOf } from '../problem.ts';
import { aboutRows, coincide } from './from-rows.ts';

/** A node that is cut off or has lost a role also stops some of its work, so this is a lead. */
export function dropouts({ run, stops }: Observed, failures: readonly Problem[]): Problem[] {
  const onsetOf = ({ startMs }: Period): Period => ({ startMs, endMs: startMs });
  const stop = stops.find(
    ({ isOfOne, hasResumed, pause }) =>
      isOfOne &&
      !hasResumed &&
      failures.some(({ period }) => period && coincide(onsetOf(pause), onsetOf(period))),
  );
  if (stop === undefined) return [];
  const fact = {
    type: 'dropout',
    stop,
    ...aboutRows(run, stop.rows.subarray(-1)),
    period: stop.pause,
  } as const;
  return [
    problemOf(fact, {
      pattern: 'byzantine-silent-failure',
      severity: 'medium',
      confidence: CONFIDENCE.lead,
      culprits: fact.nodes,
      isLasting: true,
      evidence: Array.from(stop.rows.subarray(-1)),
      evidenceCount: stop.rows.length,
    }),
  ];
}
