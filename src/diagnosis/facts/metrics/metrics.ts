/** The metrics among the inputs: the few anomalies that matter, and what they have against each component. */

import type { Period } from '../../../common/interval.ts';
import type { RunContext } from '../../../common/run-context.ts';
import { readText } from '../../../input/files/read-bytes.ts';
import type { LogFile } from '../../../logs/event.ts';
import { fileHead } from '../../../logs/formats/probe/file-ends.ts';
import type { Inputs } from '../../../table/open-inputs.ts';
import { withMixedLogs } from '../../../table/other-telemetry.ts';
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
  /** What the series with dates cover. */
  readonly period?: Period | undefined;
}

const METRICS_KEYS = ['"resourceMetrics"', '"resource_metrics"'];
/** A key may lie across two chunks. */
const SEAM_BYTES = 20;

/** The readers and the detectors are loaded only if there are metrics. */
export async function observeMetrics(
  run: Run,
  question: Question,
  traced: ReadonlySet<string>,
): Promise<MetricFacts> {
  const files = await metricFiles(withMixedLogs(run.loaded), run.context);
  if (files.length === 0) return { facts: [] };
  const [{ surveyMetrics }, { chooseAnomalies }] = await Promise.all([
    import('./survey.ts'),
    import('./anomalies.ts'),
  ]);
  const healthy = question.baseline ? await metricFiles(question.baseline, run.context) : [];
  const { survey, ...coverage } = await surveyMetrics(run, question, files, healthy);
  if (survey === undefined) return { ...coverage, facts: [] };
  const [tested, steps] = [chooseAnomalies(run, survey, traced), findSteps(survey.series)];
  return {
    ...coverage,
    ...tested,
    ...steps,
    period: survey.period,
    facts: [...tested.facts, ...steps.facts],
  };
}

async function metricFiles({ others }: Inputs, context: RunContext): Promise<LogFile[]> {
  const files = new Set<LogFile>();
  for (const { kind, file } of others)
    if (kind === 'metrics' || (await hasMetricsExport(file, context))) files.add(file);
  return [...files];
}

/** Whether a file of spans has metrics too. A collector writes all signals to one file. */
async function hasMetricsExport(
  file: LogFile,
  { signal, deadlineMs = Infinity }: RunContext,
): Promise<boolean> {
  if (!/"resource_?(?:spans|logs)"/i.test(fileHead(file))) return false;
  let isFound = false;
  let tail = Buffer.alloc(0);
  const search = (chunk: Buffer): boolean => {
    const seam = Buffer.concat([tail, chunk.subarray(0, SEAM_BYTES)]);
    isFound = METRICS_KEYS.some((key) => chunk.includes(key) || seam.includes(key));
    tail = Buffer.from(chunk.subarray(-SEAM_BYTES));
    return !isFound;
  };
  await readText(file, search, { deadlineMs, ...(signal && { signal }) });
  return isFound;
}
