/** The entry point of `query_logs`: plans the query, loads the table of log records, and answers from it. */

import { type TableContext, withTable } from '#telemetry/with-table';
import type { QueryAnswer } from './answer-schema.ts';
import type { QueryArguments } from './arguments.ts';
import { planQuery } from './plan-query.ts';
import type { QuerySource } from './query-source.ts';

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
