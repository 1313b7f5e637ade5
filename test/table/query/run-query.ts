import { createAnalysisStore } from '../../../src/analyses/analysis-store.ts';
import { querySource } from '../../../src/analyses/queried-table.ts';
import { queryLogs } from '../../../src/analyses/query-logs.ts';
import { dropEmpty } from '../../../src/common/safety/safe-output.ts';
import { queryLogsInput } from '../../../src/table/query/arguments.ts';

/** Queries logs as records. The arguments are not checked, so a test may go below their limits. */
export async function runQuery(given, context) {
  const args = { ...queryLogsInput.parse({}), ...given };
  const source = await querySource('query_logs', args, { analyses: createAnalysisStore(), ...context });
  return { records: [], ...dropEmpty(await queryLogs(source, args, 'records', context)) };
}
