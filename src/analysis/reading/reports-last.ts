import type { LogFile } from '../../logs/event.ts';
import { isStatusReport } from '../../logs/states/status-report.ts';
import type { LogScan } from '../../scan/log-scan.ts';

/** What ended a container so long before all logs begin may yet be why they begin there. */
const LEAD_MS = 3_600_000;

/** Logs in their order, then the status reports: these are read when it is known what time the logs cover. */
export function reportsLast(logs: readonly LogFile[][]): LogFile[][] {
  const reports = logs.filter((pieces) => pieces.some(isStatusReport));
  return [...logs.filter((pieces) => !reports.includes(pieces)), ...reports];
}

/** A status keeps the last end of a container for months: beside logs, only what is of their time counts. */
export function sinceLogsBegin(pieces: readonly LogFile[], { streams }: LogScan): LogFile[] {
  return pieces.map((file) => {
    if (!isStatusReport(file)) return file;
    const firstMs = [...streams.values()].reduce(
      (least, { isStatusStream, facts }) =>
        isStatusStream ? least : Math.min(least, facts.activity.firstMs ?? least),
      Number.POSITIVE_INFINITY,
    );
    return Number.isFinite(firstMs) ? { ...file, sinceMs: firstMs - LEAD_MS } : file;
  });
}
