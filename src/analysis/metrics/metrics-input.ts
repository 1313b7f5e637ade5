/**
 * Reads the metrics and the baseline for `analyze_metrics`. Unlike the other tools, it also reads the numeric
 * columns of logs that are tables.
 */

import { UserError } from '#common/user-error';
import { checkTimezone } from '#formats/logs/times/parse-time';
import type { Metrics } from '#telemetry/series/read/read-metrics';
import { type SeriesOptions, withShare, withTelemetry } from '#telemetry/telemetry';
import type { TableContext } from '#telemetry/with-table';
import type { MetricsArguments } from './arguments.ts';

/** The share of the time budget by which reading must end. */
const READING_SHARE = 0.8;

/**
 * @param keep the series that are read whatever the arguments select
 * @returns the metrics of the paths, and those of the baseline if there is one
 */
export async function readComparedMetrics(
  { paths, baseline_paths, series, timezone }: MetricsArguments,
  keep: readonly string[],
  context: TableContext,
): Promise<[Metrics, Metrics | undefined]> {
  const options = { select: series, keep, timezone };
  const baseline = baseline_paths?.length
    ? await readMetrics(baseline_paths, options, withShare(context, READING_SHARE / 2))
    : undefined;
  return [await readMetrics(paths, options, withShare(context, READING_SHARE)), baseline];
}

/** @throws UserError if a path cannot be used, no file has a series, or `select` matches none */
export function readMetrics(
  paths: readonly string[],
  { timezone, ...options }: SeriesOptions & { timezone?: string | undefined },
  context: TableContext,
): Promise<Metrics> {
  const request = { from: { paths }, timezone: checkTimezone(timezone), purpose: 'metrics' as const };
  return withTelemetry(
    request,
    context,
    { ...options, includesLogs: true },
    async ({ loaded, metrics: [read] }) => {
      const { warnings, gaps, unread, isLate, others } = loaded.inputs;
      if (read instanceof UserError) throw read;
      if (read === undefined)
        throw new UserError(
          others.length > 0
            ? `No metrics found. ${others[0]?.name} holds traces. Use reconstruct_trace for it.`
            : 'No metrics found: the files hold only the state of a cluster. Use analyze_logs for it.',
        );
      if (read.series.length === 0)
        throw new UserError('No metrics found. A call graph has no series. Pass it with the metrics.');
      const isPartial = read.isPartial || isLate || unread > 0 || gaps.length > 0;
      return { ...read, warnings: [...read.warnings, ...warnings], isPartial };
    },
  );
}
