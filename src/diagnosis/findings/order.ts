/** The one ordering of findings. */

import { SEVERITIES } from '../../catalog/patterns/categories.ts';
import { overlap } from '../../common/interval.ts';
import type { Observed } from '../observed.ts';
import { AFTERMATH_MS, byStart, type Causes, isBasicFault, isSymptom } from './causes.ts';
import { CONFIDENCE, type Finding } from './finding.ts';

/** The likeliest root cause first. Each question decides only where the earlier ones do not. */
export function orderFindings({ incident }: Observed, causes: Causes): Finding[] {
  const questions: ((finding: Finding) => boolean | number)[] = [
    ({ role }) => role === undefined,
    (finding) => causes.get(finding)?.length === 0,
    ({ period }) => !period || !incident?.period || overlap(period, incident.period, AFTERMATH_MS),
    ({ confidence }) => confidence > CONFIDENCE.lead,
    ({ severity }) => severity === 'critical' || severity === 'high',
    (finding) => !isSymptom(finding) && finding.pattern !== 'program-error',
    isBasicFault,
    ({ confidence }) => confidence,
    ({ culprits }) => culprits.length > 0,
    ({ severity }) => -SEVERITIES.indexOf(severity),
  ];
  return [...causes.keys()].sort(
    (a, b) => questions.reduce((order, ask) => order || Number(ask(b)) - Number(ask(a)), 0) || byStart(a, b),
  );
}
