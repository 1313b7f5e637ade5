import { createAnalysisStore } from '#analysis/query/analysis-store';
import { queryLogsInput } from '#analysis/query/arguments';
import { querySource } from '#analysis/query/queried-table';
import { queryLogs } from '#analysis/query/query-logs';
import { dropEmpty } from '#common/safety/safe-output';

/** Queries logs as records. The arguments are not checked, so a test may go below their limits. */
export async function runQuery(given, context) {
  const args = { ...queryLogsInput.parse({}), ...given };
  const source = await querySource('query_logs', args, { analyses: createAnalysisStore(), ...context });
  return { records: [], ...dropEmpty(await queryLogs(source, args, 'records', context)) };
}
