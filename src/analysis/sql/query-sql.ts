/**
 * The entry point of `query_sql`. It loads the *parts* (tables and costly columns) that the query needs into a
 * temporary SQLite database, and runs the query in a thread that can be stopped.
 */

import { withoutDefaults } from '#common/arguments';
import { MIB } from '#common/quantity';
import { ignoreUserError, UserError } from '#common/user-error';
import { fileVersions } from '#formats/logs/file-versions';
import { parseRequestedRange } from '#formats/logs/times/parse-time';
import { withTable } from '#telemetry/with-table';
import { type QueryContext, querySource } from '../query/queried-table.ts';
import { describeInput, rangeInTable } from '../query/query-source.ts';
import { fitDescription, fitRows, type SqlAnswer } from './answer.ts';
import { querySqlInput, type SqlArguments } from './arguments.ts';
import { withDatabase } from './load/kept-databases.ts';
import { type LoadedDatabase, loadDatabase, overviewOf } from './load/load-database.ts';
import { type LoadPart, partsFor } from './load/parts.ts';
import { QueryThread } from './run/query-thread.ts';
import { checkQuery } from './run/statement.ts';
import { TABLE_NAMES } from './tables.ts';

const LIMITS = { maxRows: 2_000_000, maxChars: 1_000_000_000, maxMemoryBytes: 1024 * MIB };

export interface SqlContext extends QueryContext {
  /** For tests: lower limits. */
  sqlLimits?: Partial<typeof LIMITS>;
}

/**
 * Runs one read-only query over the logs, spans and metrics of some files, or describes their tables. What a query
 * can read is loaded once, and again when the files change.
 * @throws UserError for a problem that the caller can fix, and if the query runs out of time or memory
 */
export async function querySql(args: SqlArguments, context: SqlContext): Promise<SqlAnswer> {
  const { nodes } = args;
  const source = await querySource('query_sql', args, context);
  const { from, timezone, nodeFrom } = source.request;
  const sql = args.sql?.trim() ? checkQuery(args.sql) : undefined;
  const limits = { ...LIMITS, ...context.sqlLimits };
  const requested = parseRequestedRange(args.since, args.until, timezone);
  const load = (parts: readonly LoadPart[]): Promise<LoadedDatabase> =>
    withTable(source.request, context, (loaded) => {
      // A count over only some of the files would be mistaken for the total.
      if (loaded.isUnfinished || loaded.inputs.isLate)
        throw new UserError(
          'The files could not be read within the time budget. Repeat the call to read on, or pass fewer files.',
        );
      const { range, warnings } = rangeInTable(requested, loaded, timezone);
      const input = describeInput(source, loaded);
      const inputs = { loaded, timezone, notices: input.notices, warnings: [...warnings, ...input.warnings] };
      const names = nodes?.flatMap((name) => [name, ...loaded.nodes.named(name)]);
      return loadDatabase(inputs, { ...range, nodes: names, parts }, limits, context);
    });
  const key = JSON.stringify([
    args.analysis_id,
    args.paths,
    context.baseFolder,
    requested,
    nodes,
    timezone,
    nodeFrom,
  ]);
  // Pasted text and piped input cannot change.
  const version = 'paths' in from ? (await fileVersions(from.paths, context))?.exact : from.id;
  const parts = partsFor(sql);
  const tables = TABLE_NAMES.filter((table) => parts.includes(table));
  const thread = new QueryThread(limits.maxMemoryBytes);
  const { result, overview } = await withDatabase({ key, version, parts }, load, async (database) => {
    const measures = Object.fromEntries(tables.map((table) => [table, database.reports[table].measures]));
    const job = { fd: database.fd, measures, sql };
    return { result: await thread.run(job, context), overview: overviewOf(database, tables) };
  }).finally(() => thread.end());
  // If a table is empty, the hint says which others have rows.
  const countAll = () => withDatabase({ key, version, parts: TABLE_NAMES }, load, async (all) => all.counts);
  if (tables.length < TABLE_NAMES.length && Object.values(overview.counts).includes(0))
    overview.counts = (await countAll().catch(ignoreUserError)) ?? overview.counts;
  const request = { sql: sql ?? '', call: withoutDefaults(querySqlInput, args), maxBytes: args.max_bytes };
  return result.kind === 'rows'
    ? fitRows(result, overview, request)
    : fitDescription(result.summaries, overview, request);
}
