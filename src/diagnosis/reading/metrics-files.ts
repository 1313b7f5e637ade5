/** What an analysis of logs says about the files of metrics among its inputs. */

import { plural } from '../../common/plural.ts';
import { listAndCount } from '../../common/shorten.ts';
import { UserError } from '../../common/user-error.ts';
import type { MetricsPath } from '../../logs/find-files.ts';
import type { NextStep } from '../types.ts';

const NAMES_SHOWN = 3;
/** With more files, the suggested call repeats the caller's paths. `analyze_metrics` skips the logs under them. */
const MAX_PATHS = 5;

function pathsToPass(files: readonly MetricsPath[], given: readonly string[]): string[] {
  return files.length <= MAX_PATHS ? files.map(({ path }) => path) : [...given];
}

function listFiles(files: readonly MetricsPath[]): string {
  return listAndCount(files, NAMES_SHOWN, ({ name }) => name);
}

export function metricsWarnings(files: readonly MetricsPath[]): string[] {
  if (files.length === 0) return [];
  return [
    `${listFiles(files)}: metrics, not read as a log. Use analyze_metrics for ${plural(files.length, 'it', 'them')}.`,
  ];
}

/** @param given the paths of the request */
export function metricsSteps(files: readonly MetricsPath[], given: readonly string[]): NextStep[] {
  if (files.length === 0) return [];
  const why = 'what changed in the metrics that are among these files';
  return [{ tool: 'analyze_metrics', arguments: { paths: pathsToPass(files, given) }, why }];
}

/** The error for a request that has metrics and no logs. */
export function onlyMetrics(files: readonly MetricsPath[], given: readonly string[]): UserError {
  const paths = pathsToPass(files, given).slice(0, MAX_PATHS).join(' ');
  return new UserError(
    `No logs to analyze: ${listFiles(files)} ${plural(files.length, 'holds', 'hold')} metrics. Use analyze_metrics with: ${paths}`,
  );
}
