import { openLogSource } from '../../../src/diagnosis/open-log-source.ts';
import { queryLogs } from '../../../src/logs/query/query-logs.ts';

/** Opens the logs in `from` and queries them. */
export async function runQuery({ from, timezone, dateOrder, ...request }, context) {
  return queryLogs(await openLogSource(from, { timezone, dateOrder }, context), request, context);
}
