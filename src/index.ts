export {
  analyzeLogs,
  checkHistory,
  matchFailurePattern,
  queryLogs,
  reconstructTrace,
} from './library/analysis.ts';
export { openMemory } from './library/memory.ts';
export type * from './library/types.ts';
export type { FileReport, Level, LogEvent, LogFile } from './logs/event.ts';
export { UserError } from './logs/user-error.ts';
