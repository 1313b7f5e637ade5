/**
 * Turns the metrics among the inputs into facts for the diagnosis: the few anomalies that matter, and the
 * deviations by which components are ranked as suspects.
 */

import type { Period } from '#common/interval';
import type { Observations } from '../../run/observations.ts';
import type { Question } from '../../run/question.ts';
import type { Run } from '../../run/run.ts';
import type { Anomalies, AnomalyFact } from './anomalies.ts';
import type { StepFact } from './steps.ts';
import { findSteps } from './steps.ts';

export type MetricFact = AnomalyFact | StepFact;

export interface MetricFacts
  extends Observations<MetricFact>,
    Partial<Omit<Anomalies, keyof Observations<MetricFact>>> {
  /** The period that the series with dates cover. */
  readonly period?: Period | undefined;
}

/** The detectors are loaded only if there are metrics. */
export async function observeMetrics(
  run: Run,
  question: Question,
  traced: ReadonlySet<string>,
): Promise<MetricFacts> {
  if (run.telemetry.metrics.length === 0) return { facts: [] };
  const [{ surveyMetrics }, { chooseAnomalies }] = await Promise.all([
    import('./survey.ts'),
    import('./anomalies.ts'),
  ]);
  const { survey, ...coverage } = await surveyMetrics(run, question);
  if (survey === undefined) return { ...coverage, facts: [] };
  const [tested, steps] = [chooseAnomalies(run, survey, traced), findSteps(survey.series)];
  return {
    ...coverage,
    ...tested,
    ...steps,
    warnings: [...(coverage.warnings ?? []), ...(tested.warnings ?? [])],
    period: survey.period,
    facts: [...tested.facts, ...steps.facts],
  };
}
