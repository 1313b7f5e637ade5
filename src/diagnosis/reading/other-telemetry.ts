/** Finds the files of spans and metrics among the inputs of a call for logs, and refers them to their own tools. */

import { groupBy } from '../../common/collections.ts';
import { plural } from '../../common/plural.ts';
import { listAndCount } from '../../common/shorten.ts';
import { UserError } from '../../common/user-error.ts';
import {
  type FindOptions,
  type FoundFiles,
  findFiles,
  type OtherFile,
  type OtherKind,
} from '../../logs/find-files.ts';
import { fileHead } from '../../logs/formats/probe/file-ends.ts';
import { isMetricsFile } from '../../metrics/read/probe.ts';
import { classifyExport } from '../../traces/readers/export-kind.ts';
import type { NextStep } from '../types.ts';
import type { Pass } from './scan-files.ts';

const NAMES_SHOWN = 3;
/** With more files, the suggested call repeats the caller's paths. Both tools accept logs under them. */
const MAX_PATHS = 5;
const MAX_EXAMINED_LOGS = 100;

const READERS = {
  spans: {
    tool: 'reconstruct_trace',
    why: 'the failed and slow requests in the spans that are among these files',
  },
  metrics: { tool: 'analyze_metrics', why: 'what changed in the metrics that are among these files' },
} as const satisfies Record<OtherKind, Omit<NextStep, 'arguments'>>;

/**
 * Like `findFiles`, but sets files of the given kinds apart, even if the caller names them.
 * @throws UserError if no log remains
 */
export async function findLogs(
  paths: readonly string[],
  options: FindOptions,
  kinds: readonly OtherKind[] = ['spans', 'metrics'],
): Promise<FoundFiles> {
  let examinedLogs = 0;
  const found = await findFiles(paths, {
    ...options,
    setApart: async (file) => {
      const head = fileHead(file);
      // The test for metrics is too slow for thousands of files named `.log`.
      const isMetrics = (): boolean =>
        (file.named || !file.path.endsWith('.log') || examinedLogs++ < MAX_EXAMINED_LOGS) &&
        isMetricsFile(file, head);
      const kind =
        (await classifyExport({ ...file, name: file.path }, head, options)) ??
        (isMetrics() ? 'metrics' : 'logs');
      return kinds.find((each) => each === kind);
    },
  });
  if (found.files.some(({ bytes }) => bytes > 0)) return found;
  const referrals = byKind(found.others).map(
    ([kind, files]) =>
      `${listFiles(files)} ${plural(files.length, 'holds', 'hold')} ${kind}. Use ${READERS[kind].tool} with: ${pathsToPass(files, paths).slice(0, MAX_PATHS).join(' ')}`,
  );
  throw new UserError(`No logs to analyze: ${referrals.join('; ')}`);
}

/** The logs in which spans or metrics were skipped. */
export function mixedLogs({ files, reports }: Pass): OtherFile[] {
  const kinds = new Map(reports.map(({ name, skipped }) => [name, skipped]));
  return files.flatMap(({ name, path }) =>
    [...(kinds.get(name) ?? [])].map((kind) => ({ kind, name: `part of ${name}`, path })),
  );
}

export function otherFileWarnings(others: readonly OtherFile[]): string[] {
  return byKind(others).map(
    ([kind, files]) =>
      `${listFiles(files)}: ${kind}, not read as a log. Use ${READERS[kind].tool} for ${plural(files.length, 'it', 'them')}.`,
  );
}

/** @param given the paths of the request */
export function otherFileSteps(others: readonly OtherFile[], given: readonly string[]): NextStep[] {
  return byKind(others).map(([kind, files]) => {
    const { tool, why } = READERS[kind];
    return { tool, arguments: { paths: pathsToPass(files, given) }, why };
  });
}

/** The sentence for a verdict that names no cause. */
export function describeOtherFiles(others: readonly OtherFile[]): string {
  const kinds = byKind(others).map(([kind]) => kind);
  return `The ${kinds.join(' and ')} were not analyzed: use ${kinds.map((kind) => READERS[kind].tool).join(' and ')}.`;
}

function byKind(others: readonly OtherFile[]): [OtherKind, OtherFile[]][] {
  return [...groupBy(others, ({ kind }) => kind)];
}

function pathsToPass(files: readonly OtherFile[], given: readonly string[]): string[] {
  return files.length <= MAX_PATHS ? files.map(({ path }) => path) : [...given];
}

function listFiles(files: readonly OtherFile[]): string {
  return listAndCount(files, NAMES_SHOWN, ({ name }) => name);
}
