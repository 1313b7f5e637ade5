/** Names a node that stays up, and stops doing what its peers go on with. */

import type { Observed } from '../../observed.ts';
import { CONFIDENCE, type Finding } from '../finding.ts';
import { coincide, fromRows, nameAll, quoteRow } from './from-rows.ts';

/** A node that is cut off or has lost a role also stops some of its work, so this is a lead. */
export function dropouts({ run, stops, incident }: Observed): Finding[] {
  const onset = incident?.period && { ...incident.period, endMs: incident.period.startMs };
  const stop = stops.find(
    ({ isOfOne, hasResumed, pause }) =>
      isOfOne && !hasResumed && onset && coincide({ ...pause, endMs: pause.startMs }, onset),
  );
  if (stop === undefined) return [];
  const last = stop.rows.at(-1) ?? 0;
  const { nodes, evidenceCount } = fromRows(run, stop.rows);
  return [
    {
      pattern: 'byzantine-silent-failure',
      title: `${nameAll(nodes, 'A node')} stopped logging lines like "${quoteRow(run, last)}" at ${run.clock.at(stop.pause.startMs)}`,
      summary: 'It went on logging other lines, and its peers went on with this one.',
      severity: 'medium',
      confidence: CONFIDENCE.lead,
      culprits: nodes,
      nodes,
      period: stop.pause,
      isLasting: true,
      evidence: [last],
      evidenceCount,
    },
  ];
}
