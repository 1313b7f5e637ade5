import { queryLogsInput } from '../../../src/logs/query/arguments.ts';
import { queryLogs } from '../../../src/logs/query/query-logs.ts';
import { openLogSource } from '../../../src/old-diagnosis/answer/reuse/open-log-source.ts';

/** Queries the logs in `from`, else in `paths`. The arguments are not checked, so a test may go below their limits. */
export async function runQuery({ from, ...given }, context) {
  const args = { ...queryLogsInput.parse({}), ...given };
  return queryLogs(await openLogSource(from ?? { paths: args.paths }, args, context), args, context);
}
