export {
  analyzeLogs,
  analyzeMetrics,
  checkHistory,
  compareState,
  fetchTelemetry,
  matchFailurePattern,
  openMemory,
  queryLogs,
  reconstructTrace,
} from './library/api.ts';
export type * from './library/types.ts';
export type { FileReport, Level, LogEvent, LogFile } from './logs/event.ts';
export { UserError } from './logs/user-error.ts';
