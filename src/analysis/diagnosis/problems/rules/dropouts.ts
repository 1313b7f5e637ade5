/**
 * The rule for a dropout: a node that stays up, but stops logging a regular line that its peers go on
 * logging. The input is the stops from `changes/stops.ts`. The first stop that never resumes and begins
 * within 30 s of the start of a failure becomes a problem for `judge.ts`.
 */

import type { Period } from '#common/interval';
import type { Observed } from '../../observed.ts';
import { CONFIDENCE, type Problem, problemOf } from '../problem.ts';
import { aboutRows, coincide } from './from-rows.ts';

/**
 * The confidence is only `lead`, because a node that is cut off or has lost a role also stops some of its
 * work.
 */
export function dropouts({ run, stops }: Observed, failures: readonly Problem[]): Problem[] {
  const onsetOf = ({ startMs }: Period): Period => ({ startMs, endMs: startMs });
  const stop = stops.find(
    ({ isOneWriterOnly, hasResumed, pause }) =>
      isOneWriterOnly &&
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
