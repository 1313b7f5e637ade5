/**
 * Runs the detectors of `analyze_metrics` on the metrics of a run (the input under diagnosis) and of its
 * baseline (a healthy run). The result is the survey, from which `anomalies.ts` chooses what to report.
 */

import { soleItem } from '#common/collections';
import { contains, type Period, spanOf } from '#common/interval';
import { counted } from '#common/plural';
import { MAX_ANSWER_BYTES } from '#common/size/fit-to-size';
import { UserError } from '#common/user-error';
import type { Metrics } from '#telemetry/series/read/read-metrics';
import type { Telemetry } from '#telemetry/telemetry';
import { analyzeSeries } from '../../../metrics/analyze-metrics.ts';
import type { Anomaly } from '../../../metrics/detect/anomalies.ts';
import type { StateChange } from '../../../metrics/state-changes.ts';
import type { Difference } from '../../../requests/difference.ts';
import type { Coverage } from '../../run/observations.ts';
import type { Question } from '../../run/question.ts';
import { teardownsOf } from '../../run/recordings.ts';
import type { Run } from '../../run/run.ts';

export interface MetricSurvey {
  readonly series: Metrics['series'];
  /** The changes that noise cannot explain, the most important first. */
  readonly anomalies: readonly Anomaly[];
  /** The rows of the anomalies, of smaller changes, and of replicas that differ from their peers. */
  readonly table: readonly Difference[];
  readonly states: readonly StateChange[];
  /** The period that the series with dates cover. */
  readonly period: Period | undefined;
}

type Surveyed = Coverage & { survey?: MetricSurvey };

/** A file that cannot be used is a warning. There is no survey if no series has a point in the time in question. */
export async function surveyMetrics(
  { telemetry, loaded: { inputs }, context }: Run,
  { period: asked, baseline }: Question,
): Promise<Surveyed> {
  const [gaps, warnings]: [string[], string[]] = [[], []];
  const take = (input: Telemetry | undefined, what: string): Metrics | undefined => {
    const [read] = input?.metrics ?? [];
    if (read instanceof UserError) {
      warnings.push(read.message);
      gaps.push(`the ${what} could not be read (see warnings)`);
      return undefined;
    }
    warnings.push(...(read?.warnings ?? []));
    if (read?.isPartial) gaps.push(`some ${what} were not read (see warnings)`);
    return read;
  };
  const metrics = take(telemetry, 'metrics');
  if (metrics === undefined || metrics.series.length === 0) return { gaps, warnings };
  const counts = { series: metrics.series.length };
  const dated = metrics.series.filter(({ clock, times }) => clock === 'epoch' && times.length > 0);
  const hasPointIn = (period: Period): boolean =>
    dated.some(({ times }) => times.some((timeMs) => contains(period, timeMs)));
  if (dated.length > 0 && !hasPointIn(asked))
    return { gaps, warnings: [...warnings, 'No metric has a point between "since" and "until".'], counts };

  // Rates fall to zero when the command of a recording has ended.
  const untilTeardown = {
    ...asked,
    endMs: Math.min(asked.endMs, soleItem(teardownsOf(inputs))?.startMs ?? Infinity),
  };
  const { endMs } = hasPointIn(untilTeardown) ? untilTeardown : asked;
  const window = {
    sinceMs: dated.length > 0 && Number.isFinite(asked.startMs) ? asked.startMs : undefined,
    untilMs: dated.length > 0 && Number.isFinite(endMs) ? endMs : undefined,
  };
  const { evidence, table, states } = await analyzeSeries(
    metrics,
    take(baseline, 'metrics of the baseline'),
    { paths: [], limit: 1, max_bytes: MAX_ANSWER_BYTES, ...window },
    context,
  );
  const untested = metrics.series.length - evidence.subjects.length;
  if (untested > 0) gaps.push(`the time budget left ${counted(untested, 'series', 'series')} untested`);
  const periods = dated.map(({ times }) => ({ startMs: times[0] ?? 0, endMs: times.at(-1) ?? 0 }));
  const period = periods.length > 0 ? spanOf(periods) : undefined;
  return {
    survey: { series: metrics.series, anomalies: evidence.anomalies, table, states, period },
    gaps,
    warnings,
    counts,
  };
}
