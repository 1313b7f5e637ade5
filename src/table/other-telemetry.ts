/** Finds the files of spans and metrics among the inputs of a call for logs, and refers queries to their own tools. */

import { groupBy } from '../common/collections.ts';
import { plural } from '../common/plural.ts';
import { listAndCount } from '../common/shorten.ts';
import { UserError } from '../common/user-error.ts';
import { isCapturedSpans } from '../input/files/capture-layout.ts';
import type { LogFile } from '../logs/event.ts';
import {
  type FindOptions,
  type FoundFiles,
  findFiles,
  type OtherFile,
  type OtherKind,
} from '../logs/find-files.ts';
import { fileHead } from '../logs/formats/probe/file-ends.ts';
import { isMetricsFile } from '../metrics/read/probe.ts';
import { isTranscriptHead } from '../traces/agents/transcript-head.ts';
import { classifyExport } from '../traces/readers/export-kind.ts';
import type { Table } from './table.ts';

const NAMES_SHOWN = 3;
/** The most files that a suggested call lists. With more, it repeats the caller's paths, which may include logs. */
const MAX_PATHS = 5;
const MAX_EXAMINED_LOGS = 100;
/** Exports of the OpenAI Agents SDK and of Langfuse, whose text a query can search like a transcript. */
const AGENT_EXPORT = /"(?:span_data|parentObservationId|observations)"/;

export const READERS: Readonly<Record<OtherKind, string>> = {
  spans: 'reconstruct_trace',
  metrics: 'analyze_metrics',
};

/** Like `findFiles`, but sets the files of spans and metrics apart, even if the caller names them. */
export function findTelemetry(paths: readonly string[], options: FindOptions): Promise<FoundFiles> {
  let examinedLogs = 0;
  return findFiles(paths, {
    ...options,
    setApart: async (file) => {
      const head = fileHead(file);
      // The test for metrics is too slow for thousands of files named `.log`.
      const isMetrics = (): boolean =>
        (file.named || !file.path.endsWith('.log') || examinedLogs++ < MAX_EXAMINED_LOGS) &&
        isMetricsFile(file, head);
      if (isTranscriptHead(head) || isCapturedSpans(head)) return 'spans';
      const kind = await classifyExport({ ...file, name: file.path }, head, options);
      if (kind !== undefined) return kind === 'logs' ? undefined : kind;
      return isMetrics() ? 'metrics' : undefined;
    },
  });
}

/** Whether a file of spans has text that a query can search like a log: a run of an agent, or captured spans. */
export function holdsText(file: LogFile): boolean {
  const head = fileHead(file);
  return isTranscriptHead(head) || isCapturedSpans(head) || AGENT_EXPORT.test(head);
}

/** Adds to `others` the logs in which the scan skipped spans or metrics, such as a file with all signals of OTLP. */
export function withMixedLogs<Found extends Pick<FoundFiles, 'others'>>({
  inputs,
  table,
}: {
  inputs: Found;
  table: Table;
}): Found {
  const known = new Set(inputs.others.map(({ file }) => file.path));
  const mixed = table.files.flatMap(({ log, report }) =>
    known.has(log.path)
      ? []
      : Array.from(
          report?.skipped ?? [],
          (kind): OtherFile => ({ kind, name: log.name, path: log.path, file: log }),
        ),
  );
  return { ...inputs, others: [...inputs.others, ...mixed] };
}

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
  return [...groupBy(others, ({ kind }) => kind)];
}

function pathsToPass(files: readonly OtherFile[], given: readonly string[]): string[] {
  return files.length <= MAX_PATHS ? files.map(({ path }) => path) : [...given];
}

function listFiles(files: readonly OtherFile[]): string {
  return listAndCount(files, NAMES_SHOWN, ({ name }) => name);
}
