/**
 * Collects all rows (`difference.ts`) that a survey of spans gives: bad requests, changed steps, diverged replicas and
 * slow or failing peers. `reconstruct_trace` and `problems/span-problems.ts` pass this table on to the ranking of
 * suspects.
 */

import type { Difference } from '../difference.ts';
import { spanPeerRows } from '../peers/span-peers.ts';
import type { RequestSurvey } from '../survey.ts';
import { problemRows } from './problem-rows.ts';
import { replicaRows } from './replica-rows.ts';
import type { ErrorCheck, LoggedLine } from './steps.ts';
import { missingCallRows, statementRows } from './steps.ts';

/** @param lines the log records with the ids of their traces */
export function requestTable(survey: RequestSurvey, lines: readonly LoggedLine[] = []): Difference[] {
  const erring = new Set([
    ...lines.flatMap(({ isError, traceId }) => (isError ? traceId : [])),
    ...survey.requests.flatMap(({ outcome, trace }) => (outcome === 'failed' ? (trace.id ?? []) : [])),
  ]);
  const mostlyHaveErrors: ErrorCheck = (requests) =>
    2 * requests.filter(({ trace }) => erring.has(trace.id ?? '')).length > requests.length;
  // Requests that used to fail early make more calls once they succeed.
  const isRecovery = ({ measure, problem }: Difference): boolean =>
    measure === 'calls' &&
    problem !== undefined &&
    mostlyHaveErrors(problem.all.filter(({ timeMs }) => timeMs < problem.startMs));
  // A release changes what is called and logged, and does no harm by that alone.
  const released = new Set(survey.rollouts.map(({ first }) => first.operation.service));
  const steps = [
    ...missingCallRows(survey, mostlyHaveErrors),
    ...statementRows(survey, lines, mostlyHaveErrors),
  ].map((row): Difference => (released.has(row.service) ? { ...row, scope: 'contributing' } : row));
  return [
    ...problemRows(survey).filter((row) => !isRecovery(row)),
    ...steps,
    ...replicaRows(survey),
    ...spanPeerRows(survey),
  ];
}
