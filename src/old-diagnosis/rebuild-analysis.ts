import type { SavedCall } from '../analyses/saved-call.ts';
import type { RunContext } from '../common/run-context.ts';
import { ignoreUserError, UserError } from '../common/user-error.ts';
import { analyzeLogsInput } from '../diagnosis/arguments.ts';
import { fileVersions, stampTails } from '../logs/file-versions.ts';
import { absoluteArguments } from '../logs/times/time-range.ts';
import { analyzeLogs } from './analyze-logs.ts';
import { keep, type SavedRequest } from './analyze-once.ts';
import type { AnalysisContext, KeptAnalysis } from './answer/analysis-store.ts';

const CHANGED =
  'The files have changed since this analysis ran. It was rebuilt from their current content, so its findings, node names and line numbers may differ.';
const NO_BASELINE = 'This analysis was rebuilt without its baseline, which can no longer be read.';
const NO_EARLIER_RUN = 'This analysis was rebuilt without the earlier run, which can no longer be read.';
const ALL_NODES = 'This analysis was rebuilt for all nodes, because the cache stores no node names.';
const NO_SYMPTOM =
  'This analysis was rebuilt without its symptom, which the cache does not store, so its findings may be in another order.';
const PARTIAL =
  'The time budget ended while this analysis was rebuilt, so its findings are incomplete. Repeat the call to try again.';

/**
 * Runs a saved call again under its id, within the allowed folders and the budget of `context`. The store keeps the
 * result unless the budget cut it short.
 * @throws UserError if the logs cannot be read.
 */
export async function rebuildAnalysis(
  id: string,
  saved: SavedCall,
  context: AnalysisContext,
): Promise<KeptAnalysis> {
  try {
    const kept = await runAgain(id, saved, context);
    context.signal?.throwIfAborted();
    if (!kept.warnings?.includes(PARTIAL)) context.analyses.put(kept);
    return kept;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw new UserError(`analysis_id "${id}" cannot be rebuilt from its logs: ${error.message}`);
  }
}

async function runAgain(id: string, saved: SavedCall, context: AnalysisContext): Promise<KeptAnalysis> {
  const { baseline_paths, before_paths, ...own } = requestOf(saved);
  const logs = await fileVersions(saved.request.paths, context);
  const version = logs?.stable;
  const baselineVersion = await readableVersion(baseline_paths ?? [], context);
  const hasEarlier = (await readableVersion(before_paths ?? [], context)) !== undefined;
  const request = { ...own, ...(baselineVersion && { baseline_paths }), ...(hasEarlier && { before_paths }) };
  const run = await analyzeLogs({ ...request, analysisId: id }, context, await context.recallNormals?.());
  const isChanged =
    version !== saved.version || (baselineVersion ?? saved.baselineVersion) !== saved.baselineVersion;
  const warnings = [
    ...(run.stored.warnings ?? []),
    ...(run.isOutOfTime ? [PARTIAL] : []),
    ...(isChanged ? [CHANGED] : []),
    ...(baseline_paths !== undefined && baselineVersion === undefined ? [NO_BASELINE] : []),
    ...(before_paths !== undefined && !hasEarlier ? [NO_EARLIER_RUN] : []),
    ...(saved.hadSymptom ? [NO_SYMPTOM] : []),
    ...(saved.hadNodes ? [ALL_NODES] : []),
  ];
  const kept = {
    ...keep(run, toolArguments(request)),
    warnings,
    inputs: logs && {
      paths: request.paths,
      dateOrder: request.date_order,
      stamps: stampTails(logs, run.stored.files),
    },
  };
  if (warnings.length > 0) kept.analysis.warnings = [...warnings, ...(kept.analysis.warnings ?? [])];
  return kept;
}

/** The arguments of a saved call, with defaults for those that are missing. */
function requestOf(saved: SavedCall): SavedRequest {
  const { sinceMs, untilMs, ...named } = saved.request;
  const parsed = analyzeLogsInput.safeParse(named);
  if (!parsed.success)
    throw new UserError('a later release saved it with an argument that this one does not know');
  const { detail, format, max_bytes, ...deciding } = parsed.data;
  return {
    ...deciding,
    paths: saved.request.paths,
    ...(typeof sinceMs === 'number' && { sinceMs }),
    ...(typeof untilMs === 'number' && { untilMs }),
  };
}

/** The `stable` version of the files under some paths. Undefined if there is no file that may be read. */
async function readableVersion(paths: readonly string[], context: RunContext): Promise<string | undefined> {
  const versions = await fileVersions(paths, context).catch(ignoreUserError);
  return versions?.stamps.size === 0 ? undefined : versions?.stable;
}

function toolArguments(request: SavedRequest): Record<string, unknown> {
  const { paths, sinceMs, untilMs, ...others } = request;
  return { paths, ...absoluteArguments(request), ...others };
}
