import type { RunContext } from '../common/run-context.ts';
import { ignoreUserError, UserError } from '../common/user-error.ts';
import { absoluteArguments } from '../logs/times/time-range.ts';
import { analyzeLogs } from './analyze-logs.ts';
import { keep } from './analyze-once.ts';
import type { AnalysisContext, KeptAnalysis } from './answer/analysis-store.ts';
import { STALE } from './answer/reuse/current-files.ts';
import { fileVersions, stampInputs } from './answer/reuse/file-versions.ts';
import type { SavedCall } from './answer/reuse/saved-call.ts';

const CHANGED =
  'The files have changed since this analysis ran. It was rebuilt from their current content, so its findings, node names and line numbers may differ.';
const NO_BASELINE = 'This analysis was rebuilt without its baseline, which can no longer be read.';
const NO_EARLIER_RUN = 'This analysis was rebuilt without the earlier run, which can no longer be read.';
const ALL_NODES = 'This analysis was rebuilt for all nodes, because the cache stores no node names.';
const NO_SYMPTOM =
  'This analysis was rebuilt without its symptom, which the cache does not store, so its findings may be in another order.';
const UNNAMED = 'The analysis could not be rebuilt in time, so node names may differ.';
const PARTIAL =
  'The time budget ended while this analysis was rebuilt, so its findings are incomplete and nodes are named after their files or streams. Repeat the call to try again.';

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
  const { baseline_paths, before_paths, ...own } = saved.request;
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
    notices: [...(version === saved.version ? [] : [STALE]), ...(run.isOutOfTime ? [UNNAMED] : [])],
    inputs: logs && stampInputs(request, logs, run.stored.files),
  };
  if (warnings.length > 0) kept.analysis.warnings = [...warnings, ...(kept.analysis.warnings ?? [])];
  // A partial rebuild drops its name lookups, because they lack the nodes whose logs were not reached.
  const { resolveNode, nodesNamed, ...withoutNames } = kept;
  return run.isOutOfTime ? withoutNames : kept;
}

/** The `stable` version of the files under some paths. Undefined if there is no file that may be read. */
async function readableVersion(paths: readonly string[], context: RunContext): Promise<string | undefined> {
  const versions = await fileVersions(paths, context).catch(ignoreUserError);
  return versions?.stamps.size === 0 ? undefined : versions?.stable;
}

function toolArguments(request: SavedCall['request']): Record<string, unknown> {
  const { paths, sinceMs, untilMs, ...others } = request;
  return { paths, ...absoluteArguments(request), ...others };
}
