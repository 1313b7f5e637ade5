import { withoutDefaults } from '../common/arguments.ts';
import { MIB } from '../common/quantity.ts';
import type { RunContext } from '../common/run-context.ts';
import { ignoreUserError, UserError } from '../common/user-error.ts';
import type { AnalysisStore, StoredAnalysis } from '../diagnosis/answer/analysis-store.ts';
import { fileVersions } from '../diagnosis/answer/reuse/file-versions.ts';
import { restoreAnalysis } from '../diagnosis/restore-analysis.ts';
import { checkTimezone, parseRequestedRange } from '../logs/times/parse-time.ts';
import { resolveRange } from '../logs/times/time-range.ts';
import { fitDescription, fitRows, type SqlAnswer } from './answer.ts';
import { querySqlInput, type SqlArguments } from './arguments.ts';
import { withDatabase } from './load/kept-databases.ts';
import { type Database, loadDatabase } from './load/load-database.ts';
import { openInputs } from './load/open-inputs.ts';
import { runJob } from './run/processes.ts';
import { checkQuery } from './run/statement.ts';

const LIMITS = { maxRows: 2_000_000, maxChars: 1_000_000_000, maxMemoryBytes: 1024 * MIB };
/** The part of the time budget that rebuilding an analysis may take. */
const REBUILD_SHARE = 0.4;

export interface SqlContext extends RunContext {
  analyses: AnalysisStore;
  /** For tests: lower limits. */
  sqlLimits?: Partial<typeof LIMITS>;
}

/**
 * Runs one read-only query over the logs, spans and metrics of some files, or describes their tables. The files are
 * loaded once, and again when they change.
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
  const load = async (): Promise<Database> => {
    const { logs, ...rest } = await openInputs(analysis ?? { paths: paths ?? [] }, context);
    const { range, warnings } = await resolveRange(requested, logs.files, timezone, context);
    const names = nodes?.flatMap((name) => [name, ...(logs.nodesNamed?.(name) ?? [])]);
    const inputs = { logs: { ...logs, timezone, warnings: [...warnings, ...logs.warnings] }, ...rest };
    return loadDatabase(inputs, { ...range, nodes: names }, limits, context);
  };
  const key = JSON.stringify([id, paths, context.baseFolder, requested, nodes, timezone]);
  const version = analysis
    ? await versionOf(analysis, context)
    : (await fileVersions(paths ?? [], context))?.exact;
  return withDatabase(key, version, load, async (database) => {
    const result = await runJob(
      { path: database.path, measures: database.measures, sql, maxMemoryBytes: limits.maxMemoryBytes },
      context,
    );
    const request = { sql: sql ?? '', call: withoutDefaults(querySqlInput, args), maxBytes: args.max_bytes };
    return result.kind === 'rows'
      ? fitRows(result, database, request)
      : fitDescription(result.profiles, database, request);
  });
}

/** Pasted text and piped input cannot change. */
async function versionOf({ id, inputs }: StoredAnalysis, context: RunContext): Promise<string | undefined> {
  return inputs === undefined
    ? id
    : (await fileVersions(inputs.paths, context).catch(ignoreUserError))?.exact;
}
