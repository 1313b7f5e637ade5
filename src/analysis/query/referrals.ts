/** Messages for a log query whose paths hold spans or metrics. They name the tool that reads those files. */

import { plural } from '#common/plural';
import { listAndCount } from '#common/shorten';
import { UserError } from '#common/user-error';
import type { OtherFile, OtherKind } from '#formats/logs/find-files';

const NAMES_SHOWN = 3;
/** The most files that a suggested call lists. With more, it repeats the caller's paths, which may include logs. */
const MAX_PATHS = 5;

export const READERS: Readonly<Record<OtherKind, string>> = {
  spans: 'reconstruct_trace',
  metrics: 'analyze_metrics',
};

/** The error for a query of logs whose paths hold only other telemetry. */
export function noLogsError(others: readonly OtherFile[], paths: readonly string[]): UserError {
  const referrals = byKind(others).map(
    ([kind, files]) =>
      `${listFiles(files)} ${plural(files.length, 'holds', 'hold')} ${kind}. Use ${READERS[kind]} with: ${pathsToPass(files, paths).slice(0, MAX_PATHS).join(' ')}`,
  );
  return new UserError(`No logs to read: ${referrals.join('; ')}`);
}

export function otherFileWarnings(others: readonly OtherFile[]): string[] {
  return byKind(others).map(
    ([kind, files]) =>
      `${listFiles(files)}: ${kind}, not read as a log. Use ${READERS[kind]} for ${plural(files.length, 'it', 'them')}.`,
  );
}

function byKind(others: readonly OtherFile[]): [OtherKind, OtherFile[]][] {
  return [...Map.groupBy(others, ({ kind }) => kind)];
}

function pathsToPass(files: readonly OtherFile[], given: readonly string[]): string[] {
  return files.length <= MAX_PATHS ? files.map(({ path }) => path) : [...given];
}

function listFiles(files: readonly OtherFile[]): string {
  return listAndCount(files, NAMES_SHOWN, ({ name }) => name);
}
