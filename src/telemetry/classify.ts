/**
 * Decides what each file under some paths is: a log, state, spans or metrics. State is a listing of cluster objects,
 * such as the output of `kubectl get`. An export is a file of spans or metrics, as opposed to a log.
 */

import { resolve } from 'node:path';
import type { RunContext } from '#common/run-context';
import { isCapturedSpans } from '#formats/files/capture-layout';
import type { LogFile } from '#formats/logs/event';
import { type FindOptions, type FoundFiles, findFiles, type OtherFile } from '#formats/logs/find-files';
import { fileHead } from '#formats/logs/parsers/probe/file-ends';
import { inferDateOrders } from '#formats/logs/times/date-orders';
import { inferTimeZones } from '#formats/logs/times/time-zones';
import { inferYears } from '#formats/logs/times/years';
import { isMetricsFile } from './series/read/probe.ts';
import { isTranscriptHead } from './spans/agents/transcript-head.ts';
import { classifyExport, holdsLogs } from './spans/readers/export-kind.ts';
import { loadSystem, queriedFiles } from './system/objects/load-system.ts';
import type { Inputs, TableRequest } from './table/inputs.ts';

/** Reads files of spans, and returns the files that held nothing but exports. These need no search for log records. */
export type ExportReader = (files: readonly LogFile[], hasLogsBeside: boolean) => Promise<Set<LogFile>>;

/** Only this many files named `.log` are tested for metrics, unless the caller names them. */
const MAX_EXAMINED_LOGS = 100;
/** Exports of the OpenAI Agents SDK and of Langfuse, whose text a query can search like a transcript. */
const AGENT_EXPORT = /"(?:span_data|parentObservationId|observations)"/;

const NOTHING_ELSE = {
  others: [],
  skipped: [],
  warnings: [],
  gaps: [],
  captures: [],
  recordings: [],
  unread: 0,
  isLate: false,
};

/** @throws UserError if a path cannot be used */
export async function openInputs(
  request: TableRequest,
  context: RunContext,
  readExports?: ExportReader,
): Promise<Inputs> {
  const { from, dateOrder, timezone, keepsCopies, purpose, mayBeEmpty = false } = request;
  const found =
    'paths' in from
      ? await findTelemetry(from.paths, { ...context, mayBeEmpty, keepsCopies, purpose }, readExports)
      : { ...NOTHING_ELSE, root: from.root, files: [...from.files], others: from.others ?? [] };
  const named = new Set('paths' in from ? from.paths.map((path) => resolve(context.baseFolder, path)) : []);
  // Rows of numbers would drown the logs beside them, unless they are what was asked for.
  const hasRecords = ({ kind, file }: OtherFile): boolean =>
    kind === 'spans' ? holdsText(file) : named.has(file.path) || found.files.length === 0;
  const logs = [...found.files, ...found.others.filter(hasRecords).map(({ file }) => file)];
  const timed = inferTimeZones(inferYears(await inferDateOrders(logs, dateOrder, context)));
  const system = await loadSystem(timed, context, timezone);
  return { ...found, files: queriedFiles(system.logs, system), map: system.map, system };
}

/** Like `findFiles`, but sets the files of spans and metrics apart, even if the caller names them. */
export function findTelemetry(
  paths: readonly string[],
  options: FindOptions,
  readExports?: ExportReader,
): Promise<FoundFiles> {
  let examinedLogs = 0;
  /** The paths of the files that begin with spans, and may go on with log records. */
  const unsettled = new Set<string>();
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
      if (kind === undefined) return isMetrics() ? 'metrics' : undefined;
      if (kind === 'spans so far') unsettled.add(file.path);
      return kind === 'logs' ? undefined : kind === 'metrics' ? kind : 'spans';
    },
    findLogs: async (others, hasLogsBeside) => {
      const files = others.flatMap(({ kind, file }) => (kind === 'spans' ? file : []));
      const clean = await readExports?.(files, hasLogsBeside);
      const logs = new Set<LogFile>();
      for (const file of files)
        if (unsettled.has(file.path) && !clean?.has(file) && (await holdsLogs(file, options))) logs.add(file);
      return logs;
    },
  });
}

/** Whether a file of spans has text that a query can search like a log: a run of an agent, or captured spans. */
function holdsText(file: LogFile): boolean {
  const head = fileHead(file);
  return isTranscriptHead(head) || isCapturedSpans(head) || AGENT_EXPORT.test(head);
}
