/** The rows of the table that requests give. */

import type { Difference } from '../difference.ts';
import type { RequestSurvey } from '../survey.ts';
import { faultRows } from './fault-rows.ts';
import { replicaRows } from './replica-rows.ts';
import type { LoggedLine } from './steps.ts';
import { missingCallRows, statementRows } from './steps.ts';

/** @param lines the log records with the ids of their traces */
export function requestTable(survey: RequestSurvey, lines: readonly LoggedLine[] = []): Difference[] {
  // A release changes what is called and logged, and does no harm by that alone.
  const released = new Set(survey.rollouts.map(({ first }) => first.operation.service));
  const steps = [...missingCallRows(survey), ...statementRows(survey, lines)].map(
    (row): Difference => (released.has(row.service) ? { ...row, scope: 'circumstance' } : row),
  );
  return [...faultRows(survey), ...steps, ...replicaRows(survey)];
}
