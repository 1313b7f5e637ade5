/** Names the services of a recording that ended with an error. */

import type { Observed } from '../../observed.ts';
import { CONFIDENCE, type Finding } from '../finding.ts';

export function serviceExits({ processes }: Observed): Finding[] {
  return processes.crashes.map(({ statement: { text, nodes, period }, row }) => ({
    pattern: 'node-crash',
    title: text,
    summary: `${text}, as the manifest of the recording states.`,
    severity: 'high',
    confidence: CONFIDENCE.stated,
    culprits: nodes,
    nodes,
    period,
    isLasting: true,
    evidence: row === undefined ? [] : [row],
    evidenceCount: 1,
  }));
}
