import { withoutDefaults } from '../common/arguments.ts';
import { MIB } from '../common/quantity.ts';
import type { RunContext } from '../common/run-context.ts';
import { ignoreUserError, UserError } from '../common/user-error.ts';
import type { QueryContext } from '../logs/query/query-indexes.ts';
import { checkTimezone, parseRequestedRange } from '../logs/times/parse-time.ts';
import { resolveRange } from '../logs/times/time-range.ts';
import type { AnalysisStore, StoredAnalysis } from '../old-diagnosis/answer/analysis-store.ts';
import { fileVersions } from '../old-diagnosis/answer/reuse/file-versions.ts';
import { restoreAnalysis } from '../old-diagnosis/restore-analysis.ts';
import { fitDescription, fitRows, type SqlAnswer } from './answer.ts';
import { querySqlInput, type SqlArguments } from './arguments.ts';
import { withDatabase } from './load/kept-databases.ts';
import { type Database, loadDatabase, overviewOf } from './load/load-database.ts';
import { openInputs } from './load/open-inputs.ts';
import { type Part, partsFor } from './load/parts.ts';
import { runJob, startProcess } from './run/processes.ts';
import { checkQuery } from './run/statement.ts';
import { TABLE_NAMES } from './tables.ts';

const LIMITS = { maxRows: 2_000_000, maxChars: 1_000_000_000, maxMemoryBytes: 1024 * MIB };
/** The part of the time budget that rebuilding an analysis may take. */
const REBUILD_SHARE = 0.4;

export interface SqlContext extends QueryContext {
  analyses: AnalysisStore;
  /** For tests: lower limits. */
  sqlLimits?: Partial<typeof LIMITS>;
}

/**
 * Runs one read-only query over the logs, spans and metrics of some files, or describes their tables. What a query
 * can read is loaded once, and again when the files change.
 * @throws UserError for a problem that the caller can fix, and if the query runs out of time or memory
 */
export async function querySql(args: SqlArguments, context: SqlContext): Promise<SqlAnswer> {
  const { analysis_id: id, paths, nodes } = args;
  if ((id === undefined) === (paths === undefined))
    throw new UserError(
      'query_sql: give either "analysis_id" (from analyze_logs) or "paths", exactly one of the two',
    );
  const sql = args.sql?.trim() ? checkQuery(args.sql) : undefined;
  const limits = { ...LIMITS, ...context.sqlLimits };
  const analysis = id === undefined ? undefined : await restoreAnalysis(id, context, REBUILD_SHARE);
  const timezone = checkTimezone(args.timezone) ?? analysis?.timezone;
  const requested = parseRequestedRange(args.since, args.until, timezone);
  const load = async (parts: readonly Part[]): Promise<Database> => {
    const { logs, ...rest } = await openInputs(analysis ?? { paths: paths ?? [] }, context);
    const { range, warnings } = await resolveRange(requested, logs.files, timezone, context);
    const names = nodes?.flatMap((name) => [name, ...(logs.nodesNamed?.(name) ?? [])]);
    const inputs = { logs: { ...logs, timezone, warnings: [...warnings, ...logs.warnings] }, ...rest };
    return loadDatabase(inputs, { ...range, nodes: names, parts }, limits, context);
  };
  const key = JSON.stringify([id, paths, context.baseFolder, requested, nodes, timezone]);
  const version = analysis
    ? await versionOf(analysis, context)
    : (await fileVersions(paths ?? [], context))?.exact;
  const parts = partsFor(sql);
  const tables = TABLE_NAMES.filter((table) => parts.includes(table));
  const child = startProcess();
  const { result, overview } = await withDatabase({ key, version, parts }, load, async (database) => {
    const measures = Object.fromEntries(tables.map((table) => [table, database.reports[table].measures]));
    const job = { path: database.path, measures, sql, maxMemoryBytes: limits.maxMemoryBytes };
    return { result: await runJob(child, job, context), overview: overviewOf(database, tables) };
  }).finally(() => child.kill('SIGKILL'));
  // If a table is empty, the hint says which others have rows.
  const countAll = () => withDatabase({ key, version, parts: TABLE_NAMES }, load, async (all) => all.counts);
  if (tables.length < TABLE_NAMES.length && Object.values(overview.counts).includes(0))
    overview.counts = (await countAll().catch(ignoreUserError)) ?? overview.counts;
  const request = { sql: sql ?? '', call: withoutDefaults(querySqlInput, args), maxBytes: args.max_bytes };
  return result.kind === 'rows'
    ? fitRows(result, overview, request)
    : fitDescription(result.profiles, overview, request);
}

/** Pasted text and piped input cannot change. */
async function versionOf({ id, inputs }: StoredAnalysis, context: RunContext): Promise<string | undefined> {
  return inputs === undefined
    ? id
    : (await fileVersions(inputs.paths, context).catch(ignoreUserError))?.exact;
}
