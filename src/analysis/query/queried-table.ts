/**
 * Decides which files a query reads: the given `paths`, or the files of an earlier `analyze_logs` call, named by
 * `analysis_id`, as they are now.
 */

import { UserError } from '#common/user-error';
import { fileVersions } from '#formats/logs/file-versions';
import type { DateOrder } from '#formats/logs/times/numeric-date';
import { checkTimezone } from '#formats/logs/times/parse-time';
import type { TableRequest } from '#telemetry/table/inputs';
import type { TableContext } from '#telemetry/with-table';
import { type AnalysisStore, type AnalyzedFiles, unknownAnalysis } from './analysis-store.ts';
import { currentFiles, STALE } from './current-files.ts';
import type { QuerySource } from './query-source.ts';
import { loadCall } from './saved-call.ts';

export interface QueryContext extends TableContext {
  analyses: Pick<AnalysisStore<AnalyzedFiles>, 'get' | 'list'>;
}

interface SourceArguments {
  analysis_id?: string | undefined;
  paths?: readonly string[] | undefined;
  timezone?: string | undefined;
  date_order?: DateOrder | undefined;
  node_from?: string | undefined;
}

const CHANGED = 'Files have changed since the analysis. Call analyze_logs again for current findings.';

/**
 * By default, the times and nodes of an analysis's files are read as in the analysis.
 * @param tool its name, for errors
 * @throws UserError unless there are either paths or a known id
 */
export async function querySource(
  tool: string,
  args: SourceArguments,
  context: QueryContext,
): Promise<QuerySource> {
  const { analysis_id: id, paths } = args;
  if ((id === undefined) === (paths === undefined))
    throw new UserError(
      `${tool}: give either "analysis_id" (from analyze_logs) or "paths", exactly one of the two`,
    );
  const timezone = checkTimezone(args.timezone);
  const source: QuerySource =
    id === undefined
      ? { request: { from: { paths: paths ?? [] } }, isAnalyzed: false, describeChanges: () => undefined }
      : await sourceOfAnalysis(id, context);
  const { request } = source;
  return {
    ...source,
    // With a new `node_from`, the warnings of the analysis do not cover this query.
    isAnalyzed: source.isAnalyzed && args.node_from === undefined,
    request: {
      ...request,
      timezone: timezone ?? request.timezone,
      dateOrder: args.date_order ?? request.dateOrder,
      nodeFrom: args.node_from ?? request.nodeFrom,
    },
  };
}

async function sourceOfAnalysis(id: string, context: QueryContext): Promise<QuerySource> {
  const analysis = context.analyses.get(id);
  if (analysis === undefined) return sourceOfSavedCall(id, context);
  const { root, files, others, timezone, nodeFrom, inputs } = analysis;
  if (inputs === undefined)
    return {
      request: { from: { id, root, files, others }, timezone, nodeFrom },
      isAnalyzed: true,
      describeChanges: () => undefined,
    };
  const { paths, describeChanges } = await currentFiles(files, inputs, context);
  return {
    request: { from: { paths }, timezone, dateOrder: inputs.dateOrder, nodeFrom },
    isAnalyzed: true,
    describeChanges,
  };
}

async function sourceOfSavedCall(id: string, context: QueryContext): Promise<QuerySource> {
  const saved = loadCall(id);
  if (saved === undefined) throw unknownAnalysis(id, context.analyses);
  const { paths, timezone, date_order: dateOrder, node_from: nodeFrom } = saved.request;
  const request: TableRequest = { from: { paths }, timezone, dateOrder, nodeFrom };
  const versions = await fileVersions(paths, context);
  const changes = versions?.stable === saved.version ? undefined : { notice: STALE, warning: CHANGED };
  return { request, isAnalyzed: true, describeChanges: () => changes };
}
