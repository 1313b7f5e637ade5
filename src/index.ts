export {
  analyzeLogs,
  analyzeMetrics,
  checkHistory,
  compareState,
  fetchTelemetry,
  findDifferences,
  matchFailurePattern,
  openMemory,
  provoke,
  queryLogs,
  querySql,
  reconstructTrace,
  runExperiment,
} from './app/library/api.ts';
export type * from './app/library/types.ts';
export { UserError } from './common/user-error.ts';
