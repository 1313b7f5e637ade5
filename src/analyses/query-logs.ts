import type { QueryAnswer } from '../table/query/answer-schema.ts';
import type { QueryArguments } from '../table/query/arguments.ts';
import { planQuery } from '../table/query/query-logs.ts';
import type { QuerySource } from '../table/query/query-source.ts';
import { type TableContext, withTable } from '../telemetry/with-table.ts';

/**
 * Answers `query_logs` from the table of its source.
 * @param defaultFormat for arguments that give none
 * @throws UserError for a problem that the caller can fix
 */
export async function queryLogs(
  source: QuerySource,
  args: QueryArguments,
  defaultFormat: NonNullable<QueryArguments['format']>,
  context: TableContext,
): Promise<QueryAnswer> {
  const { request, answer } = await planQuery(source, args, defaultFormat, context);
  return withTable(request, context, answer);
}
