import '#app/launch/require-node';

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
  startSystem,
} from '#app/library/api';
export { race } from '#app/library/race';
export type * from '#app/library/types';
export { UserError } from '#common/user-error';
